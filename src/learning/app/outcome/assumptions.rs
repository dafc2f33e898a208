//! What podlab has assumed of an application, and which of that a result depends on.

use podlab_cluster::{Addon, Cluster, stand_ins};
use podlab_engine::{Sort, SortedSet};
use podlab_lab::{Assumption, Outcome};
use podlab_machine::runtime::stand_in::{Callee, Conduct};
use podlab_model::{Kind, ObjectKey};
use podlab_session::is_system_namespace;

use super::report::Sentence;
use super::{overview, words};
use crate::locale::Locale;
use crate::symbols::Meaning;

/// Empty if the scenario has its own visitors, and podlab knows all its programs.
#[must_use]
pub fn sentences(locale: &Locale, cluster: &Cluster) -> Vec<String> {
    let list = |items: Vec<String>| items.join(&locale.text("end-separator"));
    let mut sentences = Vec::new();

    for load in cluster.loads() {
        let Some(route) = &load.spec.route else { continue };
        let mut sentence = overview::visitors(locale, cluster, load);
        if let Some(ingress) = &route.ingress {
            let values = [
                ("first", &*sentence),
                ("ingress", &ingress.name),
                ("service", &route.service.name),
            ];
            sentence = locale.sentence("assumed-ingress", &values);
        }
        sentences.push(sentence);
    }

    let mut conducts = Vec::from_iter(stand_ins::assumed(cluster).into_iter().flatten());
    for conduct in &conducts {
        for (id, callees) in
            [("assumed-calls", &conduct.calls), ("assumed-skipped", &conduct.skipped)]
        {
            if !callees.is_empty() {
                let services = list(callees.iter().map(with_setting).collect());
                sentences.push(
                    locale.sentence(id, &[("name", &conduct.workload), ("services", &services)]),
                );
            }
        }
    }

    if conducts
        .iter()
        .flat_map(|conduct| &conduct.calls)
        .any(|callee| callee.setting.is_some() && !callee.is_http)
    {
        sentences.push(locale.text("assumed-connections"));
    }

    let has_no_calls = |own: &&Conduct| own.calls.is_empty() && own.skipped.is_empty();
    let services = cluster.objects(Kind::Service);
    let mut services = services.iter().filter(|service| {
        !is_system_namespace(service.namespace()) && service.name() != "kubernetes"
    });
    if !conducts.is_empty() && conducts.iter().all(has_no_calls) && services.nth(1).is_some() {
        sentences.push(locale.text("assumed-no-calls"));
    }

    if has_local_default_class(cluster) {
        sentences.push(locale.text("assumed-local-disks"));
    }

    conducts.stable_sort_by_key(|it| it.starts_after);
    for alike in conducts.chunk_by(|one, other| one.starts_after == other.starts_after) {
        let names = SortedSet::from_iter(alike.iter().map(|it| it.workload.to_string()));
        let images = alike[0].images.iter().map(|it| it.to_string()).collect();
        let values = [
            ("count", names.len().into()),
            ("names", list(names.into_iter().collect()).into()),
            ("images", list(images).into()),
            ("time", words::time(locale, alike[0].starts_after).into()),
        ];
        sentences.push(locale.with("assumed-stand-ins", &values));
    }
    sentences
}

/// One sentence with the assumptions about placeholders that have shaped an outcome.
#[must_use]
pub(crate) fn of_result(locale: &Locale, outcome: &Outcome) -> Option<Sentence> {
    named(locale, outcome.assumptions.iter())
}

pub(crate) fn named<'a>(
    locale: &Locale,
    assumptions: impl Iterator<Item = &'a Assumption>,
) -> Option<Sentence> {
    let separator = locale.text("end-separator");
    let clauses = assumptions.filter_map(|assumption| match assumption {
        Assumption::Start { workloads, after } => {
            let names = Vec::from_iter(workloads.iter().map(|name| &**name)).join(&separator);
            let values = [("names", &*names), ("time", &words::time(locale, *after))];
            Some(locale.sentence("assumed-start", &values))
        }
        Assumption::Exit { workload } => {
            Some(locale.sentence("assumed-exit", &[("name", workload)]))
        }
        Assumption::Call { caller, service } => {
            Some(locale.sentence("assumed-call", &[("name", caller), ("service", service)]))
        }
        Assumption::CachedAddress { .. } => Some(locale.text("assumed-cache")),
        Assumption::Data { workload } => {
            Some(locale.sentence("assumed-data", &[("name", workload)]))
        }
        Assumption::NoHandler { .. } | Assumption::Unknown { .. } => None,
    });

    let clauses = Vec::from_iter(clauses).join(&locale.text("picture-read-separator"));
    let text = locale.sentence("assumed-by-result", &[("clauses", &clauses)]);
    (!clauses.is_empty()).then(|| Sentence::new(text, Meaning::Muted))
}

/// What podlab cannot tell about an outcome.
pub(crate) fn unknowns(locale: &Locale, outcome: &Outcome) -> impl Iterator<Item = Sentence> {
    outcome.assumptions.iter().filter_map(|assumption| {
        let text = match assumption {
            Assumption::NoHandler { workload } => {
                locale.sentence("assumed-no-handler", &[("name", workload)])
            }
            Assumption::Unknown { workload, behaviour } => locale
                .sentence("assumed-unknown", &[("name", workload), ("what", behaviour.name())]),
            _ => return None,
        };
        Some(Sentence::new(text, Meaning::Warning))
    })
}

/// `db (DATABASE_URL)`
fn with_setting(callee: &Callee) -> String {
    match &callee.setting {
        Some(setting) => format!("{} ({setting})", callee.service),
        None => callee.service.to_string(),
    }
}

fn has_local_default_class(cluster: &Cluster) -> bool {
    cluster.spec().addons.contains(&Addon::LocalPath)
        && cluster.object(&ObjectKey::new(Kind::StorageClass, "", "standard")).is_some()
}

/// How many more requests fail if the placeholders need the calls that podlab has assumed.
pub(crate) fn further_losses(locale: &Locale, outcome: &Outcome) -> Option<Sentence> {
    let calls = outcome.assumptions.iter().filter_map(|assumption| match assumption {
        Assumption::Call { caller, service } => {
            Some(locale.sentence("lab-needs-call", &[("name", caller), ("service", service)]))
        }
        _ => None,
    });
    let calls = match &Vec::from_iter(calls)[..] {
        [only] => only.clone(),
        _ => locale.text("lab-needs-calls"),
    };
    let text = locale.sentence(
        "lab-lost-if-assumed",
        &[("calls", &calls), ("lost", &words::count(outcome.lost_if_assumed))],
    );
    (outcome.lost_if_assumed > 0).then(|| Sentence::new(text, Meaning::Warning))
}

//! What podlab has assumed of an application, one sentence to a line.

use podlab_cluster::{Cluster, entrance_of, stand_ins};
use podlab_engine::{Sort, SortedSet};
use podlab_machine::runtime::stand_in::Callee;
use podlab_scenario::assumptions::visitors;

use super::{overview, words};
use crate::locale::{Locale, LocaleExt};

/// Empty if the scenario has its own visitors, and podlab knows all its programs.
#[must_use]
pub fn sentences(locale: &Locale, cluster: &Cluster) -> Vec<String> {
    let list = |items: Vec<String>| items.join(&locale.text("end-separator"));
    let mut sentences = Vec::new();

    for load in cluster.loads() {
        if entrance_of(cluster, &load.spec).is_none() {
            continue;
        }
        let mut sentence = overview::visitors(locale, cluster, load);
        if let Some((ingress, service)) =
            visitors::ingress_of(cluster, &load.spec).zip(visitors::service_of(cluster, &load.spec))
        {
            let values =
                [("first", &*sentence), ("ingress", &ingress.name), ("service", &service.name)];
            sentence = locale.sentence("assumed-ingress", &values);
        }
        sentences.push(sentence);
    }

    let mut conducts = Vec::from_iter(stand_ins::assumed(cluster).into_iter().flatten());
    for conduct in &conducts {
        for (id, callees) in
            [("assumed-calls", &conduct.calls), ("assumed-unanswered", &conduct.unanswered)]
        {
            if !callees.is_empty() {
                let services = list(callees.iter().map(with_setting).collect());
                sentences.push(
                    locale.sentence(id, &[("name", &conduct.workload), ("services", &services)]),
                );
            }
        }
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

/// `db (DATABASE_URL)`
fn with_setting(callee: &Callee) -> String {
    match &callee.setting {
        Some(setting) => format!("{} ({setting})", callee.service),
        None => callee.service.to_string(),
    }
}

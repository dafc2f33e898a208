//! A Service whose new selector or `targetPort` misses the Pods for which it was meant.

use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Change, Diagnosis, Health, Subject, Written};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Object};
use podlab_session::Cluster;
use serde_json::Value;

use super::ended::Ended;
use super::finding::Finding;
use super::names::WORKLOADS;
use super::{Remark, listing};

/// The reasons of *why* that lie in a Service's selector, and in its ports.
const OF_SELECTOR: [&str; 1] = ["selector-near-miss"];
const OF_PORTS: [&str; 2] = ["target-port-closed", "target-port-no-name"];
/// Pods that came with the Service get so many rounds of this time to start in a copy.
const ROUNDS: usize = 4;
const ROUND: SimDuration = SimDuration::from_secs(4);

pub(super) fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let written = diagnosis::written(ended.cluster, Kind::Service, &ended.during);
    let found = written.iter().take(super::REMARKS_MAX).find_map(|it| of_service(ended, it));
    found.map_or_else(Vec::new, |it| remarks(ended, &it))
}

fn of_service(ended: &Ended<'_>, written: &Written) -> Option<Diagnosis> {
    let (before, after) = (written.before.as_ref().map(Object::to_value), written.after.to_value());
    let is_new = |field| before.as_ref().is_none_or(|it| it["spec"][field] != after["spec"][field]);
    let selector = &after["spec"]["selector"];
    let reasons: &[&str] = match fit(ended.cluster, &written.after, selector)? {
        Fit::Exact if is_new("ports") => &OF_PORTS,
        Fit::Near if is_new("selector") => &OF_SELECTOR,
        Fit::Exact | Fit::Near => return None,
    };

    let subject = Subject::Object(written.after.key());
    let mut copy = ended.cluster.clone();
    for _ in 0..ROUNDS {
        let (found, guess) = diagnosis::diagnose_with_guess(&copy, &subject);
        // Of an image that it only stands in for, podlab does not know the ports.
        if guess.is_none() && reasons.contains(&found.cause().finding.id) {
            return Some(diagnosis::answer(&copy, &subject));
        }
        if found.health == Health::Healthy || !ended.advance(&mut copy, ROUND, &|_| false) {
            break;
        }
    }
    None
}

fn remarks(ended: &Ended<'_>, found: &Diagnosis) -> Vec<Remark> {
    let remark = Remark::new(found.cause().finding.clone());
    match found.remedies.first().map(|it| (it.edit(), &it.change)) {
        Some((Some(edit), _)) => vec![Remark { lines: listing::of_hunks(&edit.hunks), ..remark }],
        Some((_, Some(Change::Commands(commands)))) if ended.works(commands) => {
            let reminder = ended.names_file().then(|| Remark::new(Finding::AlsoInFile {}));
            std::iter::once(remark.with_commands(commands)).chain(reminder).collect()
        }
        _ => vec![remark],
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    Exact,
    Near,
}

/// How well the best workload fits. `None` for a Service whose workload may be yet to come.
fn fit(cluster: &Cluster, service: &Object, selector: &Value) -> Option<Fit> {
    let selector = selector.as_object()?;
    let workloads = WORKLOADS.into_iter().flat_map(|kind| cluster.objects(kind));
    let fits =
        workloads.filter(|it| it.namespace() == service.namespace()).filter_map(|workload| {
            let value = workload.to_value();
            let template = value.pointer("/spec/template").unwrap_or(&value);
            let labels = template["metadata"]["labels"].as_object()?;

            let is_near = |(key, wanted): (&String, &Value)| {
                let own = labels.get(key).and_then(Value::as_str);
                labels.values().any(|it| it == wanted)
                    || wanted.as_str().and_then(|it| closest(it, own)).is_some()
            };
            if selector.iter().all(|(key, wanted)| labels.get(key) == Some(wanted)) {
                Some(Fit::Exact)
            } else {
                (workload.name() == service.name() || selector.iter().all(is_near))
                    .then_some(Fit::Near)
            }
        });
    fits.min()
}

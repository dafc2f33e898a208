//! Tells whether two problems have one cause.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{Culprit, Diagnosis, Subject};
use podlab_import::as_written::Need;
use podlab_model::Pod;

/// A text that is the same for all problems that one change would cure, also in another overlay.
pub(super) fn of_diagnosis(cluster: &Cluster, problem: &Diagnosis) -> String {
    if let Some(need) = Need::behind(problem, cluster) {
        return need.to_string();
    }

    let cause = problem.cause();
    if cause.finding.id == "autoscaler-twice" {
        // Each of the two blames the other.
        return format!(
            "{:?}",
            SortedSet::from_iter(cause.finding.values.iter().map(|(_, it)| format!("{it:?}")))
        );
    }

    match problem.root.as_ref().map(|root| &root.culprit) {
        Some(Culprit::Field(field)) => {
            let object = Subject::Object(field.object.clone());
            format!("{object} {} {:?}", field.pointer, field.value(cluster))
        }
        Some(culprit) => format!("{culprit:?}"),
        None => {
            // The names of Pods are random.
            let pod =
                cause.subject.key().and_then(|key| cluster.object(key)?.get::<Pod>().cloned());
            let containers = pod.map(|pod| {
                Vec::from_iter(
                    pod.spec.containers.iter().map(|it| format!("{} {:?}", it.name, it.image)),
                )
            });
            let subject = containers.map_or_else(|| cause.subject.to_string(), |it| it.join(" "));
            format!("{subject} {}", cause.finding.id)
        }
    }
}

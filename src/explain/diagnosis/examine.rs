//! Hands a subject to its examiner.

use podlab_cluster::Cluster;
use podlab_model::Object;

use super::any_object;
use super::subject::Subject;
use super::verdict::Verdict;

pub(super) fn examine(cluster: &Cluster, subject: &Subject) -> Verdict {
    match subject {
        Subject::Object(key) => match cluster.object(key) {
            Some(object) => examine_object(cluster, &object),
            None => any_object::examine_missing(cluster, key),
        },

        Subject::Request { .. } | Subject::Load(_) => not_examined(),

        Subject::Refusal => not_examined(),

        Subject::Volume { .. } | Subject::Machine(_) => not_examined(),
        Subject::Component { .. } | Subject::Equipment(_) => not_examined(),
    }
}

fn examine_object(cluster: &Cluster, object: &Object) -> Verdict {
    match object {
        // Pods
        Object::Pod(pod) => super::pod::examine(cluster, pod),

        // Workloads and their limits

        // The network

        // Nodes and storage

        // Everything else
        _ => any_object::examine(cluster, object),
    }
}

fn not_examined() -> Verdict {
    Verdict::healthy(any_object::GeneralFinding::OnlyTime {})
}

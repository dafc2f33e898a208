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

        Subject::Request { from, url } => super::network::examine_request(cluster, from, url),
        Subject::Load(name) => super::network::examine_load(cluster, name),

        Subject::Refusal => not_examined(),

        Subject::Volume { .. } | Subject::Machine(_) => not_examined(),
        Subject::Component { .. } | Subject::Equipment(_) => not_examined(),
    }
}

fn examine_object(cluster: &Cluster, object: &Object) -> Verdict {
    match object {
        // Pods

        // Workloads and their limits

        // The network
        _ if super::network::examines(object.kind()) => super::network::examine(cluster, object),

        // Nodes and storage

        // Everything else
        _ => any_object::examine(cluster, object),
    }
}

fn not_examined() -> Verdict {
    Verdict::healthy(any_object::GeneralFinding::OnlyTime {})
}

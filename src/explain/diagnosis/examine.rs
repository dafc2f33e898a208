//! Hands a subject to its examiner.

use podlab_cluster::Cluster;
use podlab_model::{Kind, Object};

use super::any_object;
use super::subject::Subject;
use super::verdict::Verdict;

pub(super) fn examine(cluster: &Cluster, subject: &Subject) -> Verdict {
    match subject {
        Subject::Object(key) => match cluster.object(key) {
            Some(object) => examine_object(cluster, &object),
            None if key.kind == Kind::Node => {
                super::node::kubelet::unregistered(cluster, &key.name)
                    .unwrap_or_else(|| any_object::examine_missing(cluster, key))
            }
            None => any_object::examine_missing(cluster, key),
        },

        Subject::Request { from, url } => super::network::examine_request(cluster, from, url),
        Subject::Load(name) => super::network::examine_load(cluster, name),

        Subject::Refusal => not_examined(),

        Subject::Volume { pod, name } => super::storage::examine_mount(cluster, pod, name),
        Subject::Machine(name) => super::node::examine_machine(cluster, name),
        Subject::Component { component, node } => {
            super::control_plane::examine(cluster, *component, node.as_deref())
        }
        Subject::Equipment(unit) => super::hall::examine_equipment(cluster, *unit),
    }
}

fn examine_object(cluster: &Cluster, object: &Object) -> Verdict {
    match object {
        // Pods
        Object::Pod(pod) => super::pod::examine(cluster, pod),

        // Workloads and their limits

        // The network
        _ if super::network::examines(object.kind()) => super::network::examine(cluster, object),

        // Nodes and storage
        Object::Node(node) => super::node::examine_node(cluster, node),
        _ if super::storage::knows(object) => super::storage::examine(cluster, object),

        // Everything else
        _ => any_object::examine(cluster, object),
    }
}

fn not_examined() -> Verdict {
    Verdict::healthy(any_object::GeneralFinding::OnlyTime {})
}

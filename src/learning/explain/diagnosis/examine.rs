//! Hands a subject to its examiner.

use podlab_cluster::Cluster;
use podlab_model::{Kind, Object};

use super::subject::Subject;
use super::verdict::Verdict;
use super::{any_object, control_plane, hall, network, node, pod, refusal, storage, workload};

pub(super) fn examine(cluster: &Cluster, subject: &Subject) -> Verdict {
    if let Some(verdict) = node::setup::examine(cluster, subject) {
        return verdict;
    }

    match subject {
        Subject::Object(key) => match cluster.object(key) {
            Some(object) => examine_object(cluster, &object),
            None if key.kind == Kind::Node => node::kubelet::unregistered(cluster, &key.name)
                .unwrap_or_else(|| any_object::examine_missing(cluster, key)),
            None => any_object::examine_missing(cluster, key),
        },
        Subject::Request { from, url } => network::examine_request(cluster, from, url),
        Subject::Load(name) => network::examine_load(cluster, name),
        Subject::Refusal => refusal::command::examine(cluster),
        Subject::Volume { pod, name } => storage::examine_mount(cluster, pod, name),
        Subject::Machine(name) => node::examine_machine(cluster, name),
        Subject::Component { component, node } => {
            control_plane::examine(cluster, *component, node.as_deref())
        }
        Subject::Equipment(unit) => hall::examine_equipment(cluster, *unit),
    }
}

fn examine_object(cluster: &Cluster, object: &Object) -> Verdict {
    match object {
        Object::Pod(pod) => pod::examine(cluster, pod),
        Object::Deployment(_)
        | Object::ReplicaSet(_)
        | Object::ReplicationController(_)
        | Object::StatefulSet(_)
        | Object::DaemonSet(_)
        | Object::Job(_)
        | Object::CronJob(_)
        | Object::HorizontalPodAutoscaler(_)
        | Object::PodDisruptionBudget(_)
        | Object::ResourceQuota(_)
        | Object::LimitRange(_)
        | Object::Namespace(_)
        | Object::MutatingWebhookConfiguration(_)
        | Object::ValidatingWebhookConfiguration(_)
        | Object::APIService(_)
        | Object::CustomResourceDefinition(_)
        | Object::RoleBinding(_)
        | Object::ClusterRoleBinding(_)
        | Object::CertificateSigningRequest(_) => workload::examine(cluster, object),
        _ if network::examines(object.kind()) => network::examine(cluster, object),
        Object::Node(node) => node::examine_node(cluster, node),
        _ if storage::knows(object) => storage::examine(cluster, object),
        _ => any_object::examine(cluster, object),
    }
}

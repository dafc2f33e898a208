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

        Subject::Refusal => super::refusal::command::examine(cluster),

        Subject::Volume { .. } | Subject::Machine(_) => not_examined(),
        Subject::Component { .. } | Subject::Equipment(_) => not_examined(),
    }
}

fn examine_object(cluster: &Cluster, object: &Object) -> Verdict {
    match object {
        // Pods

        // Workloads and their limits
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
        | Object::CertificateSigningRequest(_) => super::workload::examine(cluster, object),

        // The network

        // Nodes and storage

        // Everything else
        _ => any_object::examine(cluster, object),
    }
}

fn not_examined() -> Verdict {
    Verdict::healthy(any_object::GeneralFinding::OnlyTime {})
}

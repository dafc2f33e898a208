//! Workloads, and the objects that steer or limit them.
//!
//! A workload is judged by its Pods in etcd, not by its status, which may be stale.
//!
//! | file | what it examines |
//! |---|---|
//! | `pods` | the Pods of any workload |
//! | `controller`, `stale_cache` | what keeps any controller from acting |
//! | `deployment`, `replica_set`, `stateful_set`, `daemon_set`, `job`, `cron_job` | that kind |
//! | `autoscaler`, `budget`, `namespace_limits` | autoscalers, budgets, quotas and LimitRanges |
//! | `deletion` | namespaces, and owners that wait for their dependents |
//! | `extension` | APIServices and CustomResourceDefinitions |
//! | `identity` | bindings and CertificateSigningRequests |

pub(super) mod autoscaler;
pub(super) mod budget;
mod controller;
mod cron_job;
mod daemon_set;
mod deletion;
mod deployment;
mod extension;
mod identity;
mod job;
mod namespace_limits;
mod pods;
mod replica_set;
mod stale_cache;
mod stateful_set;
#[cfg(test)]
mod tests;

use podlab_cluster::Cluster;
use podlab_model::Object;

use super::any_object;
use super::refusal::webhook;
use super::verdict::Verdict;

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    if let Some(verdict) = deletion::examine(cluster, object) {
        return verdict;
    }

    match object {
        Object::Deployment(deployment) => deployment::examine(cluster, object, deployment),
        Object::ReplicaSet(_) | Object::ReplicationController(_) => {
            replica_set::examine(cluster, object)
        }
        Object::StatefulSet(set) => stateful_set::examine(cluster, object, set),
        Object::DaemonSet(set) => daemon_set::examine(cluster, object, set),
        Object::Job(job) => job::examine(cluster, object, job),
        Object::CronJob(cron) => cron_job::examine(cluster, object, cron),
        Object::HorizontalPodAutoscaler(scaler) => autoscaler::examine(cluster, object, scaler),
        Object::PodDisruptionBudget(budget) => budget::examine(cluster, object, budget),
        Object::ResourceQuota(_) | Object::LimitRange(_) => {
            namespace_limits::examine(cluster, object)
        }
        Object::MutatingWebhookConfiguration(_) | Object::ValidatingWebhookConfiguration(_) => {
            webhook::examine_configuration(cluster, object)
        }
        Object::APIService(_) | Object::CustomResourceDefinition(_) => {
            extension::examine(cluster, object)
        }
        Object::RoleBinding(_) | Object::ClusterRoleBinding(_) => {
            identity::examine_binding(cluster, object)
        }
        Object::CertificateSigningRequest(request) => {
            identity::examine_signing_request(cluster, object, request)
        }
        _ => any_object::examine(cluster, object),
    }
}

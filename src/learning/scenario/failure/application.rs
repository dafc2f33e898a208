//! Tells the objects of an application from those that came with the cluster.

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_model::{Kind, Meta, Object, Pod};

use super::site::workload_of;

/// `kubectl apply` and helm leave these, and the add-ons of a cluster have neither.
const MARKS: [&str; 2] =
    ["kubectl.kubernetes.io/last-applied-configuration", "meta.helm.sh/release-name"];

/// People also install their own things in `kube-system` or `monitoring`.
#[must_use]
pub fn is_of_application(object: &Object) -> bool {
    !is_system_namespace(object.namespace()) || is_installed(object)
}

/// Whether somebody has applied it, or installed it with helm.
#[must_use]
pub fn is_installed(object: &Object) -> bool {
    MARKS.iter().any(|mark| object.meta().annotation(mark).is_some())
}

/// The same for a Pod, which is judged by its workload.
#[must_use]
pub fn is_pod_of_application(cluster: &Cluster, pod: &Pod) -> bool {
    // The Pods of the control plane are static, and the owner of those is their Node.
    !is_system_namespace(pod.metadata.namespace())
        || cluster
            .object(&workload_of(pod))
            .is_some_and(|it| is_installed(&it) && it.kind() != Kind::Node)
}

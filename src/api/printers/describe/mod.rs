//! The output of `kubectl describe`, one file per kind.
//!
//! Source: `k8s.io/kubectl/pkg/describe/describe.go` of v0.36. [`related_queries`] lists the other
//! objects that a description needs, such as events and Pods; the caller passes them in as
//! [`Related`].

use podlab_model::{Kind, Object};

mod address;
mod batch;
mod config_map;
mod container;
mod csi;
mod deployment;
mod disk_source;
mod endpoint_slice;
mod environment;
mod event;
mod horizontal_pod_autoscaler;
mod ingress;
mod namespace;
mod node;
mod node_resources;
mod persistent_volume;
mod persistent_volume_claim;
mod pod;
mod pod_template;
mod policies;
mod priority_class;
mod rbac;
mod related;
mod replica_set;
mod resource_quota;
mod secret;
mod service;
mod service_account;
mod signing_request;
mod storage_class;
mod unstructured;
mod volume;
mod workloads;
mod writer;

pub use event::event_age;
pub use pod_template::raw as pod_template;
pub use related::{Related, RelatedQuery, related_queries};

use writer::DescribeWriter;

/// The text of `kubectl describe` for `object`.
#[must_use]
pub fn describe(object: &Object, related: &Related<'_>) -> String {
    let mut text = DescribeWriter::new(related.now);
    match object {
        Object::Namespace(object) => namespace::describe(&mut text, object, related),
        Object::Node(object) => node::describe(&mut text, object, related),
        Object::Pod(object) => pod::describe(&mut text, object),
        Object::ReplicaSet(object) => replica_set::describe(&mut text, object, related),
        Object::Deployment(object) => deployment::describe(&mut text, object, related),
        Object::Service(object) => service::describe(&mut text, object, related),
        Object::EndpointSlice(object) => endpoint_slice::describe(&mut text, object),
        Object::ConfigMap(object) => config_map::describe(&mut text, object),
        Object::Secret(object) => secret::describe(&mut text, object),
        Object::ServiceAccount(object) => service_account::describe(&mut text, object),
        Object::Event(object) => event::describe(&mut text, object),
        Object::ResourceQuota(object) => resource_quota::describe(&mut text, object),
        Object::PersistentVolume(object) => persistent_volume::describe(&mut text, object),
        Object::PersistentVolumeClaim(object) => {
            persistent_volume_claim::describe(&mut text, object, related)
        }
        Object::StorageClass(object) => storage_class::describe(&mut text, object),
        Object::PriorityClass(object) => priority_class::describe(&mut text, object),
        Object::Role(object) => {
            rbac::describe_role(&mut text, &object.metadata, object.rules.as_deref())
        }
        Object::ClusterRole(object) => {
            rbac::describe_role(&mut text, &object.metadata, object.rules.as_deref())
        }
        Object::RoleBinding(object) => {
            rbac::describe_binding(
                &mut text,
                &object.metadata,
                &object.role_ref,
                object.subjects.as_deref(),
            );
        }
        Object::ClusterRoleBinding(object) => {
            rbac::describe_binding(
                &mut text,
                &object.metadata,
                &object.role_ref,
                object.subjects.as_deref(),
            );
        }
        Object::ReplicationController(object) => {
            workloads::describe_replication_controller(&mut text, object, related)
        }
        Object::StatefulSet(object) => workloads::describe_stateful_set(&mut text, object, related),
        Object::DaemonSet(object) => workloads::describe_daemon_set(&mut text, object, related),
        Object::Job(object) => batch::describe_job(&mut text, object),
        Object::CronJob(object) => batch::describe_cron_job(&mut text, object),
        Object::HorizontalPodAutoscaler(object) => {
            horizontal_pod_autoscaler::describe(&mut text, object)
        }
        Object::PodDisruptionBudget(object) => {
            policies::describe_disruption_budget(&mut text, object)
        }
        Object::LimitRange(object) => policies::describe_limit_range(&mut text, object),
        Object::NetworkPolicy(object) => policies::describe_network_policy(&mut text, object),
        Object::Ingress(object) => ingress::describe(&mut text, object, related),
        Object::IngressClass(object) => ingress::describe_class(&mut text, object),
        Object::Endpoints(object) => ingress::describe_endpoints(&mut text, object),
        Object::CertificateSigningRequest(object) => signing_request::describe(&mut text, object),
        Object::ServiceCIDR(object) => address::describe_range(&mut text, object),
        Object::IPAddress(object) => address::describe_address(&mut text, object),
        Object::CSINode(object) => csi::describe_node(&mut text, object),
        Object::VolumeAttributesClass(object) => csi::describe_attributes_class(&mut text, object),
        other => unstructured::describe(&mut text, other),
    }

    if has_events(object.kind()) {
        text.events(object, related);
    }
    text.finish()
}

/// Whether the text of a kind ends with its events.
fn has_events(kind: Kind) -> bool {
    let without = [
        Kind::Namespace,
        Kind::Secret,
        Kind::ResourceQuota,
        Kind::LimitRange,
        Kind::NetworkPolicy,
        Kind::Role,
        Kind::ClusterRole,
        Kind::RoleBinding,
        Kind::ClusterRoleBinding,
    ];
    !without.contains(&kind)
}

#[cfg(test)]
mod tests;

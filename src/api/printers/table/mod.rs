//! The columns of `kubectl get`, one file per kind.
//!
//! Source: `pkg/printers/internalversion/printers.go` of v1.36. Columns marked wide appear only
//! with `-o wide`.

use podlab_engine::SimTime;
use podlab_model::{Kind, Meta, Object, core};

use super::date;
use crate::field::{OptionalField, join_first};

pub use podlab_model::Column;

mod autoscaling;
mod batch;
mod config_map;
mod custom;
mod deployment;
mod endpoint_slice;
mod event;
mod extension;
mod lease;
mod namespace;
mod networking;
mod node;
mod persistent_volume;
mod persistent_volume_claim;
mod pod;
mod priority_class;
mod rbac;
mod replica_set;
mod requests;
mod resource_quota;
mod secret;
mod service;
mod service_account;
mod storage;
mod storage_class;
mod typed;
mod workloads;

pub(crate) use networking::ingress_addresses;
pub(crate) use node::roles as node_roles;
pub(crate) use persistent_volume::access_modes;
pub(crate) use requests::certificate_state;
pub(crate) use storage_class::is_default_class;
pub use typed::{column_type, typed_cells};

/// Columns of kinds for which upstream has no printer of their own.
const DEFAULT_COLUMNS: &[Column] = &[column("Name"), column("Age")];

/// A column that is always there.
const fn column(name: &'static str) -> Column {
    Column { name, wide: false }
}

/// A column of `-o wide`.
const fn wide(name: &'static str) -> Column {
    Column { name, wide: true }
}

/// The columns of a kind, in the order of [`cells`].
#[must_use]
pub fn columns(kind: Kind) -> &'static [Column] {
    match kind {
        Kind::Namespace => namespace::COLUMNS,
        Kind::Node => node::COLUMNS,
        Kind::Pod => pod::COLUMNS,
        Kind::ReplicaSet => replica_set::COLUMNS,
        Kind::Deployment => deployment::COLUMNS,
        Kind::Service => service::COLUMNS,
        Kind::EndpointSlice => endpoint_slice::COLUMNS,
        Kind::ConfigMap => config_map::COLUMNS,
        Kind::Secret => secret::COLUMNS,
        Kind::ServiceAccount => service_account::COLUMNS,
        Kind::Event => event::COLUMNS,
        Kind::Lease => lease::COLUMNS,
        Kind::ResourceQuota => resource_quota::COLUMNS,
        Kind::PersistentVolume => persistent_volume::COLUMNS,
        Kind::PersistentVolumeClaim => persistent_volume_claim::COLUMNS,
        Kind::StorageClass => storage_class::COLUMNS,
        Kind::PriorityClass => priority_class::COLUMNS,
        Kind::Role | Kind::ClusterRole => extension::CREATED_COLUMNS,
        Kind::RoleBinding | Kind::ClusterRoleBinding => rbac::BINDING_COLUMNS,
        Kind::ReplicationController => workloads::REPLICATION_CONTROLLER_COLUMNS,
        Kind::StatefulSet => workloads::STATEFUL_SET_COLUMNS,
        Kind::DaemonSet => workloads::DAEMON_SET_COLUMNS,
        Kind::ControllerRevision => workloads::REVISION_COLUMNS,
        Kind::PodTemplate => workloads::POD_TEMPLATE_COLUMNS,
        Kind::Job => batch::JOB_COLUMNS,
        Kind::CronJob => batch::CRON_JOB_COLUMNS,
        Kind::HorizontalPodAutoscaler => autoscaling::AUTOSCALER_COLUMNS,
        Kind::PodDisruptionBudget => autoscaling::BUDGET_COLUMNS,
        Kind::Ingress => networking::INGRESS_COLUMNS,
        Kind::IngressClass => networking::INGRESS_CLASS_COLUMNS,
        Kind::NetworkPolicy => networking::POLICY_COLUMNS,
        Kind::Endpoints => networking::ENDPOINTS_COLUMNS,
        Kind::IPAddress => networking::IP_ADDRESS_COLUMNS,
        Kind::ServiceCIDR => networking::SERVICE_CIDR_COLUMNS,
        Kind::VolumeAttachment => storage::ATTACHMENT_COLUMNS,
        Kind::VolumeAttributesClass => storage::ATTRIBUTES_COLUMNS,
        Kind::CSINode => storage::NODE_COLUMNS,
        Kind::CSIDriver => storage::DRIVER_COLUMNS,
        Kind::CSIStorageCapacity => storage::CAPACITY_COLUMNS,
        Kind::RuntimeClass => storage::RUNTIME_COLUMNS,
        Kind::MutatingWebhookConfiguration => extension::WEBHOOK_COLUMNS,
        Kind::ValidatingWebhookConfiguration => extension::WEBHOOK_COLUMNS,
        Kind::ValidatingAdmissionPolicy => extension::VALIDATING_POLICY_COLUMNS,
        Kind::MutatingAdmissionPolicy => extension::MUTATING_POLICY_COLUMNS,
        Kind::ValidatingAdmissionPolicyBinding => extension::POLICY_BINDING_COLUMNS,
        Kind::MutatingAdmissionPolicyBinding => extension::POLICY_BINDING_COLUMNS,
        Kind::APIService => extension::API_SERVICE_COLUMNS,
        Kind::CertificateSigningRequest => requests::CSR_COLUMNS,
        Kind::FlowSchema => requests::FLOW_SCHEMA_COLUMNS,
        Kind::PriorityLevelConfiguration => requests::PRIORITY_LEVEL_COLUMNS,
        Kind::ResourceClaim => requests::CLAIM_COLUMNS,
        Kind::ResourceSlice => requests::SLICE_COLUMNS,
        Kind::LimitRange | Kind::CustomResourceDefinition => extension::CREATED_COLUMNS,
        Kind::Custom(custom) => &custom.definition().columns,
        _ => DEFAULT_COLUMNS,
    }
}

/// The cells of an object at `now`, one for each of its kind's [`columns`].
#[must_use]
pub fn cells(object: &Object, now: SimTime) -> Vec<String> {
    match object {
        Object::Namespace(object) => namespace::cells(object, now),
        Object::Node(object) => node::cells(object, now),
        Object::Pod(object) => pod::cells(object, now),
        Object::ReplicaSet(object) => replica_set::cells(object, now),
        Object::Deployment(object) => deployment::cells(object, now),
        Object::Service(object) => service::cells(object, now),
        Object::EndpointSlice(object) => endpoint_slice::cells(object, now),
        Object::ConfigMap(object) => config_map::cells(object, now),
        Object::Secret(object) => secret::cells(object, now),
        Object::ServiceAccount(object) => service_account::cells(object, now),
        Object::Event(object) => event::cells(object, now),
        Object::Lease(object) => lease::cells(object, now),
        Object::ResourceQuota(object) => resource_quota::cells(object, now),
        Object::PersistentVolume(object) => persistent_volume::cells(object, now),
        Object::PersistentVolumeClaim(object) => persistent_volume_claim::cells(object, now),
        Object::StorageClass(object) => storage_class::cells(object, now),
        Object::PriorityClass(object) => priority_class::cells(object, now),
        Object::Role(object) => extension::created_at_cells(&object.metadata),
        Object::ClusterRole(object) => extension::created_at_cells(&object.metadata),
        Object::RoleBinding(object) => {
            rbac::binding_cells(&object.metadata, &object.role_ref, object.subjects.as_deref(), now)
        }
        Object::ClusterRoleBinding(object) => {
            rbac::binding_cells(&object.metadata, &object.role_ref, object.subjects.as_deref(), now)
        }
        Object::ReplicationController(object) => {
            workloads::replication_controller_cells(object, now)
        }
        Object::StatefulSet(object) => workloads::stateful_set_cells(object, now),
        Object::DaemonSet(object) => workloads::daemon_set_cells(object, now),
        Object::ControllerRevision(object) => workloads::revision_cells(object, now),
        Object::PodTemplate(object) => workloads::pod_template_cells(object),
        Object::Job(object) => batch::job_cells(object, now),
        Object::CronJob(object) => batch::cron_job_cells(object, now),
        Object::HorizontalPodAutoscaler(object) => autoscaling::autoscaler_cells(object, now),
        Object::PodDisruptionBudget(object) => autoscaling::budget_cells(object, now),
        Object::Ingress(object) => networking::ingress_cells(object, now),
        Object::IngressClass(object) => networking::ingress_class_cells(object, now),
        Object::NetworkPolicy(object) => networking::network_policy_cells(object, now),
        Object::Endpoints(object) => networking::endpoints_cells(object, now),
        Object::IPAddress(object) => networking::ip_address_cells(object, now),
        Object::ServiceCIDR(object) => networking::service_cidr_cells(object, now),
        Object::VolumeAttachment(object) => storage::attachment_cells(object, now),
        Object::VolumeAttributesClass(object) => storage::attributes_class_cells(object, now),
        Object::CSINode(object) => storage::csi_node_cells(object, now),
        Object::CSIDriver(object) => storage::csi_driver_cells(object, now),
        Object::CSIStorageCapacity(object) => storage::capacity_cells(object),
        Object::RuntimeClass(object) => storage::runtime_class_cells(object, now),
        Object::MutatingWebhookConfiguration(object) => {
            extension::mutating_webhook_cells(object, now)
        }
        Object::ValidatingWebhookConfiguration(object) => {
            extension::validating_webhook_cells(object, now)
        }
        Object::ValidatingAdmissionPolicy(object) => {
            extension::validating_policy_cells(object, now)
        }
        Object::MutatingAdmissionPolicy(object) => extension::mutating_policy_cells(object, now),
        Object::ValidatingAdmissionPolicyBinding(object) => {
            extension::validating_binding_cells(object, now)
        }
        Object::MutatingAdmissionPolicyBinding(object) => {
            extension::mutating_binding_cells(object, now)
        }
        Object::APIService(object) => extension::api_service_cells(object, now),
        Object::CertificateSigningRequest(object) => requests::csr_cells(object, now),
        Object::FlowSchema(object) => requests::flow_schema_cells(object, now),
        Object::PriorityLevelConfiguration(object) => requests::priority_level_cells(object, now),
        Object::ResourceClaim(object) => requests::resource_claim_cells(object, now),
        Object::ResourceSlice(object) => requests::resource_slice_cells(object, now),
        Object::LimitRange(object) => extension::created_at_cells(&object.metadata),
        Object::CustomResourceDefinition(object) => extension::created_at_cells(&object.metadata),
        Object::Custom(object) => custom::cells(object, now),
        other => vec![name(other.meta()), age(other.meta(), now)],
    }
}

/// The AGE cell.
fn age(meta: &impl Meta, now: SimTime) -> String {
    date::since(meta.creation_time().as_ref(), now)
}

/// The NAME cell.
fn name(meta: &impl Meta) -> String {
    meta.name().to_owned()
}

/// `text`, or `absent` if it is missing or empty.
fn text_or(text: Option<&str>, absent: &str) -> String {
    text.filter(|text| !text.is_empty()).unwrap_or(absent).to_owned()
}

/// The CONTAINERS and IMAGES cells of a workload.
fn containers_and_images(template: Option<&core::PodTemplateSpec>) -> [String; 2] {
    let spec = template.and_then(|template| template.spec.as_ref());
    let containers = spec.map(|spec| spec.containers.as_slice()).unwrap_or_default();
    let names: Vec<&str> = containers.iter().map(|container| container.name.as_str()).collect();
    let images: Vec<&str> = containers.iter().map(|container| container.image.or_empty()).collect();
    [names.join(","), images.join(",")]
}

/// At most three of `list`, and how many more there are.
fn join_truncated(list: &[String], absent: &str) -> String {
    const SHOWN_MAX: usize = 3;
    if list.is_empty() {
        return absent.to_owned();
    }
    join_first(list, SHOWN_MAX, ",")
}

//! The Kubernetes object model: kinds, objects, metadata, conditions, quantities, selectors,
//! patches.
//!
//! Only this crate imports `k8s_openapi`; other crates use its re-exports, such as
//! `model::core::Node`. Everything mirrors Kubernetes [`KUBERNETES_VERSION`].
//!
//! **Invariants.** An [`Object`] is shared and copy-on-write. Clones of a [`Pod`] share its
//! metadata, spec and status, because a cluster can hold hundreds of thousands of Pods.
//!
//! Reading order: [`kind`], [`object`], [`pod`], [`pod_status`], [`node`], [`meta`], [`lazy_meta`],
//! [`well_known`], [`key`], [`time`], [`mod@decode`], [`value_reader`], [`custom_kind`],
//! [`custom_names`], [`custom_object`], [`custom_schema`], [`gateway`], [`conversion`], [`cron`];
//! then values and formats: [`quantity`], [`selector`], [`field_selector`], [`names`], [`age`],
//! [`text`], [`yaml`], [`json_read`], [`json_text`], [`patch`], [`fields`], [`jsonpath`],
//! [`suggest`], [`unified_diff`], [`ustar`], [`go_dump`], [`mod@cel`], [`api_types`], [`schema`],
//! [`fidelity`], [`packed`], [`pod_event`], [`klog`].

pub mod age;
pub mod api_types;
pub mod bootstrap_token;
pub mod cel;
pub mod claim;
pub mod conversion;
pub mod cron;
pub mod csi_migration;
pub mod custom_kind;
pub mod custom_names;
pub mod custom_object;
pub mod custom_schema;
pub mod decode;
pub mod downward;
pub mod feature_gates;
pub mod fidelity;
pub mod field_selector;
pub mod fields;
pub mod gateway;
pub mod go_dump;
pub mod json_read;
pub mod json_text;
pub mod jsonpath;
pub mod jwt;
pub mod key;
pub mod kind;
mod kind_table;
mod kinds;
pub mod klog;
pub mod lazy_meta;
pub mod limits;
pub mod meta;
pub mod metrics;
pub mod names;
pub mod node;
pub mod node_selector;
pub mod object;
pub mod omit_empty;
pub mod ordered_json;
pub mod packed;
pub mod patch;
pub mod per_pod_spec;
pub mod pod;
pub mod pod_event;
pub mod pod_phase;
pub mod pod_status;
pub mod quantity;
pub mod removed_api;
pub mod resize;
pub mod resources;
pub mod runtime_id;
pub mod schema;
pub mod selector;
mod shared_spec;
pub mod suggest;
pub mod text;
pub mod time;
pub mod toleration;
pub mod unified_diff;
pub mod ustar;
pub mod value_reader;
pub mod version;
pub mod well_known;
pub mod zero_value;

pub use custom_kind::CustomKind;
pub use custom_object::CustomObject;
pub use decode::{DecodeError, decode};
pub use field_selector::FieldSelector;
pub use key::ObjectKey;
pub use kind::{Column, Kind, KindInfo, Scope};
pub use lazy_meta::LazyMeta;
pub use meta::Meta;
pub use object::{Object, Resource};
pub use pod::Pod;
pub use pod_phase::PodPhase;
pub use pod_status::LazyPodStatus;
pub use podlab_yaml::{self as yaml, json_error};
pub use quantity::Quantity;
pub use resources::Resources;
pub use selector::Selector;
pub use value_reader::from_value;

/// The Kubernetes version whose messages, defaults and timings podlab follows.
pub const KUBERNETES_VERSION: &str = "v1.36.2";

/// Bytes of a Secret.
pub use k8s_openapi::ByteString;
pub use k8s_openapi::apimachinery::pkg::runtime::RawExtension;

/// `core/v1`: Pods, Nodes, Services and related types.
pub mod core {
    pub use k8s_openapi::api::core::v1::*;
}

/// `apps/v1`: workloads.
pub mod apps {
    pub use super::shared_spec::{Deployment, ReplicaSet};
    pub use k8s_openapi::api::apps::v1::*;
}

/// `discovery.k8s.io/v1`: endpoint slices.
pub mod discovery {
    pub use k8s_openapi::api::discovery::v1::*;
}

/// `coordination.k8s.io/v1`: leases.
pub mod coordination {
    pub use k8s_openapi::api::coordination::v1::*;
}

/// `storage.k8s.io/v1`: storage classes.
pub mod storage {
    pub use k8s_openapi::api::storage::v1::*;
}

/// `scheduling.k8s.io/v1`: priority classes.
pub mod scheduling {
    pub use k8s_openapi::api::scheduling::v1::*;
}

/// `batch/v1`: Jobs and CronJobs.
pub mod batch {
    pub use k8s_openapi::api::batch::v1::*;
}

/// `autoscaling/v2`: horizontal Pod autoscalers.
pub mod autoscaling {
    pub use k8s_openapi::api::autoscaling::v2::*;
}

/// `policy/v1`: disruption budgets.
pub mod policy {
    pub use k8s_openapi::api::policy::v1::*;
}

/// `networking.k8s.io/v1`: Ingresses and network policies.
pub mod networking {
    pub use k8s_openapi::api::networking::v1::*;
}

/// `rbac.authorization.k8s.io/v1`: roles and their bindings.
pub mod rbac {
    pub use k8s_openapi::api::rbac::v1::*;
}

/// `node.k8s.io/v1`: runtime classes.
pub mod node_api {
    pub use k8s_openapi::api::node::v1::*;
}

/// `certificates.k8s.io/v1`: certificate signing requests.
pub mod certificates {
    pub use k8s_openapi::api::certificates::v1::*;
}

/// `admissionregistration.k8s.io/v1`: admission webhooks and policies.
pub mod admissionregistration {
    pub use k8s_openapi::api::admissionregistration::v1::*;
}

/// `flowcontrol.apiserver.k8s.io/v1`: priority and fairness.
pub mod flowcontrol {
    pub use k8s_openapi::api::flowcontrol::v1::*;
}

/// `resource.k8s.io/v1`: dynamic resource allocation.
pub mod resource {
    pub use k8s_openapi::api::resource::v1::*;
}

/// `authentication.k8s.io/v1`: token requests and reviews.
pub mod authentication {
    pub use k8s_openapi::api::authentication::v1::*;
}

/// `authorization.k8s.io/v1`: access reviews.
pub mod authorization {
    pub use k8s_openapi::api::authorization::v1::*;
}

/// `apiregistration.k8s.io/v1`: API services.
pub mod apiregistration {
    pub use k8s_openapi::kube_aggregator::pkg::apis::apiregistration::v1::*;
}

/// `apiextensions.k8s.io/v1`: CustomResourceDefinitions.
pub mod apiextensions {
    pub use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::*;
}

/// `meta/v1`: types common to all objects.
pub mod metav1 {
    pub use k8s_openapi::apimachinery::pkg::api::resource::Quantity as WireQuantity;
    pub use k8s_openapi::apimachinery::pkg::apis::meta::v1::*;
    pub use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
}

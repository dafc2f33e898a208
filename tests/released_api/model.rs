// Written by generate.py.

mod model {
    use podlab::model::{ByteString as _, Column as _, CustomKind as _, CustomObject as _, DecodeError as _, FieldSelector as _, KUBERNETES_VERSION as _, Kind as _, KindInfo as _, LazyMeta as _, LazyPodStatus as _, Meta as _, Object as _, ObjectKey as _, Pod as _, PodPhase as _, Quantity as _, RawExtension as _, Resource as _, Resources as _, Scope as _, Selector as _, admissionregistration as _, age as _, api_types as _, apiextensions as _, apiregistration as _, apps as _, authentication as _, authorization as _, autoscaling as _, batch as _, bootstrap_token as _, cel as _, certificates as _, claim as _, conversion as _, coordination as _, core as _, cron as _, csi_migration as _, custom_kind as _, custom_names as _, custom_object as _, custom_schema as _, decode as _, discovery as _, downward as _, feature_gates as _, fidelity as _, field_selector as _, fields as _, flowcontrol as _, from_value as _, gateway as _, go_dump as _, json_error as _, json_read as _, json_text as _, jsonpath as _, jwt as _, key as _, kind as _, klog as _, lazy_meta as _, limits as _, meta as _, metav1 as _, metrics as _, names as _, networking as _, node as _, node_api as _, node_selector as _, object as _, omit_empty as _, ordered_json as _, packed as _, patch as _, per_pod_spec as _, pod as _, pod_event as _, pod_phase as _, pod_status as _, policy as _, quantity as _, rbac as _, removed_api as _, resource as _, resources as _, runtime_id as _, scheduling as _, schema as _, selector as _, storage as _, suggest as _, text as _, time as _, toleration as _, unified_diff as _, ustar as _, value_reader as _, version as _, well_known as _, with_kinds as _, yaml as _, zero_value as _};
    use k8s_openapi::api::admissionregistration::v1::MutatingAdmissionPolicy;
    use k8s_openapi::api::admissionregistration::v1::MutatingAdmissionPolicyBinding;
    use k8s_openapi::api::admissionregistration::v1::MutatingWebhookConfiguration;
    use k8s_openapi::api::admissionregistration::v1::ValidatingAdmissionPolicy;
    use k8s_openapi::api::admissionregistration::v1::ValidatingAdmissionPolicyBinding;
    use k8s_openapi::api::admissionregistration::v1::ValidatingWebhookConfiguration;
    use k8s_openapi::api::apps::v1::ControllerRevision;
    use k8s_openapi::api::apps::v1::DaemonSet;
    use k8s_openapi::api::apps::v1::StatefulSet;
    use k8s_openapi::api::authentication::v1::SelfSubjectReview;
    use k8s_openapi::api::authentication::v1::TokenReview;
    use k8s_openapi::api::authorization::v1::LocalSubjectAccessReview;
    use k8s_openapi::api::authorization::v1::SelfSubjectAccessReview;
    use k8s_openapi::api::authorization::v1::SelfSubjectRulesReview;
    use k8s_openapi::api::authorization::v1::SubjectAccessReview;
    use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscaler;
    use k8s_openapi::api::batch::v1::CronJob;
    use k8s_openapi::api::batch::v1::Job;
    use k8s_openapi::api::certificates::v1::CertificateSigningRequest;
    use k8s_openapi::api::coordination::v1::Lease;
    use k8s_openapi::api::core::v1::ConfigMap;
    use k8s_openapi::api::core::v1::ContainerStatus;
    use k8s_openapi::api::core::v1::Endpoints;
    use k8s_openapi::api::core::v1::Event;
    use k8s_openapi::api::core::v1::LimitRange;
    use k8s_openapi::api::core::v1::Namespace;
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::core::v1::PodCondition;
    use k8s_openapi::api::core::v1::PodSpec;
    use k8s_openapi::api::core::v1::PodStatus;
    use k8s_openapi::api::core::v1::PodTemplate;
    use k8s_openapi::api::core::v1::ReplicationController;
    use k8s_openapi::api::core::v1::ResourceQuota;
    use k8s_openapi::api::core::v1::Secret;
    use k8s_openapi::api::core::v1::Service;
    use k8s_openapi::api::core::v1::ServiceAccount;
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use k8s_openapi::api::flowcontrol::v1::FlowSchema;
    use k8s_openapi::api::flowcontrol::v1::PriorityLevelConfiguration;
    use k8s_openapi::api::networking::v1::IPAddress;
    use k8s_openapi::api::networking::v1::Ingress;
    use k8s_openapi::api::networking::v1::IngressClass;
    use k8s_openapi::api::networking::v1::NetworkPolicy;
    use k8s_openapi::api::networking::v1::ServiceCIDR;
    use k8s_openapi::api::node::v1::RuntimeClass;
    use k8s_openapi::api::policy::v1::PodDisruptionBudget;
    use k8s_openapi::api::rbac::v1::ClusterRole;
    use k8s_openapi::api::rbac::v1::ClusterRoleBinding;
    use k8s_openapi::api::rbac::v1::Role;
    use k8s_openapi::api::rbac::v1::RoleBinding;
    use k8s_openapi::api::resource::v1::DeviceClass;
    use k8s_openapi::api::resource::v1::ResourceClaim;
    use k8s_openapi::api::resource::v1::ResourceClaimTemplate;
    use k8s_openapi::api::resource::v1::ResourceSlice;
    use k8s_openapi::api::scheduling::v1::PriorityClass;
    use k8s_openapi::api::storage::v1::CSIDriver;
    use k8s_openapi::api::storage::v1::CSINode;
    use k8s_openapi::api::storage::v1::CSIStorageCapacity;
    use k8s_openapi::api::storage::v1::StorageClass;
    use k8s_openapi::api::storage::v1::VolumeAttachment;
    use k8s_openapi::api::storage::v1::VolumeAttributesClass;
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::OwnerReference;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use k8s_openapi::kube_aggregator::pkg::apis::apiregistration::v1::APIService;
    use podlab::engine::SimTime;
    use podlab::model::Column;
    use podlab::model::CustomKind;
    use podlab::model::CustomObject;
    use podlab::model::DecodeError;
    use podlab::model::FieldSelector;
    use podlab::model::Kind;
    use podlab::model::KindInfo;
    use podlab::model::LazyMeta;
    use podlab::model::LazyPodStatus;
    use podlab::model::Meta;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use podlab::model::PodPhase;
    use podlab::model::Quantity;
    use podlab::model::Resource;
    use podlab::model::Resources;
    use podlab::model::Scope;
    use podlab::model::Selector;
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    use podlab::model::custom_kind::CustomInfo;
    use podlab::model::field_selector::FieldSelectorError;
    use podlab::model::field_selector::FieldTerm;
    use podlab::model::lazy_meta::CompactMeta;
    use podlab::model::per_pod_spec::PerPodSpec;
    use podlab::model::pod_status::CompactStatus;
    use podlab::model::pod_status::ConditionState;
    use podlab::model::quantity::Format;
    use podlab::model::quantity::QuantityError;
    use podlab::model::selector::Labels;
    use podlab::model::selector::Requirement;
    use podlab::model::selector::SelectorError;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde::de::DeserializeOwned;
    use serde_json::Map;
    use serde_json::Value;
    use std::borrow::Cow;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::iter::Sum;
    use std::ops::Add;
    use std::ops::AddAssign;
    use std::ops::Deref;
    use std::ops::DerefMut;
    use std::ops::Neg;
    use std::ops::Sub;
    use std::ops::SubAssign;
    use std::str::FromStr;
    use std::sync::Arc;
    const _: () = { fn f() -> CustomKind { CustomKind::ANY } };
    const _: () = { fn f(a0: CustomKind) -> &'static CustomInfo { CustomKind::definition(a0) } };
    const _: () = { fn f(a0: CustomKind) -> String { CustomKind::definition_name(a0) } };
    const _: () = { fn f() { implements!(CustomKind: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + Hash + Debug) } };
    const _: () = { fn f(kind: CustomKind, metadata: ObjectMeta, fields: Map<String, Value>) -> CustomObject { CustomObject { kind, metadata, fields } } };
    const _: () = { fn f(a0: CustomKind) -> CustomObject { CustomObject::empty(a0) } };
    const _: () = { fn f(a0: CustomKind, a1: Value, a2: &mut Vec<String>) -> Result<CustomObject, DecodeError> { CustomObject::from_value(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut CustomObject, a1: CustomKind) { CustomObject::relabel(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this CustomObject) -> Value { CustomObject::to_value(a0) } };
    const _: () = { fn f<'this>(a0: &'this CustomObject, a1: &str) -> Option<&'this Value> { CustomObject::get_path(a0, a1) } };
    const _: () = { fn f() { implements!(CustomObject: Send + Sync + Clone + Debug + PartialEq + Resource) } };
    const _: () = { fn f() { implements!(Object: From<CustomObject>) } };
    const _: () = { fn f(path: String, message: String) -> DecodeError { DecodeError { path, message } } };
    const _: () = { fn f() { implements!(DecodeError: Send + Sync + Clone + Debug + Error + Display + PartialEq + Eq + serde::de::Error) } };
    const _: () = { fn f(a0: Value, a1: &mut Vec<String>) -> Result<Object, DecodeError> { podlab::model::decode(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Result<FieldSelector, FieldSelectorError> { FieldSelector::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut FieldSelector, a1: &str, a2: &str) { FieldSelector::require(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this FieldSelector) -> &'this [FieldTerm] { FieldSelector::terms(a0) } };
    const _: () = { fn f<'this>(a0: &'this FieldSelector) -> bool { FieldSelector::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this FieldSelector, a1: &[&str]) -> Result<(), FieldSelectorError> { FieldSelector::check(a0, a1) } };
    const _: () = { fn f<'this, 'o>(a0: &'this FieldSelector, a1: impl FnMut(&str) -> Option<Cow<'o, str>>) -> bool { FieldSelector::matches(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSelector, a1: &str) -> Option<&'this str> { FieldSelector::required_value(a0, a1) } };
    const _: () = { fn f() { implements!(FieldSelector: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Display) } };
    const _: () = { fn f(kind: Kind, namespace: Arc<str>, name: Arc<str>) -> ObjectKey { ObjectKey { kind, namespace, name } } };
    const _: () = { fn f(a0: Kind, a1: impl Into<Arc<str>>, a2: impl Into<Arc<str>>) -> ObjectKey { ObjectKey::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ObjectKey) -> String { ObjectKey::path(a0) } };
    const _: () = { fn f<'this>(a0: &'this ObjectKey) -> String { ObjectKey::namespaced_name(a0) } };
    const _: () = { fn f(a0: &str) -> Option<ObjectKey> { ObjectKey::from_path(a0) } };
    const _: () = { fn f() { implements!(ObjectKey: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(name: &'static str, wide: bool) -> Column { Column { name, wide } } };
    const _: () = { fn f() { implements!(Column: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Kind) { match it { Kind::Namespace | Kind::Node | Kind::Pod | Kind::ReplicaSet | Kind::Deployment | Kind::Service | Kind::EndpointSlice | Kind::ConfigMap | Kind::Secret | Kind::ServiceAccount | Kind::Event | Kind::Lease | Kind::ResourceQuota | Kind::PersistentVolume | Kind::PersistentVolumeClaim | Kind::StorageClass | Kind::PriorityClass | Kind::Role | Kind::RoleBinding | Kind::ClusterRole | Kind::ClusterRoleBinding | Kind::LimitRange | Kind::Endpoints | Kind::PodTemplate | Kind::ReplicationController | Kind::StatefulSet | Kind::DaemonSet | Kind::ControllerRevision | Kind::Job | Kind::CronJob | Kind::HorizontalPodAutoscaler | Kind::PodDisruptionBudget | Kind::Ingress | Kind::IngressClass | Kind::NetworkPolicy | Kind::IPAddress | Kind::ServiceCIDR | Kind::RuntimeClass | Kind::CSIDriver | Kind::CSINode | Kind::CSIStorageCapacity | Kind::VolumeAttachment | Kind::VolumeAttributesClass | Kind::CertificateSigningRequest | Kind::MutatingWebhookConfiguration | Kind::ValidatingWebhookConfiguration | Kind::MutatingAdmissionPolicy | Kind::MutatingAdmissionPolicyBinding | Kind::ValidatingAdmissionPolicy | Kind::ValidatingAdmissionPolicyBinding | Kind::FlowSchema | Kind::PriorityLevelConfiguration | Kind::DeviceClass | Kind::ResourceClaim | Kind::ResourceClaimTemplate | Kind::ResourceSlice | Kind::APIService | Kind::CustomResourceDefinition | Kind::SelfSubjectReview | Kind::TokenReview | Kind::LocalSubjectAccessReview | Kind::SelfSubjectAccessReview | Kind::SelfSubjectRulesReview | Kind::SubjectAccessReview | Kind::Custom { .. } => () } } };
    const _: () = { fn f(a0: CustomKind) -> Kind { Kind::Custom(a0) } };
    const _: () = { fn f(a0: Kind) -> &'static KindInfo { Kind::info(a0) } };
    const _: () = { fn f(a0: Kind) -> u16 { Kind::number(a0) } };
    const _: () = { fn f() -> impl Iterator<Item = Kind> { Kind::all() } };
    const _: () = { fn f() -> impl Iterator<Item = Kind> { Kind::virtual_kinds() } };
    const _: () = { fn f(a0: Kind) -> bool { Kind::is_stored(a0) } };
    const _: () = { fn f(a0: Kind) -> &'static str { Kind::name(a0) } };
    const _: () = { fn f(a0: Kind) -> String { Kind::list_kind(a0) } };
    const _: () = { fn f(a0: Kind) -> &'static str { Kind::plural(a0) } };
    const _: () = { fn f(a0: Kind) -> String { Kind::api_version(a0) } };
    const _: () = { fn f(a0: Kind) -> String { Kind::group_resource(a0) } };
    const _: () = { fn f(a0: Kind) -> String { Kind::qualified_singular(a0) } };
    const _: () = { fn f(a0: Kind) -> bool { Kind::is_namespaced(a0) } };
    const _: () = { fn f(a0: Kind, a1: &str, a2: &str) -> bool { Kind::decodes(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Option<Kind> { Kind::from_gvk(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Option<Kind> { Kind::from_word(a0) } };
    const _: () = { fn f() { implements!(Kind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static> + Display) } };
    const _: () = { fn f(name: &'static str, group: &'static str, version: &'static str, also: &'static [(&'static str, &'static str)], plural: &'static str, singular: &'static str, short_names: &'static [&'static str], scope: Scope, categories: &'static [&'static str], subresources: &'static [&'static str], storage: &'static str) -> KindInfo { KindInfo { name, group, version, also, plural, singular, short_names, scope, categories, subresources, storage } } };
    const _: () = { fn f<'this>(a0: &'this KindInfo) -> impl Iterator<Item = (&'static str, &'static str)> { KindInfo::served(a0) } };
    const _: () = { fn f<'this>(a0: &'this KindInfo, a1: &str, a2: &str) -> bool { KindInfo::matches_gvk(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this KindInfo, a1: &str) -> bool { KindInfo::matches_resource_arg(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this KindInfo, a1: &str, a2: &str) -> bool { KindInfo::is_served_as(a0, a1, a2) } };
    const _: () = { fn f() { implements!(KindInfo: Send + Sync + Debug) } };
    const _: () = { fn f(it: Scope) { match it { Scope::Namespaced | Scope::Cluster => () } } };
    const _: () = { fn f() { implements!(Scope: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut LazyMeta, a1: impl FnOnce(ObjectMeta) -> Arc<ObjectMeta>) { LazyMeta::make_compact(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LazyMeta) -> Option<&'this CompactMeta> { LazyMeta::compact(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyMeta) -> bool { LazyMeta::is_expanded(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyMeta) -> &'this ObjectMeta { LazyMeta::expanded(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LazyMeta) -> &'this mut ObjectMeta { LazyMeta::make_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyMeta) -> Cow<'this, ObjectMeta> { LazyMeta::to_api(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LazyMeta, a1: u64) { LazyMeta::set_revision(a0, a1) } };
    const _: () = { fn f() { implements!(LazyMeta: Send + Sync + Deref + DerefMut + Debug + Meta + Clone + PartialEq + Default + From<ObjectMeta> + From<CompactMeta>) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this ObjectMeta { <This as Meta>::common(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this str { <This as Meta>::name(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this str { <This as Meta>::uid(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> Arc<str> { <This as Meta>::shared_name(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> Arc<str> { <This as Meta>::shared_uid(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> Option<Time> { <This as Meta>::creation_time(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> Option<Cow<'this, str>> { <This as Meta>::resource_version(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> u64 { <This as Meta>::revision(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> SimTime { <This as Meta>::created_at(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this str { <This as Meta>::namespace(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &str) -> Option<&'this str> { <This as Meta>::label(a0, a1) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this BTreeMap<String, String> { <This as Meta>::label_map(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &str) -> Option<&'this str> { <This as Meta>::annotation(a0, a1) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> Option<&'this OwnerReference> { <This as Meta>::controller(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> &'this [OwnerReference] { <This as Meta>::owners(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &str) -> bool { <This as Meta>::has_finalizer(a0, a1) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This) -> bool { <This as Meta>::is_terminating(a0) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &impl Meta) -> bool { <This as Meta>::shares_common(a0, a1) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &impl Meta) -> bool { <This as Meta>::has_same_labels(a0, a1) } };
    const _: () = { fn f<'this, This: Meta>(a0: &'this This, a1: &impl Meta) -> bool { <This as Meta>::has_same_uid(a0, a1) } };
    const _: () = { struct Own<T>(T); impl<This: Meta> Meta for Own<This> { fn common(self: &Self) -> &ObjectMeta { loop {} } fn name(self: &Self) -> &str { loop {} } fn uid(self: &Self) -> &str { loop {} } fn shared_name(self: &Self) -> Arc<str> { loop {} } fn shared_uid(self: &Self) -> Arc<str> { loop {} } fn creation_time(self: &Self) -> Option<Time> { loop {} } fn resource_version(self: &Self) -> Option<Cow<'_, str>> { loop {} } fn revision(self: &Self) -> u64 { loop {} } } };
    const _: () = { fn f(it: Object) { match it { Object::Namespace { .. } | Object::Node { .. } | Object::Pod { .. } | Object::ReplicaSet { .. } | Object::Deployment { .. } | Object::Service { .. } | Object::EndpointSlice { .. } | Object::ConfigMap { .. } | Object::Secret { .. } | Object::ServiceAccount { .. } | Object::Event { .. } | Object::Lease { .. } | Object::ResourceQuota { .. } | Object::PersistentVolume { .. } | Object::PersistentVolumeClaim { .. } | Object::StorageClass { .. } | Object::PriorityClass { .. } | Object::Role { .. } | Object::RoleBinding { .. } | Object::ClusterRole { .. } | Object::ClusterRoleBinding { .. } | Object::LimitRange { .. } | Object::Endpoints { .. } | Object::PodTemplate { .. } | Object::ReplicationController { .. } | Object::StatefulSet { .. } | Object::DaemonSet { .. } | Object::ControllerRevision { .. } | Object::Job { .. } | Object::CronJob { .. } | Object::HorizontalPodAutoscaler { .. } | Object::PodDisruptionBudget { .. } | Object::Ingress { .. } | Object::IngressClass { .. } | Object::NetworkPolicy { .. } | Object::IPAddress { .. } | Object::ServiceCIDR { .. } | Object::RuntimeClass { .. } | Object::CSIDriver { .. } | Object::CSINode { .. } | Object::CSIStorageCapacity { .. } | Object::VolumeAttachment { .. } | Object::VolumeAttributesClass { .. } | Object::CertificateSigningRequest { .. } | Object::MutatingWebhookConfiguration { .. } | Object::ValidatingWebhookConfiguration { .. } | Object::MutatingAdmissionPolicy { .. } | Object::MutatingAdmissionPolicyBinding { .. } | Object::ValidatingAdmissionPolicy { .. } | Object::ValidatingAdmissionPolicyBinding { .. } | Object::FlowSchema { .. } | Object::PriorityLevelConfiguration { .. } | Object::DeviceClass { .. } | Object::ResourceClaim { .. } | Object::ResourceClaimTemplate { .. } | Object::ResourceSlice { .. } | Object::APIService { .. } | Object::CustomResourceDefinition { .. } | Object::SelfSubjectReview { .. } | Object::TokenReview { .. } | Object::LocalSubjectAccessReview { .. } | Object::SelfSubjectAccessReview { .. } | Object::SelfSubjectRulesReview { .. } | Object::SubjectAccessReview { .. } | Object::Custom { .. } => () } } };
    const _: () = { fn f(a0: Arc<Namespace>) -> Object { Object::Namespace(a0) } };
    const _: () = { fn f(a0: Arc<Node>) -> Object { Object::Node(a0) } };
    const _: () = { fn f(a0: Arc<Pod>) -> Object { Object::Pod(a0) } };
    const _: () = { fn f(a0: Arc<ReplicaSet>) -> Object { Object::ReplicaSet(a0) } };
    const _: () = { fn f(a0: Arc<Deployment>) -> Object { Object::Deployment(a0) } };
    const _: () = { fn f(a0: Arc<Service>) -> Object { Object::Service(a0) } };
    const _: () = { fn f(a0: Arc<EndpointSlice>) -> Object { Object::EndpointSlice(a0) } };
    const _: () = { fn f(a0: Arc<ConfigMap>) -> Object { Object::ConfigMap(a0) } };
    const _: () = { fn f(a0: Arc<Secret>) -> Object { Object::Secret(a0) } };
    const _: () = { fn f(a0: Arc<ServiceAccount>) -> Object { Object::ServiceAccount(a0) } };
    const _: () = { fn f(a0: Arc<Event>) -> Object { Object::Event(a0) } };
    const _: () = { fn f(a0: Arc<Lease>) -> Object { Object::Lease(a0) } };
    const _: () = { fn f(a0: Arc<ResourceQuota>) -> Object { Object::ResourceQuota(a0) } };
    const _: () = { fn f(a0: Arc<PersistentVolume>) -> Object { Object::PersistentVolume(a0) } };
    const _: () = { fn f(a0: Arc<PersistentVolumeClaim>) -> Object { Object::PersistentVolumeClaim(a0) } };
    const _: () = { fn f(a0: Arc<StorageClass>) -> Object { Object::StorageClass(a0) } };
    const _: () = { fn f(a0: Arc<PriorityClass>) -> Object { Object::PriorityClass(a0) } };
    const _: () = { fn f(a0: Arc<Role>) -> Object { Object::Role(a0) } };
    const _: () = { fn f(a0: Arc<RoleBinding>) -> Object { Object::RoleBinding(a0) } };
    const _: () = { fn f(a0: Arc<ClusterRole>) -> Object { Object::ClusterRole(a0) } };
    const _: () = { fn f(a0: Arc<ClusterRoleBinding>) -> Object { Object::ClusterRoleBinding(a0) } };
    const _: () = { fn f(a0: Arc<LimitRange>) -> Object { Object::LimitRange(a0) } };
    const _: () = { fn f(a0: Arc<Endpoints>) -> Object { Object::Endpoints(a0) } };
    const _: () = { fn f(a0: Arc<PodTemplate>) -> Object { Object::PodTemplate(a0) } };
    const _: () = { fn f(a0: Arc<ReplicationController>) -> Object { Object::ReplicationController(a0) } };
    const _: () = { fn f(a0: Arc<StatefulSet>) -> Object { Object::StatefulSet(a0) } };
    const _: () = { fn f(a0: Arc<DaemonSet>) -> Object { Object::DaemonSet(a0) } };
    const _: () = { fn f(a0: Arc<ControllerRevision>) -> Object { Object::ControllerRevision(a0) } };
    const _: () = { fn f(a0: Arc<Job>) -> Object { Object::Job(a0) } };
    const _: () = { fn f(a0: Arc<CronJob>) -> Object { Object::CronJob(a0) } };
    const _: () = { fn f(a0: Arc<HorizontalPodAutoscaler>) -> Object { Object::HorizontalPodAutoscaler(a0) } };
    const _: () = { fn f(a0: Arc<PodDisruptionBudget>) -> Object { Object::PodDisruptionBudget(a0) } };
    const _: () = { fn f(a0: Arc<Ingress>) -> Object { Object::Ingress(a0) } };
    const _: () = { fn f(a0: Arc<IngressClass>) -> Object { Object::IngressClass(a0) } };
    const _: () = { fn f(a0: Arc<NetworkPolicy>) -> Object { Object::NetworkPolicy(a0) } };
    const _: () = { fn f(a0: Arc<IPAddress>) -> Object { Object::IPAddress(a0) } };
    const _: () = { fn f(a0: Arc<ServiceCIDR>) -> Object { Object::ServiceCIDR(a0) } };
    const _: () = { fn f(a0: Arc<RuntimeClass>) -> Object { Object::RuntimeClass(a0) } };
    const _: () = { fn f(a0: Arc<CSIDriver>) -> Object { Object::CSIDriver(a0) } };
    const _: () = { fn f(a0: Arc<CSINode>) -> Object { Object::CSINode(a0) } };
    const _: () = { fn f(a0: Arc<CSIStorageCapacity>) -> Object { Object::CSIStorageCapacity(a0) } };
    const _: () = { fn f(a0: Arc<VolumeAttachment>) -> Object { Object::VolumeAttachment(a0) } };
    const _: () = { fn f(a0: Arc<VolumeAttributesClass>) -> Object { Object::VolumeAttributesClass(a0) } };
    const _: () = { fn f(a0: Arc<CertificateSigningRequest>) -> Object { Object::CertificateSigningRequest(a0) } };
    const _: () = { fn f(a0: Arc<MutatingWebhookConfiguration>) -> Object { Object::MutatingWebhookConfiguration(a0) } };
    const _: () = { fn f(a0: Arc<ValidatingWebhookConfiguration>) -> Object { Object::ValidatingWebhookConfiguration(a0) } };
    const _: () = { fn f(a0: Arc<MutatingAdmissionPolicy>) -> Object { Object::MutatingAdmissionPolicy(a0) } };
    const _: () = { fn f(a0: Arc<MutatingAdmissionPolicyBinding>) -> Object { Object::MutatingAdmissionPolicyBinding(a0) } };
    const _: () = { fn f(a0: Arc<ValidatingAdmissionPolicy>) -> Object { Object::ValidatingAdmissionPolicy(a0) } };
    const _: () = { fn f(a0: Arc<ValidatingAdmissionPolicyBinding>) -> Object { Object::ValidatingAdmissionPolicyBinding(a0) } };
    const _: () = { fn f(a0: Arc<FlowSchema>) -> Object { Object::FlowSchema(a0) } };
    const _: () = { fn f(a0: Arc<PriorityLevelConfiguration>) -> Object { Object::PriorityLevelConfiguration(a0) } };
    const _: () = { fn f(a0: Arc<DeviceClass>) -> Object { Object::DeviceClass(a0) } };
    const _: () = { fn f(a0: Arc<ResourceClaim>) -> Object { Object::ResourceClaim(a0) } };
    const _: () = { fn f(a0: Arc<ResourceClaimTemplate>) -> Object { Object::ResourceClaimTemplate(a0) } };
    const _: () = { fn f(a0: Arc<ResourceSlice>) -> Object { Object::ResourceSlice(a0) } };
    const _: () = { fn f(a0: Arc<APIService>) -> Object { Object::APIService(a0) } };
    const _: () = { fn f(a0: Arc<CustomResourceDefinition>) -> Object { Object::CustomResourceDefinition(a0) } };
    const _: () = { fn f(a0: Arc<SelfSubjectReview>) -> Object { Object::SelfSubjectReview(a0) } };
    const _: () = { fn f(a0: Arc<TokenReview>) -> Object { Object::TokenReview(a0) } };
    const _: () = { fn f(a0: Arc<LocalSubjectAccessReview>) -> Object { Object::LocalSubjectAccessReview(a0) } };
    const _: () = { fn f(a0: Arc<SelfSubjectAccessReview>) -> Object { Object::SelfSubjectAccessReview(a0) } };
    const _: () = { fn f(a0: Arc<SelfSubjectRulesReview>) -> Object { Object::SelfSubjectRulesReview(a0) } };
    const _: () = { fn f(a0: Arc<SubjectAccessReview>) -> Object { Object::SubjectAccessReview(a0) } };
    const _: () = { fn f(a0: Arc<CustomObject>) -> Object { Object::Custom(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> Kind { Object::kind(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> &'this ObjectMeta { Object::meta(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Object) -> &'this mut ObjectMeta { Object::meta_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> Value { Object::to_value(a0) } };
    const _: () = { fn f(a0: Kind, a1: Value, a2: &mut Vec<String>) -> Result<Object, DecodeError> { Object::from_value(a0, a1, a2) } };
    const _: () = { fn f(a0: Kind) -> Object { Object::empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> bool { Object::is_shared(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object, a1: &Object) -> bool { Object::same(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> ObjectKey { Object::key(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Object, a1: u64) { Object::set_revision(a0, a1) } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this Object) -> Option<&'this Arc<R>> { Object::get::<R>(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> &'this str { Object::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Object) -> &'this str { Object::namespace(a0) } };
    const _: () = { fn f() { implements!(Object: Send + Sync + From<CustomObject> + From<Arc<CustomObject>> + Clone + Debug + PartialEq + From<Namespace> + From<Arc<Namespace>> + From<Node> + From<Arc<Node>> + From<Pod> + From<Arc<Pod>> + From<ReplicaSet> + From<Arc<ReplicaSet>> + From<Deployment> + From<Arc<Deployment>> + From<Service> + From<Arc<Service>> + From<EndpointSlice> + From<Arc<EndpointSlice>> + From<ConfigMap> + From<Arc<ConfigMap>> + From<Secret> + From<Arc<Secret>> + From<ServiceAccount> + From<Arc<ServiceAccount>> + From<Event> + From<Arc<Event>> + From<Lease> + From<Arc<Lease>> + From<ResourceQuota> + From<Arc<ResourceQuota>> + From<PersistentVolume> + From<Arc<PersistentVolume>> + From<PersistentVolumeClaim> + From<Arc<PersistentVolumeClaim>> + From<StorageClass> + From<Arc<StorageClass>> + From<PriorityClass> + From<Arc<PriorityClass>> + From<Role> + From<Arc<Role>> + From<RoleBinding> + From<Arc<RoleBinding>> + From<ClusterRole> + From<Arc<ClusterRole>> + From<ClusterRoleBinding> + From<Arc<ClusterRoleBinding>> + From<LimitRange> + From<Arc<LimitRange>> + From<Endpoints> + From<Arc<Endpoints>> + From<PodTemplate> + From<Arc<PodTemplate>> + From<ReplicationController> + From<Arc<ReplicationController>> + From<StatefulSet> + From<Arc<StatefulSet>> + From<DaemonSet> + From<Arc<DaemonSet>> + From<ControllerRevision> + From<Arc<ControllerRevision>> + From<Job> + From<Arc<Job>> + From<CronJob> + From<Arc<CronJob>> + From<HorizontalPodAutoscaler> + From<Arc<HorizontalPodAutoscaler>> + From<PodDisruptionBudget> + From<Arc<PodDisruptionBudget>> + From<Ingress> + From<Arc<Ingress>> + From<IngressClass> + From<Arc<IngressClass>> + From<NetworkPolicy> + From<Arc<NetworkPolicy>> + From<IPAddress> + From<Arc<IPAddress>> + From<ServiceCIDR> + From<Arc<ServiceCIDR>> + From<RuntimeClass> + From<Arc<RuntimeClass>> + From<CSIDriver> + From<Arc<CSIDriver>> + From<CSINode> + From<Arc<CSINode>> + From<CSIStorageCapacity> + From<Arc<CSIStorageCapacity>> + From<VolumeAttachment> + From<Arc<VolumeAttachment>> + From<VolumeAttributesClass> + From<Arc<VolumeAttributesClass>> + From<CertificateSigningRequest> + From<Arc<CertificateSigningRequest>> + From<MutatingWebhookConfiguration> + From<Arc<MutatingWebhookConfiguration>> + From<ValidatingWebhookConfiguration> + From<Arc<ValidatingWebhookConfiguration>> + From<MutatingAdmissionPolicy> + From<Arc<MutatingAdmissionPolicy>> + From<MutatingAdmissionPolicyBinding> + From<Arc<MutatingAdmissionPolicyBinding>> + From<ValidatingAdmissionPolicy> + From<Arc<ValidatingAdmissionPolicy>> + From<ValidatingAdmissionPolicyBinding> + From<Arc<ValidatingAdmissionPolicyBinding>> + From<FlowSchema> + From<Arc<FlowSchema>> + From<PriorityLevelConfiguration> + From<Arc<PriorityLevelConfiguration>> + From<DeviceClass> + From<Arc<DeviceClass>> + From<ResourceClaim> + From<Arc<ResourceClaim>> + From<ResourceClaimTemplate> + From<Arc<ResourceClaimTemplate>> + From<ResourceSlice> + From<Arc<ResourceSlice>> + From<APIService> + From<Arc<APIService>> + From<CustomResourceDefinition> + From<Arc<CustomResourceDefinition>> + From<SelfSubjectReview> + From<Arc<SelfSubjectReview>> + From<TokenReview> + From<Arc<TokenReview>> + From<LocalSubjectAccessReview> + From<Arc<LocalSubjectAccessReview>> + From<SelfSubjectAccessReview> + From<Arc<SelfSubjectAccessReview>> + From<SelfSubjectRulesReview> + From<Arc<SelfSubjectRulesReview>> + From<SubjectAccessReview> + From<Arc<SubjectAccessReview>> + Meta) } };
    const _: () = { fn f<'this, This: Resource>(a0: &'this This) -> Kind { <This as Resource>::kind(a0) } };
    const _: () = { fn f<'this, This: Resource>(a0: &'this This) -> &'this ObjectMeta { <This as Resource>::meta(a0) } };
    const _: () = { fn f<'this, This: Resource>(a0: &'this This) -> &'this ObjectMeta { <This as Resource>::common_meta(a0) } };
    const _: () = { fn f<'this, This: Resource>(a0: &'this mut This) -> &'this mut ObjectMeta { <This as Resource>::meta_mut(a0) } };
    const _: () = { fn f<This: Resource>(a0: &Object) -> Option<&Arc<This>> { <This as Resource>::of(a0) } };
    const _: () = { struct Own<T>(T); impl<This: Resource> Resource for Own<This> where Self: Clone + Send + Sync + Sized + 'static { const KIND: Kind = <This as Resource>::KIND; fn meta(self: &Self) -> &ObjectMeta { loop {} } fn meta_mut(self: &mut Self) -> &mut ObjectMeta { loop {} } fn of(_: &Object) -> Option<&Arc<Self>> { loop {} } } };
    const _: () = { fn f(it: &mut Pod, value: LazyMeta) { it.metadata = value } };
    const _: () = { fn f(it: &mut Pod, value: Arc<PodSpec>) { it.spec = value } };
    const _: () = { fn f(it: &mut Pod, value: Arc<LazyPodStatus>) { it.status = value } };
    const _: () = { fn f(a0: ObjectMeta, a1: impl Into<Arc<PodSpec>>) -> Pod { Pod::new(a0, a1) } };
    const _: () = { fn f(a0: LazyMeta, a1: Arc<PodSpec>, a2: PerPodSpec) -> Pod { Pod::from_parts(a0, a1, a2) } };
    const _: () = { fn f(a0: LazyMeta, a1: Arc<LazyPodStatus>) -> Pod { Pod::with_status_only(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> bool { Pod::is_expanded(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> Pod { Pod::shrunk(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> &'this PerPodSpec { Pod::per_pod_spec(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pod) -> &'this mut PodSpec { Pod::spec_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> Cow<'this, PodSpec> { Pod::full_spec(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pod) { Pod::extract_token_volume(a0) } };
    const _: () = { fn f<'a>(a0: &'a Pod, a1: &'a str) -> &'a str { Pod::volume_name(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> Option<&'this Arc<str>> { Pod::node(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pod, a1: impl Into<Arc<str>>) { Pod::set_node_name(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Pod, a1: impl Into<Arc<str>>) { Pod::set_token_volume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Pod) -> &'this mut PodStatus { Pod::status_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> &'this str { Pod::node_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> &'this str { Pod::phase(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod, a1: PodPhase) -> bool { Pod::has_phase(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> bool { Pod::is_terminal(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> bool { Pod::is_active(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod, a1: &str) -> Option<&'this PodCondition> { Pod::condition(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> bool { Pod::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> &'this str { Pod::ip(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> &'this [ContainerStatus] { Pod::container_statuses(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pod) -> i32 { Pod::priority(a0) } };
    const _: () = { fn f() { implements!(Pod: Send + Sync + Resource + Clone + Debug + Default + PartialEq + Deserialize<'static> + Serialize + JsonSchema) } };
    const _: () = { fn f() { implements!(Object: From<Pod>) } };
    const _: () = { fn f(it: PodPhase) { match it { PodPhase::Pending | PodPhase::Running | PodPhase::Succeeded | PodPhase::Failed | PodPhase::Unknown => () } } };
    const _: () = { const fn f(a0: PodPhase) -> &'static str { PodPhase::as_str(a0) } };
    const _: () = { fn f(a0: &str) -> Option<PodPhase> { PodPhase::parse(a0) } };
    const _: () = { const fn f(a0: PodPhase) -> bool { PodPhase::is_final(a0) } };
    const _: () = { fn f() { implements!(PodPhase: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(String: From<PodPhase>) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> PodStatus { LazyPodStatus::clone(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> &'this str { LazyPodStatus::phase(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Option<&'this str> { LazyPodStatus::pod_ip(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> impl Iterator<Item = &'this str> { LazyPodStatus::pod_ips(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Option<&'this Time> { LazyPodStatus::start_time(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Option<&'this str> { LazyPodStatus::qos_class(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Option<&'this str> { LazyPodStatus::nominated_node(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus, a1: &str) -> Option<ConditionState<'this>> { LazyPodStatus::condition_state(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus, a1: &str) -> bool { LazyPodStatus::holds(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus, a1: &str) -> Option<&'this PodCondition> { LazyPodStatus::condition(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> impl Iterator<Item = &'this PodCondition> { LazyPodStatus::other_conditions(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Option<&'this CompactStatus> { LazyPodStatus::compact(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> bool { LazyPodStatus::has_no_exits(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus, a1: &Arc<PodSpec>) -> bool { LazyPodStatus::has_resources_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> &'this PodStatus { LazyPodStatus::expanded(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> Cow<'this, PodStatus> { LazyPodStatus::to_api(a0) } };
    const _: () = { fn f(a0: &mut Arc<LazyPodStatus>) -> &mut PodStatus { LazyPodStatus::make_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this LazyPodStatus) -> bool { LazyPodStatus::is_expanded(a0) } };
    const _: () = { fn f(a0: &Arc<LazyPodStatus>) -> Arc<LazyPodStatus> { LazyPodStatus::shrunk(a0) } };
    const _: () = { fn f() { implements!(LazyPodStatus: Send + Sync + Deref + Clone + Debug + PartialEq + Default + From<PodStatus> + From<CompactStatus>) } };
    const _: () = { fn f() -> Quantity { Quantity::ZERO } };
    const _: () = { fn f(a0: &str) -> Result<Quantity, QuantityError> { Quantity::parse(a0) } };
    const _: () = { fn f(a0: &str) -> Result<String, QuantityError> { Quantity::canonical(a0) } };
    const _: () = { const fn f(a0: i64) -> Quantity { Quantity::from_milli(a0) } };
    const _: () = { const fn f(a0: i64) -> Quantity { Quantity::from_value(a0) } };
    const _: () = { const fn f(a0: i64) -> Quantity { Quantity::from_bytes(a0) } };
    const _: () = { const fn f(a0: Quantity, a1: Format) -> Quantity { Quantity::with_format(a0, a1) } };
    const _: () = { const fn f(a0: Quantity) -> Format { Quantity::format(a0) } };
    const _: () = { fn f(a0: Quantity) -> i64 { Quantity::value(a0) } };
    const _: () = { fn f(a0: Quantity) -> i64 { Quantity::milli_value(a0) } };
    const _: () = { const fn f(a0: Quantity) -> bool { Quantity::is_zero(a0) } };
    const _: () = { const fn f(a0: Quantity) -> i8 { Quantity::sign(a0) } };
    const _: () = { const fn f(a0: Quantity, a1: i64) -> Quantity { Quantity::times(a0, a1) } };
    const _: () = { fn f() { implements!(Quantity: Send + Sync + Clone + Copy + Debug + Default + FromStr + Display + PartialEq + Eq + PartialOrd + Ord + Add + Sub + Neg + AddAssign + SubAssign + Sum + TryFrom<&'static k8s_openapi::apimachinery::pkg::api::resource::Quantity>) } };
    const _: () = { fn f() { implements!(k8s_openapi::apimachinery::pkg::api::resource::Quantity: From<Quantity>) } };
    const _: () = { fn f(milli_cpu: i64, memory: i64, ephemeral_storage: i64, pods: i64, extended: Vec<(Arc<str>, i64)>) -> Resources { Resources { milli_cpu, memory, ephemeral_storage, pods, extended } } };
    const _: () = { fn f(a0: Option<&BTreeMap<String, k8s_openapi::apimachinery::pkg::api::resource::Quantity>>) -> Resources { Resources::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this Resources, a1: &str) -> i64 { Resources::amount(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Resources, a1: &str, a2: i64) { Resources::set(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Resources, a1: &Resources) { Resources::add(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Resources, a1: &Resources) { Resources::subtract(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Resources, a1: &Resources) { Resources::raise_to(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Resources) -> impl Iterator<Item = (&'this str, i64)> { Resources::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Resources) -> bool { Resources::is_empty(a0) } };
    const _: () = { fn f() { implements!(Resources: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { const fn f() -> Selector { Selector::everything() } };
    const _: () = { const fn f() -> Selector { Selector::nothing() } };
    const _: () = { fn f(a0: &str) -> Result<Selector, SelectorError> { Selector::parse(a0) } };
    const _: () = { fn f(a0: &Labels) -> Selector { Selector::from_labels(a0) } };
    const _: () = { fn f(a0: Option<&LabelSelector>) -> Result<Selector, SelectorError> { Selector::from_typed(a0) } };
    const _: () = { fn f(a0: Vec<Requirement>) -> Selector { Selector::from_requirements(a0) } };
    const _: () = { fn f<'this>(a0: &'this Selector, a1: &Labels) -> bool { Selector::matches(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Selector) -> bool { Selector::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Selector) -> &'this [Requirement] { Selector::requirements(a0) } };
    const _: () = { fn f() { implements!(Selector: Send + Sync + Clone + Debug + Default + PartialEq + Eq + FromStr + Display) } };
    const _: () = { fn f<T: DeserializeOwned>(a0: Value) -> Result<T, DecodeError> { podlab::model::from_value::<T>(a0) } };
    const _: &str = podlab::model::KUBERNETES_VERSION;
}

mod model__admissionregistration {
    use podlab::model::admissionregistration::{};
}

mod model__age {
    use podlab::model::age::{UNKNOWN as _, human_age as _, human_duration as _, human_seconds as _, short_human_duration as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    const _: &str = podlab::model::age::UNKNOWN;
    const _: () = { fn f(a0: SimDuration) -> String { podlab::model::age::human_duration(a0) } };
    const _: () = { fn f(a0: SimTime, a1: SimTime) -> String { podlab::model::age::human_age(a0, a1) } };
    const _: () = { fn f(a0: i64) -> String { podlab::model::age::human_seconds(a0) } };
    const _: () = { fn f(a0: SimDuration) -> String { podlab::model::age::short_human_duration(a0) } };
}

mod model__api_types {
    use podlab::model::api_types::{Cardinality as _, Field as _, Fields as _, META as _, Message as _, MessageId as _, Type as _};
    use podlab::model::api_types::Cardinality;
    use podlab::model::api_types::Field;
    use podlab::model::api_types::Fields;
    use podlab::model::api_types::Message;
    use podlab::model::api_types::MessageId;
    use podlab::model::api_types::Type;
    use std::fmt::Debug;
    const _: &str = podlab::model::api_types::META;
    const _: () = { fn f(it: *mut MessageId) -> *mut ((&'static str, &'static str)) { it } };
    const _: () = { fn f(it: Type) { match it { Type::Text | Type::Bool | Type::Int | Type::Long | Type::Double | Type::Bytes | Type::Message { .. } => () } } };
    const _: () = { fn f(a0: MessageId) -> Type { Type::Message(a0) } };
    const _: () = { fn f() { implements!(Type: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Cardinality) { match it { Cardinality::Single | Cardinality::List | Cardinality::Map => () } } };
    const _: () = { fn f() { implements!(Cardinality: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(json: Option<&'static str>, number: u32, type_: Type, cardinality: Cardinality, is_pointer: bool, is_always_serialized: bool, list_type: Option<Vec<&'static str>>, map_type: Option<&'static str>, patch: Option<(&'static str, Option<&'static str>)>, enum_values: Vec<&'static str>) -> Field { Field { json, number, type_, cardinality, is_pointer, is_always_serialized, list_type, map_type, patch, enum_values } } };
    const _: () = { fn f() { implements!(Field: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(fields: Vec<Field>, alias: Option<(Cardinality, MessageId)>, is_string_list: bool, is_atomic: bool) -> Message { Message { fields, alias, is_string_list, is_atomic } } };
    const _: () = { fn f() { implements!(Message: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f() -> &'static Fields { Fields::get() } };
    const _: () = { fn f<'this>(a0: &'this Fields, a1: MessageId) -> Option<&'this Message> { Fields::message(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Fields, a1: &str, a2: &str) -> Option<MessageId> { Fields::message_for_kind(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Fields, a1: &str) -> Option<MessageId> { Fields::message_for_definition(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Fields) -> impl Iterator<Item = (MessageId, &'this Message)> { Fields::iter(a0) } };
    const _: () = { fn f() { implements!(Fields: Send + Sync + Debug + Default) } };
}

mod model__apiextensions {
    use podlab::model::apiextensions::{};
}

mod model__apiregistration {
    use podlab::model::apiregistration::{};
}

mod model__apps {
    use podlab::model::apps::{Deployment as _, ReplicaSet as _};
    use k8s_openapi::api::apps::v1::DeploymentSpec;
    use k8s_openapi::api::apps::v1::DeploymentStatus;
    use k8s_openapi::api::apps::v1::ReplicaSetSpec;
    use k8s_openapi::api::apps::v1::ReplicaSetStatus;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::model::Object;
    use podlab::model::Resource;
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(metadata: ObjectMeta, spec: Option<Arc<DeploymentSpec>>, status: Option<DeploymentStatus>) -> Deployment { Deployment { metadata, spec, status } } };
    const _: () = { fn f<'this>(a0: &'this mut Deployment) -> &'this mut DeploymentSpec { Deployment::spec_mut(a0) } };
    const _: () = { fn f() { implements!(Deployment: Send + Sync + Resource + JsonSchema + Clone + Debug + Default + PartialEq + From<k8s_openapi::api::apps::v1::Deployment> + Deserialize<'static> + Serialize) } };
    const _: () = { fn f() { implements!(Object: From<Deployment>) } };
    const _: () = { fn f(metadata: ObjectMeta, spec: Option<Arc<ReplicaSetSpec>>, status: Option<ReplicaSetStatus>) -> ReplicaSet { ReplicaSet { metadata, spec, status } } };
    const _: () = { fn f<'this>(a0: &'this mut ReplicaSet) -> &'this mut ReplicaSetSpec { ReplicaSet::spec_mut(a0) } };
    const _: () = { fn f() { implements!(ReplicaSet: Send + Sync + Resource + JsonSchema + Clone + Debug + Default + PartialEq + From<k8s_openapi::api::apps::v1::ReplicaSet> + Deserialize<'static> + Serialize) } };
    const _: () = { fn f() { implements!(Object: From<ReplicaSet>) } };
}

mod model__authentication {
    use podlab::model::authentication::{};
}

mod model__authorization {
    use podlab::model::authorization::{};
}

mod model__autoscaling {
    use podlab::model::autoscaling::{};
}

mod model__batch {
    use podlab::model::batch::{};
}

mod model__bootstrap_token {
    use podlab::model::bootstrap_token::{AUTHENTICATION as _, BootstrapToken as _, CLUSTER_INFO as _, CLUSTER_INFO_NAMESPACE as _, GROUP as _, ID_LENGTH as _, KUBECONFIG_KEY as _, NAMESPACE as _, SECRET_LENGTH as _, SECRET_PREFIX as _, SECRET_TYPE as _, SIGNATURE_PREFIX as _, SIGNING as _, expiration as _, is_id as _, is_token as _, is_valid_group as _};
    use jiff::Timestamp;
    use k8s_openapi::api::core::v1::Secret;
    use podlab::model::bootstrap_token::BootstrapToken;
    use std::fmt::Debug;
    const _: &str = podlab::model::bootstrap_token::SECRET_TYPE;
    const _: &str = podlab::model::bootstrap_token::NAMESPACE;
    const _: &str = podlab::model::bootstrap_token::SECRET_PREFIX;
    const _: &str = podlab::model::bootstrap_token::GROUP;
    const _: &str = podlab::model::bootstrap_token::AUTHENTICATION;
    const _: &str = podlab::model::bootstrap_token::SIGNING;
    const _: &str = podlab::model::bootstrap_token::CLUSTER_INFO;
    const _: &str = podlab::model::bootstrap_token::CLUSTER_INFO_NAMESPACE;
    const _: &str = podlab::model::bootstrap_token::KUBECONFIG_KEY;
    const _: &str = podlab::model::bootstrap_token::SIGNATURE_PREFIX;
    const _: usize = podlab::model::bootstrap_token::ID_LENGTH;
    const _: usize = podlab::model::bootstrap_token::SECRET_LENGTH;
    const _: () = { fn f(id: String, secret: String, description: String, expires: Option<Timestamp>, usages: Vec<String>, groups: Vec<String>) -> BootstrapToken { BootstrapToken { id, secret, description, expires, usages, groups } } };
    const _: () = { fn f(a0: &str) -> Option<BootstrapToken> { BootstrapToken::parse(a0) } };
    const _: () = { fn f(a0: &Secret) -> Option<BootstrapToken> { BootstrapToken::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this BootstrapToken) -> String { BootstrapToken::text(a0) } };
    const _: () = { fn f<'this>(a0: &'this BootstrapToken, a1: &str, a2: Timestamp) -> bool { BootstrapToken::is_good_for(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this BootstrapToken, a1: &str) -> String { BootstrapToken::sign(a0, a1) } };
    const _: () = { fn f() { implements!(BootstrapToken: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::model::bootstrap_token::is_id(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::model::bootstrap_token::is_valid_group(a0) } };
    const _: () = { fn f(a0: &Secret) -> bool { podlab::model::bootstrap_token::is_token(a0) } };
    const _: () = { fn f(a0: &Secret) -> Option<Timestamp> { podlab::model::bootstrap_token::expiration(a0) } };
}

mod model__cel {
    use podlab::model::cel::{AccessCheck as _, CelAuthorizer as _, Constructed as _, EvalError as _, Scope as _, authorizer as _, check as _, construct as _, evaluate as _, evaluate_bool as _, evaluate_condition as _, field_check as _, is_identifier as _, type_check as _, value as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use podlab::model::cel::AccessCheck;
    use podlab::model::cel::CelAuthorizer;
    use podlab::model::cel::Constructed;
    use podlab::model::cel::EvalError;
    use podlab::model::cel::Scope;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.account = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.verb = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.group = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.resource = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.subresource = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.namespace = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.name = value } };
    const _: () = { fn f(it: &mut AccessCheck, value: String) { it.path = value } };
    const _: () = { fn f() { implements!(AccessCheck: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this CelAuthorizer) -> Option<AccessCheck> { CelAuthorizer::take_pending(a0) } };
    const _: () = { fn f<'this>(a0: &'this CelAuthorizer, a1: &AccessCheck, a2: bool, a3: &str) { CelAuthorizer::record_decision(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(CelAuthorizer: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'this>(a0: &'this Constructed, a1: &str) -> Result<Value, String> { Constructed::object(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Constructed) -> Result<Value, String> { Constructed::json_patch(a0) } };
    const _: () = { fn f() { implements!(Constructed: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: Scope, a1: &str, a2: &Value) -> Scope { Scope::with(a0, a1, a2) } };
    const _: () = { fn f(a0: Scope, a1: &str, a2: &Value, a3: &JSONSchemaProps) -> Scope { Scope::with_schema(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Scope, a1: &str, a2: &Value, a3: &JSONSchemaProps) -> Scope { Scope::with_optional(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Scope, a1: &str) -> Scope { Scope::with_empty_optional(a0, a1) } };
    const _: () = { fn f(a0: Scope, a1: &CelAuthorizer, a2: Value) -> Scope { Scope::with_authorizer(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Scope: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::model::cel::is_identifier(a0) } };
    const _: () = { fn f(a0: &str) -> Result<(), String> { podlab::model::cel::check(a0) } };
    const _: () = { fn f(a0: &str, a1: &Scope) -> Result<bool, String> { podlab::model::cel::evaluate_condition(a0, a1) } };
    const _: () = { fn f(it: EvalError) { match it { EvalError::Compile { .. } | EvalError::Runtime { .. } => () } } };
    const _: () = { fn f(a0: String) -> EvalError { EvalError::Compile(a0) } };
    const _: () = { fn f(a0: String) -> EvalError { EvalError::Runtime(a0) } };
    const _: () = { fn f() { implements!(EvalError: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: &Scope) -> Result<bool, EvalError> { podlab::model::cel::evaluate_bool(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &Scope) -> Result<Value, String> { podlab::model::cel::evaluate(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &Scope) -> Result<Constructed, String> { podlab::model::cel::construct(a0, a1) } };
}

mod model__cel__authorizer {
    use podlab::model::cel::authorizer::{AccessCheck as _, CelAuthorizer as _};
}

mod model__cel__field_check {
    use podlab::model::cel::field_check::{undefined_fields as _, undefined_properties as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use podlab::model::Kind;
    const _: () = { fn f(a0: &str, a1: Kind) -> Vec<String> { podlab::model::cel::field_check::undefined_fields(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &JSONSchemaProps, a2: bool) -> Vec<String> { podlab::model::cel::field_check::undefined_properties(a0, a1, a2) } };
}

mod model__cel__type_check {
    use podlab::model::cel::type_check::{Declarations as _, infer_type as _};
    use podlab::model::cel::type_check::Declarations;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f<'a>(variables: BTreeMap<&'a str, String>, has_params: bool) -> Declarations<'a> { Declarations { variables, has_params } } };
    const _: () = { fn f() { implements!(Declarations<'static>: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str, a1: &Declarations<'_>) -> Result<String, String> { podlab::model::cel::type_check::infer_type(a0, a1) } };
}

mod model__cel__value {
    use podlab::model::cel::value::{Any as _, List as _, Map as _, MapSource as _, count as _, entries_of as _, flag as _, from_json as _, number as _, text as _, to_json as _};
    use cel::common::traits::Adder;
    use cel::common::traits::Container;
    use cel::common::traits::Indexer;
    use cel::common::traits::Iterable;
    use cel::common::traits::Sizer;
    use cel::common::value::StaticVal;
    use cel::common::value::Val;
    use podlab::model::cel::value::Any;
    use podlab::model::cel::value::List;
    use podlab::model::cel::value::Map;
    use podlab::model::cel::value::MapSource;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(it: *mut Any) -> *mut (Box<dyn Val>) { it } };
    const _: () = { fn f(a0: impl IntoIterator<Item = (String, Any)>) -> Map { Map::new(a0) } };
    const _: () = { fn f(a0: impl MapSource + 'static) -> Map { Map::lazy(a0) } };
    const _: () = { fn f() { implements!(Map: Send + Sync + Clone + Debug + Default + Val + StaticVal + Container + Indexer + Iterable + Sizer) } };
    const _: () = { fn f<'this, This: MapSource>(a0: &'this This) -> Vec<(String, Any)> { <This as MapSource>::entries(a0) } };
    const _: () = { fn f<'this, This: MapSource>(a0: &'this This, a1: &str) -> Option<Any> { <This as MapSource>::shortcut(a0, a1) } };
    const _: () = { fn f(_: &dyn MapSource) {  } };
    const _: () = { struct Own<T>(T); impl<This: MapSource> MapSource for Own<This> where Self: Debug + Send + Sync { fn entries(self: &Self) -> Vec<(String, Any)> { loop {} } fn shortcut(self: &Self, _: &str) -> Option<Any> { loop {} } } };
    const _: () = { fn f(a0: impl IntoIterator<Item = Any>) -> List { List::new(a0) } };
    const _: () = { fn f() { implements!(List: Send + Sync + Clone + Debug + Default + Val + StaticVal + Adder + Container + Indexer + Iterable + Sizer) } };
    const _: () = { fn f(a0: impl Into<String>) -> Any { podlab::model::cel::value::text(a0) } };
    const _: () = { fn f(a0: i64) -> Any { podlab::model::cel::value::number(a0) } };
    const _: () = { fn f(a0: u64) -> Any { podlab::model::cel::value::count(a0) } };
    const _: () = { fn f(a0: bool) -> Any { podlab::model::cel::value::flag(a0) } };
    const _: () = { fn f(a0: &Value) -> Vec<(String, Any)> { podlab::model::cel::value::entries_of(a0) } };
    const _: () = { fn f(a0: &Value) -> Any { podlab::model::cel::value::from_json(a0) } };
    const _: () = { fn f(a0: &dyn Val) -> Option<Value> { podlab::model::cel::value::to_json(a0) } };
}

mod model__certificates {
    use podlab::model::certificates::{};
}

mod model__claim {
    use podlab::model::claim::{name_for as _, pending_size as _};
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::core::v1::Volume;
    use k8s_openapi::apimachinery::pkg::api::resource::Quantity;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &Pod, a1: &Volume) -> Option<String> { podlab::model::claim::name_for(a0, a1) } };
    const _: () = { fn f(a0: &PersistentVolumeClaim) -> Option<&Quantity> { podlab::model::claim::pending_size(a0) } };
}

mod model__conversion {
    use podlab::model::conversion::{to_served as _, to_stored as _};
    use podlab::model::Kind;
    use serde_json::Value;
    const _: () = { fn f(a0: Kind, a1: &mut Value) { podlab::model::conversion::to_stored(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: &str, a2: &mut Value) { podlab::model::conversion::to_served(a0, a1, a2) } };
}

mod model__coordination {
    use podlab::model::coordination::{};
}

mod model__core {
    use podlab::model::core::{};
}

mod model__cron {
    use podlab::model::cron::{CronError as _, Schedule as _};
    use podlab::engine::SimDuration;
    use podlab::model::cron::CronError;
    use podlab::model::cron::Schedule;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f() { implements!(CronError: Send + Sync + Clone + Debug + Error + Display + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> Result<Schedule, CronError> { Schedule::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Schedule) -> Option<SimDuration> { Schedule::interval(a0) } };
    const _: () = { fn f<'this>(a0: &'this Schedule, a1: u32, a2: u32, a3: u32) -> bool { Schedule::has_day(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Schedule, a1: u32, a2: u32, a3: u32, a4: u32, a5: u32) -> bool { Schedule::is_due(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f() { implements!(Schedule: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod model__csi_migration {
    use podlab::model::csi_migration::{AWS_EBS_DRIVER as _, GCE_PD_DRIVER as _, ZONE_LABEL as _, disk_name as _, driver_of as _, inline_source as _, persistent_source as _};
    use k8s_openapi::api::core::v1::CSIPersistentVolumeSource;
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::Volume;
    const _: &str = podlab::model::csi_migration::GCE_PD_DRIVER;
    const _: &str = podlab::model::csi_migration::AWS_EBS_DRIVER;
    const _: &str = podlab::model::csi_migration::ZONE_LABEL;
    const _: () = { fn f(a0: &str) -> &str { podlab::model::csi_migration::driver_of(a0) } };
    const _: () = { fn f(a0: &Volume) -> Option<CSIPersistentVolumeSource> { podlab::model::csi_migration::inline_source(a0) } };
    const _: () = { fn f(a0: &PersistentVolume) -> Option<CSIPersistentVolumeSource> { podlab::model::csi_migration::persistent_source(a0) } };
    const _: () = { fn f(a0: &str) -> &str { podlab::model::csi_migration::disk_name(a0) } };
}

mod model__custom_kind {
    use podlab::model::custom_kind::{CellSource as _, CustomInfo as _, CustomKind as _, is_established as _, kinds_of as _, kinds_of_spec as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinitionSpec;
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceSubresourceScale;
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::WebhookConversion;
    use podlab::model::Column;
    use podlab::model::Kind;
    use podlab::model::KindInfo;
    use podlab::model::custom_kind::CellSource;
    use podlab::model::custom_kind::CustomInfo;
    use podlab::model::jsonpath::Template;
    use std::fmt::Debug;
    const _: () = { fn f(info: KindInfo, list_kind: String, columns: Vec<Column>, cells: Vec<CellSource>, schema: Option<JSONSchemaProps>, has_status: bool, scale: Option<CustomResourceSubresourceScale>, selectable_fields: Vec<&'static str>, conversion: Option<WebhookConversion>) -> CustomInfo { CustomInfo { info, list_kind, columns, cells, schema, has_status, scale, selectable_fields, conversion } } };
    const _: () = { fn f() { implements!(CustomInfo: Send + Sync + Debug) } };
    const _: () = { fn f(type_: String, path: Option<Template>) -> CellSource { CellSource { type_, path } } };
    const _: () = { fn f() { implements!(CellSource: Send + Sync + Debug) } };
    const _: () = { fn f(a0: &CustomResourceDefinition) -> Vec<Kind> { podlab::model::custom_kind::kinds_of(a0) } };
    const _: () = { fn f(a0: &CustomResourceDefinitionSpec) -> Vec<Kind> { podlab::model::custom_kind::kinds_of_spec(a0) } };
    const _: () = { fn f(a0: &CustomResourceDefinition) -> bool { podlab::model::custom_kind::is_established(a0) } };
}

mod model__custom_names {
    use podlab::model::custom_names::{accept as _, has_all as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: &mut CustomResourceDefinition, a1: &[&CustomResourceDefinition], a2: SimTime) { podlab::model::custom_names::accept(a0, a1, a2) } };
    const _: () = { fn f(a0: &CustomResourceDefinition) -> bool { podlab::model::custom_names::has_all(a0) } };
}

mod model__custom_object {
    use podlab::model::custom_object::{CustomObject as _};
}

mod model__custom_schema {
    use podlab::model::custom_schema::{apply_defaults as _, child_path as _, field as _, items as _, prune as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use serde_json::Value;
    const _: () = { fn f(a0: &JSONSchemaProps) -> Option<&JSONSchemaProps> { podlab::model::custom_schema::items(a0) } };
    const _: () = { fn f<'s>(a0: &'s JSONSchemaProps, a1: &str) -> Option<&'s JSONSchemaProps> { podlab::model::custom_schema::field(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::model::custom_schema::child_path(a0, a1) } };
    const _: () = { fn f(a0: &mut Value, a1: &JSONSchemaProps, a2: &str, a3: &mut Vec<String>) { podlab::model::custom_schema::prune(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Value, a1: &JSONSchemaProps) { podlab::model::custom_schema::apply_defaults(a0, a1) } };
}

mod model__decode {
    use podlab::model::decode::{DecodeError as _, decode as _};
}

mod model__discovery {
    use podlab::model::discovery::{};
}

mod model__downward {
    use podlab::model::downward::{container as _, default_limits as _, field as _, resource as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::apimachinery::pkg::api::resource::Quantity;
    use podlab::model::Pod;
    use std::collections::BTreeMap;
    use std::net::IpAddr;
    const _: () = { fn f(a0: &Pod, a1: &str, a2: (Option<IpAddr>, IpAddr)) -> Result<String, String> { podlab::model::downward::field(a0, a1, a2) } };
    const _: () = { fn f<'a>(a0: &'a Pod, a1: &str) -> Option<&'a Container> { podlab::model::downward::container(a0, a1) } };
    const _: () = { fn f(a0: &Pod, a1: BTreeMap<String, String>) -> BTreeMap<String, String> { podlab::model::downward::default_limits(a0, a1) } };
    const _: () = { fn f(a0: &Container, a1: &str, a2: Option<&Quantity>, a3: &BTreeMap<String, String>) -> Result<String, String> { podlab::model::downward::resource(a0, a1, a2, a3) } };
}

mod model__feature_gates {
    use podlab::model::feature_gates::{FeatureGates as _};
    use podlab::model::feature_gates::FeatureGates;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(max_unavailable_stateful_set: bool) -> FeatureGates { FeatureGates { max_unavailable_stateful_set } } };
    const _: () = { fn f() { implements!(FeatureGates: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + JsonSchema) } };
    const _: () = { fn f() where FeatureGates: Default { implements!(FeatureGates: Deserialize<'static>) } };
}

mod model__fidelity {
    use podlab::model::fidelity::{Level as _, Row as _, markdown as _, rows as _};
    use podlab::model::fidelity::Level;
    use podlab::model::fidelity::Row;
    use serde::Serialize;
    use std::fmt::Debug;
    const _: () = { fn f(it: Level) { match it { Level::Modelled | Level::Simplified | Level::StoredOnly | Level::NotModelled => () } } };
    const _: () = { const fn f(a0: Level) -> &'static str { Level::text(a0) } };
    const _: () = { fn f() { implements!(Level: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize) } };
    const _: () = { fn f(kind: &'static str, part: &'static str, level: Level, note: &'static str) -> Row { Row { kind, part, level, note } } };
    const _: () = { fn f() { implements!(Row: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() -> Vec<Row> { podlab::model::fidelity::rows() } };
    const _: () = { fn f() -> String { podlab::model::fidelity::markdown() } };
}

mod model__field_selector {
    use podlab::model::field_selector::{FieldSelector as _, FieldSelectorError as _, FieldTerm as _};
    use podlab::model::field_selector::FieldSelectorError;
    use podlab::model::field_selector::FieldTerm;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: FieldSelectorError) { match it { FieldSelectorError::Term { .. } | FieldSelectorError::Escape { .. } | FieldSelectorError::Unescaped { .. } | FieldSelectorError::NotSupported { .. } | FieldSelectorError::NotKnown { .. } => () } } };
    const _: () = { fn f(selector: String, term: String) -> FieldSelectorError { FieldSelectorError::Term { selector, term } } };
    const _: () = { fn f(a0: String) -> FieldSelectorError { FieldSelectorError::Escape(a0) } };
    const _: () = { fn f(a0: char) -> FieldSelectorError { FieldSelectorError::Unescaped(a0) } };
    const _: () = { fn f(a0: String) -> FieldSelectorError { FieldSelectorError::NotSupported(a0) } };
    const _: () = { fn f(a0: String) -> FieldSelectorError { FieldSelectorError::NotKnown(a0) } };
    const _: () = { fn f() { implements!(FieldSelectorError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(field: String, value: String, is_negated: bool) -> FieldTerm { FieldTerm { field, value, is_negated } } };
    const _: () = { fn f() { implements!(FieldTerm: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod model__fields {
    use podlab::model::fields::{Comparison as _, FieldSet as _, MergeSchema as _, PathElement as _, Scalar as _, gather as _, merge as _, remove as _, validate as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use podlab::model::Kind;
    use podlab::model::fields::Comparison;
    use podlab::model::fields::FieldSet;
    use podlab::model::fields::MergeSchema;
    use podlab::model::fields::PathElement;
    use podlab::model::fields::Scalar;
    use serde_json::Value;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(removed: FieldSet, modified: FieldSet, added: FieldSet) -> Comparison { Comparison { removed, modified, added } } };
    const _: () = { fn f(a0: &Value, a1: &Value, a2: MergeSchema<'_>) -> Comparison { Comparison::between(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Comparison, a1: &FieldSet) -> Comparison { Comparison::excluding(a0, a1) } };
    const _: () = { fn f() { implements!(Comparison: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: PathElement) { match it { PathElement::Field { .. } | PathElement::Key { .. } | PathElement::Item { .. } | PathElement::Index { .. } => () } } };
    const _: () = { fn f(a0: String) -> PathElement { PathElement::Field(a0) } };
    const _: () = { fn f(a0: Vec<(String, Scalar)>) -> PathElement { PathElement::Key(a0) } };
    const _: () = { fn f(a0: Scalar) -> PathElement { PathElement::Item(a0) } };
    const _: () = { fn f(a0: i64) -> PathElement { PathElement::Index(a0) } };
    const _: () = { fn f(a0: impl Into<String>) -> PathElement { PathElement::field(a0) } };
    const _: () = { fn f<'this>(a0: &'this PathElement) -> String { PathElement::to_fields_v1_key(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Option<PathElement>, String> { PathElement::parse(a0) } };
    const _: () = { fn f() { implements!(PathElement: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Display) } };
    const _: () = { fn f(it: Scalar) { match it { Scalar::Int { .. } | Scalar::Float { .. } | Scalar::Text { .. } | Scalar::Bool { .. } | Scalar::Null => () } } };
    const _: () = { fn f(a0: i64) -> Scalar { Scalar::Int(a0) } };
    const _: () = { fn f(a0: String) -> Scalar { Scalar::Float(a0) } };
    const _: () = { fn f(a0: String) -> Scalar { Scalar::Text(a0) } };
    const _: () = { fn f(a0: bool) -> Scalar { Scalar::Bool(a0) } };
    const _: () = { fn f(a0: &Value) -> Option<Scalar> { Scalar::from_value(a0) } };
    const _: () = { fn f() { implements!(Scalar: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Display) } };
    const _: () = { fn f(a0: &Value, a1: MergeSchema<'_>) -> FieldSet { podlab::model::fields::gather(a0, a1) } };
    const _: () = { fn f(a0: &Value, a1: MergeSchema<'_>) -> Result<(), String> { podlab::model::fields::validate(a0, a1) } };
    const _: () = { fn f(a0: &Value, a1: &Value, a2: MergeSchema<'_>) -> Value { podlab::model::fields::merge(a0, a1, a2) } };
    const _: () = { fn f(a0: Kind) -> MergeSchema<'static> { <MergeSchema<'static>>::for_kind(a0) } };
    const _: () = { fn f<'s>(a0: &str, a1: &str) -> MergeSchema<'s> { <MergeSchema<'s>>::for_gvk(a0, a1) } };
    const _: () = { fn f<'s>(a0: Option<&'s JSONSchemaProps>) -> MergeSchema<'s> { <MergeSchema<'s>>::for_custom_resource(a0) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>, a1: &str) -> MergeSchema<'s> { <MergeSchema<'s>>::field(a0, a1) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>, a1: &str) -> bool { <MergeSchema<'s>>::declares(a0, a1) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>) -> bool { <MergeSchema<'s>>::is_atomic_map(a0) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>) -> bool { <MergeSchema<'s>>::is_associative(a0) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>) -> MergeSchema<'s> { <MergeSchema<'s>>::elements(a0) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>, a1: &Value) -> Result<PathElement, String> { <MergeSchema<'s>>::path_element(a0, a1) } };
    const _: () = { fn f<'s>(a0: MergeSchema<'s>, a1: &mut Value) { <MergeSchema<'s>>::fill_zero_values(a0, a1) } };
    const _: () = { fn f() { implements!(MergeSchema<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(a0: &Value, a1: &FieldSet, a2: MergeSchema<'_>) -> Value { podlab::model::fields::remove(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: MergeSchema<'_>) -> FieldSet { FieldSet::with_declared_ancestors(a0, a1) } };
    const _: () = { fn f(a0: &[&[&str]]) -> FieldSet { FieldSet::from_paths(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut FieldSet, a1: &[PathElement]) { FieldSet::insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet) -> bool { FieldSet::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: &[PathElement]) -> bool { FieldSet::contains(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: &FieldSet) -> FieldSet { FieldSet::union(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: &FieldSet) -> FieldSet { FieldSet::intersection(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: &FieldSet) -> FieldSet { FieldSet::difference(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet, a1: &FieldSet) -> FieldSet { FieldSet::recursive_difference(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet) -> Vec<Vec<PathElement>> { FieldSet::paths(a0) } };
    const _: () = { fn f<'this>(a0: &'this FieldSet) -> Value { FieldSet::to_value(a0) } };
    const _: () = { fn f(a0: &Value) -> Result<FieldSet, String> { FieldSet::from_value(a0) } };
    const _: () = { fn f() { implements!(FieldSet: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod model__flowcontrol {
    use podlab::model::flowcontrol::{};
}

mod model__gateway {
    use podlab::model::gateway::{AllowedRoutes as _, BackendRef as _, GROUP as _, GatewayClassSpec as _, GatewaySpec as _, HeaderModifier as _, HttpRouteFilter as _, HttpRouteMatch as _, HttpRouteRule as _, HttpRouteSpec as _, HttpRouteTimeouts as _, Listener as _, ListenerTls as _, PathModifier as _, Pattern as _, Reference as _, ReferenceGrantSpec as _, RequestRedirect as _, RouteNamespaces as _, spec as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
    use podlab::model::Object;
    use podlab::model::gateway::AllowedRoutes;
    use podlab::model::gateway::BackendRef;
    use podlab::model::gateway::GatewayClassSpec;
    use podlab::model::gateway::GatewaySpec;
    use podlab::model::gateway::HeaderModifier;
    use podlab::model::gateway::HttpRouteFilter;
    use podlab::model::gateway::HttpRouteMatch;
    use podlab::model::gateway::HttpRouteRule;
    use podlab::model::gateway::HttpRouteSpec;
    use podlab::model::gateway::HttpRouteTimeouts;
    use podlab::model::gateway::Listener;
    use podlab::model::gateway::ListenerTls;
    use podlab::model::gateway::PathModifier;
    use podlab::model::gateway::Pattern;
    use podlab::model::gateway::Reference;
    use podlab::model::gateway::ReferenceGrantSpec;
    use podlab::model::gateway::RequestRedirect;
    use podlab::model::gateway::RouteNamespaces;
    use serde::de::Deserialize;
    use serde::de::DeserializeOwned;
    use std::fmt::Debug;
    const _: &str = podlab::model::gateway::GROUP;
    const _: () = { fn f<T: DeserializeOwned + Default>(a0: &Object) -> T { podlab::model::gateway::spec::<T>(a0) } };
    const _: () = { fn f(controller_name: String) -> GatewayClassSpec { GatewayClassSpec { controller_name } } };
    const _: () = { fn f() { implements!(GatewayClassSpec: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where GatewayClassSpec: Default { implements!(GatewayClassSpec: Deserialize<'static>) } };
    const _: () = { fn f(gateway_class_name: String, listeners: Vec<Listener>) -> GatewaySpec { GatewaySpec { gateway_class_name, listeners } } };
    const _: () = { fn f() { implements!(GatewaySpec: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where GatewaySpec: Default { implements!(GatewaySpec: Deserialize<'static>) } };
    const _: () = { fn f(name: String, hostname: Option<String>, port: u16, protocol: String, tls: Option<ListenerTls>, allowed_routes: AllowedRoutes) -> Listener { Listener { name, hostname, port, protocol, tls, allowed_routes } } };
    const _: () = { fn f() { implements!(Listener: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where Listener: Default { implements!(Listener: Deserialize<'static>) } };
    const _: () = { fn f(mode: Option<String>, certificate_refs: Vec<Reference>) -> ListenerTls { ListenerTls { mode, certificate_refs } } };
    const _: () = { fn f() { implements!(ListenerTls: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where ListenerTls: Default { implements!(ListenerTls: Deserialize<'static>) } };
    const _: () = { fn f(namespaces: RouteNamespaces, kinds: Vec<Reference>) -> AllowedRoutes { AllowedRoutes { namespaces, kinds } } };
    const _: () = { fn f() { implements!(AllowedRoutes: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where AllowedRoutes: Default { implements!(AllowedRoutes: Deserialize<'static>) } };
    const _: () = { fn f(from: Option<String>, selector: Option<LabelSelector>) -> RouteNamespaces { RouteNamespaces { from, selector } } };
    const _: () = { fn f() { implements!(RouteNamespaces: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where RouteNamespaces: Default { implements!(RouteNamespaces: Deserialize<'static>) } };
    const _: () = { fn f(group: Option<String>, kind: Option<String>, namespace: Option<String>, name: String, section_name: Option<String>, port: Option<u16>) -> Reference { Reference { group, kind, namespace, name, section_name, port } } };
    const _: () = { fn f() { implements!(Reference: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where Reference: Default { implements!(Reference: Deserialize<'static>) } };
    const _: () = { fn f(parent_refs: Vec<Reference>, hostnames: Vec<String>, rules: Vec<HttpRouteRule>) -> HttpRouteSpec { HttpRouteSpec { parent_refs, hostnames, rules } } };
    const _: () = { fn f() { implements!(HttpRouteSpec: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where HttpRouteSpec: Default { implements!(HttpRouteSpec: Deserialize<'static>) } };
    const _: () = { fn f(matches: Vec<HttpRouteMatch>, filters: Vec<HttpRouteFilter>, backend_refs: Vec<BackendRef>, timeouts: Option<HttpRouteTimeouts>) -> HttpRouteRule { HttpRouteRule { matches, filters, backend_refs, timeouts } } };
    const _: () = { fn f() { implements!(HttpRouteRule: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() where HttpRouteRule: Default { implements!(HttpRouteRule: Deserialize<'static>) } };
    const _: () = { fn f(path: Option<Pattern>, headers: Vec<Pattern>, query_params: Vec<Pattern>, method: Option<String>) -> HttpRouteMatch { HttpRouteMatch { path, headers, query_params, method } } };
    const _: () = { fn f() { implements!(HttpRouteMatch: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where HttpRouteMatch: Default { implements!(HttpRouteMatch: Deserialize<'static>) } };
    const _: () = { fn f(type_: Option<String>, name: String, value: String) -> Pattern { Pattern { type_, name, value } } };
    const _: () = { fn f() { implements!(Pattern: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where Pattern: Default { implements!(Pattern: Deserialize<'static>) } };
    const _: () = { fn f(to: Reference, weight: u32) -> BackendRef { BackendRef { to, weight } } };
    const _: () = { fn f() { implements!(BackendRef: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f() where BackendRef: Default { implements!(BackendRef: Deserialize<'static>) } };
    const _: () = { fn f(type_: String, request_header_modifier: Option<HeaderModifier>, response_header_modifier: Option<HeaderModifier>, request_redirect: Option<RequestRedirect>, url_rewrite: Option<RequestRedirect>) -> HttpRouteFilter { HttpRouteFilter { type_, request_header_modifier, response_header_modifier, request_redirect, url_rewrite } } };
    const _: () = { fn f() { implements!(HttpRouteFilter: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where HttpRouteFilter: Default { implements!(HttpRouteFilter: Deserialize<'static>) } };
    const _: () = { fn f(set: Vec<Pattern>, add: Vec<Pattern>, remove: Vec<String>) -> HeaderModifier { HeaderModifier { set, add, remove } } };
    const _: () = { fn f() { implements!(HeaderModifier: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where HeaderModifier: Default { implements!(HeaderModifier: Deserialize<'static>) } };
    const _: () = { fn f(scheme: Option<String>, hostname: Option<String>, port: Option<u16>, path: Option<PathModifier>, status_code: Option<u16>) -> RequestRedirect { RequestRedirect { scheme, hostname, port, path, status_code } } };
    const _: () = { fn f() { implements!(RequestRedirect: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where RequestRedirect: Default { implements!(RequestRedirect: Deserialize<'static>) } };
    const _: () = { fn f(replace_full_path: Option<String>, replace_prefix_match: Option<String>) -> PathModifier { PathModifier { replace_full_path, replace_prefix_match } } };
    const _: () = { fn f() { implements!(PathModifier: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where PathModifier: Default { implements!(PathModifier: Deserialize<'static>) } };
    const _: () = { fn f(request: Option<String>, backend_request: Option<String>) -> HttpRouteTimeouts { HttpRouteTimeouts { request, backend_request } } };
    const _: () = { fn f() { implements!(HttpRouteTimeouts: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where HttpRouteTimeouts: Default { implements!(HttpRouteTimeouts: Deserialize<'static>) } };
    const _: () = { fn f(from: Vec<Reference>, to: Vec<Reference>) -> ReferenceGrantSpec { ReferenceGrantSpec { from, to } } };
    const _: () = { fn f() { implements!(ReferenceGrantSpec: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where ReferenceGrantSpec: Default { implements!(ReferenceGrantSpec: Deserialize<'static>) } };
}

mod model__go_dump {
    use podlab::model::go_dump::{dump as _, fnv128a as _, fnv32 as _, fnv32a as _, safe_encode as _};
    use serde_json::Value;
    const _: () = { fn f(a0: &str, a1: &Value) -> String { podlab::model::go_dump::dump(a0, a1) } };
    const _: () = { fn f(a0: &[u8]) -> u32 { podlab::model::go_dump::fnv32a(a0) } };
    const _: () = { fn f(a0: &[u8]) -> u32 { podlab::model::go_dump::fnv32(a0) } };
    const _: () = { fn f(a0: &[u8]) -> u128 { podlab::model::go_dump::fnv128a(a0) } };
    const _: () = { fn f(a0: u32) -> String { podlab::model::go_dump::safe_encode(a0) } };
}

mod model__json_error {
    use podlab::model::json_error::{describe as _, describe_base64 as _, type_name as _};
    use serde_json::Error;
    use serde_json::Value;
    const _: () = { fn f(a0: &Value) -> &'static str { podlab::model::json_error::type_name(a0) } };
    const _: () = { fn f(a0: &str, a1: &Error) -> (usize, String) { podlab::model::json_error::describe(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Option<String> { podlab::model::json_error::describe_base64(a0) } };
}

mod model__json_read {
    use podlab::model::json_read::{Parsed as _, parse as _};
    use podlab::model::json_read::Parsed;
    use serde_json::Error;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(value: Value, duplicates: Vec<String>, fields: Vec<String>) -> Parsed { Parsed { value, duplicates, fields } } };
    const _: () = { fn f() { implements!(Parsed: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(a0: &str) -> Result<Parsed, Error> { podlab::model::json_read::parse(a0) } };
}

mod model__json_text {
    use podlab::model::json_text::{compact as _, indent as _, pretty as _};
    use serde_json::Value;
    const _: () = { fn f(a0: &Value) -> String { podlab::model::json_text::compact(a0) } };
    const _: () = { fn f(a0: &Value) -> String { podlab::model::json_text::pretty(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::model::json_text::indent(a0) } };
}

mod model__jsonpath {
    use podlab::model::jsonpath::{JsonPathError as _, Template as _, custom_columns as _, format_value as _};
    use podlab::model::jsonpath::JsonPathError;
    use podlab::model::jsonpath::Template;
    use podlab::model::jsonpath::custom_columns::ColumnsError;
    use serde_json::Value;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: JsonPathError) { match it { JsonPathError::Parse { .. } | JsonPathError::Execute { .. } => () } } };
    const _: () = { fn f(template: String, problem: String) -> JsonPathError { JsonPathError::Parse { template, problem } } };
    const _: () = { fn f(template: String, problem: String, object: String) -> JsonPathError { JsonPathError::Execute { template, problem, object } } };
    const _: () = { fn f() { implements!(JsonPathError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f() { implements!(ColumnsError: From<JsonPathError>) } };
    const _: () = { fn f(a0: &str) -> Result<Template, JsonPathError> { Template::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Template, a1: &Value) -> Result<String, JsonPathError> { Template::print(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Template, a1: &Value) -> Result<String, JsonPathError> { Template::print_json(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Template, a1: &Value) -> Result<Vec<Vec<Value>>, JsonPathError> { Template::find(a0, a1) } };
    const _: () = { fn f() { implements!(Template: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &Value) -> String { podlab::model::jsonpath::format_value(a0) } };
}

mod model__jsonpath__custom_columns {
    use podlab::model::jsonpath::custom_columns::{ColumnsError as _, CustomColumns as _};
    use podlab::model::jsonpath::JsonPathError;
    use podlab::model::jsonpath::custom_columns::ColumnsError;
    use podlab::model::jsonpath::custom_columns::CustomColumns;
    use serde_json::Value;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: ColumnsError) { match it { ColumnsError::Empty | ColumnsError::Column { .. } | ColumnsError::Path | ColumnsError::JsonPath { .. } => () } } };
    const _: () = { fn f(a0: String) -> ColumnsError { ColumnsError::Column(a0) } };
    const _: () = { fn f(a0: JsonPathError) -> ColumnsError { ColumnsError::JsonPath(a0) } };
    const _: () = { fn f() { implements!(ColumnsError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display + From<JsonPathError>) } };
    const _: () = { fn f(a0: &str) -> Result<CustomColumns, ColumnsError> { CustomColumns::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this CustomColumns) -> impl Iterator<Item = &'this str> { CustomColumns::headers(a0) } };
    const _: () = { fn f<'this>(a0: &'this CustomColumns, a1: &Value) -> Result<Vec<String>, ColumnsError> { CustomColumns::cells(a0, a1) } };
    const _: () = { fn f() { implements!(CustomColumns: Send + Sync + Clone + Debug + PartialEq) } };
}

mod model__jwt {
    use podlab::model::jwt::{AUTOMOUNT_TTL_SECONDS as _, EXTENDED_TTL_SECONDS as _, Key as _, LEGACY_CLAIMS as _, LEGACY_ISSUER as _, Signer as _, unverified_claims as _};
    use podlab::model::jwt::Key;
    use podlab::model::jwt::Signer;
    use serde::Serialize;
    use serde_json::Value;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::model::jwt::LEGACY_ISSUER;
    const _: [&str; 4] = podlab::model::jwt::LEGACY_CLAIMS;
    const _: i64 = podlab::model::jwt::AUTOMOUNT_TTL_SECONDS;
    const _: i64 = podlab::model::jwt::EXTENDED_TTL_SECONDS;
    const _: () = { fn f<'this, This: Signer>(a0: &'this This) -> &'this str { <This as Signer>::header(a0) } };
    const _: () = { fn f<'this, This: Signer>(a0: &'this This, a1: &[u8]) -> Vec<u8> { <This as Signer>::sign(a0, a1) } };
    const _: () = { fn f<'this, This: Signer>(a0: &'this This, a1: &[u8], a2: &[u8]) -> bool { <This as Signer>::verify(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Signer>(a0: &'this This) -> Option<Value> { <This as Signer>::public_key(a0) } };
    const _: () = { fn f(_: &dyn Signer) {  } };
    const _: () = { struct Own<T>(T); impl<This: Signer> Signer for Own<This> where Self: Debug + Send + Sync { fn header(self: &Self) -> &str { loop {} } fn sign(self: &Self, _: &[u8]) -> Vec<u8> { loop {} } fn verify(self: &Self, _: &[u8], _: &[u8]) -> bool { loop {} } fn public_key(self: &Self) -> Option<Value> { loop {} } } };
    const _: () = { fn f(a0: Arc<dyn Signer>) -> Key { Key(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Key { Key::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Key, a1: &impl Serialize) -> String { Key::sign(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Key, a1: &str) -> Option<Value> { Key::verify(a0, a1) } };
    const _: () = { fn f() { implements!(Key: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> Option<Value> { podlab::model::jwt::unverified_claims(a0) } };
}

mod model__key {
    use podlab::model::key::{ObjectKey as _};
}

mod model__kind {
    use podlab::model::kind::{Column as _, Kind as _, KindInfo as _, Scope as _};
}

mod model__klog {
    use podlab::model::klog::{line as _};
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: char, a1: SimTime, a2: u32, a3: &str, a4: &str) -> String { podlab::model::klog::line(a0, a1, a2, a3, a4) } };
}

mod model__lazy_meta {
    use podlab::model::lazy_meta::{CompactMeta as _, LazyMeta as _};
    use podlab::engine::SimTime;
    use podlab::model::LazyMeta;
    use podlab::model::Meta;
    use podlab::model::lazy_meta::CompactMeta;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this CompactMeta, a1: &str, a2: &str, a3: SimTime) -> CompactMeta { CompactMeta::sibling(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(CompactMeta: Send + Sync + Clone + Debug + PartialEq + Meta) } };
    const _: () = { fn f() { implements!(LazyMeta: From<CompactMeta>) } };
}

mod model__limits {
    use podlab::model::limits::{BUNDLE_BYTES as _, DOCUMENT_BYTES as _, DOCUMENT_VALUES as _, FILE_BYTES as _, FOLDER_ENTRIES as _, IMPORTED_PODS as _, Limit as _, OUTPUT_BYTES as _, PODS_PER_NODE as _, POD_PROCESSES as _, SHELL_TEXT_BYTES as _, SHELL_WORDS as _, TOOL_INPUT_BYTES as _, VARIABLE_BYTES as _};
    use podlab::model::limits::Limit;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: usize = podlab::model::limits::DOCUMENT_BYTES;
    const _: usize = podlab::model::limits::DOCUMENT_VALUES;
    const _: usize = podlab::model::limits::FOLDER_ENTRIES;
    const _: usize = podlab::model::limits::IMPORTED_PODS;
    const _: usize = podlab::model::limits::BUNDLE_BYTES;
    const _: u64 = podlab::model::limits::FILE_BYTES;
    const _: usize = podlab::model::limits::OUTPUT_BYTES;
    const _: u64 = podlab::model::limits::TOOL_INPUT_BYTES;
    const _: usize = podlab::model::limits::SHELL_WORDS;
    const _: usize = podlab::model::limits::SHELL_TEXT_BYTES;
    const _: usize = podlab::model::limits::VARIABLE_BYTES;
    const _: usize = podlab::model::limits::POD_PROCESSES;
    const _: u64 = podlab::model::limits::PODS_PER_NODE;
    const _: () = { fn f(it: Limit) { match it { Limit::Pods | Limit::Events | Limit::Objects | Limit::ObjectBytes | Limit::FileBytes | Limit::MemoryBytes | Limit::Processes | Limit::Causes | _ => () } } };
    const _: () = { fn f() -> [Limit; 8] { Limit::ALL } };
    const _: () = { fn f(a0: Limit, a1: u64) -> u64 { Limit::for_nodes(a0, a1) } };
    const _: () = { fn f(a0: Limit) -> &'static str { Limit::name(a0) } };
    const _: () = { fn f(a0: Limit) -> &'static str { Limit::subject(a0) } };
    const _: () = { fn f(a0: Limit, a1: u64) -> String { Limit::format(a0, a1) } };
    const _: () = { fn f(a0: Limit, a1: u64) -> String { Limit::message(a0, a1) } };
    const _: () = { fn f() { implements!(Limit: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Display) } };
}

mod model__meta {
    use podlab::model::meta::{Meta as _, controller_reference as _, is_same_text as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::OwnerReference;
    use podlab::model::Kind;
    const _: () = { fn f(a0: &str, a1: &str) -> bool { podlab::model::meta::is_same_text(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: &ObjectMeta) -> OwnerReference { podlab::model::meta::controller_reference(a0, a1) } };
}

mod model__metav1 {
    use podlab::model::metav1::{IntOrString as _, WireQuantity as _};
}

mod model__metrics {
    use podlab::model::metrics::{API_SERVICE as _, GROUP as _, NodeMetrics as _, PodMetrics as _, SampleWindow as _, Usage as _, VERSION as _, is_metrics as _, kinds as _, metadata_for as _, node_metrics as _, pod_metrics as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::CustomObject;
    use podlab::model::Kind;
    use podlab::model::Meta;
    use podlab::model::Object;
    use podlab::model::Quantity;
    use podlab::model::metrics::NodeMetrics;
    use podlab::model::metrics::PodMetrics;
    use podlab::model::metrics::SampleWindow;
    use podlab::model::metrics::Usage;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: &str = podlab::model::metrics::GROUP;
    const _: &str = podlab::model::metrics::VERSION;
    const _: &str = podlab::model::metrics::API_SERVICE;
    const _: () = { fn f(cpu: Quantity, memory: Quantity) -> Usage { Usage { cpu, memory } } };
    const _: () = { fn f(a0: u64, a1: SimDuration, a2: u64) -> Usage { Usage::from_cpu_time(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Usage, a1: &str) -> Option<Quantity> { Usage::amount(a0, a1) } };
    const _: () = { fn f() { implements!(Usage: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(timestamp: SimTime, window: SimDuration) -> SampleWindow { SampleWindow { timestamp, window } } };
    const _: () = { fn f() { implements!(SampleWindow: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(metadata: ObjectMeta, sample_window: SampleWindow, containers: BTreeMap<String, Usage>) -> PodMetrics { PodMetrics { metadata, sample_window, containers } } };
    const _: () = { fn f<'this>(a0: &'this PodMetrics) -> Option<Object> { PodMetrics::to_object(a0) } };
    const _: () = { fn f(a0: &Object) -> Option<PodMetrics> { PodMetrics::from_object(a0) } };
    const _: () = { fn f(a0: &CustomObject) -> Option<PodMetrics> { PodMetrics::from_custom(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodMetrics) -> Usage { PodMetrics::total(a0) } };
    const _: () = { fn f() { implements!(PodMetrics: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(metadata: ObjectMeta, sample_window: SampleWindow, usage: Usage) -> NodeMetrics { NodeMetrics { metadata, sample_window, usage } } };
    const _: () = { fn f<'this>(a0: &'this NodeMetrics) -> Option<Object> { NodeMetrics::to_object(a0) } };
    const _: () = { fn f(a0: &Object) -> Option<NodeMetrics> { NodeMetrics::from_object(a0) } };
    const _: () = { fn f() { implements!(NodeMetrics: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f() -> Kind { podlab::model::metrics::node_metrics() } };
    const _: () = { fn f() -> Kind { podlab::model::metrics::pod_metrics() } };
    const _: () = { fn f() -> &'static [Kind; 2] { podlab::model::metrics::kinds() } };
    const _: () = { fn f(a0: Kind) -> bool { podlab::model::metrics::is_metrics(a0) } };
    const _: () = { fn f(a0: &impl Meta, a1: Option<BTreeMap<String, String>>, a2: SimTime) -> ObjectMeta { podlab::model::metrics::metadata_for(a0, a1, a2) } };
}

mod model__names {
    use podlab::model::names::{LABEL_LENGTH_MAX as _, PORT_NAME_LENGTH_MAX as _, SUBDOMAIN_LENGTH_MAX as _, cidr as _, config_map_key as _, dns1035_label as _, dns1123_label as _, dns1123_subdomain as _, endpoint_ip as _, env_var_name as _, http_header as _, in_range as _, ip as _, label_key as _, label_value as _, mask_trailing_dash as _, path_segment_name as _, percent as _, port_name as _, port_number as _, wildcard_dns1123_subdomain as _};
    const _: usize = podlab::model::names::LABEL_LENGTH_MAX;
    const _: usize = podlab::model::names::SUBDOMAIN_LENGTH_MAX;
    const _: usize = podlab::model::names::PORT_NAME_LENGTH_MAX;
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::dns1123_label(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::dns1123_subdomain(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::dns1035_label(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::wildcard_dns1123_subdomain(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::label_key(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::label_value(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::env_var_name(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::config_map_key(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::path_segment_name(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::ip(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::endpoint_ip(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::cidr(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::http_header(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::port_name(a0) } };
    const _: () = { fn f(a0: i64) -> Vec<String> { podlab::model::names::port_number(a0) } };
    const _: () = { fn f(a0: i64, a1: i64, a2: i64) -> Vec<String> { podlab::model::names::in_range(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::model::names::percent(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::model::names::mask_trailing_dash(a0) } };
}

mod model__networking {
    use podlab::model::networking::{};
}

mod model__node {
    use podlab::model::node::{NodeExt as _};
    use k8s_openapi::api::core::v1::NodeCondition;
    use k8s_openapi::api::core::v1::Taint;
    use podlab::model::node::NodeExt;
    const _: () = { fn f<'this, This: NodeExt>(a0: &'this This, a1: &str) -> Option<&'this NodeCondition> { <This as NodeExt>::condition(a0, a1) } };
    const _: () = { fn f<'this, This: NodeExt>(a0: &'this This) -> bool { <This as NodeExt>::is_ready(a0) } };
    const _: () = { fn f<'this, This: NodeExt>(a0: &'this This) -> bool { <This as NodeExt>::is_unschedulable(a0) } };
    const _: () = { fn f<'this, This: NodeExt>(a0: &'this This) -> &'this [Taint] { <This as NodeExt>::taints(a0) } };
    const _: () = { fn f(_: &dyn NodeExt) {  } };
    const _: () = { struct Own<T>(T); impl<This: NodeExt> NodeExt for Own<This> { fn condition(self: &Self, _: &str) -> Option<&NodeCondition> { loop {} } fn is_ready(self: &Self) -> bool { loop {} } fn is_unschedulable(self: &Self) -> bool { loop {} } fn taints(self: &Self) -> &[Taint] { loop {} } } };
}

mod model__node_api {
    use podlab::model::node_api::{};
}

mod model__node_selector {
    use podlab::model::node_selector::{NodeTerms as _};
    use k8s_openapi::api::core::v1::NodeSelectorTerm;
    use podlab::model::node_selector::NodeTerms;
    use podlab::model::selector::Labels;
    use std::fmt::Debug;
    const _: () = { fn f<'a>(a0: impl IntoIterator<Item = &'a NodeSelectorTerm>) -> NodeTerms { NodeTerms::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this NodeTerms, a1: &str, a2: &Labels) -> bool { NodeTerms::matches(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this NodeTerms) -> Option<Vec<String>> { NodeTerms::explicit_node_names(a0) } };
    const _: () = { fn f() { implements!(NodeTerms: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod model__object {
    use podlab::model::object::{Object as _, Resource as _};
}

mod model__omit_empty {
    use podlab::model::omit_empty::{strip as _};
    use podlab::model::Kind;
    use serde_json::Value;
    const _: () = { fn f(a0: Kind, a1: &mut Value) { podlab::model::omit_empty::strip(a0, a1) } };
}

mod model__ordered_json {
    use podlab::model::ordered_json::{encode as _, encode_patched as _};
    use serde_json::Value;
    const _: () = { fn f(a0: &Value) -> String { podlab::model::ordered_json::encode(a0) } };
    const _: () = { fn f(a0: &Value, a1: &Value) -> String { podlab::model::ordered_json::encode_patched(a0, a1) } };
}

mod model__packed {
    use podlab::model::packed::{PackedObject as _, Packer as _};
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::packed::PackedObject;
    use podlab::model::packed::Packer;
    use std::fmt::Debug;
    const _: () = { fn f(a0: Kind) -> bool { PackedObject::supports(a0) } };
    const _: () = { fn f<'this>(a0: &'this PackedObject) -> Object { PackedObject::unpack(a0) } };
    const _: () = { fn f<'this>(a0: &'this PackedObject) -> Kind { PackedObject::kind(a0) } };
    const _: () = { fn f<'this>(a0: &'this PackedObject, a1: &str) -> bool { PackedObject::may_involve(a0, a1) } };
    const _: () = { fn f() { implements!(PackedObject: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this mut Packer, a1: &mut Object) -> Option<PackedObject> { Packer::pack(a0, a1) } };
    const _: () = { fn f() { implements!(Packer: Send + Sync + Clone + Debug + Default) } };
}

mod model__patch {
    use podlab::model::patch::{PatchError as _, Schema as _, apply_json as _, apply_merge as _, apply_strategic as _, go_print as _, merge_three_way as _, merge_two_way as _, three_way as _, two_way as _};
    use podlab::model::patch::PatchError;
    use podlab::model::patch::Schema;
    use serde_json::Value;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(a0: &Value, a1: &Value, a2: &Value, a3: Schema) -> Result<Value, PatchError> { podlab::model::patch::three_way(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Value, a1: &Value, a2: Schema) -> Result<Value, PatchError> { podlab::model::patch::two_way(a0, a1, a2) } };
    const _: () = { fn f(a0: &Value, a1: &Value) -> Result<Value, PatchError> { podlab::model::patch::apply_json(a0, a1) } };
    const _: () = { fn f(a0: &Value, a1: &Value) -> Value { podlab::model::patch::apply_merge(a0, a1) } };
    const _: () = { fn f(a0: &Value, a1: &Value, a2: &Value) -> Value { podlab::model::patch::merge_three_way(a0, a1, a2) } };
    const _: () = { fn f(a0: &Value, a1: &Value) -> Value { podlab::model::patch::merge_two_way(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Schema { Schema::for_kind(a0) } };
    const _: () = { fn f() { implements!(Schema: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Value, a1: &Value, a2: Schema) -> Result<Value, PatchError> { podlab::model::patch::apply_strategic(a0, a1, a2) } };
    const _: () = { fn f(it: PatchError) { match it { PatchError::NotAnObject | PatchError::NoMergeKey { .. } | PatchError::UnknownDirective { .. } | PatchError::MergeInList | PatchError::PrimitiveList | PatchError::RetainKeys | PatchError::SetElementOrder | PatchError::Order { .. } | PatchError::ListOfLists | PatchError::MixedList { .. } | PatchError::Type { .. } | PatchError::Operation { .. } => () } } };
    const _: () = { fn f(map: String, key: String) -> PatchError { PatchError::NoMergeKey { map, key } } };
    const _: () = { fn f(directive: String, map: String) -> PatchError { PatchError::UnknownDirective { directive, map } } };
    const _: () = { fn f(patch: String, order: String) -> PatchError { PatchError::Order { patch, order } } };
    const _: () = { fn f(a0: String) -> PatchError { PatchError::MixedList(a0) } };
    const _: () = { fn f(expected: &'static str, received: &'static str) -> PatchError { PatchError::Type { expected, received } } };
    const _: () = { fn f(a0: String) -> PatchError { PatchError::Operation(a0) } };
    const _: () = { fn f() { implements!(PatchError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(a0: &Value) -> String { podlab::model::patch::go_print(a0) } };
}

mod model__per_pod_spec {
    use podlab::model::per_pod_spec::{PerPodSpec as _, TOKEN_VOLUME_PREFIX as _, TOKEN_VOLUME_SUFFIX_LENGTH as _};
    use podlab::model::per_pod_spec::PerPodSpec;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::model::per_pod_spec::TOKEN_VOLUME_PREFIX;
    const _: usize = podlab::model::per_pod_spec::TOKEN_VOLUME_SUFFIX_LENGTH;
    const _: () = { fn f<'this>(a0: &'this PerPodSpec) -> Option<&'this Arc<str>> { PerPodSpec::token_volume(a0) } };
    const _: () = { fn f() { implements!(PerPodSpec: Send + Sync + Clone + Debug + Default + PartialEq) } };
}

mod model__pod {
    use podlab::model::pod::{Pod as _};
}

mod model__pod_event {
    use podlab::model::pod_event::{Api as _, PodEvent as _, Report as _, StoredPodEvent as _, Text as _, event_name as _, event_namespace as _, reference as _};
    use k8s_openapi::api::core::v1::Event;
    use k8s_openapi::api::core::v1::ObjectReference;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use podlab::model::Meta;
    use podlab::model::lazy_meta::CompactMeta;
    use podlab::model::pod_event::Api;
    use podlab::model::pod_event::PodEvent;
    use podlab::model::pod_event::Report;
    use podlab::model::pod_event::StoredPodEvent;
    use podlab::model::pod_event::Text;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(source: Arc<str>, host: Arc<str>, nanos: i64, at: SimTime, is_warning: bool, api: Api, text: Text) -> Report { Report { source, host, nanos, at, is_warning, api, text } } };
    const _: () = { fn f<'this>(a0: &'this Report, a1: ObjectReference) -> Event { Report::to_event(a0, a1) } };
    const _: () = { fn f() { implements!(Report: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Api) { match it { Api::Core { .. } | Api::Events { .. } => () } } };
    const _: () = { fn f(count: i32, first_at: SimTime) -> Api { Api::Core { count, first_at } } };
    const _: () = { fn f(action: &'static str) -> Api { Api::Events { action } } };
    const _: () = { fn f() { implements!(Api: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: &mut Text, value: Arc<str>) { it.joined = value } };
    const _: () = { fn f(a0: &str, a1: &str, a2: &str) -> Text { Text::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Text) -> &'this str { Text::message(a0) } };
    const _: () = { fn f() { implements!(Text: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(pod: CompactMeta, report: Report) -> PodEvent { PodEvent { pod, report } } };
    const _: () = { fn f<'this>(a0: &'this PodEvent) -> Event { PodEvent::to_event(a0) } };
    const _: () = { fn f() { implements!(PodEvent: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(event: PodEvent, uid: [u8; 16], created_at: SimTime) -> StoredPodEvent { StoredPodEvent { event, uid, created_at } } };
    const _: () = { fn f<'this>(a0: &'this StoredPodEvent) -> Event { StoredPodEvent::to_event(a0) } };
    const _: () = { fn f() { implements!(StoredPodEvent: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str, a1: i64) -> String { podlab::model::pod_event::event_name(a0, a1) } };
    const _: () = { fn f(a0: &str) -> &str { podlab::model::pod_event::event_namespace(a0) } };
    const _: () = { fn f(a0: Kind, a1: &impl Meta) -> ObjectReference { podlab::model::pod_event::reference(a0, a1) } };
}

mod model__pod_phase {
    use podlab::model::pod_phase::{PodPhase as _};
}

mod model__pod_status {
    use podlab::model::pod_status::{CompactCondition as _, CompactContainer as _, CompactStatus as _, ConditionState as _, ContainerList as _, Extras as _, Instance as _, LazyPodStatus as _, Reason as _, STANDARD_CONDITIONS as _, State as _};
    use k8s_openapi::api::core::v1::ContainerStateTerminated;
    use k8s_openapi::api::core::v1::PodCondition;
    use k8s_openapi::api::core::v1::PodSpec;
    use k8s_openapi::api::core::v1::ResourceRequirements;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use podlab::model::LazyPodStatus;
    use podlab::model::PodPhase;
    use podlab::model::pod_status::CompactCondition;
    use podlab::model::pod_status::CompactContainer;
    use podlab::model::pod_status::CompactStatus;
    use podlab::model::pod_status::ConditionState;
    use podlab::model::pod_status::ContainerList;
    use podlab::model::pod_status::Extras;
    use podlab::model::pod_status::Instance;
    use podlab::model::pod_status::Reason;
    use podlab::model::pod_status::State;
    use podlab::model::resources::QosClass;
    use std::fmt::Debug;
    use std::net::IpAddr;
    use std::sync::Arc;
    const _: () = { fn f(is_true: bool, since: Time, reason: Option<Arc<Reason>>) -> CompactCondition { CompactCondition { is_true, since, reason } } };
    const _: () = { fn f<'this>(a0: &'this CompactCondition) -> &'static str { CompactCondition::status(a0) } };
    const _: () = { fn f<'this>(a0: &'this CompactCondition, a1: &str, a2: Option<i64>) -> PodCondition { CompactCondition::expand(a0, a1, a2) } };
    const _: () = { fn f() { implements!(CompactCondition: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(list: ContainerList, index: usize, state: State, last_state: Option<Box<ContainerStateTerminated>>, instance: Option<Instance>, is_started: bool, is_ready: bool) -> CompactContainer { CompactContainer { list, index, state, last_state, instance, is_started, is_ready } } };
    const _: () = { fn f() { implements!(CompactContainer: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(spec: Arc<PodSpec>, token_volume: Option<Arc<str>>, phase: PodPhase, qos_class: QosClass, host_ip: IpAddr, pod_ip: Option<Box<str>>, start_time: Time, generation: Option<i64>, conditions: [CompactCondition; 5], containers: Box<[CompactContainer]>, extras: Option<Box<Extras>>) -> CompactStatus { CompactStatus { spec, token_volume, phase, qos_class, host_ip, pod_ip, start_time, generation, conditions, containers, extras } } };
    const _: () = { fn f() { implements!(CompactStatus: Send + Sync + Clone + Debug) } };
    const _: () = { fn f() { implements!(LazyPodStatus: From<CompactStatus>) } };
    const _: () = { fn f(it: ContainerList) { match it { ContainerList::Init | ContainerList::App | ContainerList::Ephemeral => () } } };
    const _: () = { fn f() { implements!(ContainerList: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(first_conditions: Vec<PodCondition>, last_condition: Option<PodCondition>, reason: Option<String>, message: Option<String>, nominated_node: Option<String>) -> Extras { Extras { first_conditions, last_condition, reason, message, nominated_node } } };
    const _: () = { fn f() { implements!(Extras: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(id: u64, restart_count: i32, image: Arc<str>, image_id: Arc<str>, actual_resources: Option<Box<ResourceRequirements>>) -> Instance { Instance { id, restart_count, image, image_id, actual_resources } } };
    const _: () = { fn f() { implements!(Instance: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(reason: &'static str, message: String) -> Reason { Reason { reason, message } } };
    const _: () = { fn f() { implements!(Reason: Send + Sync + Debug + PartialEq) } };
    const _: [&str; 5] = podlab::model::pod_status::STANDARD_CONDITIONS;
    const _: () = { fn f(it: State) { match it { State::Waiting { .. } | State::Running { .. } | State::Terminated { .. } => () } } };
    const _: () = { fn f(reason: &'static str, message: Option<Arc<str>>) -> State { State::Waiting { reason, message } } };
    const _: () = { fn f(since: Option<Time>) -> State { State::Running { since } } };
    const _: () = { fn f(a0: Box<ContainerStateTerminated>) -> State { State::Terminated(a0) } };
    const _: () = { fn f() { implements!(State: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f<'a>(status: &'a str, since: Option<&'a Time>) -> ConditionState<'a> { ConditionState { status, since } } };
    const _: () = { fn f() { implements!(ConditionState<'static>: Send + Sync + Clone + Copy + Debug + PartialEq) } };
}

mod model__policy {
    use podlab::model::policy::{};
}

mod model__quantity {
    use podlab::model::quantity::{Format as _, Quantity as _, QuantityError as _};
    use podlab::model::quantity::Format;
    use podlab::model::quantity::QuantityError;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    const _: () = { fn f(it: QuantityError) { match it { QuantityError::FormatWrong | QuantityError::Numeric | QuantityError::Suffix => () } } };
    const _: () = { fn f() { implements!(QuantityError: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Format) { match it { Format::DecimalSi | Format::BinarySi | Format::DecimalExponent => () } } };
    const _: () = { fn f() { implements!(Format: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Hash) } };
}

mod model__rbac {
    use podlab::model::rbac::{};
}

mod model__removed_api {
    use podlab::model::removed_api::{still_served as _};
    use podlab::model::Kind;
    use podlab::model::version::Version;
    const _: () = { fn f(a0: &str, a1: &str, a2: Version) -> Option<(Kind, Option<String>)> { podlab::model::removed_api::still_served(a0, a1, a2) } };
}

mod model__resource {
    use podlab::model::resource::{};
}

mod model__resources {
    use podlab::model::resources::{DEFAULT_MEMORY as _, DEFAULT_MILLI_CPU as _, NonZeroRequests as _, QosClass as _, Resources as _, is_sidecar as _, is_too_small_for_sandbox as _, non_zero_requests as _, pod_limits as _, pod_memory_limit as _, pod_requests as _, qos_class as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::api::core::v1::PodSpec;
    use podlab::model::Resources;
    use podlab::model::resources::NonZeroRequests;
    use podlab::model::resources::QosClass;
    use std::fmt::Debug;
    const _: i64 = podlab::model::resources::DEFAULT_MILLI_CPU;
    const _: i64 = podlab::model::resources::DEFAULT_MEMORY;
    const _: () = { fn f(milli_cpu: i64, memory: i64) -> NonZeroRequests { NonZeroRequests { milli_cpu, memory } } };
    const _: () = { fn f() { implements!(NonZeroRequests: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &PodSpec) -> Resources { podlab::model::resources::pod_requests(a0) } };
    const _: () = { fn f(a0: &PodSpec) -> Resources { podlab::model::resources::pod_limits(a0) } };
    const _: () = { fn f(a0: &PodSpec) -> Option<u64> { podlab::model::resources::pod_memory_limit(a0) } };
    const _: () = { fn f(a0: &PodSpec) -> bool { podlab::model::resources::is_too_small_for_sandbox(a0) } };
    const _: () = { fn f(a0: &PodSpec) -> NonZeroRequests { podlab::model::resources::non_zero_requests(a0) } };
    const _: () = { fn f(a0: &Container) -> bool { podlab::model::resources::is_sidecar(a0) } };
    const _: () = { fn f(it: QosClass) { match it { QosClass::BestEffort | QosClass::Burstable | QosClass::Guaranteed => () } } };
    const _: () = { fn f(a0: QosClass) -> &'static str { QosClass::as_str(a0) } };
    const _: () = { fn f(a0: &str) -> Option<QosClass> { QosClass::parse(a0) } };
    const _: () = { fn f() { implements!(QosClass: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: &PodSpec) -> QosClass { podlab::model::resources::qos_class(a0) } };
}

mod model__runtime_id {
    use podlab::model::runtime_id::{hexadecimal as _};
    const _: () = { fn f(a0: u64) -> String { podlab::model::runtime_id::hexadecimal(a0) } };
}

mod model__scheduling {
    use podlab::model::scheduling::{};
}

mod model__schema {
    use podlab::model::schema::{definitions as _, of as _, resolve as _};
    use podlab::model::Kind;
    use serde_json::Map;
    use serde_json::Value;
    const _: () = { fn f(a0: Kind) -> Value { podlab::model::schema::of(a0) } };
    const _: () = { fn f() -> Map<String, Value> { podlab::model::schema::definitions() } };
    const _: () = { fn f<'s>(a0: &'s Value, a1: &str) -> Option<&'s Value> { podlab::model::schema::resolve(a0, a1) } };
}

mod model__selector {
    use podlab::model::selector::{Labels as _, Operator as _, Requirement as _, Selector as _, SelectorError as _, format_labels as _, format_typed as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
    use podlab::model::selector::Labels;
    use podlab::model::selector::Operator;
    use podlab::model::selector::Requirement;
    use podlab::model::selector::SelectorError;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    const _: () = { fn f(it: Operator) { match it { Operator::Equals | Operator::DoubleEquals | Operator::NotEquals | Operator::In | Operator::NotIn | Operator::Exists | Operator::DoesNotExist | Operator::GreaterThan | Operator::LessThan => () } } };
    const _: () = { fn f() { implements!(Operator: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Hash) } };
    const _: () = { fn f(a0: &str, a1: Operator, a2: Vec<String>) -> Result<Requirement, SelectorError> { Requirement::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Requirement) -> &'this str { Requirement::key(a0) } };
    const _: () = { const fn f<'this>(a0: &'this Requirement) -> Operator { Requirement::operator(a0) } };
    const _: () = { fn f<'this>(a0: &'this Requirement) -> &'this [String] { Requirement::values(a0) } };
    const _: () = { fn f<'this>(a0: &'this Requirement, a1: &Labels) -> bool { Requirement::matches(a0, a1) } };
    const _: () = { fn f() { implements!(Requirement: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(it: *mut Labels) -> *mut (BTreeMap<String, String>) { it } };
    const _: () = { fn f() { implements!(SelectorError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(a0: Option<&LabelSelector>) -> String { podlab::model::selector::format_typed(a0) } };
    const _: () = { fn f(a0: &Labels) -> String { podlab::model::selector::format_labels(a0) } };
}

mod model__storage {
    use podlab::model::storage::{};
}

mod model__suggest {
    use podlab::model::suggest::{closest as _, edit_distance as _};
    const _: () = { fn f<'c>(a0: &str, a1: impl IntoIterator<Item = &'c str>) -> Option<&'c str> { podlab::model::suggest::closest(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> usize { podlab::model::suggest::edit_distance(a0, a1) } };
}

mod model__text {
    use podlab::model::text::{Encoding as _, NotText as _, Problem as _, decode as _, with_line_feeds as _};
    use podlab::model::text::Encoding;
    use podlab::model::text::NotText;
    use podlab::model::text::Problem;
    use podlab::model::yaml::Place;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: Encoding) { match it { Encoding::Utf8 | Encoding::Utf16LittleEndian | Encoding::Utf16BigEndian => () } } };
    const _: () = { fn f(a0: &[u8]) -> (Encoding, &[u8]) { Encoding::split_mark(a0) } };
    const _: () = { fn f(a0: Encoding, a1: &[u8]) -> Result<String, NotText> { Encoding::decode(a0, a1) } };
    const _: () = { fn f() { implements!(Encoding: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(place: Place, problem: Problem, before: String) -> NotText { NotText { place, problem, before } } };
    const _: () = { fn f() { implements!(NotText: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Problem) { match it { Problem::NotUtf8 { .. } | Problem::HalfOfPair { .. } | Problem::CutShort | Problem::UnmarkedUtf16 | Problem::Utf32 => () } } };
    const _: () = { fn f(a0: u8) -> Problem { Problem::NotUtf8(a0) } };
    const _: () = { fn f(a0: u16) -> Problem { Problem::HalfOfPair(a0) } };
    const _: () = { fn f() { implements!(Problem: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(a0: &[u8]) -> Result<String, NotText> { podlab::model::text::decode(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::model::text::with_line_feeds(a0) } };
}

mod model__time {
    use podlab::model::time::{EPOCH_UNIX_SECONDS as _, TimeZone as _, Timestamp as _, age as _, file_time as _, micro_time as _, rfc3339_in as _, sim_time as _, time as _, timestamp as _, zone as _};
    use jiff::Timestamp;
    use jiff::tz::TimeZone;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    const _: i64 = podlab::model::time::EPOCH_UNIX_SECONDS;
    const _: () = { fn f(a0: SimTime) -> Timestamp { podlab::model::time::timestamp(a0) } };
    const _: () = { fn f(a0: &str) -> Option<TimeZone> { podlab::model::time::zone(a0) } };
    const _: () = { fn f(a0: SimTime, a1: TimeZone) -> String { podlab::model::time::rfc3339_in(a0, a1) } };
    const _: () = { fn f(a0: SimTime) -> Time { podlab::model::time::time(a0) } };
    const _: () = { fn f(a0: SimTime) -> MicroTime { podlab::model::time::micro_time(a0) } };
    const _: () = { fn f(a0: SimTime) -> String { podlab::model::time::file_time(a0) } };
    const _: () = { fn f(a0: Timestamp) -> SimTime { podlab::model::time::sim_time(a0) } };
    const _: () = { fn f(a0: &Time, a1: SimTime) -> SimDuration { podlab::model::time::age(a0, a1) } };
}

mod model__toleration {
    use podlab::model::toleration::{is_tolerated as _, taint_text as _, tolerates as _};
    use k8s_openapi::api::core::v1::Taint;
    use k8s_openapi::api::core::v1::Toleration;
    const _: () = { fn f(a0: &[Toleration], a1: &Taint) -> bool { podlab::model::toleration::is_tolerated(a0, a1) } };
    const _: () = { fn f(a0: &Toleration, a1: &Taint) -> bool { podlab::model::toleration::tolerates(a0, a1) } };
    const _: () = { fn f(a0: &Taint) -> String { podlab::model::toleration::taint_text(a0) } };
}

mod model__unified_diff {
    use podlab::model::unified_diff::{unified as _, unified_difflib as _};
    const _: () = { fn f(a0: &[String], a1: &[String]) -> String { podlab::model::unified_diff::unified(a0, a1) } };
    const _: () = { fn f(a0: &[String], a1: &[String]) -> String { podlab::model::unified_diff::unified_difflib(a0, a1) } };
}

mod model__ustar {
    use podlab::model::ustar::{BLOCK_SIZE as _, DIRECTORY as _, Header as _, REGULAR_FILE as _, SYMBOLIC_LINK as _};
    use podlab::model::ustar::Header;
    use std::fmt::Debug;
    const _: usize = podlab::model::ustar::BLOCK_SIZE;
    const _: u8 = podlab::model::ustar::REGULAR_FILE;
    const _: u8 = podlab::model::ustar::SYMBOLIC_LINK;
    const _: u8 = podlab::model::ustar::DIRECTORY;
    const _: () = { fn f(name: String, mode: u16, owner: u32, group: u32, size: usize, modified: u64, kind: u8, link: String) -> Header { Header { name, mode, owner, group, size, modified, kind, link } } };
    const _: () = { fn f<'this>(a0: &'this Header) -> bool { Header::name_fits(a0) } };
    const _: () = { fn f<'this>(a0: &'this Header) -> [u8; 512] { Header::to_block(a0) } };
    const _: () = { fn f(a0: &[u8; 512]) -> Option<Header> { Header::from_block(a0) } };
    const _: () = { fn f() { implements!(Header: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod model__value_reader {
    use podlab::model::value_reader::{from_value as _, read as _};
    use podlab::model::DecodeError;
    use serde::de::DeserializeOwned;
    use serde_json::Value;
    const _: () = { fn f<T: DeserializeOwned>(a0: Value, a1: &mut Vec<String>) -> Result<T, DecodeError> { podlab::model::value_reader::read::<T>(a0, a1) } };
}

mod model__version {
    use podlab::model::version::{KUBELET_SKEW_MAX as _, Version as _};
    use podlab::model::version::Version;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::str::FromStr;
    const _: u32 = podlab::model::version::KUBELET_SKEW_MAX;
    const _: () = { fn f(minor: u32, patch: u32) -> Version { Version { minor, patch } } };
    const _: () = { fn f() -> Version { Version::CURRENT } };
    const _: () = { fn f() -> Version { Version::OLDEST } };
    const _: () = { fn f() -> impl DoubleEndedIterator<Item = Version> { Version::releases() } };
    const _: () = { fn f(a0: Version) -> String { Version::number(a0) } };
    const _: () = { fn f() { implements!(Version: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Display + FromStr) } };
}

mod model__well_known {
    use podlab::model::well_known::{BETA_ARCH_LABEL as _, BETA_DEFAULT_STORAGE_CLASS_ANNOTATION as _, BETA_OS_LABEL as _, BETA_REGION_LABEL as _, BETA_ZONE_LABEL as _, BIND_COMPLETED_ANNOTATION as _, BOUND_BY_CONTROLLER_ANNOTATION as _, DEFAULT_CONTAINER_ANNOTATION as _, DEFAULT_STORAGE_CLASS_ANNOTATION as _, DESIRED_REPLICAS_ANNOTATION as _, DISK_PRESSURE_TAINT as _, HEADLESS_LABEL as _, HOSTNAME_LABEL as _, INGRESS_CLASS_ANNOTATION as _, JOB_CONTROLLER_UID_LABEL as _, LAST_APPLIED_ANNOTATION as _, LEGACY_JOB_CONTROLLER_UID_LABEL as _, MAX_REPLICAS_ANNOTATION as _, MEMORY_PRESSURE_TAINT as _, MIRROR_POD_ANNOTATION as _, NETWORK_UNAVAILABLE_TAINT as _, NOT_READY_TAINT as _, OUT_OF_SERVICE_TAINT as _, PID_PRESSURE_TAINT as _, POD_TEMPLATE_HASH_LABEL as _, PROVISIONED_BY_ANNOTATION as _, REGION_LABEL as _, REVISION_ANNOTATION as _, REVISION_HISTORY_ANNOTATION as _, SELECTED_NODE_ANNOTATION as _, SERVICE_ACCOUNT_NAME_ANNOTATION as _, SERVICE_NAME_LABEL as _, SKIP_MIRROR_LABEL as _, STATEFUL_SET_POD_NAME_LABEL as _, UNREACHABLE_TAINT as _, UNSCHEDULABLE_TAINT as _, ZONE_LABEL as _};
    const _: &str = podlab::model::well_known::HOSTNAME_LABEL;
    const _: &str = podlab::model::well_known::REGION_LABEL;
    const _: &str = podlab::model::well_known::ZONE_LABEL;
    const _: &str = podlab::model::well_known::BETA_ARCH_LABEL;
    const _: &str = podlab::model::well_known::BETA_OS_LABEL;
    const _: &str = podlab::model::well_known::BETA_REGION_LABEL;
    const _: &str = podlab::model::well_known::BETA_ZONE_LABEL;
    const _: &str = podlab::model::well_known::NOT_READY_TAINT;
    const _: &str = podlab::model::well_known::UNREACHABLE_TAINT;
    const _: &str = podlab::model::well_known::UNSCHEDULABLE_TAINT;
    const _: &str = podlab::model::well_known::MEMORY_PRESSURE_TAINT;
    const _: &str = podlab::model::well_known::DISK_PRESSURE_TAINT;
    const _: &str = podlab::model::well_known::PID_PRESSURE_TAINT;
    const _: &str = podlab::model::well_known::NETWORK_UNAVAILABLE_TAINT;
    const _: &str = podlab::model::well_known::OUT_OF_SERVICE_TAINT;
    const _: &str = podlab::model::well_known::POD_TEMPLATE_HASH_LABEL;
    const _: &str = podlab::model::well_known::STATEFUL_SET_POD_NAME_LABEL;
    const _: &str = podlab::model::well_known::JOB_CONTROLLER_UID_LABEL;
    const _: &str = podlab::model::well_known::LEGACY_JOB_CONTROLLER_UID_LABEL;
    const _: &str = podlab::model::well_known::MIRROR_POD_ANNOTATION;
    const _: &str = podlab::model::well_known::REVISION_ANNOTATION;
    const _: &str = podlab::model::well_known::REVISION_HISTORY_ANNOTATION;
    const _: &str = podlab::model::well_known::DESIRED_REPLICAS_ANNOTATION;
    const _: &str = podlab::model::well_known::MAX_REPLICAS_ANNOTATION;
    const _: &str = podlab::model::well_known::LAST_APPLIED_ANNOTATION;
    const _: &str = podlab::model::well_known::DEFAULT_CONTAINER_ANNOTATION;
    const _: &str = podlab::model::well_known::SERVICE_NAME_LABEL;
    const _: &str = podlab::model::well_known::HEADLESS_LABEL;
    const _: &str = podlab::model::well_known::SKIP_MIRROR_LABEL;
    const _: &str = podlab::model::well_known::INGRESS_CLASS_ANNOTATION;
    const _: &str = podlab::model::well_known::DEFAULT_STORAGE_CLASS_ANNOTATION;
    const _: &str = podlab::model::well_known::BETA_DEFAULT_STORAGE_CLASS_ANNOTATION;
    const _: &str = podlab::model::well_known::SELECTED_NODE_ANNOTATION;
    const _: &str = podlab::model::well_known::BIND_COMPLETED_ANNOTATION;
    const _: &str = podlab::model::well_known::BOUND_BY_CONTROLLER_ANNOTATION;
    const _: &str = podlab::model::well_known::PROVISIONED_BY_ANNOTATION;
    const _: &str = podlab::model::well_known::SERVICE_ACCOUNT_NAME_ANNOTATION;
}

mod model__yaml {
    use podlab::model::yaml::{Class as _, Document as _, Duplicate as _, EntrySpan as _, Loss as _, LossKind as _, Piece as _, Place as _, ReadError as _, Reader as _, Span as _, Spans as _, error as _, general_number_text as _, highlight as _, json_error as _, limits as _, number_text as _, plain as _, read as _, span as _, write as _, writer as _};
    use podlab::model::yaml::Class;
    use podlab::model::yaml::Document;
    use podlab::model::yaml::Duplicate;
    use podlab::model::yaml::EntrySpan;
    use podlab::model::yaml::Loss;
    use podlab::model::yaml::LossKind;
    use podlab::model::yaml::Piece;
    use podlab::model::yaml::Place;
    use podlab::model::yaml::ReadError;
    use podlab::model::yaml::Reader;
    use podlab::model::yaml::Span;
    use podlab::model::yaml::Spans;
    use serde_json::Number;
    use serde_json::Value;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::ops::Range;
    const _: () = { fn f(file: String, place: Place, message: String) -> ReadError { ReadError { file, place, message } } };
    const _: () = { fn f<'this>(a0: &'this ReadError) -> bool { ReadError::is_too_large(a0) } };
    const _: () = { fn f() { implements!(ReadError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Class) { match it { Class::Key | Class::String | Class::Number | Class::Keyword | Class::Comment | Class::Punctuation | Class::Anchor => () } } };
    const _: () = { fn f() { implements!(Class: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(class: Class, bytes: Range<usize>) -> Piece { Piece { class, bytes } } };
    const _: () = { fn f() { implements!(Piece: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> Vec<Piece> { podlab::model::yaml::highlight(a0) } };
    const _: () = { fn f(file: String, place: Place, kind: LossKind) -> Loss { Loss { file, place, kind } } };
    const _: () = { fn f() { implements!(Loss: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: LossKind) { match it { LossKind::IgnoredTag { .. } | LossKind::BinaryNotText => () } } };
    const _: () = { fn f(a0: String) -> LossKind { LossKind::IgnoredTag(a0) } };
    const _: () = { const fn f<'this>(a0: &'this LossKind) -> &'static str { LossKind::remedy(a0) } };
    const _: () = { fn f() { implements!(LossKind: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(key: Option<Span>, value: Span) -> EntrySpan { EntrySpan { key, value } } };
    const _: () = { fn f() { implements!(EntrySpan: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(line: usize, column: usize, offset: usize) -> Place { Place { line, column, offset } } };
    const _: () = { fn f() -> Place { Place::START } };
    const _: () = { fn f(a0: &str, a1: usize) -> Place { Place::at(a0, a1) } };
    const _: () = { fn f() { implements!(Place: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(start: Place, end: Place) -> Span { Span { start, end } } };
    const _: () = { const fn f<'this>(a0: &'this Span) -> Range<usize> { Span::bytes(a0) } };
    const _: () = { fn f() { implements!(Span: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Spans, a1: &str) -> Option<EntrySpan> { Spans::find(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Spans, a1: &str) -> EntrySpan { Spans::nearest(a0, a1) } };
    const _: () = { fn f() { implements!(Spans: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &Number) -> String { podlab::model::yaml::general_number_text(a0) } };
    const _: () = { fn f(a0: &Number) -> String { podlab::model::yaml::number_text(a0) } };
    const _: () = { fn f(a0: &Value) -> String { podlab::model::yaml::write(a0) } };
    const _: () = { fn f(value: Value, spans: Spans, duplicates: Vec<Duplicate>) -> Document { Document { value, spans, duplicates } } };
    const _: () = { fn f() { implements!(Document: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(pointer: String, first: Span, again: Span) -> Duplicate { Duplicate { pointer, first, again } } };
    const _: () = { fn f() { implements!(Duplicate: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Vec<Document>, ReadError> { podlab::model::yaml::read(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Reader, a1: &str, a2: &str) -> Result<Vec<Document>, ReadError> { Reader::read(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Reader, a1: &str, a2: &str) -> Result<Vec<Document>, ReadError> { Reader::read_manifests(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Reader) -> &'this [Loss] { Reader::losses(a0) } };
    const _: () = { fn f() { implements!(Reader: Send + Sync + Clone + Debug + Default) } };
}

mod model__yaml__error {
    use podlab::model::yaml::error::{ReadError as _};
}

mod model__yaml__highlight {
    use podlab::model::yaml::highlight::{Class as _, Piece as _, highlight as _};
}

mod model__yaml__json_error {
    use podlab::model::yaml::json_error::{describe as _, describe_base64 as _, type_name as _};
}

mod model__yaml__limits {
    use podlab::model::yaml::limits::{DOCUMENT_BYTES as _, DOCUMENT_VALUES as _};
}

mod model__yaml__plain {
    use podlab::model::yaml::plain::{read as _};
}

mod model__yaml__span {
    use podlab::model::yaml::span::{EntrySpan as _, Place as _, Span as _, Spans as _, pointer_of_field as _};
    const _: () = { fn f(a0: &str) -> String { podlab::model::yaml::span::pointer_of_field(a0) } };
}

mod model__yaml__writer {
    use podlab::model::yaml::writer::{general_number_text as _, number_text as _, write as _};
}

mod model__zero_value {
    use podlab::model::zero_value::{TIME as _, add_empty_structs as _, fill as _};
    use podlab::model::Kind;
    use serde_json::Value;
    const _: &str = podlab::model::zero_value::TIME;
    const _: () = { fn f(a0: Kind, a1: &mut Value) { podlab::model::zero_value::fill(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: &mut Value) { podlab::model::zero_value::add_empty_structs(a0, a1) } };
}

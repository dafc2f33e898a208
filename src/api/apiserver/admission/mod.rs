//! The admission chain. Mutating plug-ins run after authorisation and before validation. Validating
//! plug-ins run afterwards, with ResourceQuota last because it charges for what it admits.
//!
//! Source of the order: `pkg/kubeapiserver/options/plugins.go`. [`plugins`] says which of them
//! run, and which are not modelled.

mod always_deny;
mod always_pull_images;
mod anti_affinity_topology;
mod attributes;
pub(super) mod cache;
mod certificate_approval;
mod certificate_subject_restriction;
mod default_ingress_class;
mod default_storage_class;
mod default_toleration_seconds;
mod deny_service_external_ips;
mod dynamic;
mod extended_resource_toleration;
mod limit_ranger;
mod matching;
pub(super) mod mountable_secrets;
mod namespace_lifecycle;
mod node_restriction;
mod persistent_volume_claim_resize;
mod plugins;
mod pod_node_selector;
mod pod_resize_validator;
mod pod_security;
mod pod_topology_labels;
mod policy;
mod priority;
mod quota_scopes;
mod quota_usage;
pub mod resource_quota;
mod runtime_class;
mod service_account;
mod storage_object_in_use;
mod taint_nodes_by_condition;
mod versions;
pub(super) mod webhook;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::Stream;
use podlab_etcd::Store;
use podlab_model::certificates::CertificateSigningRequest;
use podlab_model::core::{Namespace, Node, Service};
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource};

use super::audit::Annotations;
use super::authorization::Authorizer;
use super::preview::{Objection, Preview};
use super::registry::display_name;
use super::request::{Request, Subresource, Verb};
use super::status::Status;
use super::storage_key;
use super::stored::Stored;
use attributes::Attributes;
use webhook::calls::Calls;

pub(super) use always_deny::denial;
pub(super) use dynamic::{
    has_rule_for, has_webhooks_or_policies, is_webhook_or_policy_key, mutate_subresource,
};
pub(super) use plugins::{Plugin, Plugins};
pub(super) use pod_topology_labels::copy_topology_labels;
pub(super) use service_account::is_default_missing;

/// Which new Nodes get the taint `node.kubernetes.io/not-ready`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TaintedNodes {
    /// As in Kubernetes, where a controller removes the taint from a Node that is ready.
    All,
    NotReady,
}

impl TaintedNodes {
    fn include(self, node: &Node) -> bool {
        self == Self::All || !node.is_ready()
    }
}

/// The context passed to admission plug-ins.
pub(super) struct AdmissionCtx<'a> {
    pub(super) request: &'a Request,
    pub(super) store: &'a Store<Stored>,
    /// For generated volume names.
    pub(super) random: &'a mut Stream,
    pub(super) warnings: &'a mut Vec<Arc<str>>,
    /// Whether any admission webhook or policy exists.
    pub(super) has_dynamic_admission: bool,
    pub(super) tainted_nodes: TaintedNodes,
    /// For the `authorizer` variable of CEL policies.
    pub(super) authorizer: &'a Authorizer,
    /// Those of the request's audit event, if it has one.
    pub(super) annotations: Option<&'a mut Annotations>,
    /// The webhook calls made so far for this request.
    pub(super) calls: &'a mut Calls,
    pub(super) cache: Option<&'a mut cache::AdmissionCache>,
    pub(super) preview: Option<&'a RefCell<Preview>>,
}

/// Runs mutating admission for a create, or (with `old`) an update.
pub(super) fn mutate(
    object: &mut Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let built_in =
        |object: &mut Object, ctx: &mut AdmissionCtx<'_>| mutate_built_in(object, old, ctx);
    built_in(object, ctx)?;
    if let Some(preview) = ctx.preview {
        preview.borrow_mut().object = Some(object.clone());
    }

    dynamic::mutate_object(object, old, ctx, &built_in)
}

fn mutate_built_in(
    object: &mut Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if ctx.has(Plugin::NamespaceLifecycle) {
        namespace_lifecycle::admit(object, ctx)?;
    }
    node_restriction::admit(Some(object), old, ctx)?;
    if ctx.request.subresource != Subresource::None {
        return Ok(());
    }

    let protects_storage = ctx.has(Plugin::StorageObjectInUseProtection);
    match (object, old) {
        (Object::Pod(pod), None) => mutate_new_pod(Arc::make_mut(pod), ctx)?,
        (Object::Pod(pod), Some(Object::Pod(old))) => {
            if ctx.has(Plugin::AlwaysPullImages) && always_pull_images::applies(pod, Some(old)) {
                always_pull_images::admit(Arc::make_mut(pod));
            }
            // Default tolerations that an update removes are restored.
            if ctx.has(Plugin::DefaultTolerationSeconds)
                && default_toleration_seconds::is_missing(pod)
            {
                default_toleration_seconds::admit(Arc::make_mut(pod));
            }
            if ctx.has(Plugin::ExtendedResourceToleration) {
                extended_resource_toleration::admit(Arc::make_mut(pod));
            }
        }
        (Object::Ingress(ingress), None) if ctx.has(Plugin::DefaultIngressClass) => {
            default_ingress_class::admit(Arc::make_mut(ingress), ctx)
        }
        (Object::Node(node), None)
            if ctx.has(Plugin::TaintNodesByCondition) && ctx.tainted_nodes.include(node) =>
        {
            taint_nodes_by_condition::admit(Arc::make_mut(node))
        }
        (Object::PersistentVolumeClaim(claim), None) => {
            let claim = Arc::make_mut(claim);
            if ctx.has(Plugin::DefaultStorageClass) {
                default_storage_class::admit(claim, ctx);
            }
            if protects_storage {
                storage_object_in_use::admit_claim(claim);
            }
        }
        (Object::PersistentVolume(volume), None) if protects_storage => {
            storage_object_in_use::admit_volume(Arc::make_mut(volume))
        }
        (Object::PriorityClass(class), _) if ctx.has(Plugin::Priority) => {
            priority::validate_class(class, ctx)?
        }
        _ => {}
    }

    Ok(())
}

fn mutate_new_pod(pod: &mut Pod, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    if ctx.has(Plugin::LimitRanger) {
        limit_ranger::admit(pod, ctx);
    }
    if ctx.has(Plugin::ServiceAccount) {
        service_account::admit(pod, ctx)?;
    }
    if ctx.has(Plugin::AlwaysPullImages) {
        always_pull_images::admit(pod);
    }
    if ctx.has(Plugin::PodNodeSelector) {
        ctx.blame(Plugin::PodNodeSelector, pod_node_selector::admit(pod, ctx))?;
    }
    if ctx.has(Plugin::Priority) {
        priority::admit(pod, ctx)?;
    }
    if ctx.has(Plugin::DefaultTolerationSeconds) {
        default_toleration_seconds::admit(pod);
    }
    if ctx.has(Plugin::ExtendedResourceToleration) {
        extended_resource_toleration::admit(pod);
    }
    if ctx.has(Plugin::RuntimeClass) {
        runtime_class::admit(pod, ctx)?;
    }
    if !pod.node_name().is_empty() {
        copy_topology_labels(pod, ctx);
    }
    Ok(())
}

/// Runs validating admission, except ResourceQuota, for a create or (with `old`) an update.
pub(super) fn validate(
    object: &Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    check_namespace_exists(ctx)?;
    let pod = object.get::<Pod>().filter(|_| ctx.request.subresource == Subresource::None);
    if let Some(pod) = pod.filter(|_| ctx.has(Plugin::LimitPodHardAntiAffinityTopology)) {
        ctx.blame(Plugin::LimitPodHardAntiAffinityTopology, anti_affinity_topology::validate(pod))?;
    }

    // The resources of an existing Pod change only by a resize.
    let limit_ranges_apply = match (object, old) {
        (Object::Pod(_), old) => old.is_none() || ctx.request.subresource == Subresource::Resize,
        (Object::PersistentVolumeClaim(_), old) => !old.is_some_and(|old| old.is_terminating()),
        _ => false,
    };
    if limit_ranges_apply && ctx.has(Plugin::LimitRanger) {
        limit_ranger::validate(object, ctx)?;
    }

    let adds_containers =
        old.is_none() || ctx.request.subresource == Subresource::EphemeralContainers;
    if let Some(pod) =
        object.get::<Pod>().filter(|_| adds_containers && ctx.has(Plugin::ServiceAccount))
    {
        mountable_secrets::validate(pod, ctx)?;
    }

    if let Some(pod) = pod.filter(|_| ctx.has(Plugin::AlwaysPullImages))
        && always_pull_images::applies(pod, old.and_then(Pod::of).map(|old| &**old))
    {
        ctx.blame(Plugin::AlwaysPullImages, always_pull_images::validate(pod))?;
    }
    if ctx.has(Plugin::PodSecurity) {
        pod_security::validate(object, old, ctx)?;
    }
    if let Some(pod) = pod.filter(|_| old.is_none() && ctx.has(Plugin::RuntimeClass)) {
        runtime_class::validate(pod)?;
    }

    match (object, old) {
        (Object::PersistentVolumeClaim(claim), Some(Object::PersistentVolumeClaim(old)))
            if ctx.has(Plugin::PersistentVolumeClaimResize) =>
        {
            persistent_volume_claim_resize::validate(claim, old, ctx)?;
        }
        (Object::Service(service), old) if ctx.has(Plugin::DenyServiceExternalIPs) => {
            let old = old.and_then(Service::of);
            let result = deny_service_external_ips::validate(service, old.map(|old| &**old));
            ctx.blame(Plugin::DenyServiceExternalIPs, result)?;
        }
        (Object::CertificateSigningRequest(request), None)
            if ctx.has(Plugin::CertificateSubjectRestriction) =>
        {
            certificate_subject_restriction::validate(request, ctx)?;
        }
        _ => {}
    }

    if !ctx.has_dynamic_admission() {
        return Ok(());
    }
    let attrs = Attributes::new(ctx.request, Some(object), old);
    dynamic::validate(&attrs, old, ctx)
}

/// NamespaceExists, which matters only where NamespaceLifecycle is off. Source:
/// `plugin/pkg/admission/namespace/exists/admission.go`.
fn check_namespace_exists(ctx: &AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let name = &ctx.request.namespace;
    if ctx.has(Plugin::NamespaceExists)
        && !name.is_empty()
        && lookup::<Namespace>(ctx.store, "", name).is_none()
    {
        return Err(Box::new(Status::not_found(Kind::Namespace, name)));
    }
    Ok(())
}

impl AdmissionCtx<'_> {
    fn has(&self, plugin: Plugin) -> bool {
        self.authorizer.options.plugins.has(plugin)
    }

    /// Adds to the audit event of the request, if it has one. The first value of a key stays.
    fn annotate(&mut self, key: &'static str, value: &dyn Fn() -> String) {
        if let Some(annotations) = &mut self.annotations {
            annotations.entry(key).or_insert_with(value);
        }
    }

    /// Tells a preview why the request is refused. The first objection is the one that counts.
    fn note_objection(&self, objection: &dyn Fn() -> Objection) {
        if let Some(preview) = self.preview {
            preview.borrow_mut().objection.get_or_insert_with(objection);
        }
    }

    /// Tells a preview which optional plug-in has refused, if the result is a refusal.
    fn blame(&self, plugin: Plugin, result: Result<(), Box<Status>>) -> Result<(), Box<Status>> {
        result.inspect_err(|_| self.note_objection(&|| plugin.objection()))
    }

    fn note_missing(&self, kind: Kind, namespace: &str, name: &str) {
        self.note_objection(&|| Objection::Missing(ObjectKey::new(kind, namespace, name)));
    }

    /// Whether a webhook or policy may apply. If not, building the admission attributes is skipped.
    fn has_dynamic_admission(&self) -> bool {
        self.has_dynamic_admission && !attributes::is_exempt(self.request.kind)
    }
}

/// Runs validating policies and webhooks for a subresource with its own body type: binding,
/// eviction, scale, token or a connection.
pub(super) fn validate_subresource(
    new_and_old: impl FnOnce() -> (serde_json::Value, serde_json::Value),
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    node_restriction::admit(None, old, ctx)?;
    if !ctx.has_dynamic_admission() {
        return Ok(());
    }

    let (new, before) = new_and_old();
    let attrs = Attributes::for_subresource(ctx.request, new, before);
    // Mutating webhooks see a connection too, but can only deny it.
    if ctx.request.subresource.is_upgraded() {
        webhook::consult_mutating(&attrs, old, ctx)?;
    }
    dynamic::validate(&attrs, old, ctx)
}

/// Validates an in-place Pod resize.
pub(super) fn validate_resize(
    object: &Object,
    old: &Object,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if !ctx.has(Plugin::PodResizeValidator) {
        return Ok(());
    }
    pod_resize_validator::validate(object, old, ctx)
}

/// Validates the approval or denial of a request for a certificate.
pub(super) fn validate_approval(
    request: &CertificateSigningRequest,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if !ctx.has(Plugin::CertificateApproval) {
        return Ok(());
    }
    certificate_approval::validate_approval(request, ctx)
}

/// An Eviction is created, and so a terminating namespace refuses it.
pub(super) fn admit_eviction(pod: &Object, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    if ctx.has(Plugin::NamespaceLifecycle) {
        namespace_lifecycle::admit(pod, ctx)?;
    }
    Ok(())
}

/// Runs the built-in plug-ins for a deletion.
pub(super) fn admit_delete(ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    if ctx.has(Plugin::Priority) {
        priority::admit_delete(ctx.request)?;
    }
    if ctx.has(Plugin::NamespaceLifecycle) {
        namespace_lifecycle::admit_delete(ctx.request)?;
    }
    check_namespace_exists(ctx)
}

/// Runs webhooks and validating policies for the deletion of an existing object.
pub(super) fn validate_delete(old: &Object, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    node_restriction::admit(None, Some(old), ctx)?;
    // An eviction has already been admitted as a subresource request.
    if ctx.request.subresource != Subresource::None || !ctx.has_dynamic_admission() {
        return Ok(());
    }
    let attrs = Attributes::new(ctx.request, None, Some(old));
    webhook::consult_mutating(&attrs, Some(old), ctx)?;
    dynamic::validate(&attrs, Some(old), ctx)
}

/// Runs policies and webhooks for a subresource that is stored in the object, such as `status`.
pub(super) fn admit_subresource(
    object: &mut Object,
    old: &Object,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    node_restriction::admit(Some(object), Some(old), ctx)?;
    if !ctx.has_dynamic_admission() {
        return Ok(());
    }

    dynamic::mutate_object(object, Some(old), ctx, &|_, _| Ok(()))?;
    let attrs = Attributes::new(ctx.request, Some(object), Some(old));
    dynamic::validate(&attrs, Some(old), ctx)
}

pub(super) fn lookup<R: Resource>(
    store: &Store<Stored>,
    namespace: &str,
    name: &str,
) -> Option<Arc<R>> {
    Stored::read_as(store.get(&storage_key::text(R::KIND, namespace, name))?)
}

/// The stored objects of a kind in one namespace, or in all if it is empty.
pub(super) fn lookup_all<R: Resource>(store: &Store<Stored>, namespace: &str) -> Vec<Arc<R>> {
    let range = storage_key::range(R::KIND, namespace);
    store.iter(&range).filter_map(|entry| Stored::read_as::<R>(entry)).collect()
}

fn is_create(request: &Request) -> bool {
    request.verb == Verb::Create
}

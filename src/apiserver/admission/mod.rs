//! The admission chain. Mutating plug-ins run after authorisation and before validation. Validating
//! plug-ins run afterwards, with ResourceQuota last because it charges for what it admits.
//!
//! Source of the order: `pkg/kubeapiserver/options/plugins.go`. Not modelled: CertificateSigning
//! and CertificateSubjectRestriction.

mod attributes;
pub(super) mod cache;
mod certificate_approval;
mod default_ingress_class;
mod default_storage_class;
mod default_toleration_seconds;
mod limit_ranger;
mod matching;
mod namespace_lifecycle;
mod persistent_volume_claim_resize;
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
pub(super) mod webhook;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::Stream;
use podlab_etcd::Store;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource};

use super::authorization::Authorizer;
use super::preview::{Objection, Preview};
use super::registry::display_name;
use super::request::{Request, Subresource, Verb};
use super::status::Status;
use super::storage_key;
use super::stored::Stored;
use attributes::Attributes;
use policy::mutating::Round;
use webhook::calls::Calls;

pub(super) use certificate_approval::validate_approval;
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
    if !ctx.has_dynamic_admission() {
        return Ok(());
    }

    mutate_by_policies(object, old, ctx, built_in)?;
    webhook::mutate(object, old, ctx, built_in)
}

/// Policies run before webhooks. If one changes the object, the built-in plug-ins and the policies
/// that request reinvocation run again.
fn mutate_by_policies(
    object: &mut Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
    reinvoke_built_in: impl FnOnce(&mut Object, &mut AdmissionCtx<'_>) -> Result<(), Box<Status>>,
) -> Result<(), Box<Status>> {
    if policy::mutating::mutate(object, old, Round::First, ctx)? {
        reinvoke_built_in(object, ctx)?;
        policy::mutating::mutate(object, old, Round::Reinvocation, ctx)?;
    }
    Ok(())
}

fn mutate_built_in(
    object: &mut Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    namespace_lifecycle::admit(object, ctx)?;
    if ctx.request.subresource != Subresource::None {
        return Ok(());
    }

    match (object, old) {
        (Object::Pod(pod), None) => {
            let pod = Arc::make_mut(pod);
            limit_ranger::admit(pod, ctx);
            service_account::admit(pod, ctx)?;
            priority::admit(pod, ctx)?;
            default_toleration_seconds::admit(pod);
            runtime_class::admit(pod, ctx)?;
            if !pod.node_name().is_empty() {
                copy_topology_labels(pod, ctx.store);
            }
        }
        // Default tolerations that an update removes are restored.
        (Object::Pod(pod), Some(_)) if default_toleration_seconds::is_missing(pod) => {
            default_toleration_seconds::admit(Arc::make_mut(pod));
        }
        (Object::Ingress(ingress), None) => {
            default_ingress_class::admit(Arc::make_mut(ingress), ctx)
        }
        (Object::Node(node), None) if ctx.tainted_nodes.include(node) => {
            taint_nodes_by_condition::admit(Arc::make_mut(node))
        }
        (Object::PersistentVolumeClaim(claim), None) => {
            let claim = Arc::make_mut(claim);
            default_storage_class::admit(claim, ctx);
            storage_object_in_use::admit_claim(claim);
        }
        (Object::PersistentVolume(volume), None) => {
            storage_object_in_use::admit_volume(Arc::make_mut(volume))
        }
        (Object::PriorityClass(class), _) => priority::validate_class(class, ctx)?,
        _ => {}
    }

    Ok(())
}

/// Runs validating admission, except ResourceQuota, for a create or (with `old`) an update.
pub(super) fn validate(
    object: &Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    // The resources of an existing Pod change only by a resize.
    let limit_ranges_apply = match (object, old) {
        (Object::Pod(_), old) => old.is_none() || ctx.request.subresource == Subresource::Resize,
        (Object::PersistentVolumeClaim(_), old) => !old.is_some_and(|old| old.is_terminating()),
        _ => false,
    };
    if limit_ranges_apply {
        limit_ranger::validate(object, ctx)?;
    }

    pod_security::validate(object, old, ctx)?;
    if let (Object::PersistentVolumeClaim(claim), Some(Object::PersistentVolumeClaim(old))) =
        (object, old)
    {
        persistent_volume_claim_resize::validate(claim, old, ctx)?;
    }

    if !ctx.has_dynamic_admission() {
        return Ok(());
    }
    let attrs = Attributes::new(ctx.request, Some(object), old);
    validate_dynamic(&attrs, old, ctx)
}

/// Runs validating policies, then validating webhooks.
fn validate_dynamic(
    attrs: &Attributes<'_>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    policy::validate(attrs, ctx)?;
    webhook::validate(attrs, old, ctx)
}

const DYNAMIC_ADMISSION_KINDS: [Kind; 4] = [
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ValidatingAdmissionPolicy,
    Kind::MutatingAdmissionPolicy,
];

pub(super) fn has_webhooks_or_policies(store: &Store<Stored>) -> bool {
    DYNAMIC_ADMISSION_KINDS
        .iter()
        .any(|kind| store.iter(&storage_key::range(*kind, "")).next().is_some())
}

/// Whether a change to this etcd key can affect `has_webhooks_or_policies`.
pub(super) fn is_webhook_or_policy_key(key: &str) -> bool {
    DYNAMIC_ADMISSION_KINDS.iter().any(|kind| key.starts_with(storage_key::prefix(*kind)))
}

impl AdmissionCtx<'_> {
    /// Tells a preview why the request is refused. The first objection is the one that counts.
    fn note_objection(&self, objection: &dyn Fn() -> Objection) {
        if let Some(preview) = self.preview {
            preview.borrow_mut().objection.get_or_insert_with(objection);
        }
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
/// eviction, scale or a connection.
pub(super) fn validate_subresource(
    new_and_old: impl FnOnce() -> (serde_json::Value, serde_json::Value),
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if !ctx.has_dynamic_admission() {
        return Ok(());
    }

    let (new, before) = new_and_old();
    let attrs = Attributes::for_subresource(ctx.request, new, before);
    // Mutating webhooks see a connection too, but can only deny it.
    if ctx.request.subresource.is_upgraded() {
        webhook::consult_mutating(&attrs, old, ctx)?;
    }
    validate_dynamic(&attrs, old, ctx)
}

/// Validates an in-place Pod resize.
pub(super) fn validate_resize(
    object: &Object,
    old: &Object,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    pod_resize_validator::validate(object, old, ctx)
}

/// Runs the built-in plug-ins for a deletion.
pub(super) fn admit_delete(ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    priority::admit_delete(ctx.request)?;
    namespace_lifecycle::admit_delete(ctx.request)
}

/// Runs webhooks and validating policies for the deletion of an existing object.
pub(super) fn validate_delete(old: &Object, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    // An eviction has already been admitted as a subresource request.
    if ctx.request.subresource != Subresource::None || !ctx.has_dynamic_admission() {
        return Ok(());
    }
    let attrs = Attributes::new(ctx.request, None, Some(old));
    webhook::consult_mutating(&attrs, Some(old), ctx)?;
    validate_dynamic(&attrs, Some(old), ctx)
}

/// Runs policies and webhooks for a subresource that is stored in the object, such as `status`.
pub(super) fn admit_subresource(
    object: &mut Object,
    old: &Object,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if !ctx.has_dynamic_admission() {
        return Ok(());
    }
    mutate_by_policies(object, Some(old), ctx, |_, _| Ok(()))?;
    webhook::mutate(object, Some(old), ctx, |_, _| Ok(()))?;
    let attrs = Attributes::new(ctx.request, Some(object), Some(old));
    validate_dynamic(&attrs, Some(old), ctx)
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

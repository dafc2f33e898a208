//! NamespaceLifecycle: rejects new objects in a missing or terminating namespace, and the deletion
//! of system namespaces.
//!
//! Source: `apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go`.

use std::sync::Arc;

use podlab_model::core::Namespace;
use podlab_model::{Kind, Meta, Object};

use super::{AdmissionCtx, display_name, is_create, lookup};
use crate::request::{Request, Subresource};
use crate::status::{FieldCause, Status};
use crate::storage_key;

/// Namespaces that may not be deleted. Source: `NewLifecycle`.
const IMMORTAL_NAMESPACES: [&str; 3] = ["default", "kube-system", "kube-public"];

pub(super) fn admit(object: &Object, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let request = ctx.request;
    if request.namespace.is_empty() || request.kind == Kind::Namespace {
        return Ok(());
    }
    if ctx.cache.as_ref().is_some_and(|cache| cache.is_active(&request.namespace)) {
        return Ok(());
    }

    let Some(namespace) = lookup::<Namespace>(ctx.store, "", &request.namespace) else {
        return Err(Box::new(Status::not_found(Kind::Namespace, &request.namespace)));
    };

    // Updates still pass in a terminating namespace: finalizers have to be removed there.
    let phase = namespace.status.as_ref().and_then(|status| status.phase.as_deref());
    let is_new = (is_create(request) && request.subresource == Subresource::None)
        || request.subresource == Subresource::Eviction;
    let is_terminating = namespace.metadata.is_terminating() || phase == Some("Terminating");
    if is_new && is_terminating {
        return Err(Box::new(terminating_error(object, request)));
    }

    if !is_terminating && let Some(cache) = &mut ctx.cache {
        let has_quotas =
            ctx.store.count(&storage_key::range(Kind::ResourceQuota, &request.namespace)) > 0;
        cache.active_namespaces.insert(Arc::clone(&request.namespace), has_quotas);
    }
    Ok(())
}

pub(super) fn admit_delete(request: &Request) -> Result<(), Box<Status>> {
    if request.kind == Kind::Namespace && IMMORTAL_NAMESPACES.contains(&&*request.name) {
        let detail = "this namespace may not be deleted";
        return Err(Box::new(Status::forbidden(Kind::Namespace, &request.name, detail)));
    }
    Ok(())
}

fn terminating_error(object: &Object, request: &Request) -> Status {
    let namespace = &request.namespace;
    let name = if request.name.is_empty() { display_name(object.meta()) } else { &*request.name };
    let detail = format!(
        "unable to create new content in namespace {namespace} because it is being terminated"
    );
    let mut status = Status::forbidden(request.kind, name, &detail);

    // Controllers recognise this rejection by its cause, and do not retry.
    if let Some(details) = &mut status.details {
        details.causes.push(FieldCause {
            reason: "NamespaceTerminating".into(),
            message: format!("namespace {namespace} is being terminated"),
            field: "metadata.namespace".into(),
        });
    }
    status
}

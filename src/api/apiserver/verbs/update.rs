//! The `update` verb, for objects and their subresources. Source:
//! `apiserver/pkg/registry/rest/update.go`, `registry/generic/registry/store.go`.

use std::sync::Arc;

use podlab_etcd::{KeyValue, Txn};
use podlab_model::{Kind, Meta, Object};

use super::cause_detail::{Action, CauseDetail};
use super::summary::{describe_change, repeats_node_status};
use super::{CurrentEntry, Reply, Step, TakenBody, Write, WriteCtx, delete, object_of};
use crate::admission::{self, resource_quota};
use crate::allocation::{self, AllocationChanges};
use crate::managed_fields::{Ownership, Submitted};
use crate::registry::warnings::unread;
use crate::request::{Body, Payload, Request, Subresource, Verb};
use crate::status::Status;
use crate::stored::{Record, Stored};
use crate::{custom_resources, decode, registry, storage_key};

/// Replaces an object, its status, or the finalizers of a namespace.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let request = &ctx.inbound.request;
    let (Some(entry), Some(old)) = (current.as_deref(), object_of(current)) else {
        return if creates_on_update(request) {
            super::create::attempt(ctx)
        } else {
            Err(ctx.not_found())
        };
    };

    if let Body::StatusOf(sent) = &request.body {
        return patch_status(ctx, entry, &old, sent);
    }

    let mut object = decode::object(request, ctx.warnings)?;
    check_names(&mut object, ctx)?;
    registry::apply_defaults_for_update(&mut object, &old);
    replace(ctx, entry, &old, object)
}

/// Kinds that a PUT creates. Source: `AllowCreateOnUpdate` of the strategies.
fn creates_on_update(request: &Request) -> bool {
    use Kind::{
        ClusterRole, ClusterRoleBinding, Endpoints, Event, Lease, LimitRange, Role, RoleBinding,
        Service,
    };
    let kinds = [
        ClusterRole,
        ClusterRoleBinding,
        Endpoints,
        Event,
        Lease,
        LimitRange,
        Role,
        RoleBinding,
        Service,
    ];
    request.verb == Verb::Update
        && request.subresource == Subresource::None
        && kinds.contains(&request.kind)
}

/// Handles a component's typed status patch (`Body::StatusOf`).
fn patch_status(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    sent: &Object,
) -> Result<Step, Box<Status>> {
    if sent.kind() != old.kind() || (!sent.uid().is_empty() && !sent.has_same_uid(old)) {
        return Err(uid_precondition(sent, old));
    }

    let mut object = registry::with_status_of(old, sent);
    admission::admit_subresource(&mut object, old, &mut ctx.admission_ctx())?;
    let ownership = ctx.ownership_after_update(entry, old, Submitted::Subresource, &object);
    let action = if repeats_node_status(old, &object) {
        CauseDetail::NodeStatusRepeated.into()
    } else {
        Action::Plain("patch status")
    };
    store(ctx, entry, old, object, Change::new(action, ownership))
}

/// Replaces `old` with `object`, which must already be defaulted.
pub(super) fn replace(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    mut object: Object,
) -> Result<Step, Box<Status>> {
    check_revision(&object, old, ctx.inbound.request.verb)?;
    let submitted = ctx.take_submitted_managers(&mut object);
    copy_system_fields(&mut object, old);
    let ownership = ctx.ownership_after_replace(entry, old, &object, submitted);
    admit_and_store(ctx, entry, old, object, ownership)
}

/// Like `replace`, with the ownership that server-side apply computed.
pub(super) fn from_apply(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    mut object: Object,
    ownership: Ownership,
) -> Result<Step, Box<Status>> {
    check_names(&mut object, ctx)?;
    check_revision(&object, old, ctx.inbound.request.verb)?;
    copy_system_fields(&mut object, old);
    admit_and_store(ctx, entry, old, object, ownership)
}

fn admit_and_store(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    mut object: Object,
    ownership: Ownership,
) -> Result<Step, Box<Status>> {
    let request = &ctx.inbound.request;
    match request.subresource {
        Subresource::Status => {
            registry::keep_only_status(&mut object, old);
            copy_system_fields(&mut object, old);
            admission::admit_subresource(&mut object, old, &mut ctx.admission_ctx())?;
            let unsigned = registry::certificate_signing_request::unsigned_for(&request.user, old);
            registry::validate_status_update(
                &object,
                unsigned.as_ref().unwrap_or(old),
                ctx.warnings,
            )?;

            let verb = if request.verb == Verb::Patch { "patch status" } else { "update status" };
            store(ctx, entry, old, object, Change::new(verb, ownership))
        }
        Subresource::Finalize => {
            let mut result = old.clone();
            if let (Object::Namespace(result), Object::Namespace(sent)) = (&mut result, &object) {
                Arc::make_mut(result).spec.clone_from(&sent.spec);
            }
            store(ctx, entry, old, result, Change::new("finalize", ownership))
        }
        Subresource::Approval => {
            let (
                Object::CertificateSigningRequest(sent),
                Object::CertificateSigningRequest(before),
            ) = (&object, old)
            else {
                return Err(ctx.not_found());
            };
            let object =
                registry::certificate_signing_request::update_approval(sent, before, ctx.now)?
                    .into();
            admission::validate_approval(before, &ctx.admission_ctx())?;
            store(ctx, entry, old, object, Change::new("decide", ownership))
        }
        Subresource::EphemeralContainers => {
            let object = registry::pod_subresources::with_ephemeral_containers(&object, old)?;
            ctx.warnings.extend(unread::for_request(request, &object, Some(old)));
            admission::validate(&object, Some(old), &mut ctx.admission_ctx())?;
            store(ctx, entry, old, object, Change::new("add ephemeral containers", ownership))
        }
        Subresource::Resize => {
            ctx.warnings.extend(unread::for_resize(&object, old));
            let object = registry::pod_subresources::resized(&object, old)?;
            admission::validate(&object, Some(old), &mut ctx.admission_ctx())?;
            admission::validate_resize(&object, old, &mut ctx.admission_ctx())?;

            let charges = quota_charges(&object, old, ctx)?;
            store(ctx, entry, old, object, Change { action: "resize".into(), charges, ownership })
        }
        _ => {
            registry::apply_feature_gates(&mut object, Some(old), ctx.gates);
            registry::prepare_for_update(&mut object, old);
            custom_resources::accept_names(&mut object, ctx.store, ctx.now);
            admission::mutate(&mut object, Some(old), &mut ctx.admission_ctx())?;
            ctx.check_escalation(&object, Some(old))?;
            registry::validate_update(&object, old, ctx.warnings)?;
            ctx.warnings.extend(registry::warnings::for_object(&object, Some(old)));
            ctx.warnings.extend(unread::for_request(request, &object, Some(old)));
            admission::validate(&object, Some(old), &mut ctx.admission_ctx())?;

            let charges = quota_charges(&object, old, ctx)?;
            let action = match (request.verb, request.kind) {
                (Verb::Patch, _) => Action::Plain("patch"),
                (_, Kind::Lease) => CauseDetail::LeaseRenewed.into(),
                _ => Action::Plain("update"),
            };
            store(ctx, entry, old, object, Change { action, charges, ownership })
        }
    }
}

fn quota_charges(
    object: &Object,
    old: &Object,
    ctx: &mut WriteCtx<'_>,
) -> Result<Vec<resource_quota::Charge>, Box<Status>> {
    resource_quota::charges(object, Some(old), &ctx.admission_ctx())
        .map_err(|reason| Box::new(Status::forbidden(object.kind(), object.name(), &reason)))
}

/// The bookkeeping that accompanies an update.
pub(super) struct Change {
    /// For the causal trace.
    pub(super) action: Action,
    /// Quota charges that must commit first.
    pub(super) charges: Vec<resource_quota::Charge>,
    /// The field ownership after the update.
    pub(super) ownership: Ownership,
}

impl Change {
    /// A change without quota charges.
    pub(super) fn new(action: impl Into<Action>, ownership: Ownership) -> Self {
        Self { action: action.into(), charges: Vec::new(), ownership }
    }
}

/// The last step of an update: a no-op, a put, or the removal of a terminating object that is no
/// longer held.
pub(super) fn store(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    mut object: Object,
    change: Change,
) -> Result<Step, Box<Status>> {
    let Change { action, charges, mut ownership } = change;
    let allocations = match (&mut object, old) {
        (Object::Service(service), Object::Service(old)) => {
            // Upstream allocates before it computes warnings, so a failed allocation has none.
            let range = ctx.authorizer.options.node_ports;
            allocation::allocate(
                Arc::make_mut(service),
                Some(old),
                range,
                ctx.store,
                ctx.random,
                ctx.now,
            )
            .inspect_err(|_| ctx.warnings.clear())?
        }
        _ => AllocationChanges::default(),
    };

    // The update may have removed the last finalizer.
    if delete::is_removable(&object) {
        return Ok(delete::remove(ctx, entry, object, action));
    }

    // An update that changes nothing is not written, so it makes no revision and no event.
    if registry::same_content(&object, old)
        && !ownership.differs(entry.value.ownership(), old)
        && !ctx.encryption.is_stale(&entry.value)
    {
        return Ok(Payload::Object(ctx.for_response(old.clone(), entry.value.ownership())).into());
    }
    if ctx.is_dry_run() {
        return Ok(Payload::Object(ctx.for_response(object, &ownership)).into());
    }

    ctx.converter().convert_for_storage(&mut object)?;
    ownership.deduplicate(&object);
    ctx.interner.intern_metadata(&mut object);
    let cause = ctx.record_cause(action, &object, Some(entry), &|| describe_change(old, &object));

    let etcd_key = Arc::clone(&entry.key);
    let lease = if object.kind() == Kind::Event { ctx.lease } else { None };
    let is_body = matches!(&ctx.inbound.request.body, Body::Object(sent) if sent.same(&object));
    let value = Stored::with_ownership(Record::Object(object), cause, ownership);
    let mut txn = Txn::update(etcd_key.clone(), entry.mod_revision, value.clone(), lease);
    allocations.add_to(&mut txn, &value);
    let body = is_body.then_some(TakenBody { value, revision: Some(entry.mod_revision) });
    Ok(Write {
        txn,
        key: etcd_key,
        has_generated_name: false,
        body,
        reply: Reply::Written,
        charges,
    }
    .into())
}

/// The object's name and namespace must match the request's.
pub(super) fn check_names(object: &mut Object, ctx: &WriteCtx<'_>) -> Result<(), Box<Status>> {
    let request = &ctx.inbound.request;
    let name = object.name();
    if name.is_empty() && request.verb == Verb::Update {
        let message = format!(
            "the name of the object ({} based on URL) was undeterminable: name must be provided",
            request.name
        );
        return Err(Box::new(Status::bad_request(message)));
    }

    if name.is_empty() {
        object.meta_mut().name = Some(request.name.to_string());
    } else if *name != *request.name {
        let message = format!(
            "the name of the object ({name}) does not match the name on the URL ({})",
            request.name
        );
        return Err(Box::new(Status::bad_request(message)));
    }

    if request.kind.is_namespaced() {
        if object.namespace().is_empty() {
            object.meta_mut().namespace = Some(request.namespace.to_string());
        } else if *object.namespace() != *request.namespace {
            let message = "the namespace of the provided object does not match the namespace sent \
                on the request";
            return Err(Box::new(Status::bad_request(message)));
        }
    }
    Ok(())
}

/// Optimistic concurrency: a resourceVersion in the object must be the current one.
fn check_revision(object: &Object, old: &Object, verb: Verb) -> Result<(), Box<Status>> {
    let given = object.meta().resource_version.as_deref().unwrap_or_default();
    if given.is_empty() || given == "0" {
        // Most kinds may be replaced blindly.
        if registry::update_needs_revision(object) {
            let mut errors = crate::field_errors::Errors::default();
            errors.invalid("metadata.resourceVersion", 0, "must be specified for an update");
            return Err(Box::new(errors.into_status(object.kind(), object.name())));
        }
    } else if Some(given) != old.meta().resource_version.as_deref() {
        return Err(Box::new(Status::modified(&old.key())));
    }

    let mut errors = crate::field_errors::Errors::default();
    let meta = object.meta();
    let before = old.meta();
    if !meta.uid().is_empty() && meta.uid() != before.uid() {
        if verb != Verb::Patch {
            return Err(uid_precondition(object, old));
        }
        // A patch has no preconditions, so this is a validation error.
        errors.invalid("metadata.uid", meta.uid(), "field is immutable");
    }
    // Only a delete request may set `deletionTimestamp`.
    if let (Some(time), None) = (&meta.deletion_timestamp, &before.deletion_timestamp) {
        errors.invalid("metadata.deletionTimestamp", serde_json::json!(time), "field is immutable");
    }

    if errors.is_empty() {
        Ok(())
    } else {
        Err(Box::new(errors.into_status(object.kind(), object.name())))
    }
}

fn uid_precondition(object: &Object, old: &Object) -> Box<Status> {
    let key = old.key();
    let reason = format!(
        "StorageError: invalid object, Code: 4, Key: {}, ResourceVersion: 0, AdditionalErrorMsg: \
         Precondition failed: UID in precondition: {}, UID in object meta: {}",
        storage_key::for_object(key.kind, &key.namespace, &key.name),
        object.uid(),
        old.uid()
    );
    Box::new(Status::conflict(key.kind, &key.name, &reason))
}

/// Copies the server-set metadata from `old`. Source: `rest.BeforeUpdate`.
fn copy_system_fields(object: &mut Object, old: &Object) {
    let from = old.meta();
    let meta = object.meta();
    let has_them = (&meta.creation_timestamp, &meta.uid, &meta.resource_version, meta.generation)
        == (&from.creation_timestamp, &from.uid, &from.resource_version, from.generation)
        && (&meta.deletion_timestamp, meta.deletion_grace_period_seconds)
            == (&from.deletion_timestamp, from.deletion_grace_period_seconds);
    // `meta_mut` copies a shared object.
    if has_them && meta.managed_fields.is_none() && meta.self_link.is_none() {
        return;
    }

    let meta = object.meta_mut();
    meta.creation_timestamp.clone_from(&from.creation_timestamp);
    meta.uid.clone_from(&from.uid);
    meta.deletion_timestamp.clone_from(&from.deletion_timestamp);
    meta.deletion_grace_period_seconds = from.deletion_grace_period_seconds;
    meta.resource_version.clone_from(&from.resource_version);
    meta.generation = from.generation;
    meta.managed_fields = None;
    meta.self_link = None;
}

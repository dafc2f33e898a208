//! The `delete` verb, with grace periods and finalizers. Evictions use it too.
//!
//! Source: `apiserver/pkg/registry/rest/delete.go`, `registry/generic/registry/store.go`,
//! `pkg/registry/core/pod/strategy.go`.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_etcd::{Compare, Condition, KeyRange, KeyValue, Op, Txn};
use podlab_model::apiextensions::{CustomResourceDefinition, CustomResourceDefinitionCondition};
use podlab_model::core::PodCondition;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Meta, Object, ObjectKey, Pod, time};

use super::binding::{created_status, set_condition};
use super::cause_detail::{Action, CauseDetail};
use super::update::{self, Change};
use super::{CurrentEntry, Reply, Step, Write, WriteCtx, object_of};
use crate::allocation::AllocationChanges;
use crate::request::{Body, DeleteOptions, Payload, Propagation, Request, Subresource};
use crate::status::{Details, Reason, Status, group_kind};
use crate::stored::{Record, Stored};
use crate::{admission, storage_key};

const ORPHAN_FINALIZER: &str = "orphan";
const FOREGROUND_FINALIZER: &str = "foregroundDeletion";
const CRD_CLEANUP_FINALIZER: &str = "customresourcecleanup.apiextensions.k8s.io";

/// Removes an object, or marks it as terminating if it has a grace period or finalizers.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let options = options_of(&ctx.inbound.request);
    attempt_with(ctx, current, &options)
}

pub(super) fn options_of(request: &Request) -> DeleteOptions {
    match &request.body {
        Body::Delete(options) => options.clone(),
        _ => DeleteOptions::default(),
    }
}

/// Like [`attempt`], with other options than those of the request.
pub(super) fn attempt_with(
    ctx: &mut WriteCtx<'_>,
    current: &CurrentEntry,
    options: &DeleteOptions,
) -> Result<Step, Box<Status>> {
    admission::admit_delete(&mut ctx.admission_ctx())?;
    let (Some(entry), Some(old)) = (current.as_deref(), object_of(current)) else {
        return Err(ctx.not_found());
    };
    check_preconditions(&old, options)?;
    admission::validate_delete(&old, &mut ctx.admission_ctx())?;

    let is_eviction = ctx.inbound.request.subresource == Subresource::Eviction;
    let action =
        Action::from(if is_eviction { CauseDetail::Evicted } else { CauseDetail::Deleted });

    let mut object = old.clone();
    if let Object::CustomResourceDefinition(definition) = &mut object {
        add_cleanup_finalizer(Arc::make_mut(definition), ctx);
    }
    let propagation = options.propagation.or_else(|| default_propagation(&old, ctx));
    set_propagation(object.meta_mut(), propagation);
    if is_eviction && let Object::Pod(pod) = &mut object {
        set_disruption_condition(Arc::make_mut(pod), ctx);
    }

    let grace = grace_period_seconds(&object, options);
    if grace <= 0 && !has_finalizers(&object) {
        // The response shows the Pod with its `deletionTimestamp`.
        if matches!(object, Object::Pod(_)) {
            mark_terminating(&mut object, 0, ctx);
        }
        return Ok(remove(ctx, entry, object, action));
    }

    mark_terminating(&mut object, grace, ctx);
    if old.is_terminating() && object == old {
        // The object is already terminating and nothing changed: return it without a write.
        let waiting = Payload::Object(ctx.for_response(old.clone(), entry.value.ownership()));
        return Ok(if is_eviction { created_status() } else { waiting }.into());
    }

    let ownership = ctx.ownership_after_untracked_update(entry, &old, &object);
    let step = update::store(ctx, entry, &old, object, Change::new(action, ownership))?;
    Ok(if is_eviction { step.with_reply(Reply::Fixed(Box::new(created_status()))) } else { step })
}

/// Custom resources are deleted before their definition. Source:
/// `registry/customresourcedefinition/etcd.go`, `Delete`.
fn add_cleanup_finalizer(definition: &mut CustomResourceDefinition, ctx: &WriteCtx<'_>) {
    let meta = &mut definition.metadata;
    if meta.is_terminating() {
        return;
    }
    if !meta.has_finalizer(CRD_CLEANUP_FINALIZER) {
        meta.finalizers.get_or_insert_default().push(CRD_CLEANUP_FINALIZER.to_owned());
    }

    let conditions = definition.status.get_or_insert_default().conditions.get_or_insert_default();
    conditions.push(CustomResourceDefinitionCondition {
        type_: "Terminating".into(),
        status: "True".into(),
        reason: Some("InstanceDeletionPending".into()),
        message: Some(
            "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"
                .into(),
        ),
        last_transition_time: Some(time::time(ctx.now)),
        ..CustomResourceDefinitionCondition::default()
    });
}

/// Whether an object that is being deleted has nothing left to wait for.
pub(super) fn is_removable(object: &Object) -> bool {
    let meta = object.common();
    if !meta.is_terminating() || has_finalizers(object) {
        return false;
    }

    // The kubelet completes a Pod's deletion by deleting it again with a grace period of 0.
    !matches!(object, Object::Pod(_)) || meta.deletion_grace_period_seconds == Some(0)
}

/// A Namespace has a second list of finalizers, in its spec.
fn has_finalizers(object: &Object) -> bool {
    let in_spec = match object {
        Object::Namespace(namespace) => {
            namespace.spec.as_ref().and_then(|spec| spec.finalizers.as_ref())
        }
        _ => None,
    };
    object.common().finalizers.iter().chain(in_spec).any(|finalizers| !finalizers.is_empty())
}

/// Builds the transaction that removes an object from etcd.
pub(super) fn remove(
    ctx: &mut WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    object: Object,
    action: Action,
) -> Step {
    let payload = deletion_response(ctx, entry, &object);
    if ctx.is_dry_run() {
        return payload.into();
    }

    let key = object.key();
    let cause = ctx.record_cause(action, &object, Some(entry), &String::new);
    let etcd_key = storage_key::for_object(key.kind, &key.namespace, &key.name);
    let allocations = match &object {
        Object::Service(service) => AllocationChanges::released_by(service),
        _ => AllocationChanges::default(),
    };

    // A deleted key has no value that could carry the cause to the watches, so another key does.
    let deletion_record = Stored::new(Record::Deletion(key.clone()), cause);
    let put_record =
        Op::Put { key: storage_key::LAST_DELETION.into(), value: deletion_record, lease: None };
    let removed = Op::Delete(KeyRange::Key(etcd_key.clone()));
    let txn = Txn {
        compare: vec![Compare {
            key: etcd_key.clone(),
            condition: Condition::ModRevision(entry.mod_revision),
        }],
        success: [removed, put_record].into_iter().chain(allocations.ops(cause)).collect(),
        failure: vec![Op::Range { range: KeyRange::Key(etcd_key.clone()), limit: None }],
    };

    let reply = Reply::Fixed(Box::new(payload));
    Write { txn, key: etcd_key, has_generated_name: false, body: None, reply, charges: Vec::new() }
        .into()
}

/// The deleted object for Pods and a few other kinds; otherwise a `Success` Status.
fn deletion_response(ctx: &WriteCtx<'_>, entry: &KeyValue<Stored>, object: &Object) -> Payload {
    // Strategies with `ReturnDeletedObject`, and an update that removed the last finalizer.
    let returns_object = matches!(
        object,
        Object::Pod(_)
            | Object::Service(_)
            | Object::PersistentVolumeClaim(_)
            | Object::PersistentVolume(_)
            | Object::ResourceQuota(_)
            | Object::ServiceAccount(_)
    );

    let is_delete = matches!(ctx.inbound.request.body, Body::Delete(_) | Body::None);
    if ctx.inbound.request.subresource == Subresource::Eviction {
        created_status()
    } else if returns_object || !is_delete {
        Payload::Object(ctx.for_response(object.clone(), entry.value.ownership()))
    } else {
        Payload::Status(success(object))
    }
}

fn success(object: &Object) -> Status {
    let info = object.kind().info();
    let details = Details {
        name: object.name().to_owned(),
        group: info.group.to_owned(),
        kind: info.plural.to_owned(),
        uid: object.uid().to_owned(),
        ..Details::default()
    };
    Status { details: Some(Box::new(details)), ..Status::new(200, Reason::Unknown, "") }
}

fn check_preconditions(old: &Object, options: &DeleteOptions) -> Result<(), Box<Status>> {
    let key = old.key();
    if let Some(uid) = options.uid.as_deref().filter(|uid| *uid != old.uid()) {
        let reason = format!(
            "the UID in the precondition ({uid}) does not match the UID in record ({}). The object \
             might have been deleted and then recreated",
            old.uid()
        );
        return Err(precondition_failed(&key, &reason));
    }

    if let Some(revision) = options.resource_version.filter(|revision| *revision != old.revision())
    {
        let reason = format!(
            "the ResourceVersion in the precondition ({revision}) does not match the \
             ResourceVersion in record ({}). The object might have been modified",
            old.revision()
        );
        return Err(precondition_failed(&key, &reason));
    }

    Ok(())
}

/// Unlike other conflicts, the message names the kind rather than the resource. Source:
/// `rest.BeforeDelete`.
fn precondition_failed(key: &ObjectKey, reason: &str) -> Box<Status> {
    let kind = group_kind(key.kind);
    let message = format!("Operation cannot be fulfilled on {kind} \"{}\": {reason}", key.name);
    Box::new(Status { message, ..Status::conflict(key.kind, &key.name, reason) })
}

/// Kinds that predate the garbage collector orphan their dependents by default.
/// Source: `DefaultGarbageCollectionPolicy` of the strategies,
/// `pkg/registry/batch/job/storage/storage.go`.
fn default_propagation(old: &Object, ctx: &mut WriteCtx<'_>) -> Option<Propagation> {
    if !matches!(old, Object::Job(_) | Object::ReplicationController(_)) {
        return None;
    }
    if matches!(old, Object::Job(_)) {
        let warning = "child pods are preserved by default when jobs are deleted; set \
            propagationPolicy=Background to remove them or set propagationPolicy=Orphan to \
            suppress this warning";
        ctx.warnings.push(warning.into());
    }
    let has_policy = old.has_finalizer(ORPHAN_FINALIZER) || old.has_finalizer(FOREGROUND_FINALIZER);
    (!has_policy).then_some(Propagation::Orphan)
}

/// Encodes the propagation policy as a finalizer for the garbage collector.
fn set_propagation(meta: &mut ObjectMeta, propagation: Option<Propagation>) {
    let Some(propagation) = propagation else { return };
    let wanted = match propagation {
        Propagation::Background => None,
        Propagation::Foreground => Some(FOREGROUND_FINALIZER),
        Propagation::Orphan => Some(ORPHAN_FINALIZER),
    };

    if let Some(finalizers) = &mut meta.finalizers {
        finalizers.retain(|one| one != ORPHAN_FINALIZER && one != FOREGROUND_FINALIZER);
    }
    if let Some(wanted) = wanted {
        meta.finalizers.get_or_insert_default().push(wanted.into());
    }
    if meta.finalizers.as_ref().is_some_and(Vec::is_empty) {
        meta.finalizers = None;
    }
}

/// 0 for all kinds but Pods. Source: `podStrategy.CheckGracefulDelete`.
fn grace_period_seconds(object: &Object, options: &DeleteOptions) -> i64 {
    let Object::Pod(pod) = object else { return 0 };
    let requested =
        options.grace_period_seconds.or(pod.spec.termination_grace_period_seconds).unwrap_or(30);
    // A negative period becomes 1 s, so that the deletion still goes through the kubelet.
    let requested = if requested < 0 { 1 } else { requested };

    match (pod.metadata.common().deletion_grace_period_seconds, options.grace_period_seconds) {
        // A later deletion changes the grace period only by asking for a shorter one.
        (Some(before), None) => before,
        (Some(before), Some(_)) => requested.min(before),
        // No container runs, so there is nothing to wait for.
        _ if pod.node_name().is_empty() || pod.is_terminal() => 0,
        _ => requested,
    }
}

/// Sets `deletionTimestamp` and the grace period; the first deletion also increments the
/// generation.
fn mark_terminating(object: &mut Object, grace: i64, ctx: &WriteCtx<'_>) {
    if let Object::Namespace(namespace) = object
        && !namespace.metadata.is_terminating()
    {
        Arc::make_mut(namespace).status.get_or_insert_default().phase = Some("Terminating".into());
    }

    let meta = object.meta_mut();
    let shortens = meta.deletion_grace_period_seconds.is_some_and(|before| grace < before);
    if meta.deletion_timestamp.is_some() && !shortens {
        return;
    }

    // The new generation tells controllers to look at the object again.
    if meta.deletion_timestamp.is_none()
        && let Some(generation) = meta.generation.filter(|generation| *generation > 0)
    {
        meta.generation = Some(generation + 1);
    }

    let mut ends_at = ctx.now + duration(grace);
    let mut grace = grace;
    if let (Some(before), Some(seconds)) =
        (&meta.deletion_timestamp, meta.deletion_grace_period_seconds)
    {
        // The period counts from the first deletion. If it has already elapsed, it ends now and a
        // non-zero period becomes 1 s.
        let shortened =
            time::sim_time(before.0).saturating_sub(duration(seconds)) + duration(grace);
        ends_at = shortened.max(ctx.now);
        if shortened < ctx.now && grace != 0 {
            grace = 1;
        }
    }

    meta.deletion_timestamp = Some(time::time(ends_at));
    meta.deletion_grace_period_seconds = Some(grace);
    if let Object::Namespace(namespace) = object {
        // Upstream's Namespace storage sets no grace period. Source:
        // `pkg/registry/core/namespace/storage/storage.go`.
        Arc::make_mut(namespace).metadata.deletion_grace_period_seconds = None;
    }
}

/// A negative period counts as 0.
fn duration(seconds: i64) -> SimDuration {
    SimDuration::from_secs(u64::try_from(seconds).unwrap_or(0))
}

/// Source: `pkg/registry/core/pod/storage/eviction.go`.
fn set_disruption_condition(pod: &mut Pod, ctx: &WriteCtx<'_>) {
    let condition = PodCondition {
        type_: "DisruptionTarget".into(),
        status: "True".into(),
        reason: Some("EvictionByEvictionAPI".into()),
        message: Some("Eviction API: evicting".into()),
        last_transition_time: Some(time::time(ctx.now)),
        observed_generation: pod.metadata.common().generation,
        ..PodCondition::default()
    };
    set_condition(pod.status_mut(), condition);
}

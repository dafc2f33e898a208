//! The `create` verb. Source: `apiserver/pkg/endpoints/handlers/create.go`,
//! `registry/rest/create.go`, `registry/generic/registry/store.go`.

use std::sync::Arc;

use podlab_etcd::Txn;
use podlab_model::flowcontrol::PriorityLevelConfiguration;
use podlab_model::pod_event::{PodEvent, StoredPodEvent};
use podlab_model::{Kind, Meta, Object};

use super::cause_verb::CauseVerb;
use super::{Reply, Step, TakenBody, Write, WriteCtx};
use crate::admission;
use crate::admission::cache::{AdmissionCache, AdmittedPod};
use crate::admission::lookup;
use crate::admission::resource_quota::{self, Charge};
use crate::allocation::{self, AllocationChanges};
use crate::flow_control::dangling;
use crate::managed_fields::Ownership;
use crate::pack_queue::KEYS_MIN;
use crate::registry::warnings::unread;
use crate::request::{Body, Payload, Request};
use crate::status::Status;
use crate::stored::{Record, Stored};
use crate::{custom_resources, decode, registry, storage_key};

/// The allocations and quota charges that an admitted object needs.
#[derive(Default)]
struct Reservations {
    allocations: AllocationChanges,
    charges: Vec<Charge>,
}

/// Runs a new object through every stage before etcd.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>) -> Result<Step, Box<Status>> {
    if let Some(step) = create_pod_event(ctx) {
        return Ok(step);
    }

    let owned_body = ctx.owned_body.take();
    let is_owned = owned_body.is_some();
    let mut object = match owned_body {
        Some(object) => object,
        None => decode::object(&ctx.inbound.request, ctx.warnings)?,
    };
    match prepare(&mut object, ctx) {
        Ok((ownership, reservations)) => build_txn(object, is_owned, ownership, reservations, ctx),
        Err(status) => {
            // The request needs its body back, because a rejection may be retried on the live
            // state.
            ctx.owned_body = is_owned.then_some(object);
            Err(status)
        }
    }
}

/// In a large cluster, stores an Event about a Pod as its recorder sent it. `None` unless it is
/// known to pass admission and validation unchanged.
fn create_pod_event(ctx: &mut WriteCtx<'_>) -> Option<Step> {
    let request = &ctx.inbound.request;
    let Body::PodEvent(event) = &request.body else { return None };
    let is_admitted = ctx.admission_cache.as_ref()?.is_active(&request.namespace);
    if !is_admitted
        || ctx.store.key_count() < KEYS_MIN
        || !registry::event::is_valid(&request.name, event)
    {
        return None;
    }

    let mut event = PodEvent::clone(event);
    ctx.interner.intern_event_text(&mut event.report.text.joined);
    let event = StoredPodEvent { event, uid: ctx.random.uuid_bytes(), created_at: ctx.now };
    let ownership = ctx.interner.event_ownership(ctx.writer());

    let cause = ctx.record_cause_of(
        CauseVerb::Create.as_str().into(),
        &|| request.key(),
        None,
        &String::new,
    );
    let key = storage_key::for_object(Kind::Event, &request.namespace, &request.name);
    let txn = Txn::create(key.clone(), Stored::of_event(event, cause, ownership), ctx.lease);
    Some(
        Write {
            txn,
            key,
            has_generated_name: false,
            body: None,
            reply: Reply::Written,
            charges: Vec::new(),
        }
        .into(),
    )
}

/// Creates the object that server-side apply produced.
pub(super) fn from_apply(
    mut object: Object,
    ownership: Ownership,
    ctx: &mut WriteCtx<'_>,
) -> Result<Step, Box<Status>> {
    check_names(&mut object, ctx)?;
    let reservations = admit(&mut object, ctx)?;
    build_txn(object, false, ownership, reservations, ctx)
}

/// Checks names, applies defaults, records field ownership and runs `admit`.
fn prepare(
    object: &mut Object,
    ctx: &mut WriteCtx<'_>,
) -> Result<(Ownership, Reservations), Box<Status>> {
    check_names(object, ctx)?;

    let request = &ctx.inbound.request;
    // A controller sends the same Pod many times. While nothing that admission reads has changed,
    // the result is the same too.
    let mut submitted = None;
    if let (Object::Pod(pod), Some(cache)) = (&mut *object, &mut ctx.admission_cache)
        && AdmissionCache::may_repeat(pod, request)
    {
        if let Some(ownership) = cache.admit_again(pod, request, ctx.now, ctx.random) {
            return Ok((ownership, Reservations::default()));
        }
        submitted = Some(Arc::clone(pod));
    }

    let is_unlabelled_job = object.kind() == Kind::Job
        && object.meta().labels.as_ref().is_none_or(|labels| labels.is_empty());
    registry::apply_defaults(object);
    let ownership = ctx.ownership_after_create(object);
    // Upstream, such a Job and its template share one map of labels. Here it gets a new copy once
    // the template has the generated ones. Source: `SetDefaults_Job`.
    if is_unlabelled_job {
        object.meta_mut().labels = None;
    }
    let reservations = admit(object, ctx)?;

    // A repeat would skip the charge and the warnings, so such a Pod is not cached.
    if let (Some(submitted), Object::Pod(pod), Some(cache)) =
        (submitted, object, &mut ctx.admission_cache)
        && reservations.charges.is_empty()
        && ctx.warnings.is_empty()
    {
        let user = Arc::clone(&request.user);
        let admitted = Arc::clone(pod);
        cache.insert(AdmittedPod { user, submitted, admitted, ownership: ownership.clone() });
    }

    Ok((ownership, reservations))
}

/// Runs admission, validation, allocation and the quota check.
fn admit(object: &mut Object, ctx: &mut WriteCtx<'_>) -> Result<Reservations, Box<Status>> {
    // What is no revision at all is ignored.
    let revision = object.resource_version().and_then(|text| text.parse::<u64>().ok());
    admission::mutate(object, None, &mut ctx.admission_ctx())?;
    ctx.check_escalation(object, None)?;

    match installed_uid(object, &ctx.inbound.request) {
        Some(uid) => registry::fill_with_uid(object.meta_mut(), ctx.now, uid),
        None => registry::fill_for_create(object.meta_mut(), ctx.now, ctx.random),
    }
    registry::apply_feature_gates(object, None, ctx.gates);
    registry::prepare_for_create(object, ctx.now);
    custom_resources::accept_names(object, ctx.store, ctx.now);
    if let Object::CertificateSigningRequest(request) = object {
        registry::certificate_signing_request::set_requester(
            Arc::make_mut(request),
            &ctx.inbound.request.user,
        );
    }
    if let Object::FlowSchema(schema) = object {
        let level = lookup::<PriorityLevelConfiguration>(ctx.store, "", dangling::level_of(schema));
        dangling::update(Arc::make_mut(schema), level.is_some(), ctx.now);
    }

    registry::validate(object, ctx.store)?;
    ctx.warnings.extend(registry::warnings::for_object(object, None));
    ctx.warnings.extend(unread::for_request(&ctx.inbound.request, object, None));
    admission::validate(object, None, &mut ctx.admission_ctx())?;

    // Upstream it is the storage that refuses this, so every other objection comes first.
    if revision.is_some_and(|revision| revision != 0) {
        let message = "resourceVersion should not be set on objects to be created";
        return Err(Box::new(Status::bad_request(message)));
    }

    if let Object::Pod(pod) = object {
        Arc::make_mut(pod).spec = ctx.interner.intern_stored_spec(pod);
    }
    ctx.interner.intern_metadata(object);

    let allocations = match object {
        Object::Service(service) => {
            let range = ctx.authorizer.options.node_ports;
            allocation::allocate(
                Arc::make_mut(service),
                None,
                range,
                ctx.store,
                ctx.random,
                ctx.now,
            )?
        }
        _ => AllocationChanges::default(),
    };
    // The quota comes last, so that nothing is charged for what another stage rejects.
    let charges = resource_quota::charges(object, None, &ctx.admission_ctx())
        .map_err(|reason| Box::new(Status::forbidden(object.kind(), object.name(), &reason)))?;
    Ok(Reservations { allocations, charges })
}

/// An object that the server's own hooks install may bring its UID. It then takes no random draw, so
/// the names that are generated later do not depend on how many such objects a cluster has.
fn installed_uid(object: &Object, request: &Request) -> Option<String> {
    let is_hook = &*request.user.name == "system:apiserver" && &*request.agent == "kube-apiserver";
    (is_hook && !object.uid().is_empty()).then(|| object.uid().to_owned())
}

fn build_txn(
    mut object: Object,
    is_body: bool,
    ownership: Ownership,
    reservations: Reservations,
    ctx: &mut WriteCtx<'_>,
) -> Result<Step, Box<Status>> {
    let Reservations { allocations, charges } = reservations;
    if ctx.is_dry_run() {
        // Without a transaction, etcd cannot report that the name is taken.
        let key = storage_key::for_object(object.kind(), object.namespace(), object.name());
        if ctx.store.get(&key).is_some() {
            return Err(Box::new(Status::already_exists(object.kind(), object.name())));
        }
        return Ok(Payload::Object(ctx.for_response(object, &ownership)).into());
    }

    ctx.converter().convert_for_storage(&mut object)?;
    let has_generated_name =
        object.common().generate_name.as_ref().is_some_and(|prefix| !prefix.is_empty());

    let cause = ctx.record_cause(CauseVerb::Create.as_str().into(), &object, None, &String::new);
    let key = storage_key::for_object(object.kind(), object.namespace(), object.name());
    let lease = if object.kind() == Kind::Event { ctx.lease } else { None };
    let value = Stored::with_ownership(Record::Object(object), cause, ownership);
    let mut txn = Txn::create(key.clone(), value.clone(), lease);
    allocations.add_to(&mut txn, &value);

    let body = is_body.then_some(TakenBody { value, revision: None });
    Ok(Write { txn, key, has_generated_name, body, reply: Reply::Written, charges }.into())
}

/// Fills in the name and namespace from the request, and rejects a different namespace.
/// Source: `EnsureObjectNamespaceMatchesRequestNamespace`.
fn check_names(object: &mut Object, ctx: &WriteCtx<'_>) -> Result<(), Box<Status>> {
    let request = &ctx.inbound.request;
    if request.kind.is_namespaced() {
        let given = object.namespace();
        if given.is_empty() {
            object.meta_mut().namespace = Some(request.namespace.to_string());
        } else if *given != *request.namespace {
            let message = "the namespace of the provided object does not match the namespace sent \
                on the request";
            return Err(Box::new(Status::bad_request(message)));
        }
    } else if object.meta().namespace.is_some() {
        object.meta_mut().namespace = None;
    }

    if object.name().is_empty()
        && object.common().generate_name.is_none()
        && !request.name.is_empty()
    {
        object.meta_mut().name = Some(request.name.to_string());
    }
    Ok(())
}

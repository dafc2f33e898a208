//! The write path: attempt the write, charge quotas, store, and retry if the object changed
//! concurrently.

use std::sync::Arc;

use podlab_engine::{Seed, SimDuration};
use podlab_etcd::{EtcdError, OpResponse, RequestId, Store, Txn, TxnResponse};
use podlab_model::{Kind, Meta, Object};

use super::pending::{Pending, Stage};
use super::timers::Timer;
use super::{ApiServer, etcd_status};
use crate::admission::webhook::calls::Calls;
use crate::effect::{Ctx, Effect, Inbound};
use crate::request::{Body, Caller, Payload, Subresource, Verb};
use crate::status::{Reason, Status};
use crate::stored::Stored;
use crate::verbs::{self, CurrentEntry, Reply, Step, Write, WriteCtx};
use crate::{admission, conversion, quota_writes, registry, storage_key};

/// Retries of a Pod while the `default` ServiceAccount is missing. Source: `getServiceAccount`.
const ACCOUNT_TRIES: u32 = 10;
const ACCOUNT_WAIT: SimDuration = SimDuration::from_millis(100);
/// How often a generated name is tried. Source: `maxNameGenerationCreateAttempts`.
const NAME_TRIES: u32 = 8;

impl ApiServer {
    /// Handles the result of [`Effect::Propose`]. The transaction's events must already have been
    /// passed to `on_applied`.
    pub fn on_txn_result(
        &mut self,
        id: RequestId,
        result: Result<TxnResponse<Stored>, EtcdError>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(mut pending) = self.take_pending(id) else { return };
        match (std::mem::replace(&mut pending.stage, Stage::Recheck), result) {
            (_, Err(error)) => self.reject(&pending, etcd_status(error), ctx),
            (Stage::Store(write), Ok(response)) if response.succeeded => {
                self.on_write_committed(pending, *write, &response, ctx)
            }
            (Stage::Store(write), Ok(response)) => {
                self.on_write_conflict(pending, &write, &response, ctx)
            }
            (Stage::ChargeQuota(mut write), Ok(response)) if response.succeeded => {
                write.charges.remove(0);
                self.propose_next(pending, write, ctx);
            }
            // The quota changed concurrently: retry on its live state.
            (Stage::ChargeQuota(write), Ok(response)) => {
                self.charge_quota(pending, write, live_entry(&response), ctx)
            }
            _ => {}
        }

        self.finish_collection_deletions(ctx);
    }

    /// The first attempt, on the cached state.
    pub(super) fn start_write(&mut self, mut pending: Box<Pending>, ctx: &mut Ctx<'_>) {
        if self.needs_namespace(&pending, ctx) {
            return self.provision_namespace(pending, ctx);
        }

        let request = &pending.inbound.request;
        // An Event is written with a lease, so that etcd deletes it after an hour.
        if request.kind == Kind::Event
            && request.verb != Verb::Delete
            && !self.try_use_event_lease(ctx)
        {
            pending.stage = Stage::AwaitEventLease;
            self.suspend(pending);
            return;
        }

        let cached = cached_entry(&pending.inbound, ctx);
        self.attempt_write(pending, &cached, false, ctx);
    }

    /// A further attempt, after a linearizable read.
    pub(super) fn recheck(&mut self, pending: Box<Pending>, ctx: &mut Ctx<'_>) {
        let live = cached_entry(&pending.inbound, ctx);
        self.attempt_write(pending, &live, true, ctx);
    }

    pub(super) fn attempt_write(
        &mut self,
        mut pending: Box<Pending>,
        current: &CurrentEntry,
        is_live: bool,
        ctx: &mut Ctx<'_>,
    ) {
        pending.attempts += 1;
        pending.warnings.clear();
        pending.is_new = current.is_none();

        // Upstream's finalizer of a definition deletes the objects directly in the storage.
        let is_cleanup = pending.collection.is_some()
            && &*pending.inbound.request.user.name == "system:apiserver";
        let has_dynamic_admission = !is_cleanup && self.has_dynamic_admission(ctx);
        let may_call_webhooks =
            has_dynamic_admission || conversion::has_webhook(pending.inbound.request.kind);
        // After a webhook's answer the attempt runs again, and must draw the same values.
        if may_call_webhooks && pending.random.is_none() {
            pending.random = Some(Seed(self.random.bits()).stream("request"));
        }
        let mut request_random = pending.random.clone();
        let owned_body = take_body(&mut pending, may_call_webhooks);
        let annotations =
            self.auditor.as_mut().and_then(|auditor| auditor.annotations(&pending.inbound));
        // The store is ahead of the cache while the server learns of several changes in a row.
        let may_use_cache =
            !has_dynamic_admission && annotations.is_none() && self.applied == ctx.store.revision();
        let mut write_ctx = WriteCtx {
            now: ctx.now,
            store: ctx.store,
            inbound: &pending.inbound,
            random: request_random.as_mut().unwrap_or(&mut self.random),
            warnings: &mut pending.warnings,
            owned_body,
            trace: ctx.trace,
            cause: &mut pending.cause,
            lease: self.event_lease.as_ref().map(|lease| lease.id),
            interner: &mut self.interner,
            gates: self.gates,
            tainted_nodes: self.tainted_nodes,
            authorizer: &self.authorizer,
            tokens: &self.tokens,
            encryption: &self.encryption,
            annotations,
            has_dynamic_admission,
            calls: &mut pending.calls,
            admission_cache: may_use_cache.then_some(&mut self.admission_cache),
            preview: None,
        };

        let step = run_verb(&mut write_ctx, current);
        if let Some(object) = write_ctx.owned_body.take() {
            pending.inbound.request.body = Body::Object(object);
        }

        // The attempt stopped at a webhook, so its result is only a placeholder.
        if !pending.calls.queued.is_empty() {
            return self.call_webhooks(pending, is_live, ctx);
        }

        match step {
            Ok(Step::Write(write)) => match self.limits.check(&write, current, ctx.store) {
                Ok(()) => self.propose_next(pending, write, ctx),
                Err(status) => self.reject(&pending, status, ctx),
            },
            Ok(Step::Respond(payload)) if is_live || pending.inbound.request.options.dry_run => {
                self.respond_converted(pending, Ok(payload), ctx);
            }
            Err(status) if is_live || is_final(&pending, &status) => {
                self.reject_or_retry_later(pending, status, ctx)
            }
            // A no-op or a rejection may be due to a stale cache.
            _ => self.wait_for_read(pending, Stage::Recheck, ctx),
        }
    }

    /// Retries later if the namespace's `default` ServiceAccount is missing; otherwise rejects.
    fn reject_or_retry_later(
        &mut self,
        mut pending: Box<Pending>,
        status: Box<Status>,
        ctx: &mut Ctx<'_>,
    ) {
        // In a new namespace a Pod can be faster than the controller that creates the account.
        if pending.account_retries < ACCOUNT_TRIES
            && admission::is_default_missing(&pending.inbound.request, &status)
        {
            pending.account_retries += 1;
            pending.stage = Stage::Backoff;
            let wait = self.random.jitter(ACCOUNT_WAIT, 100);
            let id = self.suspend(pending);
            self.timers.insert((ctx.now + wait, Timer::Retry(id)));
            return;
        }
        self.reject(&pending, status, ctx);
    }

    /// Proposes the next thing that has to be written: a charge to a quota, or the object.
    fn propose_next(&mut self, mut pending: Box<Pending>, write: Box<Write>, ctx: &mut Ctx<'_>) {
        // Quotas are charged first, so that two requests cannot both take the last of one.
        if let Some(charge) = write.charges.first() {
            let key = storage_key::for_object(
                Kind::ResourceQuota,
                &pending.inbound.request.namespace,
                &charge.quota,
            );
            let quota = ctx.store.get(&key).cloned();
            self.charge_quota(pending, write, quota, ctx);
            return;
        }

        let mut write = write;
        let mut txn = std::mem::replace(&mut write.txn, Txn::unconditional(Vec::new()));
        self.encryption.encrypt(&mut txn);
        if write.body.is_some() {
            pending.inbound.request.body = Body::None;
        }

        pending.stage = Stage::Store(write);
        let request = self.suspend(pending);
        ctx.effects.push(Effect::Propose { request, txn });
    }

    /// Proposes the write's first remaining quota charge.
    fn charge_quota(
        &mut self,
        mut pending: Box<Pending>,
        mut write: Box<Write>,
        quota: CurrentEntry,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(charge) = write.charges.first() else {
            return self.propose_next(pending, write, ctx);
        };

        match quota_writes::charge_txn(quota.as_deref(), charge, pending.cause.unwrap_or_default())
        {
            // The quota has been deleted.
            Ok(None) => {
                write.charges.remove(0);
                self.propose_next(pending, write, ctx);
            }
            Ok(Some(mut txn)) => {
                self.encryption.encrypt(&mut txn);
                pending.stage = Stage::ChargeQuota(write);
                let request = self.suspend(pending);
                ctx.effects.push(Effect::Propose { request, txn });
            }
            Err(reason) => {
                let request = &pending.inbound.request;
                let status = Status::forbidden(request.kind, write.name(), &reason);
                self.reject(&pending, Box::new(status), ctx);
            }
        }
    }

    /// The transaction's comparison failed: retry on the live state, or report AlreadyExists.
    fn on_write_conflict(
        &mut self,
        mut pending: Box<Pending>,
        write: &Write,
        response: &TxnResponse<Stored>,
        ctx: &mut Ctx<'_>,
    ) {
        let live = live_entry(response);
        restore_body(&mut pending, write);
        let request = &pending.inbound.request;

        // Another attempt on the live state helps, unless this is a create whose key is taken.
        if !is_creation(&pending.inbound) || live.is_none() {
            return self.attempt_write(pending, &live, true, ctx);
        }

        if write.has_generated_name && pending.attempts < NAME_TRIES {
            // A new name needs new webhook calls.
            pending.random = None;
            pending.calls = Calls::default();
            return self.attempt_write(pending, &None, true, ctx);
        }

        let mut status = Status::already_exists(request.kind, write.name());
        if write.has_generated_name {
            status
                .message
                .push_str(", the server was not able to generate a unique name for the object");
        }
        if live.as_deref().and_then(Stored::read).is_some_and(|object| object.is_terminating()) {
            status.message.insert_str(0, "object is being deleted: ");
        }
        self.reject(&pending, Box::new(status), ctx);
    }

    fn on_write_committed(
        &mut self,
        pending: Box<Pending>,
        write: Write,
        response: &TxnResponse<Stored>,
        ctx: &mut Ctx<'_>,
    ) {
        if pending.inbound.caller == Caller::NOBODY && !self.is_audited(&pending.inbound) {
            return;
        }

        let managed_fields = pending.inbound.request.options.managed_fields;
        let written = response.responses.iter().find_map(|one| match one {
            OpResponse::Put { written, .. } if written.key == write.key => {
                Stored::read_for_response(written, managed_fields)
            }
            _ => None,
        });

        let payload = match (write.reply, written) {
            (Reply::Fixed(payload), _) => *payload,
            (Reply::Scale, Some(object)) => {
                verbs::scale::from_object(&object).map_or(Payload::Object(object), Payload::Scale)
            }
            (_, Some(object)) => Payload::Object(object),
            (_, None) => Payload::Status(Status::new(200, Reason::Unknown, "")),
        };
        self.respond_converted(pending, Ok(payload), ctx);
    }
}

pub(super) fn run_verb(
    write_ctx: &mut WriteCtx<'_>,
    current: &CurrentEntry,
) -> Result<Step, Box<Status>> {
    let current = &write_ctx.in_requested_version(current)?;
    let request = &write_ctx.inbound.request;
    match (request.verb, request.subresource) {
        (_, part) if part.is_upgraded() => verbs::proxy::attempt(write_ctx),
        (Verb::Create, Subresource::Token) => verbs::token::attempt(write_ctx),
        (Verb::Create, Subresource::Binding) => verbs::binding::attempt(write_ctx, current),
        (Verb::Create, Subresource::Eviction) => verbs::eviction::attempt(write_ctx, current),
        (verb, subresource) if verbs::scale::is_write(verb, subresource) => {
            verbs::scale::attempt(write_ctx, current)
        }
        (Verb::Create, _) => verbs::create::attempt(write_ctx),
        (Verb::Patch, _) => verbs::patch::attempt(write_ctx, current),
        (Verb::Delete, _) => verbs::delete::attempt(write_ctx, current),
        _ => verbs::update::attempt(write_ctx, current),
    }
}

/// Moves the typed object out of a create request, so that it can be modified without a copy. It
/// stays if webhooks or policies may need it, or if a retry could not use the modified object.
fn take_body(pending: &mut Pending, may_call_webhooks: bool) -> Option<Object> {
    let can_take = !may_call_webhooks && is_creation(&pending.inbound);
    let request = &mut pending.inbound.request;
    let Body::Object(object) = &request.body else { return None };
    if !can_take || object.kind() != request.kind || registry::generates_selectors(object) {
        return None;
    }

    let object = object.clone();
    request.body = Body::None;
    Some(object)
}

/// Gives the request its object back for a retry, without a generated name.
fn restore_body(pending: &mut Pending, write: &Write) {
    let Some(body) = &write.body else { return };
    let mut object = body.value.copy().expect("a body is an object");
    object.meta_mut().resource_version = body.revision.map(|revision| revision.to_string());
    if write.has_generated_name && pending.inbound.request.name.is_empty() {
        object.meta_mut().name = None;
    }
    pending.inbound.request.body = Body::Object(object);
}

fn is_creation(inbound: &Inbound) -> bool {
    inbound.request.verb == Verb::Create && inbound.request.subresource == Subresource::None
}

pub(super) fn cached_entry(inbound: &Inbound, ctx: &Ctx<'_>) -> CurrentEntry {
    entry_in(ctx.store, inbound)
}

pub(super) fn entry_in(store: &Store<Stored>, inbound: &Inbound) -> CurrentEntry {
    let request = &inbound.request;
    if request.name.is_empty() || is_creation(inbound) {
        return None;
    }
    store.get(&storage_key::text(request.kind, &request.namespace, &request.name)).cloned()
}

/// The entry that a failed transaction read from the key.
fn live_entry(response: &TxnResponse<Stored>) -> CurrentEntry {
    response.responses.iter().find_map(|one| match one {
        OpResponse::Range(range) => range.kvs.first().map(Arc::clone),
        _ => None,
    })
}

/// Whether a rejection is independent of the cached state: a malformed request or an invalid new
/// object.
fn is_final(pending: &Pending, status: &Status) -> bool {
    let request = &pending.inbound.request;
    // Cluster IP and node port allocations may be stale.
    let is_service = request.kind == Kind::Service;
    matches!(status.code, 400 | 405 | 415)
        || (is_creation(&pending.inbound) && status.is(Reason::Invalid) && !is_service)
}

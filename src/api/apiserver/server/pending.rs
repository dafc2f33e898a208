//! In-flight requests and the stage at which each is waiting.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, Stream};
use podlab_etcd::{RequestId, Revision};
use podlab_model::Kind;

use super::ApiServer;
use super::conversions::Unconverted;
use super::delete_collection::CollectionId;
use super::timers::Timer;
use crate::admission::webhook::calls::{Call, Calls};
use crate::conversion;
use crate::deprecation;
use crate::effect::{Ctx, Effect, Inbound};
use crate::request::{CallId, Caller, Payload, Request, Response, User, Verb};
use crate::status::{Details, FieldCause, Reason, Status};
use crate::verbs::Write;

/// Source: `--request-timeout`.
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// How long a read waits for a revision that the server has not reached yet. Source:
/// `cacher.blockTimeout`.
const FRESHNESS_TIMEOUT: SimDuration = SimDuration::from_secs(3);

/// A request that has been accepted and not yet answered.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) inbound: Box<Inbound>,
    pub(super) stage: Stage,
    /// How often a write was attempted.
    pub(super) attempts: u32,
    /// How often it was retried while waiting for the `default` ServiceAccount.
    pub(super) account_retries: u32,
    /// How often it has waited for the namespace that is created for it.
    pub(super) namespace_waits: u32,
    pub(super) warnings: Vec<Arc<str>>,
    /// Whether its last attempt found nothing under its key.
    pub(super) is_new: bool,
    /// The cause recorded by the first attempt.
    pub(super) cause: Option<CauseId>,
    /// Webhook calls and their results.
    pub(super) calls: Calls,
    /// A per-request stream, so that a retry after webhook calls draws the same values.
    pub(super) random: Option<Stream>,
    /// The `deletecollection` request that this deletion belongs to.
    pub(super) collection: Option<CollectionId>,
    /// What waits for conversion webhooks, unless it is a write attempt.
    pub(super) unconverted: Option<Box<Unconverted>>,
    pub(super) deadline: SimTime,
}

/// What a request waits for.
#[derive(Clone, Debug)]
pub(super) enum Stage {
    /// A linearizable read; then it is answered from the store.
    Read,
    /// A linearizable read; then the write is attempted again on what etcd holds.
    Recheck,
    /// The store to reach the requested revision.
    AwaitRevision(Revision),
    /// The Event lease to be granted.
    AwaitEventLease,
    /// A retry timer, while the namespace or its `default` ServiceAccount is missing.
    Backoff,
    /// Webhook responses; each call is paired with its number.
    Webhooks {
        in_flight: Vec<(u32, Call)>,
        /// Whether the attempt used the live state rather than the cached one.
        is_live: bool,
    },
    /// The transaction for the write's first remaining quota charge.
    ChargeQuota(Box<Write>),
    /// The transaction that writes the object.
    Store(Box<Write>),
    /// The initial read of a starting server.
    Startup,
    /// The server's own request for an Event lease.
    GrantLease,
    Compaction,
}

impl Pending {
    pub(super) fn new(inbound: Box<Inbound>, now: SimTime) -> Box<Self> {
        let deadline = now + REQUEST_TIMEOUT;
        Box::new(Self {
            inbound,
            stage: Stage::Recheck,
            attempts: 0,
            account_retries: 0,
            namespace_waits: 0,
            warnings: Vec::new(),
            is_new: false,
            cause: None,
            calls: Calls::default(),
            random: None,
            collection: None,
            unconverted: None,
            deadline,
        })
    }

    /// A placeholder for an etcd request that the server makes for itself.
    pub(super) fn internal(stage: Stage) -> Box<Self> {
        let user = Arc::new(User::new("system:apiserver", &[User::MASTERS]));
        let agent: Arc<str> = "kube-apiserver".into();
        let request = Request::new(&user, &agent, Verb::Get, Kind::Namespace, "");
        let inbound = Inbound {
            caller: Caller::NOBODY,
            ticket: CallId(0),
            actor: agent,
            cause: CauseId::NONE,
            request,
        };
        let mut pending = Self::new(Box::new(inbound), SimTime::ZERO);
        pending.stage = stage;
        // No client waits for it, so it never times out.
        pending.deadline = SimTime::MAX;
        pending
    }
}

impl ApiServer {
    /// Holds a request until it is resumed or times out.
    pub(super) fn suspend(&mut self, pending: Box<Pending>) -> RequestId {
        self.next_request += 1;
        let id = RequestId(self.next_request);

        // A later deadline gets its timer at a tick, if the request is still waiting then.
        if pending.deadline < self.next_tick {
            self.timers.insert((pending.deadline, Timer::RequestTimeout(id)));
        }
        if matches!(pending.stage, Stage::AwaitRevision(_)) {
            self.awaiting_revision.insert(id);
        }

        self.pending.push(id.0, pending);
        id
    }

    /// Registers an etcd request that the server makes for itself.
    pub(super) fn suspend_internal(&mut self, stage: Stage) -> RequestId {
        self.suspend(Pending::internal(stage))
    }

    /// Ends the wait of a request; `None` if it has ended already, as after a timeout.
    pub(super) fn take_pending(&mut self, id: RequestId) -> Option<Box<Pending>> {
        let pending = self.pending.remove(id.0)?;
        // The condition is that of `suspend`: only such a request has a timer.
        if pending.deadline < self.next_tick {
            self.timers.remove(&(pending.deadline, Timer::RequestTimeout(id)));
        }
        if matches!(pending.stage, Stage::AwaitRevision(_)) {
            self.awaiting_revision.remove(&id);
        }

        Some(pending)
    }

    /// Takes all requests whose stage fits `predicate`.
    pub(super) fn take_pending_where(
        &mut self,
        predicate: impl Fn(&Stage) -> bool,
    ) -> VecDeque<Box<Pending>> {
        let ids: Vec<_> = self
            .pending
            .iter()
            .filter(|(_, one)| predicate(&one.stage))
            .map(|(id, _)| RequestId(id))
            .collect();
        ids.into_iter().filter_map(|id| self.take_pending(id)).collect()
    }

    /// Waits for a linearizable read.
    pub(super) fn wait_for_read(
        &mut self,
        mut pending: Box<Pending>,
        stage: Stage,
        ctx: &mut Ctx<'_>,
    ) {
        pending.stage = stage;
        let request = self.suspend(pending);
        ctx.effects.push(Effect::ReadIndex { request });
    }

    /// Waits until this server's store has reached `wanted`, for at most `FRESHNESS_TIMEOUT`.
    pub(super) fn wait_for_revision(
        &mut self,
        mut pending: Box<Pending>,
        wanted: Revision,
        ctx: &Ctx<'_>,
    ) {
        pending.stage = Stage::AwaitRevision(wanted);
        pending.deadline = ctx.now + FRESHNESS_TIMEOUT;
        self.suspend(pending);
    }

    pub(super) fn time_out(&mut self, id: RequestId, ctx: &mut Ctx<'_>) {
        let Some(pending) = self.take_pending(id) else { return };
        let status = match pending.stage {
            Stage::AwaitRevision(wanted) => revision_too_large(wanted, ctx.store.revision()),
            _ => Status::new(
                504,
                Reason::Timeout,
                "Timeout: request did not complete within the allotted timeout",
            ),
        };
        self.reject(&pending, Box::new(status), ctx);
    }

    /// Resumes the reads and watches that waited for `revision` or an earlier one.
    pub(super) fn resume_revision_waiters(&mut self, revision: Revision, ctx: &mut Ctx<'_>) {
        // Usually nothing waits, and the pending requests need not be searched.
        if self.awaiting_revision.is_empty() {
            return;
        }
        let reached = self.take_pending_where(
            |stage| matches!(stage, Stage::AwaitRevision(wanted) if *wanted <= revision),
        );
        for pending in reached {
            self.on_revision_reached(pending, ctx);
        }
    }

    pub(super) fn respond(
        &mut self,
        mut pending: Box<Pending>,
        payload: Result<Payload, Box<Status>>,
        ctx: &mut Ctx<'_>,
    ) {
        let Inbound { caller, ticket: call_id, ref request, .. } = *pending.inbound;
        // An update or a patch that created its object says so, which HTTP turns into 201.
        let is_new = pending.is_new
            && matches!(request.verb, Verb::Update | Verb::Patch)
            && matches!(payload, Ok(Payload::Object(_)));
        let outcome = payload.as_ref().map_err(Box::as_ref);
        self.audit_response(&pending.inbound, outcome, is_new, ctx.now);
        self.count_response(request, outcome, is_new);

        if caller != Caller::NOBODY {
            let kind = request.kind;
            let outcome = payload.map(|mut payload| {
                for object in payload.objects_mut() {
                    conversion::relabel(object, kind);
                }

                let deprecated = deprecation::warning(kind, ctx.store);
                let mut warnings = std::mem::take(&mut pending.warnings);
                // The warning about a deprecated API comes before all others.
                warnings.splice(..0, deprecated);
                Response { payload, warnings, is_new }
            });
            ctx.effects.push(Effect::Respond { caller, call_id, outcome });
        }
    }

    pub(super) fn reject(&mut self, pending: &Pending, mut status: Box<Status>, ctx: &mut Ctx<'_>) {
        // A single deletion of a `deletecollection` has no caller; its error is that of the whole
        // request.
        if let Some(collection) = pending.collection {
            return self.fail_collection_deletion(collection, status);
        }

        self.audit_response(&pending.inbound, Err(&status), false, ctx.now);
        self.count_response(&pending.inbound.request, Err(&status), false);
        let deprecated = deprecation::warning(pending.inbound.request.kind, ctx.store);
        status.warnings = deprecated.into_iter().chain(pending.warnings.iter().cloned()).collect();
        let Inbound { caller, ticket: call_id, .. } = *pending.inbound;
        if caller != Caller::NOBODY {
            ctx.effects.push(Effect::Respond { caller, call_id, outcome: Err(status) });
        }
    }
}

/// Source: `storage.NewTooLargeResourceVersionError`.
fn revision_too_large(wanted: Revision, current: Revision) -> Status {
    let message = format!("Timeout: Too large resource version: {wanted}, current: {current}");
    let mut status = Status::new(504, Reason::Timeout, message);
    let cause = FieldCause {
        reason: "ResourceVersionTooLarge".into(),
        message: "Too large resource version".into(),
        field: String::new(),
    };
    let details =
        Details { causes: vec![cause], retry_after_seconds: Some(1), ..Details::default() };
    status.details = Some(Box::new(details));
    status
}

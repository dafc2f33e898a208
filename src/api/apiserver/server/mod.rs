//! The server's state machine: runs requests through the pipeline, waits for etcd, responds, and
//! notifies watches.
//!
//! A write is first attempted on the cached state. If it is rejected, or etcd reports that the
//! object has changed, it is retried on the live state (upstream's `GuaranteedUpdate` with its
//! cached first try).
//!
//! Reading order: this file, `access`, `routes`, `pending`, `read`, `write`, `limits`,
//! `webhooks`, `conversions`, `delete_collection`, `event_lease`, `namespace_provision`,
//! `auditing`, `decryption`, `metrics`, `timers`, `preview`.

mod access;
mod auditing;
mod conversions;
mod decryption;
mod delete_collection;
mod event_lease;
mod limits;
mod metrics;
mod namespace_provision;
mod pending;
mod preview;
mod read;
mod routes;
mod timers;
mod webhooks;
mod write;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_engine::{SequenceMap, SimTime, SortedSet, Stream};
use podlab_etcd::{AdminResponse, EtcdError, Event, RequestId, Revision};
use podlab_model::feature_gates::FeatureGates;

use super::admission::cache::{self, AdmissionCache};
use super::admission::{self, TaintedNodes};
use super::aggregation;
use super::audit::Auditor;
use super::authentication::{Tokens, tokens};
use super::authorization::Authorizer;
use super::custom_resources;
use super::effect::{Ctx, Effect, Inbound};
use super::encryption::Encryption;
use super::flow_control::{self, FlowControl};
use super::metrics::{RequestCounts, RequestLabels};
use super::options::ServerOptions;
use super::pack_queue::PackQueue;
use super::pod_interner::PodInterner;
use super::request::{CallId, Caller, Payload, Subresource, Verb};
use super::status::{Reason, Status};
use super::stored::Stored;
use super::verbs;
use super::verbs::review::ReviewCtx;
use super::watch::Watches;

use delete_collection::CollectionDeletion;
use event_lease::EventLease;
use limits::StoreLimits;
use pending::{Pending, Stage};
use timers::Timer;

pub use super::verbs::cause_detail::CauseDetail;
pub use super::verbs::cause_verb::CauseVerb;

/// One kube-apiserver.
#[derive(Clone, Debug)]
pub struct ApiServer {
    name: Arc<str>,
    random: Stream,
    tokens: Tokens,
    authorizer: Authorizer,
    flow_control: FlowControl,
    running: bool,
    /// Whether the cache has been filled since the start.
    ready: bool,
    /// The last revision sent to watches. A restarted etcd member replays its log, so revisions can
    /// repeat.
    applied: Revision,
    /// By [`RequestId`].
    pending: SequenceMap<Box<Pending>>,
    /// The pending requests in `Stage::AwaitRevision`.
    awaiting_revision: SortedSet<RequestId>,
    next_request: u64,
    /// `deletecollection` requests in progress.
    collections: Vec<CollectionDeletion>,
    next_collection: u64,
    watches: Watches,
    evaluated_objects: u64,
    request_counts: RequestCounts,
    timers: SortedSet<(SimTime, Timer)>,
    /// The next [`Timer::Bookmarks`]. Later deadlines of requests get their timers then: few
    /// requests last so long.
    next_tick: SimTime,
    event_lease: Option<EventLease>,
    /// The store's revision at the compactor's last tick.
    next_compaction_revision: Option<Revision>,
    admission_cache: AdmissionCache,
    interner: PodInterner,
    pack_queue: PackQueue,
    limits: StoreLimits,
    gates: FeatureGates,
    tainted_nodes: TaintedNodes,
    /// Whether any admission webhook or policy exists; `None` after invalidation.
    dynamic_admission_cache: Option<bool>,
    auditor: Option<Auditor>,
    encryption: Encryption,
    /// When the encryption configuration is read again, if it is reloaded.
    next_reload: SimTime,
}

impl ApiServer {
    /// A server that has not been started.
    #[must_use]
    pub fn new(name: impl Into<Arc<str>>, random: Stream) -> Self {
        Self {
            name: name.into(),
            random,
            tokens: Tokens::default(),
            authorizer: Authorizer::new(ServerOptions::default()),
            flow_control: FlowControl::default(),
            running: false,
            ready: false,
            applied: Revision::NONE,
            pending: SequenceMap::default(),
            awaiting_revision: SortedSet::new(),
            next_request: 0,
            collections: Vec::new(),
            next_collection: 0,
            watches: Watches::default(),
            evaluated_objects: 0,
            request_counts: RequestCounts::default(),
            timers: SortedSet::new(),
            next_tick: SimTime::ZERO,
            event_lease: None,
            next_compaction_revision: None,
            admission_cache: AdmissionCache::default(),
            interner: PodInterner::default(),
            pack_queue: PackQueue::default(),
            limits: StoreLimits::default(),
            gates: FeatureGates::default(),
            tainted_nodes: TaintedNodes::All,
            dynamic_admission_cache: None,
            auditor: None,
            encryption: Encryption::default(),
            next_reload: SimTime::ZERO,
        }
    }

    /// Sets the flags for the next start.
    pub fn configure(&mut self, options: ServerOptions) {
        self.authorizer = Authorizer::new(options);
    }

    #[must_use]
    pub fn options(&self) -> &ServerOptions {
        &self.authorizer.options
    }

    #[must_use]
    pub fn flow_control(&self) -> &FlowControl {
        &self.flow_control
    }

    /// In a fast start a Node that registers as Ready gets no taint, which its controller would
    /// remove at once.
    pub fn set_fast_start(&mut self, is_on: bool) {
        self.tainted_nodes = if is_on { TaintedNodes::NotReady } else { TaintedNodes::All };
    }

    /// `--feature-gates`.
    #[must_use]
    pub fn with_feature_gates(mut self, gates: FeatureGates) -> Self {
        self.gates = gates;
        self
    }

    /// `--service-account-signing-key-file`; all servers of a cluster share the key.
    #[must_use]
    pub fn with_signing_key(mut self, key: podlab_model::jwt::Key) -> Self {
        self.tokens = Tokens::new(key);
        self
    }

    #[must_use]
    pub fn name(&self) -> &Arc<str> {
        &self.name
    }

    #[must_use]
    pub(crate) fn is_running(&self) -> bool {
        self.running
    }

    /// Whether it has filled its cache since it started.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.running && self.ready
    }

    #[must_use]
    #[cfg(test)]
    pub(crate) fn watch_count(&self) -> usize {
        self.watches.len()
    }

    /// How many requests wait for etcd.
    #[must_use]
    #[cfg(test)]
    pub(crate) fn pending_count(&self) -> usize {
        self.pending.len()
    }

    /// Starts the process: it fills its cache first.
    pub fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.running = true;
        self.ready = false;
        self.applied = ctx.store.revision();
        self.authorizer.reset(ctx.store);
        self.dynamic_admission_cache = None;
        self.admission_cache = AdmissionCache::default();
        self.flow_control = FlowControl::new(self.options().limits);
        self.request_counts = RequestCounts::default();
        self.auditor = Auditor::new(&self.authorizer.options, &self.name, ctx.now);
        self.watches.keep_closed(self.is_auditing());
        self.encryption = Encryption::new(Arc::clone(&self.options().encryption.config), ctx.store);
        self.next_reload = ctx.now + decryption::RELOAD_PERIOD;
        self.start_timers(ctx);
    }

    /// Stops the process: every connection breaks.
    pub fn stop(&mut self, ctx: &mut Ctx<'_>) {
        self.running = false;
        self.ready = false;
        self.pending.clear();
        self.flow_control = FlowControl::default();
        self.collections.clear();
        self.awaiting_revision.clear();
        self.timers.clear();
        self.event_lease = None;
        self.next_compaction_revision = None;
        self.watches.close_all(ctx.effects);
    }

    pub fn handle(&mut self, inbound: impl Into<Box<Inbound>>, ctx: &mut Ctx<'_>) {
        self.handle_from(inbound.into(), Ipv4Addr::LOCALHOST.into(), ctx);
    }

    /// Like [`Self::handle`], with the client's address for the audit log.
    pub fn handle_from(&mut self, mut inbound: Box<Inbound>, source: IpAddr, ctx: &mut Ctx<'_>) {
        if self.running && self.is_auditing() {
            self.audit_request(&mut inbound, source, ctx);
        }

        if self.running && self.options().webhook.is_some() {
            self.ask_authorization_webhook(Pending::new(inbound, ctx.now), ctx);
        } else {
            self.run_stage(Self::dispatch, inbound, ctx);
        }
    }

    /// Responds with the error if the stage fails.
    fn run_stage(
        &mut self,
        stage: impl FnOnce(&mut Self, Box<Inbound>, &mut Ctx<'_>) -> Result<(), Box<Status>>,
        inbound: Box<Inbound>,
        ctx: &mut Ctx<'_>,
    ) {
        let caller = inbound.caller;
        let call_id = inbound.ticket;
        let audited = self.is_audited(&inbound).then(|| inbound.clone());
        let labels = RequestLabels::of(&inbound.request);
        let result = stage(self, inbound, ctx);
        if let Err(status) = &result {
            self.count_refusal(labels, status);
        }
        if let (Some(inbound), Err(status)) = (audited, &result) {
            self.audit_response(&inbound, Err(status), false, ctx.now);
        }

        // Nobody waits for the answer to a one-way request, such as an Event.
        if let Err(status) = result
            && caller != Caller::NOBODY
        {
            ctx.effects.push(Effect::Respond { caller, call_id, outcome: Err(status) });
        }
    }

    /// Closes a caller's watches. Its pending requests still run to completion.
    pub fn disconnect(&mut self, caller: Caller) {
        self.watches.disconnect(caller);
    }

    /// A caller closes one of its watches.
    pub fn cancel(&mut self, caller: Caller, call_id: CallId) {
        self.watches.close(caller, call_id);
    }

    /// Handles the result of [`Effect::ReadIndex`].
    pub fn on_read_ready(
        &mut self,
        id: RequestId,
        result: Result<Revision, EtcdError>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(pending) = self.take_pending(id) else { return };
        match (pending.stage.clone(), result) {
            (Stage::Startup, result) => self.ready |= result.is_ok(),
            // The etcd client repeats such a read. Source: `client/v3/retry.go`.
            // A server that is still starting would not have taken the request.
            (stage, Err(EtcdError::LeaderChanged)) if self.ready => {
                self.wait_for_read(pending, stage, ctx)
            }
            (_, Err(error)) => self.reject(&pending, etcd_status(error), ctx),
            (Stage::Recheck, Ok(_)) => self.recheck(pending, ctx),
            (_, Ok(_)) => self.serve_read(pending, ctx),
        }
        self.finish_collection_deletions(ctx);
    }

    /// Handles the result of [`Effect::GrantLease`] or [`Effect::Compact`].
    pub fn on_etcd_response(
        &mut self,
        id: RequestId,
        result: Result<AdminResponse, EtcdError>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(pending) = self.take_pending(id) else { return };
        if matches!(pending.stage, Stage::GrantLease) {
            self.on_lease_granted(result.err(), ctx);
        }
        // A compaction fails when another server was first; there is nothing to do then.
    }

    /// The server's etcd member has applied a revision.
    pub fn on_applied(&mut self, revision: Revision, events: &[Event<Stored>], ctx: &mut Ctx<'_>) {
        if !self.running || revision <= self.applied {
            return;
        }

        self.applied = revision;
        self.authorizer.on_applied(events);
        self.encryption.on_applied(events);

        // Nearly all writes are of kinds that neither admission nor flow control reads.
        for event in events.iter().filter(|event| !cache::is_frequent_key(&event.key)) {
            self.admission_cache = AdmissionCache::default();
            if flow_control::is_configuration_key(&event.key) {
                self.flow_control.invalidate();
            }
            if admission::is_webhook_or_policy_key(&event.key) {
                self.dynamic_admission_cache = None;
            }
        }

        self.watches.fan_out(events, ctx.effects);
        self.pack_queue.on_applied(events, ctx.store, ctx.now);
        self.convert_watch_events(ctx);
        self.resume_revision_waiters(revision, ctx);
    }

    /// The store was replaced by a snapshot: all watches are closed, and clients resume from their
    /// last revision.
    pub fn on_snapshot(&mut self, ctx: &mut Ctx<'_>) {
        self.watches.close_all(ctx.effects);
        self.dynamic_admission_cache = None;
        self.admission_cache = AdmissionCache::default();
        self.authorizer.reset(ctx.store);
        self.encryption = Encryption::new(Arc::clone(self.encryption.config()), ctx.store);
        self.applied = ctx.store.revision();
        self.flow_control.invalidate();
        self.resume_revision_waiters(self.applied, ctx);
    }

    /// etcd has cancelled the server's watches, so the server closes those of its callers.
    pub fn on_watches_cancelled(&mut self, ctx: &mut Ctx<'_>) {
        self.watches.close_all(ctx.effects);
    }

    /// Handles a kind that is never stored, such as SubjectAccessReview or TokenReview.
    fn handle_review(&mut self, inbound: Box<Inbound>, ctx: &mut Ctx<'_>) {
        let mut pending = Pending::new(inbound, ctx.now);
        let review_ctx = ReviewCtx {
            request: &pending.inbound.request,
            authorizer: &self.authorizer,
            on_action: &|_| (),
            tokens: &self.tokens,
            store: ctx.store,
            now: ctx.now,
        };
        let payload = verbs::review::handle(&review_ctx, &mut pending.warnings);
        self.respond(pending, payload, ctx);
    }

    /// Authenticates and authorises a request, then passes it to flow control.
    fn dispatch(
        &mut self,
        mut inbound: Box<Inbound>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), Box<Status>> {
        if !self.running {
            return Err(Box::new(Status::no_connection("connection refused")));
        }

        let is_impersonated = inbound.request.impersonate.is_some();
        self.authenticate_and_impersonate(&mut inbound.request, &|_| (), ctx)?;
        custom_resources::resolve_kind(&mut inbound.request, ctx.store)?;
        self.audit_authorization(&inbound, is_impersonated, ctx);
        self.authorizer.authorize_request(&inbound.request, ctx.store)?;
        self.authorize_connection(&inbound.request, ctx.store)?;
        match self.flow_control.admit(inbound, ctx.store, ctx.now)? {
            Some(inbound) => self.route(inbound, ctx),
            None => Ok(()),
        }
    }

    fn route(&mut self, mut inbound: Box<Inbound>, ctx: &mut Ctx<'_>) -> Result<(), Box<Status>> {
        if let Some(backend) = aggregation::route(&inbound.request, ctx.store)? {
            self.respond(Pending::new(inbound, ctx.now), Ok(backend), ctx);
            return Ok(());
        }

        routes::check_served(&inbound)?;

        // The namespace of a request for a cluster-scoped kind is ignored.
        let request = &mut inbound.request;
        if !request.kind.is_namespaced() && !request.namespace.is_empty() {
            request.namespace = Arc::default();
        }

        self.check_flags(request, ctx.store)?;

        let verb = request.verb;
        let subresource = request.subresource;
        match (verb, subresource) {
            _ if !request.kind.is_stored() => {
                self.handle_review(inbound, ctx);
                Ok(())
            }
            // Only the write path can wait for webhooks, but it costs a read from etcd.
            (Verb::Create, Subresource::Token) if !admission::has_rule_for(request, ctx.store) => {
                let wanted = tokens::decode_request(request)?;
                let token =
                    self.tokens.issue(request, wanted, ctx.store, ctx.now, &mut self.random)?;
                self.respond(
                    Pending::new(inbound, ctx.now),
                    Ok(Payload::Token(Box::new(token))),
                    ctx,
                );
                Ok(())
            }
            (Verb::Watch, _) => self.watch(inbound, ctx),

            // A connection stores nothing, but webhooks may deny it, and only the write path can
            // wait for them.
            (_, part) if part.is_upgraded() && self.has_dynamic_admission(ctx) => {
                self.start_write(Pending::new(inbound, ctx.now), ctx);
                Ok(())
            }
            (Verb::Get | Verb::List, _) => self.read(Pending::new(inbound, ctx.now), ctx),
            (_, part) if part.is_stream() => self.read(Pending::new(inbound, ctx.now), ctx),
            (Verb::DeleteCollection, _) => {
                self.delete_collection(Pending::new(inbound, ctx.now), ctx)
            }
            _ => {
                self.start_write(Pending::new(inbound, ctx.now), ctx);
                Ok(())
            }
        }
    }
}

/// An error of etcd, passed on unchanged.
fn etcd_status(error: EtcdError) -> Box<Status> {
    Box::new(Status::new(500, Reason::Unknown, error.to_string()))
}

/// 429 while the cache is not filled yet.
fn initializing() -> Box<Status> {
    Box::new(Status::retry_soon("storage is (re)initializing"))
}

#[cfg(test)]
mod tests;

//! A synchronous API server with its own store, for tests of other crates.

use std::sync::Arc;

use podlab_engine::{CauseId, Seed, SimTime, Trace};
use podlab_etcd::{AdminResponse, Event, RequestId, Revision, Store};
use podlab_model::{Kind, Object};

use super::bootstrap::bootstrap_objects;
use super::effect::{Ctx, Effect, Inbound, WebhookCall, WebhookCallResult};
use super::options::ServerOptions;
use super::request::{Body, CallId, Caller, Outcome, Request, User, Verb, WatchEvent};
use super::server::ApiServer;
use super::status::Status;
use super::stored::Stored;

/// An API server on a single-member etcd with no latency.
#[derive(Clone, Debug)]
pub struct Standalone {
    server: ApiServer,
    store: Store<Stored>,
    trace: Trace,
    now: SimTime,
    next_call_id: u64,
    webhook: Option<fn(&WebhookCall) -> WebhookCallResult>,
    outcomes: Vec<(CallId, Outcome)>,
    watch_events: Vec<(CallId, Vec<WatchEvent>)>,
    closed_watches: Vec<(CallId, Option<Box<Status>>)>,
}

const CALLER: Caller = Caller(1);

impl Standalone {
    /// A server with the bootstrap objects and the ServiceAccount `default/default`.
    #[must_use]
    pub fn new(now: SimTime) -> Self {
        let mut standalone = Self {
            server: ApiServer::new("standalone", Seed(1).stream("standalone apiserver")),
            store: Store::new(),
            trace: Trace::default(),
            now,
            next_call_id: 0,
            webhook: None,
            outcomes: Vec::new(),
            watch_events: Vec::new(),
            closed_watches: Vec::new(),
        };

        standalone.drive(|server, ctx| server.start(ctx));
        for object in bootstrap_objects(&[]) {
            standalone.create(object);
        }
        standalone.add_account("default");
        standalone
    }

    pub fn restart(&mut self, options: ServerOptions) {
        self.drive(ApiServer::stop);
        self.server.configure(options);
        self.drive(ApiServer::start);
    }

    /// Lets a function answer all webhook calls, which otherwise time out.
    pub fn set_webhook(&mut self, webhook: fn(&WebhookCall) -> WebhookCallResult) {
        self.webhook = Some(webhook);
    }

    /// Creates the `default` ServiceAccount in a namespace, as the controller would.
    pub(crate) fn add_account(&mut self, namespace: &str) {
        let mut account = podlab_model::core::ServiceAccount::default();
        account.metadata.name = Some("default".into());
        account.metadata.namespace = Some(namespace.into());
        self.create(account);
    }

    /// Sends a request as the administrator's kubectl and returns its outcome.
    pub fn call(&mut self, request: Request) -> Outcome {
        self.call_as("kubectl", request).1
    }

    /// Sends a request as `actor`; also returns the call ID, which identifies the events of a
    /// watch.
    pub fn call_as(&mut self, actor: &str, request: Request) -> (CallId, Outcome) {
        self.next_call_id += 1;
        let call_id = CallId(self.next_call_id);
        let inbound = Inbound {
            caller: CALLER,
            ticket: call_id,
            actor: actor.into(),
            cause: CauseId::NONE,
            request,
        };

        self.drive(|server, ctx| server.handle(inbound, ctx));
        // Advance the clock for delayed requests, such as a Pod waiting for its ServiceAccount.
        while !self.outcomes.iter().any(|(answered, _)| *answered == call_id) {
            let Some(at) = self.server.next_wake() else { break };
            self.advance(at);
        }

        let index = self.outcomes.iter().position(|(answered, _)| *answered == call_id);
        let outcome = index.map(|index| self.outcomes.remove(index).1);
        (call_id, outcome.unwrap_or_else(|| Err(Box::new(Status::no_connection("no answer")))))
    }

    /// Builds a request from the cluster administrator.
    #[must_use]
    pub fn request(verb: Verb, kind: Kind, namespace: &str, name: &str) -> Request {
        let user = Arc::new(User::new("kubernetes-admin", &[User::MASTERS]));
        Request::new(&user, &"kubectl".into(), verb, kind, namespace).named(name)
    }

    /// Creates an object through the full request pipeline.
    ///
    /// # Panics
    /// If the request is rejected.
    pub fn create(&mut self, object: impl Into<Object>) -> Object {
        let object = object.into();
        let request = Self::request(Verb::Create, object.kind(), object.namespace(), "")
            .body(Body::Object(object));
        let response = self.call(request).expect("a test creates what is allowed");
        response.object().cloned().expect("a creation answers with the object")
    }

    /// Reads an object directly from the store.
    #[must_use]
    pub fn get(&self, kind: Kind, namespace: &str, name: &str) -> Option<Object> {
        self.store
            .get(&super::storage_key::for_object(kind, namespace, name))
            .and_then(|entry| Stored::read(entry))
    }

    /// Watch events since the last call, by call ID.
    pub fn take_watched(&mut self) -> Vec<(CallId, Vec<WatchEvent>)> {
        std::mem::take(&mut self.watch_events)
    }

    /// Watches that the server has ended since the last call.
    pub fn take_closed(&mut self) -> Vec<(CallId, Option<Box<Status>>)> {
        std::mem::take(&mut self.closed_watches)
    }

    /// Advances the clock, firing the timers that fall due.
    pub fn advance(&mut self, to: SimTime) {
        while let Some(at) = self.server.next_wake().filter(|at| *at <= to) {
            self.now = self.now.max(at);
            self.drive(|server, ctx| server.wake(ctx));
        }
        self.now = self.now.max(to);
    }

    /// The lines of the audit log since the last call.
    #[cfg(test)]
    pub(crate) fn take_audit_lines(&mut self) -> String {
        self.server.take_audit_lines(self.now)
    }

    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    #[must_use]
    pub fn server(&self) -> &ApiServer {
        &self.server
    }

    #[must_use]
    pub fn store(&self) -> &Store<Stored> {
        &self.store
    }

    #[must_use]
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Calls the server and performs its effects until none is left.
    fn drive(&mut self, call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>)) {
        let mut effects = Vec::new();
        self.with_server(&mut effects, call);
        while !effects.is_empty() {
            for effect in std::mem::take(&mut effects) {
                self.perform_effect(effect, &mut effects);
            }
        }
    }

    fn with_server(
        &mut self,
        effects: &mut Vec<Effect>,
        call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>),
    ) {
        call(
            &mut self.server,
            &mut Ctx { now: self.now, store: &self.store, trace: &mut self.trace, effects },
        );
    }

    fn perform_effect(&mut self, effect: Effect, effects: &mut Vec<Effect>) {
        match effect {
            Effect::Propose { request, txn } => {
                let mut events: Vec<Event<Stored>> = Vec::new();
                let result = self.store.txn(&txn, &mut events);
                let revision = self.store.revision();
                // As with a real member, the change is applied before its proposer hears of it.
                if !events.is_empty() {
                    self.with_server(effects, |server, ctx| {
                        server.on_applied(revision, &events, ctx)
                    });
                }
                self.with_server(effects, |server, ctx| server.on_txn_result(request, result, ctx));
            }
            Effect::ReadIndex { request } => {
                let revision = self.store.revision();
                self.with_server(effects, |server, ctx| {
                    server.on_read_ready(request, Ok(revision), ctx)
                });
            }
            Effect::GrantLease { request, lease, ttl } => {
                let result =
                    self.store.grant(lease, ttl).map(|()| AdminResponse::Lease(lease, ttl));
                self.deliver_etcd_response(request, result, effects);
            }
            Effect::Compact { request, revision } => {
                let result =
                    self.store.compact(revision).map(|()| AdminResponse::Compacted(revision));
                self.deliver_etcd_response(request, result, effects);
            }
            Effect::CallWebhook(call) => {
                if let Some(webhook) = self.webhook {
                    self.with_server(effects, |server, ctx| {
                        server.on_webhook_result(call.request, call.number, webhook(&call), ctx)
                    });
                }
            }
            Effect::Respond { call_id, outcome, .. } => self.outcomes.push((call_id, outcome)),
            Effect::Watch { call_id, events, .. } => self.watch_events.push((call_id, events)),
            Effect::WatchClosed { call_id, status, .. } => {
                self.closed_watches.push((call_id, status))
            }
        }
    }

    fn deliver_etcd_response(
        &mut self,
        request: RequestId,
        result: Result<AdminResponse, podlab_etcd::EtcdError>,
        effects: &mut Vec<Effect>,
    ) {
        self.with_server(effects, |server, ctx| server.on_etcd_response(request, result, ctx));
    }

    #[must_use]
    pub fn revision(&self) -> Revision {
        self.store.revision()
    }
}

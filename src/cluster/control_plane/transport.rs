//! The transport between components and API servers: requests, responses, watch events, timeouts
//! and connection errors.

use std::sync::Arc;

use podlab_apiserver::{
    CallId, Caller, Effect as ServerEffect, Inbound, Outcome, Payload, Request, Status, Verb,
    WatchEvent,
};
use podlab_client::{Effect, Incoming, Timer};
use podlab_engine::{CauseId, SimDuration};
use podlab_model::metrics;
use podlab_network::service_table::ServiceName;

use super::ControlPlaneNodes;
use super::balancer::Balancer;
use super::open_requests::{OpenRequest, OpenRequests};
use crate::actor::{ActorId, Actors, Role};
use crate::index::{ControlPlaneIndex, IndexVec};
use crate::networking::fabric::Fabric;
use crate::pki::tls::Tls;
use crate::signal::Signal;
use crate::timeline::Timeline;

/// The client-side request timeout. Source: the kubelet's lease client uses 10 s; client-go's
/// leader election likewise (`RenewDeadline`).
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_secs(10);
/// When HTTP/2 notices that a watch's peer is gone: a ping after 30 s, its answer awaited for 15 s.
/// Source: `apimachinery/pkg/util/net/http.go`, `readIdleTimeout`, `pingTimeout`.
const WATCH_TIMEOUT: SimDuration = SimDuration::from_secs(45);
/// etcd's read latency, excluding Raft round trips. Source: etcd's `op-guide/performance.md`, 0.3
/// ms for a serializable read of one client.
const READ_LATENCY: SimDuration = SimDuration::from_micros(300);

/// The connections between all API clients and servers, borrowed while one signal is handled.
pub(crate) struct Transport<'a> {
    pub(super) open_requests: &'a mut OpenRequests,
    pub(super) balancer: &'a mut Balancer,
    pub(super) servers: &'a mut ControlPlaneNodes,
    pub(super) actors: &'a mut Actors,
    pub(super) fabric: &'a Fabric,
    pub(super) tls: Tls<'a>,
    pub(super) timeline: Timeline<'a>,
}

/// A request that has not had its last answer.
#[derive(Clone, Copy)]
pub(crate) struct OpenCall {
    pub(crate) actor: ActorId,
    pub(crate) id: CallId,
    pub(crate) cause: CauseId,
    /// The time that an answer takes from the API server to the client.
    pub(crate) delay: SimDuration,
}

/// An answer of an API server that the transport does not deliver itself.
pub(super) enum Relay {
    /// Watch events, which a fast start may hold back.
    Watch(OpenCall, Vec<WatchEvent>),
    /// The kubelet of this node has to answer.
    Kubelet(OpenCall, Arc<str>),
    /// The aggregated API behind this Service has to answer.
    Service(OpenCall, ServiceName),
}

/// A request that reaches no server, and when its client learns of that.
struct ConnectError {
    status: Box<Status>,
    after: SimDuration,
}

impl Transport<'_> {
    /// Drains and applies an actor's buffered effects.
    pub(crate) fn apply_effects(&mut self, id: ActorId) {
        for (cause, effect) in self.actors[id].effects.take() {
            match effect {
                Effect::Request(call_id, request) => self.send_request(id, cause, call_id, request),
                Effect::Tell(request) => self.send_one_way(id, cause, request),
                Effect::Cancel(call_id) => self.cancel(id, call_id),
                Effect::Timer(delay, Timer { purpose, number }) => {
                    let incarnation = self.actors[id].incarnation;
                    let signal = Signal::Timer { actor: id, incarnation, cause, purpose, number };
                    self.timeline.schedule_after(delay, signal);
                }
                // What a process asks for after its exit is lost with it.
                Effect::Exit(message) => return self.on_exit(id, cause, &message),
            }
        }
    }

    /// Sends a request on behalf of an actor.
    pub(crate) fn send_as(&mut self, id: ActorId, cause: CauseId, request: Request) -> CallId {
        let now = self.timeline.now();
        let call_id = self.actors[id].context(now, cause, self.timeline.trace()).send(request);
        self.apply_effects(id);
        call_id
    }

    fn send_request(
        &mut self,
        id: ActorId,
        cause: CauseId,
        call_id: CallId,
        request: Box<Request>,
    ) {
        let server = match self.connect(id) {
            Ok(server) => server,
            Err(error) => return self.respond(id, call_id, cause, Err(error.status), error.after),
        };

        let is_proxied = request.subresource.is_stream() || metrics::is_metrics(request.kind);
        let open = OpenRequest {
            server,
            is_watch: request.verb == Verb::Watch,
            cause,
            request: is_proxied.then(|| request.clone()),
        };
        self.open_requests.insert(id, call_id, open);

        let mut delay = self.latency(id, server);
        if matches!(request.verb, Verb::Get | Verb::List) {
            delay += READ_LATENCY;
        }
        let actor = self.actors[id].identity.actor.clone();
        let inbound =
            Inbound { caller: id.caller(), ticket: call_id, actor, cause, request: *request };
        self.dispatch(server, Box::new(inbound), delay);
    }

    /// Sends a fire-and-forget request, which is lost if it cannot be delivered.
    fn send_one_way(&mut self, id: ActorId, cause: CauseId, request: Box<Request>) {
        let Ok(server) = self.connect(id) else { return };
        let actor = self.actors[id].identity.actor.clone();
        let inbound =
            Inbound { caller: Caller::NOBODY, ticket: CallId(0), actor, cause, request: *request };
        self.dispatch(server, Box::new(inbound), self.latency(id, server));
    }

    fn dispatch(&mut self, server: ControlPlaneIndex, inbound: Box<Inbound>, delay: SimDuration) {
        let incarnation = self.servers[server].server_incarnation;
        self.timeline.schedule_after(delay, Signal::Request { server, incarnation, inbound });
    }

    /// Finds an actor's API server, and checks that it runs and that both trust each other.
    fn connect(&mut self, id: ActorId) -> Result<ControlPlaneIndex, ConnectError> {
        let Some(server) = self.server_for(id) else {
            let after = self.fabric.latency(&self.actors[id].identity.host, "") * 2;
            return Err(ConnectError { status: refused_by("balancer"), after });
        };
        let actor = &mut self.actors[id];
        let host = &self.servers[server];

        // Across a partition nothing answers, so the client waits for its timeout.
        if !self.fabric.can_reach(&actor.identity.host, &host.name) {
            let text = format!(
                "Get \"https://{}:6443\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
                host.name
            );
            return Err(ConnectError {
                status: Box::new(Status::no_connection(text)),
                after: REQUEST_TIMEOUT,
            });
        }

        let status = if !host.is_server_running() {
            // kubectl knows only the load balancer's address, and rewords this error itself.
            refused_by(if &*actor.identity.agent == "kubectl" { "balancer" } else { &host.name })
        } else if let Err(status) = self.tls.handshake(actor, server) {
            status
        } else {
            return Ok(server);
        };

        // The next request asks the load balancer again, and may reach another server.
        actor.server = None;
        Err(ConnectError { status, after: self.latency(id, server) * 2 })
    }

    /// The API server that an actor uses: the local one for the scheduler and controller manager,
    /// else the load balancer's pick.
    pub(crate) fn server_for(&mut self, id: ActorId) -> Option<ControlPlaneIndex> {
        let actor = &mut self.actors[id];
        if let Role::Scheduler(local) | Role::ControllerManager(local) = actor.role {
            return Some(local);
        }

        // An established connection is kept regardless of health checks.
        if actor.server.is_some_and(|server| self.servers[server].is_server_running()) {
            return actor.server;
        }

        // The balancer notices a stopped server only after some checks. Until then it retries a
        // refused connection once, on the next server.
        actor.server = match self.balancer.pick() {
            Some(server) if self.servers[server].is_server_running() => Some(server),
            _ => self.balancer.pick(),
        };
        actor.server
    }

    fn latency(&self, id: ActorId, server: ControlPlaneIndex) -> SimDuration {
        self.fabric.latency(&self.actors[id].identity.host, &self.servers[server].name)
    }

    pub(crate) fn cancel(&mut self, id: ActorId, call_id: CallId) {
        if let Some(OpenRequest { server, .. }) = self.open_requests.remove(id, call_id) {
            let delay = self.latency(id, server);
            self.timeline.schedule_after(delay, Signal::Cancel { server, actor: id, call_id });
        }
    }

    pub(crate) fn respond(
        &mut self,
        id: ActorId,
        call_id: CallId,
        cause: CauseId,
        outcome: Outcome,
        delay: SimDuration,
    ) {
        self.timeline.respond(&self.actors[id], call_id, cause, outcome, delay);
    }

    /// Kubelet errors reach the client as a generic BadRequest.
    pub(crate) fn reject_stream(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        text: &str,
        delay: SimDuration,
    ) {
        self.open_requests.remove(actor, call_id);
        self.respond(
            actor,
            call_id,
            CauseId::NONE,
            Err(Box::new(Status::bad_request(text))),
            delay,
        );
    }

    /// Delivers an API server's response or the end of a watch. Watches take `watch_delay` longer
    /// than responses.
    pub(super) fn answer(
        &mut self,
        server: ControlPlaneIndex,
        effect: ServerEffect,
        watch_delay: SimDuration,
    ) -> Option<Relay> {
        match effect {
            ServerEffect::Respond { caller, call_id, outcome, .. } => {
                let call = self.way_back(server, caller, call_id)?;
                self.send_outcome(call, outcome)
            }
            ServerEffect::Watch { caller, call_id, events, .. } => {
                let call = self.way_back(server, caller, call_id)?;
                Some(Relay::Watch(OpenCall { delay: call.delay + watch_delay, ..call }, events))
            }
            ServerEffect::WatchClosed { caller, call_id, status, .. } => {
                let call = self.way_back(server, caller, call_id)?;
                self.close_watch(call.actor, call.id, status, call.delay + watch_delay);
                None
            }
            _ => None,
        }
    }

    /// `None` if the client no longer waits, or cannot be reached.
    fn way_back(&self, server: ControlPlaneIndex, caller: Caller, id: CallId) -> Option<OpenCall> {
        let actor = ActorId(caller.0);
        let from = &self.servers[server].name;
        let to = &self.actors[actor].identity.host;
        // Messages across a partition are lost; the caller's timeout was scheduled when the
        // partition began.
        if !self.fabric.can_reach(from, to) {
            return None;
        }

        let cause = self.open_requests.get(actor, id)?.cause;
        Some(OpenCall { actor, id, cause, delay: self.fabric.latency(from, to) })
    }

    fn send_outcome(&mut self, call: OpenCall, outcome: Outcome) -> Option<Relay> {
        match outcome.as_ref().map(|response| &response.payload) {
            Ok(Payload::Proxy(node)) => return Some(Relay::Kubelet(call, Arc::clone(node))),
            Ok(Payload::Aggregated { namespace, name }) => {
                return Some(Relay::Service(call, (Arc::clone(namespace), Arc::clone(name))));
            }
            _ => {}
        }

        // A watch stays open after its first answer.
        let is_watch =
            self.open_requests.get(call.actor, call.id).is_some_and(|open| open.is_watch);
        if !is_watch || outcome.is_err() {
            self.open_requests.remove(call.actor, call.id);
        }
        self.respond(call.actor, call.id, call.cause, outcome, call.delay);
        None
    }

    fn close_watch(
        &mut self,
        id: ActorId,
        call_id: CallId,
        status: Option<Box<Status>>,
        delay: SimDuration,
    ) {
        self.open_requests.remove(id, call_id);
        let incoming = Incoming::WatchClosed { ticket: call_id, status };
        self.timeline.deliver(&self.actors[id], CauseId::NONE, incoming, delay);
    }

    /// Every connection to a server that has stopped is reset.
    pub(crate) fn reset_connections(&mut self, server: ControlPlaneIndex) {
        let delay = self.fabric.base_latency();
        self.break_connections(delay, delay, &|_, other| other == server);
    }

    /// Connections across a partition hang until the client times out.
    pub(crate) fn time_out_partitioned_connections(&mut self) {
        let reaches: IndexVec<ActorId, IndexVec<ControlPlaneIndex, bool>> = self
            .actors
            .iter()
            .map(|actor| {
                self.servers
                    .iter()
                    .map(|server| self.fabric.can_reach(&actor.identity.host, &server.name))
                    .collect()
            })
            .collect();
        self.break_connections(REQUEST_TIMEOUT, WATCH_TIMEOUT, &|id, server| !reaches[id][server]);
    }

    /// Fails the requests and closes the watches on some connections, each after the time that the
    /// client needs to notice.
    fn break_connections(
        &mut self,
        request_delay: SimDuration,
        watch_delay: SimDuration,
        is_broken: &dyn Fn(ActorId, ControlPlaneIndex) -> bool,
    ) {
        let broken = self.open_requests.iter().filter(|(id, _, open)| is_broken(*id, open.server));
        let broken: Vec<_> = broken.map(|(id, call_id, _)| (id, call_id)).collect();
        for (id, call_id) in broken {
            let Some(open) = self.open_requests.remove(id, call_id) else { continue };
            if open.is_watch {
                self.close_watch(id, call_id, None, watch_delay);
            } else {
                let host = &self.servers[open.server].name;
                let text = format!("Get \"https://{host}:6443\": read: connection reset by peer");
                let status = Box::new(Status::no_connection(text));
                self.respond(id, call_id, open.cause, Err(status), request_delay);
            }
        }

        for actor in self.actors.iter_mut() {
            actor.server.take_if(|server| is_broken(actor.id, *server));
        }
    }

    /// Restarts an exited process after a back-off, as the kubelet does with a static Pod.
    fn on_exit(&mut self, id: ActorId, cause: CauseId, message: &str) {
        self.timeline.record(cause, &self.actors[id].identity.actor, "exit", "", message);
        self.stop_actor(id);

        let actor = &mut self.actors[id];
        let backoff = actor.back_off(self.timeline.now());
        self.timeline
            .schedule_after(backoff, Signal::Start { actor: id, incarnation: actor.incarnation });
    }

    /// Stops a process and closes its connections.
    pub(crate) fn stop_actor(&mut self, id: ActorId) {
        self.actors[id].stop();
        self.open_requests.remove_all(id);
        for host in self.servers.iter_mut() {
            host.server.disconnect(id.caller());
        }
    }

    /// The load balancer's health check of one server.
    pub(super) fn check_health(&mut self, server: ControlPlaneIndex) {
        let host = &self.servers[server];
        // `/livez` without its etcd quorum check: a store without quorum is no reason to refuse
        // reads from the cache.
        let is_ready = self.fabric.can_reach("", &host.name)
            && host.is_server_running()
            && host.server.is_ready()
            && host.is_etcd_running();

        if self.balancer.record_check(server, is_ready) {
            let text = if is_ready {
                "answers again: gets new connections"
            } else {
                "does not answer /readyz: gets no new connections"
            };
            self.timeline.record(CauseId::NONE, "load balancer", "check", &host.name, text);
        }
    }
}

fn refused_by(host: &str) -> Box<Status> {
    Box::new(Status::no_connection(format!("dial tcp {host}:6443: connect: connection refused")))
}

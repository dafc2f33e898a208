//! The transport between components and API servers: requests, responses, watch events, timeouts
//! and connection errors.

use podlab_apiserver::{
    CallId, Caller, Effect as ServerEffect, Inbound, Outcome, Payload, Request, Status, Verb,
};
use podlab_client::{Effect, Incoming, Timer};
use podlab_engine::{CauseId, SimDuration};
use podlab_model::metrics;

use crate::actor::{ActorId, Role};
use crate::control_plane::ControlPlane;
use crate::control_plane::balancer::CHECK_PERIOD;
use crate::control_plane::open_requests::OpenRequest;
use crate::index::{ControlPlaneIndex, IndexVec};
use crate::signal::Signal;
use crate::state::Cluster;

/// The client-side request timeout. Source: the kubelet's lease client uses 10 s; client-go's
/// leader election likewise (`RenewDeadline`).
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_secs(10);
/// When HTTP/2 notices that a watch's peer is gone: a ping after 30 s, its answer awaited for 15 s.
/// Source: `apimachinery/pkg/util/net/http.go`, `readIdleTimeout`, `pingTimeout`.
const WATCH_TIMEOUT: SimDuration = SimDuration::from_secs(45);
/// etcd's read latency, excluding Raft round trips. Source: etcd's `op-guide/performance.md`, 0.3
/// ms for a serializable read of one client.
const READ_LATENCY: SimDuration = SimDuration::from_micros(300);
/// Initial and maximum restart back-off. Source: the kubelet's container back-off.
const RESTART_INITIAL: SimDuration = SimDuration::from_secs(10);
const RESTART_MAX: SimDuration = SimDuration::from_secs(300);
/// Uptime after which the back-off resets. Source: the kubelet resets its back-off after 10
/// minutes.
const RESTART_RESET: SimDuration = SimDuration::from_secs(600);

impl ControlPlane {
    fn track_request(
        &mut self,
        id: ActorId,
        cause: CauseId,
        call_id: CallId,
        server: ControlPlaneIndex,
        request: &Request,
    ) {
        let is_proxied = request.subresource.is_stream() || metrics::is_metrics(request.kind);
        let stored = is_proxied.then(|| Box::new(request.clone()));
        let open =
            OpenRequest { server, is_watch: request.verb == Verb::Watch, cause, request: stored };
        self.open_requests.insert(id, call_id, open);
    }

    fn unreachable_text(&self, agent: &str, server: Option<ControlPlaneIndex>) -> String {
        // kubectl knows only the load balancer's address, and rewords this error itself.
        let known = server.filter(|_| agent != "kubectl");
        let host =
            known.map_or_else(|| "balancer".to_owned(), |server| self[server].name.to_string());
        format!("dial tcp {host}:6443: connect: connection refused")
    }

    pub(crate) fn on_cancel(&mut self, server: ControlPlaneIndex, actor: ActorId, call_id: CallId) {
        self[server].server.cancel(actor.caller(), call_id);
    }
}

impl Cluster {
    /// Drains and applies an actor's buffered effects.
    pub(crate) fn apply_effects(&mut self, id: ActorId) {
        for (cause, effect) in self.actors[id].effects.take() {
            match effect {
                Effect::Request(call_id, request) => self.send_request(id, cause, call_id, request),
                Effect::Tell(request) => self.send_one_way(id, cause, request),
                Effect::Cancel(call_id) => self.send_cancel(id, call_id),
                Effect::Timer(delay, Timer { purpose, number }) => {
                    let incarnation = self.actors[id].incarnation;
                    self.schedule_after(
                        delay,
                        Signal::Timer { actor: id, incarnation, cause, purpose, number },
                    );
                }
                Effect::Exit(message) => return self.on_exit(id, cause, &message),
            }
        }
    }

    /// Delivers a message after `delay`, unless the actor has stopped by then.
    pub(crate) fn deliver(
        &mut self,
        actor: ActorId,
        cause: CauseId,
        incoming: Incoming,
        delay: SimDuration,
    ) {
        let incarnation = self.actors[actor].incarnation;
        self.schedule_after(
            delay,
            Signal::Deliver { actor, incarnation, cause, incoming: Box::new(incoming) },
        );
    }

    /// Sends a request on behalf of an actor.
    pub(crate) fn send_as(&mut self, id: ActorId, cause: CauseId, request: Request) -> CallId {
        let actor = &mut self.actors[id];
        let mut ctx = actor.context(self.now, cause, &mut self.trace);
        let call_id = ctx.send(request);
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
        let host = self.actors[id].identity.host.clone();
        let Some(server) = self.server_for(id) else {
            let status = Status::no_connection(
                self.control_plane.unreachable_text(&self.actors[id].identity.agent, None),
            );
            return self.fail_request(id, cause, call_id, status, self.latency(&host, "") * 2);
        };
        let server_host = self.control_plane[server].name.clone();

        // Across a partition nothing answers, so the client waits for its timeout.
        if !self.networking.can_reach(&host, &server_host) {
            let text = format!(
                "Get \"https://{server_host}:6443\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            );
            return self.fail_request(
                id,
                cause,
                call_id,
                Status::no_connection(text),
                REQUEST_TIMEOUT,
            );
        }

        if !self.control_plane[server].is_server_running() {
            self.actors[id].server = None;
            let status = Status::no_connection(
                self.control_plane.unreachable_text(&self.actors[id].identity.agent, Some(server)),
            );
            return self.fail_request(
                id,
                cause,
                call_id,
                status,
                self.latency(&host, &server_host) * 2,
            );
        }

        if let Some(status) = self.reject_certificates(id, server) {
            return self.fail_request(
                id,
                cause,
                call_id,
                status,
                self.latency(&host, &server_host) * 2,
            );
        }

        self.control_plane.track_request(id, cause, call_id, server, &request);
        let read_latency = if matches!(request.verb, Verb::Get | Verb::List) {
            READ_LATENCY
        } else {
            SimDuration::ZERO
        };

        let inbound = Inbound {
            caller: id.caller(),
            ticket: call_id,
            actor: self.actors[id].identity.actor.clone(),
            cause,
            request: *request,
        };
        self.dispatch(server, Box::new(inbound), self.latency(&host, &server_host) + read_latency);
    }

    /// Sends a fire-and-forget request, which is lost if it cannot be delivered.
    fn send_one_way(&mut self, id: ActorId, cause: CauseId, request: Box<Request>) {
        let Some(server) = self.server_for(id) else { return };
        let identity = &self.actors[id].identity;
        let host = &identity.host;
        let server_host = &self.control_plane[server].name;

        if !self.networking.can_reach(host, server_host) {
            return;
        }
        if !self.control_plane[server].is_server_running() {
            self.actors[id].server = None;
            return;
        }

        let delay = self.latency(host, server_host);
        let inbound = Inbound {
            caller: Caller::NOBODY,
            ticket: CallId(0),
            actor: identity.actor.clone(),
            cause,
            request: *request,
        };
        if self.reject_certificates(id, server).is_none() {
            self.dispatch(server, Box::new(inbound), delay);
        }
    }

    fn dispatch(&mut self, server: ControlPlaneIndex, inbound: Box<Inbound>, delay: SimDuration) {
        let incarnation = self.control_plane[server].server_incarnation;
        self.schedule_after(delay, Signal::Request { server, incarnation, inbound });
    }

    /// The API server that an actor uses: the local one for the scheduler and controller manager,
    /// else the load balancer's pick.
    fn server_for(&mut self, id: ActorId) -> Option<ControlPlaneIndex> {
        let role = self.actors[id].role;
        if let Role::Scheduler(control_plane) | Role::ControllerManager(control_plane) = role {
            return Some(control_plane);
        }

        let connected = self.actors[id].server;
        // An established connection is kept regardless of health checks.
        if let Some(server) =
            connected.filter(|&server| self.control_plane[server].is_server_running())
        {
            return Some(server);
        }

        // The balancer notices a stopped server only after some checks. Until then it retries a
        // refused connection once, on the next server.
        let picked = self.control_plane.balancer.pick();
        let picked = picked
            .filter(|&server| self.control_plane[server].is_server_running())
            .or_else(|| self.control_plane.balancer.pick());
        self.actors[id].server = picked;
        picked
    }

    fn fail_request(
        &mut self,
        id: ActorId,
        cause: CauseId,
        call_id: CallId,
        status: Status,
        delay: SimDuration,
    ) {
        self.deliver(
            id,
            cause,
            Incoming::Response { ticket: call_id, outcome: Err(Box::new(status)) },
            delay,
        );
    }

    pub(crate) fn send_cancel(&mut self, id: ActorId, call_id: CallId) {
        if let Some(open) = self.control_plane.open_requests.remove(id, call_id) {
            let server = open.server;
            let delay =
                self.latency(&self.actors[id].identity.host, &self.control_plane[server].name);
            self.schedule_after(delay, Signal::Cancel { server, actor: id, call_id });
        }
    }

    pub(crate) fn on_request(
        &mut self,
        server: ControlPlaneIndex,
        incarnation: u32,
        inbound: Box<Inbound>,
    ) {
        let control_plane = &self.control_plane[server];
        if control_plane.is_server_running() && control_plane.server_incarnation == incarnation {
            self.with_server(server, |server, ctx| server.handle(inbound, ctx));
        }
    }

    /// Delivers an API server's response or watch event.
    pub(crate) fn send_to_caller(&mut self, server: ControlPlaneIndex, effect: ServerEffect) {
        let (caller, call_id) = match &effect {
            ServerEffect::Respond { caller, call_id, .. }
            | ServerEffect::Watch { caller, call_id, .. }
            | ServerEffect::WatchClosed { caller, call_id, .. } => (ActorId(caller.0), *call_id),
            _ => return,
        };
        let host = &self.actors[caller].identity.host;
        let server_host = &self.control_plane[server].name;
        // Messages across a partition are lost; the caller's timeout was scheduled when the
        // partition began.
        if !self.networking.can_reach(server_host, host) {
            return;
        }

        let delay = self.latency(server_host, host);
        let Some(open) = self.control_plane.open_requests.get(caller, call_id) else { return };
        let cause = open.cause;
        match effect {
            ServerEffect::Respond { outcome, .. } => {
                self.send_outcome(caller, call_id, outcome, cause, delay)
            }
            ServerEffect::Watch { events, .. } => {
                let delay = delay + SimDuration::from_micros(self.spec.delays.watch);
                self.deliver_watch(caller, call_id, events, delay);
            }
            ServerEffect::WatchClosed { status, .. } => {
                self.control_plane.open_requests.remove(caller, call_id);
                let delay = delay + SimDuration::from_micros(self.spec.delays.watch);
                self.deliver(
                    caller,
                    CauseId::NONE,
                    Incoming::WatchClosed { ticket: call_id, status },
                    delay,
                );
            }
            _ => {}
        }
    }

    fn send_outcome(
        &mut self,
        caller: ActorId,
        call_id: CallId,
        outcome: Outcome,
        cause: CauseId,
        delay: SimDuration,
    ) {
        if let Ok(response) = &outcome
            && let Payload::Proxy(node) = &response.payload
        {
            let node = node.clone();
            return self.proxy_to_kubelet(caller, call_id, &node, cause, delay);
        }

        if let Ok(response) = &outcome
            && let Payload::Aggregated { namespace, name } = &response.payload
        {
            let service = (namespace.clone(), name.clone());
            return self.proxy_to_service(caller, call_id, service, cause, delay);
        }

        // A watch stays open after its first answer.
        let stays_open = outcome.is_ok()
            && self
                .control_plane
                .open_requests
                .get(caller, call_id)
                .is_some_and(|open| open.is_watch);
        if !stays_open {
            self.control_plane.open_requests.remove(caller, call_id);
        }
        self.deliver(caller, cause, Incoming::Response { ticket: call_id, outcome }, delay);
    }

    /// Every connection to a server that has stopped is reset.
    pub(crate) fn reset_connections(&mut self, server: ControlPlaneIndex) {
        self.break_connections(SimDuration::from_micros(self.spec.delays.network), |_, open| {
            open.server == server
        });
        for actor in self.actors.iter_mut() {
            if actor.server == Some(server) {
                actor.server = None;
            }
        }
    }

    /// Connections across a partition hang until the client times out.
    pub(crate) fn time_out_partitioned_connections(&mut self) {
        let reachable_from = |host: &str| -> IndexVec<ControlPlaneIndex, bool> {
            self.control_plane
                .nodes
                .iter()
                .map(|server| self.networking.can_reach(host, &server.name))
                .collect()
        };

        let reaches: IndexVec<ActorId, _> =
            self.actors.iter().map(|actor| reachable_from(&actor.identity.host)).collect();
        self.break_connections(REQUEST_TIMEOUT, |id: ActorId, open: &OpenRequest| {
            !reaches[id][open.server]
        });

        for index in self.actors.indices() {
            let host = self.actors[index].identity.host.clone();
            let is_partitioned = |server: &ControlPlaneIndex| {
                !self.networking.can_reach(&host, &self.control_plane[*server].name)
            };
            if self.actors[index].server.as_ref().is_some_and(is_partitioned) {
                self.actors[index].server = None;
            }
        }
    }

    fn break_connections(
        &mut self,
        delay: SimDuration,
        is_broken: impl Fn(ActorId, &OpenRequest) -> bool,
    ) {
        let broken: Vec<_> = self
            .control_plane
            .open_requests
            .iter()
            .filter(|(id, _, open)| is_broken(*id, open))
            .map(|(id, call_id, _)| (id, call_id))
            .collect();

        for (id, call_id) in broken {
            let Some(open) = self.control_plane.open_requests.remove(id, call_id) else { continue };
            // A watch that hangs is noticed later than a request.
            let delay =
                if open.is_watch && delay == REQUEST_TIMEOUT { WATCH_TIMEOUT } else { delay };
            if open.is_watch {
                self.deliver(
                    id,
                    CauseId::NONE,
                    Incoming::WatchClosed { ticket: call_id, status: None },
                    delay,
                );
            } else {
                let server_host = &self.control_plane[open.server].name;
                let status = Status::no_connection(format!(
                    "Get \"https://{server_host}:6443\": read: connection reset by peer"
                ));
                self.fail_request(id, open.cause, call_id, status, delay);
            }
        }
    }

    /// Restarts an exited process after a back-off, as the kubelet does with a static Pod.
    fn on_exit(&mut self, id: ActorId, cause: CauseId, message: &str) {
        let name = self.actors[id].identity.actor.clone();
        self.record(cause, &name, "exit", "", message);
        self.stop_actor(id);

        let now = self.now;
        let actor = &mut self.actors[id];
        if now.since(actor.started_at) >= RESTART_RESET {
            actor.crashes = 0;
        }
        let backoff = (RESTART_INITIAL * (1 << actor.crashes.min(5))).min(RESTART_MAX);
        actor.crashes += 1;

        let incarnation = actor.incarnation;
        self.schedule_after(backoff, Signal::Start { actor: id, incarnation });
    }

    /// Stops a process, closes its connections and invalidates the messages in flight to it.
    pub(crate) fn stop_actor(&mut self, id: ActorId) {
        let actor = &mut self.actors[id];
        actor.is_up = false;
        actor.incarnation += 1;
        actor.server = None;
        actor.effects.take();

        self.control_plane.open_requests.remove_all(id);
        for control_plane in self.control_plane.nodes.iter_mut() {
            control_plane.server.disconnect(id.caller());
        }
    }

    pub(crate) fn on_balancer_check(&mut self) {
        for server in self.control_plane.nodes.indices() {
            self.supervise_processes(server);

            let control_plane = &self.control_plane[server];
            let name = control_plane.name.clone();
            // `/livez` without its etcd quorum check: a store without quorum is no reason to refuse
            // reads from the cache.
            let is_ready = self.networking.can_reach("", &name)
                && control_plane.is_server_running()
                && control_plane.server.is_ready()
                && control_plane.is_etcd_running();
            if self.control_plane.balancer.record_check(server, is_ready) {
                let text = if is_ready {
                    "answers again: gets new connections"
                } else {
                    "does not answer /readyz: gets no new connections"
                };
                self.record(CauseId::NONE, "load balancer", "check", &name, text);
            }
        }

        self.schedule_after(CHECK_PERIOD, Signal::BalancerCheck);
    }
}

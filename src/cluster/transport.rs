//! The transport between components and API servers: requests, responses, watch events, timeouts and connection errors.

use podlab_apiserver::{CallId, Caller, Effect as ServerEffect, Inbound, Outcome, Payload, Request, Status, Verb};
use podlab_client::{Effect, Incoming};
use podlab_engine::{CauseId, SimDuration};
use podlab_model::metrics;

use super::actor::{ActorId, Role};
use super::balancer::CHECK_PERIOD;
use super::signal::Signal;
use super::state::{Cluster, OpenRequest};

/// How long a client waits for an answer that does not come. Source: the kubelet's lease client uses 10 s; client-go's
/// leader election likewise (`RenewDeadline`).
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_secs(10);
/// When HTTP/2 notices that a watch's peer is gone: a ping after 30 s, its answer awaited for 15 s.
/// Source: `apimachinery/pkg/util/net/http.go`, `readIdleTimeout`, `pingTimeout`.
const WATCH_TIMEOUT: SimDuration = SimDuration::from_secs(45);
/// etcd's read latency, excluding Raft round trips. Source: etcd's `op-guide/performance.md`, 0.3 ms for a serializable read of
/// one client.
const READ_LATENCY: SimDuration = SimDuration::from_micros(300);
/// Initial and maximum restart back-off. Source: the kubelet's container back-off.
const RESTART_INITIAL: SimDuration = SimDuration::from_secs(10);
const RESTART_MAX: SimDuration = SimDuration::from_secs(300);
/// Uptime after which the back-off resets. Source: the kubelet resets its back-off after 10 minutes.
const RESTART_RESET: SimDuration = SimDuration::from_secs(600);

impl Cluster {
    /// Drains and applies an actor's buffered effects.
    pub(super) fn apply_effects(&mut self, id: ActorId) {
        for (cause, effect) in self.actors[id.0 as usize].effects.take() {
            match effect {
                Effect::Request(call_id, request) => self.send_request(id, cause, call_id, *request),
                Effect::Tell(request) => self.send_one_way(id, cause, *request),
                Effect::Cancel(call_id) => self.send_cancel(id, call_id),
                Effect::Timer(delay, timer) => self.deliver(id, cause, Incoming::Timer(timer), delay),
                Effect::Exit(message) => return self.on_exit(id, cause, &message),
            }
        }
    }

    /// Delivers a message after `delay`, unless the actor has stopped by then.
    pub(super) fn deliver(&mut self, actor: ActorId, cause: CauseId, incoming: Incoming, delay: SimDuration) {
        let incarnation = self.actors[actor.0 as usize].incarnation;
        self.schedule_after(delay, Signal::Deliver { actor, incarnation, cause, incoming: Box::new(incoming) });
    }

    /// Sends a request on behalf of an actor.
    pub(super) fn send_as(&mut self, id: ActorId, cause: CauseId, request: Request) -> CallId {
        let actor = &mut self.actors[id.0 as usize];
        let mut ctx = actor.context(self.now, cause, &mut self.trace);
        let call_id = ctx.send(request);
        self.apply_effects(id);
        call_id
    }

    fn send_request(&mut self, id: ActorId, cause: CauseId, call_id: CallId, request: Request) {
        let actor = &self.actors[id.0 as usize];
        let host = actor.identity.host.clone();
        let (name, agent) = (actor.identity.actor.clone(), actor.identity.agent.clone());
        let Some(server) = self.server_for(id) else {
            let status = Status::no_connection(self.unreachable_text(&agent, None));
            return self.fail_request(id, cause, call_id, status, self.latency(&host, "") * 2);
        };
        let server_host = self.control_plane_nodes[server].name.clone();
        if !self.can_reach(&host, &server_host) {
            let text = format!(
                "Get \"https://{server_host}:6443\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            );
            return self.fail_request(id, cause, call_id, Status::no_connection(text), REQUEST_TIMEOUT);
        }
        if !self.control_plane_nodes[server].is_server_running() {
            self.actors[id.0 as usize].server = None;
            let status = Status::no_connection(self.unreachable_text(&agent, Some(server)));
            return self.fail_request(id, cause, call_id, status, self.latency(&host, &server_host) * 2);
        }
        self.track_request(id, cause, call_id, server, &request);
        let read_latency =
            if matches!(request.verb, Verb::Get | Verb::List) { READ_LATENCY } else { SimDuration::ZERO };
        let inbound = Inbound { caller: id.caller(), ticket: call_id, actor: name, cause, request };
        self.dispatch(server, inbound, self.latency(&host, &server_host) + read_latency);
    }

    /// Sends a fire-and-forget request, which is lost if it cannot be delivered.
    fn send_one_way(&mut self, id: ActorId, cause: CauseId, request: Request) {
        let Some(server) = self.server_for(id) else { return };
        let identity = &self.actors[id.0 as usize].identity;
        let (host, server_host) = (&identity.host, &self.control_plane_nodes[server].name);
        if !self.can_reach(host, server_host) {
            return;
        }
        if !self.control_plane_nodes[server].is_server_running() {
            self.actors[id.0 as usize].server = None;
            return;
        }
        let delay = self.latency(host, server_host);
        let inbound =
            Inbound { caller: Caller::NOBODY, ticket: CallId(0), actor: identity.actor.clone(), cause, request };
        self.dispatch(server, inbound, delay);
    }

    fn dispatch(&mut self, server: usize, inbound: Inbound, delay: SimDuration) {
        let incarnation = self.control_plane_nodes[server].server_incarnation;
        self.schedule_after(delay, Signal::Request { server, incarnation, inbound: Box::new(inbound) });
    }

    fn track_request(&mut self, id: ActorId, cause: CauseId, call_id: CallId, server: usize, request: &Request) {
        let is_proxied = request.subresource.is_stream() || metrics::is_metrics(request.kind);
        let stored = is_proxied.then(|| Box::new(request.clone()));
        let open = OpenRequest { server, is_watch: request.verb == Verb::Watch, cause, request: stored };
        self.open_requests.insert((id, call_id), open);
    }

    /// The API server that an actor uses: the local one for the scheduler and controller manager, else the load balancer's
    /// pick.
    fn server_for(&mut self, id: ActorId) -> Option<usize> {
        let role = self.actors[id.0 as usize].role;
        if let Role::Scheduler(control_plane) | Role::ControllerManager(control_plane) = role {
            return Some(control_plane);
        }
        let connected = self.actors[id.0 as usize].server;
        // An established connection is kept regardless of health checks.
        if let Some(server) = connected.filter(|&server| self.control_plane_nodes[server].is_server_running()) {
            return Some(server);
        }
        let picked = self.balancer.pick();
        let picked = picked
            .filter(|&server| self.control_plane_nodes[server].is_server_running())
            .or_else(|| self.balancer.pick());
        self.actors[id.0 as usize].server = picked;
        picked
    }

    fn unreachable_text(&self, agent: &str, server: Option<usize>) -> String {
        // kubectl knows only the load balancer's address, and rewords this error itself.
        let known = server.filter(|_| agent != "kubectl");
        let host =
            known.map_or_else(|| "balancer".to_owned(), |server| self.control_plane_nodes[server].name.to_string());
        format!("dial tcp {host}:6443: connect: connection refused")
    }

    fn fail_request(&mut self, id: ActorId, cause: CauseId, call_id: CallId, status: Status, delay: SimDuration) {
        self.deliver(id, cause, Incoming::Response { ticket: call_id, outcome: Err(Box::new(status)) }, delay);
    }

    pub(super) fn send_cancel(&mut self, id: ActorId, call_id: CallId) {
        if let Some(open) = self.open_requests.remove(&(id, call_id)) {
            let server = open.server;
            let delay = self.latency(&self.actors[id.0 as usize].identity.host, &self.control_plane_nodes[server].name);
            self.schedule_after(delay, Signal::Cancel { server, actor: id, call_id });
        }
    }

    pub(super) fn on_cancel(&mut self, server: usize, actor: ActorId, call_id: CallId) {
        self.control_plane_nodes[server].server.cancel(actor.caller(), call_id);
    }

    pub(super) fn on_request(&mut self, server: usize, incarnation: u32, inbound: Inbound) {
        let control_plane = &self.control_plane_nodes[server];
        if control_plane.is_server_running() && control_plane.server_incarnation == incarnation {
            self.with_server(server, |server, ctx| server.handle(inbound, ctx));
        }
    }

    /// Delivers an API server's response or watch event.
    pub(super) fn send_to_caller(&mut self, server: usize, effect: ServerEffect) {
        let (caller, call_id) = match &effect {
            ServerEffect::Respond { caller, call_id, .. }
            | ServerEffect::Watch { caller, call_id, .. }
            | ServerEffect::WatchClosed { caller, call_id, .. } => (ActorId(caller.0), *call_id),
            _ => return,
        };
        let host = self.actors[caller.0 as usize].identity.host.clone();
        let server_host = self.control_plane_nodes[server].name.clone();
        // Messages across a partition are lost; the caller's timeout was scheduled when the partition began.
        if !self.can_reach(&server_host, &host) {
            return;
        }
        let delay = self.latency(&server_host, &host);
        let Some(open) = self.open_requests.get(&(caller, call_id)) else { return };
        let cause = open.cause;
        match effect {
            ServerEffect::Respond { outcome, .. } => self.send_outcome(caller, call_id, outcome, cause, delay),
            ServerEffect::Watch { events, .. } => {
                let delay = delay + SimDuration::from_micros(self.spec.delays.watch);
                self.deliver(caller, CauseId::NONE, Incoming::Watch { ticket: call_id, events }, delay);
            }
            ServerEffect::WatchClosed { status, .. } => {
                self.open_requests.remove(&(caller, call_id));
                let delay = delay + SimDuration::from_micros(self.spec.delays.watch);
                self.deliver(caller, CauseId::NONE, Incoming::WatchClosed { ticket: call_id, status }, delay);
            }
            _ => {}
        }
    }

    fn send_outcome(&mut self, caller: ActorId, call_id: CallId, outcome: Outcome, cause: CauseId, delay: SimDuration) {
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
        let stays_open =
            outcome.is_ok() && self.open_requests.get(&(caller, call_id)).is_some_and(|open| open.is_watch);
        if !stays_open {
            self.open_requests.remove(&(caller, call_id));
        }
        self.deliver(caller, cause, Incoming::Response { ticket: call_id, outcome }, delay);
    }

    /// Every connection to a server that has stopped is reset.
    pub(super) fn reset_connections(&mut self, server: usize) {
        self.break_connections(SimDuration::from_micros(self.spec.delays.network), |_, open| open.server == server);
        for actor in &mut self.actors {
            if actor.server == Some(server) {
                actor.server = None;
            }
        }
    }

    /// Connections across a partition hang until the client times out.
    pub(super) fn time_out_partitioned_connections(&mut self) {
        let cut = self.partitioned.clone();
        let hosts: Vec<_> = self.actors.iter().map(|actor| actor.identity.host.clone()).collect();
        let server_hosts: Vec<_> =
            self.control_plane_nodes.iter().map(|control_plane| control_plane.name.clone()).collect();
        self.break_connections(REQUEST_TIMEOUT, |id: ActorId, open: &OpenRequest| {
            cut.contains(&hosts[id.0 as usize]) != cut.contains(&server_hosts[open.server])
        });
        for index in 0..self.actors.len() {
            let host = self.actors[index].identity.host.clone();
            let is_partitioned = |server: &usize| !self.can_reach(&host, &self.control_plane_nodes[*server].name);
            if self.actors[index].server.as_ref().is_some_and(is_partitioned) {
                self.actors[index].server = None;
            }
        }
    }

    fn break_connections(&mut self, delay: SimDuration, is_broken: impl Fn(ActorId, &OpenRequest) -> bool) {
        let broken: Vec<_> =
            self.open_requests.iter().filter(|((id, _), open)| is_broken(*id, open)).map(|(key, _)| *key).collect();
        for (id, call_id) in broken {
            let Some(open) = self.open_requests.remove(&(id, call_id)) else { continue };
            // A watch that hangs is noticed later than a request.
            let delay = if open.is_watch && delay == REQUEST_TIMEOUT { WATCH_TIMEOUT } else { delay };
            if open.is_watch {
                self.deliver(id, CauseId::NONE, Incoming::WatchClosed { ticket: call_id, status: None }, delay);
            } else {
                let server_host = &self.control_plane_nodes[open.server].name;
                let status = Status::no_connection(format!(
                    "Get \"https://{server_host}:6443\": read: connection reset by peer"
                ));
                self.fail_request(id, open.cause, call_id, status, delay);
            }
        }
    }

    /// Restarts an exited process after a back-off, as the kubelet does with a static Pod.
    fn on_exit(&mut self, id: ActorId, cause: CauseId, message: &str) {
        let name = self.actors[id.0 as usize].identity.actor.clone();
        self.record(cause, &name, "exit", "", message);
        self.stop_actor(id);
        let now = self.now;
        let actor = &mut self.actors[id.0 as usize];
        if now.since(actor.started_at) >= RESTART_RESET {
            actor.crashes = 0;
        }
        let backoff = (RESTART_INITIAL * (1 << actor.crashes.min(5))).min(RESTART_MAX);
        actor.crashes += 1;
        let incarnation = actor.incarnation;
        self.schedule_after(backoff, Signal::Start { actor: id, incarnation });
    }

    /// Stops a process, closes its connections and invalidates the messages in flight to it.
    pub(super) fn stop_actor(&mut self, id: ActorId) {
        let actor = &mut self.actors[id.0 as usize];
        actor.is_up = false;
        actor.incarnation += 1;
        actor.server = None;
        actor.effects.take();
        let open: Vec<_> =
            self.open_requests.range((id, CallId(0))..=(id, CallId(u64::MAX))).map(|(key, _)| *key).collect();
        for key in open {
            self.open_requests.remove(&key);
        }
        for control_plane in &mut self.control_plane_nodes {
            control_plane.server.disconnect(id.caller());
        }
    }

    pub(super) fn on_balancer_check(&mut self) {
        for server in 0..self.control_plane_nodes.len() {
            let control_plane = &self.control_plane_nodes[server];
            let name = control_plane.name.clone();
            // `/livez` without its etcd quorum check: a store without quorum is no reason to refuse reads from the cache.
            let is_ready = self.can_reach("", &name)
                && control_plane.is_server_running()
                && control_plane.server.is_ready()
                && control_plane.is_etcd_running();
            if self.balancer.record_check(server, is_ready) {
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

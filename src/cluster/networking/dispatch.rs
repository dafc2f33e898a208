//! Takes each hop of a request to the party that it concerns: a connection to the program that
//! listens, a result to its sender.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{HttpRequest, OutgoingResult, SocketOutcome};

use super::connection_path::Sender;
use super::daemon_ports::DaemonCall;
use super::handoff::Handoff;
use super::hop::{Hop, Origin};
use super::load_clients::{self, LoadClients};
use super::ping;
use super::reverse_proxy::{Answer, ReverseProxy};
use super::traffic::{Dial, Traffic};
use crate::index::NodeIndex;

/// Time until neighbour resolution fails. Source: Linux, three probes a second apart.
pub(super) const ARP_TIMEOUT: SimDuration = SimDuration::from_secs(3);

/// The traffic, and the senders that live in the network itself.
pub(crate) struct Dispatcher<'a> {
    pub(super) traffic: Traffic<'a>,
    pub(super) loads: &'a mut LoadClients,
    pub(super) reverse_proxy: &'a mut ReverseProxy,
}

impl Dispatcher<'_> {
    pub(crate) fn on_load(&mut self, index: usize) {
        self.loads.send_next(index, &mut self.traffic);
    }

    pub(crate) fn connect(&mut self, dial: Dial) {
        self.traffic.connect(dial);
    }

    pub(crate) fn connect_from_outside(
        &mut self,
        origin: Origin,
        to: SocketAddr,
        request: Option<HttpRequest>,
        cause: CauseId,
    ) {
        let sender = Sender::external();
        let request = request.map(|request| HttpRequest { from: sender.ip, ..request });
        self.connect(Dial { origin, sender, to, request, cause });
    }

    pub(crate) fn ping_from_outside(&mut self, origin: Origin, to: IpAddr) {
        ping::send(origin, &Sender::external(), to, &mut self.traffic);
    }

    pub(super) fn on_hop(&mut self, hop: Hop) {
        let traffic = &mut self.traffic;
        match hop {
            Hop::Arrive { origin, node_index, to, request, cause } => {
                self.on_arrival(origin, node_index, to, request, cause)
            }
            Hop::EtcdRequest { origin, control_plane, body } => {
                traffic.hand_off(Handoff::Etcd { origin, host: control_plane, body })
            }
            Hop::Return { origin, result } => self.on_result(origin, result),
            Hop::DnsResponse { origin, outcome, addon_index } => {
                // A server that has died in the meantime never sent its response.
                let addons = &traffic.networking.addons;
                if addon_index.is_none_or(|index| addons.is_up(index, traffic.machines.nodes)) {
                    self.on_result(origin, OutgoingResult::Dns(outcome));
                }
            }
            Hop::Resolved { load, number, ip } => self.loads.on_resolved(load, number, ip, traffic),
            Hop::Timeout { origin: Origin::Load(load, number) } => {
                self.loads.on_timeout(load, number, traffic)
            }
            Hop::Timeout { origin: Origin::Proxied(id, attempt) } => {
                let answer = self.reverse_proxy.on_timeout(id, attempt, traffic);
                self.send_answer(answer);
            }
            // The other senders have timers of their own.
            Hop::Timeout { .. } => {}
        }
    }

    fn on_arrival(
        &mut self,
        origin: Origin,
        node: NodeIndex,
        to: SocketAddr,
        mut request: Option<HttpRequest>,
        cause: CauseId,
    ) {
        let router = self.traffic.router();
        if !router.nodes[node].is_on {
            return;
        }
        if let Some(port) = router.daemon_port(node, to, request.as_ref()) {
            let call = DaemonCall { origin, node, port, request };
            return self.traffic.hand_off(Handoff::Daemon(call));
        }

        if let Some(request) = &mut request {
            request.headers.retain(|(name, _)| name != HttpRequest::CLIENT_CERTIFICATE);
        }
        let Some(sandbox) = router.nodes.find_sandbox(node, to) else {
            // The address belonged to a deleted Pod, so nothing replies on the bridge.
            return self.traffic.send_result(origin, OutgoingResult::NoRoute, ARP_TIMEOUT);
        };

        if let Origin::Proxied(id, attempt) = origin {
            self.reverse_proxy.mark_connected(id, attempt);
        }

        // An ingress controller's requests are routed by its add-on, not by the program in the
        // container.
        if let Some(addon) = router.balancer_listening_on(node, sandbox, to.port())
            && let Some(request) = request
        {
            let answer =
                self.reverse_proxy.accept(addon, origin, request, cause, &mut self.traffic);
            return self.send_answer(answer);
        }

        // On a port without a certificate, a TLS client only gets a TCP connection.
        let machines = &mut self.traffic.machines;
        let now = machines.now();
        let machine = &mut machines.nodes[node].machine;
        let speaks_tls = machine
            .sandbox(sandbox)
            .is_some_and(|sandbox| sandbox.certificates.contains_key(&to.port()));
        let socket = match request {
            Some(request) if request.tls.is_none() || speaks_tls => {
                machine.http_request(now, sandbox, request, cause)
            }
            _ => machine.tcp_connect(now, sandbox, to.port(), cause),
        };
        machines.nodes[node].sockets.insert(socket, origin);
        machines.wake(node);
    }

    fn send_answer(&mut self, answer: Option<Answer>) {
        if let Some(Answer { node, origin, outcome }) = answer {
            self.on_socket_done(node, origin, outcome);
        }
    }

    /// Returns the outcome of an inbound connection to its sender.
    pub(crate) fn on_socket_done(
        &mut self,
        node: NodeIndex,
        origin: Origin,
        outcome: SocketOutcome,
    ) {
        let router = self.traffic.router();
        let sender_host = match origin {
            Origin::Forward { call, connection, port } => {
                return self.traffic.hand_off(Handoff::PortForwardResult {
                    call,
                    connection,
                    port,
                    outcome,
                });
            }
            Origin::Load(load, _) => load_clients::sender_of(&self.loads.all()[load].spec, router)
                .and_then(|sender| sender.node),
            Origin::Process(node, _) => Some(Arc::clone(&router.nodes[node].name)),
            Origin::Workstation(_) => None,
            Origin::Proxied(id, _) => self.reverse_proxy.host_of(id, router),
            Origin::Webhook(server, ..) => Some(Arc::clone(&router.control_plane[server].name)),
        };
        self.traffic.send_back(node, sender_host.as_deref().unwrap_or_default(), origin, outcome);
    }

    fn on_result(&mut self, origin: Origin, result: OutgoingResult) {
        let traffic = &mut self.traffic;
        match origin {
            Origin::Load(load, number) => self.loads.on_result(load, number, &result, traffic),
            Origin::Proxied(id, attempt) => {
                let answer = self.reverse_proxy.on_response(id, attempt, result, traffic);
                self.send_answer(answer);
            }
            Origin::Webhook(server, request, number) => {
                traffic.hand_off(Handoff::WebhookResult { server, request, number, result })
            }
            Origin::Workstation(request) => {
                traffic.hand_off(Handoff::WorkstationResult { request, result })
            }
            // Port-forward connections never leave their node.
            Origin::Forward { .. } => {}
            Origin::Process(node, id) => {
                let now = traffic.now();
                traffic.machines.nodes[node].machine.complete_outgoing(now, id, result);
                traffic.machines.wake(node);
            }
        }
    }
}

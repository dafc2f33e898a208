//! Carries connections between machines: picks the path, charges conntrack, and delays or loses the
//! packets.
//!
//! It knows no sender. Processes, load clients, ingress controllers and API servers all come with
//! an [`Origin`], to which the result returns.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, OutgoingResult, SocketOutcome};
use podlab_machine::data::etcd;
use podlab_network::Route;
use podlab_network::load::Connection;
use podlab_network::proxy::conntrack::TCP_TIMEOUT;

use super::connection_path::{ConnectionPath, PathEnd, Router, Sender};
use super::handoff::Handoff;
use super::hop::{Hop, Origin};
use super::{Networking, pod_delay};
use crate::control_plane::ControlPlane;
use crate::control_plane::https::Connection as ApiConnection;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::machines::Machines;

/// The network of a cluster with the machines at its ends, borrowed while one signal is handled.
pub(super) struct Traffic<'a> {
    pub(super) networking: &'a mut Networking,
    pub(super) machines: Machines<'a>,
    control_plane: &'a ControlPlane,
    handoffs: Vec<Handoff>,
}

/// A connection that a sender wants to open.
pub(crate) struct Dial {
    pub(crate) origin: Origin,
    pub(crate) sender: Sender,
    pub(crate) to: SocketAddr,
    /// The HTTP request; only a TCP connection when absent.
    pub(crate) request: Option<HttpRequest>,
    pub(crate) cause: CauseId,
}

/// What became of a [`Dial`]. Only load clients care, for their keep-alive and their statistics.
pub(super) enum Dialled {
    /// It is on its way to a machine.
    Underway(Connection),
    /// A NetworkPolicy drops it.
    Denied,
    Other,
}

impl<'a> Traffic<'a> {
    pub(super) fn new(
        networking: &'a mut Networking,
        control_plane: &'a ControlPlane,
        machines: Machines<'a>,
    ) -> Self {
        Self { networking, machines, control_plane, handoffs: Vec::new() }
    }

    pub(super) fn now(&self) -> SimTime {
        self.machines.now()
    }

    pub(super) fn router(&self) -> Router<'_> {
        Router {
            nodes: self.machines.nodes,
            control_plane: self.control_plane,
            networking: self.networking,
            now: self.now(),
        }
    }

    /// Leaves something to another part of the cluster.
    pub(super) fn hand_off(&mut self, handoff: Handoff) {
        self.handoffs.push(handoff);
    }

    pub(super) fn into_handoffs(self) -> Vec<Handoff> {
        self.handoffs
    }

    pub(super) fn schedule(&mut self, mut delay: SimDuration, hop: Hop) {
        if let Hop::Arrive { node_index, to, .. } = &hop
            && let Some(extra) = pod_delay::at(&self.machines.nodes[*node_index], to.ip())
        {
            delay += extra;
        }
        self.machines.timeline.schedule_hop(delay, hop);
    }

    pub(super) fn send_result(
        &mut self,
        origin: Origin,
        result: OutgoingResult,
        delay: SimDuration,
    ) {
        self.machines.timeline.send_result(origin, result, delay);
    }

    /// Finds the path of a real packet. Unlike a preview, this uses up the random draws.
    pub(super) fn find_path(
        &mut self,
        protocol: &'static str,
        sender: &Sender,
        to: SocketAddr,
    ) -> ConnectionPath {
        let mut random = self.networking.random.clone();
        let path = self.router().connection_path(protocol, sender, to, &mut random);
        self.networking.random = random;
        path
    }

    /// Opens a connection along its [path](super::connection_path) and sends the request, if any.
    pub(super) fn connect(&mut self, dial: Dial) -> Dialled {
        let protocol = dial.request.as_ref().map_or("TCP", HttpRequest::transport);
        let path = self.find_path(protocol, &dial.sender, dial.to);
        match &path.route {
            Some(Route::Chosen(choice)) => self.note_endpoint(dial.origin, choice.to),
            Some(Route::Blocked { .. }) => {}
            Some(Route::Direct(_)) | None => self.note_endpoint(dial.origin, dial.to),
        }
        let Some(rule_time) = self.track(&dial, &path) else { return Dialled::Other };

        let network_delay = self.networking.fabric.base_latency();
        match path.end {
            PathEnd::Arrives(node, to) => {
                return self.send_to_machine(dial, &path, node, to, rule_time);
            }
            PathEnd::ApiServer(server) => self.send_to_api_server(dial, &path, server),
            PathEnd::Etcd(host) => self.send_to_etcd(dial, &path, host),
            PathEnd::Refused => {
                self.send_result(dial.origin, OutgoingResult::Refused, network_delay)
            }
            PathEnd::NoRoute(_) => {
                self.send_result(dial.origin, OutgoingResult::NoRoute, network_delay)
            }
            PathEnd::Denied(_) => return Dialled::Denied,
            // No response: the sender times out.
            PathEnd::Dropped
            | PathEnd::PoweredOff(_)
            | PathEnd::Partitioned(..)
            | PathEnd::OtherSegment(..)
            | PathEnd::Private(_) => {}
        }
        Dialled::Other
    }

    pub(super) fn note_endpoint(&mut self, origin: Origin, endpoint: SocketAddr) {
        self.networking.requests.note_endpoint(origin, endpoint.ip());
    }

    /// Lets the routing node remember the connection. Returns the time that its Service rules take,
    /// or `None` if its conntrack table is full.
    fn track(&mut self, dial: &Dial, path: &ConnectionPath) -> Option<SimDuration> {
        let now = self.now();
        let network = &mut self.networking.services;
        let entries = dial.request.as_ref().map_or(1, |request| request.weight);
        if !path.routing_node.is_empty()
            && !network.conntrack.try_insert(&path.routing_node, entries, now, TCP_TIMEOUT)
        {
            // The kernel logs `nf_conntrack: table full, dropping packet`; the sender is not
            // notified.
            return None;
        }

        let Some(Route::Chosen(choice)) = &path.route else { return Some(SimDuration::ZERO) };
        network.record_choice(choice, (dial.sender.ip, dial.sender.port), now);
        Some(network.proxy().mode.lookup_time(network.rule_set_size()))
    }

    fn send_to_machine(
        &mut self,
        dial: Dial,
        path: &ConnectionPath,
        node_index: NodeIndex,
        to: SocketAddr,
        rule_time: SimDuration,
    ) -> Dialled {
        let Dial { origin, mut request, cause, .. } = dial;
        let target = Arc::clone(&self.machines.nodes[node_index].name);
        let payload = request
            .as_ref()
            .map_or(0, |request| message_size(&request.headers, request.body.len()));
        let Some(delay) = self.networking.transit_time(&path.routing_node, &target, payload) else {
            return Dialled::Other;
        };

        // The server sees the request after DNAT and SNAT.
        if let Some(request) = &mut request {
            request.port = to.port();
            request.from =
                self.router().snat_address(path.route.as_ref(), &target).or(request.from);
        }
        self.schedule(delay + rule_time, Hop::Arrive { origin, node_index, to, request, cause });
        Dialled::Underway(Connection { node_index: node_index.0, to })
    }

    fn send_to_api_server(&mut self, dial: Dial, path: &ConnectionPath, server: ControlPlaneIndex) {
        let target = &self.control_plane[server].name;
        let Some(delay) = self.networking.transit_time(&path.routing_node, target, 0) else {
            return;
        };

        let Dial { origin, request, cause, .. } = dial;
        let round_trip = delay * 2;
        match request {
            Some(request) => {
                let connection = ApiConnection { server, origin, round_trip };
                self.hand_off(Handoff::Https { connection, request, cause });
            }
            None => self.send_result(origin, OutgoingResult::Connected, round_trip),
        }
    }

    fn send_to_etcd(
        &mut self,
        dial: Dial,
        path: &ConnectionPath,
        control_plane: ControlPlaneIndex,
    ) {
        let target = &self.control_plane[control_plane].name;
        let Some(delay) = self.networking.transit_time(&path.routing_node, target, 0) else {
            return;
        };

        let origin = dial.origin;
        match dial.request {
            Some(request) if *request.method == *etcd::PROTOCOL => {
                self.schedule(
                    delay,
                    Hop::EtcdRequest { origin, control_plane, body: request.body },
                );
            }
            // Any client but `etcdctl` gets no further than the TCP handshake.
            _ => self.send_result(origin, OutgoingResult::Connected, delay * 2),
        }
    }

    /// Carries the outcome of a connection from the node that took it back to the sender's machine.
    pub(super) fn send_back(
        &mut self,
        from: NodeIndex,
        sender_host: &str,
        origin: Origin,
        outcome: SocketOutcome,
    ) {
        let (result, payload) = match outcome {
            SocketOutcome::Answered(response) => {
                let size = message_size(&response.headers, response.body.len());
                (OutgoingResult::Http(response), size)
            }
            SocketOutcome::Connected => (OutgoingResult::Connected, 0),
            SocketOutcome::Refused => (OutgoingResult::Refused, 0),
            SocketOutcome::Reset => (OutgoingResult::Reset, 0),
            SocketOutcome::Unreachable => return,
        };

        let source = Arc::clone(&self.machines.nodes[from].name);
        if self.networking.fabric.can_reach(&source, sender_host)
            && let Some(delay) = self.networking.transit_time(&source, sender_host, payload)
        {
            self.send_result(origin, result, delay);
        }
    }
}

/// The approximate size of an HTTP message in bytes.
fn message_size(headers: &[(String, String)], body: usize) -> u64 {
    let header_bytes: usize =
        headers.iter().map(|(name, value)| name.len() + value.len() + 4).sum();
    (header_bytes + body) as u64 + 64
}

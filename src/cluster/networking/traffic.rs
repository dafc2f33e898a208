//! Traffic between machines: DNS resolution, endpoint selection by kube-proxy, connection and
//! response. The senders are [load clients](crate::networking::load_clients) and processes in
//! containers.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_etcd::RequestId;
use podlab_machine::cri::{
    Certificate, ConntrackTable, DnsOutcome, HttpRequest, Outgoing, OutgoingId, OutgoingResult,
    SandboxId, SocketOutcome,
};
use podlab_machine::data::etcd;
use podlab_network::load::Connection;
use podlab_network::proxy::conntrack::TCP_TIMEOUT;
use podlab_network::{Outcome, Route};

use crate::index::{AddonIndex, ControlPlaneIndex, NodeIndex};
use crate::networking::connection_path::{PathEnd, Sender};
use crate::signal::Signal;
use crate::state::Cluster;

/// Who sent a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A load client: its index and the request number.
    Load(usize, u64),
    /// A process on a machine.
    Process(NodeIndex, OutgoingId),
    /// An external client, through a forwarded port.
    Forward {
        /// The port-forward request.
        call: u64,
        connection: u32,
        port: u16,
    },
    /// A reverse proxy: request ID and attempt.
    Proxied(u64, u32),
    /// An API server calling a webhook: control plane node index, API request and call number.
    Webhook(ControlPlaneIndex, RequestId, u32),
}

/// The next step of a request in flight.
#[derive(Clone, Debug)]
pub enum Hop {
    /// A connection attempt reaches the machine that has, or had, the address.
    Arrive {
        origin: Origin,
        node_index: NodeIndex,
        to: SocketAddr,
        /// The HTTP request; only a TCP connection when absent.
        request: Option<HttpRequest>,
        cause: CauseId,
    },
    /// An `etcdctl` request reaches a member.
    EtcdRequest { origin: Origin, control_plane: ControlPlaneIndex, body: Vec<u8> },
    /// A DNS response reaches the client.
    DnsResponse {
        origin: Origin,
        outcome: DnsOutcome,
        /// The responding server, if it runs in a Pod.
        addon_index: Option<AddonIndex>,
    },
    /// A load client's slow DNS lookup completes.
    Resolved {
        load: usize,
        /// The request number.
        number: u64,
        ip: IpAddr,
    },
    /// The result reaches the sender.
    Return { origin: Origin, result: OutgoingResult },
    /// The sender's timeout expires.
    Timeout { origin: Origin },
}

impl Cluster {
    /// Handles a network operation of a process.
    pub(crate) fn on_outgoing(
        &mut self,
        node_index: NodeIndex,
        sandbox: SandboxId,
        id: OutgoingId,
        outgoing: Outgoing,
        cause: CauseId,
    ) {
        let origin = Origin::Process(node_index, id);
        let entry = &self.nodes[node_index];
        let from = if entry.machine.is_dialled(id) {
            Some(entry.config.address)
        } else {
            entry.machine.sandbox(sandbox).and_then(|sandbox| sandbox.config.ip)
        };
        let sender = Sender { node: Some(Arc::clone(&entry.name)), ip: from, port: None };

        match outgoing {
            Outgoing::Dns { server, name, record, port } => {
                let sender = Sender { port, ..sender };
                let options = entry
                    .machine
                    .sandbox(sandbox)
                    .map(|sandbox| sandbox.config.dns.options.clone());
                // If the query is dropped, the process waits for its own timeout.
                if !self.conntrack_drops_query(
                    &sender,
                    server,
                    &options.unwrap_or_default(),
                    record,
                ) {
                    self.query_name_server(origin, &sender, server, &name, record);
                }
            }
            Outgoing::Http { to, request } => {
                let request = HttpRequest { from, ..request };
                self.open_connection(
                    origin,
                    &sender,
                    self.router().behind_loopback(node_index, request.transport(), to),
                    Some(request),
                    cause,
                );
            }
            Outgoing::Tcp { to } => self.open_connection(
                origin,
                &sender,
                self.router().behind_loopback(node_index, "TCP", to),
                None,
                cause,
            ),
            Outgoing::Conntrack => {
                let is_host = entry
                    .machine
                    .sandbox(sandbox)
                    .is_some_and(|sandbox| sandbox.config.host_network);
                let table = if is_host {
                    self.conntrack_table(&Arc::clone(&entry.name))
                } else {
                    ConntrackTable::default()
                };
                self.send_result(origin, OutgoingResult::Conntrack(table), SimDuration::ZERO);
            }
            Outgoing::Host(call) => self.on_host_call(origin, node_index, &call, cause),
            Outgoing::Echo { to } => self.ping(origin, &sender, to),
        }
    }

    fn conntrack_table(&self, node: &str) -> ConntrackTable {
        let tables = &self.networking.services.conntrack;
        let insert_failed = tables.insert_failed(node);
        ConntrackTable {
            count: tables.count(node, self.now),
            insert_failed,
            drop: insert_failed + tables.dropped(node),
            full_at: tables.full_at(node).collect(),
        }
    }

    /// Whether the client accepts the server's certificate. True if the connection failed before
    /// the handshake.
    fn is_tls_valid(&self, host: &str, result: &OutgoingResult) -> bool {
        match result {
            OutgoingResult::Http(response) => {
                response.certificate.as_ref().is_some_and(|certificate| {
                    let trusted = [Certificate::clone(certificate)];
                    certificate.verify_error(host, &trusted, self.now).is_none()
                })
            }
            // The peer accepted the connection but does not speak TLS.
            OutgoingResult::Connected => false,
            _ => true,
        }
    }

    /// Opens a connection along its [path](crate::networking::connection_path) and sends the
    /// request, if any.
    pub(crate) fn open_connection(
        &mut self,
        origin: Origin,
        sender: &Sender,
        to: SocketAddr,
        request: Option<HttpRequest>,
        cause: CauseId,
    ) {
        let mut random = self.networking.random.clone();
        let path = self.router().connection_path(
            request.as_ref().map_or("TCP", HttpRequest::transport),
            sender,
            to,
            &mut random,
        );
        self.networking.random = random;

        let network_delay = SimDuration::from_micros(self.spec.delays.network);
        let network = &mut self.networking.services;
        let entries = request.as_ref().map_or(1, |request| request.weight);
        if !path.routing_node.is_empty()
            && !network.conntrack.try_insert(&path.routing_node, entries, self.now, TCP_TIMEOUT)
        {
            // The kernel logs `nf_conntrack: table full, dropping packet`; the sender is not
            // notified.
            return;
        }

        let mut lookup = SimDuration::ZERO;
        if let Some(Route::Chosen(choice)) = &path.route {
            network.record_choice(choice, (sender.ip, sender.port), self.now);
            lookup = network.proxy().mode.lookup_time(network.rule_set_size());
        }

        match path.end {
            PathEnd::Arrives(node_index, to) => {
                let target = Arc::clone(&self.nodes[node_index].name);
                let payload = request
                    .as_ref()
                    .map_or(0, |request| message_size(&request.headers, request.body.len()));
                let Some(delay) = self.transit_time(&path.routing_node, &target, payload) else {
                    return;
                };
                let delay = delay + lookup;

                if let Origin::Load(load, number) = origin {
                    self.networking.loads[load]
                        .connected(number, Connection { node_index: node_index.0, to });
                }
                let from = self.router().snat_address(path.route.as_ref(), &target);
                let request = request.map(|request| HttpRequest {
                    port: to.port(),
                    from: from.or(request.from),
                    ..request
                });
                self.schedule_after(
                    delay,
                    Signal::Hop(Box::new(Hop::Arrive { origin, node_index, to, request, cause })),
                );
            }
            PathEnd::ApiServer(server) => {
                let target = Arc::clone(&self.control_plane[server].name);
                let Some(delay) = self.transit_time(&path.routing_node, &target, 0) else { return };
                match request {
                    Some(request) => self.serve_https(server, origin, &request, delay * 2, cause),
                    None => self.send_result(origin, OutgoingResult::Connected, delay * 2),
                }
            }
            PathEnd::Etcd(control_plane) => {
                let target = Arc::clone(&self.control_plane[control_plane].name);
                let Some(delay) = self.transit_time(&path.routing_node, &target, 0) else { return };
                match request.filter(|request| *request.method == *etcd::PROTOCOL) {
                    Some(request) => {
                        self.schedule_after(
                            delay,
                            Signal::Hop(Box::new(Hop::EtcdRequest {
                                origin,
                                control_plane,
                                body: request.body,
                            })),
                        );
                    }
                    None => self.send_result(origin, OutgoingResult::Connected, delay * 2),
                }
            }
            PathEnd::Refused => self.send_result(origin, OutgoingResult::Refused, network_delay),
            PathEnd::NoRoute(_) => self.send_result(origin, OutgoingResult::NoRoute, network_delay),
            PathEnd::Denied(_) => {
                if let Origin::Load(load, number) = origin {
                    self.networking.loads[load].set_timeout_outcome(number, Outcome::Denied);
                }
            }
            // No response: the sender times out.
            PathEnd::Dropped
            | PathEnd::PoweredOff(_)
            | PathEnd::Partitioned(..)
            | PathEnd::OtherSegment(..)
            | PathEnd::Private(_) => {}
        }
    }

    /// The time to carry `payload` bytes between two machines; `None` if they are dropped.
    pub(crate) fn transit_time(
        &mut self,
        source: &str,
        target: &str,
        payload: u64,
    ) -> Option<SimDuration> {
        if !self.networking.fabric.fits_mtu(source, target, payload) {
            return None;
        }
        let retransmission_delay = self.networking.retransmission_delay(source, target)?;
        Some(self.latency(source, target) + retransmission_delay)
    }

    pub(crate) fn on_hop(&mut self, hop: Hop) {
        match hop {
            Hop::Arrive { origin, node_index, to, request, cause } => {
                self.on_arrival(origin, node_index, to, request, cause)
            }
            Hop::EtcdRequest { origin, control_plane, body } => {
                self.on_etcd_call(origin, control_plane, &body)
            }
            Hop::Return { origin, result } => self.on_result(origin, result),
            Hop::DnsResponse { origin, outcome, addon_index } => {
                self.on_dns_response(origin, outcome, addon_index)
            }
            Hop::Resolved { load, number, ip } => self.on_resolved(load, number, ip),
            Hop::Timeout { origin: Origin::Load(load, number) } => {
                self.on_attempt_finished(load, number, None);
            }
            Hop::Timeout { origin: Origin::Proxied(id, attempt) } => {
                self.on_upstream_timeout(id, attempt)
            }
            Hop::Timeout { .. } => {}
        }
    }

    fn on_arrival(
        &mut self,
        origin: Origin,
        node_index: NodeIndex,
        to: SocketAddr,
        request: Option<HttpRequest>,
        cause: CauseId,
    ) {
        if !self.nodes[node_index].is_on {
            return;
        }
        let Some(sandbox) = self.nodes.find_sandbox(node_index, to) else {
            // The address belonged to a deleted Pod, so nothing replies on the bridge.
            return self.send_result(origin, OutgoingResult::NoRoute, SimDuration::from_secs(3));
        };

        if let Origin::Proxied(id, attempt) = origin {
            self.networking.addons.in_flight.mark_connected(id, attempt);
        }

        // An ingress controller's requests are routed by its add-on, not by the program in the
        // container.
        if let (Some(request), Some(addon_index)) =
            (&request, self.router().balancer_listening_on(node_index, sandbox, to.port()))
        {
            return self.accept_proxied(addon_index, origin, request.clone(), cause);
        }

        let now = self.now;
        let entry = &mut self.nodes[node_index];
        // On a port without a certificate, a TLS client only gets a TCP connection.
        let speaks_tls = entry
            .machine
            .sandbox(sandbox)
            .is_some_and(|it| it.certificates.contains_key(&to.port()));
        let socket = match request.filter(|request| request.tls.is_none() || speaks_tls) {
            Some(request) => entry.machine.http_request(now, sandbox, request, cause),
            None => entry.machine.tcp_connect(now, sandbox, to.port(), cause),
        };
        entry.sockets.insert(socket, origin);
        self.schedule_machine_wake(node_index);
    }

    /// Returns the outcome of an inbound connection to its sender.
    pub(crate) fn on_socket_done(
        &mut self,
        node_index: NodeIndex,
        origin: Origin,
        outcome: SocketOutcome,
    ) {
        if let Origin::Forward { call, connection, port } = origin {
            return self.on_port_forward_done(call, connection, port, outcome);
        }

        let result = match outcome {
            SocketOutcome::Answered(response) => OutgoingResult::Http(response),
            SocketOutcome::Connected => OutgoingResult::Connected,
            SocketOutcome::Refused => OutgoingResult::Refused,
            SocketOutcome::Reset => OutgoingResult::Reset,
            SocketOutcome::Unreachable => return,
        };

        let source = self.nodes[node_index].name.clone();
        let target = self.origin_host(origin);
        let payload = match &result {
            OutgoingResult::Http(response) => message_size(&response.headers, response.body.len()),
            _ => 0,
        };
        if self.networking.can_reach(&source, &target)
            && let Some(delay) = self.transit_time(&source, &target, payload)
        {
            self.send_result(origin, result, delay);
        }
    }

    fn origin_host(&self, origin: Origin) -> std::sync::Arc<str> {
        match origin {
            Origin::Load(load, _) => {
                let sender = self.load_sender(&self.networking.loads[load].spec);
                sender.and_then(|sender| sender.node).unwrap_or_default()
            }
            Origin::Process(node_index, _) => self.nodes[node_index].name.clone(),
            Origin::Proxied(id, _) => self.proxy_host(id),
            Origin::Webhook(server, ..) => self.control_plane[server].name.clone(),
            Origin::Forward { call, .. } => self
                .external
                .stream_target(call)
                .map_or_else(Default::default, |target| self.nodes[target.node_index].name.clone()),
        }
    }

    pub(crate) fn send_result(
        &mut self,
        origin: Origin,
        result: OutgoingResult,
        delay: SimDuration,
    ) {
        self.schedule_after(delay, Signal::Hop(Box::new(Hop::Return { origin, result })));
    }

    pub(crate) fn on_result(&mut self, origin: Origin, result: OutgoingResult) {
        let now = self.now;
        match origin {
            Origin::Load(load, number) => {
                if closes_connection(&result) {
                    self.networking.loads[load].close(number);
                }
                let is_trusted = !self.networking.loads[load].spec.is_secure
                    || self.is_tls_valid(&self.networking.loads[load].spec.host, &result);
                let outcome = if is_trusted { outcome_of(&result) } else { Outcome::Untrusted };
                self.on_attempt_finished(load, number, Some(outcome));
            }
            Origin::Proxied(id, attempt) => self.on_upstream_response(id, attempt, result),
            Origin::Webhook(server, request, number) => {
                self.on_webhook_result(server, request, number, &result)
            }
            // Port-forward connections never leave their node.
            Origin::Forward { .. } => {}
            Origin::Process(node_index, id) => {
                self.nodes[node_index].machine.complete_outgoing(now, id, result);
                self.schedule_machine_wake(node_index);
            }
        }
    }
}

/// Whether the response has `Connection: close`.
fn closes_connection(result: &OutgoingResult) -> bool {
    let OutgoingResult::Http(response) = result else { return false };
    response
        .headers
        .iter()
        .any(|(name, value)| name.eq_ignore_ascii_case("connection") && value == "close")
}

/// The approximate size of an HTTP message in bytes.
fn message_size(headers: &[(String, String)], body: usize) -> u64 {
    let header_bytes: usize =
        headers.iter().map(|(name, value)| name.len() + value.len() + 4).sum();
    (header_bytes + body) as u64 + 64
}

fn outcome_of(result: &OutgoingResult) -> Outcome {
    match result {
        OutgoingResult::Http(response) if response.status < 400 => Outcome::Ok,
        OutgoingResult::Http(_) => Outcome::Wrong,
        OutgoingResult::Connected | OutgoingResult::Echo { .. } => Outcome::Ok,
        OutgoingResult::Dns(_) => Outcome::NoName,
        // Load clients never query conntrack.
        OutgoingResult::Conntrack(_) => Outcome::Ok,
        OutgoingResult::Refused => Outcome::Refused,
        OutgoingResult::Reset => Outcome::Reset,
        OutgoingResult::NoRoute => Outcome::TimedOut,
    }
}

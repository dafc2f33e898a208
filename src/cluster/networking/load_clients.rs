//! Runs a scenario's load clients: request rate, DNS lookups, keep-alive connections and retries.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_machine::DnsConfig;
use podlab_machine::cri::{Certificate, DnsOutcome, HttpRequest, OutgoingResult};
use podlab_machine::runtime::stand_in::is_due_to_assumed_call;
use podlab_network::load::{Connection, NextAction};
use podlab_network::{Load, LoadSource, LoadSpec, Outcome};

use super::connection_path::{Router, Sender};
use super::dns::{DnsClient, stub};
use super::entrances::VISITOR_IP;
use super::hop::{Hop, Origin};
use super::request_log::EndedRequest;
use super::traffic::{Dial, Dialled, Traffic};
use crate::index::NodeIndex;
use crate::nodes::Nodes;
use crate::signal::Signal;

/// The load clients of a cluster. A request is known by its client's index and its number.
#[derive(Clone)]
pub(crate) struct LoadClients {
    loads: Vec<Load>,
    /// By the index of the client.
    resolvers: Vec<StubResolver>,
    cluster_domain: Arc<str>,
}

/// A client's `resolv.conf`, and the search for its host that follows from it.
#[derive(Clone)]
struct StubResolver {
    config: Arc<DnsConfig>,
    search: Arc<stub::Search>,
}

impl StubResolver {
    fn new(config: Arc<DnsConfig>, host: &str) -> Self {
        Self { search: Arc::new(stub::Search::new(&config, host)), config }
    }

    /// A client in a Pod has the file of that Pod, which may have been replaced.
    fn follow_pod(&mut self, spec: &LoadSpec, nodes: &Nodes) {
        if let LoadSource::Pod(namespace, name) = &spec.stand
            && let Some((_, sandbox)) = nodes.running_sandbox(namespace, name)
            && !Arc::ptr_eq(&self.config, &sandbox.config.dns)
        {
            *self = Self::new(Arc::clone(&sandbox.config.dns), &spec.host);
        }
    }
}

impl LoadClients {
    pub(crate) fn new(cluster_domain: &str) -> Self {
        Self { loads: Vec::new(), resolvers: Vec::new(), cluster_domain: cluster_domain.into() }
    }

    pub(crate) fn all(&self) -> &[Load] {
        &self.loads
    }

    pub(super) fn add(&mut self, spec: LoadSpec) -> usize {
        // Even a client outside the cluster can resolve cluster names.
        let config = stub::default_config(&spec.namespace, &self.cluster_domain);
        self.resolvers.push(StubResolver::new(config.into(), &spec.host));
        self.loads.push(Load::new(spec));
        self.loads.len() - 1
    }

    /// Sends a client's next request and schedules the one after it.
    pub(super) fn send_next(&mut self, index: usize, traffic: &mut Traffic<'_>) {
        // The index comes from an input, so there may be no such client.
        let Some(load) = self.loads.get_mut(index) else { return };

        // The client keeps its rhythm even while its Pod does not run.
        traffic.machines.timeline.schedule_after(load.spec.interval(), Signal::Load(index));
        if let Some(sender) = sender_of(&load.spec, traffic.router())
            && let Some(number) = load.send(traffic.now())
        {
            self.attempt(index, number, &sender, traffic);
        }
    }

    /// Makes one attempt, on an established connection if there is one.
    fn attempt(&mut self, index: usize, number: u64, sender: &Sender, traffic: &mut Traffic<'_>) {
        let load = &mut self.loads[index];
        let spec = Arc::clone(&load.spec);
        let origin = Origin::Load(index, number);
        traffic.schedule(spec.timeout, Hop::Timeout { origin });

        if let Some(connection) = load.connection_of(number)
            && !is_closed(connection, sender, traffic.router())
        {
            return send_on(connection, origin, sender, &spec, traffic);
        }
        if sender.ip == Some(VISITOR_IP) {
            let delay = traffic.networking.fabric.base_latency();
            return match traffic.networking.address_of_entrance(&spec.host, number) {
                Some(ip) => self.connect(index, number, ip, traffic),
                None => traffic.send_result(origin, OutgoingResult::Refused, delay),
            };
        }
        if let Some(ip) = load.cached_address(traffic.now()) {
            return self.connect(index, number, ip, traffic);
        }
        if traffic.networking.dns_denial(&spec.host, sender.ip).is_some() {
            return load.set_timeout_outcome(number, Outcome::Denied);
        }

        let resolver = &mut self.resolvers[index];
        resolver.follow_pod(&spec, traffic.machines.nodes);
        match DnsClient::new(traffic, sender, &resolver.config.options).resolve(&resolver.search) {
            (None, elapsed) => {
                let result = OutgoingResult::Dns(DnsOutcome::NoSuchName(Vec::new()));
                traffic.send_result(origin, result, elapsed);
            }
            (Some(ip), elapsed) if elapsed > stub::SLOW_LOOKUP => {
                traffic.schedule(elapsed, Hop::Resolved { load: index, number, ip });
            }
            (Some(ip), _) => self.on_resolved(index, number, ip, traffic),
        }
    }

    pub(super) fn on_resolved(
        &mut self,
        index: usize,
        number: u64,
        ip: IpAddr,
        traffic: &mut Traffic<'_>,
    ) {
        self.loads[index].cache_address(ip, traffic.now());
        self.connect(index, number, ip, traffic);
    }

    fn connect(&mut self, index: usize, number: u64, ip: IpAddr, traffic: &mut Traffic<'_>) {
        let load = &mut self.loads[index];
        let Some(sender) = sender_of(&load.spec, traffic.router()) else { return };
        let dial = Dial {
            origin: Origin::Load(index, number),
            to: SocketAddr::new(ip, load.spec.port),
            request: Some(build_request(&load.spec, &sender)),
            sender,
            cause: CauseId::NONE,
        };

        match traffic.connect(dial) {
            Dialled::Underway(connection) => load.connected(number, connection),
            Dialled::Denied => load.set_timeout_outcome(number, Outcome::Denied),
            Dialled::Other => {}
        }
    }

    pub(super) fn on_result(
        &mut self,
        index: usize,
        number: u64,
        result: &OutgoingResult,
        traffic: &mut Traffic<'_>,
    ) {
        let now = traffic.now();
        let load = &mut self.loads[index];
        if closes_connection(result) {
            load.close(number);
        }

        // A real certificate often comes from cert-manager, and the Ingress has its own diagnosis.
        let is_checked = load.spec.is_secure && load.spec.route.is_none();
        let is_trusted = !is_checked || is_tls_valid(&load.spec.host, result, now);
        let outcome = if is_trusted { outcome_of(result) } else { Outcome::Untrusted };
        self.end_attempt(index, number, traffic, |load| load.finish(number, outcome, now));
    }

    pub(super) fn on_timeout(&mut self, index: usize, number: u64, traffic: &mut Traffic<'_>) {
        let now = traffic.now();
        self.end_attempt(index, number, traffic, |load| load.time_out(number, now));
    }

    /// Ends an attempt with `end`. Then retries, or logs the request if that has counted it.
    fn end_attempt(
        &mut self,
        index: usize,
        number: u64,
        traffic: &mut Traffic<'_>,
        end: impl FnOnce(&mut Load) -> NextAction,
    ) {
        let load = &mut self.loads[index];
        let before = load.total();
        let endpoint = traffic.networking.requests.take_endpoint(index, number);
        if let NextAction::Retry(number) = end(load) {
            if let Some(sender) = sender_of(&load.spec, traffic.router()) {
                self.attempt(index, number, &sender, traffic);
            }
            return;
        }

        // An attempt that had ended before is not counted again.
        let after = load.total();
        let counted = Outcome::ALL.into_iter().find(|it| after.of(*it) > before.of(*it));
        if let Some(outcome) = counted {
            let at = traffic.now();
            let count = load.spec.weight();
            let request = EndedRequest { at, load: index, endpoint, outcome, count };
            traffic.networking.requests.push(request);
        }
    }
}

/// The source of a load client's requests; `None` while its Pod is not running.
pub(crate) fn sender_of(spec: &LoadSpec, router: Router<'_>) -> Option<Sender> {
    match &spec.stand {
        LoadSource::Node(node) if router.is_on(node) => Some(router.sender_on(node)),
        // Visitors outlive a node, or its failure would cost no request at all.
        LoadSource::Node(node) => {
            let other = router.nodes.iter().rfind(|other| other.is_on);
            let other = other.filter(|_| router.nodes.find(node).is_some());
            Some(router.sender_on(other.map_or(node, |other| &other.name)))
        }
        LoadSource::Outside if router.networking.entrance_of(spec).is_some() => {
            Some(Sender { ip: Some(VISITOR_IP), ..Sender::external() })
        }
        LoadSource::Outside => Some(Sender::external()),
        LoadSource::Pod(namespace, name) => {
            let (node, sandbox) = router.nodes.running_sandbox(namespace, name)?;
            Some(Sender::in_pod(node, sandbox))
        }
    }
}

/// Whether the peer has closed the connection and its node can notify the client.
fn is_closed(connection: Connection, sender: &Sender, router: Router<'_>) -> bool {
    let index = NodeIndex(connection.node_index);
    let target = &router.nodes[index];
    let is_reachable =
        target.is_on && router.networking.fabric.can_reach(sender.host(), &target.name);
    let sandbox = router.nodes.find_sandbox(index, connection.to);
    let listens = sandbox.is_some_and(|sandbox| {
        target.machine.listening_ports(sandbox).contains(&connection.to.port())
    });
    is_reachable && !listens
}

/// Sends a request on an established connection, bypassing the kube-proxy rules.
fn send_on(
    connection: Connection,
    origin: Origin,
    sender: &Sender,
    spec: &LoadSpec,
    traffic: &mut Traffic<'_>,
) {
    traffic.note_endpoint(origin, connection.to);

    let node_index = NodeIndex(connection.node_index);
    let target = Arc::clone(&traffic.machines.nodes[node_index].name);
    if traffic.networking.fabric.can_reach(sender.host(), &target)
        && let Some(delay) = traffic.networking.transit_time(sender.host(), &target, 0)
    {
        let to = connection.to;
        let request = Some(HttpRequest { port: to.port(), ..build_request(spec, sender) });
        traffic
            .schedule(delay, Hop::Arrive { origin, node_index, to, request, cause: CauseId::NONE });
    }
}

fn build_request(spec: &LoadSpec, sender: &Sender) -> HttpRequest {
    let headers = vec![("Host".to_owned(), spec.host.to_string())];
    let tls = spec.is_secure.then(|| Arc::clone(&spec.host));
    HttpRequest {
        from: sender.ip,
        headers,
        weight: spec.weight(),
        tls,
        ..HttpRequest::get(spec.port, &spec.path)
    }
}

/// Whether the client accepts the server's certificate. True if the connection failed before
/// the handshake.
fn is_tls_valid(host: &str, result: &OutgoingResult, now: SimTime) -> bool {
    match result {
        OutgoingResult::Http(response) => {
            response.certificate.as_ref().is_some_and(|certificate| {
                // A load client trusts any issuer; it checks the name and the dates.
                let trusted = [Certificate::clone(certificate)];
                certificate.verify_error(host, &trusted, now).is_none()
            })
        }
        // The peer accepted the connection but does not speak TLS.
        OutgoingResult::Connected => false,
        _ => true,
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

fn outcome_of(result: &OutgoingResult) -> Outcome {
    match result {
        OutgoingResult::Http(response) if response.status < 400 => Outcome::Ok,
        OutgoingResult::Http(response) if is_due_to_assumed_call(response) => Outcome::AssumedCall,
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

//! Runs a scenario's load clients: request rate, DNS lookups, keep-alive connections and retries.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{DnsOutcome, HttpRequest, OutgoingResult};
use podlab_network::load::{Connection, NextAction};
use podlab_network::{Load, LoadSource, LoadSpec, Outcome};

use crate::index::NodeIndex;
use crate::networking::connection_path::Sender;
use crate::networking::dns::stub;
use crate::networking::traffic::{Hop, Origin};
use crate::signal::Signal;
use crate::state::Cluster;

impl Cluster {
    /// Adds a load client, which sends nothing until it is started.
    pub fn add_load(&mut self, spec: LoadSpec) -> usize {
        self.networking.loads.push(Load::new(spec));
        self.networking.loads.len() - 1
    }

    #[must_use]
    pub fn loads(&self) -> &[Load] {
        &self.networking.loads
    }

    /// Sends a client's next request and schedules the one after it.
    pub(crate) fn on_load(&mut self, index: usize) {
        let Some(spec) = self.networking.loads.get(index).map(|load| Arc::clone(&load.spec)) else {
            return;
        };
        // The client keeps its rhythm even while its Pod does not run.
        self.schedule_after(spec.interval(), Signal::Load(index));

        if self.load_sender(&spec).is_none() {
            return;
        }
        if let Some(number) = self.networking.loads[index].send(self.now) {
            self.attempt_request(index, number);
        }
    }

    /// Makes one attempt, on an established connection if there is one.
    fn attempt_request(&mut self, index: usize, number: u64) {
        let spec = Arc::clone(&self.networking.loads[index].spec);
        let Some(sender) = self.load_sender(&spec) else { return };
        let origin = Origin::Load(index, number);
        self.schedule_after(spec.timeout, Signal::Hop(Box::new(Hop::Timeout { origin })));

        let existing = self.networking.loads[index].connection_of(number);
        if let Some(connection) =
            existing.filter(|connection| !self.is_closed(&sender, *connection))
        {
            return self.send_on_connection(
                origin,
                &sender,
                connection,
                build_request(&spec, &sender),
            );
        }

        if let Some(ip) = self.networking.loads[index].cached_address(self.now) {
            return self.send_load(index, number, ip);
        }

        if self.networking.dns_denial(&spec.host, sender.ip).is_some() {
            return self.networking.loads[index].set_timeout_outcome(number, Outcome::Denied);
        }
        match self.resolve_load_host(&sender, &spec) {
            (None, elapsed) => {
                let result = OutgoingResult::Dns(DnsOutcome::NoSuchName(Vec::new()));
                self.send_result(origin, result, elapsed);
            }
            (Some(ip), elapsed) if elapsed > stub::SLOW_LOOKUP => {
                self.schedule_after(
                    elapsed,
                    Signal::Hop(Box::new(Hop::Resolved { load: index, number, ip })),
                );
            }
            (Some(ip), _) => self.on_resolved(index, number, ip),
        }
    }

    pub(crate) fn on_resolved(&mut self, index: usize, number: u64, ip: IpAddr) {
        if let Some(load) = self.networking.loads.get_mut(index) {
            load.cache_address(ip, self.now);
            self.send_load(index, number, ip);
        }
    }

    fn send_load(&mut self, index: usize, number: u64, ip: IpAddr) {
        let Some(spec) = self.networking.loads.get(index).map(|load| Arc::clone(&load.spec)) else {
            return;
        };
        let Some(sender) = self.load_sender(&spec) else { return };
        let to = SocketAddr::new(ip, spec.port);
        self.open_connection(
            Origin::Load(index, number),
            &sender,
            to,
            Some(build_request(&spec, &sender)),
            CauseId::NONE,
        );
    }

    /// Whether the peer has closed the connection and its node can notify the client.
    fn is_closed(&self, sender: &Sender, connection: Connection) -> bool {
        let target = &self.nodes[NodeIndex(connection.node_index)];
        let is_reachable = target.is_on
            && self.networking.can_reach(sender.node.as_deref().unwrap_or_default(), &target.name);
        let sandbox = self.nodes.find_sandbox(NodeIndex(connection.node_index), connection.to);
        let listens = sandbox.is_some_and(|sandbox| {
            target.machine.listening_ports(sandbox).contains(&connection.to.port())
        });
        is_reachable && !listens
    }

    /// Sends a request on an established connection, bypassing the kube-proxy rules.
    fn send_on_connection(
        &mut self,
        origin: Origin,
        sender: &Sender,
        connection: Connection,
        request: HttpRequest,
    ) {
        let node_index = NodeIndex(connection.node_index);
        let to = connection.to;
        let source = sender.node.clone().unwrap_or_default();
        let target = Arc::clone(&self.nodes[node_index].name);
        let request = HttpRequest { port: to.port(), ..request };
        if self.networking.can_reach(&source, &target)
            && let Some(delay) = self.transit_time(&source, &target, 0)
        {
            let request = Some(request);
            let cause = CauseId::NONE;
            self.schedule_after(
                delay,
                Signal::Hop(Box::new(Hop::Arrive { origin, node_index, to, request, cause })),
            );
        }
    }

    /// Records an attempt's outcome (`None` for a timeout). A retry is sent immediately.
    pub(crate) fn on_attempt_finished(
        &mut self,
        index: usize,
        number: u64,
        outcome: Option<Outcome>,
    ) {
        let now = self.now;
        let Some(load) = self.networking.loads.get_mut(index) else { return };
        let next = match outcome {
            Some(outcome) => load.finish(number, outcome, now),
            None => load.time_out(number, now),
        };
        if let NextAction::Retry(number) = next {
            self.attempt_request(index, number);
        }
    }

    /// The source of a load client's requests; `None` while its Pod is not running.
    pub(crate) fn load_sender(&self, spec: &LoadSpec) -> Option<Sender> {
        match &spec.stand {
            LoadSource::Node(node) => Some(self.router().sender_on(node)),
            LoadSource::Outside => Some(Sender::external()),
            LoadSource::Pod(namespace, name) => {
                let (node, sandbox) = self.nodes.running_sandbox(namespace, name)?;
                Some(Sender {
                    node: Some(Arc::clone(&node.name)),
                    ip: sandbox.config.ip,
                    port: None,
                })
            }
        }
    }

    /// The node from which a load client sends, if any.
    #[must_use]
    pub fn node_of(&self, load: &LoadSpec) -> Option<Arc<str>> {
        self.load_sender(load)?.node
    }

    /// Resolves the target host; returns the address and the lookup time. External clients can
    /// resolve cluster names too.
    fn resolve_load_host(
        &mut self,
        sender: &Sender,
        spec: &LoadSpec,
    ) -> (Option<IpAddr>, SimDuration) {
        let pod_dns = match &spec.stand {
            LoadSource::Pod(namespace, name) => self
                .nodes
                .running_sandbox(namespace, name)
                .map(|(_, sandbox)| Arc::clone(&sandbox.config.dns)),
            _ => None,
        };
        let dns = pod_dns
            .unwrap_or_else(|| stub::default_config(&spec.namespace, &self.spec.dns.domain).into());
        self.resolve(sender, &dns, &spec.host)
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

//! Connects DNS to the cluster: sends the queries of processes and load clients, and applies what
//! they cost.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsOutcome, OutgoingResult, RecordType};
use podlab_network::proxy::conntrack::UDP_TIMEOUT;
use podlab_network::{CLUSTER_DNS, Kubernetes, QueryResult};

use super::lookup::LookupReport;
use super::name_server::NameServerState;
use super::resolver::Resolver;
use super::stub;
use crate::index::AddonIndex;
use crate::networking::connection_path::Sender;
use crate::networking::traffic::{Hop, Origin};
use crate::signal::Signal;
use crate::state::Cluster;

impl Cluster {
    /// Whether the built-in resolver serves cluster DNS, instead of Pods.
    #[must_use]
    pub fn uses_built_in_dns(&self) -> bool {
        self.networking.has_built_in_dns(CLUSTER_DNS)
    }

    /// Every Service's DNS name with the result of an A query.
    #[must_use]
    pub fn service_names(&self) -> Vec<(String, DnsOutcome)> {
        let domain = &self.spec.dns.domain;
        let table = self.networking.services.table();
        let plugin = Kubernetes::for_domain(domain);
        let existing = table.iter().filter(|(_, version)| version.service.is_some());
        let names =
            existing.map(|((namespace, service), _)| format!("{service}.{namespace}.svc.{domain}"));
        names
            .filter_map(|name| {
                let outcome = plugin.resolve(&name, RecordType::A, table, |_, _| true)?;
                Some((name, outcome))
            })
            .collect()
    }

    /// The latest name server instance of each Pod.
    #[must_use]
    pub fn name_servers(&self) -> Vec<NameServerState> {
        self.resolver().states()
    }

    pub(crate) fn resolver(&self) -> Resolver<'_> {
        Resolver {
            router: self.router(),
            round_trip: SimDuration::from_micros(self.spec.delays.network) * 2,
        }
    }

    /// Sends a process's query and schedules the response.
    pub(crate) fn query_name_server(
        &mut self,
        origin: Origin,
        sender: &Sender,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) {
        let lookup = self.resolver().lookup(sender, server, name, record);
        self.record_lookup(&lookup);
        let addon_index = lookup.responder();
        match lookup.result {
            QueryResult::Response(outcome) => {
                let hop = Hop::DnsResponse { origin, outcome, addon_index };
                self.schedule_after(lookup.elapsed, Signal::Hop(Box::new(hop)));
            }
            QueryResult::Refused => {
                self.send_result(origin, OutgoingResult::Refused, lookup.elapsed)
            }
            // The client waits for its own timeout.
            QueryResult::NoResponse => {}
        }
    }

    /// Delivers a response, unless the server has died in the meantime.
    pub(crate) fn on_dns_response(
        &mut self,
        origin: Origin,
        outcome: DnsOutcome,
        addon_index: Option<AddonIndex>,
    ) {
        if addon_index
            .is_none_or(|addon_index| self.networking.addons.is_up(addon_index, &self.nodes))
        {
            self.on_result(origin, OutgoingResult::Dns(outcome));
        }
    }

    /// Whether conntrack on the sender's node drops a query: the table is full, or two queries from
    /// one socket to a Service IP race to insert their entries.
    pub(crate) fn conntrack_drops_query(
        &mut self,
        sender: &Sender,
        server: IpAddr,
        options: &[String],
        record: RecordType,
    ) -> bool {
        let Some(node) = &sender.node else { return false };
        // Queries to a node-local cache bypass conntrack (`NOTRACK`).
        if self.resolver().has_node_local_cache(node, server) {
            return false;
        }

        let network = &mut self.networking.services;
        if !network.conntrack.try_insert(node, 1, self.now, UDP_TIMEOUT) {
            return true;
        }

        let race_percent = u64::from(network.proxy().dns_race);
        // The race needs parallel A and AAAA queries, and a destination that is subject to DNAT.
        let is_dnat = server == CLUSTER_DNS || network.table().by_ip(server).is_some();
        if race_percent == 0 || !is_dnat || !matches!(record, RecordType::A | RecordType::Aaaa) {
            return false;
        }

        let avoids_race =
            options.iter().any(|option| option.starts_with("single-request") || option == "use-vc");
        let is_lost = !avoids_race && self.networking.random.below(100) < race_percent;
        if is_lost {
            self.networking.services.conntrack.fail_insert(node);
        }
        is_lost
    }

    /// Resolves a host for a load client; returns the address and the lookup time. Queries both A
    /// and AAAA, as `getaddrinfo` does.
    pub(crate) fn resolve(
        &mut self,
        sender: &Sender,
        dns: &DnsConfig,
        host: &str,
    ) -> (Option<IpAddr>, SimDuration) {
        stub::resolve(dns, host, |server, name| {
            let is_lost = self.conntrack_drops_query(sender, server, &dns.options, RecordType::A);
            let lookup = self.resolver().lookup(sender, server, name, RecordType::A);
            // A dropped query costs the server nothing.
            if !is_lost {
                self.record_lookup(&lookup);
            }

            if let Some(responder) = lookup.responder() {
                let aaaa = self.resolver().lookup_at(sender, responder, name, RecordType::Aaaa);
                self.record_lookup(&aaaa);
            }
            (if is_lost { QueryResult::NoResponse } else { lookup.result }, lookup.elapsed)
        })
    }

    /// Applies a lookup's side effects to every node and server involved.
    fn record_lookup(&mut self, lookup: &LookupReport) {
        for (choice, sender) in &lookup.routed {
            self.networking.services.record_choice(choice, (sender.ip, sender.port), self.now);
        }
        // Advance the random stream, so that a retry after a dead endpoint can pick another.
        self.networking.random = lookup.random.clone();

        for exchange in &lookup.exchanges {
            let Some(index) = exchange.addon_index else { continue };
            let (node, container) = self.networking.addons.location(index);
            let machine = &self.nodes[node].machine;
            let limit = machine.container(container).and_then(|it| it.config.cpu_limit_milli);
            let cpu_milli = limit.unwrap_or(machine.config().cpu_milli);
            let own_ip = self.router().addon_sender(index).ip;

            let Some(server) = self.networking.addons.name_server_mut(index) else { continue };
            if let Some(charge) = server.record(exchange, own_ip, cpu_milli, self.now) {
                let machine = &mut self.nodes[node].machine;
                machine.charge_component_cpu(self.now, container, charge.cpu_time);
                machine.set_component_memory(self.now, container, charge.memory_bytes);
                self.flush_addon_log(index);
                self.schedule_machine_wake(node);
            } else if server.core.has_log_lines() {
                self.flush_addon_log(index);
            }
        }
    }

    /// If the add-on is a name server, loads its Corefile. With an invalid one it exits.
    pub(crate) fn start_name_server(&mut self, index: AddonIndex) {
        let (node, container) = self.networking.addons.location(index);
        let Some(server) = self.networking.addons.name_server_mut(index) else { return };

        let machine = &mut self.nodes[node].machine;
        if let Err(error) = server.load(machine, container, self.now) {
            machine.write_component_log(self.now, container, &error);
            machine.exit_component(self.now, container, 1);
            self.schedule_machine_wake(node);
        }
    }
}

//! Sends the DNS queries of processes and load clients, and applies what they cost.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::cri::{OutgoingResult, RecordType};
use podlab_network::proxy::conntrack::UDP_TIMEOUT;
use podlab_network::{CLUSTER_DNS, QueryResult};

use super::lookup::{Exchange, LookupReport};
use super::resolver::Resolver;
use super::stub::Search;
use crate::index::AddonIndex;
use crate::networking::connection_path::Sender;
use crate::networking::hop::{Hop, Origin};
use crate::networking::traffic::Traffic;
use crate::nodes::Placement;

/// One sender of real queries, which leave their marks on nodes and servers.
pub(in crate::networking) struct DnsClient<'c, 'a> {
    traffic: &'c mut Traffic<'a>,
    sender: &'c Sender,
    /// The `options` of its `resolv.conf`.
    options: &'c [String],
}

impl<'c, 'a> DnsClient<'c, 'a> {
    pub(in crate::networking) fn new(
        traffic: &'c mut Traffic<'a>,
        sender: &'c Sender,
        options: &'c [String],
    ) -> Self {
        Self { traffic, sender, options }
    }

    fn resolver(&self) -> Resolver<'_> {
        Resolver::new(self.traffic.router())
    }

    /// Sends a process's query and schedules the response.
    pub(in crate::networking) fn query(
        &mut self,
        origin: Origin,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) {
        if self.conntrack_drops_query(server, record) {
            return;
        }

        let lookup = self.resolver().lookup(self.sender, server, name, record);
        self.record_lookup(&lookup);
        let addon_index = lookup.responder();
        match lookup.result {
            QueryResult::Response(outcome) => self
                .traffic
                .schedule(lookup.elapsed, Hop::DnsResponse { origin, outcome, addon_index }),
            QueryResult::Refused => {
                self.traffic.send_result(origin, OutgoingResult::Refused, lookup.elapsed)
            }
            // The client waits for its own timeout.
            QueryResult::NoResponse => {}
        }
    }

    /// Resolves a host for a load client; returns the address and the lookup time. Queries both A
    /// and AAAA, as `getaddrinfo` does.
    pub(in crate::networking) fn resolve(
        &mut self,
        search: &Search,
    ) -> (Option<IpAddr>, SimDuration) {
        search.run(|server, name| {
            let is_lost = self.conntrack_drops_query(server, RecordType::A);
            let lookup = self.resolver().lookup(self.sender, server, name, RecordType::A);
            // A dropped query costs the server nothing.
            if !is_lost {
                self.record_lookup(&lookup);
            }

            if let Some(responder) = lookup.responder() {
                let aaaa =
                    self.resolver().lookup_at(self.sender, responder, name, RecordType::Aaaa);
                self.record_lookup(&aaaa);
            }
            (if is_lost { QueryResult::NoResponse } else { lookup.result }, lookup.elapsed)
        })
    }

    /// Whether conntrack on the sender's node drops a query: the table is full, or two queries from
    /// one socket to a Service IP race to insert their entries.
    fn conntrack_drops_query(&mut self, server: IpAddr, record: RecordType) -> bool {
        let Some(node) = &self.sender.node else { return false };
        // Queries to a node-local cache bypass conntrack (`NOTRACK`).
        if self.resolver().has_node_local_cache(node, server) {
            return false;
        }

        let now = self.traffic.now();
        let networking = &mut *self.traffic.networking;
        let network = &mut networking.services;
        if !network.conntrack.try_insert(node, 1, now, UDP_TIMEOUT) {
            return true;
        }

        let race_percent = u64::from(network.proxy().dns_race);
        if race_percent == 0 {
            return false;
        }

        // The race needs parallel A and AAAA queries, and a destination that is subject to DNAT.
        let is_dnat = server == CLUSTER_DNS || network.table().by_ip(server).is_some();
        if !is_dnat || !matches!(record, RecordType::A | RecordType::Aaaa) {
            return false;
        }

        let avoids_race = self
            .options
            .iter()
            .any(|option| option.starts_with("single-request") || option == "use-vc");
        let is_lost = !avoids_race && networking.random.below(100) < race_percent;
        if is_lost {
            network.conntrack.fail_insert(node);
        }
        is_lost
    }

    /// Applies a lookup's side effects to every node and server involved.
    fn record_lookup(&mut self, lookup: &LookupReport) {
        let now = self.traffic.now();
        let networking = &mut *self.traffic.networking;
        for (choice, sender) in &lookup.routed {
            networking.services.record_choice(choice, (sender.ip, sender.port), now);
        }
        // Advance the random stream, so that a retry after a dead endpoint can pick another.
        networking.random = lookup.random.clone();

        for exchange in &lookup.exchanges {
            if let Some(index) = exchange.addon_index {
                self.charge_server(index, exchange);
            }
        }
    }

    /// Counts a query against the CPU and memory of the container that has answered it.
    fn charge_server(&mut self, index: AddonIndex, exchange: &Exchange) {
        // The server names its own address only in the error that it logs.
        let own_ip = exchange
            .reply
            .upstream_error
            .and_then(|_| self.traffic.router().addon_sender(index).ip);
        let addons = &mut self.traffic.networking.addons;
        let machines = &mut self.traffic.machines;
        let now = machines.now();

        let Placement { node, container } = addons.placement(index);
        let machine = &machines.nodes[node].machine;
        let limit =
            machine.container(container).and_then(|container| container.config.cpu_limit_milli);
        let cpu_milli = limit.unwrap_or(machine.config().cpu_milli);

        let Some(server) = addons.name_server_mut(index) else { return };
        if let Some(charge) = server.record(exchange, own_ip, cpu_milli, now) {
            let machine = &mut machines.nodes[node].machine;
            machine.charge_component_cpu(now, container, charge.cpu_time);
            machine.set_component_memory(now, container, charge.memory_bytes);
            addons.flush_log(index, machines.nodes, now);
            machines.wake(node);
        } else if server.core.has_log_lines() {
            addons.flush_log(index, machines.nodes, now);
        }
    }
}

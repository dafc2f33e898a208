//! DNS clients: single queries from processes, and a stub resolver for load clients.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsOutcome, OutgoingResult, RecordType, resolved_address};
use podlab_network::proxy::conntrack::UDP_TIMEOUT;
use podlab_network::{CLUSTER_DNS, Denial, QueryResult};

use crate::index::AddonIndex;
use crate::networking::Networking;
use crate::networking::connection_path::Sender;
use crate::networking::traffic::{Hop, Origin};
use crate::signal::Signal;
use crate::state::Cluster;

/// Only lookups slower than this delay a load client's connection.
const SLOW_LOOKUP: SimDuration = SimDuration::from_millis(5);

impl Networking {
    /// The NetworkPolicy denial, if any, that blocks a Pod's queries to the cluster DNS.
    pub(crate) fn dns_denial(&self, host: &str, from: Option<IpAddr>) -> Option<Box<Denial>> {
        if host.parse::<IpAddr>().is_ok() {
            return None;
        }
        self.fabric.policies()?.verdict_on_dns(from?, CLUSTER_DNS, "UDP").err()
    }
}

impl Cluster {
    /// Sends a process's query and schedules the response.
    pub(crate) fn query_name_server(
        &mut self,
        origin: Origin,
        sender: &Sender,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) {
        let lookup = self.dns_lookup(sender, server, name, record);
        self.record_lookup(&lookup);
        match lookup.result {
            QueryResult::Response(outcome) => {
                let addon_index = lookup.exchanges.last().and_then(|exchange| exchange.addon_index);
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
        if self.has_node_local_cache(node, server) {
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
        if let Ok(ip) = host.parse() {
            return (Some(ip), SimDuration::ZERO);
        }

        let mut elapsed = SimDuration::ZERO;
        for name in dns.search_names(host) {
            let mut response = None;
            for server in (0..dns.attempts()).flat_map(|_| &dns.nameservers) {
                let is_lost =
                    self.conntrack_drops_query(sender, *server, &dns.options, RecordType::A);
                let lookup = self.dns_lookup(sender, *server, &name, RecordType::A);
                // A dropped query costs the server nothing.
                if !is_lost {
                    self.record_lookup(&lookup);
                }
                if let Some(addon_index) =
                    lookup.exchanges.last().and_then(|exchange| exchange.addon_index)
                {
                    let aaaa_lookup =
                        self.dns_lookup_at(sender, addon_index, &name, RecordType::Aaaa);
                    self.record_lookup(&aaaa_lookup);
                }

                let timed_out = is_lost
                    || matches!(lookup.result, QueryResult::NoResponse)
                    || lookup.elapsed > dns.timeout();
                elapsed += if timed_out { dns.timeout() } else { lookup.elapsed };
                if let (QueryResult::Response(outcome), false) = (lookup.result, timed_out) {
                    response = Some(outcome);
                    break;
                }
            }

            match response {
                // No server responded, so the remaining search domains are not tried.
                None => return (None, elapsed),
                Some(DnsOutcome::Records(records)) => {
                    if let Some(ip) = resolved_address(&name, &records) {
                        return (Some(ip), elapsed);
                    }
                }
                Some(_) => {}
            }
        }
        (None, elapsed)
    }

    pub(crate) fn is_slow_lookup(elapsed: SimDuration) -> bool {
        elapsed > SLOW_LOOKUP
    }

    /// `/etc/resolv.conf` for a client that has a namespace but is not a Pod.
    pub(crate) fn default_dns_config(&self, namespace: &str) -> DnsConfig {
        let domain = &self.spec.dns.domain;
        DnsConfig {
            nameservers: vec![CLUSTER_DNS],
            searches: vec![
                format!("{namespace}.svc.{domain}"),
                format!("svc.{domain}"),
                domain.clone(),
            ],
            options: vec!["ndots:5".to_owned()],
        }
    }
}

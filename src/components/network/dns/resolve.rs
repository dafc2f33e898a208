//! CoreDNS query handling: runs the plugin chain of the server block with the longest matching
//! zone.

use std::cmp::Reverse;
use std::net::IpAddr;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};
use podlab_model::{Meta, Pod, Resource};

use super::chain::{Chain, Forward, Hosts};
use super::core_dns::CoreDns;
use super::corefile::is_in_zone;
use super::kubernetes::Kubernetes;
use super::query::{NameServers, Query, QueryResult, Reply, cname_target};

/// The timeout per upstream server. Source: `plugin/forward`, "the read timeout is static at 2s";
/// overall, `defaultTimeout`.
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(2);
const FORWARD_TRIES: usize = 2;
/// Limits recursion through CNAMEs and `autopath`.
const DEPTH_MAX: usize = 8;

/// The first of the server blocks with the longest zone that contains the name.
pub(super) fn chain_for<'a>(chains: &'a [Chain], name: &str) -> Option<&'a Chain> {
    let matching = chains.iter().filter_map(|chain| Some((longest_zone(chain, name)?, chain)));
    matching.min_by_key(|(length, _)| Reverse(*length)).map(|(_, chain)| chain)
}

fn longest_zone(chain: &Chain, name: &str) -> Option<usize> {
    chain.zones.iter().filter(|zone| is_in_zone(name, zone)).map(String::len).max()
}

/// The `hosts` plugin; `None` passes the query on.
fn answer_from_hosts(hosts: &Hosts, query: &Query) -> Option<DnsOutcome> {
    let lines = hosts.lines.iter().filter(|(_, names)| names.contains(&query.name));
    let addresses: Vec<IpAddr> = lines.map(|(ip, _)| *ip).collect();
    if addresses.is_empty() {
        return (!hosts.falls_through).then(|| DnsOutcome::NoSuchName(Vec::new()));
    }

    let of_family =
        addresses.into_iter().filter(|ip| ip.is_ipv4() == (query.record == RecordType::A));
    let records =
        of_family.map(|ip| DnsRecord { name: query.name.clone(), data: DnsData::Address(ip) });
    Some(DnsOutcome::Records(records.collect()))
}

impl CoreDns {
    /// Resolves a query without side effects; [`record_query`](Self::record_query) updates the
    /// cache, counters and log.
    pub fn resolve(&self, query: &Query, now: SimTime, upstream: &mut dyn NameServers) -> Reply {
        match self.known_replies.get(query) {
            Some(reply) => reply.clone(),
            None => self.resolve_at_depth(query, now, upstream, 0),
        }
    }

    /// The reply, if it depends on nothing but the Corefile and the informers, and is neither cached
    /// nor logged.
    pub(super) fn repeatable_reply(&self, chain: &Chain, query: &Query) -> Option<Reply> {
        let is_cached = |is_success| {
            chain
                .cache
                .as_ref()
                .is_some_and(|rules| rules.ttl(&query.name, is_success) > SimDuration::ZERO)
        };
        let has_other_plugins = chain.logs_queries
            || chain.autopath
            || chain.hosts.is_some()
            || !chain.rewrites.is_empty();
        if has_other_plugins || is_cached(true) || is_cached(false) || !self.has_synced() {
            return None;
        }

        let plugin = chain.kubernetes.as_ref()?;
        let outcome = self.ask_kubernetes(plugin, query)?;
        cname_target(&outcome).is_none().then(|| Reply::new(outcome, plugin.ttl))
    }

    fn ask_kubernetes(&self, plugin: &Kubernetes, query: &Query) -> Option<DnsOutcome> {
        let is_pod = |ip, namespace: &str| self.namespace_of(ip).as_deref() == Some(namespace);
        plugin.resolve(&query.name, query.record, &self.table, is_pod)
    }

    fn resolve_at_depth(
        &self,
        query: &Query,
        now: SimTime,
        upstream: &mut dyn NameServers,
        depth: usize,
    ) -> Reply {
        // REFUSED, which resolvers take as a failure too.
        let failure = Reply::new(DnsOutcome::ServerFailure, SimDuration::ZERO);
        let Some(chain) = chain_for(&self.chains, &query.name).filter(|_| depth <= DEPTH_MAX)
        else {
            return failure;
        };

        if let Some((outcome, expires_at)) = self.cache.get(&(query.name.clone(), query.record))
            && *expires_at > now
            && chain.cache.is_some()
        {
            return Reply { is_cached: true, ..Reply::new(outcome.clone(), expires_at.since(now)) };
        }

        let mut name = query.name.clone();
        let mut rewrites = Vec::new();
        for rule in &chain.rewrites {
            let Some(other) = rule.apply(&name) else { continue };
            rewrites.push((rule, std::mem::replace(&mut name, other.clone()), other));
            if !rule.continues {
                break;
            }
        }

        if rewrites.is_empty() {
            return self.run_plugins(chain, query, now, upstream, depth);
        }

        // The answers are renamed in reverse order, each rule undoing its own change.
        let mut reply = self.run_plugins(chain, &query.with_name(&name), now, upstream, depth);
        for (rule, original, found) in rewrites.iter().rev() {
            rule.rewrite_response(&mut reply.outcome, original, found);
        }
        reply
    }

    fn run_plugins(
        &self,
        chain: &Chain,
        query: &Query,
        now: SimTime,
        upstream: &mut dyn NameServers,
        depth: usize,
    ) -> Reply {
        if let Some(reply) = self.autopath(chain, query, now, upstream, depth) {
            return reply;
        }

        if let Some(outcome) =
            chain.hosts.as_ref().and_then(|hosts| answer_from_hosts(hosts, query))
        {
            return Reply::new(outcome, SimDuration::from_secs(3_600));
        }

        if let Some(plugin) = &chain.kubernetes {
            // SERVFAIL and not NXDOMAIN: the name may well exist, and clients cache a denial.
            if plugin.zones.iter().any(|zone| is_in_zone(&query.name, zone)) && !self.has_synced() {
                return Reply::new(DnsOutcome::ServerFailure, SimDuration::ZERO);
            }
            if let Some(outcome) = self.ask_kubernetes(plugin, query) {
                return match cname_target(&outcome) {
                    // An ExternalName Service: the server follows the CNAME itself.
                    Some(target) => {
                        let found = self.resolve_at_depth(
                            &query.with_name(target),
                            now,
                            upstream,
                            depth + 1,
                        );
                        found.with_cname(&query.name, target)
                    }
                    None => Reply::new(outcome, plugin.ttl),
                };
            }
        }

        match chain.forward_for(&query.name) {
            Some(forward) => self.forward(forward, chain, query, upstream),
            None => Reply::new(DnsOutcome::ServerFailure, SimDuration::ZERO),
        }
    }

    /// `autopath @kubernetes`: on a query for the first search domain, the server walks the whole
    /// search list.
    fn autopath(
        &self,
        chain: &Chain,
        query: &Query,
        now: SimTime,
        upstream: &mut dyn NameServers,
        depth: usize,
    ) -> Option<Reply> {
        let domain = chain.kubernetes.as_ref().filter(|_| chain.autopath && depth == 0)?.domain();
        let namespace = self.namespace_of(query.from?)?;
        let bare = query.name.strip_suffix(&format!(".{namespace}.svc.{domain}"))?.to_owned();

        let tried =
            [query.name.clone(), format!("{bare}.svc.{domain}"), format!("{bare}.{domain}"), bare];
        for name in &tried {
            let reply = self.resolve_at_depth(&query.with_name(name), now, upstream, depth + 1);
            if matches!(&reply.outcome, DnsOutcome::Records(_)) {
                // The client asked for the first name, so another one needs a CNAME to it.
                if *name == query.name {
                    return Some(reply);
                }
                return Some(reply.with_cname(&query.name, name));
            }
        }
        Some(Reply::new(DnsOutcome::NoSuchName(Vec::new()), SimDuration::ZERO))
    }

    fn forward(
        &self,
        rule: &Forward,
        chain: &Chain,
        query: &Query,
        upstream: &mut dyn NameServers,
    ) -> Reply {
        // CoreDNS picks upstreams at random; this uses round robin.
        let offset = usize::try_from(self.usage.questions).unwrap_or(0);
        let count = rule.servers.len().max(1);
        let mut upstream_error = None;

        for server in (0..rule.servers.len().min(FORWARD_TRIES))
            .map(|index| rule.servers[(offset + index) % count])
        {
            match upstream.send_query(server, query) {
                QueryResult::Response(outcome) => {
                    let is_success = matches!(outcome, DnsOutcome::Records(_));
                    let ttl = chain
                        .cache
                        .as_ref()
                        .map_or(SimDuration::ZERO, |rules| rules.ttl(&query.name, is_success));
                    return Reply::new(outcome, ttl);
                }
                QueryResult::Refused => {
                    upstream_error = upstream_error.or(Some((server, "read: connection refused")))
                }
                QueryResult::NoResponse => {
                    upstream.wait(READ_TIMEOUT);
                    upstream_error = upstream_error.or(Some((server, "i/o timeout")));
                }
            }
        }
        Reply { upstream_error, ..Reply::new(DnsOutcome::ServerFailure, SimDuration::ZERO) }
    }

    /// The namespace of the Pod with this address, with `pods verified`.
    fn namespace_of(&self, ip: IpAddr) -> Option<String> {
        let ip = ip.to_string();
        let pods = self.pods.as_ref()?.store().iter().filter_map(Pod::of);
        let found = pods
            .filter(|pod| pod.spec.host_network != Some(true))
            .find(|pod| pod.status.pod_ip() == Some(&ip));
        found.map(|pod| pod.metadata.namespace().to_owned())
    }
}

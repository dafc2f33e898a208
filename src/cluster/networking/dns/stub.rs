//! The stub resolver of a load client: goes through the search list and the name servers of its
//! `resolv.conf`.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsOutcome, resolved_address};
use podlab_network::{CLUSTER_DNS, QueryResult};

/// Only lookups slower than this delay a load client's connection.
pub(crate) const SLOW_LOOKUP: SimDuration = SimDuration::from_millis(5);

/// `/etc/resolv.conf` for a client that has a namespace but is not a Pod.
pub(crate) fn default_config(namespace: &str, domain: &str) -> DnsConfig {
    DnsConfig {
        nameservers: vec![CLUSTER_DNS],
        searches: vec![
            format!("{namespace}.svc.{domain}"),
            format!("svc.{domain}"),
            domain.to_owned(),
        ],
        options: vec!["ndots:5".to_owned()],
    }
}

/// Returns the address of `host`, and how long it took to find it. `ask` sends one query to one
/// server, and returns its result and the time that it took.
pub(crate) fn resolve(
    config: &DnsConfig,
    host: &str,
    ask: impl FnMut(IpAddr, &str) -> (QueryResult, SimDuration),
) -> (Option<IpAddr>, SimDuration) {
    Search::new(config, host).run(ask)
}

/// The queries that a `resolv.conf` prescribes for a host. A load client repeats them for every
/// request.
pub(crate) struct Search {
    /// Set if the host is an address.
    literal: Option<IpAddr>,
    names: Vec<String>,
    /// Each name server, once for every attempt.
    servers: Vec<IpAddr>,
    timeout: SimDuration,
}

impl Search {
    pub(crate) fn new(config: &DnsConfig, host: &str) -> Self {
        Self {
            literal: host.parse().ok(),
            names: config.search_names(host),
            servers: config.nameservers.repeat(config.attempts() as usize),
            timeout: config.timeout(),
        }
    }

    /// See [`resolve`].
    pub(crate) fn run(
        &self,
        mut ask: impl FnMut(IpAddr, &str) -> (QueryResult, SimDuration),
    ) -> (Option<IpAddr>, SimDuration) {
        let mut elapsed = SimDuration::ZERO;
        if let Some(ip) = self.literal {
            return (Some(ip), elapsed);
        }

        for name in &self.names {
            let response = self.servers.iter().find_map(|server| {
                let (result, took) = ask(*server, name);
                let timed_out = matches!(result, QueryResult::NoResponse) || took > self.timeout;
                elapsed += if timed_out { self.timeout } else { took };
                match result {
                    QueryResult::Response(outcome) if !timed_out => Some(outcome),
                    _ => None,
                }
            });

            // If no server responds, the remaining search domains are not tried.
            let Some(outcome) = response else { break };
            if let DnsOutcome::Records(records) = outcome
                && let Some(ip) = resolved_address(name, &records)
            {
                return (Some(ip), elapsed);
            }
        }
        (None, elapsed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names_asked(result: fn() -> QueryResult) -> Vec<String> {
        let mut names = Vec::new();
        let (address, _) = resolve(&default_config("shop", "cluster.local"), "web", |_, name| {
            names.push(name.to_owned());
            (result(), SimDuration::ZERO)
        });
        assert_eq!(address, None);
        names.dedup();
        names
    }

    #[test]
    fn an_unknown_name_is_tried_in_every_search_domain() {
        let names = names_asked(|| QueryResult::Response(DnsOutcome::NoSuchName(Vec::new())));
        assert_eq!(names.len(), 4, "{names:?}");
    }

    #[test]
    fn silence_ends_the_search() {
        assert_eq!(names_asked(|| QueryResult::NoResponse).len(), 1);
    }
}

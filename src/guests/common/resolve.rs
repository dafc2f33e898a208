//! The stub resolver: `/etc/hosts`, the search list, `ndots`, retries (resolv.conf(5)).

use std::net::{IpAddr, Ipv4Addr};

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{
    DnsOutcome, DnsRecord, Outgoing, OutgoingId, OutgoingResult, RecordType,
};
use podlab_machine::fs::Node;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

/// How long `dig` and `nslookup` wait for an answer. Source: BIND, `dighost.c`.
const TIMEOUT: SimDuration = SimDuration::from_secs(5);

/// Where Debian and Ubuntu put a machine's own name in `/etc/hosts`.
const OWN_NAME_ADDRESS: IpAddr = IpAddr::V4(Ipv4Addr::new(127, 0, 1, 1));

/// A DNS lookup in progress.
#[derive(Clone, Debug)]
pub struct Resolver {
    /// The full names to query, in the order of the search list.
    candidates: Vec<String>,
    next: usize,
    record: RecordType,
    servers: Vec<IpAddr>,
    /// Unanswered queries for the current candidate.
    failed_attempts: usize,
    attempts: usize,
    timeout: SimDuration,
    /// The name as given. The C library still queries it when a search list candidate times out.
    bare_name: Option<String>,
    /// A server has failed for some candidate, so "not found" would not be certain.
    has_failed: bool,
    pending: Option<(OutgoingId, SimTime)>,
    /// The source port, if it is fixed.
    pub port: Option<u16>,
}

/// The state or result of a lookup.
#[derive(Clone, Debug, PartialEq)]
pub enum Resolution {
    /// Records, with the full name that had them.
    Records(String, Vec<DnsRecord>),
    /// No candidate exists. Holds the aliases that were returned.
    NotFound(Vec<DnsRecord>),
    ServerFailure,
    TimedOut,
    /// Nothing listens on the server's port.
    Refused,
    /// The pending query and its deadline.
    Waiting(OutgoingId, SimTime),
}

impl Resolver {
    /// A search for `name` as the C library does it. Source: glibc, `resolv/res_query.c`.
    #[must_use]
    pub fn new(name: &str, host: HostPid, kernel: &Kernel<'_>) -> Self {
        let dns = &kernel.sandbox.config.dns;
        debug_assert!(kernel.sandbox.processes.contains_key(&host), "a running process asks");
        let attempts = usize::try_from(dns.attempts()).unwrap_or(1);
        Self {
            timeout: dns.timeout(),
            bare_name: Some(name.trim_end_matches('.').to_owned()),
            ..Self::with_candidates(
                dns.search_names(name),
                RecordType::A,
                dns.nameservers.clone(),
                attempts,
            )
        }
    }

    /// Queries exactly these names, with `attempts` tries per server.
    #[must_use]
    pub fn with_candidates(
        candidates: Vec<String>,
        record: RecordType,
        servers: Vec<IpAddr>,
        attempts: usize,
    ) -> Self {
        Self {
            candidates,
            next: 0,
            record,
            servers,
            failed_attempts: 0,
            attempts,
            timeout: TIMEOUT,
            bare_name: None,
            has_failed: false,
            pending: None,
            port: None,
        }
    }

    /// Advances the lookup: retries, or moves on to the next candidate.
    pub fn step(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Resolution {
        let mut aliases = Vec::new();
        loop {
            let Some((pending, deadline)) = self.pending else {
                if self.servers.is_empty() {
                    return Resolution::TimedOut;
                }
                let Some(name) = self.candidates.get(self.next).cloned() else {
                    return if self.has_failed {
                        Resolution::ServerFailure
                    } else {
                        Resolution::NotFound(aliases)
                    };
                };

                // The servers take turns after each failure.
                let server = self.servers[self.failed_attempts % self.servers.len()];
                let query = Outgoing::Dns { server, name, record: self.record, port: self.port };
                self.pending = Some((kernel.send_request(host, query), kernel.now + self.timeout));
                continue;
            };

            let name = self.candidates.get(self.next).cloned().unwrap_or_default();
            match kernel.take_response(pending) {
                Some(OutgoingResult::Dns(DnsOutcome::Records(records))) if !records.is_empty() => {
                    return Resolution::Records(name, records);
                }
                // Without records the search goes on, also after a server failure.
                Some(OutgoingResult::Dns(outcome)) => {
                    match outcome {
                        DnsOutcome::NoSuchName(records) => aliases = records,
                        DnsOutcome::ServerFailure => self.has_failed = true,
                        DnsOutcome::Records(_) => {}
                    }
                    self.move_to(self.next + 1);
                }
                // A refusal counts as a failed try, without the wait for the timeout.
                Some(_) if self.is_last_try() => return Resolution::Refused,
                Some(_) => self.failed_attempts += 1,
                None if kernel.now >= deadline => {
                    kernel.cancel_request(pending);
                    if !self.is_last_try() {
                        self.failed_attempts += 1;
                    } else if !self.skip_to_bare() {
                        return Resolution::TimedOut;
                    }
                }
                None => return Resolution::Waiting(pending, deadline),
            }
            self.pending = None;
        }
    }

    fn move_to(&mut self, candidate: usize) {
        self.next = candidate;
        self.failed_attempts = 0;
    }

    fn is_last_try(&self) -> bool {
        self.failed_attempts + 1 >= self.attempts * self.servers.len()
    }

    /// Abandons the search list. Returns whether the bare name is still to be queried.
    fn skip_to_bare(&mut self) -> bool {
        let Some(bare_name) = self.bare_name.take() else { return false };
        let mut left = self.next + 1..self.candidates.len();
        let Some(index) = left.find(|index| self.candidates[*index] == bare_name) else {
            return false;
        };

        self.move_to(index);
        self.candidates.truncate(index + 1);
        true
    }
}

/// Resolves without a name server: an IP literal, `localhost`, or an entry of `/etc/hosts`.
pub fn resolve_locally(name: &str, kernel: &mut Kernel<'_>) -> Option<IpAddr> {
    if let Ok(address) = name.parse() {
        return Some(address);
    }

    // Most names are not in the file, which is quicker to see than to parse it.
    let text = hosts_text(kernel)
        .filter(|text| text.to_ascii_lowercase().contains(&name.to_ascii_lowercase()))?;
    let address = entries_in(&text).find(|entry| entry.has_name(name))?.address;
    // Only at its real address does a simulated machine reach its own NodePorts and host ports.
    let is_own = address == OWN_NAME_ADDRESS && kernel.sandbox.is_login();
    kernel.sandbox.config.ip.filter(|_| is_own).or(Some(address))
}

/// A line of `/etc/hosts`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostsEntry {
    pub address: IpAddr,
    /// The canonical name, and then its aliases.
    pub names: Vec<String>,
}

impl HostsEntry {
    #[must_use]
    pub fn has_name(&self, name: &str) -> bool {
        self.names.iter().any(|own| own.eq_ignore_ascii_case(name))
    }
}

/// The `/etc/hosts` of the Pod, or for somebody who is logged in, that of the machine.
pub fn hosts_entries(kernel: &mut Kernel<'_>) -> Vec<HostsEntry> {
    hosts_text(kernel).iter().flat_map(|text| entries_in(text)).collect()
}

fn hosts_text(kernel: &mut Kernel<'_>) -> Option<String> {
    let files = if kernel.sandbox.is_login() {
        &kernel.shared.host
    } else {
        kernel.sandbox.fill_pod_files()
    };
    let Some(Node::File(file)) = files.get(&["etc", "hosts"]) else { return None };
    Some(String::from_utf8_lossy(&file.bytes()).into_owned())
}

fn entries_in(text: &str) -> impl Iterator<Item = HostsEntry> {
    text.lines().filter_map(|line| {
        let mut words = line.split('#').next()?.split_whitespace();
        let address = words.next()?.parse().ok()?;
        Some(HostsEntry { address, names: words.map(str::to_owned).collect() })
    })
}

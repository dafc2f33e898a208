//! The name servers outside the cluster.
//!
//! They know only the names that a scenario defines. Other names give NXDOMAIN.

use std::collections::BTreeMap;
use std::net::IpAddr;

use podlab_engine::SortedMap;
use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExternalDns {
    servers: SortedMap<IpAddr, SortedMap<String, IpAddr>>,
}

impl ExternalDns {
    /// Adds records to a server, creating it if needed.
    pub fn add(&mut self, server: IpAddr, names: &BTreeMap<String, IpAddr>) {
        let names =
            names.iter().map(|(name, ip)| (name.trim_end_matches('.').to_ascii_lowercase(), *ip));
        self.servers.entry(server).or_default().extend(names);
    }

    /// `None` if there is no server at that address.
    #[must_use]
    pub fn resolve(&self, server: IpAddr, name: &str, record: RecordType) -> Option<DnsOutcome> {
        let known = self.servers.get(&server)?;
        Some(match known.get(name) {
            Some(ip) if record == RecordType::A => DnsOutcome::Records(vec![DnsRecord {
                name: name.to_owned(),
                data: DnsData::Address(*ip),
            }]),
            Some(_) => DnsOutcome::Records(Vec::new()),
            None => DnsOutcome::NoSuchName(Vec::new()),
        })
    }
}

//! The table of Services and their endpoints, in the versions that nodes may still be using.

use std::collections::VecDeque;
use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::Meta;
use podlab_model::core::Service;

use super::endpoint::Endpoints;
use super::proxy::cost::RuleSetSize;

/// Namespace and name of a Service.
pub type ServiceName = (Arc<str>, Arc<str>);

#[derive(Clone, Debug, Default)]
pub struct ServiceTable {
    entries: SortedMap<ServiceName, VecDeque<Version>>,
    by_ip: SortedMap<IpAddr, ServiceName>,
    by_node_port: SortedMap<u16, ServiceName>,
    by_health_check_port: SortedMap<u16, ServiceName>,
    size: RuleSetSize,
}

/// A Service and its endpoints from time `at` onward.
#[derive(Clone, Debug)]
pub struct Version {
    pub at: SimTime,
    /// `None` if the Service does not exist.
    pub service: Option<Arc<Service>>,
    pub endpoints: Endpoints,
    /// The rule sync time, on top of the node's own lag.
    pub sync: SimDuration,
}

impl Version {
    /// When `node` has programmed this version. A change that arrives during a sync waits for the
    /// next one.
    #[must_use]
    pub(crate) fn programmed_at(&self, node: &str, lag: SimDuration) -> SimTime {
        self.at + node_lag(node, self.at, lag.max(self.sync)) + self.sync
    }

    fn programmed_everywhere_at(&self, lag: SimDuration) -> SimTime {
        self.at + lag.max(self.sync) + self.sync
    }
}

impl ServiceTable {
    /// Adds a version and drops those that no node can still be using. `oldest` is the earliest
    /// stop time of any stopped kube-proxy, whose version must be retained.
    pub fn push(
        &mut self,
        name: ServiceName,
        version: Version,
        lag: SimDuration,
        oldest: Option<SimTime>,
    ) {
        let versions = self.entries.entry(name.clone()).or_default();
        let before = versions.back().cloned();

        // A version can go once its successor has reached every node.
        let needed_from = oldest.map_or(version.at, |oldest| oldest.min(version.at));
        while versions
            .get(1)
            .is_some_and(|second| second.programmed_everywhere_at(lag) <= needed_from)
        {
            versions.pop_front();
        }

        let after = version.service.clone();
        self.size += RuleSetSize::for_service(after.as_deref(), &version.endpoints);
        let is_deleted = version.service.is_none() && version.endpoints.is_empty();
        versions.push_back(version);
        if let Some(before) = &before {
            self.size -= RuleSetSize::for_service(before.service.as_deref(), &before.endpoints);
        }

        // A deleted Service needs no entry once no older version is in use.
        if is_deleted && versions.len() == 1 {
            self.entries.remove(&name);
        }

        // Most changes concern only endpoints, and leave the addresses as they are.
        let before = before.and_then(|before| before.service);
        let is_same =
            matches!((&before, &after), (Some(before), Some(after)) if Arc::ptr_eq(before, after));
        if !is_same {
            self.reindex(&name, before.as_deref(), after.as_deref());
        }
    }

    /// The total rule set size of the newest versions.
    #[must_use]
    pub fn size(&self) -> RuleSetSize {
        self.size
    }

    #[must_use]
    pub fn newest(&self, name: &ServiceName) -> Option<&Version> {
        self.entries.get(name)?.back()
    }

    /// The version of a Service that `node` has programmed by `now`.
    #[must_use]
    pub(crate) fn programmed(
        &self,
        name: &ServiceName,
        node: &str,
        now: SimTime,
        lag: SimDuration,
    ) -> Option<&Version> {
        let versions = self.entries.get(name)?;
        versions.iter().rev().find(|version| {
            // After the longest lag, every node has it.
            version.at + lag.max(version.sync) + version.sync <= now
                || version.programmed_at(node, lag) <= now
        })
    }

    /// The Service with this cluster or external address.
    #[must_use]
    pub fn by_ip(&self, ip: IpAddr) -> Option<&ServiceName> {
        self.by_ip.get(&ip)
    }

    /// The Service with this node port.
    #[must_use]
    pub fn by_node_port(&self, port: u16) -> Option<&ServiceName> {
        self.by_node_port.get(&port)
    }

    pub(crate) fn by_health_check_port(&self, port: u16) -> Option<&ServiceName> {
        self.by_health_check_port.get(&port)
    }

    /// All Services, newest version of each.
    pub fn iter(&self) -> impl Iterator<Item = (&ServiceName, &Version)> {
        self.entries.iter().filter_map(|(name, versions)| Some((name, versions.back()?)))
    }

    fn reindex(&mut self, name: &ServiceName, before: Option<&Service>, after: Option<&Service>) {
        for ip in before.into_iter().flat_map(addresses) {
            // Another Service may have taken the address over in the meantime.
            if self.by_ip.get(&ip) == Some(name) {
                self.by_ip.remove(&ip);
            }
        }
        for port in before.into_iter().flat_map(node_ports) {
            if self.by_node_port.get(&port) == Some(name) {
                self.by_node_port.remove(&port);
            }
        }
        if let Some(port) = before.and_then(health_check_port)
            && self.by_health_check_port.get(&port) == Some(name)
        {
            self.by_health_check_port.remove(&port);
        }

        self.by_health_check_port
            .extend(after.and_then(health_check_port).map(|port| (port, name.clone())));
        self.by_ip.extend(after.into_iter().flat_map(addresses).map(|ip| (ip, name.clone())));
        self.by_node_port
            .extend(after.into_iter().flat_map(node_ports).map(|port| (port, name.clone())));
    }
}

/// A deterministic delay of up to `lag` that varies by node and change.
fn node_lag(node: &str, at: SimTime, lag: SimDuration) -> SimDuration {
    let mut hash = at.as_micros() ^ 0x9e37_79b9_7f4a_7c15;
    for byte in node.bytes() {
        hash = podlab_engine::fnv::mix_64a(hash, u64::from(byte));
        hash ^= hash >> 29;
    }
    SimDuration::from_micros(hash % (lag.as_micros() + 1))
}

#[must_use]
pub(crate) fn name_of(service: &Service) -> ServiceName {
    (service.metadata.namespace().into(), service.metadata.name().into())
}

fn addresses(service: &Service) -> Vec<IpAddr> {
    let Some(spec) = &service.spec else { return Vec::new() };
    let own = spec.cluster_ip.iter().chain(spec.external_ips.iter().flatten()).map(String::as_str);
    own.chain(load_balancer_ips(service)).filter_map(|ip| ip.parse().ok()).collect()
}

/// The addresses in `status.loadBalancer.ingress`.
pub(crate) fn load_balancer_ips(service: &Service) -> impl Iterator<Item = &str> {
    let ingresses =
        service.status.as_ref().and_then(|status| status.load_balancer.as_ref()?.ingress.as_ref());
    ingresses.into_iter().flatten().filter_map(|ingress| ingress.ip.as_deref())
}

fn node_ports(service: &Service) -> Vec<u16> {
    let ports = service.spec.iter().filter_map(|spec| spec.ports.as_ref()).flatten();
    ports.filter_map(|port| u16::try_from(port.node_port?).ok()).filter(|port| *port != 0).collect()
}

fn health_check_port(service: &Service) -> Option<u16> {
    let port = service.spec.as_ref()?.health_check_node_port?;
    u16::try_from(port).ok().filter(|port| *port != 0)
}

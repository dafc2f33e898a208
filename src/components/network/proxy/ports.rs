//! The Service ports for which a node has rules, as the tools that list those rules need them.
//!
//! Models `BaseServicePortInfo` of `pkg/proxy/serviceport.go`.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_model::core::ServicePort;

use super::chain::port_name;
use super::route::{affinity_timeout, usable_endpoints};
use crate::network::Network;
use crate::service_table::{ServiceName, Version, load_balancer_ips};

#[derive(Clone, Debug)]
pub struct ProgrammedPort {
    /// `namespace/name:port`.
    pub name: String,
    /// `TCP` or `UDP`.
    pub protocol: String,
    /// The cluster IP and the port.
    pub address: SocketAddr,
    /// When the Service or its endpoints last changed, as far as the node knows.
    pub changed_at: SimTime,
    /// What the traffic policy `Cluster` chooses from.
    pub endpoints: Vec<SocketAddr>,
    pub(super) local_endpoints: Vec<SocketAddr>,
    pub(super) node_port: Option<u16>,
    pub(super) external_ips: Vec<IpAddr>,
    pub(super) load_balancer_ips: Vec<IpAddr>,
    pub(super) source_ranges: Vec<String>,
    pub(super) is_internal_local: bool,
    pub(super) is_external_local: bool,
    pub(super) affinity: Option<SimDuration>,
}

impl ProgrammedPort {
    pub(super) fn endpoints_for(&self, is_local: bool) -> &[SocketAddr] {
        if is_local { &self.local_endpoints } else { &self.endpoints }
    }

    pub(super) fn is_exposed(&self) -> bool {
        self.node_port.is_some()
            || !self.external_ips.is_empty()
            || !self.load_balancer_ips.is_empty()
    }
}

impl Network {
    /// What [`Network::route`] uses on `node`: stale if its kube-proxy lags or is stopped.
    #[must_use]
    pub fn programmed_ports(&self, node: &str, now: SimTime) -> Vec<ProgrammedPort> {
        let mut all = Vec::new();
        for (name, _) in self.table().iter() {
            let Some(version) = self.programmed(name, node, now) else { continue };
            let ports = version
                .service
                .iter()
                .filter_map(|service| service.spec.as_ref()?.ports.as_ref())
                .flatten();
            all.extend(ports.filter_map(|port| self.programmed_port(name, version, port, node)));
        }
        all
    }

    /// `None` for a Service without a cluster IP.
    fn programmed_port(
        &self,
        name: &ServiceName,
        version: &Version,
        port: &ServicePort,
        node: &str,
    ) -> Option<ProgrammedPort> {
        let service = version.service.as_deref()?;
        let spec = service.spec.as_ref()?;

        Some(ProgrammedPort {
            name: port_name(name, port.name.as_deref().unwrap_or_default()),
            protocol: port.protocol.as_deref().unwrap_or("TCP").to_owned(),
            address: SocketAddr::new(
                spec.cluster_ip.as_ref()?.parse().ok()?,
                port.port.try_into().ok()?,
            ),
            changed_at: version.at,
            endpoints: self.sorted_endpoints(version, port, node, false),
            local_endpoints: self.sorted_endpoints(version, port, node, true),
            node_port: port
                .node_port
                .and_then(|port| port.try_into().ok())
                .filter(|port| *port != 0),
            external_ips: spec
                .external_ips
                .iter()
                .flatten()
                .filter_map(|ip| ip.parse().ok())
                .collect(),
            load_balancer_ips: load_balancer_ips(service)
                .filter_map(|ip| ip.parse().ok())
                .collect(),
            source_ranges: spec.load_balancer_source_ranges.clone().unwrap_or_default(),
            is_internal_local: spec.internal_traffic_policy.as_deref() == Some("Local"),
            is_external_local: spec.external_traffic_policy.as_deref() == Some("Local"),
            affinity: affinity_timeout(service),
        })
    }

    fn sorted_endpoints(
        &self,
        version: &Version,
        port: &ServicePort,
        node: &str,
        is_local: bool,
    ) -> Vec<SocketAddr> {
        let candidates = self.candidates(usable_endpoints(version, port), node, is_local);
        let mut addresses: Vec<_> =
            candidates.iter().map(|(endpoint, port)| SocketAddr::new(endpoint.ip, *port)).collect();
        // kube-proxy sorts them as text.
        addresses.stable_sort_by_key(ToString::to_string);
        addresses.dedup();
        addresses
    }
}

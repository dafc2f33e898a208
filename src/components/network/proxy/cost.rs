//! The cost model of kube-proxy: rule count, sync time and first-packet lookup time.
//!
//! Only what grows with the cluster is counted; what a small one needs is in `delays.proxy`. The
//! figures are derived from what was published, and good to a factor of two.

use std::ops::{AddAssign, SubAssign};

use podlab_engine::SimDuration;
use podlab_model::core::Service;

use super::mode::Mode;
use crate::endpoint::Endpoints;

/// Sync time per rule when the whole table is restored. Source: KEP-3453: with 5,000 nodes and
/// 150,000 Pods (some 450,000 rules), the median programming latency was 5 s, at one sync a second.
const RESTORE_NANOS: u64 = 7_000;
/// Latency per rule that a packet traverses. Source: measured with 4,500 iptables rules: 215 cycles
/// each.
const MATCH_NANOS: u64 = 70;
/// The time to write one map element or IPVS real server: a round trip to the kernel.
const ELEMENT_NANOS: u64 = 20_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RuleSetSize {
    /// Ports of Services.
    pub ports: u64,
    /// Address and port pairs: cluster IPs, external IPs and node ports.
    pub frontends: u64,
    /// Endpoints, once for every port.
    pub endpoints: u64,
}

impl RuleSetSize {
    /// Services with one port and the same number of endpoints each.
    #[must_use]
    pub(crate) const fn uniform(services: u64, endpoints: u64) -> Self {
        Self { ports: services, frontends: services, endpoints: services * endpoints }
    }

    #[must_use]
    pub(crate) fn for_service(service: Option<&Service>, endpoints: &Endpoints) -> Self {
        let spec = service.and_then(|service| service.spec.as_ref());
        let Some(spec) =
            spec.filter(|spec| spec.cluster_ip.as_deref().is_some_and(|ip| ip != "None"))
        else {
            return Self::default();
        };

        let ports = spec.ports.iter().flatten();
        let external = spec.external_ips.as_ref().map_or(0, Vec::len) as u64;
        let count = ports.clone().count() as u64;
        let node_ports = ports.filter(|port| port.node_port.is_some()).count() as u64;
        Self {
            ports: count,
            frontends: count * (1 + external) + node_ports,
            endpoints: count * endpoints.len() as u64,
        }
    }

    /// The number of iptables rules, IPVS virtual and real servers, or nftables elements and rules
    /// on a node.
    /// Source: what `pkg/proxy/{iptables,ipvs,nftables}/proxier.go` write for a port and for an
    /// endpoint.
    #[must_use]
    pub(crate) const fn rule_count(self, mode: Mode) -> u64 {
        match mode {
            Mode::Iptables => self.frontends + self.ports + 3 * self.endpoints,
            Mode::Ipvs => self.frontends + self.endpoints,
            Mode::Nftables => self.frontends + 2 * self.ports + 2 * self.endpoints,
        }
    }
}

impl AddAssign for RuleSetSize {
    fn add_assign(&mut self, other: Self) {
        self.ports += other.ports;
        self.frontends += other.frontends;
        self.endpoints += other.endpoints;
    }
}

impl SubAssign for RuleSetSize {
    fn sub_assign(&mut self, other: Self) {
        self.ports = self.ports.saturating_sub(other.ports);
        self.frontends = self.frontends.saturating_sub(other.frontends);
        self.endpoints = self.endpoints.saturating_sub(other.endpoints);
    }
}

impl Mode {
    /// The cost of the rule set `all`, when a Service with so many `endpoints` changes.
    #[must_use]
    pub(crate) const fn cost(self, all: RuleSetSize, endpoints: u64) -> Cost {
        Cost {
            method: self.as_str(),
            rule_count: all.rule_count(self),
            sync_time: self.sync_time(all, RuleSetSize::uniform(1, endpoints)),
            first_packet_latency: self.lookup_time(all),
        }
    }

    /// The time to program `changed` on a node whose whole rule set is `all`.
    #[must_use]
    pub(crate) const fn sync_time(self, all: RuleSetSize, changed: RuleSetSize) -> SimDuration {
        let nanos = match self {
            Self::Iptables => all.rule_count(self) * RESTORE_NANOS,
            Self::Ipvs | Self::Nftables => changed.rule_count(self) * ELEMENT_NANOS,
        };
        SimDuration::from_micros(nanos / 1_000)
    }

    /// The rule lookup time of a connection's first packet. With iptables it traverses half the
    /// rules on average.
    #[must_use]
    pub const fn lookup_time(self, all: RuleSetSize) -> SimDuration {
        let nanos = match self {
            Self::Iptables => all.frontends / 2 * MATCH_NANOS,
            Self::Ipvs | Self::Nftables => 0,
        };
        SimDuration::from_micros(nanos / 1_000)
    }
}

/// The cost of one load balancing method.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// A mode of kube-proxy, or `balancer`: HAProxy or an Ingress controller, which go straight to
    /// endpoints.
    pub method: &'static str,
    /// How many rules, servers or elements there are to write, on every node or in the balancer.
    pub rule_count: u64,
    /// The time to program one added or removed endpoint.
    pub sync_time: SimDuration,
    pub first_packet_latency: SimDuration,
}

/// Compares all methods for `services` Services with `endpoints` endpoints each. A balancer adds
/// one `hop_latency`.
#[must_use]
pub fn compare(services: u64, endpoints: u64, hop_latency: SimDuration) -> Vec<Cost> {
    let all = RuleSetSize::uniform(services, endpoints);
    let proxies = Mode::ALL.map(|mode| mode.cost(all, endpoints));
    // One configuration line per server; changes are applied through the runtime socket.
    let sync_time = SimDuration::from_micros(ELEMENT_NANOS / 1_000);
    let balancer = Cost {
        method: "balancer",
        rule_count: all.frontends + all.endpoints,
        sync_time,
        first_packet_latency: hop_latency,
    };
    proxies.into_iter().chain([balancer]).collect()
}

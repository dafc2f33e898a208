//! The range of Pod addresses that `kubeadm init` is given, and what flannel needs of it and of the
//! kernel.

use std::fmt;
use std::net::Ipv4Addr;

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Verb};
use podlab_controllers::node_ipam::CidrSet;
use podlab_engine::SimTime;
use podlab_machine::kernel::settings::BR_NETFILTER;
use podlab_model::core::Node;
use podlab_model::{Kind, ObjectKey};

use super::client;
use super::workflow::{Attempt, Failure};
use crate::boot::manager_options;
use crate::control_plane::launch::failure::klog;
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::Placement;
use crate::spec::ClusterSpec;
use crate::state::Cluster;

/// Source: the default of `--node-cidr-mask-size`.
const NODE_LENGTH: u8 = 24;
/// The addresses of the machines, and those of Services.
const TAKEN: [Subnet; 2] = [
    Subnet { address: Ipv4Addr::new(10, 0, 0, 0), length: 16 },
    Subnet { address: Ipv4Addr::new(10, 96, 0, 0), length: 12 },
];
const FLANNEL_FILE: &str = "/etc/kube-flannel/net-conf.json";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Subnet {
    pub(crate) address: Ipv4Addr,
    pub(crate) length: u8,
}

impl Subnet {
    /// That of a cluster that podlab builds.
    pub(crate) fn of(spec: &ClusterSpec) -> Self {
        let (address, length) = manager_options(spec).cluster_cidr;
        Self { address, length }
    }

    fn parse(text: &str) -> Option<Self> {
        let (address, length) = text.split_once('/')?;
        let length: u8 = length.parse().ok().filter(|length| *length <= 32)?;
        let address: Ipv4Addr = address.parse().ok()?;
        let mask = u32::MAX.checked_shl(u32::from(32 - length)).unwrap_or(0);
        Some(Self { address: Ipv4Addr::from_bits(address.to_bits() & mask), length })
    }

    fn contains(self, other: Self) -> bool {
        let difference = self.address.to_bits() ^ other.address.to_bits();
        self.length <= other.length && difference.leading_zeros() >= u32::from(self.length)
    }

    /// Whether `networking.podSubnet` may be this.
    pub(super) fn check(text: &str) -> Attempt {
        let invalid = format!("networking.podSubnet: Invalid value: {text:?}");
        if text.contains(':') {
            return Err(Failure::NotModelled("IPv6 is not modelled".to_owned()));
        }

        let subnet =
            Self::parse(text).ok_or_else(|| format!("{invalid}: couldn't parse subnet"))?;
        if subnet.length > NODE_LENGTH {
            return Err(format!(
                "{invalid}: the size of pod subnet with mask {} is smaller than the size of node subnet with mask {NODE_LENGTH}",
                subnet.length
            )
            .into());
        }
        match TAKEN.into_iter().find(|taken| taken.contains(subnet) || subnet.contains(*taken)) {
            Some(taken) => Err(Failure::NotModelled(format!(
                "a Pod network that overlaps {taken} is not modelled; machines and Services are in {} and {}",
                TAKEN[0], TAKEN[1]
            ))),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.length)
    }
}

/// What flannel lacks on a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FlannelProblem {
    /// The module `br_netfilter`.
    NoBridgeFilter,
    /// The Node has no `podCIDR`.
    NoRange,
    /// The Node's `podCIDR` is no part of the `Network` in flannel's configuration.
    OtherNetwork { range: String, network: String },
}

impl FlannelProblem {
    /// Source: flannel, `main.go` and `pkg/subnet/kube/kube.go`.
    fn log_line(&self, node: &str, now: SimTime) -> String {
        const NO_LEASE: &str = "Error registering network: failed to acquire lease";

        let caller =
            if matches!(self, Self::NoBridgeFilter) { "main.go:278" } else { "main.go:359" };
        let text = match self {
            Self::NoBridgeFilter => "Failed to check br_netfilter: stat \
                /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory"
                .to_owned(),
            Self::NoRange => format!("{NO_LEASE}: node {node:?} pod cidr not assigned"),
            Self::OtherNetwork { range, network } => format!(
                "{NO_LEASE}: subnet {network:?} specified in the flannel net config doesn't contain \
                 {range:?} PodCIDR of the {node:?} node"
            ),
        };
        klog('E', caller, &text, now)
    }
}

impl Cluster {
    /// The range that a controller manager divides among the nodes; `None` if it leaves that to the
    /// network plugin.
    pub(crate) fn pod_subnet_of(&self, host: ControlPlaneIndex) -> Option<Subnet> {
        let pod =
            self.control_plane[host].static_pods.pod(ComponentName::KubeControllerManager)?.ok()?;
        pod.flag("allocate-node-cidrs").filter(|value| *value != "false")?;
        Subnet::parse(pod.flag("cluster-cidr")?).filter(|subnet| subnet.length <= NODE_LENGTH)
    }

    fn pod_range_of(&self, node: NodeIndex) -> Option<String> {
        let object = self.object(&ObjectKey::new(Kind::Node, "", &*self.nodes[node].name))?;
        object.get::<Node>()?.spec.as_ref()?.pod_cidr.clone()
    }

    /// Why flannel's agent on a machine has exited at its last start.
    #[must_use]
    pub fn flannel_problem(&self, machine: &str) -> Option<&FlannelProblem> {
        self.installer.flannel.get(&self.nodes.find(machine)?)
    }

    /// Lets the agent of a network plugin exit if it lacks something. Returns whether it runs on.
    pub(crate) fn admit_plugin_agent(&mut self, agent: Placement) -> bool {
        self.installer.flannel.remove(&agent.node);
        if self.nodes[agent.node].machine.component_of(agent.container) != Some("flannel") {
            self.choose_own_range(agent.node);
            return true;
        }

        let Some(problem) = self.check_flannel(agent) else { return true };
        let line = problem.log_line(&self.nodes[agent.node].name, self.now);
        self.machines().fail(agent, &line, 1);
        self.installer.flannel.insert(agent.node, problem);
        false
    }

    fn check_flannel(&mut self, agent: Placement) -> Option<FlannelProblem> {
        if !self.nodes[agent.node].machine.kernel_settings().has_module(BR_NETFILTER) {
            return Some(FlannelProblem::NoBridgeFilter);
        }
        // In the other clusters, the ranges and the plugin have been made to fit.
        if !self.installer.is_home_made {
            return None;
        }
        let Some(range) = self.pod_range_of(agent.node) else {
            return Some(FlannelProblem::NoRange);
        };

        let machine = &mut self.nodes[agent.node].machine;
        let file = machine.read_file(self.now, agent.container, FLANNEL_FILE).ok()?;
        let configuration: Value = serde_json::from_slice(&file).ok()?;
        let network = Subnet::parse(configuration["Network"].as_str()?)?;
        let fits = network.contains(Subnet::parse(&range)?);
        (!fits).then(|| FlannelProblem::OtherNetwork { range, network: network.to_string() })
    }

    /// The other plugins manage addresses themselves. podlab routes by the ranges of Nodes, so it
    /// writes one there.
    fn choose_own_range(&mut self, node: NodeIndex) {
        let mut hosts = self.control_plane.nodes.indices();
        if !self.installer.has_objects
            || self.pod_range_of(node).is_some()
            || hosts.any(|host| self.pod_subnet_of(host).is_some())
        {
            return;
        }

        let ranges = CidrSet::new(manager_options(&self.spec).cluster_cidr, NODE_LENGTH);
        let range =
            ranges.cidr(self.nodes.indices().take_while(|other| *other != node).count() as u32);
        let patch = json!({"spec": {"podCIDR": range, "podCIDRs": [range]}});
        let request = client::request(Verb::Patch, Kind::Node, "", &self.nodes[node].name);
        self.send_as_api_server(request.body(Body::Patch(PatchType::Merge, patch)));
    }
}

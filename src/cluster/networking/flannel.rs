//! What flannel's agent needs of its machine, and of the range of its Node.

use serde_json::Value;

use podlab_engine::{SimTime, SortedMap};
use podlab_host::subnet::Subnet;
use podlab_machine::kernel::settings::BR_NETFILTER;

use crate::control_plane::launch::failure::klog;
use crate::index::NodeIndex;
use crate::nodes::Placement;
use crate::nodes::machines::Machines;

const CONFIGURATION: &str = "/etc/kube-flannel/net-conf.json";

/// Why the agent on a machine has exited at its last start.
pub(crate) type FlannelProblems = SortedMap<NodeIndex, FlannelProblem>;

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

/// What an agent is to make of its Node's `podCIDR`.
pub(super) enum Range {
    /// podlab has made the ranges and the plugin fit.
    Fitting,
    Missing,
    Given(String),
}

/// Lets an agent that has just started exit if it lacks something.
pub(super) fn start(
    agent: Placement,
    range: Range,
    machines: &mut Machines<'_>,
) -> Option<FlannelProblem> {
    let problem = check(agent, range, machines)?;
    let line = problem.log_line(&machines.nodes[agent.node].name, machines.now());
    machines.fail(agent, &line, 1);
    Some(problem)
}

fn check(agent: Placement, range: Range, machines: &mut Machines<'_>) -> Option<FlannelProblem> {
    let now = machines.now();
    let machine = &mut machines.nodes[agent.node].machine;
    if !machine.kernel_settings().has_module(BR_NETFILTER) {
        return Some(FlannelProblem::NoBridgeFilter);
    }
    let range = match range {
        Range::Fitting => return None,
        Range::Missing => return Some(FlannelProblem::NoRange),
        Range::Given(range) => range,
    };

    let file = machine.read_file(now, agent.container, CONFIGURATION).ok()?;
    let configuration: Value = serde_json::from_slice(&file).ok()?;
    let network = Subnet::parse(configuration["Network"].as_str()?)?;
    let fits = network.contains(Subnet::parse(&range)?);
    (!fits).then(|| FlannelProblem::OtherNetwork { range, network: network.to_string() })
}

//! The faults and repairs that a learner, a teacher or a scenario's timeline can inject.

mod api_fault;
mod etcd;
mod injection;
pub mod opposite;
mod preview;
pub mod target;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::hall::Part;

pub use podlab_host::component::ComponentName;

/// A fault to inject, or its repair.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all_fields = "camelCase", deny_unknown_fields)]
pub enum Fault {
    /// A machine loses power: its processes are gone, its disk stays.
    NodeDown {
        /// Name of a worker or control plane node.
        node: String,
    },
    /// A graceful shutdown (`systemctl poweroff`): if `shutdownGracePeriod` is set, the kubelet
    /// first terminates its Pods, those of high priority last.
    NodeShutdown {
        /// Name of a worker or control plane node.
        node: String,
    },
    /// Powers a machine on again.
    NodeUp {
        /// Name of a worker or control plane node.
        node: String,
    },
    /// Equipment of the hall fails.
    EquipmentDown {
        /// `feed-a`, `feed-b`, `uplink`, `cooling-N`, `pdu-N`, `rack-N` or `switch-N`.
        unit: String,
    },
    /// Repairs equipment of the hall. What is switched off stays off.
    EquipmentUp {
        /// As in `EquipmentDown`.
        unit: String,
    },
    /// A top-of-rack switch loses packets of Pod traffic.
    LossySwitch {
        /// The number of the rack.
        rack: u32,
        /// Packet loss in percent.
        percent: u32,
    },
    /// A server of the hall is down until the repair queue has replaced a part.
    BreakServer {
        /// Node name.
        node: String,
        /// `board` when absent, or `disk`.
        #[serde(default)]
        part: Part,
    },
    /// SIGKILL to the first process of a container.
    KillContainer {
        /// The namespace of the Pod.
        #[serde(default = "default_namespace")]
        namespace: String,
        /// The Pod.
        pod: String,
        /// The container; the first one when absent.
        #[serde(default)]
        container: Option<String>,
    },
    /// `kubectl delete pod`, without waiting.
    DeletePod {
        /// The namespace of the Pod.
        #[serde(default = "default_namespace")]
        namespace: String,
        /// The Pod.
        pod: String,
    },
    /// `kubectl cordon`.
    Cordon {
        /// Node name.
        node: String,
    },
    /// `kubectl uncordon`.
    Uncordon {
        /// Node name.
        node: String,
    },
    /// A network partition: these machines can reach only each other.
    Partition {
        /// The machines on one side.
        nodes: Vec<String>,
    },
    /// Ends the partition and resets the delay, loss and MTU of every link.
    Heal,
    /// Packets to and from these machines take longer.
    SlowNetwork {
        /// Machine names.
        nodes: Vec<String>,
        /// Added latency in milliseconds, each way.
        millis: u64,
    },
    /// Pod traffic to and from these machines loses packets at random; they are retransmitted with
    /// exponential back-off.
    LossyNetwork {
        /// Machine names.
        nodes: Vec<String>,
        /// Packet loss in percent.
        percent: u32,
    },
    /// Sets the link MTU of these machines; larger packets are dropped silently.
    SmallPackets {
        /// Machine names.
        nodes: Vec<String>,
        /// In bytes.
        mtu: u32,
    },
    /// `/etc/cni/net.d` of a node is emptied: its Pods run on, new ones get no network.
    LoseNetworkPlugin {
        /// Node name.
        node: String,
    },
    /// Removes the state that the network plugin's agent wrote on a node: every new sandbox fails.
    BreakNetworkPlugin {
        /// Node name.
        node: String,
    },
    /// The network plugin of a node is set up again, as its agent would at its start.
    MendNetworkPlugin {
        /// Node name.
        node: String,
    },
    /// A component of a machine is stopped and stays stopped.
    StopComponent {
        /// `etcd`, `kube-apiserver`, `kube-scheduler`, `kube-controller-manager`, `kubelet`,
        /// `kube-proxy`.
        component: ComponentName,
        /// Which machine; every machine that runs it when absent.
        #[serde(default)]
        node: Option<String>,
    },
    /// Starts a stopped component.
    StartComponent {
        /// The component to start.
        component: ComponentName,
        /// Which machine; every machine that runs it when absent.
        #[serde(default)]
        node: Option<String>,
    },
    /// The disk of a node is filled to the last byte.
    FillDisk {
        /// Node name.
        node: String,
    },
    /// Exhausts the inodes of a node's disk, although free space remains.
    FillInodes {
        /// Node name.
        node: String,
    },
    /// Undoes `FillDisk` and `FillInodes`.
    FreeDisk {
        /// Node name.
        node: String,
    },
    /// The name of an image registry does not resolve.
    RegistryDown {
        /// Registry host, like `docker.io`; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
    },
    /// An image registry does not answer: pulls wait for half a minute before they fail.
    RegistryTimesOut {
        /// Registry host; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
    },
    /// An image registry answers slowly.
    RegistrySlow {
        /// Registry host; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
        /// How much of its speed is left, in percent.
        percent: u32,
    },
    /// An image registry rate-limits pulls (HTTP 429).
    RegistryRateLimited {
        /// Registry host; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
    },
    /// An image registry requires a login; any credentials for that registry are accepted.
    RegistryPrivate {
        /// Registry host; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
    },
    /// Restores an image registry to normal.
    RegistryUp {
        /// Registry host; all registries when absent.
        #[serde(default)]
        registry: Option<String>,
    },
    /// An etcd member crashes and its data directory is gone.
    LoseEtcdData {
        /// Name of a control plane node.
        node: String,
    },
    /// A client rewrites one large key until the old revisions fill etcd's quota.
    FillEtcd,
    /// Every certificate becomes older, as if that much time had passed. Kubelets that rotate
    /// theirs keep up.
    AgeCertificates {
        /// kubeadm's certificates are valid for 365 days.
        days: u16,
    },
    /// Writing to the disk of one etcd member takes this long.
    SlowDisk {
        /// Name of a control plane node.
        node: String,
        /// Milliseconds per fsync.
        millis: u64,
    },
}

/// Why a fault cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FaultError {
    /// No machine has that name.
    #[error("there is no machine \"{name}\"; there are {known}")]
    UnknownNode { name: String, known: String },
    /// No Pod has that name.
    #[error("there is no Pod \"{pod}\" in the namespace {namespace}")]
    UnknownPod { namespace: String, pod: String },
    /// The Pod has no node.
    #[error("the Pod \"{0}\" is not on a node yet")]
    UnscheduledPod(String),
    /// The machine does not run that component.
    #[error("{component} does not run on {node}")]
    ComponentNotOnNode { component: &'static str, node: String },
    /// No registry has that name.
    #[error("there is no registry \"{name}\"; there are {known}")]
    UnknownRegistry { name: String, known: String },
    /// The data centre has no such part, or the cluster has no data centre.
    #[error("{0}")]
    Hall(String),
    /// No running container has that name.
    #[error("no running container {0}")]
    UnknownContainer(String),
    /// The fault requires control-plane machines.
    #[error("this fault is repaired with ssh, so the scenario needs controlPlaneNodes: true")]
    NoControlPlaneMachines,
    /// etcd has no leader, or its quota is too large.
    #[error("etcd can be filled only while it has a leader and a quota of at most 8Gi")]
    CannotFillEtcd,
}

fn default_namespace() -> String {
    "default".to_owned()
}

impl Fault {
    /// The name used in scenarios and in the palette.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::NodeDown { .. } => "NodeDown",
            Self::NodeShutdown { .. } => "NodeShutdown",
            Self::NodeUp { .. } => "NodeUp",
            Self::EquipmentDown { .. } => "EquipmentDown",
            Self::EquipmentUp { .. } => "EquipmentUp",
            Self::LossySwitch { .. } => "LossySwitch",
            Self::BreakServer { .. } => "BreakServer",
            Self::KillContainer { .. } => "KillContainer",
            Self::DeletePod { .. } => "DeletePod",
            Self::Cordon { .. } => "Cordon",
            Self::Uncordon { .. } => "Uncordon",
            Self::Partition { .. } => "Partition",
            Self::Heal => "Heal",
            Self::SlowNetwork { .. } => "SlowNetwork",
            Self::LossyNetwork { .. } => "LossyNetwork",
            Self::SmallPackets { .. } => "SmallPackets",
            Self::LoseNetworkPlugin { .. } => "LoseNetworkPlugin",
            Self::BreakNetworkPlugin { .. } => "BreakNetworkPlugin",
            Self::MendNetworkPlugin { .. } => "MendNetworkPlugin",
            Self::StopComponent { .. } => "StopComponent",
            Self::StartComponent { .. } => "StartComponent",
            Self::FillDisk { .. } => "FillDisk",
            Self::FillInodes { .. } => "FillInodes",
            Self::FreeDisk { .. } => "FreeDisk",
            Self::RegistryDown { .. } => "RegistryDown",
            Self::RegistryTimesOut { .. } => "RegistryTimesOut",
            Self::RegistrySlow { .. } => "RegistrySlow",
            Self::RegistryRateLimited { .. } => "RegistryRateLimited",
            Self::RegistryPrivate { .. } => "RegistryPrivate",
            Self::RegistryUp { .. } => "RegistryUp",
            Self::LoseEtcdData { .. } => "LoseEtcdData",
            Self::FillEtcd => "FillEtcd",
            Self::AgeCertificates { .. } => "AgeCertificates",
            Self::SlowDisk { .. } => "SlowDisk",
        }
    }

    /// For example `node-2`, `default/web-1` or `kube-scheduler on master-1`; empty for the whole
    /// cluster.
    #[must_use]
    pub fn target(&self) -> String {
        match self {
            Self::NodeDown { node }
            | Self::NodeShutdown { node }
            | Self::NodeUp { node }
            | Self::BreakServer { node, .. }
            | Self::Cordon { node }
            | Self::Uncordon { node }
            | Self::FillDisk { node }
            | Self::FillInodes { node }
            | Self::FreeDisk { node }
            | Self::LoseEtcdData { node }
            | Self::LoseNetworkPlugin { node }
            | Self::BreakNetworkPlugin { node }
            | Self::MendNetworkPlugin { node } => node.clone(),
            Self::EquipmentDown { unit } | Self::EquipmentUp { unit } => unit.clone(),
            Self::LossySwitch { rack, percent } => format!("switch-{rack} ({percent} %)"),
            Self::SlowNetwork { nodes, millis } => format!("{} ({millis} ms)", nodes.join(", ")),
            Self::LossyNetwork { nodes, percent } => format!("{} ({percent} %)", nodes.join(", ")),
            Self::SmallPackets { nodes, mtu } => format!("{} ({mtu} bytes)", nodes.join(", ")),
            Self::SlowDisk { node, millis } => format!("{node} ({millis} ms per write)"),
            Self::KillContainer { namespace, pod, container } => container.as_ref().map_or_else(
                || format!("{namespace}/{pod}"),
                |name| format!("{namespace}/{pod}/{name}"),
            ),
            Self::DeletePod { namespace, pod } => format!("{namespace}/{pod}"),
            Self::Partition { nodes } => nodes.join(", "),
            Self::StopComponent { component, node } | Self::StartComponent { component, node } => {
                let place = node.as_deref().unwrap_or("every machine");
                format!("{} on {place}", component.as_str())
            }
            Self::RegistryDown { registry }
            | Self::RegistryTimesOut { registry }
            | Self::RegistrySlow { registry, .. }
            | Self::RegistryRateLimited { registry }
            | Self::RegistryPrivate { registry }
            | Self::RegistryUp { registry } => registry.clone().unwrap_or_default(),
            Self::AgeCertificates { days } => format!("{days} days"),
            Self::Heal | Self::FillEtcd => String::new(),
        }
    }
}

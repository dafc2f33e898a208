//! The composition root: boots the components, carries messages between them and injects faults.
//!
//! [`Cluster`] is a value: a checkpoint is a clone. [`Cluster::step`] handles exactly one scheduled signal, and every signal
//! carries its cause. Kubernetes logic belongs in the components, not here.
//!
//! Reading order: [`spec`], [`state`], [`signal`], [`boot`], `hardware`, [`bootstrap`], [`step`], [`transport`], [`etcd_link`],
//! [`node_link`], `connection_path`, `fabric`, `dns`, `network_addons`, `reverse_proxy`, `anonymous`, [`traffic`],
//! `load_clients`, [`trace`], `webhooks`, [`invocations`], [`external`], [`fault`], [`fault_injection`], [`view`], [`explain`].

pub mod actor;
mod addon;
mod aggregation;
mod anonymous;
pub mod balancer;
pub mod boot;
pub mod bootstrap;
mod connection_path;
pub mod control_plane_node;
mod dns;
pub mod etcd_link;
mod etcdctl;
pub mod explain;
pub mod external;
mod fabric;
pub mod fault;
pub mod fault_injection;
mod hardware;
mod heapster;
pub mod input;
pub mod invocations;
mod load_clients;
mod network_addons;
pub mod node;
pub mod node_link;
mod ping;
mod plugins;
mod prometheus;
mod reverse_proxy;
pub mod signal;
pub mod spec;
pub mod state;
mod static_pods;
pub mod step;
pub mod streams;
pub mod trace;
pub mod traffic;
pub mod transport;
pub mod view;
mod webhooks;

pub use actor::{Actor, ActorId, Role};
pub use addon::Addon;
pub use control_plane_node::ControlPlaneNode;
pub use dns::NameServerState;
pub use fabric::MachineNetwork;
pub use fault::{ComponentName, Fault, FaultError};
pub use input::{ForwardedRequest, Input};
pub use node::ClusterNode;
pub use spec::{ClusterSpec, Delays, DnsSpec, NetworkSpec, NodePool, SpecError};
pub use state::Cluster;

pub use podlab_kubelet::KubeletConfiguration;

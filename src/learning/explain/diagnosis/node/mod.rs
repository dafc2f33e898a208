//! Examines Nodes, the machines under them, and the two services that every machine runs.
//!
//! | file | what it looks at |
//! |---|---|
//! | `status` | the Node object: heartbeats, conditions, cordon and taints |
//! | `machine` | the computer: power first, and then the three below |
//! | `link`, `plugin` | its network, and that of its Pods |
//! | `pressure` | its disk, memory and process IDs, and who uses them |
//! | `kubelet`, `kube_proxy` | the services |
//! | `service` | the units and files of the kubelet and containerd |
//! | `setup` | a machine that kubeadm has yet to set up |
//! | `host` | what the examiners of machines share |

pub(super) mod host;
pub(super) mod kube_proxy;
pub(super) mod kubelet;
mod link;
mod machine;
mod plugin;
mod pressure;
pub(super) mod service;
#[cfg(test)]
mod service_tests;
pub(super) mod setup;
mod status;
#[cfg(test)]
mod tests;

pub(super) use machine::examine as examine_machine;
pub(super) use status::examine as examine_node;

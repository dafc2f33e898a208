//! The kubelet: runs the Pods of one node and reports their status.
//!
//! Its input: Pods that are bound to the node, events of the machine, outcomes of requests, timers.
//! Its output: calls of the container runtime, the status of Pods and of the Node, a Lease, events.
//! A [`Kubelet`] is a plain value; every call gets its [`Host`] as an argument. Models
//! `pkg/kubelet` of Kubernetes v1.36.
//!
//! **Invariants.** Every Pod has one worker, which does one thing at a time, and whose stages never
//! go backwards. A Pod without probes causes no periodic work. Without a connection to the API
//! server the containers keep running, and the status is reported later.
//!
//! **Not modelled.** HTTPS for probes (HTTP is used), device plugins, memory and topology managers,
//! user namespaces, checkpoints.
//!
//! Reading order: [`kubelet`], [`dispatch`], [`pod_worker`], [`sync_pod`], [`volume_manager`],
//! [`sandbox`], [`container_start`], [`image_pull`], [`container_config`], [`mounts`],
//! [`environment`], [`probe`], [`probe_result`], `probe_target`, [`kill`], [`termination`],
//! [`pod_status`], [`conditions`], [`status_manager`], [`node_status`], [`node_lease`],
//! [`manifests`], [`static_pods`], [`configuration`], [`eviction`], [`preemption`], [`image_gc`],
//! [`node_shutdown`], [`resize`], [`cpu_manager`], [`streams`].

pub mod admission;
pub mod backoff;
pub mod cadvisor;
pub mod conditions;
pub mod config;
pub mod configuration;
pub mod container_config;
pub mod container_slot;
pub mod container_start;
pub mod cpu_manager;
pub mod csi_node;
pub mod dispatch;
pub mod environment;
pub mod ephemeral;
pub mod eviction;
mod extended_resources;
pub mod hook;
pub mod host;
pub mod image_gc;
pub mod image_pull;
mod image_volume;
pub mod ipam;
pub mod kill;
pub mod kubelet;
mod machine_info;
pub mod manifests;
pub mod mounts;
mod node_conditions;
pub mod node_lease;
pub mod node_shutdown;
pub mod node_status;
pub mod object_cache;
pub mod pleg;
pub mod pod_status;
pub mod pod_worker;
pub mod preemption;
pub mod probe;
pub mod probe_result;
mod probe_target;
pub mod pull_secrets;
pub mod qos;
pub mod recovery;
pub mod resize;
mod restart_all;
pub mod restart_policy;
pub mod sandbox;
mod server;
pub mod service_env;
pub mod shared;
mod stand_in;
pub mod static_pods;
pub mod status_manager;
pub mod streams;
pub mod summary;
pub mod sync_pod;
pub mod termination;
pub mod termination_message;
pub mod trace_path;
pub mod volume_manager;

pub use cadvisor::{ContainerCounters, Counters, ResourceMetrics};
pub use config::{Delays, KubeletConfig, Limits, NodeInfo, NodeNetwork};
pub use configuration::KubeletConfiguration;
pub use host::Host;
pub use kubelet::Kubelet;
pub use node_status::NodePreset;
pub use streams::{StreamId, StreamInput};

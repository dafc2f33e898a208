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
//! [`kubelet`] and [`dispatch`] receive all input and pass it on, unless `runtime` holds it back
//! while the container runtime is down. [`log`] has the lines for the journal. The folders are the
//! duties:
//!
//! | folder | duty |
//! |---|---|
//! | [`pod`] | the worker of a Pod, which decides what happens next; start here |
//! | [`container`] | the configuration of a container, its hooks, and stopping it |
//! | [`image`] | pulls and garbage collection |
//! | [`volume`] | mounts and CSI plugins |
//! | [`probe`] | startup, liveness and readiness probes |
//! | [`status`] | the status of a Pod |
//! | [`node`] | the Node, its Lease, Pod addresses, shutdown |
//! | [`resources`] | admission, preemption, in-place resize, exclusive CPUs |
//! | [`eviction`] | node pressure |
//! | [`static_pods`] | manifests on the node, and their mirror Pods |
//! | [`server`] | logs, exec, attach, metrics |

pub mod backoff;
pub mod config;
pub mod configuration;
pub mod container;
pub mod dispatch;
pub mod eviction;
pub mod host;
pub mod image;
pub mod kubelet;
pub mod log;
pub mod node;
pub mod object_cache;
pub mod pod;
pub mod probe;
pub mod resources;
mod runtime;
pub mod server;
pub mod shared;
pub mod static_pods;
pub mod status;
pub mod trace_path;
pub mod volume;

pub use config::{Delays, KubeletConfig, Limits, NodeInfo, NodeNetwork};
pub use configuration::KubeletConfiguration;
pub use host::Host;
pub use kubelet::Kubelet;
pub use node::machine_info::boot_id;
pub use node::status::NodePreset;
pub use runtime::dial_error;
pub use server::cadvisor::{ContainerCounters, Counters, ResourceMetrics};
pub use server::streams::{StreamId, StreamInput};

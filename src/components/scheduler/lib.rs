//! The scheduler: chooses a node for one Pod at a time, in the steps queue, filter, score, reserve
//! and bind.
//!
//! Its input: Pods, nodes, claims, volumes and classes, by watch. Its output: bindings, conditions,
//! events, and with preemption the deletion of Pods. If there are several instances, only the
//! holder of the Lease `kube-system/kube-scheduler` schedules Pods.
//!
//! Models <https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/>.
//!
//! **Invariants.** The scheduler knows only what it has read by watch, and changes Pods only
//! through the API. It uses requests and never the actual usage of nodes, unless a profile enables
//! the plugin [`plugins::real_use`]. A scheduled Pod counts on its node at once, before it is bound
//! in the API.
//!
//! **Not modelled:** the rate limit of the client (50 requests per second), extenders, and the
//! plugins named in [`plugins`].
//!
//! Reading order: [`demand`], [`pod_info`], [`node_info`], [`snapshot`], [`framework`],
//! [`plugins`], [`counts`], [`cycle`], [`preemption`], [`queue`], [`cache`], [`component`],
//! [`configuration`], [`decision`], [`explain`].

mod binding;
pub mod budgets;
pub mod cache;
pub mod component;
pub mod configuration;
pub mod counts;
pub mod cycle;
pub mod decision;
pub mod demand;
mod event_handlers;
mod evictions;
pub mod explain;
mod failure;
#[cfg(test)]
pub mod fixture;
pub mod framework;
pub mod namespaces;
pub mod node_info;
mod node_metrics;
pub mod plugins;
pub mod pod_info;
pub mod preemption;
pub mod queue;
pub mod snapshot;
pub mod volumes;
pub mod workloads;

pub use component::Scheduler;
pub use configuration::{Configuration, ConfigurationError};
pub use cycle::Algorithm;
pub use decision::{Attempt, AttemptOutcome, Decision, FilterRejection, PreemptionInfo, Verdict};
pub use demand::Demands;
pub use explain::Counterfactual;
pub use pod_info::PodInfo;
pub use preemption::{AlternativeNode, PreemptionCriterion};
pub use snapshot::Snapshot;

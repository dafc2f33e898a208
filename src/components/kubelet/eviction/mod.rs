//! Eviction: when the node runs out of memory, disk space, inodes or process IDs, it evicts one Pod
//! at a time.
//!
//! Models `pkg/kubelet/eviction/`: hard and soft thresholds, pressure conditions with their
//! transition period, the removal of images and dead containers before Pods, the ranking of Pods,
//! and the limits of local storage. A node has one disk for everything (`nodefs` and `imagefs` are
//! the same). **Not modelled:** `containerfs`, `allocatableMemory.available` apart from
//! `memory.available`, and memory cgroup notifications, so that pressure is noticed up to ten
//! seconds late.
//!
//! Reading order: [`threshold`], [`manager`], [`ranking`], [`message`], [`local_storage`].

pub mod local_storage;
pub mod manager;
pub mod message;
pub mod ranking;
pub mod threshold;

pub(crate) use manager::EvictionManager;
pub use manager::Pressure;
pub use threshold::{Amount, Observation, Resource, Signal, Threshold};

/// The reason in the status of an evicted Pod, and of its Event.
pub(crate) const REASON: &str = "Evicted";

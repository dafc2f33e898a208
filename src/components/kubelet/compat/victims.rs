//! The choice of Pods to preempt, without the reason why none would be enough.

use std::collections::BTreeMap;

use crate::pod::worker::PodWorker;
use crate::resources::preemption::{choose, is_critical};
use crate::shared::PodNumber;

/// The Pods to evict so that `wanted` fits. Empty if even that is not enough.
#[must_use]
pub fn victims(
    wanted: &PodWorker,
    others: &[&PodWorker],
    allocatable: &BTreeMap<String, String>,
) -> Vec<PodNumber> {
    if !is_critical(wanted) {
        return Vec::new();
    }
    choose(wanted, others, allocatable).unwrap_or_default()
}

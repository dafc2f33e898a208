//! # PrioritySort
//! Pods with a higher priority are scheduled first. With the same priority, the one that has waited
//! longer comes first.
//!
//! Models `pkg/scheduler/framework/plugins/queuesort/priority_sort.go`.

use std::cmp::Reverse;

use podlab_engine::SimTime;

use crate::pod_info::PodInfo;

/// The lowest rank is first.
pub type Rank = (Reverse<i32>, SimTime);

#[must_use]
pub(crate) fn rank(pod: &PodInfo, queued_at: SimTime) -> Rank {
    (Reverse(pod.priority()), queued_at)
}

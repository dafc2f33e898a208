//! The status of a DaemonSet.
//!
//! Models `pkg/controller/daemon/daemon_controller.go`, `updateDaemonSetStatus`.

use podlab_model::apps::{DaemonSet, DaemonSetStatus};

use super::node_groups::Group;
use super::state::DaemonSetState;
use crate::status_counts::{omit_zero, to_i32};

#[must_use]
pub fn status(set: &DaemonSet, state: &DaemonSetState) -> DaemonSetStatus {
    let old = set.status.clone().unwrap_or_default();
    let count = |group| to_i32(state.groups.count(group));
    DaemonSetStatus {
        observed_generation: set.metadata.generation,
        collision_count: old.collision_count,
        conditions: old.conditions,
        desired_number_scheduled: count(Group::Desired),
        current_number_scheduled: count(Group::Scheduled),
        number_misscheduled: count(Group::Misscheduled),
        number_ready: count(Group::Ready),
        updated_number_scheduled: omit_zero(count(Group::Updated)),
        number_available: omit_zero(count(Group::Available)),
        number_unavailable: omit_zero(count(Group::Desired) - count(Group::Available)),
    }
}

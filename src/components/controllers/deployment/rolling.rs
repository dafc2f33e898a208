//! The rolling update: scales the new ReplicaSet up within `maxSurge`, and the old ones down within
//! `maxUnavailable`.
//!
//! Models `pkg/controller/deployment/rolling.go`.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::Meta;
use podlab_model::apps::ReplicaSet;

use super::annotations::revision;
use super::bounds;
use super::replica_sets::{View, actual, available, replicas};
use super::step::Step;

/// Scales the new ReplicaSet up, or else the old ones down. Empty when the rollout has to wait.
#[must_use]
pub fn plan(view: &View) -> Vec<Step> {
    let Some(new) = &view.new else { return Vec::new() };
    let wanted = bounds::replicas(&view.deployment);
    let size = if replicas(new) > wanted { wanted } else { new_size(view) };

    if replicas(new) != size {
        return vec![Step::scale(new, size)];
    }
    scale_down(view, new)
}

/// The next size of the new ReplicaSet: as large as `maxSurge` allows, and at most `spec.replicas`.
#[must_use]
pub(crate) fn new_size(view: &View) -> i32 {
    let wanted = bounds::replicas(&view.deployment);
    let size = view.new_replicas();
    if !bounds::is_rolling(&view.deployment) {
        return wanted;
    }

    let total = view.total(replicas);
    let max_total = bounds::max_total(&view.deployment);
    if total >= max_total {
        return size;
    }
    size.wrapping_add(max_total.wrapping_sub(total).min(wanted - size))
}

fn scale_down(view: &View, new: &ReplicaSet) -> Vec<Step> {
    let mut sizes: Vec<(&Arc<ReplicaSet>, i32)> =
        view.old.iter().map(|rs| (rs, replicas(rs))).filter(|(_, size)| *size > 0).collect();

    // New Pods that are not available yet are subtracted, so a template that never gets ready stops
    // the rollout and does not take the old Pods down.
    let min_available = bounds::min_available(&view.deployment);
    let new_unavailable = replicas(new) - available(new);
    let max_scale_down =
        view.total(replicas).wrapping_sub(min_available).wrapping_sub(new_unavailable);
    if sizes.is_empty() || max_scale_down <= 0 {
        return Vec::new();
    }

    let mut steps = Vec::new();
    // First the unavailable Pods of old ReplicaSets: deleting them costs no availability, and they
    // would block the rollout.
    let mut left = max_scale_down;
    for (rs, size) in &mut sizes {
        let count = (*size - available(rs)).min(left);
        if count > 0 {
            shrink(&mut steps, rs, size, count);
            left -= count;
        }
    }

    // Then available Pods, oldest ReplicaSet first, as far as `maxUnavailable` allows.
    let mut left = view.total(available).wrapping_sub(min_available);
    for (rs, size) in &mut sizes {
        let count = (*size).min(left);
        if count > 0 {
            shrink(&mut steps, rs, size, count);
            left -= count;
        }
    }
    steps
}

fn shrink(steps: &mut Vec<Step>, rs: &ReplicaSet, size: &mut i32, count: i32) {
    *size -= count;
    steps.push(Step::scale(rs, *size));
}

/// Empty old ReplicaSets beyond `revisionHistoryLimit`, lowest revision first.
#[must_use]
pub(crate) fn surplus_history(view: &View) -> Vec<Step> {
    let limit = view.deployment.spec.as_ref().and_then(|spec| spec.revision_history_limit);
    let Some(limit) = limit.filter(|limit| *limit != i32::MAX) else { return Vec::new() };

    let mut alive: Vec<_> = view.old.iter().filter(|rs| !rs.metadata.is_terminating()).collect();
    alive.stable_sort_by_key(|rs| revision(rs));
    let surplus = alive.len().saturating_sub(usize::try_from(limit).unwrap_or(0));

    // A ReplicaSet that still has Pods, or whose status may be stale, is kept.
    let deletable = alive.into_iter().take(surplus).filter(|rs| is_known_empty(rs));
    deletable.map(|rs| Step::Delete(Arc::clone(rs))).collect()
}

fn is_known_empty(rs: &ReplicaSet) -> bool {
    let observed = rs.status.as_ref().and_then(|status| status.observed_generation);
    replicas(rs) == 0 && actual(rs) == 0 && rs.metadata.generation <= observed
}

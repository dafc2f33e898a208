//! The strategy Recreate: all old Pods are deleted before the first new one is created.
//!
//! Models `pkg/controller/deployment/recreate.go`.

use super::bounds;
use super::replica_sets::{View, actual, replicas};
use super::step::Step;

/// The next phase of a Recreate rollout.
#[derive(Clone, Debug, PartialEq)]
pub enum Phase {
    ScaleDown(Vec<Step>),
    /// The old Pods are terminating.
    Wait,
    /// All old Pods are gone.
    ScaleUp,
}

/// `old_pods`: a Pod of an old ReplicaSet is still running.
#[must_use]
pub(crate) fn phase(view: &View, old_pods: bool) -> Phase {
    let down: Vec<_> =
        view.old.iter().filter(|rs| replicas(rs) > 0).map(|rs| Step::scale(rs, 0)).collect();
    if !down.is_empty() {
        Phase::ScaleDown(down)
    } else if old_pods || view.old.iter().any(|rs| actual(rs) > 0) {
        Phase::Wait
    } else {
        Phase::ScaleUp
    }
}

/// Scales the new ReplicaSet to its full size.
#[must_use]
pub(crate) fn scale_up(view: &View) -> Vec<Step> {
    let wanted = bounds::replicas(&view.deployment);
    view.new.iter().filter(|rs| replicas(rs) != wanted).map(|rs| Step::scale(rs, wanted)).collect()
}

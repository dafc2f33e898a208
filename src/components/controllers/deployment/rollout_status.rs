//! What the rollout of a Deployment waits for, for screens.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_engine::SimTime;
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::{Meta, Pod};

use super::conditions::{REPLICA_FAILURE, of, progress_reason, reason};
use super::replica_sets::{View, actual, available, replicas};
use super::{bounds, decision, status};
use crate::rollout_status::{BlockingPod, RollingUpdateStatus, RolloutStatus};

/// The status of a rollout, from the caches of the controller.
#[must_use]
pub(crate) fn rollout_status(deployment: &Arc<Deployment>, caches: &Caches) -> RolloutStatus {
    let status = deployment.status.clone().unwrap_or_default();

    // The counts of an older generation say nothing about this rollout.
    if status.observed_generation < deployment.metadata.generation {
        return RolloutStatus::NotObserved;
    }
    if decision::is_paused(deployment) {
        return RolloutStatus::Paused;
    }
    if status::is_complete(deployment, &status) {
        return RolloutStatus::Complete;
    }
    if let Some(failed) = of(deployment, REPLICA_FAILURE).filter(|failed| failed.status == "True") {
        return RolloutStatus::CreateFailed(failed.message.clone().unwrap_or_default());
    }

    let sets = caches.controlled_by::<ReplicaSet>(deployment.metadata.uid()).cloned().collect();
    let view = View::new(Arc::clone(deployment), sets, SimTime::ZERO);
    if !bounds::is_rolling(deployment) {
        let old = view.old.iter().flat_map(|rs| caches.controlled_by::<Pod>(rs.metadata.uid()));
        let names: Vec<_> = old
            .filter(|pod| !pod.is_terminal())
            .map(|pod| pod.metadata.name().to_owned())
            .collect();
        if !names.is_empty() {
            return RolloutStatus::WaitsForOldPods(names);
        }
    }

    waiting(&view, caches).map_or(RolloutStatus::Progressing, RolloutStatus::WaitsForNewPods)
}

/// The counts of a rolling update whose new ReplicaSet has Pods that are not available.
fn waiting(view: &View, caches: &Caches) -> Option<RollingUpdateStatus> {
    let deployment = &view.deployment;
    let new = view.new.as_ref()?;
    let wanted = bounds::replicas(deployment);
    if available(new) >= replicas(new) {
        return None;
    }

    let pods = caches
        .controlled_by::<Pod>(new.metadata.uid())
        .filter(|pod| pod.is_active() && !pod.is_ready());
    Some(RollingUpdateStatus {
        updated: (actual(new), wanted),
        total: (view.total(actual), bounds::max_total(deployment)),
        available: (view.total(available), bounds::min_available(deployment)),
        pods: pods.map(|pod| BlockingPod::of(pod)).collect(),
        timed_out: progress_reason(deployment) == reason::TIMED_OUT,
    })
}

//! What a Job waits for, for screens.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_engine::SimTime;
use podlab_model::batch::Job;
use podlab_model::{Meta, Pod, PodPhase};

use super::{backoff, conditions};
use crate::rollout_status::{BlockingPod, RolloutStatus};

#[must_use]
pub(crate) fn rollout_status(job: &Arc<Job>, caches: &Caches, now: SimTime) -> RolloutStatus {
    for type_ in ["Failed", "FailureTarget"] {
        if let Some(failed) = conditions::holding(job, type_) {
            return RolloutStatus::Failed(failed.message.clone().unwrap_or_default());
        }
    }
    if conditions::is_finished(job) {
        return RolloutStatus::Complete;
    }
    if conditions::is_suspended(job) {
        return RolloutStatus::Paused;
    }

    let pods: Vec<Arc<Pod>> = caches.controlled_by::<Pod>(job.metadata.uid()).cloned().collect();
    if let Some(waits) = pods.iter().find(|pod| pod.is_active() && pod.has_phase(PodPhase::Pending))
    {
        return RolloutStatus::WaitsForPod(BlockingPod::of(waits));
    }

    let finished: Vec<Arc<Pod>> = pods.iter().filter(|pod| pod.is_terminal()).cloned().collect();
    let is_working = pods.iter().any(|pod| pod.is_active());
    match backoff::next_try(&finished).filter(|at| *at > now && !is_working) {
        Some(at) => RolloutStatus::BacksOff(
            job.status.as_ref().and_then(|status| status.failed).unwrap_or(0),
            at,
        ),
        None => RolloutStatus::Progressing,
    }
}

//! The back-off of a Job after failed Pods.
//!
//! Models `pkg/controller/job/backoff_utils.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, Sort, SortedMap};
use podlab_model::core::ContainerStatus;
use podlab_model::resources::is_sidecar;
use podlab_model::{Meta, Pod, PodPhase, time};

/// Source: `DefaultJobPodFailureBackOff`, `MaxJobPodFailureBackOff`.
const INITIAL: SimDuration = SimDuration::from_secs(10);
const MAX: SimDuration = SimDuration::from_secs(600);

/// When the Pods of one Job have ended since its last success. It outlives the Pods, so deleting
/// one does not shorten the back-off. Source: `backoffStore`.
#[derive(Clone, Debug, Default)]
pub(super) struct BackoffRecord(
    /// By the UID of the Pod.
    SortedMap<Arc<str>, End>,
);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct End {
    at: SimTime,
    succeeded: bool,
}

impl BackoffRecord {
    /// Adds the finished Pods that are still to be counted, and returns [`next_try`].
    pub(super) fn observe(&mut self, tracked: &[Arc<Pod>]) -> Option<SimTime> {
        for pod in tracked {
            self.0.entry(pod.metadata.shared_uid()).or_insert_with(|| End::of(pod));
        }
        if let Some(success) = self.0.values().filter(|end| end.succeeded).max().copied() {
            self.0.retain(|_, end| *end > success);
        }
        after(self.0.values().copied().collect())
    }
}

impl End {
    fn of(pod: &Pod) -> Self {
        let at = finished_at(pod).unwrap_or_else(|| pod.metadata.created_at());
        Self { at, succeeded: pod.has_phase(PodPhase::Succeeded) }
    }
}

/// The earliest time for the next Pod: the back-off after the last failure, which doubles with each
/// failure since the last success.
#[must_use]
pub(crate) fn next_try(finished: &[Arc<Pod>]) -> Option<SimTime> {
    after(finished.iter().map(|pod| End::of(pod)).collect())
}

fn after(mut ends: Vec<End>) -> Option<SimTime> {
    ends.stable_sort();

    // A success resets the back-off.
    let failures = ends.iter().rev().take_while(|end| !end.succeeded).count();
    if failures == 0 {
        return None;
    }
    Some(ends.last()?.at + wait(i32::try_from(failures).unwrap_or(i32::MAX)))
}

/// The back-off after this many failures.
#[must_use]
pub fn wait(failures: i32) -> SimDuration {
    match u32::try_from(failures) {
        Ok(failures @ 1..) => (INITIAL * (1 << (failures - 1).min(16))).min(MAX),
        _ => SimDuration::ZERO,
    }
}

/// When the last container or sidecar of a Pod terminated. If one has not, when the Pod ceased to be
/// ready, or else when its deletion was requested. Source: `getFinishedTime`.
#[must_use]
pub fn finished_at(pod: &Pod) -> Option<SimTime> {
    let sidecars =
        pod.status.expanded().init_container_statuses.iter().flatten().filter(|status| {
            let mut declared = pod.spec.init_containers.iter().flatten();
            declared.any(|init| init.name == status.name && is_sidecar(init))
        });
    let containers = last_end(None, pod.container_statuses().iter());
    let ended = last_end(containers, sidecars);

    // The deletion timestamp is the end of the grace period. Source:
    // `getFinishTimeFromDeletionTimestamp`.
    let meta = pod.metadata.common();
    let grace = SimDuration::from_secs(
        meta.deletion_grace_period_seconds.unwrap_or(0).max(0).unsigned_abs(),
    );
    let deleted =
        meta.deletion_timestamp.as_ref().map(|at| time::sim_time(at.0).saturating_sub(grace));

    let not_ready = pod
        .condition("Ready")
        .filter(|ready| ready.status == "False")
        .and_then(|ready| ready.last_transition_time.as_ref())
        .map(|at| time::sim_time(at.0));
    ended.or(not_ready).or(deleted)
}

/// The latest of `earlier` and the ends of these containers; `None` if one has not terminated.
fn last_end<'s>(
    earlier: Option<SimTime>,
    statuses: impl Iterator<Item = &'s ContainerStatus>,
) -> Option<SimTime> {
    let mut last = earlier;
    for status in statuses {
        let ended = status.state.as_ref()?.terminated.as_ref()?;
        last = last.max(Some(time::sim_time(ended.finished_at.as_ref()?.0)));
    }
    last
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::core::{ContainerState, ContainerStateTerminated};

    fn ended(phase: &str, at: u64) -> Arc<Pod> {
        let mut pod = Pod::default();
        let terminated = ContainerStateTerminated {
            finished_at: Some(time::time(SimTime::from_secs(at))),
            ..ContainerStateTerminated::default()
        };
        let state = ContainerState { terminated: Some(terminated), ..ContainerState::default() };
        let status = pod.status_mut();
        status.phase = Some(phase.into());
        status.container_statuses =
            Some(vec![ContainerStatus { state: Some(state), ..ContainerStatus::default() }]);
        Arc::new(pod)
    }

    #[test]
    fn each_failure_since_the_last_success_doubles_the_wait() {
        assert_eq!(next_try(&[]), None);
        assert_eq!(next_try(&[ended("Failed", 100)]), Some(SimTime::from_secs(110)));
        let three = [ended("Failed", 100), ended("Failed", 115), ended("Failed", 140)];
        assert_eq!(next_try(&three), Some(SimTime::from_secs(180)));
        let after_success = [ended("Failed", 100), ended("Succeeded", 120), ended("Failed", 140)];
        assert_eq!(next_try(&after_success), Some(SimTime::from_secs(150)));
        assert_eq!(next_try(&[ended("Failed", 100), ended("Succeeded", 120)]), None);
    }

    #[test]
    fn the_wait_after_a_deletion_does_not_include_the_grace_period() {
        let mut pod = Pod::default();
        pod.metadata.make_mut().deletion_timestamp = Some(time::time(SimTime::from_secs(130)));
        pod.metadata.make_mut().deletion_grace_period_seconds = Some(30);
        assert_eq!(next_try(&[Arc::new(pod)]), Some(SimTime::from_secs(110)));
    }
}

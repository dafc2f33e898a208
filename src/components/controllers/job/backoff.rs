//! The back-off of a Job after failed Pods.
//!
//! Models `pkg/controller/job/backoff_utils.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_model::{Meta, Pod, PodPhase, time};

/// Source: `DefaultJobPodFailureBackOff`, `MaxJobPodFailureBackOff`.
const INITIAL: SimDuration = SimDuration::from_secs(10);
const MAX: SimDuration = SimDuration::from_secs(600);

/// The earliest time for the next Pod: the back-off after the last failure, which doubles with each
/// failure since the last success.
#[must_use]
pub fn next_try(finished: &[Arc<Pod>]) -> Option<SimTime> {
    let mut ends: Vec<(SimTime, bool)> = finished
        .iter()
        .filter_map(|pod| Some((finished_at(pod)?, pod.has_phase(PodPhase::Succeeded))))
        .collect();
    ends.stable_sort();

    // A success resets the back-off.
    let failures = ends.iter().rev().take_while(|(_, succeeded)| !succeeded).count();
    if failures == 0 {
        return None;
    }
    let (last, _) = *ends.last()?;
    Some(last + wait(i32::try_from(failures).unwrap_or(i32::MAX)))
}

/// The back-off after this many failures.
#[must_use]
pub fn wait(failures: i32) -> SimDuration {
    match u32::try_from(failures) {
        Ok(failures @ 1..) => (INITIAL * (1 << (failures - 1).min(16))).min(MAX),
        _ => SimDuration::ZERO,
    }
}

/// When the last container of a Pod terminated. If none did, the time of the deletion request.
#[must_use]
pub fn finished_at(pod: &Pod) -> Option<SimTime> {
    let ends = pod.container_statuses().iter().filter_map(|status| {
        let ended = status.state.as_ref()?.terminated.as_ref()?;
        Some(time::sim_time(ended.finished_at.as_ref()?.0))
    });

    // The deletion timestamp is the end of the grace period. Source:
    // `getFinishTimeFromDeletionTimestamp`.
    let meta = pod.metadata.common();
    let grace = SimDuration::from_secs(
        meta.deletion_grace_period_seconds.unwrap_or(0).max(0).unsigned_abs(),
    );
    let deleted =
        meta.deletion_timestamp.as_ref().map(|at| time::sim_time(at.0).saturating_sub(grace));

    let condition = pod.condition("Ready").and_then(|ready| ready.last_transition_time.as_ref());
    ends.max().or(deleted).or_else(|| condition.map(|at| time::sim_time(at.0)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::core::{ContainerState, ContainerStateTerminated, ContainerStatus};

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

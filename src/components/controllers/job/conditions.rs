//! The conditions of a Job, and whether it has succeeded or failed. A first condition announces the
//! end; the final one follows when the last Pod has terminated.
//!
//! Models `pkg/controller/job/job_controller.go`, `syncJob`, and
//! `pkg/controller/job/util/utils.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::{Job, JobCondition, JobStatus};
use podlab_model::{Pod, time};

use super::pod_counts::PodCounts;
use super::policies;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    pub succeeded: bool,
    /// Such as `BackoffLimitExceeded` or `CompletionsReached`.
    pub reason: String,
    pub message: String,
}

impl Ending {
    fn new(succeeded: bool, reason: &str, message: &str) -> Self {
        Self { succeeded, reason: reason.into(), message: message.into() }
    }

    /// The type of the condition that announces the end, while Pods are still terminating.
    #[must_use]
    pub(crate) fn verdict_type(&self) -> &'static str {
        if self.succeeded { "SuccessCriteriaMet" } else { "FailureTarget" }
    }

    /// The type of the final condition.
    #[must_use]
    pub(crate) fn final_type(&self) -> &'static str {
        if self.succeeded { "Complete" } else { "Failed" }
    }

    #[must_use]
    pub(crate) fn condition(&self, type_: &str, now: SimTime) -> JobCondition {
        condition(type_, "True", &self.reason, &self.message, now)
    }
}

/// A new condition with both times set to `now`.
#[must_use]
pub(crate) fn condition(
    type_: &str,
    status: &str,
    reason: &str,
    message: &str,
    now: SimTime,
) -> JobCondition {
    JobCondition {
        type_: type_.into(),
        status: status.into(),
        reason: Some(reason.into()),
        message: Some(message.into()),
        last_probe_time: Some(time::time(now)),
        last_transition_time: Some(time::time(now)),
    }
}

/// Sets a condition, and returns whether that has changed anything. One that is False is not added.
/// Source: `ensureJobConditionStatus`.
pub(super) fn ensure(status: &mut JobStatus, new: JobCondition) -> bool {
    match status.conditions.iter_mut().flatten().find(|old| old.type_ == new.type_) {
        Some(old) => {
            let differs = (&old.status, &old.reason, &old.message)
                != (&new.status, &new.reason, &new.message);
            if differs {
                *old = new;
            }
            differs
        }
        None if new.status == "False" => false,
        None => {
            status.conditions.get_or_insert_default().push(new);
            true
        }
    }
}

/// The condition of this type, if its status is True.
#[must_use]
pub fn holding<'j>(job: &'j Job, type_: &str) -> Option<&'j JobCondition> {
    let conditions = job.status.as_ref()?.conditions.as_ref()?;
    conditions.iter().find(|condition| condition.type_ == type_ && condition.status == "True")
}

#[must_use]
pub fn is_finished(job: &Job) -> bool {
    holding(job, "Complete").or_else(|| holding(job, "Failed")).is_some()
}

#[must_use]
pub(crate) fn is_suspended(job: &Job) -> bool {
    job.spec.as_ref().and_then(|spec| spec.suspend) == Some(true)
}

/// How the Job ends, if that is decided.
#[must_use]
pub fn ending(job: &Job, counts: &PodCounts) -> Option<Ending> {
    early_ending(job, counts, &counts.active)
        .or_else(|| completion(job, counts.succeeded(job), counts.active.len()))
}

/// An end that stops the Pods that are still active.
pub(super) fn early_ending(job: &Job, counts: &PodCounts, pods: &[Arc<Pod>]) -> Option<Ending> {
    let spec = job.spec.as_ref()?;

    // An end that was announced is final, whatever the remaining Pods do.
    for (type_, succeeded) in [("FailureTarget", false), ("SuccessCriteriaMet", true)] {
        if let Some(known) = holding(job, type_) {
            let reason = known.reason.as_deref().unwrap_or_default();
            let message = known.message.as_deref().unwrap_or_default();
            return Some(Ending::new(succeeded, reason, message));
        }
    }

    // Failures are checked first: a Job that meets both criteria at once has failed.
    if let Some(why) = &counts.job_failure {
        return Some(Ending::new(false, "PodFailurePolicy", why));
    }

    let limit = spec.backoff_limit.unwrap_or(6);
    if counts.failed() > limit || is_past_limit_on_failure(job, pods, limit) {
        let message = "Job has reached the specified backoff limit";
        return Some(Ending::new(false, "BackoffLimitExceeded", message));
    }
    if deadline_in(job, counts.now).is_some_and(|left| left == SimDuration::ZERO) {
        let message = "Job was active longer than specified deadline";
        return Some(Ending::new(false, "DeadlineExceeded", message));
    }

    let succeeded = counts.succeeded(job);
    let failed_indexes = counts.index_failures.failed.len();
    if spec.max_failed_indexes.is_some_and(|max| failed_indexes > max) {
        let message = "Job has exceeded the specified maximal number of failed indexes";
        return Some(Ending::new(false, "MaxFailedIndexesExceeded", message));
    }
    if failed_indexes > 0 && failed_indexes.wrapping_add(succeeded) >= spec.completions.unwrap_or(0)
    {
        return Some(Ending::new(false, "FailedIndexes", "Job has failed indexes"));
    }

    let message = policies::success(job, &counts.completed)?;
    Some(Ending::new(true, "SuccessPolicy", &message))
}

/// The end of a Job that has its completions and no active Pod.
pub(super) fn completion(job: &Job, succeeded: i32, active: usize) -> Option<Ending> {
    // A Job without `completions` needs one success.
    let is_complete = active == 0 && succeeded >= job.spec.as_ref()?.completions.unwrap_or(1);
    is_complete.then(|| {
        Ending::new(true, "CompletionsReached", "Reached expected number of succeeded pods")
    })
}

/// With `restartPolicy: OnFailure`, restarts of containers count as failures. Source:
/// `pastBackoffLimitOnFailure`.
fn is_past_limit_on_failure(job: &Job, pods: &[Arc<Pod>], limit: i32) -> bool {
    let policy =
        job.spec.as_ref().and_then(|spec| spec.template.spec.as_ref()?.restart_policy.as_deref());
    if policy != Some("OnFailure") {
        return false;
    }

    let mut total = 0_i32;
    for pod in pods.iter().filter(|pod| !pod.is_terminal()) {
        let init = pod.status.expanded().init_container_statuses.iter().flatten();
        for status in pod.container_statuses().iter().chain(init) {
            total = total.wrapping_add(status.restart_count);
        }
    }

    // A limit of 0 allows the first run, but no restart.
    if limit == 0 { total > 0 } else { total >= limit }
}

/// The time left until `activeDeadlineSeconds`; `None` without a deadline.
#[must_use]
pub(crate) fn deadline_in(job: &Job, now: SimTime) -> Option<SimDuration> {
    let seconds = job.spec.as_ref()?.active_deadline_seconds.filter(|_| !is_suspended(job))?;
    let started = job.status.as_ref().and_then(|status| status.start_time.as_ref());
    let start = started.map_or(now, |at| time::sim_time(at.0));
    Some((start + go_duration(seconds).unwrap_or(SimDuration::ZERO)).since(now))
}

/// Seconds as Go's `time.Duration`, which wraps around after 292 years. `None` if it is negative
/// then, as for 9999999999.
pub(crate) fn go_duration(seconds: i64) -> Option<SimDuration> {
    let nanos = u64::try_from(seconds.wrapping_mul(1_000_000_000)).ok()?;
    Some(SimDuration::from_micros(nanos / 1_000))
}

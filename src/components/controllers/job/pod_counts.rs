//! Counts the Pods of a Job: active, terminating, finished, and finished but not yet counted in the
//! status.
//!
//! Models `pkg/controller/job/job_controller.go`, `getNewFinishedPods`,
//! `cleanUncountedPodsWithoutFinalizers`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};
use podlab_model::batch::{Job, JobStatus, UncountedTerminatedPods};
use podlab_model::{Meta, Pod, PodPhase};

use super::conditions::{Ending, holding};
use super::indexes::{self, Indexes};
use super::is_tracked;
use super::policies::{self, FailureAction, IndexFailures};
use crate::status_counts::to_i32;

/// The Pods of a Job, counted at one instant.
#[derive(Clone, Debug, Default)]
pub struct PodCounts {
    pub now: SimTime,
    /// Neither terminated nor being deleted.
    pub active: Vec<Arc<Pod>>,
    pub ready: i32,
    /// Being deleted, and not terminated yet.
    pub terminating: i32,
    /// Those that lose the finalizer next: the terminated ones, or all of a Job that is being deleted.
    pub tracked: Vec<Arc<Pod>>,
    /// Terminated, with or without the finalizer.
    pub finished: Vec<Arc<Pod>>,
    /// UIDs of succeeded Pods that are not counted in the status yet.
    pub uncounted_succeeded: BTreeSet<String>,
    /// UIDs of failed Pods that are not counted in the status yet.
    pub uncounted_failed: BTreeSet<String>,
    pub counted_succeeded: i32,
    pub counted_failed: i32,
    /// The completed indexes of an Indexed Job.
    pub completed: Indexes,
    /// The failures by index, with `backoffLimitPerIndex`.
    pub index_failures: IndexFailures,
    /// Why the failure of one Pod fails the whole Job.
    pub job_failure: Option<String>,
    /// Whether the status must be written before finalizers are removed.
    pub has_changed: bool,
}

impl PodCounts {
    #[must_use]
    pub fn of(job: &Job, pods: &[Arc<Pod>], now: SimTime) -> Self {
        let status = job.status.clone().unwrap_or_default();
        let known = status.uncounted_terminated_pods.clone().unwrap_or_default();
        let completed = status.completed_indexes.as_deref().unwrap_or_default();
        let failed = status.failed_indexes.as_deref().unwrap_or_default();
        let mut counts = Self {
            now,
            counted_succeeded: status.succeeded.unwrap_or(0),
            counted_failed: status.failed.unwrap_or(0),
            completed: Indexes::parse(completed).below(completions(job)),
            index_failures: IndexFailures::from_status(failed),
            ..Self::default()
        };

        counts.index_failures.failed = counts.index_failures.failed.below(completions(job));

        counts.count_untracked(pods, &known);
        for pod in pods {
            counts.add(job, pod);
        }

        counts.has_changed = counts.differs_from(job, &status);
        counts
    }

    fn differs_from(&self, job: &Job, status: &JobStatus) -> bool {
        let completed = status.completed_indexes.as_deref().unwrap_or_default();
        let failed = status.failed_indexes.as_deref().unwrap_or_default();

        // Completed and failed indexes must be in the status, too, before finalizers are removed.
        let indexes_changed = indexes::is_indexed(job)
            && (self.completed.to_string() != completed
                || self.index_failures.failed.to_string() != failed);
        indexes_changed
            || self.uncounted() != status.uncounted_terminated_pods.clone().unwrap_or_default()
    }

    /// With `backoffLimitPerIndex`, only the last failed Pod of an index knows how often that has
    /// failed. So it keeps its finalizer, and is not counted, until the index has a new Pod. Source:
    /// `getPodsWithDelayedDeletionPerIndex`.
    pub(super) fn hold_back_last_failures(&mut self, job: &Job) {
        if policies::limit_per_index(job).is_none() {
            return;
        }

        let mut last: SortedMap<i32, &Arc<Pod>> = SortedMap::new();
        for pod in &self.tracked {
            if let Some(index) = indexes::of_pod(pod).filter(|index| self.is_waiting(job, *index)) {
                let latest = last.entry(index).or_insert(pod);
                if policies::earlier_failures(latest) <= policies::earlier_failures(pod) {
                    *latest = pod;
                }
            }
        }
        let held: Vec<Arc<Pod>> = last.into_values().cloned().collect();

        let status = job.status.clone().unwrap_or_default();
        let listed =
            status.uncounted_terminated_pods.as_ref().and_then(|pods| pods.failed.as_ref());
        for pod in held {
            let uid = pod.metadata.uid();
            if listed.into_iter().flatten().all(|one| one != uid) {
                self.uncounted_failed.remove(uid);
                self.tracked.retain(|other| !Arc::ptr_eq(other, &pod));
            }
        }
        self.has_changed = self.differs_from(job, &status);
    }

    /// Whether an index still needs a Pod.
    fn is_waiting(&self, job: &Job, index: i32) -> bool {
        (0..completions(job)).contains(&index)
            && !self.completed.contains(index)
            && !self.index_failures.failed.contains(index)
            && self.active.iter().all(|pod| indexes::of_pod(pod) != Some(index))
    }

    /// Pods listed as uncounted in the status that have lost their finalizer are counted.
    fn count_untracked(&mut self, pods: &[Arc<Pod>], known: &UncountedTerminatedPods) {
        for uid in known.succeeded.iter().flatten() {
            if is_still_tracked(pods, uid) {
                self.uncounted_succeeded.insert(uid.clone());
            } else {
                self.counted_succeeded = self.counted_succeeded.wrapping_add(1);
            }
        }
        for uid in known.failed.iter().flatten() {
            if is_still_tracked(pods, uid) {
                self.uncounted_failed.insert(uid.clone());
            } else {
                self.counted_failed = self.counted_failed.wrapping_add(1);
            }
        }
    }

    fn add(&mut self, job: &Job, pod: &Arc<Pod>) {
        let is_terminating = pod.metadata.is_terminating();
        let succeeded = pod.has_phase(PodPhase::Succeeded);
        if is_terminating && !pod.is_terminal() {
            self.terminating += 1;
        }

        if !has_finished(job, pod) {
            if !is_terminating {
                self.ready += i32::from(pod.is_ready());
                self.active.push(Arc::clone(pod));
            }
            if job.metadata.is_terminating() && is_tracked(pod) {
                self.tracked.push(Arc::clone(pod));
            }
            return;
        }

        self.finished.push(Arc::clone(pod));
        if !succeeded
            && let FailureAction::FailJob(why) = policies::match_pod_failure_policy(job, pod)
        {
            self.job_failure.get_or_insert(why);
        }

        // A Pod without the finalizer has been counted already.
        if !is_tracked(pod) {
            return;
        }
        self.tracked.push(Arc::clone(pod));

        let index = valid_index(job, pod);
        let uid = pod.metadata.uid();
        if !succeeded {
            if let Some(index) = index {
                self.index_failures.add(job, index, pod);
            }
            self.add_failure(job, pod);
        } else if indexes::is_indexed(job) {
            // Adding an index twice does no harm, so no UID is needed.
            if let Some(index) = index {
                self.completed.insert(index);
            }
        } else if !self.uncounted_failed.contains(uid) {
            // A Pod that has counted as failed since its deletion may still succeed.
            self.uncounted_succeeded.insert(uid.to_owned());
        }
    }

    fn add_failure(&mut self, job: &Job, pod: &Pod) {
        let is_valid = !indexes::is_indexed(job) || valid_index(job, pod).is_some();
        if is_valid && policies::match_pod_failure_policy(job, pod) != FailureAction::Ignore {
            self.uncounted_failed.insert(pod.metadata.uid().to_owned());
        }
    }

    /// At the end of a Job its unfinished Pods lose the finalizer, too. Those of a failed Job count
    /// as failed.
    pub(super) fn add_stopped(&mut self, job: &Job, pods: &[Arc<Pod>], ending: &Ending) {
        for pod in pods.iter().filter(|pod| is_tracked(pod) && !has_finished(job, pod)) {
            if !job.metadata.is_terminating() {
                self.tracked.push(Arc::clone(pod));
            }
            if !ending.succeeded {
                self.add_failure(job, pod);
            }
        }
    }

    #[must_use]
    pub(crate) fn succeeded(&self, job: &Job) -> i32 {
        if indexes::is_indexed(job) {
            return self.completed.len();
        }
        self.counted_succeeded.wrapping_add(to_i32(self.uncounted_succeeded.len()))
    }

    #[must_use]
    pub(crate) fn failed(&self) -> i32 {
        self.counted_failed.wrapping_add(to_i32(self.uncounted_failed.len()))
    }

    /// The uncounted Pods in the format of the status.
    #[must_use]
    pub(crate) fn uncounted(&self) -> UncountedTerminatedPods {
        UncountedTerminatedPods {
            succeeded: uid_list(&self.uncounted_succeeded),
            failed: uid_list(&self.uncounted_failed),
        }
    }
}

/// A Pod that is being deleted counts as failed, unless `podReplacementPolicy` is Failed or the Job
/// has succeeded.
fn has_finished(job: &Job, pod: &Pod) -> bool {
    pod.is_terminal()
        || (pod.metadata.is_terminating()
            && !replaces_only_failed(job)
            && holding(job, "SuccessCriteriaMet").is_none())
}

/// `completions` may have been reduced since the Pod was created.
fn valid_index(job: &Job, pod: &Pod) -> Option<i32> {
    indexes::of_pod(pod).filter(|index| (0..completions(job)).contains(index))
}

fn is_still_tracked(pods: &[Arc<Pod>], uid: &str) -> bool {
    pods.iter().any(|pod| pod.metadata.uid() == uid && is_tracked(pod))
}

/// `None` for an empty list, which Go omits.
fn uid_list(uids: &BTreeSet<String>) -> Option<Vec<String>> {
    (!uids.is_empty()).then(|| uids.iter().cloned().collect())
}

/// `spec.completions` of an Indexed Job.
fn completions(job: &Job) -> i32 {
    job.spec.as_ref().and_then(|spec| spec.completions).unwrap_or(i32::MAX)
}

/// Whether a Pod is replaced only once it has failed, and not when its deletion begins.
#[must_use]
pub(crate) fn replaces_only_failed(job: &Job) -> bool {
    job.spec.as_ref().and_then(|spec| spec.pod_replacement_policy.as_deref()) == Some("Failed")
}

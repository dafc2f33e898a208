//! The state of one sync of one Job: creates and deletes Pods, then writes the status.
//!
//! Models `syncJob`, `manageJob` and `trackJobStatusAndRemoveFinalizers` of
//! `pkg/controller/job/job_controller.go`.

use std::sync::Arc;

use podlab_client::{Call, Ctx, EventType, Outcome, Plan, Recorder, Verdict};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::{Job, JobStatus};
use podlab_model::{Meta, Object, Pod, Resource, time};

use super::conditions::{self, Ending};
use super::pod_counts::{PodCounts, replaces_only_failed};
use super::{indexes, is_tracked, pods, policies, removal, untrack};
use crate::calls::status_update;
use crate::expectations::Expectations;
use crate::pod_control::PodControl;
use crate::status_counts::{omit_zero, to_i32};

// The tags of calls.
pub(super) const CREATE: u64 = 1;
pub(super) const DELETE: u64 = 2;
pub(super) const UNTRACK: u64 = 3;
const STATUS: u64 = 4;

/// The most Pods that one sync creates, or deletes as surplus. Source: `MaxPodCreateDeletePerSync`.
const BURST: usize = 500;

/// What a sync does next. A refused creation or deletion does not end it, because the finished Pods
/// that it goes on to count may be what fills a quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Creates missing Pods, or removes the finalizers of surplus ones so that they do not count as
    /// failed.
    Manage,
    Delete,
    /// The status must name a finished Pod before its finalizer is removed: after that the Pod may
    /// be gone at any time.
    List,
    Untrack,
    /// Writes the counts, and the final condition.
    Count,
    Done,
}

/// What keeps a sync from creating the Pods that are missing.
#[derive(Clone, Copy, Debug)]
pub(super) struct Obstacles {
    /// The cache lacks Pods that were created or deleted. Finished Pods are counted all the same.
    pub(super) has_expectations: bool,
    /// The end of the back-off after failed Pods.
    pub(super) next_try: Option<SimTime>,
}

/// An Event that is recorded once the status is written.
#[derive(Clone, Debug)]
struct Announcement {
    type_: EventType,
    reason: String,
    text: String,
}

#[derive(Clone, Debug)]
pub(super) struct Sync {
    phase: Phase,
    job: Arc<Job>,
    /// The status that the Job should have.
    status: JobStatus,
    /// All Pods of the Job.
    claimed: Vec<Arc<Pod>>,
    counts: PodCounts,
    obstacles: Obstacles,
    ending: Option<Ending>,
    pub(super) pods: PodControl,
    /// The active Pods to delete.
    victims: Vec<Arc<Pod>>,
    announcements: Vec<Announcement>,
    pub(super) requeue_after: Option<SimDuration>,
}

impl Sync {
    pub(super) fn new(
        job: &Arc<Job>,
        claimed: Vec<Arc<Pod>>,
        counts: PodCounts,
        obstacles: Obstacles,
    ) -> Self {
        let mut status = job.status.clone().unwrap_or_default();
        if !conditions::is_suspended(job) {
            status.start_time.get_or_insert_with(|| time::time(counts.now));
        }

        Self {
            phase: Phase::Manage,
            job: Arc::clone(job),
            status,
            ending: conditions::early_ending(job, &counts, &claimed),
            requeue_after: conditions::deadline_in(job, counts.now)
                .filter(|left| *left > SimDuration::ZERO),
            claimed,
            counts,
            obstacles,
            pods: PodControl::of(Object::from(Arc::clone(job))),
            victims: Vec::new(),
            announcements: Vec::new(),
        }
    }

    pub(super) fn job(&self) -> &Job {
        &self.job
    }

    /// Skips all that remains.
    pub(super) fn abandon(&mut self) {
        self.phase = Phase::Done;
    }

    /// The calls of the next phase that has any; `None` at the end.
    pub(super) fn next(
        &mut self,
        expectations: &mut Expectations,
        ctx: &mut Ctx<'_>,
    ) -> Option<Plan> {
        loop {
            let (plan, next) = match self.phase {
                Phase::Manage => (self.manage(expectations, ctx), Phase::Delete),
                Phase::Delete => (self.delete(expectations, ctx), Phase::List),
                Phase::List => (self.list(ctx), Phase::Untrack),
                Phase::Untrack => (untrack_all(&self.counts.tracked, ctx), Phase::Count),
                Phase::Count => (self.count(ctx), Phase::Done),
                Phase::Done => return None,
            };
            self.phase = next;
            if !plan.stages.is_empty() {
                return Some(plan);
            }
        }
    }

    fn may_manage(&self) -> bool {
        !self.obstacles.has_expectations && !self.job.metadata.is_terminating()
    }

    /// Creates missing Pods or chooses surplus ones.
    fn manage(&mut self, expectations: &mut Expectations, ctx: &mut Ctx<'_>) -> Plan {
        // These Pods keep their finalizers until the end is in the status. Source:
        // `deleteActivePods`.
        if self.ending.is_some() {
            if !self.obstacles.has_expectations {
                self.victims.clone_from(&self.counts.active);
            }
            return Plan::none();
        }
        if !self.may_manage() {
            return Plan::none();
        }

        let active = self.counts.active.len();
        let wanted = self.wanted_pods();
        self.victims =
            removal::surplus(&self.job, &self.counts.active, active.saturating_sub(wanted));
        if !conditions::is_suspended(&self.job) {
            self.victims.truncate(BURST);
        }
        if !self.victims.is_empty() {
            return untrack_all(&self.victims, ctx);
        }

        let pods = self.new_pods(wanted, ctx.now);
        if pods.is_empty() {
            return Plan::none();
        }
        Plan::none().slow_start(self.pods.create(pods, CREATE, expectations, ctx))
    }

    /// How many Pods should be active.
    fn wanted_pods(&self) -> usize {
        let Some(spec) = self.job.spec.as_ref().filter(|_| !conditions::is_suspended(&self.job))
        else {
            return 0;
        };

        let parallelism = usize::try_from(spec.parallelism.unwrap_or(1)).unwrap_or(0);
        let succeeded = self.counts.succeeded(&self.job);
        match spec.completions {
            // Without `completions`, no Pods are added after the first success.
            None if succeeded > 0 => self.counts.active.len(),
            None => parallelism,
            Some(completions) => {
                parallelism.min(usize::try_from(completions.wrapping_sub(succeeded)).unwrap_or(0))
            }
        }
    }

    /// The Pods that are missing and need not wait for a back-off.
    fn new_pods(&mut self, wanted: usize, now: SimTime) -> Vec<Pod> {
        let job = Arc::clone(&self.job);

        // With `podReplacementPolicy: Failed` a terminating Pod still takes up its place.
        let mut busy = self.counts.active.clone();
        if replaces_only_failed(&job) {
            let running = self.claimed.iter().filter(|pod| !pod.is_terminal());
            busy.extend(running.filter(|pod| pod.metadata.is_terminating()).cloned());
        }
        let missing = wanted.saturating_sub(busy.len()).min(BURST);
        if missing == 0 {
            return Vec::new();
        }

        // With `backoffLimitPerIndex` each index has a back-off of its own.
        let has_limit_per_index = policies::limit_per_index(&job).is_some();
        if let Some(at) = self.obstacles.next_try.filter(|at| *at > now && !has_limit_per_index) {
            self.requeue_within(at.since(now));
            return Vec::new();
        }

        let Some(template) = pods::template(&job) else { return Vec::new() };
        if !indexes::is_indexed(&job) {
            return vec![pods::pod(&job, &template, None, Vec::new()); missing];
        }

        let mut pods = Vec::new();
        for index in self.next_indexes(missing, &busy, now) {
            let failures = &self.counts.index_failures;
            let carried =
                if has_limit_per_index { failures.annotations(index) } else { Vec::new() };
            pods.push(pods::pod(&job, &template, Some(index), carried));
        }
        pods
    }

    /// The indexes for new Pods, without finished ones, those in back-off and those of `busy`.
    fn next_indexes(&mut self, count: usize, busy: &[Arc<Pod>], now: SimTime) -> Vec<i32> {
        let completions = self.job.spec.as_ref().and_then(|spec| spec.completions).unwrap_or(0);
        let failures = &self.counts.index_failures;
        let finished = self.counts.completed.union(&failures.failed);

        // An index in back-off keeps its place, so no later one starts instead of it.
        let mut indexes = finished.missing(completions, busy, count);
        let wait = failures.shortest_wait(&indexes, now);
        indexes.retain(|index| failures.next_try(*index).is_none_or(|at| at <= now));
        if let Some(wait) = wait {
            self.requeue_within(wait);
        }
        indexes
    }

    fn requeue_within(&mut self, after: SimDuration) {
        self.requeue_after = Some(self.requeue_after.map_or(after, |earlier| earlier.min(after)));
    }

    fn delete(&mut self, expectations: &mut Expectations, ctx: &Ctx<'_>) -> Plan {
        if self.victims.is_empty() {
            return Plan::none();
        }
        self.counts.ready -= to_i32(self.victims.iter().filter(|pod| pod.is_ready()).count());
        Plan::none().stage(self.pods.delete(&self.victims, DELETE, expectations, ctx))
    }

    /// Writes what the creations and deletions have changed, and lists the finished Pods.
    fn list(&mut self, ctx: &Ctx<'_>) -> Plan {
        let job = Arc::clone(&self.job);

        // The cache does not show the creations and deletions of this sync yet.
        let deleted = self.pods.deleting();
        let active = (self.counts.active.len() + self.pods.created()).saturating_sub(deleted);
        self.counts.terminating += to_i32(deleted);
        self.status.active = omit_zero(to_i32(active));
        self.status.ready = Some(self.counts.ready);
        self.status.terminating = Some(self.counts.terminating);

        if self.ending.is_none() {
            self.ending = conditions::completion(&job, self.counts.succeeded(&job), active);
            if self.ending.is_none() && self.may_manage() {
                self.update_suspension(ctx.now);
            }
        } else if active > 0 || self.obstacles.has_expectations {
            // The end is not announced while a Pod may still be active.
            self.ending = None;
        }

        match &self.ending {
            Some(ending) => {
                self.counts.add_stopped(&job, &self.claimed, ending);
                if conditions::holding(&job, ending.verdict_type()).is_none() {
                    let verdict = ending.condition(ending.verdict_type(), ctx.now);
                    self.status.conditions.get_or_insert_default().push(verdict);
                }
            }
            None if job.metadata.is_terminating() => {}
            None => self.counts.hold_back_last_failures(&job),
        }
        self.write(ctx)
    }

    fn update_suspension(&mut self, now: SimTime) {
        let is_suspended = conditions::is_suspended(&self.job);
        let (holds, reason, text) = if is_suspended {
            ("True", "Suspended", "Job suspended")
        } else {
            ("False", "Resumed", "Job resumed")
        };

        let condition =
            conditions::condition("Suspended", holds, &format!("Job{reason}"), text, now);
        if conditions::ensure(&mut self.status, condition) {
            // A resumed Job gets a new deadline. Source:
            // `MutableSchedulingDirectivesForSuspendedJobs`.
            self.status.start_time = (!is_suspended).then(|| time::time(now));
            self.announce(EventType::Normal, reason, text);
        }
    }

    fn count(&mut self, ctx: &Ctx<'_>) -> Plan {
        // The final condition waits for the last Pod, so whoever sees it knows that nothing runs
        // any more.
        let all_counted =
            self.counts.uncounted_succeeded.is_empty() && self.counts.uncounted_failed.is_empty();
        if self.counts.terminating == 0
            && all_counted
            && let Some(ending) = self.ending.take()
        {
            self.finish(&ending, ctx.now);
        }
        self.write(ctx)
    }

    fn finish(&mut self, ending: &Ending, now: SimTime) {
        conditions::ensure(&mut self.status, ending.condition(ending.final_type(), now));
        if !ending.succeeded {
            return self.announce(EventType::Warning, &ending.reason, &ending.message);
        }

        self.status.completion_time = Some(time::time(now));
        let completions = self.job.spec.as_ref().and_then(|spec| spec.completions);
        if completions.is_some_and(|completions| self.counts.succeeded(&self.job) > completions) {
            let text = "Too many succeeded pods running after completion count reached";
            self.announce(EventType::Warning, "TooManySucceededPods", text);
        }
        self.announce(EventType::Normal, "Completed", "Job completed");
    }

    fn announce(&mut self, type_: EventType, reason: &str, text: &str) {
        self.announcements.push(Announcement { type_, reason: reason.into(), text: text.into() });
    }

    /// Updates the status with the present counts, if that changes it.
    fn write(&mut self, ctx: &Ctx<'_>) -> Plan {
        let Self { job, status, counts, .. } = self;
        let is_indexed = indexes::is_indexed(job);
        status.failed = omit_zero(counts.counted_failed);
        status.succeeded =
            omit_zero(if is_indexed { counts.completed.len() } else { counts.counted_succeeded });
        status.completed_indexes =
            Some(counts.completed.to_string()).filter(|text| is_indexed && !text.is_empty());
        status.failed_indexes =
            policies::limit_per_index(job).map(|_| counts.index_failures.failed.to_string());
        status.uncounted_terminated_pods = Some(counts.uncounted());
        if job.status.as_ref() == Some(&*status) {
            return Plan::none();
        }

        let job = Job { status: Some(status.clone()), ..(**job).clone() };
        Plan::none().stage(vec![Call { request: status_update(job, ctx), tag: STATUS }])
    }

    /// Handles the answer to a write of the status.
    pub(super) fn on_written(
        &mut self,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let Ok(response) = outcome else {
            self.abandon();
            return Verdict::from_outcome(outcome, Verdict::Drop);
        };

        // The second write of a sync needs the new resource version.
        if let Some(job) = response.object().and_then(Job::of) {
            self.status = job.status.clone().unwrap_or_default();
            self.job = Arc::clone(job);
        }
        for Announcement { type_, reason, text } in std::mem::take(&mut self.announcements) {
            recorder.event(ctx, self.pods.owner(), type_, &reason, text);
        }
        Verdict::Continue
    }

    /// Handles the answer to the removal of a finalizer.
    pub(super) fn on_untracked(&mut self, name: &str, outcome: &Outcome) -> Verdict {
        let is_named = |pod: &Arc<Pod>| pod.metadata.name() == name;
        let verdict = Verdict::from_outcome(outcome, Verdict::Continue);
        if verdict != Verdict::Continue {
            // A Pod that keeps its finalizer is not deleted, and keeps the Job from ending.
            self.victims.retain(|pod| !is_named(pod));
            self.ending = None;
            return verdict;
        }

        if let Some(pod) = self.counts.tracked.iter().find(|pod| is_named(pod)) {
            let uid = pod.metadata.uid();
            if self.counts.uncounted_succeeded.remove(uid) {
                self.counts.counted_succeeded = self.counts.counted_succeeded.wrapping_add(1);
            }
            if self.counts.uncounted_failed.remove(uid) {
                self.counts.counted_failed = self.counts.counted_failed.wrapping_add(1);
            }
        }
        verdict
    }
}

fn untrack_all(pods: &[Arc<Pod>], ctx: &Ctx<'_>) -> Plan {
    let tracked = pods.iter().filter(|pod| is_tracked(pod));
    Plan::none().stage(tracked.map(|pod| untrack(pod, ctx)).collect())
}

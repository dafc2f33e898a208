//! The state of one sync of one CronJob: deletes old Jobs, creates the one that is due, then writes
//! the status.
//!
//! Models `syncCronJob` of `pkg/controller/cronjob/cronjob_controllerv2.go`.

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Ctx, DeleteOptions, EventType, Outcome, Plan, Propagation, Reason,
    Recorder, Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::{CronJob, CronJobStatus, Job};
use podlab_model::core::ObjectReference;
use podlab_model::cron::Schedule;
use podlab_model::{Kind, Meta, Object, time};

use super::times::{self, ZonedSchedule};
use super::{NEXT_SCHEDULE_DELTA, history, job};
use crate::calls::{live_get, status_update};
use crate::controller_ref::controller_uid;
use crate::job::conditions::{go_duration, holding, is_finished};
use crate::keys::key_of;
use crate::rejection::is_namespace_terminating;

// The tags of calls.
const CREATE: u64 = 1;
const REPLACE: u64 = 2;
const PRUNE: u64 = 3;
const GET: u64 = 4;
const GET_JOB: u64 = 5;

/// What a sync does next.
#[derive(Clone, Copy, Debug)]
enum Phase {
    /// Asks the API server where the cached status and the cached Jobs disagree.
    Check,
    Prune,
    Schedule,
    /// The status is written last, and once, with all that the calls of this sync have changed.
    Status,
    Done,
}

#[derive(Clone, Debug)]
pub(super) struct Sync {
    phase: Phase,
    cron: Arc<CronJob>,
    status: CronJobStatus,
    jobs: Vec<Arc<Job>>,
    /// The names of Jobs in `status.active` that do not exist.
    missing: Vec<String>,
    /// The scheduled time of the Job that is being created.
    due: Option<SimTime>,
    requeue_after: Option<SimDuration>,
}

impl Sync {
    pub(super) fn new(cron: &Arc<CronJob>, caches: &Caches) -> Self {
        // The name of the controller is enough. Source: `getJobsToBeReconciled`.
        let jobs = caches.list::<Job>(cron.metadata.namespace()).filter(|job| {
            job.metadata.controller().is_some_and(|owner| owner.name == cron.metadata.name())
        });

        Self {
            phase: Phase::Check,
            cron: Arc::clone(cron),
            status: cron.status.clone().unwrap_or_default(),
            jobs: jobs.cloned().collect(),
            missing: Vec::new(),
            due: None,
            requeue_after: None,
        }
    }

    /// The calls of the next phase that has any; a plan without calls at the end.
    pub(super) fn next(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Plan {
        loop {
            let (plan, next) = match self.phase {
                Phase::Check => (self.check(ctx), Phase::Prune),
                Phase::Prune => (self.prune(ctx), Phase::Schedule),
                Phase::Schedule => {
                    self.sync_active(recorder, ctx);
                    (self.schedule(recorder, ctx), Phase::Status)
                }
                Phase::Status => (self.write(ctx), Phase::Done),
                Phase::Done => return Plan { requeue_after: self.requeue_after, ..Plan::none() },
            };
            self.phase = next;
            if !plan.stages.is_empty() {
                return plan;
            }
        }
    }

    pub(super) fn on_outcome(
        &mut self,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let name = &*call.request.name;
        match (call.tag, outcome) {
            (GET, Ok(response)) => {
                if let Some(Object::CronJob(cron)) = response.object() {
                    self.status = cron.status.clone().unwrap_or_default();
                    self.cron = Arc::clone(cron);
                }
                Verdict::Continue
            }
            (GET_JOB, Err(status)) if status.is(Reason::NotFound) => {
                self.missing.push(name.to_owned());
                Verdict::Continue
            }
            (GET | GET_JOB, Err(_)) => {
                self.phase = Phase::Done;
                Verdict::from_outcome(outcome, Verdict::Drop)
            }
            (CREATE, Ok(response)) => {
                if let Some(job) = response.object() {
                    let text = format!("Created job {}", job.name());
                    self.event(EventType::Normal, "SuccessfulCreate", text, recorder, ctx);
                    self.add_active(job);
                }
                Verdict::Continue
            }
            // A foreign Job has the name, and upstream then sets no timer for the next time. If
            // the cache is only behind, the Job's event starts the next sync.
            (CREATE, Err(status)) if status.is(Reason::AlreadyExists) => {
                self.requeue_after = None;
                Verdict::Continue
            }
            (CREATE, Err(status)) if is_namespace_terminating(status) => Verdict::Continue,
            // The schedule time is not recorded, so the retry attempts the same Job.
            (CREATE, Err(status)) => {
                let text = format!("Error creating job: {status}");
                self.event(EventType::Warning, "FailedCreate", text, recorder, ctx);
                Verdict::Retry
            }
            (PRUNE | REPLACE, Ok(_)) => {
                self.remove_active(name);
                let text = format!("Deleted job {name}");
                self.event(EventType::Normal, "SuccessfulDelete", text, recorder, ctx);
                Verdict::Continue
            }
            // An old Job that cannot be deleted does not hold up the next one.
            (PRUNE | REPLACE, Err(status)) => {
                let text = format!("Deleted job: {status}");
                self.event(EventType::Warning, "FailedDelete", text, recorder, ctx);
                if call.tag == PRUNE { Verdict::Continue } else { Verdict::Retry }
            }
            _ => Verdict::from_outcome(outcome, Verdict::Continue),
        }
    }

    fn event(
        &self,
        kind: EventType,
        reason: &str,
        text: impl AsRef<str>,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        recorder.event(ctx, &Object::from(Arc::clone(&self.cron)), kind, reason, text);
    }

    fn active(&self) -> &[ObjectReference] {
        self.status.active.as_deref().unwrap_or_default()
    }

    fn is_active(&self, job: &Job) -> bool {
        self.active().iter().any(|reference| refers_to(reference, job))
    }

    /// Records the Job of the time that is due.
    fn add_active(&mut self, job: &Object) {
        self.status.active.get_or_insert_default().push(podlab_client::reference(job));
        self.status.last_schedule_time = self.due.map(time::time);
    }

    /// Returns whether the Job was listed.
    fn remove_active(&mut self, name: &str) -> bool {
        let mut active = self.status.active.take().unwrap_or_default();
        let before = active.len();
        active.retain(|reference| name_of(reference) != name);

        let was_listed = active.len() < before;
        self.status.active = Some(active).filter(|active| !active.is_empty());
        was_listed
    }

    /// The controller may just have created or deleted a Job, which one of the two caches does not show yet.
    fn check(&self, ctx: &Ctx<'_>) -> Plan {
        let mut calls = Vec::new();
        for reference in self.active() {
            if !self.jobs.iter().any(|job| refers_to(reference, job)) {
                let request = ctx.request(Verb::Get, Kind::Job, self.cron.metadata.namespace());
                calls.push(Call { request: request.named(name_of(reference)), tag: GET_JOB });
            }
        }

        if !calls.is_empty()
            || self.jobs.iter().any(|job| !is_finished(job) && !self.is_active(job))
        {
            let request = live_get(&key_of(Kind::CronJob, &self.cron.metadata), ctx);
            calls.push(Call { request, tag: GET });
        }
        Plan::none().stage(calls)
    }

    fn prune(&self, ctx: &Ctx<'_>) -> Plan {
        let surplus = history::surplus(&self.cron, &self.jobs);
        let calls = surplus.iter().map(|job| self.deletion(job.metadata.name(), PRUNE, ctx));
        Plan::none().stage(calls.collect())
    }

    fn deletion(&self, name: &str, tag: u64, ctx: &Ctx<'_>) -> Call {
        // A Job's default is to orphan its Pods.
        let options = DeleteOptions {
            propagation: Some(Propagation::Background),
            ..DeleteOptions::default()
        };
        let request = ctx.request(Verb::Delete, Kind::Job, self.cron.metadata.namespace());
        Call { request: request.named(name).body(Body::Delete(options)), tag }
    }

    /// Removes finished and missing Jobs from the list of active ones, and reports unexpected ones.
    fn sync_active(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        for job in self.jobs.clone() {
            let name = job.metadata.name();
            match (self.is_active(&job), is_finished(&job)) {
                // The controller crashed between creating it and writing the status, or somebody
                // made it by hand.
                (false, false) => {
                    let text =
                        format!("Saw a job that the controller did not create or forgot: {name}");
                    self.event(EventType::Warning, "UnexpectedJob", text, recorder, ctx);
                }
                (true, true) => {
                    self.remove_active(name);
                    let how =
                        if holding(&job, "Complete").is_some() { "Complete" } else { "Failed" };
                    let text = format!("Saw completed job: {name}, condition: {how}");
                    self.event(EventType::Normal, "SawCompletedJob", text, recorder, ctx);
                }
                _ => {}
            }
            self.record_success(&job);
        }

        // A Job that was deleted while it ran would stay active for ever, and block a policy of
        // Forbid.
        for name in std::mem::take(&mut self.missing) {
            if self.remove_active(&name) {
                let text = format!("Active job went missing: {name}");
                self.event(EventType::Normal, "MissingJob", text, recorder, ctx);
            }
        }
    }

    fn record_success(&mut self, job: &Job) {
        let Some(ended) = job.status.as_ref().and_then(|status| status.completion_time.clone())
        else {
            return;
        };
        if self.status.last_successful_time.as_ref().is_none_or(|last| last.0 < ended.0) {
            self.status.last_successful_time = Some(ended);
        }
    }

    /// The time that needs a Job, if there is one. It also sets the time of the next sync.
    fn find_due(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Option<SimTime> {
        let cron = Arc::clone(&self.cron);
        let spec = &cron.spec;
        if spec.suspend == Some(true) || cron.metadata.is_terminating() {
            return None;
        }

        let name = spec.time_zone.as_deref().unwrap_or("UTC");
        let Some(zone) = time::zone(name) else {
            let text = format!("invalid timeZone: \"{name}\": unknown time zone {name}");
            self.event(EventType::Warning, "UnknownTimeZone", text, recorder, ctx);
            return None;
        };

        let schedule = match Schedule::parse(&spec.schedule) {
            Ok(schedule) => schedule,
            Err(error) => {
                let text = format!("unparseable schedule: \"{}\" : {error}", spec.schedule);
                self.event(EventType::Warning, "UnparseableSchedule", text, recorder, ctx);
                return None;
            }
        };

        let schedule = ZonedSchedule { schedule: &schedule, zone };
        let Some(next) = times::upcoming(&schedule, &cron, ctx.now) else {
            // This is how upstream reports a day that never comes, such as 31 February.
            let text = format!(
                "invalid schedule: {} : time difference between two schedules is less than 1 second",
                spec.schedule
            );
            self.event(EventType::Warning, "InvalidSchedule", text, recorder, ctx);
            return None;
        };
        self.requeue_after = Some(next.since(ctx.now) + NEXT_SCHEDULE_DELTA);

        // A deadline that wraps around puts the earliest time in the future.
        let deadline = match spec.starting_deadline_seconds {
            Some(seconds) => Some(go_duration(seconds)?),
            None => None,
        };

        // However many times were missed, only the most recent one gets a Job.
        let earliest = times::earliest(&cron, &self.status, deadline, ctx.now);
        let due = times::most_recent(&schedule, earliest, ctx.now)?;
        if due.has_missed_many {
            let text = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds \
                or check clock skew";
            self.event(EventType::Warning, "TooManyMissedTimes", text, recorder, ctx);
        }
        if deadline.is_some_and(|deadline| due.at + deadline < ctx.now) {
            let text = format!("Missed scheduled time to start a job: {}", times::text(due.at));
            self.event(EventType::Warning, "MissSchedule", text, recorder, ctx);
            return None;
        }
        Some(due.at)
    }

    /// Creates the Job that is due, if there is one and the concurrency policy allows it.
    fn schedule(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Plan {
        let mut plan = Plan::none();
        self.due = self.find_due(recorder, ctx);
        let Some(due) = self.due else { return plan };

        let name = job::name(&self.cron, due);
        if self.active().iter().any(|reference| name_of(reference) == name) {
            return plan;
        }

        match self.cron.spec.concurrency_policy.as_deref() {
            // The time is not used up: the Job may still start once the active one has ended.
            Some("Forbid") if !self.active().is_empty() => {
                let text = "Not starting job because prior execution is running and concurrency \
                    policy is Forbid";
                self.event(EventType::Normal, "JobAlreadyActive", text, recorder, ctx);
                return plan;
            }
            Some("Replace") => {
                for reference in self.active() {
                    plan = plan.stage(vec![self.deletion(name_of(reference), REPLACE, ctx)]);
                }
            }
            _ => {}
        }

        // The Job may exist although the status does not say so: the status is a separate write.
        let uid = self.cron.metadata.uid();
        let mut own = self.jobs.iter().filter(|job| controller_uid(&job.metadata) == Some(uid));
        if let Some(job) = own.find(|job| job.metadata.name() == name).cloned() {
            self.add_active(&Object::from(job));
            return plan;
        }

        let request = ctx.request_with(Verb::Create, job::job(&self.cron, due));
        plan.stage(vec![Call { request, tag: CREATE }])
    }

    fn write(&self, ctx: &Ctx<'_>) -> Plan {
        if self.cron.status.as_ref() == Some(&self.status) {
            return Plan::none();
        }
        let cron = CronJob { status: Some(self.status.clone()), ..(*self.cron).clone() };
        Plan::call(status_update(cron, ctx))
    }
}

fn name_of(reference: &ObjectReference) -> &str {
    reference.name.as_deref().unwrap_or_default()
}

fn refers_to(reference: &ObjectReference, job: &Job) -> bool {
    reference.uid.as_deref() == Some(job.metadata.uid())
}

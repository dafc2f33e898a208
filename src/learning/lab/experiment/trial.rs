//! One entry of an experiment, followed in a copy of the cluster in which no later failure happens.
//!
//! A timeline is played by a [`Lesson`], also where the file has no steps. Its [`Schedule`] has a
//! [`Cue`] for each entry, whose [`Deed`] is a failure, a fault or a command, and it keeps the cluster
//! of the instant before. A trial runs two copies of that, one for each [`Side`]: with the entry,
//! and without it.

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::SimTime;
use podlab_engine::journal::Entry;
use podlab_scenario::Lesson;
use podlab_scenario::failure::Repair;
use podlab_scenario::schedule::{Cue, Deed, Schedule, Side};
use podlab_scenario::script::Effect;

use crate::account::{Action, Ending, Fact, Secrets, shortened};
use crate::rehearsal::{LabError, PREPARATION_MAX, STEPS_MAX};
use crate::twin::Twin;
use crate::watch::Watch;

#[derive(Clone)]
pub(super) struct Trial {
    cue: usize,
    twin: Twin,
    pub(super) watch: Watch,
    pub(super) repaired_at: Option<SimTime>,
    /// What its commands have printed, if it is no failure of the lab.
    pub(super) output: String,
    started_at: SimTime,
    last_step: u64,
    /// How many cues of the copy have been looked at.
    cues_seen: usize,
    /// Whether its commands are still to be checked for errors.
    awaits_commands: bool,
}

impl Trial {
    /// `None` until the cue has been due in the original.
    pub(super) fn begin(original: &Schedule, cue: usize) -> Option<Result<Self, LabError>> {
        let copy = |side| {
            let (cluster, lesson) = original.copy_before(cue, side)?;
            Some(Twin::new(cluster, Some(lesson)))
        };
        let (mut twin, control) = (copy(Side::With)?, copy(Side::Without)?);

        let before = twin.cluster.clone();
        let started_at = before.now();
        twin.run_until(started_at);

        let schedule = schedule_of(&twin);
        let is_change = matches!(schedule.cues()[cue].deed, Deed::Change(_));
        if let Some(error) = schedule.error(cue, &twin.cluster).filter(|_| !is_change) {
            return Some(Err(LabError::Refused(Secrets::of(&before).hide(&error))));
        }
        let watch = match schedule.failure(cue) {
            Some(it) => Watch::in_timeline(&before, Arc::clone(&it.plan), it.script, control),
            None => Watch::of_action(&before, started_at, Some(control)),
        };

        Some(Ok(Self {
            cue,
            awaits_commands: watch.plan.is_none(),
            watch,
            repaired_at: None,
            output: String::new(),
            started_at,
            last_step: before.steps() + STEPS_MAX,
            cues_seen: cue + 1,
            twin,
        }))
    }

    /// How far its copy has run.
    pub(super) fn now(&self) -> SimTime {
        self.twin.cluster.now()
    }

    /// Repeats in both copies what the learner has done to the original.
    pub(super) fn queue(&mut self, entry: &Entry<Input>) {
        if entry.at >= self.started_at {
            self.twin.queue(entry);
            self.watch.twin_mut().into_iter().for_each(|control| control.queue(entry));
        }
    }

    /// Observes the copy at its usual instants up to `end`. Returns whether the account is complete.
    pub(super) fn advance(&mut self, end: SimTime) -> Result<bool, LabError> {
        loop {
            let next = self.now() + self.watch.interval(self.now());
            if next > end {
                return Ok(false);
            }

            self.twin.run_until(next);
            self.note_repair();
            self.note_changes();
            self.watch.observe(&self.twin.cluster);
            self.check()?;
            if self.is_complete() {
                return Ok(true);
            }
        }
    }

    fn note_repair(&mut self) {
        let Some(failure) = schedule_of(&self.twin).failure(self.cue) else { return };
        if let (Repair::Started { at, script }, None) = (failure.repair, self.repaired_at) {
            let commands = failure.plan.commands(&failure.plan.failure.undo);
            let fact = Fact::Repaired { command: shortened(&commands.join("; ")) };
            self.watch.note_repair(Action { at, fact }, script);
            self.repaired_at = Some(at);
        }
    }

    /// A later command of the timeline is told only while the failure does harm, as a possible cure.
    fn note_changes(&mut self) {
        let (lesson, schedule) = (lesson_of(&self.twin), schedule_of(&self.twin));
        let seen = std::mem::replace(&mut self.cues_seen, schedule.begun_count());

        for Cue { at, deed, .. } in &schedule.cues()[seen..self.cues_seen] {
            if let Deed::Change(commands) = deed
                && commands.iter().any(|it| Effect::of(it) == Effect::Change)
                && let Some(account) = self.watch.account_mut().filter(|it| it.is_unwell())
            {
                let fact = Fact::ScenarioCommand { command: shortened(&commands.join("; ")) };
                account.note_action(Action { at: lesson.arrived_at() + *at, fact });
            }
        }
    }

    fn check(&mut self) -> Result<(), LabError> {
        let (cluster, schedule) = (&self.twin.cluster, schedule_of(&self.twin));
        if let Some(error) = self.watch.refusal().or(self.watch.late_refusal.as_deref()) {
            return Err(LabError::Refused(error.to_owned()));
        }
        if cluster.steps() >= self.last_step {
            return Err(LabError::TooMuchWork);
        }
        let Some(account) = self.watch.account_mut() else {
            let is_in_time = cluster.now().since(self.started_at) < PREPARATION_MAX;
            return if is_in_time { Ok(()) } else { Err(LabError::NeverBegins) };
        };

        // A command may be there to fail, as one that probes the API. That is its result then.
        if self.awaits_commands && !schedule.is_running(self.cue, cluster) {
            self.awaits_commands = false;
            self.output = account.secrets.hide(&schedule.output(self.cue, cluster));
            if let Some(error) = schedule.error(self.cue, cluster) {
                account.note_failed_check(cluster.now(), &error);
            }
        }
        Ok(())
    }

    fn is_complete(&self) -> bool {
        let schedule = schedule_of(&self.twin);
        let Some(ending) = self.watch.account().and_then(|it| it.ending()) else { return false };

        let awaits_repair = schedule.failure(self.cue).is_some_and(|it| it.awaits_repair());
        let mut later = schedule.cues()[self.cues_seen..].iter();
        let may_be_cured = !matches!(ending, Ending::Recovered { .. })
            && later.any(|cue| matches!(cue.deed, Deed::Change(_)));
        // A command that never ends, such as a loop, is not waited for for ever.
        let is_busy = self.awaits_commands && self.now().since(self.started_at) < PREPARATION_MAX;
        !awaits_repair && !may_be_cured && !is_busy
    }
}

fn lesson_of(twin: &Twin) -> &Lesson {
    twin.lesson.as_ref().expect("the copy of an experiment has its lesson")
}

fn schedule_of(twin: &Twin) -> &Schedule {
    Schedule::of(lesson_of(twin))
}

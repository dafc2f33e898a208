//! The results of an experiment: one recording of the cluster that is played, and an account of each
//! entry of its timeline.

mod item;
pub mod suggestions;
pub mod variants;
mod whole;

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;
use podlab_scenario::format::ScenarioSpec;
use podlab_scenario::schedule::Schedule;
use podlab_scenario::{Lesson, Run, Scenario};
use podlab_session::Session;
use podlab_session::past::Past;
use podlab_session::session::Branch;

use crate::account::{Account, Act, PATIENCE, accounts};
use crate::recorder::{Findings, Recorder};
use crate::recording::{Ailment, Fact, Recording};
use crate::rehearsal::{LabError, STEPS_MAX};
use crate::verdict::{self, Verdict};
pub use item::{CommandRun, Item};

/// How often a run that may be over is asked whether it is.
const REVIEW_INTERVAL: SimDuration = SimDuration::from_secs(5);
/// So many causes are named of what is unwell at the end.
const CAUSES_MAX: usize = 3;

#[derive(Clone)]
pub struct Programme {
    pub scenario: Arc<Scenario>,
    /// In the order of their times.
    pub items: Vec<Item>,
    /// The times of the file count from here.
    pub started_at: SimTime,
    /// What *why* says of the things that are unwell at the end.
    pub last_causes: Vec<Message>,
    /// What the whole run has cost. `None` until it has been played to its end.
    pub whole: Option<Account>,
    recorder: Recorder,
    findings: Findings,
    /// Those of the entries, of their preparations, and of a learner who types.
    acts: Vec<Act>,
    /// Where the file has a `duration`, or the run is compared with another.
    fixed_end: Option<SimTime>,
    reviewed_at: SimTime,
    last_step: u64,
    is_over: bool,
}

/// A programme that keeps up with a session. It replays the session's journal, so it sees the same
/// instants however fast the learner lets time pass.
#[derive(Clone)]
pub struct LiveProgramme {
    pub programme: Programme,
    past: Past,
    branch: Branch,
}

impl Programme {
    /// `cluster` is that of the lesson's arrival.
    #[must_use]
    pub fn of(lesson: &Lesson, cluster: &Cluster) -> Self {
        let mut programme = Self {
            scenario: Arc::clone(lesson.scenario()),
            items: Schedule::of(lesson).cues().iter().cloned().map(Item::new).collect(),
            started_at: lesson.arrived_at(),
            last_causes: Vec::new(),
            whole: None,
            recorder: Recorder::new(cluster),
            findings: Findings::default(),
            acts: Vec::new(),
            fixed_end: ScenarioSpec::of(lesson.scenario())
                .duration
                .map(|it| lesson.arrived_at() + it.0),
            reviewed_at: cluster.now(),
            last_step: cluster.steps() + STEPS_MAX,
            is_over: false,
        };
        if programme.items.is_empty()
            && programme.fixed_end.is_none()
            && ScenarioSpec::of(lesson.scenario()).expect.is_none()
        {
            programme.stop(cluster);
        }
        programme
    }

    #[must_use]
    pub fn recording(&self) -> &Recording {
        &self.recorder.recording
    }

    /// Lets up to a second pass in an experiment that nobody watches.
    pub fn step(&mut self, run: &mut Run) {
        run.run_for(self.next_observation().since(run.now()));
        self.observe(run.lesson(), run.cluster());
    }

    /// The results of a whole experiment.
    #[must_use]
    pub fn finished(run: Run) -> Self {
        Self::of(run.lesson(), run.cluster()).finish(run)
    }

    fn finish(mut self, mut run: Run) -> Self {
        while !self.is_over() {
            self.step(&mut run);
        }
        self
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// Ends it here. The accounts that have not ended stay unfinished.
    pub fn stop(&mut self, cluster: &Cluster) {
        self.findings = Findings::default();
        self.review(cluster);
        self.is_over = true;

        let recorder = &self.recorder;
        let with = |ailment| {
            recorder.recording.lanes().filter(move |(_, it)| it.last().state.has(ailment))
        };
        let unwell = Ailment::ALL.into_iter().filter(|it| it.delays_recovery()).flat_map(with);
        for (lane, _) in unwell.take(CAUSES_MAX * 3) {
            // A Service, its Deployment and their visitors mostly have one cause between them.
            let cause =
                self.findings.about(lane, recorder, cluster).and_then(|mut it| it.messages.pop());
            if let Some(cause) = cause
                && self.last_causes.iter().all(|it| it.id != cause.id)
            {
                self.last_causes.push(cause);
            }
        }
        self.last_causes.truncate(CAUSES_MAX);
    }

    /// One for each field of `spec.expect`.
    #[must_use]
    pub fn verdicts_of_whole(&self) -> Vec<Verdict> {
        let expected = ScenarioSpec::of(&self.scenario).expect;
        expected.map_or_else(Vec::new, |it| verdict::judge(&it, self.whole.as_ref(), None))
    }

    /// Those of the entries, and then those of the whole run.
    #[must_use]
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.items.iter().flat_map(Item::verdicts).chain(self.verdicts_of_whole()).collect()
    }

    /// The requests that were lost, and that no entry is charged with.
    #[must_use]
    pub fn unexplained_losses(&self) -> u64 {
        let explained =
            self.items.iter().filter_map(Item::account).map(|it| it.outcome.requests_lost.own);
        self.recording().requests_in(self.recording().period()).lost - explained.sum::<u64>()
    }

    /// It grows whenever there is something new to read.
    #[must_use]
    pub fn length(&self) -> usize {
        let begun = self.items.iter().filter(|item| item.has_begun());
        begun
            .map(|it| 1 + it.account().map_or(0, Account::length) + usize::from(it.is_over()))
            .sum()
    }

    fn acted_at(&self) -> SimTime {
        self.acts.iter().map(Act::last_at).fold(self.started_at, SimTime::max)
    }

    fn next_observation(&self) -> SimTime {
        let now = self.recording().until;
        let acted_at =
            if self.items.iter().any(Item::is_preparing) { now } else { self.acted_at() };
        let due = self
            .items
            .iter()
            .filter_map(|item| item.next_due(self.started_at))
            .chain(self.fixed_end);
        due.filter(|at| *at > now).fold(now + self.recorder.interval(acted_at), SimTime::min)
    }

    fn observe(&mut self, lesson: &Lesson, cluster: &Cluster) {
        let (schedule, known) = (Schedule::of(lesson), self.acts.len());
        let Self { recorder, acts, items, .. } = self;

        let typed = recorder.new_actions(cluster).into_iter();
        for action in typed.filter(|it| matches!(it.fact, Fact::Command { .. })) {
            let act = Act { at: action.at, done_at: Some(action.at), ..Act::default() };
            acts.push(act.naming(action.words(), &recorder.recording));
            recorder.note(action.at, action.fact);
        }

        let mut stage = item::Stage { lesson, cluster, recorder, acts };
        let begun = &mut items[..schedule.begun_count()];
        begun.iter_mut().enumerate().for_each(|(index, it)| it.note_beginnings(index, &mut stage));
        stage.recorder.observe(cluster);
        begun.iter_mut().enumerate().for_each(|(index, it)| it.note_endings(index, &mut stage));

        if self.acts.len() > known || !self.items.iter().all(Item::has_begun) {
            self.last_step = cluster.steps() + STEPS_MAX;
        }
        if self.is_due_to_end(cluster) {
            self.stop(cluster);
            self.whole = Some(whole::account(&self.recorder, &self.items, cluster));
        } else if cluster.steps() >= self.last_step {
            self.stop(cluster);
            self.items
                .iter_mut()
                .filter(|it| !it.is_over())
                .for_each(|it| it.fail(LabError::TooMuchWork));
        }
    }

    fn is_due_to_end(&mut self, cluster: &Cluster) -> bool {
        let now = cluster.now();
        if let Some(end) = self.fixed_end {
            return now >= end;
        }

        let last_cue = self.items.last().map_or(self.started_at, |it| self.started_at + it.cue.at);
        let is_early = now < self.acted_at().max(last_cue) + PATIENCE
            || self.acts.iter().any(|it| it.awaits_repair && it.repairs.is_empty());
        if is_early || now < self.reviewed_at + REVIEW_INTERVAL {
            return false;
        }

        self.reviewed_at = now;
        self.findings = Findings::default();
        self.review(cluster);
        self.items.iter().all(Item::is_over)
    }

    /// Works out the accounts from what has been recorded.
    fn review(&mut self, cluster: &Cluster) {
        let is_final = self.fixed_end.is_some_and(|end| cluster.now() >= end);
        let accounts = accounts(&self.recorder, &self.acts, &mut self.findings, cluster, is_final);
        for item in &mut self.items {
            item.take_account(&accounts);
        }
    }
}

impl LiveProgramme {
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let past = Past::at_arrival(session);
        let programme = Programme {
            scenario: Arc::clone(session.scenario()),
            ..Programme::of(past.lesson(), past.cluster())
        };
        Self { programme, past, branch: Branch::of(session) }
    }

    /// Brings it up to the present of a session, whose learner may have gone back in time.
    pub fn follow(&mut self, session: &Session) {
        // An author may have saved the file.
        if !Arc::ptr_eq(&self.programme.scenario, session.scenario())
            || self.branch != Branch::of(session)
        {
            *self = Self::of(session);
        }

        let Self { programme, past, .. } = self;
        let known = programme.recording().until;
        while !programme.is_over && programme.next_observation() <= session.present() {
            past.advance(session, programme.next_observation());
            programme.observe(past.lesson(), past.cluster());
        }
        if !programme.is_over && programme.recording().until > known {
            programme.review(past.cluster());
        }
    }
}

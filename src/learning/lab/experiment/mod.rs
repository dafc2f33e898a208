//! The results of an experiment: one account for each entry of its timeline.
//!
//! No account is taken from the cluster that is played, where failures overlap. Each entry gets a
//! [`Trial`] in copies of it, so `podlab run` and the app have the same results.

mod trial;

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;
use podlab_scenario::failure::Plan;
use podlab_scenario::schedule::{Cue, Deed, Schedule, Side};
use podlab_scenario::{Lesson, Run, Scenario};
use podlab_session::Session;
use podlab_session::session::Branch;

use crate::account::{Account, trouble_in};
use crate::rehearsal::LabError;
use crate::verdict::{self, Verdict};
use trial::Trial;

#[derive(Clone)]
pub struct Programme {
    pub scenario: Arc<Scenario>,
    /// In the order of their times.
    pub items: Vec<Item>,
    /// The times of the file count from here.
    pub started_at: SimTime,
    /// What the learner has done so far, and in which history of the session.
    inputs: Vec<Entry<Input>>,
    journal_length: usize,
    branch: Branch,
}

#[derive(Clone)]
pub struct Item {
    pub cue: Cue,
    state: State,
}

#[derive(Clone)]
enum State {
    Ahead,
    Running(Box<Trial>),
    Over(Box<Record>),
    Impossible { error: LabError, earlier: Option<Message>, at: SimTime },
}

#[derive(Clone)]
struct Record {
    plan: Option<Arc<Plan>>,
    account: Account,
    repaired_at: Option<SimTime>,
    output: String,
    ended_at: SimTime,
}

impl Programme {
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        let cues = Schedule::of(lesson).cues().iter().cloned();
        Self {
            scenario: Arc::clone(lesson.scenario()),
            items: cues.map(|cue| Item { cue, state: State::Ahead }).collect(),
            started_at: lesson.arrived_at(),
            inputs: Vec::new(),
            journal_length: 0,
            branch: Branch::default(),
        }
    }

    /// Brings the accounts up to `now`. It takes from `lesson` only the entries that have been due,
    /// so that need not run on after the last.
    fn advance(&mut self, lesson: &Lesson, now: SimTime) {
        for (index, item) in self.items.iter_mut().enumerate() {
            let is_new = !item.has_begun();
            if is_new {
                item.state = match Trial::begin(Schedule::of(lesson), index) {
                    None => return,
                    Some(Err(error)) => State::Impossible { error, earlier: None, at: now },
                    Some(Ok(mut trial)) => {
                        self.inputs.iter().for_each(|entry| trial.queue(entry));
                        State::Running(Box::new(trial))
                    }
                };
            }

            let was_over = item.is_over() && !is_new;
            item.advance(now);

            // What was broken before is the likeliest reason.
            if let (false, State::Impossible { earlier, .. }) = (was_over, &mut item.state) {
                let before = Schedule::of(lesson).copy_before(index, Side::Without);
                *earlier = before.and_then(|(cluster, _)| trouble_in(&cluster));
            }
        }
    }

    /// Lets one second pass in an experiment that nobody watches, and returns the time after it.
    /// Unless `keeps_running`, `run` itself stops after its last entry, which saves time.
    pub fn step(&mut self, run: &mut Run, now: SimTime, keeps_running: bool) -> SimTime {
        let second = SimDuration::from_secs(1);
        if keeps_running || Schedule::of(run.lesson()).begun_count() < self.items.len() {
            run.run_for(second);
        }
        self.advance(run.lesson(), now + second);
        now + second
    }

    /// The results of a whole experiment.
    #[must_use]
    pub fn finished(mut run: Run) -> Self {
        let (mut programme, mut now) = (Self::of(run.lesson()), run.now());
        while !programme.is_over() {
            now = programme.step(&mut run, now, false);
        }
        programme
    }

    /// Brings the accounts up to the present of a session, whose learner may have changed the cluster or gone back in time.
    pub fn follow(&mut self, session: &Session) {
        // An author may have saved the file.
        if !Arc::ptr_eq(&self.scenario, session.scenario()) {
            *self = Self {
                scenario: Arc::clone(session.scenario()),
                ..Self::of(session.present_lesson())
            };
        }

        let length = session.journal().len();
        if self.branch != Branch::of(session) {
            self.change_branch(session);
        } else if self.journal_length != length {
            for entry in session.learner_inputs().skip(self.inputs.len()) {
                self.items.iter_mut().for_each(|item| item.queue(entry));
                self.inputs.push(entry.clone());
            }
        }

        self.journal_length = length;
        self.advance(session.present_lesson(), session.present());
    }

    /// Keeps the accounts that had ended before the two histories part. The others begin again.
    fn change_branch(&mut self, session: &Session) {
        let inputs = Vec::from_iter(session.learner_inputs().cloned());
        let common = self.inputs.iter().zip(&inputs).take_while(|(old, new)| old == new).count();
        let firsts = [self.inputs.get(common), inputs.get(common)].into_iter().flatten();
        let parting = firsts.map(|entry| entry.at).fold(session.present(), SimTime::min);

        for item in &mut self.items {
            if item.ended_at().is_none_or(|end| end > parting) {
                item.state = State::Ahead;
            }
        }
        (self.inputs, self.branch) = (inputs, Branch::of(session));
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.items.iter().all(Item::is_over)
    }

    /// Whether a later failure has begun while this entry still did harm. Its account then tells what
    /// would have happened without that one.
    #[must_use]
    pub fn is_overtaken(&self, item: &Item) -> bool {
        let Some(account) = item.account() else { return false };
        let outcome = account.outcome();
        let last_moment = account.moments().last().map_or(SimDuration::ZERO, |it| it.after);
        let span = outcome.recovered_after.unwrap_or(outcome.watched).max(last_moment);

        let mut later = self.items.iter().skip_while(|it| it.cue.entry != item.cue.entry).skip(1);
        later.any(|other| {
            let is_failure =
                !matches!(other.cue.deed, Deed::Change(_)) && other.account().is_some();
            is_failure && self.started_at + other.cue.at < account.began_at() + span
        })
    }

    /// It grows whenever there is something new to read.
    #[must_use]
    pub fn length(&self) -> usize {
        let begun = self.items.iter().filter(|item| item.has_begun());
        begun
            .map(|it| 1 + it.account().map_or(0, Account::length) + usize::from(it.is_over()))
            .sum()
    }
}

impl Item {
    fn queue(&mut self, entry: &Entry<Input>) {
        if let State::Running(trial) = &mut self.state {
            trial.queue(entry);
        }
    }

    fn advance(&mut self, now: SimTime) {
        let State::Running(trial) = &mut self.state else { return };
        let progress = trial.advance(now);
        if let (Deed::Change(commands), Some(account)) = (&mut self.cue.deed, trial.watch.account())
        {
            *commands = commands.iter().map(|command| account.secrets.hide(command)).collect();
        }

        self.state = match progress {
            Ok(false) => return,
            Err(error) => State::Impossible { error, earlier: None, at: trial.now() },
            Ok(true) => {
                let account = trial.watch.account_mut().expect("it is complete");
                account.drop_twin();
                State::Over(Box::new(Record {
                    account: account.clone(),
                    plan: trial.watch.plan.clone(),
                    repaired_at: trial.repaired_at,
                    output: std::mem::take(&mut trial.output),
                    ended_at: trial.now(),
                }))
            }
        };
    }

    fn ended_at(&self) -> Option<SimTime> {
        match &self.state {
            State::Over(record) => Some(record.ended_at),
            State::Impossible { at, .. } => Some(*at),
            State::Ahead | State::Running(_) => None,
        }
    }

    #[must_use]
    pub fn has_begun(&self) -> bool {
        !matches!(self.state, State::Ahead)
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.ended_at().is_some()
    }

    /// Why it could not happen.
    #[must_use]
    pub fn error(&self) -> Option<&LabError> {
        let State::Impossible { error, .. } = &self.state else { return None };
        Some(error)
    }

    /// What was broken before it.
    #[must_use]
    pub fn earlier(&self) -> Option<&Message> {
        match &self.state {
            State::Impossible { earlier, .. } => earlier.as_ref(),
            _ => self.account()?.earlier(),
        }
    }

    /// `None` unless it is a failure of the lab that has begun.
    #[must_use]
    pub fn plan(&self) -> Option<&Plan> {
        match &self.state {
            State::Running(trial) => trial.watch.plan.as_deref(),
            State::Over(record) => record.plan.as_deref(),
            State::Ahead | State::Impossible { .. } => None,
        }
    }

    #[must_use]
    pub fn account(&self) -> Option<&Account> {
        match &self.state {
            State::Running(trial) => trial.watch.account(),
            State::Over(record) => Some(&record.account),
            State::Ahead | State::Impossible { .. } => None,
        }
    }

    /// What its commands have printed, once it is over. A failure of the lab prints nothing.
    #[must_use]
    pub fn output(&self) -> &str {
        let State::Over(record) = &self.state else { return "" };
        &record.output
    }

    /// How long after the failure its `for` has repaired it.
    #[must_use]
    pub fn repaired_after(&self) -> Option<SimDuration> {
        let at = match &self.state {
            State::Running(trial) => trial.repaired_at,
            State::Over(record) => record.repaired_at,
            State::Ahead | State::Impossible { .. } => None,
        };
        Some(at?.since(self.account()?.began_at()))
    }

    /// Whether it belongs among the results. A change does if it has done harm or has expectations.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        let has_harmed = self.account().map(Account::outcome).is_some_and(|it| {
            it.requests_lost > 0
                || (it.outage + it.read_only).as_secs() > 0
                || it.recovered_after.is_none() && self.is_over()
                || it.has_check_failed
        });
        !matches!(self.cue.deed, Deed::Change(_)) || self.cue.expect.is_some() || has_harmed
    }

    /// One for each of its expectations. None is met before the account is complete.
    #[must_use]
    pub fn verdicts(&self) -> Vec<Verdict> {
        let Some(expected) = &self.cue.expect else { return Vec::new() };
        verdict::judge(expected, self.account().filter(|_| self.is_over()), self.plan())
    }
}

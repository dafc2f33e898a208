//! Plays the lines of an attempt again.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::Scenario;
use podlab_scenario::class_exam::{as_class_exam, is_class_exam};

use super::Attempt;
use super::fingerprint::Fingerprint;
use super::format::{Entry, Files};
use super::recorded::{GoalRecord, RecordedResult};
use super::renamed_pods::RenamedPods;
use crate::note::Note;
use crate::session::{PAUSED_KEY_TIME, Session, SessionError};
use crate::teacher::{Author, TeachersShare};

/// The simulated time of one [`Replay::advance`].
const SLICE: SimDuration = SimDuration::from_secs(10);

const CATCH_UP_TIME_MAX: SimDuration = SimDuration::from_secs(60);

/// An attempt on its way to a session. It advances in slices, so that the caller can show progress.
pub struct Replay {
    pub(super) session: Session,
    entries: VecDeque<Entry>,
    files: Files,
    duration: SimDuration,
    last_input_at: SimDuration,
    fingerprint: Fingerprint,
    agrees_until: SimDuration,
    has_diverged: bool,
    /// The step at which the attempt last said that it stood.
    recorded_step: usize,
    recorded_goals: GoalRecord,
    renamed_pods: RenamedPods,
    teachers_share: TeachersShare,
}

impl Attempt {
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn replay(self) -> Result<Replay, SessionError> {
        let duration = self.duration();
        let scenario = if self.header.is_class_exam && !is_class_exam(&self.scenario) {
            Arc::new(as_class_exam(&self.scenario))
        } else {
            self.scenario
        };

        let session = Session::open(scenario, self.header.seed)?;
        Ok(Replay {
            files: Arc::clone(&session.files),
            session,
            entries: self.entries,
            duration,
            last_input_at: SimDuration::ZERO,
            fingerprint: Fingerprint::default(),
            agrees_until: SimDuration::ZERO,
            has_diverged: false,
            recorded_step: 0,
            renamed_pods: RenamedPods::default(),
            recorded_goals: GoalRecord::default(),
            teachers_share: TeachersShare::default(),
        })
    }
}

impl Replay {
    /// Adds lines of an attempt that is still being played.
    ///
    /// # Errors
    /// When a line is damaged, or earlier than those before. Then nothing is added.
    pub fn extend(&mut self, lines: &str) -> Result<(), String> {
        let entries = Entry::parse_all(lines, 1).map_err(|error| format!("line {error}"))?;
        if entries.front().is_some_and(|first| first.at < self.duration) {
            return Err("the attempt was rewound".to_owned());
        }

        self.duration = entries.back().map_or(self.duration, |last| last.at);
        self.entries.extend(entries);
        Ok(())
    }

    /// Replays a slice; returns whether there is more.
    pub fn advance(&mut self) -> bool {
        let until = self.session.elapsed() + SLICE;
        while let Some(entry) = self.entries.pop_front_if(|entry| entry.at <= until) {
            self.apply(entry);
        }

        // The last entry is the end of the attempt, and time must not run past it.
        if !self.entries.is_empty() {
            self.session.advance(self.instant(until));
        }
        !self.entries.is_empty()
    }

    #[must_use]
    pub fn percent(&self) -> u64 {
        (self.session.elapsed().as_micros() * 100)
            .checked_div(self.duration.as_micros())
            .unwrap_or(100)
    }

    /// If this podlab simulates the inputs differently from the one that recorded them: the last
    /// instant that is known to agree.
    #[must_use]
    pub fn diverged_after(&self) -> Option<SimDuration> {
        self.has_diverged.then_some(self.agrees_until)
    }

    #[must_use]
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// After the last line of an attempt that has diverged, gives its commands a little more time to
    /// lead to the step that it recorded. Such an attempt often ends as soon as its goal is reached.
    pub(crate) fn catch_up(&mut self) {
        let end = self.session.present() + CATCH_UP_TIME_MAX;
        while self.has_diverged
            && self.session.lesson.current() < self.recorded_step
            && self.session.present() < end
        {
            self.session.advance(self.session.present() + SimDuration::from_secs(1));
        }
    }

    /// Each name that the attempt has typed for a Pod which has another one now, with that name.
    pub(crate) fn renamed_pods(&self) -> impl Iterator<Item = (&str, &str)> {
        self.renamed_pods.pairs()
    }

    /// Up to where the replay is.
    pub(crate) fn teachers_share(&self) -> TeachersShare {
        let mut share = self.teachers_share.clone();
        share.begin_turn(Author::Learner, &self.session);
        share
    }

    /// See [`Session::set_texts`].
    pub fn set_texts(&mut self, scenario: Arc<Scenario>) {
        self.session.set_texts(scenario);
    }

    #[must_use]
    pub fn without_checkpoints(mut self) -> Self {
        self.session.disable_checkpoints();
        self
    }

    #[must_use]
    pub fn finish(mut self) -> Session {
        while self.advance() {}
        self.session
    }

    fn instant(&self, elapsed: SimDuration) -> SimTime {
        self.session.arrived_at() + elapsed
    }

    fn apply(&mut self, entry: Entry) {
        let at = self.instant(entry.at);
        let session = &mut self.session;
        session.advance(at);

        // Once the histories differ, later checksums say nothing.
        match entry.history.filter(|_| !self.has_diverged) {
            Some(recorded) if Some(recorded) == self.fingerprint.before(session, at) => {
                self.agrees_until = entry.at
            }
            Some(_) => self.has_diverged = true,
            None => {}
        }

        self.recorded_step = entry.step.unwrap_or(self.recorded_step);
        self.recorded_goals.add(&entry.goals);
        if let Some(files) = entry.files {
            self.files = files;
        }
        session.files = Arc::clone(&self.files);
        if entry.paused != session.pace.is_paused() {
            session.pace.toggle();
        }

        let Some(mut input) = entry.input else { return };
        self.last_input_at = entry.at;
        if let Some(Note::Turn(author)) = Note::of(&input) {
            self.teachers_share.begin_turn(author, session);
        }
        if self.has_diverged {
            self.renamed_pods.translate(&mut input, session);
        }
        match &mut input {
            Input::Kubectl { invocation, files, .. }
            | Input::AtTerminal { invocation, files, .. } => {
                *files = Arc::clone(&self.files);
                // The session may go on after the replay, and must not use a number twice.
                session.next_invocation = invocation.saturating_add(1);
            }
            Input::Api { call, .. } => session.next_call = *call,
            // Only the scenario starts its clients.
            Input::StartLoad { .. } => return,
            _ => {}
        }
        session.submit(input);
    }

    /// Like [`Replay::advance`], but shows itself to `look` before and after each line. That
    /// returns how soon it wants to look again.
    pub fn advance_watched(&mut self, look: &mut dyn FnMut(&Self) -> Option<SimDuration>) -> bool {
        let until = self.session.elapsed() + SLICE;
        loop {
            let (wanted, now) = (look(self), self.session.elapsed());
            let Some(next) = self.entries.front().map(|entry| entry.at) else { return false };

            if let Some(entry) = self.entries.pop_front_if(|entry| entry.at <= now) {
                self.apply(entry);
            } else if now < until {
                // Most happens just after an input, so the looks become rarer from there.
                let quiet = now.saturating_sub(self.last_input_at).max(PAUSED_KEY_TIME);
                let at = (now + wanted.unwrap_or(quiet)).min(next).min(until);
                self.session.advance(self.instant(at));
            } else {
                return true;
            }
        }
    }

    /// The inputs that are still to come, and the instant of the attempt's end.
    pub fn rest(&self) -> (impl Iterator<Item = (SimTime, &Input)>, SimTime) {
        let inputs = self
            .entries
            .iter()
            .filter_map(|entry| Some((self.instant(entry.at), entry.input.as_ref()?)));
        (inputs, self.instant(self.duration))
    }

    /// What the attempt has recorded, if that is more than its replay has reached so far.
    #[must_use]
    pub fn unverified_result(&self) -> Option<RecordedResult> {
        self.recorded_goals.beyond(&self.session.lesson)
    }
}

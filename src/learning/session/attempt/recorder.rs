//! Turns a session into the lines of its attempt, piece by piece.

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::SimTime;

use super::fingerprint::Fingerprint;
use super::format::{Entry, Files, Header};
use super::recorded::GoalRecord;
use crate::session::{Branch, Session};

/// Remembers how much of a session it has recorded.
#[derive(Default)]
pub struct Recorder {
    branch: Branch,
    journal_len: usize,
    files: Files,
    goals: GoalRecord,
    fingerprint: Fingerprint,
    is_paused: bool,
    step: usize,
}

/// What has happened since the last call of [`Recorder::record`].
pub struct Change {
    /// Whether `inputs` replaces all earlier ones: at first, after a rewind, and in another
    /// session.
    pub is_from_start: bool,
    pub inputs: String,
    /// The last line of the attempt: the present instant and step. The next one makes it
    /// unnecessary.
    pub clock: String,
}

impl Recorder {
    /// Whether more has happened than the passing of time.
    #[must_use]
    pub fn has_news(&self, session: &Session) -> bool {
        self.branch != session.branch
            || self.journal_len != session.journal.len()
            || !Arc::ptr_eq(&self.files, &session.files)
            || self.is_paused != session.pace.is_paused()
            || self.step != session.lesson.shown()
            || !self.goals.changes(&session.lesson).is_empty()
    }

    pub fn record(&mut self, session: &Session) -> Change {
        let is_from_start = self.branch != session.branch;
        if is_from_start {
            let files = Arc::new(session.scenario.files().clone());
            *self = Self { branch: session.branch.clone(), files, ..Self::default() };
        }

        let mut entries = Vec::new();
        let new = session.journal.entries().iter().enumerate().skip(self.journal_len);
        // The replay makes the inputs of the timeline by itself.
        for (_, entry) in new.filter(|(index, _)| !session.timeline_entries.contains(index)) {
            let mut input = entry.input.clone();
            let files = take_files_and_cookies(&mut input).and_then(|files| self.if_changed(files));
            entries.push(Entry { files, input: Some(input), ..self.entry(session, entry.at) });
        }

        // Files may also change without an input, in the editor.
        if let files @ Some(_) = self.if_changed(Arc::clone(&session.files)) {
            entries.push(Entry { files, ..self.entry(session, session.present()) });
        }

        let goals = self.goals.changes(&session.lesson);
        if !goals.is_empty() {
            self.goals.add(&goals);
            entries.push(Entry { goals, ..self.entry(session, session.present()) });
        }

        self.journal_len = session.journal.len();
        self.is_paused = session.pace.is_paused();
        self.step = session.lesson.shown();

        let clock = Entry {
            paused: self.is_paused,
            step: Some(self.step),
            finished: session.lesson.is_finished(),
            ..self.entry(session, session.present())
        };
        let inputs = Entry::lines(&entries);
        Change { is_from_start, inputs, clock: clock.line() }
    }

    fn entry(&mut self, session: &Session, at: SimTime) -> Entry {
        let history = self.fingerprint.before(session, at);
        Entry { at: at.since(session.arrived_at()), history, ..Entry::default() }
    }

    fn if_changed(&mut self, files: Files) -> Option<Files> {
        (std::mem::replace(&mut self.files, Arc::clone(&files)) != files).then_some(files)
    }
}

/// Takes out of an input what its line does not hold; returns the learner's files, if it had them.
pub(super) fn take_files_and_cookies(input: &mut Input) -> Option<Files> {
    match input {
        Input::Kubectl { files, .. } | Input::AtTerminal { files, .. } => {
            Some(std::mem::take(files))
        }
        Input::Forward { request: Some(request), .. } => {
            // A browser sends a forwarded port the cookies of every other program on localhost.
            request.headers.retain(|(name, _)| name != "cookie");
            None
        }
        _ => None,
    }
}

impl Session {
    /// The text that [`Attempt::parse`](super::Attempt::parse) reads.
    #[must_use]
    pub fn attempt_text(&self) -> String {
        let change = Recorder::default().record(self);
        Header::new(&self.scenario, self.seed).line() + &change.inputs + &change.clock
    }
}

//! Viewing the past of a session, rewinding to it, and forking.

use std::sync::Arc;

use podlab_engine::{SimTime, Sort};

use super::checkpoints::Checkpoint;
use super::past::Past;
use super::session::{Branch, Session};

impl Session {
    /// Whether the past is viewed.
    #[must_use]
    pub fn is_in_the_past(&self) -> bool {
        self.past.is_some()
    }

    /// Views an instant of the past, from the learner's arrival on. The present is unchanged.
    pub fn look_at(&mut self, at: SimTime) {
        let at = at.max(self.arrived_at());
        self.past = (at < self.cluster.now()).then(|| Arc::new(self.replay_to(at)));
    }

    /// Views what an earlier state of this session views, without a replay.
    pub fn look_as(&mut self, earlier: &Self) {
        self.past = earlier.past.clone().filter(|_| self.branch == earlier.branch);
    }

    pub fn look_at_present(&mut self) {
        self.past = None;
    }

    /// Goes back to `at` and drops everything after it.
    pub fn rewind(&mut self, at: SimTime) {
        let at = at.max(self.arrived_at());
        if at < self.cluster.now() {
            self.rewind_to(at, self.journal.len());
        }
    }

    /// Keeps at most so many entries of the journal, of which several may share the instant.
    pub(super) fn rewind_to(&mut self, at: SimTime, entries: usize) {
        self.journal.truncate(entries);
        self.checkpoints.truncate_journal(entries);

        let past = self.replay_to(at);
        self.past = None;
        // A new branch tells recorders that the journal was cut.
        self.branch = Branch::default();
        self.cluster = past.cluster;
        self.lesson = past.lesson;
        // The replay repeats answers and files that were already delivered.
        self.front_mut().take_external_messages();
        self.front_mut().take_written();
        self.copied_files = Arc::default();

        self.journal.truncate(past.journal_len);
        self.timeline_entries.retain(|index| *index < past.journal_len);
        self.checkpoints.truncate_after(at);
        self.usage.truncate_after(at);
        self.releases.truncate_after(at);
        // Those of a host are on another clock.
        if self.scenario.has_hosts() {
            self.forget_samples();
        }
        self.bookmarks.retain(|(marked, _)| *marked <= at);
    }

    /// Makes no more checkpoints, for sessions that are hardly ever rewound. A rewind still works,
    /// by a replay from the beginning.
    pub fn disable_checkpoints(&mut self) {
        self.checkpoints.disable();
    }

    /// Keeps neither checkpoints nor later inputs, for a session that is never rewound or saved.
    /// Its memory then does not grow with what clients send.
    pub fn disable_history(&mut self) {
        self.disable_checkpoints();
        self.keeps_journal = false;
    }

    /// A copy of the session that goes on by itself from the viewed instant.
    #[must_use]
    pub fn fork(&self) -> Self {
        let mut fork = Self { branch: Branch::default(), ..self.clone() };
        if let Some(past) = fork.past.take() {
            fork.rewind(past.at);
        }
        fork
    }

    /// Adds a bookmark at the viewed instant.
    pub fn bookmark(&mut self, name: &str) {
        let now = self.now();
        self.bookmarks.push((now, name.to_owned()));
        self.bookmarks.stable_sort();
    }

    /// Oldest first.
    #[must_use]
    pub fn bookmarks(&self) -> &[(SimTime, String)] {
        &self.bookmarks
    }

    /// The state at `at`: replays the journal from the last checkpoint before it.
    fn replay_to(&self, at: SimTime) -> Checkpoint {
        let mut past = Past::from(self.checkpoints.latest_until(at), self);
        past.advance(self, at);
        let Past { cluster, lesson, journal_len } = past;
        Checkpoint { at, cluster, lesson, journal_len }
    }
}

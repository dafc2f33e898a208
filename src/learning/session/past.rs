//! An earlier state of a session, which can follow the journal forwards.

use podlab_cluster::Cluster;
use podlab_engine::SimTime;
use podlab_scenario::{Lesson, waiver};

use super::checkpoints::Checkpoint;
use super::note::Note;
use super::session::{Session, observation_instants};

#[derive(Clone)]
pub struct Past {
    pub(super) cluster: Cluster,
    pub(super) lesson: Lesson,
    /// How many entries of the journal it has had.
    pub(super) journal_len: usize,
}

impl Past {
    #[must_use]
    pub fn at_arrival(session: &Session) -> Self {
        Self::from(session.checkpoints.latest_until(session.arrived_at()), session)
    }

    /// The session as it was at an instant, with the inputs of that instant.
    #[must_use]
    pub fn at(session: &Session, at: SimTime) -> Self {
        let mut past = Self::from(session.checkpoints.latest_until(at), session);
        past.advance(session, at);
        past
    }

    pub(super) fn from(checkpoint: &Checkpoint, session: &Session) -> Self {
        let mut lesson = checkpoint.lesson.clone();
        // In a class, texts may have arrived since the checkpoint was made.
        lesson.set_texts(&session.scenario);
        Self { cluster: checkpoint.cluster.clone(), lesson, journal_len: checkpoint.journal_len }
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// How many entries of the journal it has had.
    #[must_use]
    pub fn journal_len(&self) -> usize {
        self.journal_len
    }

    /// Replays the journal up to `at`. The session has to be on the branch that this was taken from.
    pub fn advance(&mut self, session: &Session, at: SimTime) {
        let Self { cluster, lesson, journal_len } = self;
        for entry in
            session.journal.entries().iter().skip(*journal_len).take_while(|it| it.at <= at)
        {
            replay_until(cluster, lesson, entry.at);
            match Note::of(&entry.input) {
                Some(Note::Evaluate) => _ = lesson.evaluate(cluster),
                Some(Note::Stay) => lesson.stay(),
                Some(Note::Why) => podlab_scenario::teaching::note_why(lesson),
                Some(Note::TeachersFault) => waiver::announce_teachers_fault(lesson),
                Some(Note::Explore) => lesson.explore(entry.at),
                Some(Note::Nano) => super::editor::set_nano(cluster),
                Some(Note::Words) => {
                    super::app_words::apply(lesson.front_mut(cluster), &entry.input)
                }
                Some(Note::Turn(_)) => {}
                _ => lesson.submit(cluster, entry.input.clone()),
            }
            *journal_len += 1;
        }
        replay_until(cluster, lesson, at);
    }
}

/// Runs to `until`, evaluating the lesson at the same instants as the original run. The inputs of
/// its timeline are in the journal, so they are not submitted again.
fn replay_until(cluster: &mut Cluster, lesson: &mut Lesson, until: SimTime) {
    for at in observation_instants(lesson.arrived_at(), cluster.now(), until) {
        lesson.run_until(cluster, at);
        lesson.evaluate(cluster);
    }
    lesson.run_until(cluster, until);
}

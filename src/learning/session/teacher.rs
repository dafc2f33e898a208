//! What the teacher of a class has done in a learner's session. Notes in the journal mark it, so
//! that it is told apart after a rewind and in every replay.

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

use podlab_cluster::{Fault, FaultError, Input};
use podlab_engine::SimTime;
use podlab_engine::journal::Entry;
use podlab_scenario::LessonAction;
use podlab_scenario::failure::{Script, Starter};

use super::note::Note;
use super::session::Session;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Author {
    Learner,
    Teacher,
}

/// The times from a first input of the teacher to the next one of the learner.
pub struct TeachersTurns(Vec<Range<SimTime>>);

impl TeachersTurns {
    #[must_use]
    pub fn contain(&self, at: SimTime) -> bool {
        self.0.iter().any(|turn| turn.contains(&at))
    }
}

/// Starts a script of the lab that the teacher sends while the learner plays.
pub fn run_teachers_script(session: &mut Session, script: Script) {
    session.copy_files_to_workstation();
    session.journal_and_apply(Note::TeachersFault.to_input());
    session.journal_and_apply(script.into_input(session.cluster(), Starter::Learner));
}

impl Session {
    /// Says who gives the inputs from now on.
    pub fn set_author(&mut self, author: Author) {
        self.author = Some(author);
    }

    /// Like [`Session::fault`], for one that the teacher sends while the learner plays.
    ///
    /// # Errors
    /// When there is no such thing to break.
    pub fn teachers_fault(&mut self, fault: Fault) -> Result<(), FaultError> {
        self.check_fault(&fault)?;
        self.journal_and_apply(Note::TeachersFault.to_input());
        self.journal_and_apply(Input::Fault(fault));
        Ok(())
    }

    /// [`Session::learner_inputs`], each with who has given it.
    pub fn authored_inputs(&self) -> impl Iterator<Item = (Author, &Entry<Input>)> {
        let mut turn = Author::Learner;
        let mut is_sent = false;
        self.learner_inputs().map(move |entry| {
            let author = if std::mem::take(&mut is_sent) { Author::Teacher } else { turn };
            match Note::of(&entry.input) {
                Some(Note::Turn(next)) => turn = next,
                Some(Note::TeachersFault) => is_sent = true,
                _ => {}
            }
            (author, entry)
        })
    }

    #[must_use]
    pub fn teachers_turns(&self) -> TeachersTurns {
        let mut turns: Vec<Range<SimTime>> = Vec::new();
        for entry in self.journal.entries() {
            match (Note::of(&entry.input), turns.last_mut()) {
                (Some(Note::Turn(Author::Teacher)), _) => turns.push(entry.at..SimTime::MAX),
                (Some(Note::Turn(Author::Learner)), Some(turn)) => {
                    turn.end = turn.end.min(entry.at)
                }
                _ => {}
            }
        }
        TeachersTurns(turns)
    }

    /// A turn begins with the first thing that its author does, and not with what the app does by
    /// itself. So a teacher who only watches leaves no trace.
    pub(super) fn begin_turn_for(&mut self, input: &Input) {
        let Some(author) = self.author else { return };
        if !Note::is_apps_own(input) && self.last_turn() != author {
            self.journal_and_apply(Note::Turn(author).to_input());
        }
    }

    fn last_turn(&self) -> Author {
        let mut notes = self.journal.entries().iter().rev().map(|entry| Note::of(&entry.input));
        let last = notes.find_map(|note| match note {
            Some(Note::Turn(author)) => Some(author),
            _ => None,
        });
        last.unwrap_or(Author::Learner)
    }
}

/// The hints, answers and points of the teacher's turns, as a replay finds them.
#[derive(Clone, Default)]
pub(crate) struct TeachersShare {
    /// How many hints, by step.
    pub hints: BTreeMap<usize, usize>,
    /// The chosen option, by step.
    pub answers: BTreeMap<usize, usize>,
    /// By step, oldest first.
    pub points: BTreeMap<usize, Vec<TurnPoints>>,
    /// During a turn: when it began, and the steps as they were then.
    turn: Option<(SimTime, Vec<StepState>)>,
}

/// What a step had earned before and after a turn of the teacher.
#[derive(Clone)]
pub(crate) struct TurnPoints {
    pub span: RangeInclusive<SimTime>,
    pub before: u32,
    pub after: u32,
}

#[derive(Clone)]
struct StepState {
    hints: usize,
    answer: Option<usize>,
    points: u32,
}

fn step_states(session: &Session) -> Vec<StepState> {
    // The parts of a task are scored only at the end, so a copy is handed in.
    let mut scored = session.clone();
    scored.witness = None;
    scored.journal_and_apply(LessonAction::HandIn.to_input());

    let steps = session.lesson.steps().iter().enumerate().map(|(index, step)| StepState {
        hints: step.hints.len(),
        answer: step.answer.map(|answer| answer.option),
        points: scored.lesson.points_earned(index),
    });
    steps.collect()
}

impl TeachersShare {
    pub(crate) fn begin_turn(&mut self, author: Author, session: &Session) {
        if let Some((began_at, before)) = self.turn.take() {
            for (step, (before, after)) in before.iter().zip(step_states(session)).enumerate() {
                *self.hints.entry(step).or_default() += after.hints - before.hints;
                if after.answer != before.answer {
                    self.answers.extend(after.answer.map(|option| (step, option)));
                }

                let span = began_at..=session.present();
                let points = TurnPoints { span, before: before.points, after: after.points };
                self.points.entry(step).or_default().push(points);
            }
        }

        if author == Author::Teacher {
            self.turn = Some((session.present(), step_states(session)));
        }
    }
}

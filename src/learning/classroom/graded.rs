//! The grade that a class keeps of each attempt, so that its results need no replay when somebody
//! asks for them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_session::grade::{GoalResult, Grade};

use super::class::{Class, SeatAttempt};
use super::event::no_such_attempt;
use super::protocol::{AttemptId, Refusal, Status};
use super::recovery::Stamp;
use super::transcript::Position;

/// What a replay has found.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Graded {
    pub basis: Basis,
    /// When it was replayed.
    pub at: u64,
    /// The tag of the language of its texts.
    pub language: String,
    /// Without the person and the file.
    pub grade: Arc<Grade>,
}

/// The state of an attempt that was replayed.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Basis {
    revision: u64,
    position: Position,
    status: Status,
}

/// How far an attempt has moved on since it was graded, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lag {
    None,
    /// Only time has passed, and the seat reports nothing new.
    Time,
    Inputs,
}

pub fn stamp_for_seat(stamp: &mut Stamp, class: &Class, id: AttemptId) {
    let attempt = class.attempt(id).filter(|attempt| attempt.disclosed.debrief);
    let graded = attempt.and_then(SeatAttempt::graded).filter(|graded| graded.grade.finished);
    stamp.counted_points = graded.map(|graded| graded.grade.points);
}

/// Tells a teacher about the seats that have changed after the version `since`.
pub fn stamp_for_teacher(stamp: &mut Stamp, class: &Class, since: u64) {
    for (id, seat) in class.seats.iter().filter(|(_, seat)| seat.version > since) {
        let attempt = seat.latest();
        let has_failed = attempt.graded().is_some_and(|graded| graded.grade.error.is_some());
        if has_failed && class.is_class_exam(attempt) {
            stamp.unknown_progress.push(*id);
        }
    }
}

impl SeatAttempt {
    #[must_use]
    pub fn graded(&self) -> Option<&Graded> {
        self.graded.as_ref()
    }

    #[must_use]
    pub fn basis(&self) -> Basis {
        Basis {
            revision: self.counted().revision,
            position: self.counted().position(),
            status: self.status.clone(),
        }
    }

    #[must_use]
    pub fn lag(&self) -> Lag {
        let Some(Graded { basis, grade, .. }) = &self.graded else { return Lag::Inputs };

        let has_news = basis.status != self.status && self.handed_in.is_none();
        if has_news || basis.position != self.counted().position() {
            Lag::Inputs
        } else if basis.revision != self.counted().revision && !grade.finished {
            Lag::Time
        } else {
            Lag::None
        }
    }
}

impl Class {
    /// Also discloses the texts that the seat has earned.
    pub(super) fn keep_grade(&mut self, id: AttemptId, graded: Graded) -> Result<(), Refusal> {
        let attempt = self.attempt(id).filter(|it| !it.has_moved).ok_or_else(no_such_attempt)?;
        // Another server has been faster with a later state.
        if attempt.graded().is_some_and(|kept| kept.basis.revision > graded.basis.revision) {
            return Ok(());
        }

        let lesson = &self.lessons[attempt.lesson];
        let grade = &graded.grade;
        let is_handed_in = lesson.is_exam() && grade.finished;
        // It was rewound during the replay, and earns its answers only when it is handed in again.
        if is_handed_in && graded.basis.position.generation != attempt.counted().generation {
            return Ok(());
        }

        let own = grade.goals.iter().flat_map(|goal| &goal.wrong_answers);
        let teachers = grade.details.iter().flat_map(|it| &it.teachers_wrong_answers);
        let is_withheld = self.withholds(lesson);

        let mut disclosed = attempt.disclosed.clone();
        disclosed.mistakes.extend(own.chain(teachers).filter_map(|name| lesson.wrong_answer(name)));
        disclosed.debrief |= grade.finished && !is_withheld;

        let is_news = disclosed != attempt.disclosed;
        let reached = grade.goals.iter().filter(|goal| goal.result == GoalResult::Reached);
        let has_progressed =
            self.is_class_exam(attempt) && reached.count() > self.steps_done(attempt);

        let seat = if is_news { self.notified_seat(id.seat)? } else { self.changed_seat(id.seat)? };
        let attempt = &mut seat.attempts[id.number];
        attempt.awaits_release |= grade.finished && !disclosed.debrief;
        if is_handed_in {
            attempt.handed_in.get_or_insert_with(|| attempt.transcript.clone());
            if disclosed.debrief {
                attempt.release_answers();
            }
        }
        if has_progressed {
            attempt.progress_at = attempt.progress_at.max(graded.at);
        }
        attempt.disclosed = disclosed;
        attempt.graded = Some(graded);
        Ok(())
    }
}

//! An attempt at an exam, whose goals stay on the server until the seat has handed in and the
//! teacher has released the answers.

use podlab_session::grade::GoalResult;

use super::class::{Class, SeatAttempt};
use super::papers;
use super::protocol::ClientId;

/// Stands for the server as the author of an attempt.
pub(super) const SERVER: ClientId = 0;

impl Class {
    /// Whether the seat plays it as a [class's exam](podlab_scenario::class_exam).
    pub(super) fn is_class_exam(&self, attempt: &SeatAttempt) -> bool {
        self.lessons[attempt.lesson].is_exam() && !attempt.has_goals
    }

    /// The text of the scenario, as the seat may have it now.
    pub(super) fn handout_for(&self, attempt: &SeatAttempt) -> Option<String> {
        let lesson = papers::lesson_of(self, attempt)?;
        Some(if attempt.has_goals {
            lesson.handout_with_goals(&attempt.disclosed)
        } else {
            lesson.handout(&attempt.disclosed)
        })
    }

    /// How far the seat is. In an exam only the replay knows that.
    pub(super) fn steps_done(&self, attempt: &SeatAttempt) -> usize {
        if !self.is_class_exam(attempt) {
            return attempt.status.steps_done;
        }
        let goals = attempt.graded().into_iter().flat_map(|graded| &graded.grade.goals);
        goals.filter(|goal| goal.result == GoalResult::Reached).count()
    }
}

impl SeatAttempt {
    /// Gives the seat the goals and answers of its exam.
    pub(super) fn release_answers(&mut self) {
        let is_news = !std::mem::replace(&mut self.disclosed.debrief, true);
        // The seat has to play its inputs again, to see what they have reached. It
        // does so when it finds that somebody else has written the attempt.
        if is_news && !self.has_goals {
            self.transcript.revision += 1;
            self.author = Some(SERVER);
        }
    }
}

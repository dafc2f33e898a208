//! Asking *why* about a task counts as help, like a hint.

use podlab_scenario::{LessonAction, SolutionState, teaching};

use super::note::Note;
use super::session::Session;

/// Journals that the learner has read an answer of *why*, if that counts in the present step.
pub fn note_why(session: &mut Session) {
    if teaching::counts_why(session.lesson()) {
        session.submit(Note::Why.to_input());
    }
}

/// What has been read stays read: after going back, the open step has the help that it had in the
/// session that was `left`.
pub(super) fn carry_over(session: &mut Session, left: &Session) {
    let step = session.lesson().current();
    let taken = |it: &Session| {
        it.lesson()
            .steps()
            .get(step)
            .map_or((0, 0), |it| (it.hints.len(), teaching::help_taken(it)))
    };

    let (hints, help) = taken(left);
    for _ in taken(session).0..hints {
        session.perform(LessonAction::Hint);
    }
    if taken(session).1 < help {
        note_why(session);
    }
    if left.lesson().steps().get(step).is_some_and(|state| state.solution != SolutionState::Hidden)
    {
        session.perform(LessonAction::ShowSolution);
    }
}

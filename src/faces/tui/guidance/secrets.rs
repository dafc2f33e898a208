//! What the screen must not show yet, because the learner is to guess it or to find it.

use podlab_scenario::Lesson;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::staging::Staging;
use podlab_session::Session;

use super::assessment;

/// Whether a view may show only symptoms: in an exam, in a puzzle, and while a question is open.
pub(crate) fn is_cause_secret(session: &Session) -> bool {
    let lesson = session.lesson();
    assessment::running(session) == Some(AssessmentKind::Exam)
        || lesson.shown_question().is_some()
        || is_puzzle(lesson)
}

/// Whether the learner is looking for a cause that the screen could give away.
pub(crate) fn is_puzzle(lesson: &Lesson) -> bool {
    let staging = Staging::of(lesson.scenario(), lesson.shown());
    staging.is_some_and(|it| it.puzzle == Some(true)) && is_unsolved(lesson)
}

/// Whether what the author has veiled is still hidden.
pub(crate) fn is_veil_down(lesson: &Lesson) -> bool {
    match lesson.scenario().spec().steps.get(lesson.shown()) {
        Some(step) if step.predict.is_some() => lesson.shown_question().is_some(),
        _ => is_unsolved(lesson),
    }
}

fn is_unsolved(lesson: &Lesson) -> bool {
    !lesson.is_behind() && !lesson.is_finished()
}

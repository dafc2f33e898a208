//! What the screen must not show yet, because the learner is to guess it or to find it.

use podlab_model::Kind;
use podlab_scenario::Lesson;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::staging::Staging;
use podlab_session::Session;

/// Whether a view may show only symptoms: in an exam, in a puzzle, and while a question is open.
pub fn is_cause_secret(session: &Session) -> bool {
    let lesson = session.lesson();
    running_assessment(session) == Some(AssessmentKind::Exam)
        // The question of a timeline is about what has yet to happen.
|| lesson.shown_question().is_some() && !lesson.is_timed()
 || is_puzzle(lesson)
}

/// Whether the learner is looking for a cause that the screen could give away.
/// A step that is done keeps the secret of the next.
pub(crate) fn is_puzzle(lesson: &Lesson) -> bool {
    let step = lesson.shown() + usize::from(lesson.is_behind());
    let staging = Staging::of(lesson.scenario(), step);
    staging.is_some_and(|it| it.puzzle == Some(true)) && !lesson.is_finished()
}

/// Whether what the author has veiled is still hidden. A veil stays while the next step has it too.
pub(crate) fn is_veil_down(lesson: &Lesson) -> bool {
    let (steps, shown) = (&lesson.scenario().spec().steps, lesson.shown());
    let veil = |step| Staging::of(lesson.scenario(), step).and_then(|it| it.veil.as_ref());
    let is_of_namespaces = veil(shown).into_iter().flatten().all(|it| it.0.kind == Kind::Namespace);
    match steps.get(shown) {
        // These belong to a later step, and not to the question.
        Some(step) if is_of_namespaces && step.goal.is_none() && step.predict.is_some() => true,
        _ if shown + 1 < steps.len() && veil(shown) == veil(shown + 1) => true,
        Some(step) if step.predict.is_some() => lesson.shown_question().is_some(),
        _ => is_unsolved(lesson),
    }
}

fn is_unsolved(lesson: &Lesson) -> bool {
    !lesson.is_behind() && !lesson.is_finished()
}

/// Whether causes, repairs and the history would give away what the learner is to guess or to find.
#[must_use]
pub fn hides_results(session: &Session) -> bool {
    is_cause_secret(session) || running_assessment(session).is_some()
}

/// Whether an exam is being taken. A paused one is only looked at.
#[must_use]
pub fn is_in_exam(session: &Session) -> bool {
    running_assessment(session) == Some(AssessmentKind::Exam) && !session.pace().is_paused()
}

/// The kind of the assessment that is under way.
#[must_use]
pub fn running_assessment(session: &Session) -> Option<AssessmentKind> {
    let lesson = session.present_lesson();
    lesson.assessment().filter(|_| !lesson.is_finished()).map(|assessment| assessment.kind)
}

//! The words for a lesson in the programme of a class.

use podlab_classroom::programme::ListedLesson;
use podlab_session::Session;

use crate::locale::{Locale, LocaleExt};

/// What a learner is asked before an exam begins. `None` for any other lesson, and for an exam that
/// was handed in.
pub fn exam_question(lesson: &ListedLesson, locale: &Locale) -> Option<String> {
    let title = locale.read(&lesson.title);
    let values = [("title", title.into()), ("minutes", lesson.minutes.into())];
    is_exam_to_take(lesson).then(|| locale.with("class-exam-question", &values))
}

fn is_exam_to_take(lesson: &ListedLesson) -> bool {
    lesson.is_withheld && !lesson.is_finished
}

/// The title of a lesson, and how far the seat is with it.
pub fn label(lesson: &ListedLesson, locale: &Locale, session: Option<&Session>) -> String {
    let id = if session.is_some_and(|session| session.scenario().name() == lesson.name) {
        "class-listed-present"
    } else if lesson.is_finished {
        "class-listed-finished"
    } else if is_exam_to_take(lesson) {
        "class-listed-exam"
    } else {
        "class-listed"
    };
    let title = locale.read(&lesson.title);
    locale.with(id, &[("title", title.into()), ("minutes", lesson.minutes.into())])
}

//! The words for a lesson in the programme of a class.

use podlab_classroom::programme::ListedLesson;
use podlab_scenario::course::Course;
use podlab_session::Session;

use crate::locale::Locale;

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

/// What stands before a lesson's title in a list: its number, and its chapter in an author's course.
pub fn place(
    course: Option<&Course>,
    lesson: &ListedLesson,
    number: usize,
    locale: &Locale,
) -> String {
    match course.and_then(|course| course.chapter_of(&lesson.name)) {
        Some(chapter) => format!("{number}. {} /", locale.read(&chapter.title)),
        None => format!("{number}."),
    }
}

/// The title of the course, or else the word for a class.
pub fn title(course: Option<&Course>, locale: &Locale) -> String {
    course.map_or_else(|| locale.text("class-title"), |it| locale.read(&it.title).to_owned())
}

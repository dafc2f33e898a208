//! The word `lessons` of a seat at its own pace.

use podlab_app::App;
use podlab_app::class::programme;
use podlab_app::command::Command;
use podlab_app::command::class::ClassCommand;
use podlab_app::plain::block::Block;

/// Opens the lesson with that number, and without one lists them. `None` unless the seat may
/// choose.
pub(crate) fn command(app: &mut App, choice: &str) -> Option<Vec<Block>> {
    let seat = app.class.as_ref()?.seat().filter(|seat| seat.may_choose_lesson(app.session()))?;
    let lessons = &seat.client.programme.lessons;

    let chosen =
        choice.parse::<usize>().ok().and_then(|number| lessons.get(number.checked_sub(1)?));
    if let Some(lesson) = chosen {
        app.update(Command::Class(ClassCommand::OpenLesson(lesson.index)));
        return Some(Vec::new());
    }

    let choices = lessons.iter().zip(1_usize..).map(|(lesson, number)| Block::Choice {
        line: format!("lessons {number}"),
        label: programme::label(lesson, &app.locale, app.session()),
    });
    Some(choices.collect())
}

/// What `next` prints in place of starting an exam.
pub(crate) fn exam_question(app: &App) -> Option<String> {
    let seat = app.class.as_ref()?.seat()?;
    let next = seat.next_lesson(app.session()?)?;
    let question = programme::exam_question(next, &app.locale)?;

    let place = seat.client.programme.lessons.iter().position(|it| it.index == next.index)?;
    let values = [("question", question.into()), ("number", (place + 1).into())];
    Some(app.locale.with("plain-exam-question", &values))
}

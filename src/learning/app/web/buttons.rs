//! The buttons that both the bars and the documents of a page have.

use podlab_scenario::Lesson;

use crate::button::{Button, Key, WebCommand};
use crate::command::entries;
use crate::context::Context;
use crate::guidance::{availability, ending, instruction, shortcut};

/// The button of a key, unless that would do nothing now.
pub fn press(context: &Context<'_>, text: &str, key: Key) -> Option<Button> {
    let command = key.action();
    let keys = entries::keys_from_shell(&command);
    let button = Button { keys, ..Button::new(context.text(text), WebCommand::Press { key }) };
    availability::is_available(context, &command).then_some(button)
}

/// The button that does what enter does now.
pub fn way_on(context: &Context<'_>, lesson: &Lesson) -> Option<Button> {
    let (label, command) = match ending::next_lesson(context) {
        Some(next) => (ending::next_title(context, &next), WebCommand::NextLesson),
        None if lesson.is_finished() && context.class.is_some() => return None,
        None if lesson.is_finished() => (context.text("page-all-lessons"), WebCommand::GoOn),
        None if shortcut::setback(context).is_some() => {
            return press(context, "page-undo", Key::Undo).map(|it| it.main_if(true));
        }
        None if shortcut::skippable(context).is_some() => {
            (context.text("page-skip-ahead"), WebCommand::GoOn)
        }
        None if lesson.shown_question().is_some() || !instruction::awaits_key(lesson) => {
            return None;
        }
        None => (context.text("page-go-on"), WebCommand::GoOn),
    };
    Some(Button::new(label, command).with_keys("enter").main_if(true))
}

//! The buttons that both the bars and the documents of a page have.

use podlab_scenario::Lesson;

use super::command::{Button, Command, Key};
use crate::context::Context;
use crate::guidance::keys::is_useless;
use crate::guidance::{ending, instruction, shortcut};

/// The button of a key, unless that would do nothing now.
pub fn press(context: &Context<'_>, text: &str, key: Key, keys: &str) -> Option<Button> {
    let button = Button::new(context.text(text), Command::Press { key }).with_keys(keys);
    (!is_useless(context, &key.action())).then_some(button)
}

/// The button that does what enter does now.
pub fn way_on(context: &Context<'_>, lesson: &Lesson) -> Option<Button> {
    let (label, command) = match ending::next_lesson(context) {
        Some(next) => (ending::next_title(context, &next), Command::NextLesson),
        None if lesson.is_finished() && context.class.is_some() => return None,
        None if lesson.is_finished() => (context.text("page-all-lessons"), Command::GoOn),
        None if shortcut::setback(context).is_some() => {
            return press(context, "page-undo", Key::Undo, "? u").map(|it| it.main_if(true));
        }
        None if shortcut::skippable(context).is_some() => {
            (context.text("page-skip-ahead"), Command::GoOn)
        }
        None if lesson.shown_question().is_some() || !instruction::awaits_key(lesson) => {
            return None;
        }
        None => (context.text("page-go-on"), Command::GoOn),
    };
    Some(Button::new(label, command).with_keys("enter").main_if(true))
}

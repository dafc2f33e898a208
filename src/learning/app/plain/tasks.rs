//! The tasks of an exam as a list.

use podlab_scenario::Lesson;

use super::block::Block;
use crate::context::Context;
use crate::guidance::assessment;

/// Whether its tasks are too many to be printed at once, or need more than to be read.
pub fn is_paged(lesson: &Lesson) -> bool {
    lesson.scenario().has_hosts() || assessment::has_questions(lesson)
}

/// Each task as a choice, with its flag and whether it is answered.
pub fn list(context: &Context<'_>, lesson: &Lesson) -> Vec<Block> {
    let entries = lesson.tasks().map(|(index, title, _)| {
        let state = &lesson.steps()[index];
        let marks = [
            (state.is_flagged, "plain-mark-flagged"),
            (state.answer.is_some(), "plain-mark-answered"),
        ];
        let marks = marks.into_iter().filter(|(is_set, _)| *is_set);

        let mut label = context.read(title).replace('`', "");
        label.extend(marks.map(|(_, id)| format!(" ({})", context.text(id))));
        Block::Choice { line: format!("task {}", index + 1), label }
    });
    entries.collect()
}

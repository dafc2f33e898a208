//! Counts the lessons that are solved and mastered.

use crate::context::Context;
use crate::state::course::{self, Mark};
use crate::state::lesson_list::LessonList;

pub(super) fn marks(list: &LessonList) -> Vec<Mark> {
    list.scenarios.iter().map(|lesson| course::mark(list, lesson.name())).collect()
}

/// How many are solved, and how many of those mastered.
pub fn tally(marks: &[Mark]) -> [usize; 2] {
    [Mark::Solved, Mark::Mastered].map(|least| marks.iter().filter(|it| **it >= least).count())
}

/// `3 of 98 solved, 1 mastered`
pub fn total(context: &Context<'_>) -> String {
    let marks = marks(context.lesson_list);
    let [solved, mastered] = tally(&marks).map(Into::into);
    let values = [("solved", solved), ("mastered", mastered), ("count", marks.len().into())];
    context.locale.with("home-total", &values)
}

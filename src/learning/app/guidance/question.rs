//! The question of a step as this learner has it.

use podlab_scenario::teaching::Asked;
use podlab_scenario::{Lesson, LessonAction};

use crate::context::Context;

pub fn asked<'l>(context: &Context<'_>, lesson: &'l Lesson, step: usize) -> Option<Asked<'l>> {
    Asked::of(lesson, step, context.cluster()?.seed())
}

/// The action that chooses the option at this place of the open question.
pub fn choose(context: &Context<'_>, lesson: &Lesson, place: usize) -> Option<LessonAction> {
    lesson.shown_question()?;
    Some(lesson.answer_action(*asked(context, lesson, lesson.shown())?.order.get(place)?))
}

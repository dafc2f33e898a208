//! How far the learner is: among the steps of a lesson, or among today's cards of the review.

use podlab_scenario::Lesson;
use podlab_scenario::draw::card::CardDraw;

use crate::context::Context;

pub struct Progress {
    /// The index of what is shown. It equals `count` at the end of a lesson.
    pub shown: usize,
    pub count: usize,
}

impl Progress {
    pub fn of(context: &Context<'_>, lesson: &Lesson) -> Self {
        let steps = Self { shown: lesson.shown(), count: lesson.steps().len() };
        Self::of_review(context, lesson).unwrap_or(steps)
    }

    /// `None` unless the lesson is a card of the review.
    pub(crate) fn of_review(context: &Context<'_>, lesson: &Lesson) -> Option<Self> {
        let draw = CardDraw::of(lesson.scenario()).filter(|it| it.skips.is_none())?;
        let review = &context.lesson_list.review;
        let standing = review.standing();

        let is_answered = review.log.result_of(&draw).is_some();
        let shown = standing.answered.saturating_sub(is_answered.into());
        let later = standing.due.iter().filter(|due| due.card.name != draw.card.name).count();
        Some(Self { shown, count: shown + 1 + later })
    }
}

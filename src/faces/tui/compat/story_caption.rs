//! The caption that the story had while it had a frame.

use podlab_app::symbols::Meaning;
use podlab_app::text;
use podlab_scenario::{GoalState, Lesson};

use super::context as released;
use crate::screen_context::ScreenContext;

/// The symbol of a goal's state.
fn symbol(context: &ScreenContext<'_>, state: &GoalState) -> (&'static str, Meaning) {
    match state {
        GoalState::Reached { .. } => (context.theme.symbol(Meaning::Good), Meaning::Good),
        GoalState::Holding { .. } => (context.theme.symbol(Meaning::Busy), Meaning::Busy),
        GoalState::Missed { .. } => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
        GoalState::Open => (context.theme.pick("○", "o"), Meaning::Text),
        GoalState::Ahead => (context.theme.pick("○", "o"), Meaning::Muted),
    }
}

/// The caption of the pane: the step, one symbol for each goal, and the title of the goal if all of
/// it fits.
#[must_use]
pub fn caption(context: &released::ScreenContext<'_>, lesson: &Lesson, columns: usize) -> String {
    let context = &context.living();
    if lesson.goals().next().is_none() {
        return context.read(&lesson.scenario().spec().title).to_owned();
    }

    let symbols: String =
        lesson.goals().map(|(_, _, state)| format!(" {}", symbol(context, state).0)).collect();
    // After the last step, `shown` is one past the end.
    let step = (lesson.shown() + 1).min(lesson.steps().len());
    let count = lesson.steps().len();
    let short = format!(
        "{} {step}/{count}  {}{symbols}",
        context.text("lesson-step"),
        context.text("lesson-goals")
    );

    let goal = lesson.goals().find(|(index, ..)| *index == lesson.shown());
    let long =
        goal.map(|(_, goal, _)| format!("{short}  {}", context.read(&goal.title).replace('`', "")));
    long.filter(|long| text::width(long) <= columns).unwrap_or(short)
}

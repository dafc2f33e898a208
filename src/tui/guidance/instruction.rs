//! The last row of the story: what to do now.

use podlab_scenario::{GoalState, Lesson};

use super::waits;
use crate::screen_context::ScreenContext;
use crate::screen_name::ScreenName;

/// If a goal has to hold for longer than this, the instruction mentions that time can run faster.
const LONG_WAIT_SECONDS: u64 = 20;

/// Whether the story waits for a key, and not for something in the cluster.
#[must_use]
pub fn awaits_key(lesson: &Lesson) -> bool {
    lesson.is_finished() || lesson.shown_question().is_some() || lesson.next_action().is_some()
}

/// `has_more` says that the learner has to scroll down to go on.
#[must_use]
pub fn text(
    context: &ScreenContext<'_>,
    lesson: &Lesson,
    has_focus: bool,
    has_more: bool,
) -> String {
    let has_question = lesson.shown_question().is_some();
    // The first case that applies wins: which key reaches the story comes before what to do there.
    context.text(match context.front {
        ScreenName::Editor => "lesson-do-save",
        _ if context.is_beside_program() => "lesson-do-scroll",
        _ if !context.is_front && has_question => "lesson-do-esc-answer",
        _ if !context.is_front && (awaits_key(lesson) || lesson.is_lost()) => "lesson-do-esc",
        _ if !has_focus && awaits_key(lesson) => "lesson-do-tab",
        _ if context.is_front && has_focus && has_more => "lesson-do-read-on",
        _ if has_question => "lesson-do-answer",
        _ if lesson.is_finished() && context.class.is_some() => "class-do-wait",
        _ if lesson.is_finished() => "lesson-do-home",
        _ if lesson.is_behind() => "lesson-do-reached",
        _ if lesson.awaits_reading() => "lesson-do-read",
        _ if lesson.is_lost() => "lesson-do-rewind",
        _ if let Some(wait) = wait(context, lesson) => return wait,
        _ if !context.is_front && has_more => "lesson-do-esc-read",
        _ if lesson.hints_left() == 0 => "lesson-do-play",
        ScreenName::Prompt => "lesson-do-type",
        _ => "lesson-do-goal",
    })
}

/// A countdown, if there is nothing to do but wait: for a lease, or for a goal to hold.
fn wait(context: &ScreenContext<'_>, lesson: &Lesson) -> Option<String> {
    if let Some((_, seconds)) = waits::lease(context, &context.cluster()?.components()) {
        return Some(context.locale.with("lesson-do-lease", &[("seconds", seconds.into())]));
    }

    let GoalState::Holding { since } = lesson.steps().get(lesson.current())?.goal else {
        return None;
    };
    let seconds = context.now().since(since).as_secs();
    let hold = lesson.step()?.goal.as_ref()?.hold?.0.as_secs();

    let is_slow = context.session().is_some_and(|session| session.pace().speed() <= 1_000);
    let is_long = is_slow && context.is_front && hold.saturating_sub(seconds) > LONG_WAIT_SECONDS;
    let id = if is_long { "lesson-do-hold-long" } else { "lesson-do-hold" };
    Some(context.locale.with(id, &[("seconds", seconds.into()), ("hold", hold.into())]))
}

//! The last row of the story: what to do now.

use podlab_scenario::{GoalState, Lesson, LessonAction, StepProgress};
use podlab_terminal::{ShellState, Terminal};

use super::{ending, story_commands, waits};
use crate::action::{Action, Half};
use crate::class::ClassLink;
use crate::class::seat::Seat;
use crate::screen_context::ScreenContext;
use crate::screen_name::ScreenName;

/// If a goal has to hold for longer than this, the instruction mentions that time can run faster.
const LONG_WAIT_SECONDS: u64 = 20;

/// Whether the story waits for a key, and not for something in the cluster.
#[must_use]
pub fn awaits_key(lesson: &Lesson) -> bool {
    lesson.is_finished() || lesson.shown_question().is_some() || lesson.next_action().is_some()
}

/// Whether enter on an empty line of the shell leaves a step whose goal is reached.
pub(crate) fn continues_from_shell(context: &ScreenContext<'_>) -> bool {
    let Some(active) = context.active else { return false };
    let state = active.terminal().map_or(ShellState::Prompt, Terminal::shell_state);

    context.front == ScreenName::Prompt
        && state == ShellState::Prompt
        && !active.session.is_in_the_past()
        && active.session.lesson().next_action() == Some(LessonAction::Continue)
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
        _ if continues_from_shell(context) => "lesson-do-reached-shell",
        _ if !context.is_front && has_question => "lesson-do-esc-answer",
        _ if !context.is_front && (awaits_key(lesson) || lesson.is_lost()) => "lesson-do-esc",
        _ if !has_focus && awaits_key(lesson) => "lesson-do-tab",
        _ if context.is_front && has_focus && has_more => "lesson-do-read-on",
        _ if has_question => "lesson-do-answer",
        _ if ending::next_lesson(context).is_some() => "lesson-do-next",
        _ if lesson.is_finished() && is_at_own_pace(context) => "class-do-explore",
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

pub(crate) fn is_at_own_pace(context: &ScreenContext<'_>) -> bool {
    context.class.and_then(ClassLink::seat).is_some_and(Seat::is_at_own_pace)
}

/// What a click on the instruction does.
pub(crate) fn action(
    context: &ScreenContext<'_>,
    lesson: &Lesson,
    has_more: bool,
) -> Option<Action> {
    let is_holding = |step: &StepProgress| matches!(step.goal, GoalState::Holding { .. });
    let needs_story = has_more || awaits_key(lesson);

    if needs_story && !context.is_front && !continues_from_shell(context) {
        Some(Action::Focus(Half::Story))
    } else if needs_story {
        Some(Action::Enter)
    } else if lesson.is_lost() {
        Some(Action::PreviousAction)
    } else if lesson.steps().get(lesson.current()).is_some_and(is_holding) {
        None
    } else {
        Some(if lesson.hints_left() == 0 { Action::Prompt } else { Action::Hint })
    }
}

/// The old lease is the learner's wait only if they have started its next holder in this step, and
/// the story has no more commands for them. The top bar counts down in any case.
fn lease_wait(context: &ScreenContext<'_>, lesson: &Lesson) -> Option<u64> {
    let step = lesson.current();
    let began_at = lesson.steps().get(step)?.began_at.filter(|_| lesson.has_tried(step))?;
    let states = context.cluster()?.components();
    let (component, seconds) = waits::lease(context, &states)?;

    let mut candidates = states.iter().filter(|state| state.component == component && state.is_up);
    let is_started = candidates.all(|state| state.since >= began_at);
    (is_started && !story_commands::has_change_left(context)).then_some(seconds)
}

/// A countdown, if there is nothing to do but wait: for a lease, or for a goal to hold.
fn wait(context: &ScreenContext<'_>, lesson: &Lesson) -> Option<String> {
    if let Some(seconds) = lease_wait(context, lesson) {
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

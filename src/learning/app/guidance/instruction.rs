//! What to press now, or what to wait for.

use podlab_scenario::{GoalState, Lesson};
use podlab_terminal::Terminal;

use super::{ending, question, story_commands, suggestion, summary, timed_event, unmet, waits};
use crate::class::ClassLink;
use crate::class::seat::Seat;
use crate::context::{Context, Medium};
use crate::screen_name::ScreenName;
use crate::state::terminals::Terminals;
use crate::target::{Body, Seen};

/// Whether the story waits for a key, and not for something in the cluster.
#[must_use]
pub fn awaits_key(lesson: &Lesson) -> bool {
    lesson.is_finished() || lesson.shown_question().is_some() || lesson.next_action().is_some()
}

/// `has_more` says that the learner has to scroll down to go on.
#[must_use]
pub fn text(context: &Context<'_>, lesson: &Lesson, has_focus: bool, has_more: bool) -> String {
    // The first case that applies wins.
    context.text(match lesson.shown_question() {
        _ if !has_focus && awaits_key(lesson) => "lesson-do-esc",
        _ if has_more && lesson.is_finished() => "lesson-do-read-rest",
        None if has_more && lesson.is_behind() => "lesson-do-reached-read-on",
        _ if has_more => "lesson-do-read-on",
        Some(_) => "lesson-do-answer",
        None if ending::next_lesson(context).is_some() && summary::is_shown(context) => {
            "lesson-do-next-or-choose"
        }
        None if ending::next_lesson(context).is_some() => "lesson-do-next",
        None if lesson.is_finished() && is_at_own_pace(context) => "class-do-explore",
        None if lesson.is_finished() && context.class.is_some() => "class-do-wait",
        None if lesson.is_finished() => "lesson-do-home",
        None if lesson.is_behind() => "lesson-do-reached",
        None if question::awaits_trial(context, lesson) => "lesson-do-try",
        None if lesson.awaits_reading() => "lesson-do-read",
        None if lesson.is_lost() => "lesson-do-undo",
        None if let Some(wait) = wait(context, lesson) => return wait,
        None if timed_event::is_shown(context) => "lesson-do-watch",
        None if lesson.hints_left() == 0 => "lesson-do-play",
        None if is_shell_taken(context) => "lesson-do-goal-by-key",
        None => "lesson-do-goal",
    })
}

/// The text id of the way back to the story, while something else would take the keys that its advice
/// names. `needs_enter` says that the advice is an empty line or a number, and not a command.
pub(super) fn way_back(
    context: &Context<'_>,
    seen: &Seen,
    needs_enter: bool,
) -> Option<&'static str> {
    // A page has buttons, and the sheet names its own keys.
    let is_at_terminal = context.medium != Medium::Page && context.front != ScreenName::Sheet;
    let active = context.active.filter(|_| is_at_terminal)?;

    Some(match () {
        () if context.front.has_selection() && context.sight.view.is_none() => "lesson-do-shell",
        () if context.front != ScreenName::Prompt => "lesson-do-esc",
        () if context.is_in_program() => "lesson-do-leave-program",
        () if !needs_enter => return None,
        () if seen.body == Body::Hidden => "lesson-do-show-story",
        () if context.shows_challenge() => "lesson-do-esc",
        () if active.session.is_in_the_past() => "lesson-do-leave-past",
        () if context.shows_reference() || seen.is_why_open => "lesson-do-esc",
        () => return None,
    })
}

/// A node and a container do not know podlab's words.
fn is_shell_taken(context: &Context<'_>) -> bool {
    let command = context.active.and_then(|active| active.terminal()?.running());
    let is_login =
        context.active.and_then(Terminals::terminal).is_some_and(Terminal::is_at_prompt_of_program);
    context.medium != Medium::Page
        && !context.is_in_program()
        && (is_login || command.is_some_and(|it| it.has_got_keys))
}

pub fn is_at_own_pace(context: &Context<'_>) -> bool {
    context.class.and_then(ClassLink::seat).is_some_and(Seat::is_at_own_pace)
}

/// The old lease is the learner's wait only if they have started its next holder in this step, and
/// the story has no more commands for them. While another component is stopped, they may have
/// started the wrong one. The picture counts down in any case.
fn lease_wait(context: &Context<'_>, lesson: &Lesson) -> Option<u64> {
    let step = lesson.current();
    let began_at = lesson.steps().get(step)?.began_at.filter(|_| lesson.has_tried(step))?;
    let states = context.cluster()?.components();
    let (component, seconds) = waits::lease(context, &states)?;

    let mut candidates = states.iter().filter(|state| state.component == component && state.is_up);
    let is_started = candidates.all(|state| state.since >= began_at);
    let runs = |component| states.iter().any(|state| state.component == component && state.is_up);
    let is_all_running = states.iter().all(|state| runs(state.component));
    (is_started && is_all_running && !story_commands::has_change_left(context)).then_some(seconds)
}

/// What to say if there is nothing to do but wait: for a Pod, a lease, or a goal to hold.
pub(super) fn wait(context: &Context<'_>, lesson: &Lesson) -> Option<String> {
    if let Some(sentence) = suggestion::awaited(context) {
        return Some(sentence);
    }
    if unmet::is_checking_again(lesson, lesson.current()) {
        return Some(context.text("goal-checking-again"));
    }
    if let Some(seconds) = lease_wait(context, lesson) {
        return Some(context.locale.with("lesson-do-lease", &[("seconds", seconds.into())]));
    }

    let GoalState::Holding { since } = lesson.steps().get(lesson.current())?.goal else {
        return None;
    };
    let seconds = context.now().since(since).as_secs();
    let hold = lesson.step()?.goal.as_ref()?.hold?.0.as_secs();

    Some(
        context
            .locale
            .with("lesson-do-hold", &[("seconds", seconds.into()), ("hold", hold.into())]),
    )
}

//! The released functions that take a context or an action. Each is named after the module and the
//! living function that it calls, and is exported under the name of that function.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::View;
use podlab_app::compat::action::{Action, to_living};
use podlab_app::guidance::{assessment, completion, instruction, story_commands, tabs, waits};
use podlab_app::topology_item::TopologyItem;
use podlab_app::wording::{explanation, fault_effect};
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::PodTermination;
use podlab_model::core::Event;
use podlab_model::{Object, ObjectKey};
use podlab_scenario::Lesson;
use podlab_session::{ComponentName, ComponentState, Fault, RolloutStatus, Session};

use super::context::ScreenContext;
use super::ui_command::UiCommand;
use crate::screen::topology::{recent_events, selection};
use crate::screen::{events, object_actions, terminal_io, text};
use crate::widget::{scroll, termination_lanes};

/// The clock of an assessment may only run faster. A paused one is being looked at, not taken.
#[must_use]
pub fn assessment_forbids(session: &Session, action: &Action) -> bool {
    to_living(action).is_some_and(|action| assessment::forbids(session, &action))
}

/// When an incident paged, its state, and how many requests it has cost.
#[must_use]
pub fn assessment_incident_state(
    context: &ScreenContext<'_>,
    session: &Session,
    step: usize,
) -> String {
    assessment::incident_state(&context.living(), session, step)
}

/// The result first, also by competency, then what to repeat, then each task that has something to teach.
#[must_use]
pub fn assessment_report(context: &ScreenContext<'_>, session: &Session) -> String {
    assessment::report(&context.living(), session)
}

#[must_use]
pub fn assessment_time_left(context: &ScreenContext<'_>, session: &Session) -> Option<String> {
    assessment::time_left(&context.living(), session)
}

/// The incomplete word before the cursor, and its completions.
#[must_use]
pub fn completion_completions(before: &str, context: &ScreenContext<'_>) -> (String, Vec<String>) {
    completion::completions(before, &context.living())
}

/// What a workload waits for: a sentence, and the Pods concerned.
#[must_use]
pub fn explanation_rollout_status(
    context: &ScreenContext<'_>,
    rollout: &RolloutStatus,
) -> Vec<String> {
    explanation::rollout_status(&context.living(), rollout)
}

/// What will be lost, for the faults that have such a text.
#[must_use]
pub fn fault_effect_effect(context: &ScreenContext<'_>, fault: &Fault) -> Option<String> {
    fault_effect::effect(&context.living(), fault)
}

/// `has_more` says that the learner has to scroll down to go on.
#[must_use]
pub fn instruction_text(
    context: &ScreenContext<'_>,
    lesson: &Lesson,
    has_focus: bool,
    has_more: bool,
) -> String {
    instruction::text(&context.living(), lesson, has_focus, has_more)
}

/// The commands of the story for the prompt that the learner is at: a node's or the workstation's.
#[must_use]
pub fn story_commands_all(context: &ScreenContext<'_>) -> Vec<String> {
    story_commands::all(&context.living())
}

/// The index of the first command that begins with `typed` and is still to be run.
#[must_use]
pub fn story_commands_next(context: &ScreenContext<'_>, typed: &str) -> Option<usize> {
    story_commands::next(&context.living(), typed)
}

/// Whether the lesson has a use for the tab with this number key: its cluster fills the view, or
/// its text has named it.
#[must_use]
pub fn tabs_is_offered(context: &ScreenContext<'_>, tab: View, number: usize) -> bool {
    tabs::is_offered(&context.living(), tab, number)
}

/// The seconds that are left of the grace period of the Pods that `kubectl delete` has reported in
/// `output`.
#[must_use]
pub fn waits_grace_period(context: &ScreenContext<'_>, output: &str) -> Option<u64> {
    waits::grace_period(&context.living(), output)
}

/// A component that runs but has no leader, and in how many seconds at most it takes the old
/// leader's lease.
#[must_use]
pub fn waits_lease(
    context: &ScreenContext<'_>,
    states: &[ComponentState],
) -> Option<(ComponentName, u64)> {
    waits::lease(&context.living(), states)
}

/// When an event was last written: from the trace, with milliseconds, else from its own timestamp.
pub fn events_seen_at(context: &ScreenContext<'_>, event: &Event) -> SimTime {
    events::seen_at(&context.living(), event)
}

/// The commands of an action on the selected object `key`; empty when the action does not concern
/// objects.
#[must_use]
pub fn object_actions_commands(
    action: &Action,
    key: &ObjectKey,
    context: &ScreenContext<'_>,
) -> Vec<UiCommand> {
    let Some(action) = to_living(action) else { return Vec::new() };
    UiCommand::of_all(object_actions::commands(&action, key, &context.living()))
}

/// The bytes that a terminal sends for an action; `None` for actions of the prompt itself.
#[must_use]
pub fn terminal_io_bytes(action: &Action) -> Option<Vec<u8>> {
    terminal_io::bytes(&to_living(action)?)
}

/// The output of `kubectl describe`.
#[must_use]
pub fn text_described(context: &ScreenContext<'_>, object: &Object) -> String {
    text::described(&context.living(), object)
}

/// Draws the latest events at the foot of `area`, of which the topology takes the first `taken`
/// rows.
pub fn recent_events_draw(
    context: &ScreenContext<'_>,
    taken: u16,
    area: Rect,
    buffer: &mut Buffer,
) {
    recent_events::draw(&context.living(), taken, area, buffer)
}

/// Draws the summary of the selected item into the lower edge of the frame at `area`.
pub fn selection_draw(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    area: Rect,
    buffer: &mut Buffer,
) {
    selection::draw(&context.living(), selected, area, buffer)
}

/// The cursor after an action; `None` if the action does not move it.
#[must_use]
pub fn scroll_moved(cursor: usize, action: &Action, count: usize, page: usize) -> Option<usize> {
    scroll::moved(cursor, &to_living(action)?, count, page)
}

/// The first visible line of a text after an action; it stops when the last line is at the bottom.
#[must_use]
pub fn scroll_scrolled(top: usize, action: &Action, count: usize, height: usize) -> Option<usize> {
    scroll::scrolled(top, &to_living(action)?, count, height)
}

/// Draws the lanes; returns their height.
pub fn termination_lanes_draw(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    now: SimTime,
    axis: SimDuration,
    area: Rect,
    buffer: &mut Buffer,
) -> u16 {
    termination_lanes::draw(&context.living(), termination, now, axis, area, buffer)
}

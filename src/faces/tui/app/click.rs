//! What a click, a drag or the wheel does to the [target](Target) that it hits. Nearly all of it
//! becomes the actions that keys stand for, so the rules of an exam hold for the mouse too.

use ratatui::layout::Position;

use super::ui::Ui;
use super::{pages, shell};
use crate::action::{Action, Half, TimeCommand};
use crate::hit::{Border, HitArea, Target};
use crate::screen::ScreenName;
use crate::screen::ui_command::{ShellCommand, UiCommand};
use crate::widget::time_bar;

pub(super) fn perform(ui: &mut Ui, hit: &HitArea) {
    match &hit.target {
        Target::Command { line, node } => shell::offer(ui, line, node.as_deref()),
        Target::OnPage { item, top } => pages::click(ui, *item, *top),
        Target::Outside => ui.dispatch(&Action::Back),
        Target::View(view) if is_free_to_leave(ui) => ui.show(*view),
        Target::Screen(depth) if is_free_to_leave(ui) => go_back_to(ui, *depth),
        Target::View(_) | Target::Screen(_) | Target::Time | Target::Border(_) => {}
        _ if !bring_to_front(ui, hit) => {}

        Target::Pane => {}
        Target::AppButton(action) => ui.dispatch_to_app(action),
        Target::Button(action) | Target::Cluster(action) => ui.dispatch(action),
        Target::Row { index, opens: false } => ui.dispatch(&Action::Select(*index)),
        Target::Row { index, opens: true } | Target::Choice(index) => {
            ui.dispatch(&Action::Select(*index));
            ui.dispatch(&Action::Enter);
        }
        Target::Item { is_selected: true, .. } => open_menu(ui, hit),
        Target::Item { item, .. } => ui.dispatch(&Action::SelectItem(item.clone())),
    }
}

/// Handles a click in the same cell as the one before, which has hit `first`. Returns false if it
/// is to count as a new click.
pub(super) fn repeat(ui: &mut Ui, first: &HitArea, is_double: bool) -> bool {
    let is_in_shell = ui.stack.front().name() == ScreenName::Prompt;
    match &first.target {
        Target::Command { .. } if is_in_shell => perform(ui, first),
        Target::Row { opens: false, .. } => ui.dispatch(&Action::Enter),
        Target::Item { is_selected: false, .. } => open_menu(ui, first),
        Target::OnPage { .. } if is_double => {}
        // Whoever double-clicks a lesson does not mean the answer that has appeared there.
        Target::Choice(_) | Target::Cluster(_) | Target::Row { opens: true, .. } if is_double => {}
        _ => return false,
    }
    true
}

pub(super) fn open_menu(ui: &mut Ui, hit: &HitArea) {
    if let Target::Item { item, .. } = &hit.target
        && bring_to_front(ui, hit)
    {
        ui.dispatch(&Action::SelectItem(item.clone()));
        ui.dispatch(&Action::Menu);
    }
}

/// Scrolls the pane under the mouse.
pub(super) fn wheel(ui: &mut Ui, pane: Option<&HitArea>, direction: Action) {
    let front = ui.stack.screens().len() - 1;
    let is_behind = pane.is_some_and(|pane| pane.screen.is_some_and(|screen| screen < front));

    match ui.stack.front().name() {
        ScreenName::Prompt if is_behind && !is_beside_story(pane) => {
            ui.execute(UiCommand::Shell(ShellCommand::ForTask(direction)));
        }
        ScreenName::Prompt if is_behind => {}
        ScreenName::Lesson => {
            if let Some(half) = pane.and_then(|pane| pane.half) {
                ui.dispatch(&Action::Focus(half));
            }
            ui.dispatch(&direction);
        }
        ScreenName::Prompt
        | ScreenName::Home
        | ScreenName::Why
        | ScreenName::Text
        | ScreenName::Tasks
        | ScreenName::Help => {
            ui.dispatch(&direction);
        }
        _ => ui.dispatch(direction.wheel_as_arrow()),
    }
}

fn is_beside_story(pane: Option<&HitArea>) -> bool {
    pane.is_some_and(|pane| pane.half == Some(Half::Cluster))
}

/// Moves the time bar's knob or a border to the mouse.
pub(super) fn drag(ui: &mut Ui, handle: &HitArea, to: Position) {
    let body = ui.layout().body;

    match handle.target {
        Target::Time if ui.refuses(&Action::ScrubBack) => {}
        Target::Time => {
            let Some(session) = ui.session() else { return };
            let at = time_bar::instant_at(to.x, session, handle.area);
            if at != session.now() {
                ui.execute(UiCommand::Time(TimeCommand::LookAt(at)));
            }
        }
        Target::Border(Border::Story) => {
            ui.change_preferences(|it| it.set_story_width(to.x.saturating_sub(body.x), body));
        }
        Target::Border(Border::Shell) => {
            ui.change_preferences(|it| {
                it.set_shell_height(body.bottom().saturating_sub(to.y), body)
            });
        }
        _ => unreachable!("nothing else is held"),
    }
}

/// The editor has text that would be lost, and a question wants its answer.
fn is_free_to_leave(ui: &Ui) -> bool {
    !matches!(ui.stack.front().name(), ScreenName::Editor | ScreenName::Confirm)
}

fn go_back_to(ui: &mut Ui, depth: usize) {
    if depth > 0 {
        return ui.stack.truncate(depth + 1);
    }

    // As the key does, this asks first if something would be lost.
    ui.stack.return_to_view();
    ui.dispatch(&Action::Quit);
}

/// Closes what is in front of the screen that was hit, and gives its half the focus. Returns false
/// if that cannot be closed.
fn bring_to_front(ui: &mut Ui, hit: &HitArea) -> bool {
    if let Some(depth) = hit.screen.filter(|depth| depth + 1 < ui.stack.screens().len()) {
        if !is_free_to_leave(ui) {
            return false;
        }
        ui.stack.truncate(depth + 1);
    }

    if let Some(half) = hit.half {
        ui.dispatch(&Action::Focus(half));
    }
    true
}

//! What a click, a drag or the wheel does to the [target](Target) that it hits. Nearly all of it
//! becomes the actions that keys stand for, so the rules of an exam hold for the mouse too.

use ratatui::layout::Position;

use podlab_app::action::{Action, Half, TimeCommand};
use podlab_app::screen_name::ScreenName;
use podlab_app::target::{Border, Target};

use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{keyboard, pages, reference, resize, shell, views};
use crate::hit::HitArea;
use crate::screen::panes;
use crate::screen::ui_command::UiCommand;
use crate::widget::time_bar;

pub(super) fn perform(ui: &mut Ui, hit: &HitArea) {
    match &hit.target {
        Target::Command { line, node } => shell::offer(ui, line, node.as_deref()),
        Target::OnPage { item, top } => pages::click(ui, *item, *top),
        Target::Term(name) => reference::open(ui, reference::glossary(ui).named(name)),
        Target::Copy(text) => pages::copy_file(ui, text),
        Target::Outside => ui.dispatch(&Action::Back),
        Target::AppButton(action) => ui.dispatch_to_app(action),
        Target::Time | Target::Border(_) => {}
        Target::Pane if hit.screen == Some(LESSON_DEPTH) && super::dashboard::is_shown(ui) => {
            super::dashboard::focus_cluster(ui);
        }
        Target::Pane if hit.half.is_none() => {}

        Target::Tab(_) | Target::Home | Target::Key(_) | Target::ForStory(_)
            if !is_free_to_leave(ui) => {}
        Target::Tab(tab) => views::show(ui, *tab),
        Target::Key(action) => keyboard::press(ui, action),
        Target::ForStory(action) => {
            // A click may do more than enter: it also leaves the wrong host of an exam.
            if *action != Action::Enter || !keyboard::go_on(ui) {
                ui.dispatch_at(LESSON_DEPTH, action);
            }
        }
        Target::Home => {
            // As the key does, this asks first if something would be lost.
            ui.stack.return_to_view();
            ui.dispatch(&Action::Quit);
        }

        Target::Pane => give(ui, hit, &[]),
        Target::Button(action) | Target::Cluster(action) => {
            give(ui, hit, std::slice::from_ref(action))
        }
        Target::Row { index, opens: false } => give(ui, hit, &[Action::Select(*index)]),
        Target::Row { index, opens: true } | Target::Choice(index) => {
            give(ui, hit, &[Action::Select(*index), Action::Enter]);
        }
        Target::Item { is_selected: true, .. } => open_menu(ui, hit),
        Target::Item { item, .. } => give(ui, hit, &[Action::SelectItem(item.clone())]),
    }
}

/// Handles a click in the same cell as the one before, which has hit `first`. Returns false if it
/// is to count as a new click.
pub(super) fn repeat(ui: &mut Ui, first: &HitArea, is_double: bool) -> bool {
    let is_in_shell = ui.stack.front().name() == ScreenName::Prompt;
    match &first.target {
        Target::Command { .. } if is_in_shell => perform(ui, first),
        Target::Row { opens: false, .. } => give(ui, first, &[Action::Enter]),
        Target::Item { is_selected: false, .. } => open_menu(ui, first),
        Target::OnPage { .. } | Target::Term(_) | Target::Copy(_) if is_double => {}
        // Whoever double-clicks a lesson does not mean the answer that has appeared there.
        Target::Choice(_) | Target::Cluster(_) | Target::Row { opens: true, .. } if is_double => {}
        _ => return false,
    }
    true
}

pub(super) fn open_menu(ui: &mut Ui, hit: &HitArea) {
    if let Target::Item { item, .. } = &hit.target {
        give(ui, hit, &[Action::SelectItem(item.clone()), Action::Menu]);
    }
}

/// Scrolls the pane under the mouse.
pub(super) fn wheel(ui: &mut Ui, pane: Option<&HitArea>, direction: Action) {
    let front = ui.stack.screens().len() - 1;
    let depth = pane.and_then(|pane| pane.screen).unwrap_or(front);
    if let Some(half) = pane.and_then(|pane| pane.half) {
        ui.offer_at(depth, &Action::Focus(half));
    }

    let is_text = matches!(
        ui.stack.screens()[depth].name(),
        ScreenName::Lesson
            | ScreenName::Prompt
            | ScreenName::Home
            | ScreenName::Why
            | ScreenName::Account
            | ScreenName::Reference
            | ScreenName::Text
            | ScreenName::Tasks
            | ScreenName::Dashboard
            | ScreenName::Inspector
    );
    ui.offer_at(depth, if is_text { &direction } else { direction.wheel_as_arrow() });
}

/// Moves the time bar's knob or a border to the mouse.
pub(super) fn drag(ui: &mut Ui, handle: &HitArea, to: Position) {
    let layout = ui.layout();
    let body = layout.body;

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
            ui.change_preferences(|it| it.set_story_width(to.x.saturating_sub(body.x), body.width));
        }
        Target::Border(Border::Shell) => {
            let rows = layout.footer.y.saturating_sub(to.y + layout.task.height);
            let area = ui.area;
            resize::set_enlarged(ui, false);
            ui.change_preferences(|it| it.set_shell_height(rows, area.height));
        }
        _ => unreachable!("nothing else is held"),
    }
}

/// The editor has text that would be lost, and a question wants its answer.
fn is_free_to_leave(ui: &Ui) -> bool {
    !matches!(ui.stack.front().name(), ScreenName::Editor | ScreenName::Confirm)
}

/// Gives actions to the screen that was hit, and closes the screens that lie over it. A view stays
/// beside the story, and the answer of *why* beside the picture.
fn give(ui: &mut Ui, hit: &HitArea, actions: &[Action]) {
    let front = ui.stack.screens().len() - 1;
    let depth = hit.screen.unwrap_or(front).min(front);
    if depth < front && !is_free_to_leave(ui) {
        return;
    }

    if depth < front {
        if super::dashboard::is_shown(ui) {
            super::dashboard::focus_cluster(ui);
        }
        ui.stack.remove(ScreenName::Prompt);
        let later = ui.stack.screens().iter().skip(depth + 1).map(|screen| screen.name());
        let context = ui.context(ScreenName::Lesson);
        if later.into_iter().any(|name| panes::keeps_keyboard(&context, name)) {
            ui.stack.truncate(depth + 1);
        }
    }

    ui.keys.has_chosen |=
        hit.half == Some(Half::Cluster) || matches!(hit.target, Target::Item { .. });
    let focus = hit.half.map(Action::Focus);
    for action in focus.iter().chain(actions) {
        // An action may have closed its screen.
        if depth < ui.stack.screens().len() {
            ui.dispatch_at(depth, action);
        }
    }
}

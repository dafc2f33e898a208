//! Changes the sizes of the panes by key.

use podlab_app::action::Resize;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::state::preferences::Preferences;
use podlab_app::tab::Tab;

use super::ui::Ui;
use super::views;
use crate::screen::panes;
use crate::widget::top_bar::{Current, Header};

/// On the key sheet, an arrow with shift moves a border in its direction.
pub(super) fn of_key(key: &KeyEvent) -> Option<Resize> {
    match key.code {
        KeyCode::Char('z') if !key.modifiers.ctrl => Some(Resize::Enlarge),
        _ if !key.modifiers.shift => None,
        KeyCode::Left => Some(Resize::StoryBy { columns: -4 }),
        KeyCode::Right => Some(Resize::StoryBy { columns: 4 }),
        KeyCode::Up => Some(Resize::ShellBy { rows: 2 }),
        KeyCode::Down => Some(Resize::ShellBy { rows: -2 }),
        _ => None,
    }
}

pub(super) fn execute(ui: &mut Ui, resize: Resize) {
    let area = ui.area;
    super::long_output::give_room_back(ui);
    match resize {
        _ if ui.preferences.page.is_some() => {}
        Resize::Enlarge => enlarge(ui),
        Resize::StoryBy { columns } => {
            set_enlarged(ui, false);
            let context = ui.context(ui.stack.front().name());
            let width = panes::story_columns(&context, context.body).saturating_add_signed(columns);
            ui.change_preferences(|it| it.set_story_width(width, area.width));
        }
        Resize::ShellBy { rows } => {
            set_enlarged(ui, false);
            let height = ui.layout().shell.height.saturating_add_signed(rows);
            ui.change_preferences(|it| it.set_shell_height(height, area.height));
        }
    }
}

fn enlarge(ui: &mut Ui) {
    if ui.active.as_ref().is_some_and(|active| !active.view().is_enlarged) {
        return set_enlarged(ui, true);
    }

    let Header { tabs, current, .. } = views::header(ui);
    match tabs.get(1) {
        Some(picture) if current == Current::Tab(Tab::Story) => views::show(ui, *picture),
        _ => {
            set_enlarged(ui, false);
            ui.change_preferences(Preferences::forget_sizes);
            views::show(ui, Tab::Story);
        }
    }
}

pub(super) fn set_enlarged(ui: &mut Ui, is_enlarged: bool) {
    ui.in_session(|active| active.view_mut().is_enlarged = is_enlarged);
}

//! Saves a text that was edited outside the app.

use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;

use super::ui::Ui;
use crate::screen::ui_command::EditResult;

/// Ends the edit in front with this text; `None` cancels it.
pub(super) fn close(ui: &mut Ui, text: Option<String>) {
    if let Some(edit) = ui.stack.front().unsaved_edit() {
        finish(ui, EditResult { text, ..edit });
        ui.settle();
    }
}

pub(super) fn finish(ui: &mut Ui, edited: EditResult) {
    ui.stack.remove(ScreenName::Editor);
    let Some(ActiveSession { session, .. }) = &mut ui.active else { return };

    if let Some(text) = edited.text {
        session.save_on_workstation(&edited.file, &text);
        let message = format!("{} {}", ui.locale.text("said-written"), edited.file);
        ui.notifier.show(message, Meaning::Good);
    }
}

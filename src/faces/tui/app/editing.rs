//! Saves a text that was edited outside the app.

use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;

use super::ui::Ui;
use crate::screen::ui_command::{EditResult, EditTarget};

/// An attempt of version 1 may end inside `kubectl edit`, whose editor the app no longer has. It had
/// saved nothing, so the edit is cancelled when the attempt goes on.
pub(super) fn cancel_if_awaited(ui: &mut Ui) {
    let Some(number) = ui.last_invocation().filter(|_| !ui.attempts.is_viewing) else { return };
    let Some(ActiveSession { session, .. }) = &mut ui.active else { return };

    let is_awaited = session.cluster().invocation(number).is_some_and(|it| it.editing().is_some());
    if is_awaited && !session.is_in_the_past() {
        session.finish_edit(number, None);
        session.run_for(SimDuration::from_micros(1));
    }
}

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

    match (edited.target, edited.text) {
        (EditTarget::Invocation(number), text) => session.finish_edit(number, text),
        (EditTarget::File(name), Some(text)) => {
            session.save_on_workstation(&name, &text);
            let text = format!("{} {name}", ui.locale.text("said-written"));
            ui.notifier.show(text, Meaning::Good);
        }
        (EditTarget::File(_), None) => {}
    }
}

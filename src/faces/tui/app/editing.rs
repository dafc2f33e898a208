//! Carries a text to the editor and back, for `kubectl edit` and for the learner's files.

use podlab_engine::SimDuration;

use super::ui::Ui;
use crate::screen::ScreenName;
use crate::screen::editor::Editor;
use crate::screen::ui_command::{EditResult, EditTarget};
use crate::state::active_session::ActiveSession;
use crate::theme::Meaning;

/// Opens the editor that a `kubectl edit` waits for.
pub(super) fn open_if_awaited(ui: &mut Ui) {
    // In somebody else's paused session, that editor is theirs.
    if ui.stack.has(ScreenName::Editor) || ui.attempts.is_viewing && !ui.is_running() {
        return;
    }

    let Some(number) = ui.last_invocation() else { return };
    let invocation = ui.session().and_then(|session| session.cluster().invocation(number));
    if let Some(text) = invocation.and_then(|invocation| invocation.editing()) {
        let editor = Editor::new(EditTarget::Invocation(number), text, ui.theme);
        ui.stack.push(Box::new(editor));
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
        (EditTarget::Invocation(number), text) => {
            session.finish_edit(number, text);
            // Lets kubectl handle the edit, before the app checks again whether it waits for an
            // editor.
            session.run_for(SimDuration::from_micros(1));
        }
        (EditTarget::File(name), Some(text)) => {
            session.save_on_workstation(&name, &text);
            let text = format!("{} {name}", ui.locale.text("said-written"));
            ui.notifier.show(text, Meaning::Good);
        }
        (EditTarget::File(_), None) => {}
    }
}

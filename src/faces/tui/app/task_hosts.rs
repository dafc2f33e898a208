//! Follows the learner from host to host in an exam whose tasks have their own.

use podlab_app::action::View;
use podlab_app::screen_name::ScreenName;

use super::ui::Ui;

/// Whether the learner is on the base host, where the views have nothing to show.
pub(super) fn is_at_base(ui: &Ui) -> bool {
    ui.session().is_some_and(|session| session.lesson().is_at_base())
}

/// To be called when the learner has come to another host.
pub(super) fn arrive(ui: &mut Ui) {
    // Clients of the API server were talking to another cluster.
    ui.host.close_connections();

    let has_shell = ui.stack.front().name() == ScreenName::Prompt;
    let is_at_tasks = ui.stack.view() == View::Lesson;
    if is_at_base(ui) && !is_at_tasks {
        ui.show(View::Lesson);
        if has_shell {
            ui.stack.open_prompt("");
        }
    }
}

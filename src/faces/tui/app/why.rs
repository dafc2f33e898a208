//! Opens and closes the answer of *why*, and says beforehand if it costs a hint.

use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_app::why::{costs_hint, is_help};
use podlab_explain::diagnosis::Subject;

use super::ui::Ui;
use crate::screen::dashboard::Inspector;
use crate::screen::why::WhyScreen;

pub(super) fn open(ui: &mut Ui, subject: Subject) {
    if let Some(warning) = take_warning(ui, &subject) {
        return ui.notifier.show(warning, Meaning::Warning);
    }
    ui.notifier.withdraw(&ui.locale.text("why-ask-again"));
    ui.has_asked_why |= ui.session().is_some_and(|it| is_help(it.cluster(), &subject));
    if super::dashboard::is_shown(ui) {
        super::dashboard::focus_cluster(ui);
        return ui.stack.push(Box::new(Inspector::about(subject)));
    }
    ui.stack.push(Box::new(WhyScreen::about(subject)));
}

/// What is said in place of the first answer in a step. A script would not ask again.
pub(crate) fn take_warning(ui: &mut Ui, subject: &Subject) -> Option<String> {
    if ui.preferences.keyboard == Keyboard::Script {
        return None;
    }
    is_help(ui.session()?.cluster(), subject).then(|| warn_once(ui))?
}

/// The same warning for any answer that is help.
pub(crate) fn warn_once(ui: &mut Ui) -> Option<String> {
    let session = ui.session().filter(|it| !ui.attempts.is_viewing && costs_hint(it))?;
    let step = session.lesson().current();
    (ui.warned_of_why.replace(step) != Some(step)).then(|| ui.locale.text("why-ask-again"))
}

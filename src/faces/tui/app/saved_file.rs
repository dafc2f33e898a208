//! Runs the open experiment again when its file has been saved in another editor.

use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

use podlab_app::lab::draft::{self, Mistake};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::origin::Origin;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_scenario::Scenario;
use podlab_scenario::bundle::references;
use podlab_scenario::experiment::{is_stepless, text_to_edit};
use podlab_session::Session;

use super::ui::Ui;
use super::{App, lab};
use crate::screen::confirm::Confirm;
use crate::screen::ui_command::UiCommand;

/// Tells the code that watches files that the user has opened another experiment file.
#[derive(Clone, Default)]
pub struct OpenedSignal(Rc<Cell<bool>>);

impl OpenedSignal {
    /// It reports only the scenarios that are opened from now on.
    #[must_use]
    pub fn of(app: &App) -> Self {
        let signal = app.ui.opened_signal.clone();
        signal.0.set(false);
        signal
    }

    pub(super) fn raise_for(&self, opened: &Scenario) {
        self.0.set(is_experiment_file(opened));
    }

    /// Returns whether a scenario was opened since the last call.
    #[must_use]
    pub fn take(&self) -> bool {
        self.0.take()
    }
}

/// Returns the path of the open experiment, if it was loaded from the user's disk.
#[must_use]
pub fn path(app: &App) -> Option<Arc<str>> {
    let ui = &app.ui;
    let opened = &ui.origin.as_ref()?.opened;
    let is_own = ui.active.is_some() && ui.class.is_none() && !ui.attempts.is_viewing;
    (is_own && is_experiment_file(opened)).then(|| Arc::clone(&opened.source))
}

fn is_experiment_file(scenario: &Scenario) -> bool {
    is_stepless(scenario) && references::has_folder(scenario)
}

/// `file` is the name under which the experiment was loaded, and `saved` is what it says now. Nothing
/// happens if the user has gone on to another scenario.
pub fn reload(app: &mut App, file: &str, saved: Result<Arc<Scenario>, String>) {
    app.finish_loading();
    let ui = &mut app.ui;
    let Some(opened) = ui.origin.as_ref().map(|origin| Arc::clone(&origin.opened)) else { return };
    if ui.active.is_none() || *opened.source != *file {
        return;
    }

    // An earlier question was about a text that is gone.
    if ui.stack.front().name() == ScreenName::Confirm {
        ui.stack.pop();
    }
    ui.in_session(|active| {
        drop(active.view_mut().lab.draft.mistake.take_if(|mistake| mistake.is_on_disk))
    });
    ui.is_dirty = true;

    // Editors write their own files into the folder, and may save a file unchanged.
    if saved.as_ref().is_ok_and(|scenario| scenario.text == opened.text) {
        return;
    }
    match saved.and_then(|scenario| open(ui, &scenario)) {
        Ok(session) if has_own_work(ui) => {
            let question = ui.locale.sentence("saved-file-confirm", &[("file", file)]);
            let run = UiCommand::RunSavedFile(Box::new(session));
            ui.execute(UiCommand::Open(Box::new(Confirm::new(question, run))));
        }
        Ok(session) => run(ui, session),
        Err(error) => ui.in_session(|active| {
            active.view_mut().lab.draft.mistake = Some(Mistake::on_disk(&error))
        }),
    }
    ui.settle();
}

fn open(ui: &Ui, scenario: &Arc<Scenario>) -> Result<Session, String> {
    if !is_stepless(scenario) {
        return Err(ui.locale.text("saved-file-is-lesson"));
    }
    let mut session = ui.new_session(scenario).map_err(|error| error.to_string())?;
    if let Some(old) = ui.session() {
        session.pace_mut().set_speed(old.pace().speed());
    }
    Ok(session)
}

/// Whether a new run would discard something that the user has done. It keeps their other files.
fn has_own_work(ui: &Ui) -> bool {
    let Some((active, origin)) = ui.active.as_ref().zip(ui.origin.as_ref()) else { return false };

    ui.has_unsaved_work()
        || active.view().lab.live.actions().next().is_some()
        || active.commands().next().is_some()
        || draft::text(&active.session) != text_to_edit(&origin.opened)
}

/// Replaces the open run with a session of the saved file.
pub(super) fn run(ui: &mut Ui, session: Session) {
    let Some(active) = &mut ui.active else { return };
    active.session.look_at_present();
    let lab = active.view().lab.for_next_run(&session);
    let scenario = Arc::clone(session.scenario());

    ui.origin = Some(Origin::of(&scenario));
    lab::replace_session(ui, session, lab);
    // The copy that `edit` opens has come along with the user's files, and is outdated.
    ui.in_session(|active| {
        if draft::text(&active.session) != text_to_edit(&scenario) {
            draft::write(&mut active.session, text_to_edit(&scenario));
        }
    });
    ui.notifier.show(
        ui.locale.sentence("saved-file-runs", &[("file", &scenario.source)]),
        Meaning::Accent,
    );
}

//! Runs the open experiment again when its file has been saved in another editor.

use std::sync::Arc;

use podlab_scenario::Scenario;
use podlab_scenario::experiment::{is_stepless, text_to_edit};
use podlab_session::Session;

use super::{news, rerun};
use crate::command::Command;
use crate::command::dialog::Confirm;
use crate::model::App;
use crate::model::opened_signal::{OpenedSignal, is_experiment_file};
use crate::screen_name::ScreenName;
use crate::shared::Shared;
use crate::state::lab::draft::{self, Mistake};
use crate::state::terminals::Terminals;

impl OpenedSignal {
    pub fn of(app: &App) -> Self {
        let signal = app.opened_signal.clone();
        signal.0.set(false);
        signal
    }
}

/// Returns the path of the open experiment, if it was loaded from the user's disk.
#[must_use]
pub fn path(app: &App) -> Option<Arc<str>> {
    let opened = &app.origin.as_ref()?.opened;
    let is_own = app.active.is_some() && app.class.is_none() && !app.attempts.is_viewing;
    (is_own && is_experiment_file(opened)).then(|| Arc::clone(&opened.source))
}

/// `file` is the name under which the experiment was loaded, and `saved` is what it says now. Nothing
/// happens if the user has gone on to another scenario.
pub fn reload(app: &mut App, file: &str, saved: Result<Arc<Scenario>, String>) {
    app.finish_loading();
    let Some(opened) = app.origin.as_ref().map(|origin| Arc::clone(&origin.opened)) else { return };
    if app.active.is_none() || *opened.source != *file {
        return;
    }

    // An earlier question was about a text that is gone.
    if app.workspace.front() == ScreenName::Confirm {
        app.workspace.pop();
    }
    app.in_session(|active| {
        drop(active.view.lab.draft.mistake.take_if(|mistake| mistake.is_on_disk))
    });
    app.is_dirty = true;

    // Editors write their own files into the folder, and may save a file unchanged.
    if saved
        .as_ref()
        .is_ok_and(|scenario| scenario.text == opened.text && scenario.files() == opened.files())
    {
        return;
    }
    match saved.and_then(|scenario| open(app, &scenario)) {
        Ok(session) if has_own_work(app) => {
            let question = app.locale.sentence("saved-file-confirm", &[("file", file)]);
            let run = Command::RunSavedFile(Shared(Arc::new(session)));
            app.workspace.push(Confirm::new(question, run));
        }
        Ok(session) => rerun::run(app, session),
        Err(error) => {
            app.in_session(|active| active.view.lab.draft.mistake = Some(Mistake::on_disk(&error)))
        }
    }
    news::follow(app);
}

fn open(app: &App, scenario: &Arc<Scenario>) -> Result<Session, String> {
    if !is_stepless(scenario) {
        return Err(app.locale.text("saved-file-is-lesson"));
    }
    // The calls that the user has switched off stay so, unless the files no longer have them.
    let switched = app
        .session()
        .map(|old| &old.scenario().spec().workloads)
        .filter(|all| !all.is_empty() && scenario.own_manifests().is_some());
    let kept = switched.map(|workloads| scenario.with_workloads(workloads.clone())).transpose()?;
    let kept = kept.and_then(|scenario| app.new_session(&Arc::new(scenario)).ok());
    let mut session =
        kept.map_or_else(|| app.new_session(scenario), Ok).map_err(|error| error.to_string())?;
    if let Some(old) = app.session() {
        session.pace_mut().set_speed(old.pace().speed());
    }
    Ok(session)
}

/// Whether a new run would discard something that the user has done. It keeps their other files.
fn has_own_work(app: &App) -> bool {
    let Some((active, origin)) = app.active.as_ref().zip(app.origin.as_ref()) else { return false };

    app.has_unsaved_work()
        || active.view.lab.live.actions().next().is_some()
        || active.commands().next().is_some()
        || draft::text(&active.session) != text_to_edit(&origin.opened)
}

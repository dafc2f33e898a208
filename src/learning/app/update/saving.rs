//! Saves a failure, the user's actions or a report as a file.

use podlab_session::Input;
use podlab_session::workstation::HOME;

use crate::lab::saving::{experiment_in_focus, has_typed_changes};
use crate::model::App;
use crate::model::leaving::Steps;
use crate::outgoing::FileCheck;
use crate::state::active_session::ActiveSession;
use crate::state::lab::{Saved, draft};

/// Returns what to tell the learner.
pub(crate) fn save(app: &mut App, what: Saved) -> Result<String, String> {
    let App { active: Some(active), origin: Some(origin), computer, locale, .. } = app else {
        return Err(app.locale.text("lab-nothing-yet"));
    };
    if active.view.lab.draft.opened_with.is_some() {
        return Err(locale.text("draft-editor-is-open"));
    }
    active.session.look_at_present();

    let is_free = |name: &String| {
        active.session.cluster().workstation().read_file(&format!("{HOME}/{name}")).is_none()
            && !computer.destination.has(name)
    };
    let name = what.names(active).and_then(|mut all| all.find(is_free)).ok_or_else(|| {
        locale.text(if what == Saved::Steps {
            "dashboard-nothing-to-save"
        } else {
            "lab-nothing-yet"
        })
    })?;
    let check = FileCheck::new(origin, &active.session);
    let written = what
        .file(active, &check, &name, computer.destination.folder_of(&name).as_ref(), locale)
        .map_err(|error| error.to_string())?
        .ok_or_else(|| locale.text("lab-not-ended"))?;

    computer.destination.write(&written)?;
    let folder = computer.destination.name(locale);
    let is_of_failure =
        what == Saved::Experiment && experiment_in_focus(&active.view.lab).is_none();
    if is_of_failure || folder.is_none() {
        let bytes = written.content().to_vec();
        computer.note_saved(&name, &bytes);
        active.session.submit(Input::WriteFile { name: name.clone(), bytes });
    }
    let folder = folder.unwrap_or_else(|| locale.text("save-simulated-home"));
    let id = if what == Saved::Steps {
        "dashboard-saved"
    } else if is_of_failure {
        "lab-saved"
    } else if what == Saved::Experiment && active.view.lab.draft.mistake.is_some() {
        "draft-saved-with-mistake"
    } else if what == Saved::Experiment && has_typed_changes(active) {
        "draft-saved-without-commands"
    } else {
        "save-done"
    };
    let saved = locale.sentence(id, &[("files", &name), ("folder", &folder)]);
    note_saved(app, what, is_of_failure);
    Ok(super::computer::with_caution(saved, &[written], &app.locale))
}

/// Records that an experiment was saved with the user's steps, or with their edits, or with both.
fn note_saved(app: &mut App, what: Saved, is_of_failure: bool) {
    let Some(active) = &app.active else { return };
    let includes_draft = match what {
        Saved::Experiment => !is_of_failure,
        Saved::Steps => draft::is_played(&active.session),
        Saved::Report => false,
    };
    if includes_draft {
        app.computer.note_saved(draft::FILE, draft::text(&active.session).as_bytes());
    }
    if what == Saved::Steps || is_of_failure {
        app.leaving.saved_steps = steps(app, active);
    }
}

pub(crate) fn steps(app: &App, active: &ActiveSession) -> Option<Steps> {
    let steps = || active.view.lab.live.actions().filter_map(|item| item.step());
    Some(Steps {
        session: app.sessions_opened,
        count: steps().count(),
        last_at: steps().next_back()?.at,
    })
}

//! Runs an experiment again from its saved file.

use std::sync::Arc;

use podlab_scenario::experiment::text_to_edit;
use podlab_session::Session;

use crate::model::App;
use crate::state::lab::draft;
use crate::state::origin::Origin;
use crate::symbols::Meaning;

/// Replaces the open run with a session of the saved file.
pub(crate) fn run(app: &mut App, session: Session) {
    let Some(active) = &mut app.active else { return };
    active.session.look_at_present();
    let lab = active.view.lab.for_next_run(&session);
    let scenario = Arc::clone(session.scenario());

    app.origin = Some(Origin::of(&scenario));
    app.replace_session(session, lab);
    // The copy that `edit` opens has come along with the user's files, and is outdated.
    app.in_session(|active| {
        if draft::text(&active.session) != text_to_edit(&scenario) {
            draft::write(&mut active.session, text_to_edit(&scenario));
        }
    });
    app.notifier.show(
        app.locale.sentence("saved-file-runs", &[("file", &scenario.source)]),
        Meaning::Accent,
    );
}

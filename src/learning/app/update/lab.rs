//! Gives commands to the lab of the session.

use super::Outcome;
use crate::dashboard::prevent;
use crate::model::App;
use crate::screen::challenge::ChallengeScreen;
use crate::screen_name::ScreenName;
use crate::state::lab::LabCommand;
use crate::view_name::View;

pub(super) fn execute(app: &mut App, command: LabCommand) -> Outcome {
    let can_change_masters = prevent::can_change_masters(&app.context());
    let Some(active) = &mut app.active else { return Ok(()) };
    let shows_in_cluster = matches!(
        command,
        LabCommand::Break(_)
            | LabCommand::Repair(_)
            | LabCommand::Run(_)
            | LabCommand::AddNode(_)
            | LabCommand::ApplyProtection
            | LabCommand::RunAgain
    );

    match (&command, active.view.lab.chosen_protection().map(|fix| fix.masters)) {
        (LabCommand::ApplyProtection, None) => {
            return Err(app.locale.text("lab-no-such-protection"));
        }
        (LabCommand::ApplyProtection, Some(Some(_))) if !can_change_masters => {
            return Err(app.locale.text("lab-only-compared"));
        }
        (LabCommand::ApplyProtection, Some(Some(masters))) => {
            let changed = active.view.lab.with_masters(&active.session, masters);
            if let Some((session, lab)) = changed.map_err(|error| error.to_string())? {
                app.replace_session(session, lab);
            }
        }
        _ => active.with_lab(|lab, session| lab.execute(session, command)),
    }

    let is_hidden = app
        .workspace
        .sight()
        .view
        .is_some_and(|view| !view.is_beside_story() || view == ScreenName::Hall);
    if let Some(active) = app.active.as_ref().filter(|_| shows_in_cluster && is_hidden) {
        app.workspace.show(View::Lesson, None, active);
    }
    Ok(())
}

pub(super) fn show_challenge(app: &mut App) {
    if app.active.is_some() && !app.context().shows_challenge() {
        app.workspace.return_to_story();
        app.workspace.push(ChallengeScreen::default());
    }
}

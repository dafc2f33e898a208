//! Pauses, rewinds and forks the session, and takes back what was done in it.

use podlab_scenario::LessonAction;
use podlab_session::Session;

use super::{Outcome, actions, lab, navigation};
use crate::dashboard::history::History;
use crate::dashboard::timeline;
use crate::guidance::shortcut::{self, Travel};
use crate::model::App;
use crate::screen::compare::Compare;
use crate::screen_name::Focus;
use crate::screen_name::ScreenName;
use crate::state::lab::LabCommand;

use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::view_name::View;

pub(super) fn change(app: &mut App, command: &TimeCommand) {
    if matches!(command, TimeCommand::TogglePause | TimeCommand::Resume) && take_pause_key(app) {
        return;
    }
    let Some(active) = &mut app.active else { return };

    // A second fork would replace the first, so the key only shows the comparison.
    let is_second_fork = *command == TimeCommand::Fork && active.other.is_some();
    if !is_second_fork && let Some(id) = active.apply_time_command(command) {
        app.notifier.show(app.locale.text(id), Meaning::Accent);
    }

    // Clients of the API server have seen a state that no longer exists.
    if matches!(command, TimeCommand::Rewind | TimeCommand::SwapBranches | TimeCommand::DropBranch)
    {
        app.host.close_connections();
    }

    match command {
        TimeCommand::Fork if !app.workspace.contains(ScreenName::Compare) => {
            app.workspace.push(Compare::default())
        }
        TimeCommand::DropBranch => {
            app.workspace.return_to_view();
            navigation::return_focus(app);
        }
        _ => {}
    }
}

pub(super) fn travel(app: &mut App, travel: Travel) -> Outcome {
    let Some(active) = &mut app.active else { return Ok(()) };
    let text = shortcut::travel(active, travel, &app.locale)?;

    // Clients of the API server, the history and an answer of *why* have seen what is undone.
    app.host.close_connections();
    navigation::return_to_story(app);
    app.notifier.show(text, Meaning::Accent);
    Ok(())
}

pub(super) fn to_previous_event(app: &mut App) -> Outcome {
    let at = actions::with_scene(app, timeline::previous_event).flatten();
    change(
        app,
        &TimeCommand::LookAt(at.ok_or_else(|| app.locale.text("dashboard-no-earlier-event"))?),
    );
    Ok(())
}

pub(super) fn to_next_event(app: &mut App) -> Outcome {
    if app.session().is_some_and(|session| !session.is_in_the_past()) {
        return if app.refuses_input() {
            Ok(())
        } else {
            lab::execute(app, LabCommand::SkipToEvent)
        };
    }
    match actions::with_scene(app, timeline::next_event).flatten() {
        Some(at) => change(app, &TimeCommand::LookAt(at)),
        None => lab::execute(app, LabCommand::ReturnToPresent)?,
    }
    Ok(())
}

pub(super) fn to_row(app: &mut App, index: usize) {
    let at = actions::with_scene(app, |scene| History::of(scene).rows.get(index).map(|row| row.at));
    let present = app.session().map(Session::present);
    if let Some(at) = at.flatten().filter(|at| Some(*at) <= present) {
        change(app, &TimeCommand::LookAt(timeline::seen_at(at)));
        navigation::show(app, View::Lesson);
    }
}

/// Returns whether a pause of the narration gives the pause key another meaning.
fn take_pause_key(app: &mut App) -> bool {
    let Some(active) = &mut app.active else { return false };
    let (session, lab) = (&active.session, &active.view.lab);
    let is_before_ending = lab.playback.is_before_ending(session);
    let is_waiting = session.present_lesson().is_waiting();

    // A look at the past must not start a step that the user has not read.
    if session.is_in_the_past() {
        let stays = is_waiting || is_before_ending;
        if stays {
            active.apply_time_command(&TimeCommand::ReturnToPresent);
        }
        return stays;
    }

    if is_waiting {
        if !app.refuses_input() {
            app.in_session(|active| active.session.perform(LessonAction::Continue));
        }
        return true;
    }
    if is_before_ending {
        active.view.lab.playback.reach_ending();
        navigation::show(app, View::Results);
        navigation::set_focus(app, Focus::Cluster);
    }
    is_before_ending
}

pub(crate) fn toggle_faster_waits(app: &mut App) {
    let Some(active) = &mut app.active else { return };
    let is_narrated = active.session.lesson().is_timed();
    let playback = &mut active.view.lab.playback;
    playback.keeps_speed ^= is_narrated;
    let id = match (is_narrated, playback.keeps_speed) {
        (false, _) => "playback-waits-not-here",
        (true, true) => "playback-waits-normal",
        (true, false) => "playback-waits-faster",
    };
    app.notifier.show(app.locale.text(id), Meaning::Accent);
}

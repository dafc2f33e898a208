//! Plays a scenario for a person: pauses, a selection that follows the steps, and the ending.

use podlab_app::action::TimeCommand;
use podlab_app::dashboard::narration::Follower;
use podlab_app::lab::playback::{self, Audience};
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_scenario::narration;

use super::ui::Ui;
use super::{App, dashboard, views};

/// Until this is called, the clock of a scenario never waits for a key.
pub fn play_for(app: &mut App, audience: Audience) {
    app.ui.change_preferences(|preferences| preferences.audience = audience);
    app.settle();
}

pub(super) fn settle(ui: &mut Ui) {
    let Some(active) = &mut ui.active else { return };
    active.view_mut().lab.playback.audience = ui.preferences.audience;

    let Some(position) = Follower::news(active) else { return };
    let target =
        dashboard::with_scene(ui, |scene| Some(scene.selection_of(&position.target(scene)?)));
    ui.in_session(|active| {
        let dashboard = &mut active.view_mut().dashboard;
        dashboard.selection = target.flatten().or(dashboard.selection.take());
        dashboard.follower.note(position, dashboard.selection.clone());
    });
}

/// Returns whether a pause of the narration gives the pause key another meaning.
pub(super) fn take_pause_key(ui: &mut Ui) -> bool {
    let Some(active) = &mut ui.active else { return false };
    let (session, lab) = (&active.session, &active.view().lab);
    let is_before_ending = lab.playback.is_before_ending(session);

    // A look at the past must not start a step that the user has not read.
    if session.is_in_the_past() {
        let steps = lab.programme().map(playback::steps).unwrap_or_default();
        let is_before_step = steps.iter().any(|step| step.is_due(session.present()));
        let stays =
            lab.playback.audience != Audience::Script && (is_before_step || is_before_ending);
        if stays {
            active.apply_time_command(&TimeCommand::ReturnToPresent);
        }
        return stays;
    }

    if is_before_ending {
        active.view_mut().lab.playback.reach_ending();
        views::show(ui, Tab::Results);
    }
    is_before_ending
}

pub(super) fn toggle_faster_waits(ui: &mut Ui) {
    let Some(active) = &mut ui.active else { return };
    let is_narrated = narration::is_narrated(active.session.scenario());
    let playback = &mut active.view_mut().lab.playback;
    playback.keeps_speed ^= is_narrated;
    let id = match (is_narrated, playback.keeps_speed) {
        (false, _) => "playback-waits-not-here",
        (true, true) => "playback-waits-normal",
        (true, false) => "playback-waits-faster",
    };
    ui.notifier.show(ui.locale.text(id), Meaning::Accent);
}

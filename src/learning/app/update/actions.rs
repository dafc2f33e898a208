//! Carries out what the keys do to the selected object: its numbered actions, a repair and a fix.

use podlab_model::ObjectKey;

use super::{Outcome, lab};
use crate::command::choice::Addition;
use crate::dashboard::actions::{self, Effect};
use crate::dashboard::fixes::{self, Next};
use crate::dashboard::repair;
use crate::dashboard::scene::Scene;
use crate::guidance::selection;
use crate::model::App;
use crate::screen_name::ScreenName;
use crate::state::lab::survival::Survival;

use crate::state::active_session::ActiveSession;
use crate::state::lab::LabCommand;
use crate::symbols::Meaning;
use crate::topology_item::TopologyItem;

pub(super) fn with_scene<R>(app: &App, read: impl FnOnce(&Scene<'_>) -> R) -> Option<R> {
    Scene::of(&app.context()).as_ref().map(read)
}

pub(super) fn select(app: &mut App, key: &ObjectKey) {
    let selection = with_scene(app, |scene| scene.selection_of(key));
    app.in_session(|active| active.view.dashboard.selection = selection);
}

pub(super) fn select_item(app: &mut App, item: TopologyItem) {
    let Some(key) = selection::key_of(&item) else { return };
    select(app, &key);
    if let Some(selection) =
        app.active.as_mut().and_then(|active| active.view.dashboard.selection.as_mut())
    {
        selection.component = matches!(item, TopologyItem::Component { .. }).then_some(item);
    }
}

pub(super) fn numbered(app: &mut App, number: usize) -> Outcome {
    on_selection(app, |scene| actions::choose(scene, number))
}

pub(super) fn scale(app: &mut App, is_up: bool) -> Outcome {
    on_selection(app, |scene| actions::scale(scene, is_up))
}

pub(super) fn inject(app: &mut App, failure: &str) -> Outcome {
    act(app, |scene| actions::inject_named(scene, failure))
}

pub(super) fn repair(app: &mut App) -> Outcome {
    act(app, |scene| {
        let found =
            if scene.context.is_sandbox() { repair::of(scene) } else { repair::in_lesson(scene) };
        found.map(repair::Repair::into_command).ok_or_else(|| repair::refusal(scene))
    })
}

fn on_selection(app: &mut App, effect_of: impl FnOnce(&Scene<'_>) -> Effect) -> Outcome {
    if app.active.as_ref().is_some_and(|active| !selection::can_act(active)) {
        return Err(app.locale.text("said-choose-first"));
    }
    act(app, effect_of)
}

/// Carries out an action, or says why it is not available.
fn act(app: &mut App, effect_of: impl FnOnce(&Scene<'_>) -> Effect) -> Outcome {
    app.in_session(ActiveSession::refresh);
    let chosen = with_scene(app, |scene| {
        // From now on, the selection follows the object that was hit.
        let hit = scene.selected.as_ref().filter(|_| selection::can_act(scene.active));
        (effect_of(scene), hit.map(|key| scene.selection_of(key)))
    });
    let Some((effect, selection)) = chosen else { return Ok(()) };
    let command = effect?;

    app.in_session(|active| {
        let dashboard = &mut active.view.dashboard;
        (dashboard.selection, dashboard.fixes.is_wanted) = (selection, false);
    });
    lab::execute(app, command)
}

pub(super) fn add(app: &mut App, addition: Addition) -> Outcome {
    act(app, |scene| addition.effect(scene))?;

    // If a command fails or hangs, the History says so.
    app.in_session(ActiveSession::refresh);
    if let Some(text) = with_scene(app, |scene| addition.confirmation(scene)).flatten() {
        app.notifier.show(text, Meaning::Good);
    }
    Ok(())
}

pub(super) fn protect(app: &mut App, index: usize, value: Option<u32>) -> Outcome {
    lab::execute(app, LabCommand::SetProtection { index, value })?;
    lab::execute(app, LabCommand::ApplyProtection)
}

pub(super) fn fix(app: &mut App) -> Outcome {
    // The user may have changed the value of the chosen fix.
    let has_chosen = app.active.as_ref().is_some_and(|it| it.view.lab.protection.is_some());
    if has_chosen && app.workspace.contains(ScreenName::Prevent) {
        return lab::execute(app, LabCommand::ApplyProtection);
    }

    pursue_fix(app)
}

/// Begins the tests for the table, unless that is up to date or a failure is being played.
pub(super) fn survive(app: &mut App) -> Outcome {
    let Some(active) = &mut app.active else { return Ok(()) };
    let lab = &mut active.view.lab;
    let (actions, is_broken) = (lab.live.actions().count(), lab.live.broken().next().is_some());
    if is_broken && lab.survival.is_none() {
        return Err(app.locale.text("survival-repair-first"));
    }

    if !is_broken && lab.survival.as_ref().is_none_or(|survival| survival.is_outdated(actions)) {
        active.session.look_at_present();
        let survival = Survival::new(&active.session, actions);
        if survival.rows.is_empty() {
            return Err(app.locale.text("survival-nothing"));
        }
        lab.survival = Some(survival);
    }
    Ok(())
}

/// Takes the next step towards the fix that the user has asked for.
pub(super) fn pursue_fix(app: &mut App) -> Outcome {
    app.in_session(|active| active.view.dashboard.fixes.is_wanted = true);
    let Some(next) = with_scene(app, fixes::next) else { return Ok(()) };
    app.in_session(|active| active.view.dashboard.fixes.is_wanted = matches!(next, Next::Wait));

    match next {
        Next::Wait => Ok(()),
        Next::Apply(index) => protect(app, index, None),
        Next::Refuse(reason) => Err(reason),
    }
}

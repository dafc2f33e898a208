//! Edits the open experiment, runs it again, and shows its end.

use podlab_scenario::LessonAction;
use podlab_scenario::experiment::is_experiment;

use super::{Outcome, demonstration, navigation, shell};
use crate::guidance::availability;
use crate::model::App;
use crate::state::lab::draft;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;
use crate::view_name::View;

pub(crate) fn edit(app: &mut App) {
    let Some(active) = app.active.as_mut().filter(|it| it.view.lab.draft.opened_with.is_none())
    else {
        return;
    };
    active.session.look_at_present();
    let text = draft::text(&active.session);
    draft::write(&mut active.session, text.clone());

    let line = active.view.lab.draft.mistake.as_ref().and_then(|it| it.line).unwrap_or(1);
    navigation::show(app, View::Lesson);
    shell::run(app, &format!("nano +{line} ~/{}", draft::FILE));
    app.in_session(|active| {
        active.session.run_until_answered(active.tab());
        active.view.lab.draft.opened_with = Some(text);
        // A file needs more room than the timeline, but a mistake has to stay in sight.
        active.view.shell.has_whole_screen = active.view.lab.draft.mistake.is_none();
    });
}

pub(super) fn run_again(app: &mut App) -> Outcome {
    if !availability::is_editable(&app.context()) {
        return Err(app.locale.text("draft-not-here"));
    }
    let Some(active) = &mut app.active else { return Ok(()) };
    // A new run has a new workstation, which would lose what the editor has not saved.
    if active.view.lab.draft.opened_with.is_some() {
        return Err(app.locale.text("draft-editor-is-open"));
    }

    active.session.look_at_present();
    match draft::open(&active.session, &app.locale) {
        Ok(session) => {
            let lab = active.view.lab.for_next_run(&session);
            app.replace_session(session, lab);
            Ok(())
        }
        Err(mistake) => {
            let line = String::from_iter(mistake.line.map(|line| format!(":{line}")));
            let text = format!("{}{line}: {}", draft::FILE, mistake.message);
            active.view.lab.draft.mistake = Some(mistake);
            navigation::show(app, View::Lesson);
            Err(text)
        }
    }
}

/// Opens the version that was edited in the app before the file changed.
pub(crate) fn restore_edits(app: &mut App) {
    let Some(origin) = app.origin.clone() else { return };
    match app.attempts.restore_edits(&origin.opened) {
        Ok(Some(mut loading)) => {
            loading.current = Some(origin.opened);
            app.begin_loading(loading);
        }
        Ok(None) => app.notifier.show(app.locale.text("draft-none-earlier"), Meaning::Warning),
        Err(error) => app.notifier.show(error, Meaning::Bad),
    }
}

/// Runs the experiment again when its editor has been closed, and notes when it has been watched.
pub(super) fn follow(app: &mut App) -> Outcome {
    let Some(active) = app.active.as_mut().filter(|it| !it.session.is_in_the_past()) else {
        return Ok(());
    };
    let is_editing =
        active.tabs().any(|(_, it)| it.running().is_some_and(|it| it.line.ends_with(draft::FILE)));
    if let Some(before) = active.view.lab.draft.opened_with.take_if(|_| !is_editing) {
        active.view.shell.has_whole_screen = false;
        if before != draft::text(&active.session) {
            return run_again(app);
        }
    }

    let has_ended = active.with_lab(|lab, session| lab.take_ending(session));
    if has_ended && is_experiment(active.session.scenario()) {
        count_as_watched(app);
        show_results_beside_story(app);
    }
    Ok(())
}

/// Only a seat finishes its attempt, which is how the class learns of it. At home, that would put away
/// the learner's edits.
fn count_as_watched(app: &mut App) {
    let is_own = !app.attempts.is_viewing && !demonstration::is_open(app);
    let Some(active) = app.active.as_mut().filter(|it| is_own && it.view.lab.programme().is_some())
    else {
        return;
    };
    let session = &mut active.session;

    if app.class.is_none()
        && let Some(origin) = &app.origin
    {
        app.lesson_list.record_watched(origin.opened.name(), session.elapsed().as_secs());
        app.save_progress();
    } else if !session.lesson().is_finished() {
        session.perform(LessonAction::Advance);
    }
}

/// A lesson turns to its Results tab, unless the user is busy elsewhere.
fn show_results_beside_story(app: &mut App) {
    let Some(active) = app.active.as_ref().filter(|active| !active.session.lesson().is_sandbox())
    else {
        return;
    };
    let lab = &active.view.lab;
    let has_entries = lab.timeline().is_some_and(|timeline| !timeline.items.is_empty());
    let is_busy = lab.live.last_failure().is_some()
        || active.has_full_screen_program()
        || app.workspace.has_screen_over_view()
        || app.workspace.view() != View::Lesson;

    if has_entries && !is_busy {
        navigation::show(app, View::Results);
    }
}

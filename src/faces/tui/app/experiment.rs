//! Edits the open experiment, runs it again, and shows its end.

use podlab_app::action::View;
use podlab_app::lab::draft;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_scenario::LessonAction;
use podlab_scenario::experiment::is_experiment;

use super::ui::Ui;
use super::{demonstration, shell};

pub(super) fn edit(ui: &mut Ui) {
    if refuses(ui) {
        return;
    }
    if ui.preferences.page.is_some() {
        return super::web::editor::open(ui, None);
    }

    let Some(active) = ui.active.as_mut().filter(|it| it.view().lab.draft.opened_with.is_none())
    else {
        return;
    };
    active.session.look_at_present();
    let text = draft::text(&active.session);
    draft::write(&mut active.session, text.clone());

    let line = active.view().lab.draft.mistake.as_ref().and_then(|it| it.line).unwrap_or(1);
    ui.show(View::Lesson);
    shell::run(ui, &format!("nano +{line} ~/{}", draft::FILE));
    ui.in_session(|active| {
        active.session.run_until_answered(active.tab());
        active.view_mut().lab.draft.opened_with = Some(text);
        // A file needs more room than the timeline, but a mistake has to stay in sight.
        active.view_mut().shell.has_whole_screen = active.view().lab.draft.mistake.is_none();
    });
}

pub(super) fn run_again(ui: &mut Ui) {
    if refuses(ui) {
        return;
    }
    let Some(active) = &mut ui.active else { return };
    // A new run has a new workstation, which would lose what the editor has not saved.
    if active.view().lab.draft.opened_with.is_some() {
        ui.notifier.show(ui.locale.text("draft-editor-is-open"), Meaning::Warning);
        return;
    }
    active.session.look_at_present();

    match draft::open(&active.session, &ui.locale) {
        Ok(session) => {
            let lab = active.view().lab.for_next_run(&session);
            let hurries = lab.is_skipping();
            super::lab::replace_session(ui, session, lab);
            super::lab::settle(ui);
            if hurries {
                show_chart(ui);
            }
        }
        Err(mistake) => {
            if ui.is_plain {
                let line = String::from_iter(mistake.line.map(|it| format!(":{it}")));
                ui.notifier
                    .show(format!("{}{line}: {}", draft::FILE, mistake.message), Meaning::Bad);
            }
            active.view_mut().lab.draft.mistake = Some(mistake);
            ui.show(View::Lesson);
            shell::open(ui);
        }
    }
}

/// Opens the version that was edited in the app before the file changed.
pub(super) fn restore_edits(ui: &mut Ui) {
    let Some(origin) = ui.origin.clone().filter(|_| !refuses(ui)) else { return };
    match ui.attempts.restore_edits(&origin.opened) {
        Ok(Some(mut loading)) => {
            loading.current = Some(origin.opened);
            ui.begin_loading(loading);
        }
        Ok(None) => ui.notifier.show(ui.locale.text("draft-none-earlier"), Meaning::Warning),
        Err(error) => ui.notifier.show(error, Meaning::Bad),
    }
}

fn refuses(ui: &mut Ui) -> bool {
    let is_editable = draft::is_editable(&ui.context(ScreenName::Account));
    if !is_editable {
        ui.notifier.show(ui.locale.text("draft-not-here"), Meaning::Warning);
    }
    !is_editable
}

pub(super) fn settle(ui: &mut Ui) {
    let Some(active) = ui.active.as_mut().filter(|it| !it.session.is_in_the_past()) else { return };
    let is_editing =
        active.tabs().any(|(_, it)| it.running().is_some_and(|it| it.line.ends_with(draft::FILE)));
    if let Some(before) = active.view_mut().lab.draft.opened_with.take_if(|_| !is_editing) {
        active.view_mut().shell.has_whole_screen = false;
        if before != draft::text(&active.session) {
            return run_again(ui);
        }
    }

    let has_ended = active.with_lab(|lab, session| lab.take_ending(session));
    if has_ended && is_experiment(active.session.scenario()) {
        let (lab, is_busy) = (&active.view().lab, active.has_full_screen_program());
        let is_reading = lab.live.last_failure().is_some()
            || lab.chosen_row.is_some()
            || lab.draft.mistake.is_some();
        let has_entries = lab.timeline().is_some_and(|it| !it.items.is_empty());
        let is_at_story = ui.stack.screens().iter().all(|it| {
            matches!(
                it.name(),
                ScreenName::Home
                    | ScreenName::Roster
                    | ScreenName::Lesson
                    | ScreenName::Account
                    | ScreenName::Prompt
            )
        });
        count_as_watched(ui);
        if has_entries && is_at_story && !is_busy && !is_reading {
            show_chart(ui);
        }
    }
}

fn show_chart(ui: &mut Ui) {
    if ui.preferences.keyboard == Keyboard::Shell && !ui.is_plain && !super::dashboard::is_shown(ui)
    {
        ui.show(View::Load);
        // This starts the variants. Time has stopped, so nothing else would.
        super::dashboard::settle(ui);
        shell::open(ui);
    }
}

/// Only a seat finishes its attempt, which is how the class learns of it. At home, that would put away
/// the learner's edits.
fn count_as_watched(ui: &mut Ui) {
    let is_own = !ui.attempts.is_viewing && !demonstration::is_open(ui);
    let Some(active) =
        ui.active.as_mut().filter(|it| is_own && it.view().lab.programme().is_some())
    else {
        return;
    };
    let session = &mut active.session;

    if ui.class.is_none()
        && let Some(origin) = &ui.origin
    {
        ui.lesson_list.record_watched(origin.opened.name(), session.elapsed().as_secs());
        ui.save_progress();
    } else if !session.lesson().is_finished() {
        session.perform(LessonAction::Advance);
    }
}

//! Opens and closes the panes of the lab, and gives it time to work.

use podlab_app::action::View;
use podlab_app::dashboard::prevent;
use podlab_app::guidance::suggestion;
use podlab_app::lab::saving::{Saved, experiment_in_focus, has_typed_changes};
use podlab_app::lab::state::{Lab, LabCommand, Notice, Shown};
use podlab_app::lab::{board, fix_tests, typed};
use podlab_app::locale::minutes_and_seconds;
use podlab_app::outgoing::FileCheck;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::attempts::Opening;
use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_scenario::catalog;
use podlab_session::workstation::HOME;
use podlab_session::{Input, Session, written_files};

use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{dashboard, experiment, shell};
use crate::screen::lab::{FailureList, HistoryScreen};
use crate::screen::panes;
use crate::screen::ui_command::UiCommand;

pub(crate) fn execute(ui: &mut Ui, command: LabCommand) {
    let can_change_masters = prevent::can_change_masters(&ui.context(ScreenName::Account));
    let Some(active) = &mut ui.active else { return };
    let chosen = active.view().lab.chosen_protection();
    let changes_cluster = matches!(
        command,
        LabCommand::Break(_)
            | LabCommand::RepairAndBreak(_)
            | LabCommand::Repair(_)
            | LabCommand::Run(_)
            | LabCommand::AddNode(_)
            | LabCommand::ApplyProtection
            | LabCommand::RunAgain
    );

    let asks_for_history = matches!(command, LabCommand::ShowHistory | LabCommand::Board(_));

    match command {
        LabCommand::Save(what) => {
            return match save(ui, what) {
                Ok(text) => ui.notifier.show(text, Meaning::Good),
                Err(text) => ui.notifier.show(text, Meaning::Warning),
            };
        }
        LabCommand::Edit => return experiment::edit(ui),
        LabCommand::RestoreEdits => return experiment::restore_edits(ui),
        LabCommand::RunAgain if experiment_in_focus(&active.view().lab).is_some() => {
            return experiment::run_again(ui);
        }
        LabCommand::ApplyProtection if chosen.is_none() => {
            return ui.notifier.show(ui.locale.text("lab-no-such-protection"), Meaning::Warning);
        }
        LabCommand::ApplyProtection if let Some(masters) = chosen.and_then(|it| it.masters) => {
            if !can_change_masters {
                return ui.notifier.show(ui.locale.text("lab-only-compared"), Meaning::Warning);
            }
            change_masters(ui, masters);
        }
        command => {
            let opens_text =
                matches!(command, LabCommand::ChooseRow(_) | LabCommand::ShowProtection(_));
            active.with_lab(|lab, session| lab.execute(session, command));
            if opens_text && !dashboard::is_shown(ui) && is_covered_by_chart(ui) {
                ui.show(View::Lesson);
            }
        }
    }

    if dashboard::is_shown(ui) {
        if changes_cluster && (ui.stack.view() != View::Lesson || ui.stack.has_screen_over_view()) {
            ui.show(View::Lesson);
        }
    } else if asks_for_history || has_no_strip(ui) {
        show_history(ui);
    } else if shown(ui) == Some(Shown::List) {
        ui.execute(UiCommand::ReturnToStory);
    }
}

/// Below a lesson, a strip has the status. Scripted keys and the web app's sandboxes use the pane.
fn has_no_strip(ui: &Ui) -> bool {
    ui.preferences.keyboard == Keyboard::Script
        || ui.session().is_some_and(|session| session.lesson().is_sandbox())
}

fn change_masters(ui: &mut Ui, masters: u32) {
    let Some(active) = &ui.active else { return };
    match active.view().lab.with_masters(&active.session, masters) {
        Ok(Some((session, lab))) => replace_session(ui, session, lab),
        Ok(None) => {}
        Err(error) => ui.notifier.show(error.to_string(), Meaning::Bad),
    }
}

fn is_covered_by_chart(ui: &Ui) -> bool {
    let context = ui.context(ScreenName::Account);
    ui.stack.view() == View::Load && panes::chart_covers_story(&context, context.body)
}

/// Starting over still plays the scenario with which the learner began. What comes of somebody
/// else's attempt is not stored either, since it would take the place of the learner's own.
pub(super) fn replace_session(ui: &mut Ui, mut session: Session, lab: Lab) {
    if let Some(old) = ui.session()
        && let Err(error) = written_files::keep(&mut session, old)
    {
        return ui.notifier.show(error.to_string(), Meaning::Bad);
    }

    let origin = ui.origin.clone().expect("a session is open");
    let opening = if ui.attempts.is_viewing { Opening::Viewed(None) } else { Opening::New };
    ui.attach_as(session, opening, origin);
    ui.in_session(|active| active.view_mut().lab = lab);
}

/// Returns what to tell the learner.
pub(super) fn save(ui: &mut Ui, what: Saved) -> Result<String, String> {
    let Ui { active: Some(active), origin: Some(origin), computer, locale, .. } = ui else {
        return Err(ui.locale.text("lab-nothing-yet"));
    };
    if active.view().lab.draft.opened_with.is_some() {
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
        what == Saved::Experiment && experiment_in_focus(&active.view().lab).is_none();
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
    } else if what == Saved::Experiment && active.view().lab.draft.mistake.is_some() {
        "draft-saved-with-mistake"
    } else if what == Saved::Experiment && has_typed_changes(active) {
        "draft-saved-without-commands"
    } else {
        "save-done"
    };
    let saved = locale.sentence(id, &[("files", &name), ("folder", &folder)]);
    super::leaving::note_saved(ui, what, is_of_failure);
    Ok(super::computer::with_caution(saved, &[written], &ui.locale))
}

/// Carries out a line if it is one of the lab's words, and returns whether it is.
pub(crate) fn run_typed(ui: &mut Ui, line: &str) -> bool {
    let Some(commands) = typed::commands_in(&ui.context(ScreenName::Prompt), line) else {
        return false;
    };
    commands.into_iter().for_each(|command| execute(ui, command));
    true
}

/// The same for the line at the prompt, which the shell then does not get.
pub(super) fn take_line(ui: &mut Ui) -> bool {
    let context = ui.context(ScreenName::Prompt);
    let line = suggestion::typed(&context).filter(|it| typed::commands_in(&context, it).is_some());
    line.is_some_and(|line| {
        shell::clear_line(ui);
        run_typed(ui, &line)
    })
}

/// For the plain mode, which has no frames between which the lab could work.
pub(crate) fn finish_skip(ui: &mut Ui) {
    while let Some(active) = ui.active.as_mut().filter(|it| it.view().lab.is_skipping()) {
        active.with_lab(|lab, session| lab.work(session));
    }
    ui.in_session(|active| active.with_lab(|lab, session| lab.finish_measuring(session)));
}

/// Goes from one session to another, and asks first if that would lose something.
pub(super) fn visit(ui: &mut Ui, name: &str) {
    let play = ui.lesson_list.find(name).map_or_else(UiCommand::ShowMessage, UiCommand::Play);
    ui.execute(play);
}

/// Whoever has come for the lab wants to choose a failure.
pub(super) fn greet(ui: &mut Ui) {
    let is_lab = ui.session().is_some_and(|it| it.scenario().name() == catalog::LAB);
    if is_lab
        && !dashboard::is_shown(ui)
        && !has_failure(ui)
        && ui.loading.is_none()
        && ui.class.is_none()
        && !ui.attempts.is_viewing
        && !ui.is_plain
    {
        ui.execute(FailureList::open(None));
    }
}

/// For a sandbox that was left in the middle of a failure.
pub(super) fn return_to_account(ui: &mut Ui) {
    if has_failure(ui) && ui.session().is_some_and(|session| session.lesson().is_sandbox()) {
        show_history(ui);
    }
}

fn has_failure(ui: &Ui) -> bool {
    ui.active.as_ref().is_some_and(|active| active.view().lab.live.last_failure().is_some())
}

fn shown(ui: &Ui) -> Option<Shown> {
    match ui.stack.screens().get(ui.stack.story_depth())?.name() {
        ScreenName::Failures => Some(Shown::List),
        ScreenName::Account => Some(Shown::Account),
        _ => None,
    }
}

fn show_history(ui: &mut Ui) {
    if shown(ui) != Some(Shown::Account) && !dashboard::is_shown(ui) {
        ui.stack.return_to_story();
        ui.stack.push(Box::new(HistoryScreen::default()));
    }
}

pub(super) fn settle(ui: &mut Ui) {
    match ui.active.as_mut().and_then(|active| active.view_mut().lab.take_notice()) {
        Some(Notice::Skipped(span)) => {
            let text = ui.locale.sentence("lab-skipped", &[("time", &minutes_and_seconds(span))]);
            ui.notifier.show(text, Meaning::Accent);
        }
        Some(Notice::Refused(error)) => {
            let text = ui.locale.sentence("lab-refused", &[("error", &error)]);
            ui.notifier.show(text, Meaning::Warning);
        }
        None => {}
    }

    // The dashboard shows every result in place.
    if dashboard::is_shown(ui) {
        return ui.in_session(|active| {
            active.with_lab(|lab, session| {
                lab.follow(session);
                lab.shown = None;
            });
        });
    }

    let context = ui.context_in(ui.area, ui.stack.front().name());
    let is_busy = context.is_in_program()
        || context.front != ScreenName::Prompt && panes::keeps_keyboard(&context, context.front);
    let shows_lesson = ui.stack.story_depth() == LESSON_DEPTH
        && ui.stack.view() == View::Lesson
        && !ui.stack.has_screen_over_view();
    // A script has been written for the screens that it knows.
    let may_open =
        shows_lesson && !is_busy && ui.preferences.keyboard == Keyboard::Shell && has_no_strip(ui);

    let Some(active) = &mut ui.active else { return };
    let is_announced = active.with_lab(|lab, session| {
        lab.follow(session);
        lab.take_new_check(session) || lab.take_new_failure()
    });
    // A board was asked for, so it opens in any view and with any keyboard.
    let is_asked_for = board::shown(active).is_some() && !is_busy && !ui.is_plain;
    if is_announced && (may_open || is_asked_for) {
        show_history(ui);
        shell::open(ui);
    }

    // An experiment has no story but its programme.
    let is_experiment = ui.active.as_ref().is_some_and(|it| it.view().lab.programme().is_some());
    let is_at_story = ui.stack.story_depth() == LESSON_DEPTH && !ui.stack.has_screen_over_view();
    if is_experiment && is_at_story && ui.stack.view() == View::Lesson && !ui.is_plain {
        let had_shell = ui.stack.front().name() == ScreenName::Prompt;
        show_history(ui);
        if had_shell || ui.preferences.keyboard == Keyboard::Shell {
            shell::open(ui);
        }
    }

    let shown = shown(ui);
    ui.in_session(|active| active.view_mut().lab.shown = shown);
}

/// Whether the programme of an experiment is in front. It is not closed, as a story is not.
pub(super) fn is_at_programme(ui: &Ui) -> bool {
    ui.stack.front().name() == ScreenName::Account
        && ui.stack.view() == View::Lesson
        && ui.active.as_ref().is_some_and(|active| active.view().lab.programme().is_some())
}

/// Whether the results of the fixes are on the screen, or the user waits for them.
fn tests_fixes(ui: &Ui) -> bool {
    let Some(active) = &ui.active else { return false };
    let is_asked_for =
        active.view().dashboard.fixes.is_wanted || ui.stack.contains(ScreenName::Prevent);
    let is_offered = dashboard::is_shown(ui) || active.view().lab.shown == Some(Shown::Account);
    is_asked_for || is_offered && fix_tests::start_unasked(active.session.cluster())
}

pub(crate) fn has_work(ui: &Ui) -> bool {
    let lab = ui.active.as_ref().map(|active| &active.view().lab);
    lab.is_some_and(|lab| lab.is_skipping() || lab.is_measuring(tests_fixes(ui)))
}

pub(crate) fn work(ui: &mut Ui) {
    if !has_work(ui) {
        return;
    }
    let tests_fixes = tests_fixes(ui);
    let Some(active) = &mut ui.active else { return };

    let has_changed = active.with_lab(|lab, session| {
        let is_skipping = lab.is_skipping();
        if is_skipping {
            lab.work(session);
        }
        is_skipping || lab.measure(session, tests_fixes)
    });
    if has_changed {
        ui.is_dirty = true;
        ui.settle();
    }
}

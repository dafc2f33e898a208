//! Carries out what acts on the open session: an interrupt, a fault, a change of its time.

use podlab_app::action::TimeCommand;
use podlab_app::guidance::question;
use podlab_app::guidance::shortcut::{self, Travel};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::wording::fault_effect;
use podlab_scenario::LessonAction;
use podlab_session::Fault;

use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{class_sync, default_action, shell};
use crate::screen::compare::Compare;
use crate::screen::panes;

pub(super) fn interrupt(ui: &mut Ui) {
    let terminal = ui.active.as_ref().and_then(ActiveSession::terminal);
    if terminal.is_some_and(|it| it.running().is_some() && !it.is_full_screen()) {
        shell::type_keys(ui, vec![shell::CTRL_C]);
    } else {
        ui.execute(default_action::confirm_quit(ui));
    }
}

/// A wrong guess is corrected before its step is left. The plain mode prints that afterwards.
pub(super) fn perform(ui: &mut Ui, action: LessonAction) {
    let leaves = matches!(action, LessonAction::Advance | LessonAction::Continue);
    let is_held = leaves
        && !ui.is_plain
        && ui.preferences.keyboard != Keyboard::Script
        && ui.session().is_some_and(|it| {
            question::owes_correction(&ui.context(ScreenName::Lesson), it.lesson())
        });
    ui.in_session(|active| {
        if is_held {
            active.view_mut().untried_step = Some(active.session.lesson().shown());
        } else {
            active.session.perform(action);
        }
    });
}

pub(super) fn inject(ui: &mut Ui, fault: Fault) {
    ui.stack.remove(ScreenName::Failures);
    let Some(ActiveSession { session, .. }) = &mut ui.active else { return };
    let (text, meaning) = fault_effect::injected(&ui.locale, &fault);

    session.look_at_present();
    match session.cluster().preview(&fault).and_then(|_| session.fault(fault)) {
        Ok(()) => ui.notifier.show(text, meaning),
        error => ui.notifier.show_error(error),
    }
}

/// A view that keeps the keyboard takes the keys for time without `?`.
fn wording(id: &'static str, is_in_view: bool) -> &'static str {
    match id {
        "said-rewound" if is_in_view => "said-rewound-in-view",
        "said-rewind-where" if is_in_view => "said-rewind-where-in-view",
        _ => id,
    }
}

pub(super) fn change_time(ui: &mut Ui, command: &TimeCommand) {
    if *command == TimeCommand::TogglePause && super::playback::take_pause_key(ui) {
        return;
    }
    let front = ui.stack.front().name();
    let is_in_view = ui.preferences.page.is_none()
        && front != ScreenName::Prompt
        && panes::keeps_keyboard(&ui.context(front), front);
    let Some(active) = &mut ui.active else { return };

    // A second fork would replace the first, so the key only shows the comparison.
    let is_second_fork = *command == TimeCommand::Fork && active.other.is_some();
    if !is_second_fork && let Some(id) = active.apply_time_command(command) {
        ui.notifier.show(ui.locale.text(wording(id, is_in_view)), Meaning::Accent);
    }

    // Clients of the API server have seen a state that no longer exists.
    if matches!(command, TimeCommand::Rewind | TimeCommand::SwapBranches | TimeCommand::DropBranch)
    {
        ui.host.close_connections();
    }

    match command {
        TimeCommand::Fork if ui.stack.front().name() != ScreenName::Compare => {
            ui.stack.push(Box::new(Compare::default()))
        }
        TimeCommand::DropBranch => ui.stack.return_to_view(),
        _ => {}
    }
}

pub(super) fn travel(ui: &mut Ui, travel: Travel) {
    if class_sync::refuses_input(ui) {
        return;
    }
    let Some(active) = &mut ui.active else { return };
    let text = match shortcut::travel(active, travel, &ui.locale) {
        Ok(text) => text,
        Err(text) => return ui.notifier.show(text, Meaning::Warning),
    };

    // Clients of the API server, an account and an answer of *why* have seen what is undone.
    ui.host.close_connections();
    if ui.stack.story_depth() != LESSON_DEPTH {
        ui.stack.return_to_story();
    }
    ui.notifier.show(text, Meaning::Accent);
}

/// Returns whether there was a wait to skip.
pub(crate) fn skip_wait(ui: &mut Ui) -> bool {
    let Some(wait) = shortcut::skippable(&ui.context(ScreenName::Lesson)) else { return false };
    if !class_sync::refuses_input(ui) {
        ui.in_session(|active| shortcut::skip(active, wait));
    }
    true
}

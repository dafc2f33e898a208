//! Asks before the user leaves a cluster of which no attempt is stored, and offers to save their
//! actions and files.

use podlab_app::lab::draft;
use podlab_app::lab::saving::Saved;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::{ActiveSession, ActiveSessionExt};
use podlab_app::symbols::Meaning;
use podlab_engine::SimTime;
use podlab_scenario::experiment::text_to_edit;
use podlab_scenario::own_files::Files;
use podlab_session::written_files;

use super::ui::Ui;
use super::{App, computer, lab};
use crate::screen::menu::Menu;
use crate::screen::ui_command::UiCommand;

#[derive(Default)]
pub(super) struct Leaving {
    /// `None` for a script, which cannot answer.
    asking: Option<Asking>,
    /// The user's steps when they last saved them.
    saved_steps: Option<Steps>,
    /// In the plain mode: the work about which the user was last warned.
    warned_of: Option<Unsaved>,
    /// What was saved just before the app ended.
    last_message: Option<String>,
}

/// How the user is asked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Asking {
    Menu,
    /// The plain mode has no menus, so there the user is warned and repeats the command.
    Warning,
}

/// Identifies the steps that were taken in a session. Undoing one and taking another changes it.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Steps {
    session: u64,
    count: usize,
    last_at: SimTime,
}

#[derive(PartialEq)]
struct Unsaved {
    steps: Option<Steps>,
    /// By their paths in the home folder.
    files: Files,
}

/// From now on the app asks before it discards work.
pub fn ask_first(app: &mut App, asking: Asking) {
    app.ui.leaving.asking = Some(asking);
}

/// Returns what to print once the terminal is restored.
pub fn take_last_message(app: &mut App) -> Option<String> {
    app.ui.leaving.last_message.take()
}

/// Records that an experiment was saved with the user's steps, or with their edits, or with both.
pub(super) fn note_saved(ui: &mut Ui, what: Saved, is_of_failure: bool) {
    let Some(active) = &ui.active else { return };
    let includes_draft = match what {
        Saved::Experiment => !is_of_failure,
        Saved::Steps => draft::is_played(&active.session),
        Saved::Report => false,
    };
    if includes_draft {
        ui.computer.note_saved(draft::FILE, draft::text(&active.session).as_bytes());
    }
    if what == Saved::Steps || is_of_failure {
        ui.leaving.saved_steps = steps(ui, active);
    }
}

pub(super) fn would_ask(ui: &Ui) -> bool {
    unsaved(ui).is_some()
}

/// Executes a command that ends the open session, unless the user has to be asked first.
pub(super) fn request(ui: &mut Ui, command: UiCommand) {
    let Some(unsaved) = unsaved(ui) else { return leave(ui, command) };
    let loss = describe(ui, &unsaved);

    if ui.leaving.asking == Some(Asking::Warning) {
        if ui.leaving.warned_of.as_ref() == Some(&unsaved) {
            return leave(ui, command);
        }
        ui.leaving.warned_of = Some(unsaved);
        let text = format!("{loss} {}", ui.locale.text("leaving-repeat"));
        return ui.notifier.show(text, Meaning::Warning);
    }

    let command = || match &command {
        UiCommand::Quit => Box::new(UiCommand::Quit),
        UiCommand::Visit(name) => Box::new(UiCommand::Visit(name.clone())),
        _ => Box::new(UiCommand::Leave),
    };
    let items = vec![
        (ui.locale.text("leaving-save"), UiCommand::SaveAndLeave(command())),
        (ui.locale.text("leaving-discard"), UiCommand::LeaveUnsaved(command())),
        (ui.locale.text("dashboard-stay"), UiCommand::Handled),
    ];
    ui.stack.remove(ScreenName::Menu);
    ui.stack
        .push(Box::new(Menu::new(ui.locale.text("dashboard-leave"), items).with_question(loss)));
}

/// Executes a command that ends the open session, without a question.
pub(super) fn leave(ui: &mut Ui, command: UiCommand) {
    match command {
        UiCommand::Visit(name) => lab::visit(ui, &name),
        UiCommand::Leave if !ui.ends_on_leave => ui.leave(),
        _ => ui.is_over = true,
    }
}

/// The session stays open if something could not be saved.
pub(super) fn save_and_leave(ui: &mut Ui, command: UiCommand) {
    match save(ui) {
        Ok(message) => {
            leave(ui, command);
            ui.leaving.last_message = ui.is_over.then(|| message.clone());
            ui.notifier.show(message, Meaning::Good);
        }
        Err(error) => ui.notifier.show(error, Meaning::Bad),
    }
}

fn save(ui: &mut Ui) -> Result<String, String> {
    let mut messages = Vec::new();
    if unsaved(ui).is_some_and(|unsaved| unsaved.steps.is_some()) {
        messages.push(lab::save(ui, Saved::Steps)?);
    }
    // The saved steps may include the edited experiment, which is one of the files.
    if let Some(Unsaved { files, .. }) = unsaved(ui).filter(|unsaved| !unsaved.files.is_empty()) {
        messages.insert(0, computer::save_as_new(ui, &files)?);
    }
    Ok(messages.join(" "))
}

/// `None` if leaving would lose nothing.
fn unsaved(ui: &Ui) -> Option<Unsaved> {
    let (active, origin) = ui.active.as_ref().zip(ui.origin.as_ref())?;
    let is_kept = ui.attempts.is_saved() || ui.attempts.is_viewing || ui.class.is_some();
    if ui.leaving.asking.is_none() || is_kept || !active.session.lesson().is_sandbox() {
        return None;
    }

    let mut files = written_files::in_home(&active.session);
    files.retain(|path, content| {
        let is_unedited =
            path == draft::FILE && **content == text_to_edit(&origin.opened).as_bytes();
        !is_unedited && !ui.computer.has_saved(path, content)
    });
    let steps = steps(ui, active).filter(|steps| Some(*steps) != ui.leaving.saved_steps);
    (steps.is_some() || !files.is_empty()).then_some(Unsaved { steps, files })
}

fn steps(ui: &Ui, active: &ActiveSession) -> Option<Steps> {
    let steps = || active.view().lab.live.actions().filter_map(|item| item.step());
    Some(Steps {
        session: ui.sessions_opened,
        count: steps().count(),
        last_at: steps().next_back()?.at,
    })
}

fn describe(ui: &Ui, unsaved: &Unsaved) -> String {
    let names = Vec::from_iter(unsaved.files.keys().cloned());
    let id = match (unsaved.steps, names.is_empty()) {
        (Some(_), true) => "leaving-actions",
        (Some(_), false) => "leaving-actions-and-files",
        (None, _) => "leaving-files",
    };
    computer::about(&ui.locale, id, &names, "")
}

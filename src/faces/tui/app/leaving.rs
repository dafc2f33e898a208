//! Asks before the user ends a session whose work would be lost, and offers to save their actions
//! and files.

use std::sync::Arc;

use podlab_app::lab::draft;
use podlab_app::lab::saving::Saved;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_engine::SimTime;
use podlab_scenario::Scenario;
use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::experiment::text_to_edit;
use podlab_scenario::own_files::Files;
use podlab_session::written_files;

use super::ui::Ui;
use super::{App, computer, exam_start, lab};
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

/// A way to end the open session, or to replace a stored attempt.
#[derive(Clone)]
pub enum Departure {
    Quit,
    Home,
    Restart,
    /// As [`UiCommand::Play`].
    Play(Arc<Scenario>),
    /// As [`UiCommand::Begin`].
    Begin(Arc<Scenario>),
    /// As [`UiCommand::Resume`].
    Resume(String),
}

/// What a departure would lose.
#[derive(Default, PartialEq)]
struct Unsaved {
    /// Those of a sandbox, which can be saved as an experiment.
    steps: Option<Steps>,
    /// By their paths in the home folder.
    files: Files,
    attempt: Option<LostAttempt>,
    /// Text in the editor, or the other branch of a fork.
    has_edits: bool,
    /// Whether the disk has refused some of the work.
    has_failed: bool,
}

/// Work at a lesson, of which no attempt would remain.
#[derive(Default, PartialEq)]
struct LostAttempt {
    session: u64,
    commands: usize,
}

impl Unsaved {
    fn can_be_saved(&self, ui: &Ui) -> bool {
        (self.steps.is_some() || !self.files.is_empty())
            && ui.computer.destination.name(&ui.locale).is_some()
    }
}

/// From now on the app asks before it discards work.
pub fn ask_first(app: &mut App, asking: Asking) {
    app.ui.leaving.asking = Some(asking);
}

/// Whether a user is there to answer, and not a script.
pub(crate) fn is_asking(ui: &Ui) -> bool {
    ui.leaving.asking.is_some()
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

pub(super) fn would_ask(ui: &Ui, departure: &Departure) -> bool {
    unsaved(ui, departure).is_some()
}

/// Departs, unless the user has to be asked first.
pub(super) fn request(ui: &mut Ui, departure: Departure) {
    let Some(unsaved) = unsaved(ui, &departure) else { return leave(ui, departure) };
    let loss = describe(ui, &unsaved);
    let can_be_saved = unsaved.can_be_saved(ui);

    if ui.leaving.asking == Some(Asking::Warning) {
        if ui.leaving.warned_of.take().as_ref() == Some(&unsaved) {
            return leave(ui, departure);
        }
        ui.leaving.warned_of = Some(unsaved);
        let advice = if can_be_saved { "leaving-repeat" } else { "leaving-repeat-anyway" };
        let text = format!("{loss} {}", ui.locale.text(advice));
        return ui.notifier.show(text, Meaning::Warning);
    }

    let [title, save, discard] = match departure {
        Departure::Restart | Departure::Begin(_) => {
            ["leaving-restart", "leaving-restart-save", "leaving-restart-discard"]
        }
        _ => ["dashboard-leave", "leaving-save", "leaving-discard"],
    }
    .map(|id| ui.locale.text(id));

    let mut items = vec![
        (discard, UiCommand::LeaveUnsaved(departure.clone())),
        (ui.locale.text("dashboard-stay"), UiCommand::Handled),
    ];
    if can_be_saved {
        items.insert(0, (save, UiCommand::SaveAndLeave(departure)));
    }

    // A message would cover the question.
    ui.notifier.dismiss();
    ui.stack.remove(ScreenName::Command);
    ui.stack.remove(ScreenName::Menu);
    ui.stack.push(Box::new(Menu::new(title, items).with_question(loss)));
}

/// Departs without a question.
pub(super) fn leave(ui: &mut Ui, departure: Departure) {
    match departure {
        _ if exam_start::intercepts(ui, &departure) => {}
        Departure::Home if !ui.ends_on_leave => ui.leave(),
        Departure::Home | Departure::Quit => ui.is_over = true,
        Departure::Restart => ui.restart(),
        Departure::Play(scenario) => {
            let result = ui.play(scenario);
            ui.notifier.show_error(result);
            lab::greet(ui);
        }
        Departure::Begin(scenario) => ui.begin(scenario),
        Departure::Resume(lesson) => {
            let result = ui.resume(&lesson);
            ui.notifier.show_error(result);
        }
    }
}

/// The session stays open if something could not be saved.
pub(super) fn save_and_leave(ui: &mut Ui, departure: Departure) {
    match save(ui) {
        Ok(message) => {
            leave(ui, departure);
            ui.leaving.last_message = ui.is_over.then(|| message.clone());
            ui.notifier.show(message, Meaning::Good);
        }
        Err(error) => ui.notifier.show(error, Meaning::Bad),
    }
}

fn save(ui: &mut Ui) -> Result<String, String> {
    let mut messages = Vec::new();
    if unsaved_steps(ui).is_some() {
        messages.push(lab::save(ui, Saved::Steps)?);
    }
    // The saved steps may include the edited experiment, which is one of the files.
    let files = unsaved_files(ui);
    if !files.is_empty() {
        messages.insert(0, computer::save_as_new(ui, &files)?);
    }
    Ok(messages.join(" "))
}

/// `None` if the departure would lose nothing, or nobody can be asked.
fn unsaved(ui: &Ui, departure: &Departure) -> Option<Unsaved> {
    let is_restart = matches!(departure, Departure::Restart);
    let is_quit = matches!(departure, Departure::Quit);
    // A class keeps the sessions that are left for others.
    if !is_asking(ui) || ui.class.is_some() && !is_restart && !is_quit {
        return None;
    }

    // Progress stays in memory until the app ends.
    let error = if is_quit { ui.save_error() } else { ui.attempts.save_error() };
    let mut unsaved = Unsaved {
        has_failed: error.is_some(),
        has_edits: ui.has_unsaved_work(),
        ..Unsaved::default()
    };

    let is_own = ui.session().is_some_and(|session| CardDraw::of(session.scenario()).is_none())
        && !ui.attempts.is_viewing;
    // An author's session ends in order to be recorded, or has its source in a file.
    let can_be_resumed = ui.attempts.is_saved() || ui.class.is_some() || ui.ends_on_leave;
    if is_own && (is_restart || !can_be_resumed) {
        unsaved.steps = unsaved_steps(ui);
        unsaved.files = unsaved_files(ui);
        let is_kept = ui.attempts.is_saved() && ui.attempts.keeps_earlier();
        unsaved.attempt = work_at_lesson(ui).filter(|_| !is_kept && !unsaved.has_failed);
    }

    if let Departure::Begin(scenario) = departure
        && !ui.attempts.keeps_earlier()
        && ui.lesson_list.unfinished(scenario.name()).is_some()
    {
        unsaved.attempt.get_or_insert_default();
    }
    (unsaved != Unsaved::default()).then_some(unsaved)
}

fn unsaved_files(ui: &Ui) -> Files {
    let Some((active, origin)) = ui.active.as_ref().zip(ui.origin.as_ref()) else {
        return Files::new();
    };

    let mut files = written_files::in_home(&active.session);
    files.retain(|path, content| {
        let is_unedited =
            path == draft::FILE && **content == text_to_edit(&origin.opened).as_bytes();
        !is_unedited && !ui.computer.has_saved(path, content)
    });
    files
}

fn unsaved_steps(ui: &Ui) -> Option<Steps> {
    let active = ui.active.as_ref().filter(|active| active.session.lesson().is_sandbox())?;
    steps(ui, active).filter(|steps| Some(*steps) != ui.leaving.saved_steps)
}

/// `None` unless a lesson is under way.
fn work_at_lesson(ui: &Ui) -> Option<LostAttempt> {
    let active = ui.active.as_ref()?;
    let lesson = active.session.lesson();
    // The command that asks to leave is still running.
    let commands = active.commands().filter(|command| command.ending.is_some()).count();

    let is_begun = commands > 0 || lesson.current() > 0;
    (is_begun && !lesson.is_sandbox() && !lesson.is_finished())
        .then_some(LostAttempt { session: ui.sessions_opened, commands })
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
        (None, true) => None,
        (Some(_), true) => Some("leaving-actions"),
        (Some(_), false) => Some("leaving-actions-and-files"),
        (None, false) => Some("leaving-files"),
    };

    let mut sentences = Vec::from_iter(id.map(|id| computer::about(&ui.locale, id, &names, "")));
    if unsaved.attempt.is_some() {
        sentences.push(ui.locale.text("leaving-attempt"));
    }
    if unsaved.has_edits {
        sentences.push(ui.locale.text("leaving-edits"));
    }
    if let Some(error) = ui.save_error().filter(|_| unsaved.has_failed) {
        sentences.push(ui.locale.with("leaving-failed", &[("error", error.into())]));
    }
    sentences.join(" ")
}

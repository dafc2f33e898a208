//! Asks before the user ends a session whose work would be lost, and offers to save their actions
//! and files.

use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::experiment::text_to_edit;
use podlab_scenario::own_files::Files;
use podlab_session::written_files;

use super::{computer, exam_start, saving};
use crate::command::dialog::Menu;
use crate::command::{Command, Departure};
use crate::model::App;
use crate::model::leaving::{Asking, LostAttempt, Steps, Unsaved};
use crate::screen_name::ScreenName;
use crate::state::lab::{Saved, draft};
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;

impl Unsaved {
    fn can_be_saved(&self, app: &App) -> bool {
        (self.steps.is_some() || !self.files.is_empty())
            && app.computer.destination.name(&app.locale).is_some()
    }
}

/// From now on the app asks before it discards work.
pub fn ask_first(app: &mut App, asking: Asking) {
    app.leaving.asking = Some(asking);
}

/// Whether a user is there to answer, and not a script.
pub fn is_asking(app: &App) -> bool {
    app.leaving.asking.is_some()
}

/// Returns what to print once the terminal is restored.
pub fn take_last_message(app: &mut App) -> Option<String> {
    app.leaving.last_message.take()
}

pub(crate) fn would_ask(app: &App, departure: &Departure) -> bool {
    unsaved(app, departure).is_some()
}

/// Departs, unless the user has to be asked first.
pub(crate) fn request(app: &mut App, departure: Departure) {
    let Some(unsaved) = unsaved(app, &departure) else { return leave(app, departure) };
    let loss = describe(app, &unsaved);
    let can_be_saved = unsaved.can_be_saved(app);

    if app.leaving.asking == Some(Asking::Warning) {
        if app.leaving.warned_of.take().as_ref() == Some(&unsaved) {
            return leave(app, departure);
        }
        app.leaving.warned_of = Some(unsaved);
        let advice = if can_be_saved { "leaving-repeat" } else { "leaving-repeat-anyway" };
        let text = format!("{loss} {}", app.locale.text(advice));
        return app.notifier.show(text, Meaning::Warning);
    }

    let [title, save, discard] = match departure {
        Departure::Restart | Departure::Begin(_) => {
            ["leaving-restart", "leaving-restart-save", "leaving-restart-discard"]
        }
        _ => ["dashboard-leave", "leaving-save", "leaving-discard"],
    }
    .map(|id| app.locale.text(id));

    let mut items = vec![
        (discard, Command::LeaveUnsaved(departure.clone())),
        (app.locale.text("dashboard-stay"), Command::Handled),
    ];
    if can_be_saved {
        items.insert(0, (save, Command::SaveAndLeave(departure)));
    }

    // A message would cover the question.
    app.notifier.dismiss();

    app.workspace.remove(ScreenName::Menu);
    app.workspace.push(Menu::new(title, items).with_question(loss));
}

/// Departs without a question.
pub(crate) fn leave(app: &mut App, departure: Departure) {
    match departure {
        _ if exam_start::intercepts(app, &departure) => {}
        Departure::Home if !app.ends_on_leave => app.leave(),
        Departure::Home | Departure::Quit => app.is_over = true,
        Departure::Restart => app.restart(),
        Departure::Play(scenario) => {
            let result = app.continue_or_open(scenario.0);
            app.notifier.show_error(result);
        }
        Departure::Begin(scenario) => app.begin(scenario.0),
        Departure::Resume(lesson) => {
            let result = app.resume(&lesson);
            app.notifier.show_error(result);
        }
    }
}

/// The session stays open if something could not be saved.
pub(crate) fn save_and_leave(app: &mut App, departure: Departure) {
    match save(app) {
        Ok(message) => {
            leave(app, departure);
            app.leaving.last_message = app.is_over.then(|| message.clone());
            app.notifier.show(message, Meaning::Good);
        }
        Err(error) => app.notifier.show(error, Meaning::Bad),
    }
}

fn save(app: &mut App) -> Result<String, String> {
    let mut messages = Vec::new();
    if unsaved_steps(app).is_some() {
        messages.push(saving::save(app, Saved::Steps)?);
    }
    // The saved steps may include the edited experiment, which is one of the files.
    let files = unsaved_files(app);
    if !files.is_empty() {
        messages.insert(0, computer::save_as_new(app, &files)?);
    }
    Ok(messages.join(" "))
}

/// `None` if the departure would lose nothing, or nobody can be asked.
fn unsaved(app: &App, departure: &Departure) -> Option<Unsaved> {
    let is_restart = matches!(departure, Departure::Restart);
    let is_quit = matches!(departure, Departure::Quit);
    // A class keeps the sessions that are left for others.
    if !is_asking(app) || app.class.is_some() && !is_restart && !is_quit {
        return None;
    }

    // Progress stays in memory until the app ends.
    let error = if is_quit { app.save_error() } else { app.attempts.save_error() };
    let mut unsaved = Unsaved {
        has_failed: error.is_some(),
        has_edits: app.has_unsaved_work(),
        ..Unsaved::default()
    };

    let is_own = app.session().is_some_and(|session| CardDraw::of(session.scenario()).is_none())
        && !app.attempts.is_viewing;
    // An author's session ends in order to be recorded, or has its source in a file.
    let can_be_resumed = app.attempts.is_saved() || app.class.is_some() || app.ends_on_leave;
    if is_own && (is_restart || !can_be_resumed) {
        unsaved.steps = unsaved_steps(app);
        unsaved.files = unsaved_files(app);
        let is_kept = app.attempts.is_saved() && app.attempts.keeps_earlier();
        unsaved.attempt = work_at_lesson(app).filter(|_| !is_kept && !unsaved.has_failed);
    }

    if let Departure::Begin(scenario) = departure
        && !app.attempts.keeps_earlier()
        && app.lesson_list.unfinished(scenario.name()).is_some()
    {
        unsaved.attempt.get_or_insert_default();
    }
    (unsaved != Unsaved::default()).then_some(unsaved)
}

fn unsaved_files(app: &App) -> Files {
    let Some((active, origin)) = app.active.as_ref().zip(app.origin.as_ref()) else {
        return Files::new();
    };

    let mut files = written_files::in_home(&active.session);
    files.retain(|path, content| {
        let is_unedited =
            path == draft::FILE && **content == text_to_edit(&origin.opened).as_bytes();
        !is_unedited && !app.computer.has_saved(path, content)
    });
    files
}

fn unsaved_steps(app: &App) -> Option<Steps> {
    let active = app.active.as_ref().filter(|active| active.session.lesson().is_sandbox())?;
    saving::steps(app, active).filter(|steps| Some(*steps) != app.leaving.saved_steps)
}

/// `None` unless a lesson is under way.
fn work_at_lesson(app: &App) -> Option<LostAttempt> {
    let active = app.active.as_ref()?;
    let lesson = active.session.lesson();
    // The command that asks to leave is still running.
    let commands = active.commands().filter(|command| command.ending.is_some()).count();

    let is_begun = commands > 0 || lesson.current() > 0;
    (is_begun && !lesson.is_sandbox() && !lesson.is_finished())
        .then_some(LostAttempt { session: app.sessions_opened, commands })
}

fn describe(app: &App, unsaved: &Unsaved) -> String {
    let names = Vec::from_iter(unsaved.files.keys().cloned());
    let id = match (unsaved.steps, names.is_empty()) {
        (None, true) => None,
        (Some(_), true) => Some("leaving-actions"),
        (Some(_), false) => Some("leaving-actions-and-files"),
        (None, false) => Some("leaving-files"),
    };

    let mut sentences = Vec::from_iter(id.map(|id| computer::about(&app.locale, id, &names, "")));
    if unsaved.attempt.is_some() {
        sentences.push(app.locale.text("leaving-attempt"));
    }
    if unsaved.has_edits {
        sentences.push(app.locale.text("leaving-edits"));
    }
    if let Some(error) = app.save_error().filter(|_| unsaved.has_failed) {
        sentences.push(app.locale.with("leaving-failed", &[("error", error.into())]));
    }
    sentences.join(" ")
}

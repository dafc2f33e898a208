//! What the app asks before it does something that the user may not mean.

use podlab_scenario::LessonAction;
use podlab_scenario::draw::card::CardDraw;
use podlab_session::Session;

use super::leaving;
use crate::class::ClassLink;
use crate::command::dialog::{Confirm, Menu};
use crate::command::{Command, Departure};
use crate::guidance::assessment;
use crate::model::App;
use crate::screen_name::ScreenName;
use crate::state::lab::LabCommand;
use crate::state::time_command::TimeCommand;

/// At home it quits. As in a pager, it closes a text or a box in front of the view.
pub(super) fn leave_or_quit(app: &App) -> Command {
    let top = app.workspace.top().name();
    if matches!(top, ScreenName::Home | ScreenName::Roster) {
        return Command::Quit;
    }
    if top.is_overlay()
        || top.is_pager()
        || app.workspace.has_screen_over_view() && top != ScreenName::Challenge
    {
        return Command::Close;
    }

    // A teacher's home is the list of participants, and quitting would end far more.
    if app.class.as_ref().and_then(ClassLink::teacher).is_some() {
        return go_home(app);
    }

    let text = |id| app.locale.text(id);
    let quit = app.preferences.abilities.can_quit.then(|| (text("dashboard-quit"), Command::Quit));
    let rows =
        [(text("dashboard-go-home"), go_home(app)), (text("dashboard-stay"), Command::Handled)];
    Menu::new(text("dashboard-leave"), quit.into_iter().chain(rows).collect()).into()
}

/// An action while the past is viewed could be meant for either moment.
pub(super) fn where_to_act(app: &App, action: Command) -> Menu {
    let text = |id| app.locale.text(id);
    let in_present = vec![Command::Lab(LabCommand::ReturnToPresent), action.clone()];
    let there =
        vec![Command::Time(TimeCommand::Rewind), Command::Time(TimeCommand::Resume), action];
    let rows = vec![
        (text("past-in-present"), Command::Then(in_present)),
        (text("past-there"), Command::Then(there)),
        (text("past-cancel"), Command::Handled),
    ];
    Menu::new(text("past-title"), rows).with_question(text("past-question"))
}

pub(super) fn hand_in(app: &App) -> Command {
    let Some(lesson) = app.session().map(Session::lesson) else { return Command::Handled };
    let id = if lesson.goals().next().is_some() { "exam-hand-in" } else { "exam-hand-in-answers" };
    let question = assessment::with_what_is_open(&app.context(), lesson, id);
    Confirm::new(question, Command::Lesson(LessonAction::HandIn)).into()
}

/// Asks the question with this text id before the command is executed.
pub fn confirm(app: &App, question: &str, command: Command) -> Command {
    // One question is enough, and the other one offers to save.
    let departure = match command {
        Command::Quit => Some(Departure::Quit),
        Command::GoHome => Some(Departure::Home),
        Command::Restart => Some(Departure::Restart),
        _ => None,
    };
    if departure.is_some_and(|departure| leaving::would_ask(app, &departure)) {
        return command;
    }
    Confirm::new(app.locale.text(question), command).into()
}

pub(crate) fn confirm_quit(app: &App) -> Command {
    let question = if app.class.as_ref().and_then(ClassLink::teacher).is_some() {
        "class-confirm-quit"
    } else if app.lesson_list.is_saved() && app.save_error().is_none() {
        "confirm-quit"
    } else {
        "confirm-quit-briefly"
    };
    confirm(app, question, Command::Quit)
}

/// Goes home, and asks first if that would lose something.
pub fn go_home(app: &App) -> Command {
    match loss_on_leaving(app) {
        Some(question) => confirm(app, question, Command::GoHome),
        None => Command::GoHome,
    }
}

/// The text id of the question to ask, if leaving would lose something.
fn loss_on_leaving(app: &App) -> Option<&'static str> {
    let session = app.session()?;
    if app.has_unsaved_work() {
        return Some("confirm-unsaved");
    }
    let is_card = CardDraw::of(session.scenario()).is_some();
    if app.attempts.is_viewing || app.class.is_some() || is_card {
        return None;
    }

    let lesson = session.lesson();
    let is_under_way = if lesson.is_sandbox() {
        session.learner_actions().next().is_some() || session.files() != session.scenario().files()
    } else {
        !lesson.is_solved() && !lesson.is_finished()
    };

    if app.attempts.is_saved() {
        // A newcomer may have pressed the key by accident, and does not know yet that nothing is
        // lost.
        (is_under_way && app.lesson_list.is_first_attempt()).then_some("confirm-first-leave")
    } else {
        is_under_way.then_some("confirm-leave")
    }
}

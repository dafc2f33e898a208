//! What an action does on every screen that does not handle it itself.

use podlab_app::action::{Action, ClassCommand, TimeCommand, View};
use podlab_app::class::ClassLink;
use podlab_app::guidance::ending;
use podlab_app::guidance::shortcut::Travel;
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_scenario::draw::card::CardDraw;

use super::leaving::{self, Departure};
use super::ui::Ui;
use crate::screen::command::CommandLine;
use crate::screen::confirm::Confirm;
use crate::screen::help::Help;
use crate::screen::lab::FailureList;
use crate::screen::prompt::Prompt;
use crate::screen::ui_command::UiCommand;
use crate::screen::{languages, speeds};

pub(super) fn command(ui: &Ui, action: &Action) -> Option<UiCommand> {
    let context = ui.context(ui.stack.front().name());
    Some(match action {
        Action::Interrupt => UiCommand::Interrupt,
        Action::Undo => UiCommand::Travel(Travel::Undo(None)),
        Action::Redo => UiCommand::Travel(Travel::Redo),
        Action::Quit => quit(ui),
        Action::Dashboard(command) => UiCommand::Dashboard(command.clone()),
        Action::Back => back(ui)?,
        Action::View(view) => UiCommand::View(*view),
        Action::Termination => UiCommand::View(View::Termination),
        Action::Route => UiCommand::View(View::Route),
        Action::Help => UiCommand::Open(Box::new(Help::of(ui.stack.front().name()))),
        Action::Language => UiCommand::Open(Box::new(languages::menu(&ui.locale))),
        Action::Prompt => UiCommand::Open(Box::new(Prompt::new(""))),
        Action::Command => UiCommand::Open(Box::new(CommandLine::default())),
        Action::Fault if super::dashboard::is_shown(ui) => {
            UiCommand::Dashboard(podlab_app::dashboard::Command::Search)
        }
        Action::Fault => FailureList::open(None),
        Action::Why | Action::Cycle
            if matches!(
                context.front,
                ScreenName::Quota | ScreenName::Storage | ScreenName::Termination
            ) =>
        {
            UiCommand::ShowMessage(ui.locale.text("said-nothing-in-view"))
        }
        Action::Speeds => UiCommand::Open(Box::new(speeds::menu(&context, ui.session()?))),
        Action::NextLesson => UiCommand::open_next(ending::next_lesson(&context)?, context.locale),
        Action::Class(ClassCommand::Menu) => UiCommand::Class(ClassCommand::Menu),
        _ => UiCommand::Time(time_command(action)?),
    })
}

/// Asks the question with this text id before the command is executed.
pub(super) fn confirm(ui: &Ui, question: &str, command: UiCommand) -> UiCommand {
    // One question is enough, and the other one offers to save.
    let departure = match command {
        UiCommand::Quit => Some(Departure::Quit),
        UiCommand::Leave => Some(Departure::Home),
        UiCommand::Restart => Some(Departure::Restart),
        _ => None,
    };
    if departure.is_some_and(|departure| leaving::would_ask(ui, &departure)) {
        return command;
    }
    UiCommand::Open(Box::new(Confirm::new(ui.locale.text(question), command)))
}

pub(super) fn confirm_quit(ui: &Ui) -> UiCommand {
    let question = if ui.class.as_ref().and_then(ClassLink::teacher).is_some() {
        "class-confirm-quit"
    } else if ui.lesson_list.is_saved() && ui.save_error().is_none() {
        "confirm-quit"
    } else {
        "confirm-quit-briefly"
    };
    confirm(ui, question, UiCommand::Quit)
}

fn time_command(action: &Action) -> Option<TimeCommand> {
    Some(match action {
        Action::TogglePause => TimeCommand::TogglePause,
        Action::StepEvent => TimeCommand::StepEvent,
        Action::StepSecond => TimeCommand::StepSecond,
        Action::Faster => TimeCommand::Faster,
        Action::Slower => TimeCommand::Slower,
        Action::ScrubBack => TimeCommand::ScrubBack,
        Action::ScrubForward => TimeCommand::ScrubForward,
        Action::PreviousAction => TimeCommand::PreviousAction,
        Action::NextAction => TimeCommand::NextAction,
        Action::Rewind => TimeCommand::Rewind,
        Action::Bookmark => TimeCommand::Bookmark,
        Action::Fork => TimeCommand::Fork,
        _ => return None,
    })
}

/// `esc` never leaves the lesson, since people press it several times in a row.
fn back(ui: &Ui) -> Option<UiCommand> {
    let Some(session) = ui.session() else {
        return (ui.stack.screens().len() > 1).then_some(UiCommand::Close);
    };

    Some(if ui.stack.is_over_view() && !super::lab::is_at_programme(ui) {
        UiCommand::Close
    } else if session.is_in_the_past() && super::dashboard::is_shown(ui) {
        // From another tab, esc first leads to the cluster as it was at the viewed instant.
        match ui.stack.view() {
            View::Lesson => UiCommand::Lab(LabCommand::ReturnToPresent),
            _ => UiCommand::View(View::Lesson),
        }
    } else if session.is_in_the_past() {
        UiCommand::Time(TimeCommand::ReturnToPresent)
    } else if ui.stack.view() == View::Lesson && super::dashboard::is_shown(ui) {
        UiCommand::Handled
    } else if ui.stack.view() == View::Lesson {
        UiCommand::ShowMessage(ui.locale.text("said-leave"))
    } else {
        UiCommand::View(View::Lesson)
    })
}

fn quit(ui: &Ui) -> UiCommand {
    if matches!(ui.stack.front().name(), ScreenName::Home | ScreenName::Roster) {
        return UiCommand::Quit;
    }
    // As in a pager, `q` closes a text or a box in front of the view.
    if ui.stack.is_over_view() && !super::lab::is_at_programme(ui) {
        return UiCommand::Close;
    }

    leave(ui)
}

/// Goes home, and asks first if that would lose something.
pub(super) fn leave(ui: &Ui) -> UiCommand {
    match loss_on_leaving(ui) {
        Some(question) => confirm(ui, question, UiCommand::Leave),
        None => UiCommand::Leave,
    }
}

/// The text id of the question to ask, if leaving would lose something.
fn loss_on_leaving(ui: &Ui) -> Option<&'static str> {
    let session = ui.session()?;
    if ui.has_unsaved_work() {
        return Some("confirm-unsaved");
    }
    let is_card = CardDraw::of(session.scenario()).is_some();
    if ui.attempts.is_viewing || ui.class.is_some() || is_card {
        return None;
    }

    let lesson = session.lesson();
    let is_under_way = if lesson.is_sandbox() {
        session.learner_actions().next().is_some() || session.files() != session.scenario().files()
    } else {
        !lesson.is_solved() && !lesson.is_finished()
    };

    if ui.attempts.is_saved() {
        // A newcomer may have pressed the key by accident, and does not know yet that nothing is
        // lost.
        (is_under_way && ui.lesson_list.is_first_attempt()).then_some("confirm-first-leave")
    } else {
        is_under_way.then_some("confirm-leave")
    }
}

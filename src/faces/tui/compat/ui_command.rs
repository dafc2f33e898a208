//! The commands that screens return, as they were released.

use std::sync::Arc;

use podlab_app::action::{TimeCommand, View};
use podlab_app::compat::action::{Action, ClassCommand, released_class_command, to_released};
use podlab_app::state::reading::PageCommand;
use podlab_scenario::learning_path::LearningPath;
use podlab_scenario::{Language, LessonAction, Scenario};
use podlab_session::Fault;

use super::screen::{Opened, Screen};
use crate::screen::ui_command::{self as living, EditResult};
use crate::screen::why::WhyScreen;

/// What a screen asks the app to do.
pub enum UiCommand {
    /// Open a screen in front of this one.
    Open(Box<dyn Screen>),
    /// Close this screen.
    Close,
    /// Close this screen and send the typed text to the screen behind.
    CloseWithText(String),
    /// Send the text typed so far to the screen behind.
    SendText(String),
    View(View),
    /// Resume the unfinished attempt at a scenario, or else begin one.
    Play(Arc<Scenario>),
    Begin(Arc<Scenario>),
    /// Resume the unfinished attempt at the scenario of this name.
    Resume(String),
    /// Show this task of an exam.
    SelectTask(usize),
    /// Order the home screen by this path, or by track.
    SelectPath(Option<&'static LearningPath>),
    Class(ClassCommand),
    Restart,
    Leave,
    Quit,
    /// Run kubectl with these arguments in a terminal that is free.
    Kubectl(String),
    Shell(ShellCommand),
    /// Send bytes to the terminal of a running kubectl invocation.
    TypeAtTerminal(u64, Vec<u8>),
    /// Run a kubectl line after those before it.
    QueueKubectl(String),
    /// Add a command of the prompt itself to the console: line and output.
    AddLocalOutput(String, String),
    ClearConsole,
    /// Inject a fault, or repair one.
    InjectFault(Fault),
    Time(TimeCommand),
    Lesson(LessonAction),
    /// Move or choose something in a story of pages.
    Page(PageCommand),
    /// Send Ctrl-C to the running command.
    Interrupt,
    FinishEdit(EditResult),
    NextLanguage,
    SetLanguage(Language),
    ShowMessage(String),
    /// The action is handled: only the state of the screen has changed.
    Handled,
}

/// What the shell's pane asks for.
pub enum ShellCommand {
    /// Send these bytes to its terminal.
    Keys(Vec<u8>),
    /// Change to a terminal that is free, and handle the action there.
    InFreeTab(Action),
    /// Show the pane, and run a command in a terminal that is free.
    Run(String),
    /// Show the pane, and leave the shell that waits in it.
    Exit,
    NewTab,
    SelectTab(u8),
    ToggleWholeScreen,
    /// Give the action to the screen behind the pane.
    ForTask(Action),
}

impl UiCommand {
    /// A command that no release had tells the caller only that the action was handled.
    pub(super) fn of(command: living::UiCommand) -> Self {
        use living::UiCommand as Living;

        match command {
            Living::Open(screen) => Self::Open(Box::new(Opened(screen))),
            Living::Why(subject) => Self::of(Living::Open(Box::new(WhyScreen::about(subject)))),
            Living::Class(command) => {
                released_class_command(&command).map_or(Self::Handled, Self::Class)
            }
            Living::Shell(command) => ShellCommand::of(command).map_or(Self::Handled, Self::Shell),
            Living::Close => Self::Close,
            Living::CloseWithText(value) => Self::CloseWithText(value),
            Living::SendText(value) => Self::SendText(value),
            Living::View(value) => Self::View(value),
            Living::Play(value) => Self::Play(value),
            Living::Begin(value) => Self::Begin(value),
            Living::Resume(value) => Self::Resume(value),
            Living::SelectTask(value) => Self::SelectTask(value),
            Living::SelectPath(value) => Self::SelectPath(value),
            Living::Restart => Self::Restart,
            Living::Leave => Self::Leave,
            Living::Quit => Self::Quit,
            Living::Kubectl(value) => Self::Kubectl(value),
            Living::TypeAtTerminal(number, bytes) => Self::TypeAtTerminal(number, bytes),
            Living::InjectFault(value) => Self::InjectFault(value),
            Living::Time(value) => Self::Time(value),
            Living::Lesson(value) => Self::Lesson(value),
            Living::Page(value) => Self::Page(value),
            Living::Interrupt => Self::Interrupt,
            Living::FinishEdit(value) => Self::FinishEdit(value),
            Living::NextLanguage => Self::NextLanguage,
            Living::SetLanguage(value) => Self::SetLanguage(value),
            Living::ShowMessage(value) => Self::ShowMessage(value),
            _ => Self::Handled,
        }
    }

    pub(super) fn of_all(commands: Vec<living::UiCommand>) -> Vec<Self> {
        commands.into_iter().map(Self::of).collect()
    }
}

impl ShellCommand {
    fn of(command: living::ShellCommand) -> Option<Self> {
        use living::ShellCommand as Living;

        Some(match command {
            Living::InFreeTab(action) => Self::InFreeTab(to_released(&action)?),
            Living::ForTask(action) => Self::ForTask(to_released(&action)?),
            Living::Keys(value) => Self::Keys(value),
            Living::Run(value) => Self::Run(value),
            Living::Exit => Self::Exit,
            Living::NewTab => Self::NewTab,
            Living::SelectTab(value) => Self::SelectTab(value),
            Living::ToggleWholeScreen => Self::ToggleWholeScreen,
            Living::Search => return None,
        })
    }
}

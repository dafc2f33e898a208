//! What screens ask the app to do. Screens never change anything themselves: [`App`](crate::App)
//! does.

use std::sync::Arc;

pub(crate) use podlab_app::action::TimeCommand;
use podlab_app::action::{Action, ClassCommand, View};
use podlab_app::guidance::ending::{NextLesson, Sequel};
use podlab_app::guidance::shortcut::Travel;
use podlab_app::lab::state::LabCommand;
use podlab_app::locale::Locale;
use podlab_app::state::reading::PageCommand;
use podlab_explain::diagnosis::Subject;
use podlab_scenario::learning_path::LearningPath;
use podlab_scenario::{Language, LessonAction, Scenario};
use podlab_session::{Fault, Session};

use super::Screen;
use super::class::seat_menu;
use crate::app::leaving::Departure;

/// What a screen asks the app to do.
pub enum UiCommand {
    /// Open a screen in front of this one.
    Open(Box<dyn Screen>),
    /// Open the answer of *why*, or first say that it costs a hint.
    Why(Subject),
    /// Close this screen.
    Close,
    /// Close all that has taken the place of the story, and show the picture beside that.
    ReturnToStory,
    /// Close this screen and send the typed text to the screen behind.
    CloseWithText(String),
    /// Send the text typed so far to the screen behind.
    SendText(String),
    View(View),
    /// Resume the unfinished attempt at a scenario, or else begin one.
    Play(Arc<Scenario>),
    Begin(Arc<Scenario>),
    /// Begin an exam whose start screen has been accepted.
    StartExam(Arc<Scenario>),
    /// Resume the unfinished attempt at the scenario of this name.
    Resume(String),
    /// Show this task of an exam.
    SelectTask(usize),
    /// Order the home screen by this path, or by track.
    SelectPath(Option<&'static LearningPath>),
    Class(ClassCommand),
    Restart,
    /// Replace the run of an experiment with this one of its saved file.
    RunSavedFile(Box<Session>),
    Leave,
    Quit,
    /// Quit after a question, even if nothing would be lost.
    ConfirmQuit,
    /// Save the user's work, then depart.
    SaveAndLeave(Departure),
    /// Depart although work is lost.
    LeaveUnsaved(Departure),
    /// Run kubectl with these arguments in a terminal that is free.
    Kubectl(String),
    Shell(ShellCommand),
    /// Inject a fault, or repair one.
    InjectFault(Fault),
    Lab(LabCommand),
    Dashboard(podlab_app::dashboard::Command),
    /// Give an action to the lesson or the dashboard, as an entry of a menu does.
    Action(Action),
    /// Go from the open session to the scenario of this name.
    Visit(String),
    Time(TimeCommand),
    /// Undo or redo.
    Travel(Travel),
    Lesson(LessonAction),
    /// Take a choice that the summary of a finished lesson offers.
    Summary(podlab_app::guidance::summary::Choice),
    /// Move or choose something in a story of pages.
    Page(PageCommand),
    /// Answer the question before a download or a save with the option of this index.
    Consent(usize),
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
    /// Ask for a text to find in the last output.
    Search,
    /// Give the action to the screen behind the pane.
    ForTask(Action),
}

pub struct EditResult {
    pub file: String,
    /// `None` when the edit was cancelled.
    pub text: Option<String>,
}

impl UiCommand {
    /// The command that opens the lesson after a finished one.
    pub(crate) fn open_next(next: NextLesson<'_>, locale: &Locale) -> Self {
        match next.sequel {
            Sequel::Lesson(scenario) => Self::Play(scenario),
            Sequel::Generated(name) => Self::Resume(name),
            Sequel::OfClass(lesson) => seat_menu::open(lesson, locale),
        }
    }
}

//! Everything that a user can ask of the app. A key, a click, a word in the shell, a line of the
//! plain mode and a button of the web app all become a [`Command`].
//!
//! | module | its job |
//! |---|---|
//! | [`entries`] | the table: each command with its keys, its word and its description |
//! | [`table`] | the shape of an entry |
//! | [`chord`] | a key with its modifiers, and its name |
//! | [`dialog`] | menus and questions, whose answers are commands |
//! | [`choice`] [`class`] | the small choices that a command carries; the commands of a class |

pub mod choice;
pub mod chord;
pub mod class;
pub mod dialog;
pub mod entries;
pub mod table;

use std::sync::Arc;

use podlab_explain::diagnosis::Subject;
use podlab_lab::file_fix::FileFix;
use podlab_model::ObjectKey;
use podlab_scenario::{Language, LessonAction, Scenario};
use podlab_session::undo::Reach;
use podlab_session::{Fault, Session};

use crate::key::KeyEvent;
use crate::screen_name::Focus;
use crate::shared::Shared;
use crate::state::lab::LabCommand;
use crate::state::reading::PageCommand;
use crate::state::time_command::TimeCommand;
use crate::tab::Tab;
use crate::topology_item::TopologyItem;
use crate::view_name::View;
use choice::{Addition, HomeChoice, SummaryChoice};
use class::ClassCommand;
use dialog::{Confirm, Menu};

/// The screen in front sees a command first, and may turn it into others: in a table, [`Enter`]
/// becomes a description of the selected row.
///
/// [`Enter`]: Self::Enter
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    // Within a screen.
    Up,
    Down,
    Left,
    Right,
    PageUp,
    PageDown,
    Top,
    Bottom,
    WheelUp,
    WheelDown,
    /// Show a text from this line on. Only the front end knows its lines.
    ScrollTo(usize),
    /// Put the cursor on the row with this index.
    Select(usize),
    /// Open or confirm what has the cursor.
    Enter,
    /// Go to the next page, layer, member or container.
    Cycle,
    Filter,
    FindNext,
    Sort,
    SortReverse,
    Wide,
    Follow,
    Wrap,
    AllNamespaces,
    /// Add the selected seat to those that orders go to.
    Mark,
    /// Text for a field, or else for the shell.
    Key(KeyEvent),
    Paste(String),
    /// A screen has dealt with a command itself.
    Handled,

    // At home.
    Choose(HomeChoice),
    OpenLab,
    ListExperiments,
    Sandbox,
    NewSandbox,
    Review,
    SkipToTask,
    StartOver,
    /// Show the tab with this index.
    SelectPath(usize),
    /// Choose the learning path of this name, or none.
    SetPath(Option<&'static str>),

    // The workspace.
    /// What esc does: close what is in front, or else return from the past, or else move the focus.
    Back,
    Close,
    /// Close what lies over the screen at this depth.
    CloseAbove(usize),
    /// Close all that has taken the place of the story.
    ReturnToStory,
    Focus(Focus),
    NextTab,
    ShowTab(Tab),
    View(View),
    KeySheet,
    Help,
    /// Open the menu of failures, commands, views and terms.
    Menu,
    /// The same with these words in its search.
    Search(String),
    /// The same for breaking something, which an exam does not allow.
    Fault,
    /// The same with the failures of this object first, or of none.
    MenuAround(Option<TopologyItem>),
    PickTarget(Targets),
    Choices(Box<Menu>),
    Confirm(Box<Confirm>),
    OpenFilter(String),
    /// Give the text of a field to the screen behind it.
    SendText(String),
    CloseWithText(String),
    /// Give a text to the screen at this depth, as if it came from its search field.
    SetText(usize, String),
    Namespace,
    OpenRack(usize),
    OpenServer(usize),
    Reference,
    /// Show the entry of the reference with this name, or else its index.
    OpenReference(Option<&'static str>),
    Resize(Resize),
    ShowMessage(String),

    // For one screen in particular.
    At(usize, Box<Self>),
    ToFront(Box<Self>),
    ToBehind(Box<Self>),
    /// Each in turn, until one is refused.
    Then(Vec<Self>),

    // The guide.
    /// What enter does on an empty line.
    Continue,
    /// The option, section or offer at this place, from 0.
    Answer(usize),
    Hint,
    /// Shows the solution of a timeline's goal, and runs it if it is shown already.
    Solution,
    NextLesson,
    Flag,
    HandIn,
    SelectTask(usize),
    /// Log in to the host of the task, or first leave another host.
    GoToHost,
    /// Scroll the guide by a page while the shell has the focus.
    ScrollGuide {
        is_up: bool,
    },
    Lesson(LessonAction),
    /// The same, unless the correction of a wrong guess has to be read first.
    LeaveStep(LessonAction),
    Summary(SummaryChoice),
    Page(PageCommand),

    // The selected object.
    SelectItem(TopologyItem),
    SelectObject(ObjectKey),
    ClearSelection,
    /// List what can be done with it.
    ItemMenu,
    OpenInspector,
    /// The page at this place in the bar of the inspector.
    ShowPage(usize),
    Why,
    Explain(Subject),
    Describe,
    Yaml,
    Logs,
    PreviousLogs,
    Edit,
    Delete,
    Shell,
    OwnerTree,
    Decision,
    Processes,
    Termination,
    Route,
    /// One of the commands above, for this object.
    OnObject(ObjectKey, Box<Self>),

    // Breaking and repairing.
    /// The action of the selected object that has this number.
    Numbered(usize),
    Scale {
        is_up: bool,
    },
    /// A failure by its name, on its likeliest target.
    Inject(String),
    InjectFault(Fault),
    Add(Addition),
    Repair,
    /// Apply the best tested fix, and inject the same failure again.
    Fix,
    /// The same with the fix at this place, from 0, and optionally another value.
    Protect {
        index: usize,
        value: Option<u32>,
    },
    RunAgain,
    /// Test every workload against the everyday failures.
    Survive,
    /// Show the tested change of the user's manifests, and ask whether to make it.
    FixFile,
    ApplyFileFix(Shared<FileFix>),
    /// Switch an assumed call off, or on again.
    SwitchCall {
        caller: String,
        service: String,
    },
    /// Replace the run with one of this scenario, whose calls have been switched.
    RunWithCalls {
        scenario: Shared<Scenario>,
        message: String,
    },
    Lab(LabCommand),

    // Time.
    Time(TimeCommand),
    Speeds,
    /// Without a reach it asks for one, unless that is evident.
    Undo(Option<Reach>),
    Redo,
    PreviousEvent,
    NextEvent,
    /// Look at the cluster as it was when the history row with this index began.
    ShowRow(usize),
    ToggleFasterWaits,

    // The shell.
    Interrupt,
    NewTerminal,
    NextTerminal,
    SelectTerminal(u8),
    WholeScreen,
    SearchOutput,
    /// Put the beginning of a command at a prompt that is free.
    TypeInShell(String),
    RunInShell(String),
    /// Run kubectl with these arguments.
    Kubectl(String),
    /// Put a command of the story at the prompt of `node`, or else of the workstation.
    OfferLine {
        line: String,
        node: Option<String>,
        /// Whether it runs at once, and not when it is offered again.
        runs: bool,
    },
    /// Copy text that belongs in a file, and paste it if an editor is open.
    CopyFile(String),
    ExitShell,
    /// Start the user's own shell, where the real kubectl reaches this cluster.
    OwnShell,
    Serve,

    // Files.
    SaveWork,
    /// Save the last failure as an experiment, or else the edited experiment.
    SaveRun,
    SaveReport,
    EditExperiment,
    RestoreEdits,
    /// Run the edited copy of the experiment, whatever has failed since.
    RunExperiment,
    /// Hand a file to the user's own editor.
    EditOutside {
        file: String,
        text: String,
    },
    FinishEdit(EditResult),
    /// Answer the question before a download or a save with the option of this index.
    Consent(usize),
    /// Replace the run of an experiment with this one of its saved file.
    RunSavedFile(Shared<Session>),

    // Sessions.
    /// Resume the unfinished attempt at a scenario, or else begin one.
    Play(Shared<Scenario>),
    Begin(Shared<Scenario>),
    /// Begin an exam whose start screen has been accepted.
    StartExam(Shared<Scenario>),
    /// Resume the unfinished attempt at the scenario of this name.
    Resume(String),
    /// Play the scenario of this name.
    Visit(String),
    /// Open the lesson about the last failure.
    OpenLesson,
    Restart,
    GoHome,
    Quit,
    AskToLeave,
    /// Quit after a question, even if nothing would be lost.
    ConfirmQuit,
    SaveAndLeave(Departure),
    LeaveUnsaved(Departure),
    Language,
    NextLanguage,
    SetLanguage(Language),
    Class(ClassCommand),
}

/// A change of the panes in a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resize {
    /// Enlarge the story, then the picture, and then let the step share the room again.
    Enlarge,
    StoryBy {
        columns: i16,
    },
    ShellBy {
        rows: i16,
    },
}

/// A way to end the open session, or to replace a stored attempt.
#[derive(Clone, Debug, PartialEq)]
pub enum Departure {
    Quit,
    Home,
    Restart,
    Play(Shared<Scenario>),
    Begin(Shared<Scenario>),
    Resume(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct EditResult {
    pub file: String,
    /// `None` when the edit was cancelled.
    pub text: Option<String>,
}

/// The targets of a single fault, among which the user has to pick one.
#[derive(Clone, Debug, PartialEq)]
pub struct Targets {
    pub caption: &'static str,
    /// What the user has searched for.
    pub words: String,
    /// The selected object, which comes first.
    pub selected: Option<String>,
}

impl Command {
    #[must_use]
    pub fn play(scenario: Arc<Scenario>) -> Self {
        Self::Play(Shared(scenario))
    }

    #[must_use]
    pub fn begin(scenario: Arc<Scenario>) -> Self {
        Self::Begin(Shared(scenario))
    }

    /// This command for the screen at a depth, whichever has the keys.
    #[must_use]
    pub fn at(self, depth: usize) -> Self {
        Self::At(depth, Box::new(self))
    }

    /// Whether it moves a cursor or scrolls.
    #[must_use]
    pub fn is_move(&self) -> bool {
        matches!(
            self,
            Self::Up
                | Self::Down
                | Self::Left
                | Self::Right
                | Self::PageUp
                | Self::PageDown
                | Self::Top
                | Self::Bottom
                | Self::WheelUp
                | Self::WheelDown
        )
    }

    /// Whether it is about the object that is selected, or that has the cursor.
    #[must_use]
    pub fn is_for_object(&self) -> bool {
        matches!(
            self,
            Self::Why
                | Self::Describe
                | Self::Yaml
                | Self::Logs
                | Self::PreviousLogs
                | Self::Edit
                | Self::Delete
                | Self::Shell
                | Self::OwnerTree
                | Self::Decision
                | Self::Processes
                | Self::Termination
                | Self::Route
        )
    }

    /// Whether it breaks or repairs something, without a line in the shell.
    #[must_use]
    pub fn changes_cluster(&self) -> bool {
        matches!(
            self,
            Self::Numbered(_)
                | Self::Scale { .. }
                | Self::Inject(_)
                | Self::InjectFault(_)
                | Self::Add(_)
                | Self::Repair
                | Self::Fix
                | Self::Protect { .. }
                | Self::RunAgain
                | Self::Lab(
                    LabCommand::Break(_) | LabCommand::Repair(_) | LabCommand::ApplyProtection
                )
        )
    }

    /// The arrow key that a step of the wheel stands for; any other command is unchanged.
    #[must_use]
    pub fn wheel_as_arrow(&self) -> &Self {
        match self {
            Self::WheelUp => &Self::Up,
            Self::WheelDown => &Self::Down,
            other => other,
        }
    }
}

impl From<Menu> for Command {
    fn from(menu: Menu) -> Self {
        Self::Choices(Box::new(menu))
    }
}

impl From<Confirm> for Command {
    fn from(confirm: Confirm) -> Self {
        Self::Confirm(Box::new(confirm))
    }
}

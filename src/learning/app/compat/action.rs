//! The actions and the commands of a class, as they were released.

use podlab_classroom::protocol::{Order, SeatId};

use crate::action::{self as living, Half, View};
use crate::key::{KeyCode, KeyEvent, KeyModifiers};
use crate::screen_name::ScreenName;
use crate::topology_item::TopologyItem;

/// The meaning of a key or a click. The front screen decides what follows from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Up,
    Down,
    Left,
    Right,
    PageUp,
    PageDown,
    Top,
    Bottom,
    /// The last move was the first letter of a command.
    UndoMove,
    /// Open, confirm or continue.
    Enter,
    /// Close the front screen.
    Back,
    /// Move the focus to the next pane.
    NextPane,
    /// List the keys of the screen.
    Help,
    Quit,
    Interrupt,
    TogglePause,
    /// Run until the next change of an object.
    StepEvent,
    /// Run for one second.
    StepSecond,
    Faster,
    Slower,
    /// View an earlier instant.
    ScrubBack,
    /// View a later instant.
    ScrubForward,
    /// View the instant before the previous action of the learner.
    PreviousAction,
    /// View the instant before the next action of the learner.
    NextAction,
    /// Go back to the viewed instant and drop what came after it.
    Rewind,
    Bookmark,
    /// Continue a copy of the session from the viewed instant.
    Fork,
    /// Continue the other copy.
    SwapBranches,
    /// Drop the other copy.
    DropBranch,
    View(View),
    /// Open the shell's pane.
    Prompt,
    /// Close that pane, also while a program has the key esc.
    LeaveShell,
    /// Open another terminal.
    NewTab,
    NextTab,
    /// Give the shell the whole screen, or take it back.
    WholeScreen,
    /// The mouse wheel, on screens where it does not do what up and down do.
    WheelUp,
    WheelDown,
    /// Open the command line for the name of a kind or view.
    Command,
    /// Filter a list, or search a text.
    Filter,
    /// Go to the next match.
    FindNext,
    Fault,
    /// Start the user's shell, where the real kubectl reaches this cluster.
    OwnShell,
    /// Start the embedded API server.
    Serve,
    Why,
    Describe,
    /// `kubectl get -o yaml`.
    Yaml,
    Logs,
    /// `kubectl logs --previous`.
    PreviousLogs,
    Edit,
    Delete,
    Shell,
    /// Switch between all namespaces and that of the context.
    AllNamespaces,
    Namespace,
    /// Show owners and dependents.
    OwnerTree,
    /// Show the decision of the scheduler.
    Decision,
    /// Show the processes, signals and files of a Pod.
    Inspect,
    /// Show the termination of a Pod.
    Termination,
    /// The path of one request through the network.
    Route,
    Sort,
    SortReverse,
    /// Show all columns of `-o wide`; on other screens: show more, or clear.
    Wide,
    /// Keep the end of a text in view.
    Follow,
    /// Wrap long lines, or cut them.
    Wrap,
    /// Show the next attempt, member, client or container.
    Cycle,
    Hint,
    Language,
    /// Open a cluster without a lesson.
    Sandbox,
    NewSandbox,
    /// Begin the selected lesson anew.
    StartOver,
    /// End an exam.
    HandIn,
    /// Mark the chosen task of an exam, to come back to it.
    Flag,
    /// Answer the chosen question of an exam with this option.
    Answer(usize),
    /// Add the selected seat to those that orders go to.
    Mark,
    Class(ClassCommand),
    /// Save the edited text.
    Save,
    Complete,
    /// Any other key, for screens that take text.
    Key(KeyEvent),
    /// Pasted text.
    Paste(String),
    /// Put the cursor on the entry of a list with this index.
    Select(usize),
    SelectItem(TopologyItem),
    /// Show the tab of home with this index.
    SelectPath(usize),
    Focus(Half),
    /// List what can be done with the selected item.
    Menu,
    /// List the speeds of time.
    Speeds,
    /// Open the lesson that follows a solved one.
    NextLesson,
    #[deprecated(note = "give `Event::Click` to the app, which finds what it has hit")]
    Click {
        column: u16,
        row: u16,
    },
}

/// A command of a seat or of the teacher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClassCommand {
    Menu,
    /// Drop what was tried on the copy of a followed session.
    FollowAgain,
    ToggleHand,
    Claim,
    Watch(SeatId),
    Mark(SeatId),
    /// For the open seat, or else the marked ones, or else all.
    Order(Order),
    TogglePause,
    WriteMessage,
    ChooseFault,
    ChooseLesson,
    ToggleSharing,
    End,
    /// Of a seat at its own pace: go to this lesson of the programme.
    OpenLesson(usize),
    TogglePace,
    /// Let the seats read the answers of the exam with this name.
    Release(String),
}

shared_variants! {
    Action, shared_to_living, shared_to_released:
    Up Down Left Right PageUp PageDown Top Bottom UndoMove Enter Back NextPane Help Quit Interrupt
    TogglePause StepEvent StepSecond Faster Slower ScrubBack ScrubForward PreviousAction
    NextAction Rewind Bookmark Fork SwapBranches DropBranch View(value) Prompt LeaveShell NewTab
    NextTab WholeScreen WheelUp WheelDown Command Filter FindNext Fault OwnShell Serve Why
    Describe Yaml Logs PreviousLogs Edit Delete Shell AllNamespaces Namespace OwnerTree Decision
    Inspect Termination Route Sort SortReverse Wide Follow Wrap Cycle Hint Language Sandbox
    NewSandbox StartOver HandIn Flag Answer(value) Mark Save Complete Key(value) Paste(value)
    Select(value) SelectItem(value) SelectPath(value) Focus(value) Menu Speeds NextLesson
}

shared_variants! {
    ClassCommand, class_to_living, class_to_released:
    Menu FollowAgain ToggleHand Claim Watch(value) Mark(value) Order(value) TogglePause
    WriteMessage ChooseFault ChooseLesson ToggleSharing End OpenLesson(value) TogglePace
    Release(value)
}

/// The actions of home that the released keymap gives as their letters.
const LETTERS_OF_HOME: [(char, living::Action); 2] =
    [('r', living::Action::Review), ('t', living::Action::SkipToTask)];

fn letter(letter: char) -> Action {
    Action::Key(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::NONE))
}

/// Returns `None` for the deprecated click, which no screen handles.
#[must_use]
pub fn to_living(action: &Action) -> Option<living::Action> {
    match action {
        Action::Class(command) => class_to_living(command).map(living::Action::Class),
        _ => shared_to_living(action),
    }
}

/// Like [`to_living`], for an action that is given to this screen.
#[must_use]
pub fn to_living_on(screen: ScreenName, action: &Action) -> Option<living::Action> {
    match LETTERS_OF_HOME.into_iter().find(|(key, _)| letter(*key) == *action) {
        Some((_, meant)) if screen == ScreenName::Home => Some(meant),
        _ => to_living(action),
    }
}

/// Returns `None` for an action that no release had.
#[must_use]
pub fn to_released(action: &living::Action) -> Option<Action> {
    if let Some((key, _)) = LETTERS_OF_HOME.iter().find(|(_, meant)| meant == action) {
        return Some(letter(*key));
    }
    match action {
        living::Action::Class(command) => class_to_released(command).map(Action::Class),
        living::Action::Reference => Some(Action::Filter),
        _ => shared_to_released(action),
    }
}

/// Returns `None` for a command that no release had.
#[must_use]
pub fn released_class_command(command: &living::ClassCommand) -> Option<ClassCommand> {
    class_to_released(command)
}

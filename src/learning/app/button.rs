//! What a web page can ask of the app.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::screen_name::Focus;
pub use crate::state::preferences::{CellSize, PageSizes};
use crate::state::time_command::TimeCommand;
pub use crate::state::tour::Deed;
pub use crate::tab::Tab;
use crate::text::is_default;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "do", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[schemars(rename = "Command")]
pub enum WebCommand {
    // At home.
    /// Goes on with a lesson or an exam, or begins it.
    Play {
        name: String,
    },
    StartOver {
        name: String,
    },
    /// Opens a card of the review, or the task that takes the place of a lesson.
    Card {
        name: String,
    },
    Search {
        words: String,
    },
    /// Orders the lessons by the learning path with this index. 0 is the course.
    Path {
        index: usize,
    },
    Tour {
        deed: Deed,
    },
    Language {
        tag: String,
    },

    // In the story, or in what takes its place.
    /// Does what enter does at an empty prompt.
    GoOn,
    NextLesson,
    /// Chooses the option of a question, or unfolds the section of an answer, at this place.
    Answer {
        place: usize,
    },
    /// Chooses the fix or the offer at this place in the view in front.
    Pick {
        place: usize,
    },
    /// Follows the link with this index in an answer of *why*.
    Follow {
        index: usize,
    },
    /// Runs a command of the story: on `node`, or else on the workstation.
    Run {
        line: String,
        node: Option<String>,
    },
    /// Pastes a text into the editor, if one is open.
    Paste {
        text: String,
    },
    /// Does what a key that the story names does, such as `? x`.
    NamedKey {
        name: String,
    },
    /// Opens an entry of the reference, or without a name its index.
    Reference {
        name: Option<String>,
    },
    SearchReference {
        words: String,
    },
    BackToStory,
    /// Gives a key to what is in the place of the story.
    ToStory {
        key: Key,
    },
    /// Clicks a row in the lab's menu of failures.
    LabRow(ClickedRow),
    /// Chooses an entry of the history, a failure of a challenge, or a moment of a result.
    LabEntry {
        index: usize,
    },
    /// Chooses a task of an exam.
    Task {
        index: usize,
    },
    /// Runs, copies or unfolds a part of a story in pages.
    Part {
        index: usize,
    },
    Check,
    Skip,
    Turn {
        page: usize,
    },

    // In the picture, and in the views that take its place.
    Tab {
        tab: Tab,
    },
    View {
        word: String,
    },
    /// Chooses the card with this key. Choosing it again lets it go.
    Choose {
        key: String,
    },
    /// Carries out the action with this number on the chosen object.
    Act {
        number: usize,
    },
    Scale {
        is_up: bool,
    },
    Repair,
    /// Applies the best tested fix, and injects the same failure again.
    Fix,
    ToggleFasterWaits,
    Click {
        column: u16,
        row: u16,
    },
    Wheel {
        is_up: bool,
    },

    // In the editor.
    Editor {
        action: EditorAction,
    },

    // On the teacher's page.
    /// Chooses the item of the teacher's menu that has this text id.
    Teach {
        item: String,
    },
    SendLesson {
        index: usize,
    },
    Watch {
        seat: usize,
    },
    Mark {
        seats: Vec<usize>,
        is_marked: bool,
    },

    // Around them.
    /// Does what a key of the key sheet does.
    Press {
        key: Key,
    },
    /// Gives a key to the screen in front.
    ToFront {
        key: Key,
    },
    /// Does what the key with this name does, among those that are offered now.
    Offered {
        name: String,
    },
    /// Chooses a row of the view in front, and with `opens` presses enter on it.
    Row {
        index: usize,
        opens: bool,
    },
    DialogRow(ClickedRow),
    /// Replaces the text by which the screen in front filters its rows.
    Filter {
        text: String,
    },
    /// Views the instant that lies so long after the learner's arrival.
    LookAt {
        millis: u64,
    },
    Present,
    /// In thousandths of real time.
    Speed {
        speed: u64,
    },
    ShellTab {
        number: u8,
    },
    Resize(PageSizes),
    Dismiss,
}

/// A row as the page showed it. Its list may be filtered or reordered while the click is on its
/// way, and the index alone would then choose another row, such as another failure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ClickedRow {
    pub index: usize,
    pub label: String,
    pub detail: String,
    /// Whether the click also presses enter on the row.
    pub opens: bool,
}

/// A text comes with its file, since the editor may have opened another one meanwhile.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum EditorAction {
    /// Without a file, it opens the experiment, or else the likeliest file.
    Open {
        file: Option<String>,
    },
    /// Looks for mistakes in a text that is not saved yet.
    Check {
        file: String,
        text: String,
    },
    Save {
        file: String,
        text: String,
    },
    /// Saves the text, and then runs the experiment or applies the manifests.
    Run {
        file: String,
        text: String,
    },
    Close,
}

/// The actions that have a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Key {
    Up,
    Down,
    Left,
    Right,
    Enter,
    Cycle,
    Back,
    Hint,
    Solution,
    Why,
    Fault,
    Undo,
    Redo,
    Survive,
    RunAgain,
    SaveRun,
    SaveReport,
    FixFile,
    Lesson,
    Describe,
    Logs,
    Menu,
    Flag,
    HandIn,
    Pause,
    Rewind,
    Fork,
    SwapBranches,
    DropBranch,
    Shell,
    NewShell,
    LargeShell,
    Keys,
    Hand,
    ClassMenu,
}

impl Key {
    pub fn action(self) -> Command {
        match self {
            Self::Up => Command::Up,
            Self::Down => Command::Down,
            Self::Left => Command::Left,
            Self::Right => Command::Right,
            Self::Enter => Command::Enter,
            Self::Cycle => Command::Cycle,
            Self::Back => Command::Back,
            Self::Hint => Command::Hint,
            Self::Solution => Command::Solution,
            Self::Why => Command::Why,
            Self::Fault => Command::Fault,
            Self::Undo => Command::Undo(None),
            Self::Redo => Command::Redo,
            Self::Survive => Command::Survive,
            Self::RunAgain => Command::RunAgain,
            Self::SaveRun => Command::SaveRun,
            Self::SaveReport => Command::SaveReport,
            Self::FixFile => Command::FixFile,
            Self::Lesson => Command::OpenLesson,
            Self::Describe => Command::Describe,
            Self::Logs => Command::Logs,
            Self::Menu => Command::ItemMenu,
            Self::Flag => Command::Flag,
            Self::HandIn => Command::HandIn,
            Self::Pause => Command::Time(TimeCommand::TogglePause),
            Self::Rewind => Command::Time(TimeCommand::Rewind),
            Self::Fork => Command::Time(TimeCommand::Fork),
            Self::SwapBranches => Command::Time(TimeCommand::SwapBranches),
            Self::DropBranch => Command::Time(TimeCommand::DropBranch),
            Self::Shell => Command::Focus(Focus::Shell),
            Self::NewShell => Command::NewTerminal,
            Self::LargeShell => Command::WholeScreen,
            Self::Keys => Command::KeySheet,
            Self::Hand => Command::Class(ClassCommand::ToggleHand),
            Self::ClassMenu => Command::Class(ClassCommand::Menu),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Button {
    pub label: String,
    /// The keys that do the same, such as `? h`.
    #[serde(skip_serializing_if = "is_default")]
    pub keys: Option<String>,
    /// Whether it is the way on, or among tabs the one that is shown.
    #[serde(skip_serializing_if = "is_default")]
    pub is_main: bool,
    pub command: WebCommand,
}

impl Button {
    pub fn new(label: impl Into<String>, command: WebCommand) -> Self {
        Self { label: label.into(), keys: None, is_main: false, command }
    }

    pub fn with_keys(self, keys: impl Into<String>) -> Self {
        Self { keys: Some(keys.into()), ..self }
    }

    pub fn main_if(self, is_main: bool) -> Self {
        Self { is_main, ..self }
    }
}

//! The messages between the page and the module.

use serde::{Deserialize, Serialize};

use podlab_tui::plain::Block;

#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum Request {
    /// The stored `progress.json`, and the browser's language for a learner who has chosen none.
    Start {
        progress: Option<String>,
        language: String,
    },
    /// Answer with frames for a terminal of this size.
    TerminalView {
        columns: u16,
        rows: u16,
    },
    /// Answer with blocks of the plain mode, from the beginning of the story.
    TextView,
    /// Opens a built-in lesson; with `at`, such as `30s`, paused at that instant.
    Open {
        name: String,
        at: Option<String>,
    },
    OpenFile {
        file: String,
        text: String,
    },
    /// Replays an attempt; with `rewind_seconds`, only until that long before its end.
    Resume {
        attempt: String,
        rewind_seconds: Option<u64>,
    },
    MergeProgress {
        file: String,
        text: String,
    },
    /// Wall time has passed.
    Tick {
        micros: u64,
    },
    /// What the terminal sends for keys.
    Keys {
        data: String,
    },
    Paste {
        text: String,
    },
    Click {
        column: u16,
        row: u16,
    },
    Scroll {
        up: bool,
    },
    /// A line of the plain mode.
    Line {
        text: String,
    },
    /// The editor of the text view was closed; without a text, cancelled.
    Edited {
        text: Option<String>,
    },
    /// Runs a solution of a lesson, to compare its history with that of the native program.
    History {
        name: String,
        solution: usize,
    },
}

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Response {
    /// Why the request was refused.
    pub(crate) error: Option<String>,
    /// What changes the previous frame into the present one.
    pub(crate) ansi: String,
    pub(crate) blocks: Vec<Block>,
    /// Whether the page has to send ticks.
    pub(crate) is_running: bool,
    pub(crate) replay_percent: Option<u64>,
    /// The name of the open scenario.
    pub(crate) lesson: Option<String>,
    pub(crate) language: &'static str,
    /// The text in the open editor.
    pub(crate) editor: Option<String>,
    /// Whether closing the tab would lose something that the attempt does not hold.
    pub(crate) has_unsaved_work: bool,
    /// To be stored; only when it has changed.
    pub(crate) attempt: Option<String>,
    /// To be stored; only when it has changed.
    pub(crate) progress: Option<String>,
    pub(crate) history: Vec<String>,
}

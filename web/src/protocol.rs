//! The messages between the page and the module.

use std::collections::BTreeMap;

use podlab_app::button::WebCommand;
use podlab_app::target::Gesture;
use podlab_classroom::connection::{Call, Reply};
use podlab_page::Changes;
use podlab_tui::event::MouseAction;
use serde::{Deserialize, Serialize};

#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum Request {
    /// The stored `progress.json`, and the browser's language for a learner who has chosen none.
    Start {
        progress: Option<String>,
        language: String,
    },
    /// The seconds since 1970, by which the review goes.
    Clock {
        seconds: u64,
    },
    /// From now on attempts are kept. These are the stored ones by lesson, and the lesson that was
    /// played last.
    KeepAttempts {
        attempts: BTreeMap<String, String>,
        last: Option<String>,
    },
    /// Lists the site's own lessons at home.
    AddLessons {
        lessons: Vec<LessonFile>,
        /// The text of the course that they belong to.
        course: Option<String>,
    },
    /// Another tab has stored this attempt.
    AttemptStored {
        lesson: String,
        text: String,
    },
    /// Shows the attempt of a file or a link, without keeping it.
    ViewAttempt {
        file: String,
        text: String,
    },
    /// Answer with the open attempt, or with a question if it has private data and the user has not
    /// agreed yet.
    ExportAttempt {
        is_for_link: bool,
        is_agreed: bool,
    },
    /// Takes a saved seat of the class that serves the page. `client` is a random number.
    Join {
        seat: String,
        client: u32,
    },
    /// `demonstrations` are the stored ones, and `last` is the key of the latest. They are kept in
    /// the place of attempts.
    Teach {
        secret: String,
        client: u32,
        demonstrations: BTreeMap<String, String>,
        last: Option<String>,
    },
    /// The answer to one of [`Response::calls`].
    Reply(Reply),
    /// Answer with frames for a terminal of this size.
    TerminalView {
        columns: u16,
        rows: u16,
    },
    /// Answer with the parts of the page, beginning with all of them.
    PageView,
    /// What a button of the page carries.
    Command {
        command: WebCommand,
    },
    /// Whether the system asks for less motion.
    ReduceMotion {
        is_reduced: bool,
    },
    /// Whether scenarios that have two sizes open in the small one.
    ChooseSize {
        is_small: bool,
    },
    /// Whether somebody can be looking at the page.
    Focus {
        has_focus: bool,
    },
    /// Leaves the open lesson.
    Home,
    /// Opens a built-in lesson; with `at`, such as `30s`, paused at that instant.
    Open {
        name: String,
        at: Option<String>,
    },
    OpenFile {
        file: String,
        text: String,
    },
    /// Opens the one lesson of a folder, or lists several at home. The files are in base64, by path.
    OpenFolder {
        name: String,
        files: BTreeMap<String, String>,
    },
    /// Puts files into the home folder of the open session. They are in base64, by path.
    AddFiles {
        files: BTreeMap<String, String>,
    },
    /// The answer to [`Response::download`]. The status is 0 if the browser has not let the page read
    /// it, and the body is in base64.
    Downloaded {
        url: String,
        status: u16,
        body: String,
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
    Mouse {
        action: MouseAction,
        column: u16,
        row: u16,
    },
    /// Runs a solution of a lesson, to compare its history with that of the native program.
    History {
        name: String,
        solution: usize,
    },
}

#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct LessonFile {
    pub(crate) file: String,
    pub(crate) text: String,
}

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Response {
    /// Why the request was refused.
    pub(crate) error: Option<String>,
    /// What changes the previous frame into the present one.
    pub(crate) ansi: String,
    /// Those of the present frame; only when they have changed. Later ones cover earlier ones.
    pub(crate) hit_areas: Option<Vec<HitArea>>,
    pub(crate) changes: Changes,
    /// Whether the page has to send ticks, and whether few of them are enough.
    pub(crate) is_running: bool,
    pub(crate) is_calm: bool,
    pub(crate) replay_percent: Option<u64>,
    /// Whether the replay is so long that starting over is offered.
    pub(crate) offers_fresh_start: bool,
    /// The name of the open scenario.
    pub(crate) lesson: Option<String>,
    pub(crate) title: Option<String>,
    /// The tag of the language in which its texts are shown.
    pub(crate) lesson_language: Option<String>,
    pub(crate) is_finished: bool,
    pub(crate) language: &'static str,
    /// Whether closing the tab would lose something that the attempt does not hold.
    pub(crate) has_unsaved_work: bool,
    /// Whether the next tick should come at once.
    pub(crate) is_loading: bool,
    /// Whether the open attempt is somebody else's.
    pub(crate) is_viewing: bool,
    pub(crate) exported: Option<String>,
    /// What the user has to agree to before the attempt is exported.
    pub(crate) export_question: Option<String>,
    /// An address that the learner has allowed the page to download.
    pub(crate) download: Option<String>,
    /// What `save` has taken out, in base64, by path.
    pub(crate) saved: BTreeMap<String, String>,
    /// Requests to the class's server.
    pub(crate) calls: Vec<Call>,
    /// To be stored, by lesson; only those that have changed.
    pub(crate) attempts: BTreeMap<String, String>,
    /// Attempts that those replace, and whose work is in no other; by lesson.
    pub(crate) replaced_attempts: BTreeMap<String, String>,
    /// To be stored; only when it has changed.
    pub(crate) seat: Option<String>,
    /// To be stored; only when it has changed.
    pub(crate) progress: Option<String>,
    pub(crate) history: Vec<String>,
}

/// Cells of the terminal, and what the mouse can do there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct HitArea {
    pub(crate) column: u16,
    pub(crate) row: u16,
    pub(crate) width: u16,
    pub(crate) height: u16,
    pub(crate) gesture: Gesture,
}

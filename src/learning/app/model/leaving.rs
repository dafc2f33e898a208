//! What leaving a session would lose, and how the user is asked about it.

use podlab_engine::SimTime;
use podlab_scenario::own_files::Files;

#[derive(Default)]
pub(crate) struct Leaving {
    /// `None` for a script, which cannot answer.
    pub(crate) asking: Option<Asking>,
    /// The user's steps when they last saved them.
    pub(crate) saved_steps: Option<Steps>,
    /// In the plain mode: the work about which the user was last warned.
    pub(crate) warned_of: Option<Unsaved>,
    /// What was saved just before the app ended.
    pub(crate) last_message: Option<String>,
}

/// How the user is asked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Asking {
    Menu,
    /// The plain mode has no menus, so there the user is warned and repeats the command.
    Warning,
}

/// Identifies the steps that were taken in a session. Undoing one and taking another changes it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Steps {
    pub(crate) session: u64,
    pub(crate) count: usize,
    pub(crate) last_at: SimTime,
}

/// What a departure would lose.
#[derive(Default, PartialEq)]
pub(crate) struct Unsaved {
    /// Those of a sandbox, which can be saved as an experiment.
    pub(crate) steps: Option<Steps>,
    /// By their paths in the home folder.
    pub(crate) files: Files,
    pub(crate) attempt: Option<LostAttempt>,
    /// Text in the editor, or the other branch of a fork.
    pub(crate) has_edits: bool,
    /// Whether the disk has refused some of the work.
    pub(crate) has_failed: bool,
}

/// Work at a lesson, of which no attempt would remain.
#[derive(Default, PartialEq)]
pub(crate) struct LostAttempt {
    pub(crate) session: u64,
    pub(crate) commands: usize,
}

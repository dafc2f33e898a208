//! Where attempts are kept between two starts.

use std::sync::Arc;

use super::{Crash, Witness};

/// What became of the app that played an attempt last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It has closed the attempt, or nothing is known.
    Closed,
    /// It still plays the attempt.
    StillOpen,
    /// It was killed, or the power went.
    CutOff,
    Crashed(Crash),
}

/// Keeps attempts by the name of their lesson. Errors are messages for the user.
pub trait AttemptStore {
    /// The names of the lessons that have an attempt, the most recent first.
    fn lessons(&self) -> Vec<String>;

    /// The text of a lesson's latest attempt.
    fn latest(&self, lesson: &str) -> Result<Option<String>, String>;

    /// Chooses the attempt that is written from now on. One that is continued takes the place of
    /// the latest.
    fn begin(&mut self, lesson: &str, is_continued: bool);

    /// After an error the store holds what it held before.
    fn replace(&mut self, text: &str) -> Result<(), String>;

    /// Only after a `replace` that has succeeded. After an error a part of the lines may be stored.
    fn append(&mut self, lines: &str) -> Result<(), String>;

    /// Nothing more is written until the next `begin`.
    fn end(&mut self) {}

    /// The latest attempt, whose text is `text`, is about to be replayed so that it can be
    /// continued. `begin` or `cancel_replay` follows.
    fn begin_replay(&mut self, _lesson: &str, _text: &str) -> Ending {
        Ending::Closed
    }

    fn cancel_replay(&mut self) {}

    /// For the session that is being replayed or written, if the store keeps track of crashes.
    fn witness(&self) -> Option<Arc<dyn Witness>> {
        None
    }
}

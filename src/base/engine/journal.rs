//! The input journal: every external input with the time at which it took effect. Replay, rewind,
//! fork, sharing and hand-in are built on it.

use serde::{Deserialize, Serialize};

use super::time::SimTime;

/// The inputs of one run, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journal<I> {
    entries: Vec<Entry<I>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry<I> {
    /// When it takes effect.
    pub at: SimTime,
    pub input: I,
}

impl<I> Journal<I> {
    #[must_use]
    pub fn new() -> Self {
        Self { entries: Vec::new() }
    }

    /// Appends an input. Times are monotonic: `at` is raised to that of the previous entry if it is
    /// earlier.
    pub fn push(&mut self, at: SimTime, input: I) {
        let at = self.entries.last().map_or(at, |last| last.at.max(at));
        self.entries.push(Entry { at, input });
    }

    /// The inputs, oldest first.
    #[must_use]
    pub fn entries(&self) -> &[Entry<I>] {
        &self.entries
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Drops all inputs after the first `len`, for a rewind.
    pub fn truncate(&mut self, len: usize) {
        self.entries.truncate(len);
    }
}

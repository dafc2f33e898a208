//! A log of a run, for determinism checks: two runs are the same if all entries are equal, and the
//! first difference shows where they diverged.

use std::fmt;

use super::time::SimTime;

/// The events of a run, one line each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    entries: Vec<HistoryEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    pub at: SimTime,
    pub line: String,
}

/// The first difference between two histories.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// Zero-based.
    pub index: usize,
    /// `None` if the first history ends before `index`.
    pub first: Option<HistoryEntry>,
    /// `None` if the second history ends before `index`.
    pub second: Option<HistoryEntry>,
}

impl History {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    pub fn push(&mut self, at: SimTime, line: impl Into<String>) {
        self.entries.push(HistoryEntry { at, line: line.into() });
    }

    /// Oldest first.
    #[must_use]
    pub fn entries(&self) -> &[HistoryEntry] {
        &self.entries
    }

    /// `None` if the histories are equal.
    #[must_use]
    pub fn first_divergence(&self, other: &Self) -> Option<Divergence> {
        let length = self.entries.len().max(other.entries.len());
        let index =
            (0..length).find(|&index| self.entries.get(index) != other.entries.get(index))?;
        Some(Divergence {
            index,
            first: self.entries.get(index).cloned(),
            second: other.entries.get(index).cloned(),
        })
    }
}

impl fmt::Display for Divergence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the runs part at event {}:\n  first:  {}\n  second: {}",
            self.index,
            describe(self.first.as_ref()),
            describe(self.second.as_ref())
        )
    }
}

fn describe(entry: Option<&HistoryEntry>) -> String {
    match entry {
        Some(entry) => format!("{} {}", entry.at, entry.line),
        None => "the history ended".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_divergence_is_named() {
        let history = |lines: &[&str]| {
            let mut history = History::new();
            for line in lines {
                history.push(SimTime::ZERO, *line);
            }
            history
        };
        assert_eq!(history(&["a", "b"]).first_divergence(&history(&["a", "b"])), None);
        let divergence =
            history(&["a", "b"]).first_divergence(&history(&["a", "c"])).map(|d| d.to_string());
        assert!(
            divergence
                .is_some_and(|text| text.contains("event 1") && text.contains("first:  +0.000s b"))
        );
        assert!(history(&["a"]).first_divergence(&history(&["a", "b"])).is_some());
    }
}

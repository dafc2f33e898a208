//! What released versions had in this crate and podlab no longer uses.

use super::history::{History, HistoryEntry};

impl History {
    #[deprecated(note = "renamed to `entries`")]
    pub fn marks(&self) -> &[HistoryEntry] {
        self.entries()
    }
}

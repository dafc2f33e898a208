//! Finds a word in the last output, in upper or lower case.

use podlab_app::command::Command;

use super::page::Page;
use crate::memory::Search;
use crate::theme::Theme;

/// The rows above a match: one for the note about the search, and two of what leads up to it.
const ROWS_ABOVE: usize = 3;

impl Search {
    pub(crate) fn of(word: &str) -> Option<Self> {
        (!word.is_empty()).then(|| Self { wanted: word.to_lowercase(), place: 0 })
    }

    /// Up and down go round the `count` matches. Returns whether the action was one of them.
    pub(super) fn step(&mut self, command: &Command, count: usize) -> bool {
        self.place = match command {
            Command::Down if count > 0 => (self.place + 1) % count,
            Command::Up if count > 0 => (self.place + count - 1) % count,
            _ => return false,
        };
        true
    }

    /// Marks the matches, and scrolls to the chosen one.
    pub(super) fn show_in(&self, page: &mut Page, theme: Theme) {
        let has_word = |row: &usize| {
            page.rows[*row].styled(theme).to_string().to_lowercase().contains(&self.wanted)
        };
        page.matches = page.last_output().filter(has_word).collect();
        page.chosen_match = Some(self.place);

        if let Some(row) = page.matches.get(self.place) {
            page.top = row.saturating_sub(ROWS_ABOVE).min(page.usual_top);
        }
    }
}

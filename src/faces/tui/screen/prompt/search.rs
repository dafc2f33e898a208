//! Finds a word in the last output, in upper or lower case.

use podlab_app::action::Action;

use super::page::Page;
use crate::theme::Theme;

/// The rows above a match: one for the note about the search, and two of what leads up to it.
const ROWS_ABOVE: usize = 3;

pub(super) struct Search {
    /// In lower case.
    wanted: String,
    /// Which of the matches is shown.
    place: usize,
}

impl Search {
    pub(super) fn of(word: &str) -> Option<Self> {
        (!word.is_empty()).then(|| Self { wanted: word.to_lowercase(), place: 0 })
    }

    /// Up and down go round the `count` matches. Returns whether the action was one of them.
    pub(super) fn step(&mut self, action: &Action, count: usize) -> bool {
        self.place = match action {
            Action::Down if count > 0 => (self.place + 1) % count,
            Action::Up if count > 0 => (self.place + count - 1) % count,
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

//! Shows the possible completions in columns, a screen at a time. Models readline's
//! `display_matches` and `rl_display_match_list`.

use std::collections::VecDeque;

use unicode_width::UnicodeWidthStr;

use super::editor::{Editor, Mode};
use super::key::Key;

/// From this many on it asks first. Source: readline's `completion-query-items`.
const QUERY_ITEMS: usize = 100;

/// A list that waits for a key.
#[derive(Clone, Debug)]
pub(super) struct Listing {
    rows: VecDeque<String>,
    /// Whether it waits at `--More--`, and not at the question whether to list at all.
    has_begun: bool,
}

/// A possible completion as it is listed.
pub(super) struct Label {
    pub(super) name: String,
    pub(super) is_directory: bool,
}

impl Editor {
    pub(super) fn list(&mut self, labels: &[Label]) {
        self.leave("");
        let size = self.display.size();
        let rows = columns(labels, size.columns);
        if labels.len() < QUERY_ITEMS {
            return self.show_rows(rows, size.rows - 1);
        }

        self.out.push_str(&format!("Display all {} possibilities? (y or n)", labels.len()));
        self.mode = Mode::Listing(Listing { rows, has_begun: false });
    }

    pub(super) fn answer(&mut self, mut listing: Listing, key: &Key) {
        let page = self.display.size().rows - 1;
        let count = match key {
            Key::Char('y' | 'Y' | ' ') => page,
            Key::Ctrl('j' | 'm') if listing.has_begun => 1,
            Key::Char('q' | 'Q') if listing.has_begun => 0,
            Key::Char('n' | 'N') | Key::Ctrl('g' | 'h') => 0,
            _ => {
                self.mode = Mode::Listing(listing);
                return self.ring();
            }
        };

        self.out.push_str(if listing.has_begun { "\r\x1b[K" } else { "\n" });
        if count == 0 {
            listing.rows.clear();
        }
        self.show_rows(listing.rows, count);
    }

    fn show_rows(&mut self, mut rows: VecDeque<String>, count: usize) {
        for row in rows.drain(..count.min(rows.len())) {
            self.out.push_str(&row);
            self.out.push('\n');
        }
        if rows.is_empty() {
            return self.draw_anew(self.display.size());
        }

        self.out.push_str("--More--");
        self.mode = Mode::Listing(Listing { rows, has_begun: true });
    }
}

/// Sorted downwards, like the columns of `ls`.
fn columns(labels: &[Label], screen_width: usize) -> VecDeque<String> {
    let names: Vec<String> = labels.iter().map(|label| visible(&label.name)).collect();
    let width = names.iter().map(|name| name.width()).max().unwrap_or(0) + 2;
    // The last column of the screen stays empty.
    let count = ((screen_width - 1) / width).max(1);
    let height = labels.len().div_ceil(count);

    let mut rows = vec![String::new(); height];
    for (index, (name, label)) in names.iter().zip(labels).enumerate() {
        let row = &mut rows[index % height];
        row.push_str(name);
        if label.is_directory {
            row.push('/');
        }
        if index + height < labels.len() {
            row.push_str(&" ".repeat(width - name.width() - usize::from(label.is_directory)));
        }
    }
    rows.into()
}

/// A file's name must not command the terminal.
fn visible(name: &str) -> String {
    let mut out = String::new();
    for letter in name.chars() {
        match letter {
            '\0'..='\x1f' | '\x7f' => out.extend(['^', char::from(letter as u8 ^ 0x40)]),
            _ if letter.is_control() => out.push(char::REPLACEMENT_CHARACTER),
            _ => out.push(letter),
        }
    }
    out
}

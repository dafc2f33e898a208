//! Events that arrive together. The console of Windows, and terminals without bracketed paste, send
//! a paste as keys.

use super::App;
use crate::event::{Event, KeyCode};
use crate::screen::PastedKeys;

/// From this length on, text is inserted as a whole even if it is one line: each key costs as much
/// as the text is long.
const LONG_TEXT_BYTES: usize = 64;

impl App {
    /// Handles events in order. Keys that nobody can have typed so fast count as a paste, where
    /// that differs from typing only in speed and in the editor's indentation.
    pub fn on_burst(&mut self, events: impl IntoIterator<Item = impl Into<Event>>) {
        let events: Vec<Event> =
            events.into_iter().map(Into::into).filter(|event| *event != Event::Ignored).collect();
        let mut rest = events.as_slice();

        while let Some(first) = rest.first() {
            let (text, count) = self.text_at_start(rest);
            let has_lines = text.trim_matches(['\r', '\n']).contains(['\r', '\n']);
            if has_lines || text.len() >= LONG_TEXT_BYTES {
                self.on(Event::Paste(text));
                rest = &rest[count..];
            } else {
                self.on(first.clone());
                rest = &rest[1..];
            }
        }
    }

    /// The text that the first events would put into the screen in front, and how many they are.
    fn text_at_start(&self, events: &[Event]) -> (String, usize) {
        // The letters after an early command's first one may still turn out to be meant for the
        // prompt.
        let taken = if self.early_command.is_some() {
            PastedKeys::None
        } else {
            self.front().pasted_keys()
        };
        let mut letters = events.iter().map_while(letter).peekable();

        let text: String = match taken {
            PastedKeys::None => String::new(),
            // In an empty prompt these two are commands.
            PastedKeys::Line if matches!(letters.peek(), Some(' ' | ';')) => String::new(),
            PastedKeys::Line => letters.take_while(|letter| !letter.is_control()).collect(),
            PastedKeys::Lines => letters.collect(),
        };
        let count = text.chars().count();
        (text, count)
    }
}

/// The character of a pasted text that arrives as this event.
fn letter(event: &Event) -> Option<char> {
    let Event::Key(key) = event else { return None };
    match key.code {
        _ if key.modifiers.alt => None,
        KeyCode::Char('j') if key.modifiers.ctrl => Some('\n'),
        _ if key.modifiers.ctrl => None,
        KeyCode::Char(letter) => Some(letter),
        KeyCode::Enter => Some('\r'),
        KeyCode::Tab => Some('\t'),
        _ => None,
    }
}

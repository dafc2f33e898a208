//! Events that arrive together. The console of Windows, and terminals without bracketed paste, send
//! a paste as keys.

use podlab_app::key::KeyCode;

use crate::event::Event;
use crate::screen::PastedKeys;

/// From this length on, text is inserted as a whole even if it is one line: each key costs as much
/// as the text is long.
const LONG_TEXT_BYTES: usize = 64;

/// Takes the next event: the first one, or a paste in place of all the keys that it is made of.
/// `pasted` says which keys the screen in front can take as a paste.
pub(super) fn take_event(events: &mut &[Event], pasted: PastedKeys) -> Option<Event> {
    let first = events.first()?;
    let text = text_at_start(events, pasted);

    // One short line may just be fast typing.
    let has_lines = text.trim_matches(['\r', '\n']).contains(['\r', '\n']);
    if !has_lines && text.len() < LONG_TEXT_BYTES {
        *events = &events[1..];
        return Some(first.clone());
    }

    *events = &events[text.chars().count()..];
    Some(Event::Paste(text))
}

/// The text that the first events would put into the screen in front.
fn text_at_start(events: &[Event], pasted: PastedKeys) -> String {
    let mut letters = events.iter().map_while(letter).peekable();

    match pasted {
        PastedKeys::None => String::new(),
        // In an empty prompt these two are commands.
        PastedKeys::Line if matches!(letters.peek(), Some(' ' | ';')) => String::new(),
        PastedKeys::Line => letters.take_while(|letter| !letter.is_control()).collect(),
        PastedKeys::Lines => letters.collect(),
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

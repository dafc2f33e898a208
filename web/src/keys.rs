//! Decodes what xterm.js sends for keys. It never splits an escape sequence, so a lone escape is
//! the key.

use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};

/// Browsers close the tab on ctrl-w, so ctrl-backspace and alt-backspace stand for it.
const DELETE_WORD: KeyEvent =
    KeyEvent { code: KeyCode::Char('w'), modifiers: KeyModifiers::CONTROL };

/// `data` is one key, or the text of an input method. Keys that the app does not know are dropped.
pub(crate) fn parse(data: &str) -> Vec<KeyEvent> {
    match data.strip_prefix('\x1b') {
        None | Some("") => data.chars().filter_map(single).collect(),
        Some("\x7f") => vec![DELETE_WORD],
        Some(rest) => match rest.strip_prefix(['[', 'O']) {
            // An escape in front of a key means alt.
            None | Some("") => rest.chars().filter_map(single).map(with_alt).collect(),
            Some(sequence) => control_sequence(sequence).into_iter().collect(),
        },
    }
}

fn with_alt(key: KeyEvent) -> KeyEvent {
    KeyEvent::new(key.code, KeyModifiers { alt: true, ..key.modifiers })
}

fn single(character: char) -> Option<KeyEvent> {
    let code = match character {
        '\r' | '\n' => KeyCode::Enter,
        '\t' => KeyCode::Tab,
        '\x1b' => KeyCode::Esc,
        '\x7f' => KeyCode::Backspace,
        '\x08' => return Some(DELETE_WORD),
        // ctrl-a to ctrl-_ are the characters' codes without their upper bits.
        '\x01'..='\x1f' => {
            let letter = char::from(character as u8 | 0x40).to_ascii_lowercase();
            return Some(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::CONTROL));
        }
        _ if character.is_control() => return None,
        _ => KeyCode::Char(character),
    };
    Some(KeyEvent::new(code, KeyModifiers::NONE))
}

/// `NUMBER;MODIFIERS` and a final character. Source: XTerm Control Sequences, "PC-Style Function
/// Keys".
fn control_sequence(sequence: &str) -> Option<KeyEvent> {
    let (parameters, last) = sequence.split_at_checked(sequence.len() - 1)?;
    let (number, modifiers) = parameters.split_once(';').unwrap_or((parameters, "1"));
    let code = match (number, last) {
        (_, "A") => KeyCode::Up,
        (_, "B") => KeyCode::Down,
        (_, "C") => KeyCode::Right,
        (_, "D") => KeyCode::Left,
        (_, "H") => KeyCode::Home,
        (_, "F") => KeyCode::End,
        (_, "P") | ("11", "~") => KeyCode::Function(1),
        (_, "Q") => KeyCode::Function(2),
        (_, "R") => KeyCode::Function(3),
        (_, "S") => KeyCode::Function(4),
        ("3", "~") => KeyCode::Delete,
        ("5", "~") => KeyCode::PageUp,
        ("6", "~") => KeyCode::PageDown,
        _ => return None,
    };

    // The parameter is one more than the bits of the modifiers.
    let bits = modifiers.parse::<u8>().ok()?.checked_sub(1)?;
    Some(KeyEvent::new(
        code,
        KeyModifiers { shift: bits & 1 != 0, alt: bits & 2 != 0, ctrl: bits & 4 != 0 },
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_and_composed_text_are_decoded() {
        let plain = |code| KeyEvent::new(code, KeyModifiers::NONE);
        assert_eq!(
            parse("叢集\r"),
            [KeyCode::Char('叢'), KeyCode::Char('集'), KeyCode::Enter].map(plain)
        );
        assert_eq!(
            ["\x1b", "\x1bOA", "\x1b[6~"].map(parse).concat(),
            [KeyCode::Esc, KeyCode::Up, KeyCode::PageDown].map(plain)
        );
        assert_eq!(parse("\x1b[1;5D"), [KeyEvent::new(KeyCode::Left, KeyModifiers::CONTROL)]);
        assert_eq!(parse("\x1d"), [KeyEvent::new(KeyCode::Char(']'), KeyModifiers::CONTROL)]);
        assert_eq!(parse("\x1bOQ"), [plain(KeyCode::Function(2))]);
        assert_eq!(["\x17", "\x08", "\x1b\x7f"].map(parse).concat(), [DELETE_WORD; 3]);
        assert_eq!(["\x1b[15~", "\x1b[叢", "\x1b[1;0A", "\0"].map(parse).concat(), []);
    }
}

//! The terminal of a shell in a container: converts keys to bytes, and output to lines.

use podlab_app::action::Action;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::text;

use crate::widget::terminal_buffer::TerminalBuffer;

/// The bytes that a terminal sends for an action; `None` for actions of the prompt itself.
#[must_use]
pub fn bytes(action: &Action) -> Option<Vec<u8>> {
    Some(match action {
        Action::Enter => b"\r".to_vec(),
        Action::Complete => b"\t".to_vec(),
        Action::Interrupt => vec![0x03],
        Action::Wide => vec![0x0c],
        Action::Up => b"\x1b[A".to_vec(),
        Action::Down => b"\x1b[B".to_vec(),
        // Terminals send line breaks of pasted text as carriage returns.
        Action::Paste(pasted) => pasted.replace("\r\n", "\r").replace('\n', "\r").into_bytes(),
        Action::Key(key) => return key_bytes(key),
        _ => return None,
    })
}

fn key_bytes(key: &KeyEvent) -> Option<Vec<u8>> {
    Some(match key.code {
        KeyCode::Char(letter) if key.modifiers.ctrl => {
            // Ctrl clears the upper bits of a letter's code.
            vec![u8::try_from(letter).ok()? & 0x1f]
        }
        KeyCode::Char(letter) => letter.to_string().into_bytes(),
        KeyCode::Backspace => vec![0x7f],
        KeyCode::Delete => b"\x1b[3~".to_vec(),
        KeyCode::Left => b"\x1b[D".to_vec(),
        KeyCode::Right => b"\x1b[C".to_vec(),
        KeyCode::Home => b"\x1b[H".to_vec(),
        KeyCode::End => b"\x1b[F".to_vec(),
        _ => return None,
    })
}

/// Whether the output contains control characters of terminals.
#[must_use]
pub(crate) fn uses_terminal_codes(output: &str) -> bool {
    output.contains(['\r', '\u{8}', '\u{1b}'])
}

/// The lines that a terminal of this width shows.
#[must_use]
pub fn lines(output: &str, columns: usize) -> Vec<String> {
    TerminalBuffer::of(output).lines().flat_map(|line| text::folded(&line, columns)).collect()
}

/// The column of the cursor in the last line.
#[must_use]
pub fn column(output: &str, columns: usize) -> usize {
    text::width(&TerminalBuffer::of(output).before_cursor()) % columns.max(1)
}

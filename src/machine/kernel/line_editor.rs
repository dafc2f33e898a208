//! Terminal line editing and echo.
//!
//! Without an editor a terminal knows Backspace, Ctrl-U and Ctrl-W. busybox ash and database
//! clients bring editors of their own (libbb's `lineedit`, readline); their common part is
//! modelled: moving in the line, deleting, and recalling earlier lines. bash uses it only on a
//! terminal of unknown size. **Not modelled.** Completion, searching the history, vi mode.

use crate::signal::Signal;

/// Lines that are remembered. Source: busybox `FEATURE_EDITING_HISTORY` is 255.
const HISTORY_MAX: usize = 255;

const CTRL_A: u8 = 0x01;
const CTRL_B: u8 = 0x02;
const CTRL_C: u8 = 0x03;
const CTRL_D: u8 = 0x04;
const CTRL_E: u8 = 0x05;
const CTRL_F: u8 = 0x06;
/// As output, it moves the cursor to the left and erases nothing.
const BACKSPACE: u8 = 0x08;
const CTRL_K: u8 = 0x0b;
const CTRL_N: u8 = 0x0e;
const CTRL_P: u8 = 0x10;
const CTRL_U: u8 = 0x15;
const CTRL_W: u8 = 0x17;
const ESCAPE: u8 = 0x1b;
const CTRL_BACKSLASH: u8 = 0x1c;
const DELETE: u8 = 0x7f;

/// What a key means to the terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyOutcome {
    /// The line is not complete yet.
    Nothing,
    /// A complete line, with its newline unless Ctrl-D ended it.
    Line(Vec<u8>),
    /// Ctrl-D at the beginning of a line.
    Eof,
    /// Ctrl-C, Ctrl-\.
    Signal(Signal),
}

#[derive(Clone, Debug, Default)]
pub struct LineEditor {
    line: Vec<char>,
    cursor: usize,
    /// Bytes of a character, or of an escape sequence, that is not complete.
    partial: Vec<u8>,
    /// Whether a shell's line editor is active, rather than canonical mode.
    is_editing: bool,
    history: Vec<Vec<char>>,
    /// `history.len()` stands for the new line.
    history_index: usize,
}

impl LineEditor {
    /// Activates the shell's editor. Returns the type-ahead, to be echoed again after the prompt.
    pub(crate) fn start_editing(&mut self) -> Vec<u8> {
        self.is_editing = true;
        self.history_index = self.history.len();
        self.line.iter().collect::<String>().into_bytes()
    }

    /// Gives up the line that is not complete.
    pub(super) fn take_line(&mut self) -> String {
        self.cursor = 0;
        self.is_editing = false;
        self.line.drain(..).collect()
    }

    /// Processes one input byte; returns the outcome and the bytes to echo.
    pub fn press(&mut self, byte: u8) -> (KeyOutcome, Vec<u8>) {
        self.partial.push(byte);
        if self.partial[0] == ESCAPE && self.is_editing {
            return (KeyOutcome::Nothing, self.escape());
        }

        let typed = std::mem::take(&mut self.partial);
        match typed.as_slice() {
            [b'\r' | b'\n'] => self.enter(),
            [CTRL_C] => self.interrupt(Signal::Int, b"^C"),
            [CTRL_BACKSLASH] => self.interrupt(Signal::Quit, b"^\\"),
            [CTRL_D] => self.handle_ctrl_d(),
            [BACKSPACE | DELETE] => (KeyOutcome::Nothing, self.erase(1)),
            [CTRL_U] => (KeyOutcome::Nothing, self.erase(self.cursor)),
            [CTRL_W] => (KeyOutcome::Nothing, self.erase(self.word_before())),
            [control @ 0..=0x1f] if self.is_editing && *control != b'\t' => {
                (KeyOutcome::Nothing, self.control(*control))
            }
            [b'\t'] if self.is_editing => (KeyOutcome::Nothing, Vec::new()),
            // Without an editor a control character is input, and is echoed as in `^A`.
            [control @ 0..=0x1f] if *control != b'\t' => {
                self.line.insert(self.cursor, char::from(*control));
                self.cursor += 1;
                (KeyOutcome::Nothing, vec![b'^', control + 0x40])
            }
            bytes => match std::str::from_utf8(bytes) {
                Ok(text) => (KeyOutcome::Nothing, self.insert(text)),
                // The rest of the character is still to come.
                Err(error) if error.error_len().is_none() => {
                    self.partial = typed;
                    (KeyOutcome::Nothing, Vec::new())
                }
                Err(_) => (KeyOutcome::Nothing, self.insert("\u{fffd}")),
            },
        }
    }

    fn enter(&mut self) -> (KeyOutcome, Vec<u8>) {
        let line = std::mem::take(&mut self.line);
        self.cursor = 0;

        if std::mem::take(&mut self.is_editing)
            && !line.is_empty()
            && self.history.last() != Some(&line)
        {
            if self.history.len() == HISTORY_MAX {
                self.history.remove(0);
            }
            self.history.push(line.clone());
        }

        let mut bytes = line.into_iter().collect::<String>().into_bytes();
        bytes.push(b'\n');
        (KeyOutcome::Line(bytes), b"\r\n".to_vec())
    }

    fn interrupt(&mut self, signal: Signal, echo: &[u8]) -> (KeyOutcome, Vec<u8>) {
        self.line.clear();
        self.cursor = 0;
        self.is_editing = false;
        (KeyOutcome::Signal(signal), echo.to_vec())
    }

    fn handle_ctrl_d(&mut self) -> (KeyOutcome, Vec<u8>) {
        if self.line.is_empty() {
            self.is_editing = false;
            return (KeyOutcome::Eof, Vec::new());
        }
        if self.is_editing {
            return (KeyOutcome::Nothing, self.delete());
        }

        // In the middle of a line it hands over what has been typed, without a newline.
        self.cursor = 0;
        let line = std::mem::take(&mut self.line).into_iter().collect::<String>();
        (KeyOutcome::Line(line.into_bytes()), Vec::new())
    }

    fn insert(&mut self, text: &str) -> Vec<u8> {
        let count = text.chars().count();
        self.line.splice(self.cursor..self.cursor, text.chars());
        self.cursor += count;
        let mut echoed = text.as_bytes().to_vec();
        echoed.extend(self.redraw_tail(0));
        echoed
    }

    /// Deletes `count` characters before the cursor.
    fn erase(&mut self, count: usize) -> Vec<u8> {
        let count = count.min(self.cursor);
        if count == 0 {
            return Vec::new();
        }

        self.line.drain(self.cursor - count..self.cursor);
        self.cursor -= count;
        if self.cursor == self.line.len() {
            // What Linux shows for ERASE and KILL at the end of a line.
            return b"\x08 \x08".repeat(count);
        }
        [vec![BACKSPACE; count], self.redraw_tail(count)].concat()
    }

    /// Deletes the character under the cursor.
    fn delete(&mut self) -> Vec<u8> {
        if self.cursor == self.line.len() {
            return Vec::new();
        }
        self.line.remove(self.cursor);
        self.redraw_tail(1)
    }

    /// Prints the text after the cursor and `blanks` spaces, then moves back to the cursor.
    fn redraw_tail(&self, blanks: usize) -> Vec<u8> {
        let rest: String = self.line[self.cursor..].iter().collect();
        let back = self.line.len() - self.cursor + blanks;
        let mut echoed = rest.into_bytes();
        echoed.extend(std::iter::repeat_n(b' ', blanks));
        echoed.extend(std::iter::repeat_n(BACKSPACE, back));
        echoed
    }

    /// The length of the word before the cursor, with the blanks that follow it.
    fn word_before(&self) -> usize {
        let before = &self.line[..self.cursor];
        let blanks = before.iter().rev().take_while(|c| c.is_whitespace()).count();
        blanks + before.iter().rev().skip(blanks).take_while(|c| !c.is_whitespace()).count()
    }

    /// Handles the Emacs-style control keys of shell editors.
    fn control(&mut self, control: u8) -> Vec<u8> {
        match control {
            CTRL_A => self.move_cursor(0),
            CTRL_E => self.move_cursor(self.line.len()),
            CTRL_B => self.move_cursor(self.cursor.saturating_sub(1)),
            CTRL_F => self.move_cursor((self.cursor + 1).min(self.line.len())),
            CTRL_K => {
                let count = self.line.len() - self.cursor;
                self.line.truncate(self.cursor);
                self.redraw_tail(count)
            }
            CTRL_P => self.recall(self.history_index.saturating_sub(1)),
            CTRL_N => self.recall(self.history_index + 1),
            _ => Vec::new(),
        }
    }

    fn move_cursor(&mut self, to: usize) -> Vec<u8> {
        let echoed = if to <= self.cursor {
            vec![BACKSPACE; self.cursor - to]
        } else {
            self.line[self.cursor..to].iter().collect::<String>().into_bytes()
        };
        self.cursor = to;
        echoed
    }

    /// Replaces the line with a history entry.
    fn recall(&mut self, index: usize) -> Vec<u8> {
        if index > self.history.len() || index == self.history_index {
            return Vec::new();
        }

        let old = self.line.len();
        let cursor = self.cursor;
        self.history_index = index;
        self.line = self.history.get(index).cloned().unwrap_or_default();
        self.cursor = self.line.len();

        let mut echoed = vec![BACKSPACE; cursor];
        echoed.extend(self.line.iter().collect::<String>().into_bytes());
        // Blanks cover the end of a longer line.
        let rest = old.saturating_sub(self.line.len());
        echoed.extend(std::iter::repeat_n(b' ', rest));
        echoed.extend(std::iter::repeat_n(BACKSPACE, rest));
        echoed
    }

    /// Arrows, Home, End, Delete.
    fn escape(&mut self) -> Vec<u8> {
        let sequence = self.partial.clone();
        let is_complete = match sequence.as_slice() {
            [_] | [_, b'[' | b'O'] => false,
            // A control sequence ends with a byte in this range (ECMA-48).
            [_, b'[', .., last] => (0x40..=0x7e).contains(last),
            _ => true,
        };
        if !is_complete {
            return Vec::new();
        }

        self.partial.clear();
        match &sequence[1..] {
            b"[A" | b"OA" => self.control(CTRL_P),
            b"[B" | b"OB" => self.control(CTRL_N),
            b"[C" | b"OC" => self.control(CTRL_F),
            b"[D" | b"OD" => self.control(CTRL_B),
            b"[H" | b"OH" | b"[1~" | b"[7~" => self.control(CTRL_A),
            b"[F" | b"OF" | b"[4~" | b"[8~" => self.control(CTRL_E),
            b"[3~" => self.delete(),
            _ => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn type_text(editor: &mut LineEditor, text: &str) -> (Vec<KeyOutcome>, String) {
        let mut echoed = Vec::new();
        let mut keys = Vec::new();
        for byte in text.bytes() {
            let (key, echo) = editor.press(byte);
            echoed.extend(echo);
            keys.extend(Some(key).filter(|key| *key != KeyOutcome::Nothing));
        }
        (keys, String::from_utf8(echoed).unwrap())
    }

    #[test]
    fn a_plain_terminal_echoes_and_erases() {
        let mut editor = LineEditor::default();
        let (keys, echoed) = type_text(&mut editor, "lx\x7fs -é\x7fl\r");
        assert_eq!(keys, [KeyOutcome::Line(b"ls -l\n".to_vec())]);
        assert_eq!(echoed, "lx\x08 \x08s -é\x08 \x08l\r\n");
        assert_eq!(type_text(&mut editor, "abc\x03").0, [KeyOutcome::Signal(Signal::Int)]);
        assert_eq!(type_text(&mut editor, "\x04").0, [KeyOutcome::Eof]);
        assert_eq!(type_text(&mut editor, "ab\x04").0, [KeyOutcome::Line(b"ab".to_vec())]);
    }

    #[test]
    fn a_shell_moves_in_the_line_and_recalls_earlier_ones() {
        let mut editor = LineEditor::default();
        editor.start_editing();
        assert_eq!(
            type_text(&mut editor, "eco hi\x1b[D\x1b[D\x1b[D\x1b[Dh\x1b[F!\r").0,
            [KeyOutcome::Line(b"echo hi!\n".to_vec())]
        );
        editor.start_editing();
        assert_eq!(type_text(&mut editor, "id\r").0, [KeyOutcome::Line(b"id\n".to_vec())]);
        editor.start_editing();
        assert_eq!(
            type_text(&mut editor, "x\x1b[A\x1b[A\r").0,
            [KeyOutcome::Line(b"echo hi!\n".to_vec())]
        );
    }
}

//! The lines that a terminal shows after some output, with carriage returns, backspaces and the
//! like applied.
//!
//! **Not modelled.** Colours and cursor movement over the whole screen: no program of the simulated
//! images uses them.

/// The lines of a terminal, and the column of the cursor in the last line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TerminalBuffer {
    lines: Vec<Vec<char>>,
    column: usize,
}

impl TerminalBuffer {
    /// The state after this output.
    #[must_use]
    pub fn of(written: &str) -> Self {
        let mut buffer = Self { lines: vec![Vec::new()], column: 0 };
        let mut characters = written.chars().peekable();
        while let Some(character) = characters.next() {
            match character {
                '\n' => {
                    buffer.lines.push(Vec::new());
                    buffer.column = 0;
                }
                '\r' => buffer.column = 0,
                '\u{8}' => buffer.column = buffer.column.saturating_sub(1),
                '\t' => {
                    for _ in 0..8 - buffer.column % 8 {
                        buffer.put(' ');
                    }
                }
                // An escape sequence ends with its first letter. Only `J`, which clears the screen,
                // is supported.
                '\u{1b}' => {
                    characters.next_if_eq(&'[');
                    if characters.by_ref().find(|character| !matches!(character, '0'..='?'))
                        == Some('J')
                    {
                        buffer = Self { lines: vec![Vec::new()], column: 0 };
                    }
                }
                control if control.is_control() => {}
                character => buffer.put(character),
            }
        }
        buffer
    }

    fn put(&mut self, character: char) {
        let column = self.column;
        let line = self.lines.last_mut().expect("a terminal has at least one line");
        if column < line.len() {
            line[column] = character;
        } else {
            line.push(character);
        }
        self.column += 1;
    }

    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.lines.iter().map(|line| line.iter().collect())
    }
}

/// Whether the output contains control characters of terminals.
#[must_use]
pub fn uses_terminal_codes(output: &str) -> bool {
    output.contains(['\r', '\u{8}', '\u{1b}'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_taken_back_is_not_seen() {
        let buffer = TerminalBuffer::of("/ # lx\u{8} \u{8}s\r\nbin  etc\r\n/ # echo\u{8}\u{8}");
        assert_eq!(buffer.lines().collect::<Vec<_>>(), ["/ # ls", "bin  etc", "/ # echo"]);

        assert_eq!(
            TerminalBuffer::of("old\n\u{1b}[H\u{1b}[Jnew").lines().collect::<Vec<_>>(),
            ["new"]
        );
    }
}

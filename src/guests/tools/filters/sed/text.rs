//! The texts that `sed` holds and prints, each of which knows whether its last line was ended.

use podlab_guest_common::escaped_bytes;

/// A line of the input, the pattern space or the hold space.
#[derive(Clone, Debug)]
pub(super) struct Space {
    pub(super) text: String,
    /// It is printed with a newline. Only the last line of a file can lack one.
    pub(super) is_ended: bool,
}

impl Space {
    pub(super) fn empty() -> Self {
        Self { text: String::new(), is_ended: true }
    }

    pub(super) fn append(&mut self, other: &Self, line_end: u8) {
        self.text.push(char::from(line_end));
        self.text += &other.text;
        self.is_ended = other.is_ended;
    }
}

/// Prints lines. A newline that was missing is supplied only if more output follows.
#[derive(Clone, Debug)]
pub(super) struct Printer {
    /// A newline, or NUL with `-z`.
    pub(super) line_end: u8,
    owes_line_end: bool,
}

impl Printer {
    pub(super) fn new() -> Self {
        Self { line_end: b'\n', owes_line_end: false }
    }

    pub(super) fn print(&mut self, text: &str, out: &mut Vec<u8>) {
        if std::mem::take(&mut self.owes_line_end) {
            out.push(self.line_end);
        }
        escaped_bytes::encode(text.as_bytes(), out);
    }

    pub(super) fn print_line(&mut self, text: &str, out: &mut Vec<u8>) {
        self.print(text, out);
        out.push(self.line_end);
    }

    pub(super) fn print_space(&mut self, space: &Space, out: &mut Vec<u8>) {
        if space.is_ended {
            self.print_line(&space.text, out);
        } else {
            self.print(&space.text, out);
            self.owes_line_end = true;
        }
    }
}

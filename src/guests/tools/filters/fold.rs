//! `fold [-s] [-w width]`: breaks long lines.

use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::{Invocation, parse_width, plain_open_error};
use super::lines::{LineBuffer, lines};
use super::{Demand, Filter, Profile};

const DEFAULT_WIDTH: usize = 80;
const BACKSPACE: u8 = 8;

#[derive(Clone, Debug)]
pub(crate) struct Fold {
    width: usize,
    /// `-s`: breaks between words where possible.
    at_spaces: bool,
    buffer: LineBuffer,
}

impl Fold {
    pub(crate) fn new(arguments: &Arguments, flavour: Flavour) -> Result<Self, String> {
        let width = match arguments.value('w') {
            Some(text) => parse_width(&text, "number of columns", flavour)?,
            None => DEFAULT_WIDTH,
        };
        Ok(Self {
            width,
            at_spaces: arguments.letters.contains('s'),
            buffer: LineBuffer::default(),
        })
    }

    fn fold(&self, bytes: &[u8], out: &mut Vec<u8>) {
        for line in lines(bytes) {
            self.fold_line(line.text, out);
            out.extend_from_slice(line.end);
        }
    }

    fn fold_line(&self, text: &[u8], out: &mut Vec<u8>) {
        let mut start = 0;
        let mut column = 0;
        let mut at = 0;
        while at < text.len() {
            let next = column_after(column, text[at]);
            // A character that is wider than the line still gets a line of its own.
            if next <= self.width || at == start {
                column = next;
                at += 1;
                continue;
            }

            let end = match text[start..at].iter().rposition(|byte| matches!(byte, b' ' | b'\t')) {
                Some(space) if self.at_spaces => start + space + 1,
                _ => at,
            };
            out.extend_from_slice(&text[start..end]);
            out.push(b'\n');

            // What follows the break is measured again, as a tab's width depends on its column.
            start = end;
            at = end;
            column = 0;
        }
        out.extend_from_slice(&text[start..]);
    }
}

impl Filter for Fold {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.inputs.open_error = plain_open_error;
        Self::new(&invocation.options("w"), invocation.flavour)
    }

    fn profile(&self) -> Profile {
        Profile::BYTES
    }

    fn on_open(&mut self, _file: Option<&str>, out: &mut Vec<u8>) {
        self.on_end(out);
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        self.buffer.push(bytes);
        let complete = self.buffer.take_complete();
        self.fold(&complete, out);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        let rest = self.buffer.take_all();
        self.fold(&rest, out);
        0
    }

    fn has_overflowed(&self) -> bool {
        self.buffer.has_overflowed()
    }
}

fn column_after(column: usize, byte: u8) -> usize {
    match byte {
        b'\t' => column + 8 - column % 8,
        BACKSPACE => column.saturating_sub(1),
        b'\r' => 0,
        _ => column + 1,
    }
}

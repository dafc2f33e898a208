//! `nl`: numbers lines. The count goes on from one file to the next.

use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::{Invocation, parse_width, plain_open_error};
use super::lines::{LineBuffer, lines};
use super::{Demand, Filter, Profile};

const DEFAULT_WIDTH: usize = 6;

#[derive(Clone, Debug)]
pub(crate) struct Nl {
    /// The number of the next line; `-v` gives the first.
    next: i64,
    /// `-i`
    step: i64,
    /// `-w`
    width: usize,
    /// `-s`
    separator: String,
    /// `-b`: `a` numbers all lines, `t` those that are not empty, `n` none.
    body_style: char,
    /// `-n`: `ln` aligns left, `rn` right, `rz` right with zeros.
    format: String,
    buffer: LineBuffer,
}

impl Nl {
    pub(crate) fn new(arguments: &Arguments, flavour: Flavour) -> Result<Self, String> {
        let width = match arguments.value('w') {
            Some(text) => parse_width(&text, "line number field width", flavour)?,
            None => DEFAULT_WIDTH,
        };

        check_choice(arguments, 'b', &["a", "t", "n"], "body numbering style")?;
        check_choice(arguments, 'n', &["ln", "rn", "rz"], "line numbering format")?;

        Ok(Self {
            next: number_or_one(arguments, 'v', "starting line number")?,
            step: number_or_one(arguments, 'i', "line number increment")?,
            width,
            separator: arguments.value('s').unwrap_or_else(|| "\t".to_owned()),
            body_style: arguments.value('b').and_then(|text| text.chars().next()).unwrap_or('t'),
            format: arguments.value('n').unwrap_or_else(|| "rn".to_owned()),
            buffer: LineBuffer::default(),
        })
    }

    fn number(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        for line in lines(bytes) {
            let is_counted =
                self.body_style == 'a' || (self.body_style == 't' && !line.text.is_empty());
            let margin = if is_counted {
                self.next_margin()
            } else {
                " ".repeat(self.width + self.separator.len())
            };

            out.extend_from_slice(margin.as_bytes());
            out.extend_from_slice(line.text);
            // `nl` adds a missing final newline.
            out.push(b'\n');
        }
    }

    fn next_margin(&mut self) -> String {
        let Self { next: number, width, .. } = *self;
        self.next = number.saturating_add(self.step);

        let number = match self.format.as_str() {
            "ln" => format!("{number:<width$}"),
            "rz" => format!("{number:0>width$}"),
            _ => format!("{number:>width$}"),
        };
        number + &self.separator
    }
}

fn check_choice(
    arguments: &Arguments,
    letter: char,
    choices: &[&str],
    what: &str,
) -> Result<(), String> {
    match arguments.value(letter).filter(|text| !choices.contains(&text.as_str())) {
        Some(text) if text.starts_with('p') => Err("podlab does not model patterns here".into()),
        Some(text) => Err(format!("invalid {what}: '{text}'")),
        None => Ok(()),
    }
}

fn number_or_one(arguments: &Arguments, letter: char, what: &str) -> Result<i64, String> {
    let Some(text) = arguments.value(letter) else { return Ok(1) };
    text.parse().map_err(|_| format!("invalid {what}: '{text}'"))
}

impl Filter for Nl {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.inputs.open_error = plain_open_error;
        Self::new(&invocation.options("bivswn"), invocation.flavour)
    }

    fn profile(&self) -> Profile {
        Profile::BYTES
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        self.buffer.push(bytes);
        let complete = self.buffer.take_complete();
        self.number(&complete, out);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        let rest = self.buffer.take_all();
        self.number(&rest, out);
        0
    }

    fn has_overflowed(&self) -> bool {
        self.buffer.has_overflowed()
    }
}

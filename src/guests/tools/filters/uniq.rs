//! `uniq [-ci] [-d | -u]`: prints one line for each run of equal lines.

use podlab_guest_common::escaped_bytes;

use super::invocation::Invocation;
use super::{Demand, Filter, print_line};

#[derive(Clone, Debug)]
pub(crate) struct Uniq {
    /// The line of the current run.
    pub(crate) last: Option<String>,
    /// The length of the current run.
    pub(crate) count: u64,
    /// `-c`
    pub(crate) shows_count: bool,
    /// `-i`
    pub(crate) ignores_case: bool,
    /// `Some(true)` for `-d`, `Some(false)` for `-u`.
    pub(crate) only_repeated: Option<bool>,
    /// Both `-d` and `-u`, which no run satisfies.
    pub(crate) prints_nothing: bool,
}

impl Uniq {
    fn end_run(&mut self, out: &mut Vec<u8>) {
        let Some(line) = self.last.take() else { return };
        if self.prints_nothing
            || self.only_repeated.is_some_and(|is_repeated| is_repeated != (self.count > 1))
        {
            return;
        }

        if self.shows_count {
            print_line(format!("{:>7} {line}", self.count), out);
        } else {
            print_line(line, out);
        }
    }
}

impl Filter for Uniq {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let letters = invocation.options("").letters;
        if invocation.inputs.files.len() > 1 {
            return Err("podlab does not model an output file here; use >".to_owned());
        }

        let only_repeated = match (letters.contains('u'), letters.contains('d')) {
            (true, _) => Some(false),
            (false, true) => Some(true),
            (false, false) => None,
        };
        Ok(Self {
            last: None,
            count: 0,
            shows_count: letters.contains('c'),
            ignores_case: letters.contains('i'),
            only_repeated,
            prints_nothing: letters.contains('u') && letters.contains('d'),
        })
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        let line = escaped_bytes::decode(line);
        let is_repeat = self.last.as_deref().is_some_and(|last| {
            last == line || (self.ignores_case && last.eq_ignore_ascii_case(&line))
        });
        if is_repeat {
            self.count += 1;
        } else {
            self.end_run(out);
            self.last = Some(line.into_owned());
            self.count = 1;
        }
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        self.end_run(out);
        0
    }
}

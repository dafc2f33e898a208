//! `cat`: copies its inputs, or with options numbers their lines and shows what is invisible.

use podlab_machine::guest::{CommandError, Context, Guest};

use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::{Demand, Filter, Profile};
use crate::usage::CommandLine;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    if CommandLine::of(context).options.is_empty() {
        super::start::<Cat>(context)
    } else {
        super::start::<Show>(context)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Cat;

impl Filter for Cat {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.options("");
        invocation.inputs.skips_own_output = invocation.flavour == Flavour::Gnu;
        Ok(Self)
    }

    fn profile(&self) -> Profile {
        Profile::COPY
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        out.extend_from_slice(bytes);
        Demand::More
    }
}

#[derive(Clone, Debug)]
struct Show {
    /// `-n` or `-b`
    numbers_lines: bool,
    /// `-b`
    skips_empty_lines: bool,
    squeezes: bool,
    shows_ends: bool,
    shows_tabs: bool,
    shows_controls: bool,
    number: u64,
    /// The newlines in a row that the input ends with so far; it starts as after one.
    newlines: u8,
}

impl Show {
    fn show(&self, byte: u8, out: &mut Vec<u8>) {
        match byte {
            b'\n' if self.shows_ends => out.extend_from_slice(b"$\n"),
            b'\t' if self.shows_tabs => out.extend_from_slice(b"^I"),
            b'\n' | b'\t' => out.push(byte),
            _ if self.shows_controls => {
                if !byte.is_ascii() {
                    out.extend_from_slice(b"M-");
                }
                match byte & 0x7f {
                    control if control.is_ascii_control() => out.extend([b'^', control ^ 0x40]),
                    plain => out.push(plain),
                }
            }
            _ => out.push(byte),
        }
    }
}

impl Filter for Show {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let letters = invocation.options("").letters;
        Ok(Self {
            numbers_lines: letters.contains(['n', 'b']),
            skips_empty_lines: letters.contains('b'),
            squeezes: letters.contains('s'),
            shows_ends: letters.contains(['E', 'A', 'e']),
            shows_tabs: letters.contains(['T', 'A', 't']),
            shows_controls: letters.contains(['v', 'A', 'e', 't']),
            number: 0,
            newlines: 1,
        })
    }

    fn profile(&self) -> Profile {
        Profile::COPY
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        for &byte in bytes {
            let is_newline = byte == b'\n';
            if is_newline && self.squeezes && self.newlines >= 2 {
                continue;
            }
            if self.newlines > 0 && self.numbers_lines && !(is_newline && self.skips_empty_lines) {
                self.number += 1;
                out.extend(format!("{:6}\t", self.number).bytes());
            }

            self.newlines = if is_newline { self.newlines.saturating_add(1) } else { 0 };
            self.show(byte, out);
        }
        Demand::More
    }
}

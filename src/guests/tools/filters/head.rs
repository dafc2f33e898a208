//! `head [-n [-]lines | -c [-]bytes]`: the beginning of each input.

use std::collections::VecDeque;

use podlab_guest_common::escaped_bytes;
use podlab_guest_common::operand;
use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_bytes;

use super::invocation::{Invocation, usual_open_error};
use super::{Demand, Filter, LINE_OVERHEAD, Profile, Zeros, print_line};
use crate::allocate::parse_size;
use crate::usage::Given;

/// The lines that `head` and `tail` print without options.
const DEFAULT_LINES: usize = 10;

#[derive(Clone, Debug)]
pub(crate) enum Head {
    Lines {
        left: usize,
    },
    /// `-n -2`: a line is printed once `count` more have followed it.
    AllButLastLines {
        count: usize,
        held: VecDeque<String>,
    },
    Bytes {
        left: usize,
    },
    /// `-c -2`: a byte is printed once `count` more have followed it.
    AllButLastBytes {
        count: usize,
        held: VecDeque<u8>,
    },
}

impl Filter for Head {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        Ok(match Amount::parse(invocation)? {
            Amount { unit: Unit::Lines, sign: Some('-'), count } => {
                Self::AllButLastLines { count, held: VecDeque::new() }
            }
            Amount { unit: Unit::Lines, count, .. } => Self::Lines { left: count },
            Amount { unit: Unit::Bytes, sign: Some('-'), count } => {
                Self::AllButLastBytes { count, held: VecDeque::new() }
            }
            Amount { unit: Unit::Bytes, count, .. } => Self::Bytes { left: count },
        })
    }

    fn profile(&self) -> Profile {
        match self {
            Self::Lines { .. } => Profile { zeros: Zeros::NotModelled, ..Profile::LINES },
            Self::AllButLastLines { .. } => Profile::LINES,
            Self::Bytes { left } => Profile { zeros: Zeros::Read(*left), ..Profile::BYTES },
            Self::AllButLastBytes { .. } => Profile { zeros: Zeros::NotModelled, ..Profile::BYTES },
        }
    }

    fn on_input(&mut self, input: &[u8], out: &mut Vec<u8>) -> Demand {
        match self {
            Self::Lines { left } => {
                if *left > 0 {
                    print_line(input, out);
                    *left -= 1;
                }
                Demand::more_if(*left > 0)
            }
            Self::AllButLastLines { count, held } => {
                held.push_back(escaped_bytes::decode(input).into_owned());
                if held.len() > *count
                    && let Some(line) = held.pop_front()
                {
                    print_line(line, out);
                }
                Demand::More
            }
            Self::Bytes { left } => {
                let count = input.len().min(*left);
                out.extend_from_slice(&input[..count]);
                *left -= count;
                Demand::more_if(*left > 0)
            }
            Self::AllButLastBytes { count, held } => {
                held.extend(input);
                out.extend(held.drain(..held.len().saturating_sub(*count)));
                Demand::More
            }
        }
    }

    fn on_unended_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        let prints_it =
            matches!(self, Self::Lines { left: 1.. } | Self::AllButLastLines { count: 0, .. });
        let demand = self.on_input(line, out);
        if prints_it {
            out.pop();
        }
        demand
    }

    fn held_bytes(&self) -> usize {
        match self {
            Self::AllButLastLines { held, .. } => {
                held.iter().map(|line| line.len() + LINE_OVERHEAD).sum()
            }
            Self::AllButLastBytes { held, .. } => held.len(),
            Self::Lines { .. } | Self::Bytes { .. } => 0,
        }
    }
}

/// How much `head` or `tail` is asked for.
pub(super) struct Amount {
    pub(super) unit: Unit,
    pub(super) sign: Option<char>,
    pub(super) count: usize,
}

pub(super) enum Unit {
    Lines,
    Bytes,
}

impl Amount {
    /// Also notes how the two tools read their files.
    pub(super) fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let line = invocation.command_line()?;
        invocation.inputs.has_titles = true;
        invocation.inputs.hides_titles = line.has("-q");
        invocation.inputs.follows = line.last_of(&["-f", "-F", "--follow"]).is_some();
        invocation.inputs.open_error = open_error;

        let Some(given) = line.last_of(&["-n", "-c", Given::DASHED]) else {
            // `tail +2` is the old way to write `tail -n +2`.
            let first = invocation.args.first().filter(|_| invocation.name == "tail");
            if let Some(count) = first.and_then(|word| parse_count(word.strip_prefix('+')?)) {
                invocation.inputs.files.remove(0);
                return Ok(Self { unit: Unit::Lines, sign: Some('+'), count });
            }
            return Ok(Self { unit: Unit::Lines, sign: None, count: DEFAULT_LINES });
        };
        let (unit, name) =
            if given.key == "-c" { (Unit::Bytes, "bytes") } else { (Unit::Lines, "lines") };
        let text = given.text();
        let sign = text.chars().next().filter(|c| "+-".contains(*c));

        let count = parse_count(&text[usize::from(sign.is_some())..]).ok_or_else(|| {
            let text = text.trim_prefix('-');
            match invocation.flavour {
                Flavour::Gnu => format!("invalid number of {name}: '{text}'"),
                Flavour::Busybox => format!("invalid number '{}'", text.trim_start_matches('+')),
            }
        })?;
        Ok(Self { unit, sign, count })
    }
}

/// `M` is a power of 1024, and `MB` one of 1000.
fn parse_count(text: &str) -> Option<usize> {
    if !text.starts_with(|c: char| c.is_ascii_digit()) || text.contains('.') {
        return None;
    }
    let count = text.parse().ok().or_else(|| parse_size(text)).or_else(|| parse_bytes(text))?;
    Some(usize::try_from(count).unwrap_or(usize::MAX))
}

/// The message of `head` and `tail`.
pub(super) fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match flavour {
        Flavour::Busybox => usual_open_error(file, error, flavour),
        Flavour::Gnu if error == Errno::IsDirectory => {
            format!("error reading {}: {error}", operand::quoted(file))
        }
        Flavour::Gnu => format!("cannot open {} for reading: {error}", operand::quoted(file)),
    }
}

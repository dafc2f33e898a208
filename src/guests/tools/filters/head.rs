//! `head [-n [-]lines | -c bytes]`: the beginning of each input.

use std::collections::VecDeque;

use super::invocation::{Invocation, usual_open_error};
use super::{Demand, Filter, LINE_OVERHEAD, Profile, Zeros, print_line};
use crate::allocate::parse_size;
use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_bytes;

/// The lines that `head` and `tail` print without options.
pub(super) const DEFAULT_LINES: usize = 10;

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
}

impl Filter for Head {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let arguments = invocation.options("nc");
        invocation.inputs.has_titles = true;
        invocation.inputs.open_error = open_error;

        if let Some(bytes) = arguments.value('c') {
            return Ok(Self::Bytes { left: byte_count(&bytes) });
        }
        Ok(match arguments.value('n').as_deref().and_then(|lines| lines.strip_prefix('-')) {
            Some(count) => {
                Self::AllButLastLines { count: count.parse().unwrap_or(0), held: VecDeque::new() }
            }
            None => Self::Lines { left: arguments.number('n').unwrap_or(DEFAULT_LINES) },
        })
    }

    fn profile(&self) -> Profile {
        match self {
            Self::Lines { .. } => Profile { zeros: Zeros::NotModelled, ..Profile::LINES },
            Self::AllButLastLines { .. } => Profile::LINES,
            Self::Bytes { left } => Profile { zeros: Zeros::Read(*left), ..Profile::BYTES },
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
                held.push_back(String::from_utf8_lossy(input).into_owned());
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
        }
    }

    fn held_bytes(&self) -> usize {
        let Self::AllButLastLines { held, .. } = self else { return 0 };
        held.iter().map(|line| line.len() + LINE_OVERHEAD).sum()
    }
}

/// The value of `-c`, in which `M` is a power of 1024 and `MB` one of 1000.
pub(super) fn byte_count(text: &str) -> usize {
    let bytes = parse_size(text).or_else(|| parse_bytes(text)).unwrap_or(0);
    usize::try_from(bytes).unwrap_or(usize::MAX)
}

/// The message of `head` and `tail`.
pub(super) fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match flavour {
        Flavour::Busybox => usual_open_error(file, error, flavour),
        Flavour::Gnu => format!("cannot open '{file}' for reading: {error}"),
    }
}

//! `tail [-f] [-n [+]lines | -c [+]bytes]`: the end of each input.
//!
//! For `-f` on files, see [`Follow`](super::follow::Follow).

use std::collections::VecDeque;

use super::head::{Amount, Unit};
use super::invocation::Invocation;
use super::{Demand, Filter, LINE_OVERHEAD, Profile, Zeros, print_line};

#[derive(Clone, Debug)]
pub(crate) enum Tail {
    LastLines {
        count: usize,
        held: VecDeque<Vec<u8>>,
    },
    /// `-n +3`. Lines count from 1.
    FromLine {
        first: usize,
        seen: usize,
    },
    LastBytes {
        count: usize,
        held: VecDeque<u8>,
    },
    /// `-c +3`
    FromByte {
        /// The bytes that are still to be left out.
        skips: usize,
    },
    /// `-f` on a stream, after its last lines: whatever comes is copied.
    Following,
}

impl Filter for Tail {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        Ok(match Amount::parse(invocation)? {
            Amount { unit: Unit::Lines, sign: Some('+'), count } => {
                Self::FromLine { first: count, seen: 0 }
            }
            Amount { unit: Unit::Lines, count, .. } => {
                Self::LastLines { count, held: VecDeque::new() }
            }
            Amount { unit: Unit::Bytes, sign: Some('+'), count } => {
                Self::FromByte { skips: count.saturating_sub(1) }
            }
            Amount { unit: Unit::Bytes, count, .. } => {
                Self::LastBytes { count, held: VecDeque::new() }
            }
        })
    }

    fn profile(&self) -> Profile {
        match self {
            Self::LastLines { .. } | Self::FromLine { .. } => Profile::LINES,
            Self::LastBytes { .. } => Profile { zeros: Zeros::Read(usize::MAX), ..Profile::BYTES },
            Self::FromByte { .. } | Self::Following => Profile::COPY,
        }
    }

    fn on_input(&mut self, input: &[u8], out: &mut Vec<u8>) -> Demand {
        match self {
            Self::LastLines { count, held } => {
                held.push_back(input.to_vec());
                if held.len() > *count {
                    held.pop_front();
                }
            }
            Self::FromLine { first, seen } => {
                *seen += 1;
                if *seen >= *first {
                    print_line(input, out);
                }
            }
            Self::LastBytes { count, held } => {
                held.extend(input);
                held.drain(..held.len().saturating_sub(*count));
            }
            Self::FromByte { skips } => {
                let skipped = input.len().min(*skips);
                *skips -= skipped;
                out.extend_from_slice(&input[skipped..]);
            }
            Self::Following => out.extend_from_slice(input),
        }
        Demand::More
    }

    fn on_unended_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        // Each file has a filter of its own, so this is the last line, and ends whatever is printed.
        let printed_before = out.len();
        self.on_input(line, out);
        self.on_end(out);
        if out.len() > printed_before {
            out.pop();
        }
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        match self {
            Self::LastLines { held, .. } => {
                for line in held.drain(..) {
                    print_line(line, out);
                }
            }
            Self::LastBytes { held, .. } => out.extend(held.drain(..)),
            Self::FromLine { .. } | Self::FromByte { .. } | Self::Following => {}
        }
        0
    }

    fn on_pause(&mut self, out: &mut Vec<u8>) -> bool {
        if !matches!(self, Self::LastLines { .. }) {
            return false;
        }
        self.on_end(out);
        *self = Self::Following;
        true
    }

    fn held_bytes(&self) -> usize {
        match self {
            Self::LastLines { held, .. } => {
                held.iter().map(|line| line.len() + LINE_OVERHEAD).sum()
            }
            Self::LastBytes { held, .. } => held.len(),
            Self::FromLine { .. } | Self::FromByte { .. } | Self::Following => 0,
        }
    }
}

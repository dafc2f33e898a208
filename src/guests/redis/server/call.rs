//! The context of one Redis data command, with helpers for numbers, ranges and glob patterns.

use std::sync::Arc;

use podlab_engine::fnv;

use super::database::Database;
use super::error::{NOT_A_FLOAT, NOT_A_NUMBER, RedisError, SYNTAX};
use super::resp::{Reply, Text, parse_integer};

pub(crate) type CommandResult = Result<Reply, RedisError>;

/// A command that reads or changes data.
pub(crate) struct Call<'c> {
    /// Lowercase.
    pub(crate) name: &'static str,
    /// `args[0]` is the command name.
    pub(crate) args: &'c [Text],
    pub(crate) db: &'c mut Database,
    /// Milliseconds since 1970.
    pub(crate) now: i64,
    /// A deterministic random seed.
    pub(crate) seed: u64,
}

impl<'c> Call<'c> {
    pub(crate) fn arg(&self, index: usize) -> Result<&'c Text, RedisError> {
        self.args.get(index).ok_or_else(|| SYNTAX.into())
    }

    /// The argument in lowercase; empty if it is missing.
    pub(crate) fn option(&self, index: usize) -> String {
        self.args.get(index).map(|arg| lower(arg)).unwrap_or_default()
    }

    pub(crate) fn key(&self) -> &'c Text {
        &self.args[1]
    }

    pub(crate) fn args_from(&self, from: usize) -> &'c [Text] {
        self.args.get(from..).unwrap_or_default()
    }

    pub(crate) fn number(&self, index: usize) -> Result<i64, RedisError> {
        parse_integer(self.arg(index)?).ok_or_else(|| NOT_A_NUMBER.into())
    }

    pub(crate) fn float(&self, index: usize) -> Result<f64, RedisError> {
        parse_float(self.arg(index)?).ok_or_else(|| NOT_A_FLOAT.into())
    }
}

pub(crate) fn lower(arg: &[u8]) -> String {
    String::from_utf8_lossy(arg).to_lowercase()
}

pub(crate) fn parse_float(arg: &[u8]) -> Option<f64> {
    let number: f64 = std::str::from_utf8(arg).ok()?.parse().ok()?;
    (!number.is_nan()).then_some(number)
}

/// A score as Redis writes it: the shortest text that means the same number.
pub(crate) fn format_float(number: f64) -> String {
    if number.is_infinite() {
        return if number > 0.0 { "inf".into() } else { "-inf".into() };
    }

    let size = number.abs();
    // Rust writes neither an exponent by itself, nor the `+` in one.
    if size != 0.0 && !(1e-5..1e17).contains(&size) {
        let text = format!("{number:e}");
        return if text.contains("e-") { text } else { text.replace('e', "e+") };
    }
    format!("{number}")
}

/// The sum of `INCRBYFLOAT`: Redis adds with more digits than it shows.
pub(crate) fn add_floats(one: f64, other: f64) -> Option<Text> {
    let sum = one + other;
    // Rounding to 15 digits hides the binary error, so that 0.1 + 0.2 is 0.3.
    let rounded: f64 = format!("{sum:.14e}").parse().ok()?;
    sum.is_finite().then(|| Text::from(format_float(rounded).as_bytes()))
}

/// Converts inclusive Redis indexes, which count from the end if negative, to a range within
/// `length`.
pub(crate) fn resolve_range(from: i64, to: i64, length: usize) -> std::ops::Range<usize> {
    let size = i64::try_from(length).unwrap_or(i64::MAX);
    let from = absolute_index(from, size).max(0);
    let to = absolute_index(to, size).min(size - 1);

    if from > to {
        0..0
    } else {
        usize::try_from(from).unwrap_or(0)..usize::try_from(to + 1).unwrap_or(0)
    }
}

/// A negative index counts from the end.
fn absolute_index(at: i64, size: i64) -> i64 {
    if at < 0 { at + size } else { at }
}

/// A negative index counts from the end.
pub(crate) fn resolve_index(at: i64, length: usize) -> Option<usize> {
    let at = if at < 0 { at + i64::try_from(length).ok()? } else { at };
    usize::try_from(at).ok().filter(|at| *at < length)
}

/// podlab's own limit, because the pattern is matched against every key.
const PATTERN_MAX: usize = 4_096;

pub(crate) fn check_pattern(text: &Text) -> Result<&Text, RedisError> {
    if text.len() > PATTERN_MAX {
        Err("ERR podlab takes patterns of at most 4096 bytes".into())
    } else {
        Ok(text)
    }
}

/// Supports `*`, `?`, `[a-c]`, `[^x]` and `\`. Source: `stringmatchlen` in `util.c`.
pub(crate) fn glob_matches(mut pattern: &[u8], mut text: &[u8]) -> bool {
    // Where the text resumed after the last `*`, and the pattern that follows it.
    let mut backtrack: Option<(&[u8], &[u8])> = None;
    loop {
        if let [b'*', rest @ ..] = pattern {
            pattern = rest;
            backtrack = Some((text, rest));
            continue;
        }

        match (pattern.is_empty(), text.split_first()) {
            (true, None) => return true,
            (false, Some((byte, after))) if let Some(rest) = match_one(pattern, *byte) => {
                pattern = rest;
                text = after;
            }
            // Mismatch: let the last `*` consume one more byte.
            _ => match backtrack {
                Some(([_, after @ ..], rest)) => {
                    text = after;
                    pattern = rest;
                    backtrack = Some((after, rest));
                }
                _ => return false,
            },
        }
    }
}

/// If the pattern's first element matches `byte`, returns the rest of the pattern.
fn match_one(pattern: &[u8], byte: u8) -> Option<&[u8]> {
    let (first, rest) = pattern.split_first()?;
    match first {
        b'?' => Some(rest),
        b'[' => {
            let (is_negated, class) =
                rest.strip_prefix(b"^").map_or((false, rest), |class| (true, class));
            let (is_in, rest) = in_class(class, byte);
            (is_in != is_negated).then_some(rest)
        }
        b'\\' if !rest.is_empty() => (rest[0] == byte).then_some(&rest[1..]),
        own => (*own == byte).then_some(rest),
    }
}

/// Matches a class such as `a-c]`. Also returns the pattern after the `]`.
fn in_class(mut class: &[u8], byte: u8) -> (bool, &[u8]) {
    let mut is_in = false;
    loop {
        class = match class {
            [] => return (is_in, class),
            [b']', rest @ ..] => return (is_in, rest),
            [b'\\', one, rest @ ..] => {
                is_in |= *one == byte;
                rest
            }
            [one, b'-', other, rest @ ..] => {
                is_in |= (*one.min(other)..=*one.max(other)).contains(&byte);
                rest
            }
            [one, rest @ ..] => {
                is_in |= *one == byte;
                rest
            }
        };
    }
}

/// Gives keys a deterministic order that looks random.
pub(crate) fn key_hash(text: &[u8]) -> u32 {
    // 0 is where a scan begins and ends.
    fnv::hash_32a(text).max(1)
}

/// Picks `count` members, with replacement if `may_repeat`.
pub(crate) fn random_members<'m>(
    members: impl IntoIterator<Item = &'m Text>,
    count: usize,
    may_repeat: bool,
    seed: u64,
) -> Vec<Text> {
    let mut left: Vec<Text> = members.into_iter().cloned().collect();
    let mut drawn = Vec::new();
    let mut seed = seed;

    while drawn.len() < count && !left.is_empty() {
        // One step of a linear congruential generator, whose high bits are the better ones.
        seed = seed.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
        let index = usize::try_from((seed >> 33) % left.len() as u64).unwrap_or(0);
        drawn.push(if may_repeat { Arc::clone(&left[index]) } else { left.swap_remove(index) });
    }
    drawn
}

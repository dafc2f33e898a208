//! `sort`: orders lines by keys, as text or as numbers. Text compares bytewise, as in the C locale.

use std::cmp::Ordering;

use podlab_engine::Sort as _;
use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::{Invocation, values_of};
use super::{Demand, Filter, Profile, print_line};

/// `-k 2.3,4n`
#[derive(Clone, Debug)]
struct Key {
    first: Position,
    last: Option<Position>,
    flags: String,
}

/// A field, and a character in it. Both count from 1, and the character 0 is none.
#[derive(Clone, Copy, Debug)]
struct Position {
    field: usize,
    character: usize,
}

impl Key {
    fn parse(text: &str) -> Result<Self, String> {
        let mut flags = String::new();
        let mut positions = Vec::new();
        for part in text.splitn(2, ',') {
            let letters = part.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
            let numbers = &part[..part.len() - letters.len()];
            let (field, character) = numbers.split_once('.').unwrap_or((numbers, "0"));
            let (Ok(field), Ok(character)) = (field.parse(), character.parse()) else {
                let place = if positions.is_empty() { "at field start" } else { "after ','" };
                return Err(format!("invalid number {place}: invalid count at start of '{part}'"));
            };
            if field == 0 {
                return Err(format!("field number is zero: invalid field specification '{text}'"));
            }
            positions.push(Position { field, character });
            flags += letters;
        }

        match flags.chars().find(|letter| !"bfghnrV".contains(*letter)) {
            None => Ok(Self { first: positions[0], last: positions.get(1).copied(), flags }),
            Some(letter @ ('d' | 'i' | 'M' | 'R')) => {
                Err(format!("podlab does not model the order {letter}"))
            }
            Some(_) => {
                Err(format!("stray character in field spec: invalid field specification '{text}'"))
            }
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Sort {
    lines: Vec<String>,
    flags: String,
    separator: Option<char>,
    keys: Vec<Key>,
}

impl Sort {
    #[must_use]
    pub(crate) fn new(arguments: &Arguments) -> Self {
        let keys = values_of(arguments, 'k').into_iter().flat_map(Key::parse).collect();
        let separator = arguments.value('t').and_then(|text| text.chars().next());
        Self { lines: Vec::new(), flags: arguments.letters.clone(), separator, keys }
    }

    pub(crate) fn take_sorted(&mut self) -> Vec<String> {
        let mut lines = std::mem::take(&mut self.lines);
        let is_unique = self.flags.contains('u');
        lines.stable_sort_by(|left, right| {
            let order = self.compare(left, right);
            // Lines with equal keys are compared as a whole.
            let tie_break = if is_unique || self.flags.contains('s') {
                Ordering::Equal
            } else {
                left.cmp(right)
            };
            order.then(if self.flags.contains('r') { tie_break.reverse() } else { tie_break })
        });

        if is_unique {
            lines.dedup_by(|right, left| self.compare(left, right) == Ordering::Equal);
        }
        lines
    }

    fn compare(&self, left: &str, right: &str) -> Ordering {
        if self.keys.is_empty() {
            return compare_with_flags(left, right, &self.flags);
        }

        let orders = self.keys.iter().map(|key| {
            // A key with flags of its own ignores the global ones.
            let flags = if key.flags.is_empty() { &self.flags } else { &key.flags };
            compare_with_flags(
                self.key_text(left, key, flags),
                self.key_text(right, key, flags),
                flags,
            )
        });
        orders.fold(Ordering::Equal, Ordering::then)
    }

    fn key_text<'l>(&self, line: &'l str, key: &Key, flags: &str) -> &'l str {
        let mut fields = Vec::new();
        let mut from = 0;
        match self.separator {
            Some(separator) => {
                for (at, _) in line.match_indices(separator) {
                    fields.push((from, at));
                    from = at + separator.len_utf8();
                }
            }
            None => {
                // Whitespace belongs to the following field.
                let bytes = line.as_bytes();
                for at in 1..bytes.len() {
                    if matches!(bytes[at], b' ' | b'\t') && !matches!(bytes[at - 1], b' ' | b'\t') {
                        fields.push((from, at));
                        from = at;
                    }
                }
            }
        }
        fields.push((from, line.len()));

        let Some(&first) = fields.get(key.first.field - 1) else { return "" };
        let start = offset(line, first, key.first.character.saturating_sub(1), flags);
        let end = match key.last.map(|last| (fields.get(last.field - 1), last.character)) {
            Some((Some(&(_, end)), 0)) => end,
            Some((Some(&last), count)) => offset(line, last, count, flags),
            _ => line.len(),
        };
        line.get(start..end).unwrap_or("")
    }
}

/// Where in the line a field is after `count` characters.
fn offset(line: &str, (start, end): (usize, usize), count: usize, flags: &str) -> usize {
    let field = &line[start..end];
    let blanks = if flags.contains('b') { field.len() - field.trim_start().len() } else { 0 };
    (start + blanks).saturating_add(count).min(line.len())
}

fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match (flavour, error) {
        (Flavour::Busybox, _) => format!("{file}: {error}"),
        (Flavour::Gnu, Errno::IsDirectory) => format!("read failed: {file}: {error}"),
        (Flavour::Gnu, _) => format!("cannot read: {file}: {error}"),
    }
}

impl Filter for Sort {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        // The exit code 1 is reserved for `-c`, where it means that the input is not sorted.
        invocation.inputs.failure_code = 2;
        invocation.inputs.stops_at_open_error = true;
        invocation.inputs.open_error = open_error;

        let arguments = invocation.options("kto");
        for key in values_of(&arguments, 'k') {
            Key::parse(key)?;
        }
        if let Some(text) = arguments.value('t').filter(|text| text.chars().count() > 1) {
            return Err(format!("multi-character tab '{text}'"));
        }
        invocation.inputs.output = arguments.value('o');
        Ok(Self::new(&arguments))
    }

    fn profile(&self) -> Profile {
        Profile { buffers_all_input: true, ..Profile::LINES }
    }

    fn on_input(&mut self, line: &[u8], _out: &mut Vec<u8>) -> Demand {
        self.lines.push(escaped_bytes::decode(line).into_owned());
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        for line in self.take_sorted() {
            print_line(line, out);
        }
        0
    }
}

fn compare_with_flags(mut left: &str, mut right: &str, flags: &str) -> Ordering {
    if flags.contains('b') {
        left = left.trim_start();
        right = right.trim_start();
    }

    let order = if flags.contains('n') {
        leading_number(left).total_cmp(&leading_number(right))
    } else if flags.contains('g') {
        general_number(left).total_cmp(&general_number(right))
    } else if flags.contains('h') {
        let by_number = leading_number(left).total_cmp(&leading_number(right));
        magnitude(left).cmp(&magnitude(right)).then(by_number)
    } else if flags.contains('V') {
        compare_versions(left, right)
    } else if flags.contains('f') {
        left.to_uppercase().cmp(&right.to_uppercase())
    } else {
        left.cmp(right)
    };
    if flags.contains('r') { order.reverse() } else { order }
}

fn number_length(text: &str) -> usize {
    let text = text.trim_start();
    let sign = usize::from(text.starts_with('-'));
    sign + text[sign..].bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b'.').count()
}

fn leading_number(text: &str) -> f64 {
    text.trim_start()[..number_length(text)].parse().unwrap_or(0.0)
}

/// `-g`: it may have an exponent, and what is no number comes first.
fn general_number(text: &str) -> f64 {
    let mut words = text.trim_start().split(|c: char| !c.is_ascii_digit() && !"+-.eE".contains(c));
    let number = words.next().unwrap_or_default().trim_end_matches(['+', '-', 'e', 'E']);
    number.parse().unwrap_or(f64::NEG_INFINITY)
}

/// `-h`: the rank of the suffix, which counts before the number, so that `3000` is less than `2K`.
fn magnitude(text: &str) -> i32 {
    let suffix = text.trim_start()[number_length(text)..].chars().next();
    let suffix = suffix.map(|c| if c == 'k' { 'K' } else { c });
    let ranked = (1..).zip("KMGTPEZY".chars()).find(|(_, unit)| Some(*unit) == suffix);
    match (ranked, leading_number(text).partial_cmp(&0.0)) {
        (Some((rank, _)), Some(Ordering::Greater)) => rank,
        (Some((rank, _)), Some(Ordering::Less)) => -rank,
        _ => 0,
    }
}

/// `-V`: runs of digits compare numerically.
fn compare_versions(mut left: &str, mut right: &str) -> Ordering {
    loop {
        let (left_digits, left_rest) = left.split_at(leading_digits(left));
        let (right_digits, right_rest) = right.split_at(leading_digits(right));
        if !left_digits.is_empty() && !right_digits.is_empty() {
            let left_number = left_digits.parse().unwrap_or(u64::MAX);
            let right_number = right_digits.parse().unwrap_or(u64::MAX);
            if left_number != right_number {
                return left_number.cmp(&right_number);
            }
            left = left_rest;
            right = right_rest;
            continue;
        }

        match (left.chars().next(), right.chars().next()) {
            (Some(a), Some(b)) if a == b => {
                left = &left[a.len_utf8()..];
                right = &right[b.len_utf8()..];
            }
            (a, b) => return a.cmp(&b),
        }
    }
}

fn leading_digits(text: &str) -> usize {
    text.bytes().take_while(u8::is_ascii_digit).count()
}

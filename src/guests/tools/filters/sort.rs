//! `sort`: orders lines by keys, as text or as numbers. Text compares bytewise, as in the C locale.

use std::cmp::Ordering;

use super::invocation::{Invocation, values_of};
use super::{Demand, Filter, Profile, print_line};
use podlab_engine::Sort as _;
use podlab_machine::options::Arguments;

/// `-k 2,3n`
#[derive(Clone, Debug)]
struct Key {
    first: usize,
    last: Option<usize>,
    flags: String,
}

impl Key {
    fn parse(text: &str) -> Self {
        let (first, last) = text.split_once(',').unwrap_or((text, ""));
        Self {
            first: field_number(first).unwrap_or(1),
            last: field_number(last),
            flags: format!("{}{}", key_flags(first), key_flags(last)),
        }
    }
}

/// The `2` of `2.3n`.
fn field_number(position: &str) -> Option<usize> {
    position[..leading_digits(position)].parse().ok()
}

/// The `n` of `2.3n`.
fn key_flags(position: &str) -> &str {
    position.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.')
}

#[derive(Clone, Debug)]
pub struct Sort {
    lines: Vec<String>,
    flags: String,
    separator: Option<char>,
    keys: Vec<Key>,
}

impl Sort {
    #[must_use]
    pub fn new(arguments: &Arguments) -> Self {
        let keys = values_of(arguments, 'k').into_iter().map(Key::parse).collect();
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
            compare_with_flags(self.key_text(left, key), self.key_text(right, key), flags)
        });
        orders.fold(Ordering::Equal, Ordering::then)
    }

    fn key_text<'l>(&self, line: &'l str, key: &Key) -> &'l str {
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

        let Some((start, _)) = fields.get(key.first.saturating_sub(1)) else { return "" };
        let end = key
            .last
            .and_then(|last| fields.get(last.saturating_sub(1)))
            .map_or(line.len(), |(_, end)| *end);
        line.get(*start..end).unwrap_or("")
    }
}

impl Filter for Sort {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        Ok(Self::new(&invocation.options("kt")))
    }

    fn profile(&self) -> Profile {
        Profile { buffers_all_input: true, ..Profile::LINES }
    }

    fn on_input(&mut self, line: &[u8], _out: &mut Vec<u8>) -> Demand {
        self.lines.push(String::from_utf8_lossy(line).into_owned());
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
    } else if flags.contains('h') {
        human_number(left).total_cmp(&human_number(right))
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

/// `-h`: `2K` is less than `1M`.
fn human_number(text: &str) -> f64 {
    let suffix = text.trim_start()[number_length(text)..].chars().next();
    let factor = match suffix.map(|c| c.to_ascii_uppercase()) {
        Some('K') => 1e3,
        Some('M') => 1e6,
        Some('G') => 1e9,
        Some('T') => 1e12,
        _ => 1.0,
    };
    leading_number(text) * factor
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

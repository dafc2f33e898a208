//! `sort`.

use std::cmp::Ordering;

use podlab_engine::Sort as _;
use podlab_machine::options::Arguments;

/// `-k 2,3n`
#[derive(Clone, Debug)]
struct Key {
    first: usize,
    last: Option<usize>,
    flags: String,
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
        let key = |text: &str| {
            let flags = |part: &str| {
                part.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').to_owned()
            };
            let field = |part: &str| {
                part.split(|c: char| !c.is_ascii_digit()).next().and_then(|it| it.parse().ok())
            };
            let (first, last) =
                text.split_once(',').map_or((text, None), |(first, last)| (first, Some(last)));
            let key_flags = flags(first) + &last.map(flags).unwrap_or_default();
            Key { first: field(first).unwrap_or(1), last: last.and_then(field), flags: key_flags }
        };

        let keys = arguments
            .values
            .iter()
            .filter(|(letter, _)| *letter == 'k')
            .map(|(_, text)| key(text))
            .collect();
        let separator = arguments.value('t').and_then(|text| text.chars().next());
        Self { lines: Vec::new(), flags: arguments.letters.clone(), separator, keys }
    }

    pub fn feed_line(&mut self, line: String) {
        self.lines.push(line);
    }

    /// Returns the sorted lines.
    pub fn finish(&mut self) -> Vec<String> {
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

fn compare_with_flags(left: &str, right: &str, flags: &str) -> Ordering {
    let trimmed = |text| if flags.contains('b') { str::trim_start(text) } else { text };
    let left = trimmed(left);
    let right = trimmed(right);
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
    let unit = text.trim_start()[number_length(text)..].chars().next().map_or(0, |unit| match unit
        .to_ascii_uppercase()
    {
        'K' => 1,
        'M' => 2,
        'G' => 3,
        'T' => 4,
        _ => 0,
    });
    leading_number(text) * [1.0, 1e3, 1e6, 1e9, 1e12][unit]
}

/// `-V`: runs of digits compare numerically.
fn compare_versions(mut left: &str, mut right: &str) -> Ordering {
    loop {
        let ends = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
        let first = ends(left);
        let second = ends(right);
        if first > 0 && second > 0 {
            let value = |text: &str| text.parse::<u64>().unwrap_or(u64::MAX);
            let order = value(&left[..first]).cmp(&value(&right[..second]));
            if order.is_ne() {
                return order;
            }
            (left, right) = (&left[first..], &right[second..]);
            continue;
        }
        match (left.chars().next(), right.chars().next()) {
            (Some(a), Some(b)) if a == b => {
                (left, right) = (&left[a.len_utf8()..], &right[b.len_utf8()..])
            }
            (a, b) => return a.cmp(&b),
        }
    }
}

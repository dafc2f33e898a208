//! What the text of a scalar means. Source: `resolve.go` in go-yaml, and yq's `lib.go`.

use std::fmt;
use std::sync::Arc;

use super::error::{Outcome, fail};
use crate::json::Digits;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Tag {
    #[default]
    Null,
    Bool,
    Int,
    Float,
    Str,
    Timestamp,
    /// The key `<<`.
    Merge,
    Map,
    Seq,
    /// Any other, as it is written. That of an alias is empty.
    Other(Arc<str>),
}

const TAG_NAMES: &[(Tag, &str)] = &[
    (Tag::Null, "!!null"),
    (Tag::Bool, "!!bool"),
    (Tag::Int, "!!int"),
    (Tag::Float, "!!float"),
    (Tag::Str, "!!str"),
    (Tag::Timestamp, "!!timestamp"),
    (Tag::Merge, "!!merge"),
    (Tag::Map, "!!map"),
    (Tag::Seq, "!!seq"),
];

impl Tag {
    pub(super) fn named(name: &str) -> Self {
        let known = TAG_NAMES.iter().find(|(_, known)| *known == name);
        known.map_or_else(|| Self::Other(name.into()), |(tag, _)| tag.clone())
    }

    /// The tag of a scalar without quotes.
    pub(super) fn of_plain(text: &str) -> Self {
        match text {
            "" | "~" | "null" | "Null" | "NULL" => Self::Null,
            "true" | "True" | "TRUE" | "false" | "False" | "FALSE" => Self::Bool,
            "<<" => Self::Merge,
            _ if !text
                .starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first)) =>
            {
                Self::Str
            }
            _ if is_timestamp(text) => Self::Timestamp,
            _ if parse_integer(text).is_some() => Self::Int,
            _ if parse_float(text).is_some() => Self::Float,
            _ => Self::Str,
        }
    }

    /// Whether an application has made it up, as `!Ref`.
    pub(super) fn is_custom(&self) -> bool {
        matches!(self, Self::Other(name) if !name.is_empty() && !name.starts_with("!!"))
    }

    pub(super) fn is_number(&self) -> bool {
        matches!(self, Self::Int | Self::Float)
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Other(name) => f.write_str(name),
            _ => f.write_str(
                TAG_NAMES.iter().find(|(tag, _)| tag == self).map_or("", |(_, name)| name),
            ),
        }
    }
}

fn is_timestamp(text: &str) -> bool {
    let has_year = text.as_bytes().get(4) == Some(&b'-');
    let is_whole = match text.as_bytes().get(10) {
        None => true,
        Some(b' ') => text.len() >= 19,
        Some(_) => {
            text.ends_with('Z') || text.get(19..).is_some_and(|rest| rest.contains(['+', '-']))
        }
    };
    let without_zone = text.trim_end_matches('Z');
    has_year && is_whole && without_zone.parse::<jiff::civil::DateTime>().is_ok()
}

/// yq takes leading zeros for decimal digits.
fn parse_integer(text: &str) -> Option<i128> {
    let digits = text.replace('_', "");
    let unsigned = digits.trim_prefix(['-', '+']);
    let (radix, unsigned) = match unsigned.get(..2) {
        Some("0x" | "0X") => (16, &unsigned[2..]),
        Some("0o" | "0O") => (8, &unsigned[2..]),
        Some("0b" | "0B") => (2, &unsigned[2..]),
        _ => (10, unsigned),
    };

    let magnitude =
        u64::from_str_radix(unsigned, radix).ok().filter(|_| !unsigned.starts_with('+'))?;
    Some(if digits.starts_with('-') { -i128::from(magnitude) } else { magnitude.into() })
}

fn parse_float(text: &str) -> Option<f64> {
    match text.trim_prefix('+') {
        ".inf" | ".Inf" | ".INF" => Some(f64::INFINITY),
        "-.inf" | "-.Inf" | "-.INF" => Some(f64::NEG_INFINITY),
        ".nan" | ".NaN" | ".NAN" => Some(f64::NAN),
        _ => text.replace('_', "").parse().ok().filter(|number: &f64| number.is_finite()),
    }
}

pub(super) fn integer(text: &str) -> Outcome<i64> {
    match parse_integer(text).map(i64::try_from) {
        Some(Ok(integer)) => Ok(integer),
        Some(Err(_)) => fail(format!("strconv.ParseInt: parsing {text:?}: value out of range")),
        None => fail(format!("strconv.ParseInt: parsing {text:?}: invalid syntax")),
    }
}

pub(super) fn float(text: &str) -> Outcome<f64> {
    match parse_float(text).or_else(|| parse_integer(text).map(|integer| integer as f64)) {
        Some(number) => Ok(number),
        None => fail(format!("strconv.ParseFloat: parsing {text:?}: invalid syntax")),
    }
}

/// An integer in the radix of another one.
pub(super) fn format_integer_like(model: &str, integer: i64) -> String {
    let sign = if integer < 0 { "-" } else { "" };
    match model.get(..2) {
        Some("0x" | "0X") => format!("0x{sign}{:X}", integer.unsigned_abs()),
        Some("0o") => format!("0o{sign}{:o}", integer.unsigned_abs()),
        _ => integer.to_string(),
    }
}

/// As Go's `%v` prints it.
pub(super) fn format_float(number: f64) -> String {
    match number {
        f64::INFINITY => "+Inf".to_owned(),
        f64::NEG_INFINITY => "-Inf".to_owned(),
        _ if number.is_nan() => "NaN".to_owned(),
        _ => Digits::shortest(number).with_exponent_above(6),
    }
}

/// Matches with the wildcards `*` and `?`, as yq does for keys and for `==`. Source: `matchKey`.
pub(super) fn matches_wildcards(text: &str, pattern: &str) -> bool {
    let text = text.as_bytes();
    let pattern = pattern.as_bytes();
    let mut in_text = 0;
    let mut in_pattern = 0;
    // Where to go on if the last star has to take one more byte.
    let mut retry = None;

    while in_text < text.len() {
        match (pattern.get(in_pattern), retry) {
            (Some(b'*'), _) => {
                in_pattern += 1;
                retry = Some((in_text + 1, in_pattern));
            }
            (Some(&wanted), _) if wanted == b'?' || wanted == text[in_text] => {
                in_text += 1;
                in_pattern += 1;
            }
            (_, Some((next, after_star))) => {
                in_text = next;
                in_pattern = after_star;
                retry = Some((next + 1, after_star));
            }
            (_, None) => return false,
        }
    }
    pattern[in_pattern..].iter().all(|byte| *byte == b'*')
}

//! Unquoted scalars as kustomize reads them, and the spellings that it keeps.
//!
//! kustomize changes the nodes of a YAML tree, so how a value was written can show in its result.
//! A JSON value has no place for that. The reader therefore remembers the spellings that matter,
//! by the name of the field and its value.
//!
//! Source: `parseTimestamp` and `resolve` in `go.yaml.in/yaml/v3/resolve.go`.

use granit_parser::ScalarStyle;
use serde_json::Value;

use super::{Reader, resolve};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Spelling {
    Quoted,
    /// A number with digits that its value lacks, such as `1.10`.
    Number(String),
    /// Nothing follows the colon.
    Blank,
}

/// How `reader` has seen this value written in a field of this name, if that can matter.
#[must_use]
pub fn spelling<'r>(reader: &'r Reader, field: &str, value: &Value) -> Option<&'r Spelling> {
    reader.spellings.get(&key(field, value))
}

fn key(field: &str, value: &Value) -> String {
    format!("{field}: {value}")
}

/// The value of a text without quotes. `yes` and `no` are strings.
#[must_use]
pub fn plain(text: &str) -> Value {
    match resolve::scalar(text, ScalarStyle::plain(), None).map(|scalar| scalar.value) {
        Ok(Value::Bool(flag)) if !text.eq_ignore_ascii_case(&flag.to_string()) => text.into(),
        Ok(value) => value,
        Err(_) => text.into(),
    }
}

/// Reads a scalar without a tag. `source` is its text in the file, and `is_in_flow` says that it
/// stands between brackets or braces.
pub(super) fn scalar(
    reader: &mut Reader,
    path: &[String],
    text: &str,
    style: ScalarStyle,
    source: &str,
    is_in_flow: bool,
) -> Value {
    let value = if style.is_plain() { plain(text) } else { text.into() };
    let spelling = match &value {
        _ if !style.is_plain() => Some(Spelling::Quoted),
        Value::Null if source != "~" && !source.eq_ignore_ascii_case("null") => {
            Some(Spelling::Blank)
        }
        Value::Number(number) if number.to_string() != text => {
            Some(Spelling::Number(text.to_owned()))
        }
        _ => None,
    };
    if let Some((spelling, field)) = spelling.zip(path.last()) {
        reader.spellings.insert(key(field, &value), spelling);
    }

    // An object's own annotations are only ever treated as texts.
    let is_annotation = matches!(path, [_, parent, _] if parent == "annotations");
    // kustomize writes the YAML out and reads it again, and in between a colon may need quotes.
    let stays_plain = style.is_plain() && !(is_in_flow && text.contains(':'));
    let may_be_time = stays_plain && !is_annotation;
    may_be_time.then(|| timestamp(text)).flatten().map_or(value, Value::String)
}

/// A date with or without a time of day, in the form of RFC 3339.
fn timestamp(text: &str) -> Option<String> {
    let (date, time) = text.split_once(['T', 't', ' ']).unwrap_or((text, "0:0:0Z"));
    let [year, month, day] = numbers(date, '-').filter(|_| date.find('-') == Some(4))?;

    // After a `T` the zone is required; after a blank there is none.
    let (clock, zone) = time.split_at(time.find(['Z', '+', '-']).unwrap_or(time.len()));
    let is_offset = zone.len() == 6 && zone.as_bytes()[3] == b':';
    let zone = match zone {
        "" if text.contains(' ') => "Z",
        _ if text.contains(' ') => return None,
        "Z" | "+00:00" | "-00:00" => "Z",
        _ if is_offset => zone,
        _ => return None,
    };

    let (clock, fraction) = clock.split_once('.').unwrap_or((clock, "0"));
    let [hour, minute, second] = numbers(clock, ':')?;
    let is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    let days = match month {
        2 => 28 + u32::from(is_leap),
        4 | 6 | 9 | 11 => 30,
        1..=12 => 31,
        _ => return None,
    };
    let is_valid = (1..=days).contains(&day) && hour < 24 && minute < 60 && second < 60;
    if !is_valid || fraction.parse::<u64>().is_err() {
        return None;
    }

    let fraction = format!(".{fraction}");
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    Some(format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}{fraction}{zone}"))
}

fn numbers(text: &str, separator: char) -> Option<[u32; 3]> {
    let numbers: Option<Vec<u32>> = text.split(separator).map(|part| part.parse().ok()).collect();
    numbers?.try_into().ok()
}

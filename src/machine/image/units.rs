//! Durations, byte sizes and templates in catalogue files, parsed without floating point.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;

/// A string with `${…}` placeholders; numbers are accepted as strings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(transparent)]
pub struct Template(#[schemars(schema_with = "text_or_number")] pub String);

/// A duration, written `200ms`, `5s`, `2m`, `1m30s`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, JsonSchema)]
#[schemars(schema_with = "text_or_number")]
pub struct Span(pub SimDuration);

/// A number of bytes, written `512`, `10Mi`, `1G`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, JsonSchema)]
#[schemars(schema_with = "text_or_number")]
pub struct Bytes(pub u64);

fn text_or_number(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({"type": ["string", "number"]})
}

/// Reads a duration of Go, such as `1m30s` or `200ms`, and also `5` (seconds) and `2d`.
#[must_use]
pub fn parse_duration(text: &str) -> Option<SimDuration> {
    let mut rest = text.trim();
    if rest.is_empty() {
        return None;
    }

    let mut total = 0_u64;
    while !rest.is_empty() {
        let (number, tail) = split_number(rest);
        let (unit, tail) =
            tail.split_at(tail.find(|c: char| c.is_ascii_digit()).unwrap_or(tail.len()));
        let micros = match unit {
            "" => SimDuration::parse(&format!("{number}s"))?.as_micros(),
            "d" => SimDuration::parse(&format!("{number}h"))?.as_micros().checked_mul(24)?,
            _ => SimDuration::parse(&rest[..rest.len() - tail.len()])?.as_micros(),
        };
        total = total.checked_add(micros)?;
        rest = tail;
    }
    Some(SimDuration::from_micros(total))
}

/// The digits and points at the start, and what follows them.
fn split_number(text: &str) -> (&str, &str) {
    text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len()))
}

/// `number`, perhaps with decimals, times `unit`, without floats.
fn scaled(number: &str, unit: u64) -> Option<u64> {
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    let whole: u64 =
        if whole.is_empty() && !decimals.is_empty() { 0 } else { whole.parse().ok()? };
    let mut total = whole.checked_mul(unit)?;
    let mut part = unit;
    for digit in decimals.chars() {
        part /= 10;
        total = total.checked_add(u64::from(digit.to_digit(10)?) * part)?;
    }
    Some(total)
}

/// Reads `512`, `10Mi`, `1G`.
#[must_use]
pub fn parse_bytes(text: &str) -> Option<u64> {
    let (number, unit) = split_number(text.trim());
    let unit = match unit.trim_end_matches('B') {
        "" => 1,
        "k" | "K" => 1_000,
        "M" => 1_000_000,
        "G" => 1_000_000_000,
        "Ki" => 1 << 10,
        "Mi" => 1 << 20,
        "Gi" => 1 << 30,
        "Ti" => 1 << 40,
        _ => return None,
    };
    scaled(number, unit)
}

/// Parses a CPU quantity into millicores: `250m`, `2`, `0.5`.
#[must_use]
pub fn parse_cpu(text: &str) -> Option<u64> {
    match text.trim().strip_suffix('m') {
        Some(milli) => milli.parse().ok(),
        None => scaled(text.trim(), 1_000),
    }
}

/// Takes a text or a number as text.
struct TextVisitor;

impl serde::de::Visitor<'_> for TextVisitor {
    type Value = String;

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("a text or a number")
    }

    fn visit_str<E>(self, text: &str) -> Result<String, E> {
        Ok(text.to_owned())
    }

    fn visit_u64<E>(self, number: u64) -> Result<String, E> {
        Ok(number.to_string())
    }

    fn visit_i64<E>(self, number: i64) -> Result<String, E> {
        Ok(number.to_string())
    }

    fn visit_f64<E>(self, number: f64) -> Result<String, E> {
        Ok(number.to_string())
    }
}

impl<'de> Deserialize<'de> for Template {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(TextVisitor).map(Self)
    }
}

impl<'de> Deserialize<'de> for Span {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = from.deserialize_any(TextVisitor)?;
        let Some(duration) = parse_duration(&text) else {
            let message =
                format!("`{text}` is not a duration; use a value such as 200ms, 5s, 1m30s");
            return Err(serde::de::Error::custom(message));
        };
        Ok(Self(duration))
    }
}

impl Serialize for Span {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&self.0.to_string())
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = from.deserialize_any(TextVisitor)?;
        let Some(bytes) = parse_bytes(&text) else {
            let message =
                format!("`{text}` is not a number of bytes; use a value such as 512, 10Mi, 1G");
            return Err(serde::de::Error::custom(message));
        };
        Ok(Self(bytes))
    }
}

impl Serialize for Bytes {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&self.0.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_and_sizes_are_parsed_without_floats() {
        assert_eq!(parse_duration("1m30s"), Some(SimDuration::from_secs(90)));
        assert_eq!(parse_duration("0.5"), Some(SimDuration::from_millis(500)));
        assert_eq!(parse_duration("1.5d30"), Some(SimDuration::from_secs(129_630)));
        assert_eq!(parse_duration("soon"), None);
        assert_eq!(parse_bytes("10Mi"), Some(10 << 20));
        assert_eq!(parse_cpu("1.5"), Some(1_500));
    }

    #[test]
    fn a_fraction_that_overflows_is_refused() {
        assert_eq!(parse_bytes("18446744073.9G"), None);
        assert_eq!(parse_cpu("18446744073709551.9"), None);
        assert_eq!(parse_duration("18446744073709.9s"), None);
    }
}

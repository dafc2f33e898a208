//! Go's layouts of times, and its durations.
//!
//! Source: Go's `time/format.go`.

use jiff::Timestamp;
use jiff::fmt::strtime;
use jiff::tz::TimeZone;

pub(crate) const ANSIC: &str = "Mon Jan _2 15:04:05 2006";
pub(crate) const RFC3339: &str = "2006-01-02T15:04:05Z07:00";
pub(crate) const RFC3339_NANO: &str = "2006-01-02T15:04:05.999999999Z07:00";
/// What `Time.String` prints.
pub(crate) const STRING: &str = "2006-01-02 15:04:05.999999999 -0700 MST";

pub(crate) const SECOND: i64 = 1_000_000_000;

/// The parts of a layout in `strftime`'s terms, each before those that it starts with.
const PARTS: [(&str, &str); 31] = [
    ("January", "%B"),
    ("Jan", "%b"),
    ("Monday", "%A"),
    ("Mon", "%a"),
    ("MST", "%Z"),
    ("2006", "%Y"),
    ("002", "%j"),
    ("01", "%m"),
    ("02", "%d"),
    ("03", "%I"),
    ("04", "%M"),
    ("05", "%S"),
    ("06", "%y"),
    ("15", "%H"),
    ("_2006", "_%Y"),
    ("_2", "%e"),
    ("1", "%-m"),
    ("2", "%-d"),
    ("3", "%-I"),
    ("4", "%-M"),
    ("5", "%-S"),
    ("PM", "%p"),
    ("pm", "%P"),
    ("-07:00", "%:z"),
    ("-0700", "%z"),
    ("Z07:00", "%:z"),
    ("Z0700", "%z"),
    (".000000000", "%.9f"),
    (".000000", "%.6f"),
    (".000", "%.3f"),
    ("%", "%%"),
];

/// `is_utc` tells whether the zone is written as `Z` where the layout allows it.
fn to_strftime(layout: &str, is_utc: bool) -> String {
    let mut format = String::new();
    let mut rest = layout;
    while let Some(letter) = rest.chars().next() {
        let (length, part) = match PARTS.iter().find(|(part, _)| rest.starts_with(part)) {
            Some((part, _)) if is_utc && letter == 'Z' => (part.len(), "Z"),
            Some((part, directive)) => (part.len(), *directive),
            None if rest.starts_with(".9") => {
                (rest.len() - rest[1..].trim_start_matches('9').len(), "%.f")
            }
            None => (letter.len_utf8(), &rest[..letter.len_utf8()]),
        };
        format += part;
        rest = &rest[length..];
    }
    format
}

pub(crate) fn format(at: Timestamp, layout: &str) -> String {
    format_in(at, layout, TimeZone::UTC)
}

pub(crate) fn format_in(at: Timestamp, layout: &str, zone: TimeZone) -> String {
    let zoned = at.to_zoned(zone);
    let format = to_strftime(layout, zoned.offset().is_zero());
    strtime::format(format, &zoned).unwrap_or_else(|_| layout.to_owned())
}

pub(crate) fn parse(layout: &str, text: &str) -> Option<Timestamp> {
    let parsed = strtime::parse(to_strftime(layout, text.ends_with('Z')), text).ok()?;
    parsed.to_timestamp().or_else(|_| TimeZone::UTC.to_timestamp(parsed.to_datetime()?)).ok()
}

/// `1h30m` in nanoseconds, or Go's message.
pub(crate) fn parse_duration(text: &str) -> Result<i64, String> {
    let invalid = format!("time: invalid duration {text:?}");
    let mut rest = text.strip_prefix(['+', '-']).unwrap_or(text);
    if rest == "0" {
        return Ok(0);
    }

    let mut total = 0_i64;
    loop {
        let after = rest.trim_start_matches(is_in_number);
        let number: f64 = rest[..rest.len() - after.len()].parse().map_err(|_| invalid.clone())?;
        rest = after.trim_start_matches(|letter| !is_in_number(letter));

        let unit = match &after[..after.len() - rest.len()] {
            "ns" => 1,
            "us" | "µs" => 1_000,
            "ms" => 1_000_000,
            "s" => SECOND,
            "m" => 60 * SECOND,
            "h" => 3600 * SECOND,
            "" => return Err(format!("time: missing unit in duration {text:?}")),
            other => return Err(format!("time: unknown unit {other:?} in duration {text:?}")),
        };

        let part = (number * unit as f64).round() as i64;
        total = total
            .checked_add(part)
            .filter(|total| *total < i64::MAX)
            .ok_or_else(|| invalid.clone())?;
        if rest.is_empty() {
            return Ok(if text.starts_with('-') { -total } else { total });
        }
    }
}

fn is_in_number(letter: char) -> bool {
    letter == '.' || letter.is_ascii_digit()
}

/// `1h0m5s`.
pub(crate) fn seconds_text(seconds: i64) -> String {
    let sign = if seconds < 0 { "-" } else { "" };
    match seconds.unsigned_abs() {
        all @ ..60 => format!("{sign}{all}s"),
        all @ ..3600 => format!("{sign}{}m{}s", all / 60, all % 60),
        all => format!("{sign}{}h{}m{}s", all / 3600, all / 60 % 60, all % 60),
    }
}

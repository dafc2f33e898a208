//! Go's layouts of times, and its durations.
//!
//! Source: Go's `time/format.go`.

use jiff::Timestamp;
use jiff::fmt::strtime;
use jiff::tz::{Offset, TimeZone};

pub(crate) const ANSIC: &str = "Mon Jan _2 15:04:05 2006";
pub(crate) const RFC3339: &str = "2006-01-02T15:04:05Z07:00";
pub(crate) const RFC3339_NANO: &str = "2006-01-02T15:04:05.999999999Z07:00";
/// What `Time.String` prints.
pub(crate) const STRING: &str = "2006-01-02 15:04:05.999999999 -0700 MST";

pub(crate) const SECOND: i64 = 1_000_000_000;

/// The parts of a layout in `strftime`'s terms, each before those that it starts with.
const PARTS: [(&str, &str); 33] = [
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
    ("__2", "%_j"),
    ("_2", "%e"),
    ("1", "%-m"),
    ("2", "%-d"),
    ("3", "%-I"),
    ("4", "%-M"),
    ("5", "%-S"),
    ("PM", "%p"),
    ("pm", "%P"),
    ("-07:00:00", "%::z"),
    ("-07:00", "%:z"),
    ("-0700", "%z"),
    ("-07", "%:::z"),
    ("Z07:00:00", "%::z"),
    ("Z07:00", "%:z"),
    ("Z0700", "%z"),
    ("Z07", "%:::z"),
    ("%", "%%"),
];

/// What a layout is translated for.
#[derive(Clone, Copy)]
enum Purpose {
    Reading,
    /// A time that is so many nanoseconds past its second.
    Writing(i32),
}

/// `is_utc` tells whether the zone is written as `Z` where the layout allows it.
fn to_strftime(layout: &str, purpose: Purpose, is_utc: bool) -> String {
    let mut format = String::new();
    let mut rest = layout;
    while let Some(letter) = rest.chars().next() {
        let mut length = letter.len_utf8();

        if let Some(fraction) = fraction_at(rest) {
            length = fraction.len();
            if let Purpose::Writing(nanos) = purpose {
                format += &write_fraction(fraction, nanos);
            }
        } else if let Some((part, directive)) = part_at(rest) {
            length = part.len();
            format += match purpose {
                _ if is_utc && letter == 'Z' => "Z",
                // Go reads a fraction after the seconds, whether the layout has one or not.
                Purpose::Reading if directive.ends_with('S') => "%S%.f",
                _ => directive,
            };
        } else {
            format.push(letter);
        }
        rest = &rest[length..];
    }
    format
}

fn part_at(rest: &str) -> Option<(&'static str, &'static str)> {
    let (part, directive) = PARTS.into_iter().find(|(part, _)| rest.starts_with(part))?;

    // `Month` and `Janet` are words.
    let is_word = matches!(part, "Jan" | "Mon")
        && rest[part.len()..].starts_with(|next: char| next.is_ascii_lowercase());
    (!is_word).then_some((part, directive))
}

/// `.000` or `,999`, if no other digit follows.
fn fraction_at(rest: &str) -> Option<&str> {
    let digits = rest.strip_prefix(['.', ','])?;
    let digit = digits.chars().next().filter(|digit| matches!(digit, '0' | '9'))?;
    let after = digits.trim_start_matches(digit);

    let goes_on = after.starts_with(|next: char| next.is_ascii_digit());
    (!goes_on).then(|| &rest[..rest.len() - after.len()])
}

/// With nines in the layout, zeros at the end are left out, and so is a mark without digits.
fn write_fraction(layout: &str, nanos: i32) -> String {
    let mut fraction = format!("{}{nanos:09}", &layout[..1]);
    fraction.truncate(layout.len());

    if layout.ends_with('9') {
        fraction.trim_end_matches('0').trim_end_matches(['.', ',']).to_owned()
    } else {
        fraction
    }
}

pub(crate) fn format(at: Timestamp, layout: &str) -> String {
    format_in(at, layout, TimeZone::UTC)
}

pub(crate) fn format_in(at: Timestamp, layout: &str, zone: TimeZone) -> String {
    let zoned = at.to_zoned(zone);
    let purpose = Purpose::Writing(zoned.subsec_nanosecond());
    let format = to_strftime(layout, purpose, zoned.offset().is_zero());
    strtime::format(format, &zoned).unwrap_or_else(|_| layout.to_owned())
}

/// As in Go, what the layout lacks is that of the start of the year 0, in UTC.
pub(crate) fn parse(layout: &str, text: &str) -> Option<Timestamp> {
    let format = to_strftime(layout, Purpose::Reading, text.ends_with('Z'));
    let mut parsed = strtime::parse(format, text).ok()?;

    parsed.set_year(parsed.year().or(Some(0))).ok()?;
    if parsed.day_of_year().is_none() {
        parsed.set_month(parsed.month().or(Some(1))).ok()?;
        parsed.set_day(parsed.day().or(Some(1))).ok()?;
    }
    // Go does not check the weekday against the date.
    parsed.set_weekday(None);

    let offset = parsed.offset().unwrap_or(Offset::UTC);
    offset.to_timestamp(parsed.to_datetime().ok()?).ok()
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

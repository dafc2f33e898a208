//! Parses and formats dates and timestamps as PostgreSQL does, in UTC. **Not modelled.** Years
//! before 1 and after 9999.

use jiff::Timestamp;
use jiff::civil::{Date, DateTime, Time};
use jiff::tz::Offset;

use super::error::SqlError;
use super::interval::Interval;
use super::types::SqlType;
use super::value::Value;

pub(super) const MICROS_PER_DAY: i64 = 86_400_000_000;

/// 0001-01-01 and 9999-12-29 as days since 1970.
const DATE_RANGE: std::ops::RangeInclusive<i64> = -719_162..=2_932_894;

/// Special date/time inputs. **Not modelled.**
const SPECIAL_VALUES: [&str; 8] =
    ["now", "today", "tomorrow", "yesterday", "epoch", "infinity", "-infinity", "allballs"];

fn out_of_range() -> SqlError {
    SqlError::not_modelled("dates outside of the years 1 to 9999")
}

pub(crate) fn checked_date(days: Option<i64>) -> Result<Value, SqlError> {
    days.filter(|days| DATE_RANGE.contains(days)).map(Value::Date).ok_or_else(out_of_range)
}

pub(crate) fn checked_timestamp(micros: Option<i64>) -> Result<Value, SqlError> {
    micros
        .filter(|micros| DATE_RANGE.contains(&micros.div_euclid(MICROS_PER_DAY)))
        .map(Value::Timestamp)
        .ok_or_else(out_of_range)
}

enum ParseError {
    Syntax,
    /// A field is out of range; `true` if day and month may be swapped.
    Range(bool),
}

/// `2024-02-03`, `2024/2/3`, `20240203`
fn parse_date(text: &str) -> Result<Date, ParseError> {
    let is_plain = text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_digit());
    let parts: Vec<&str> = if is_plain {
        vec![&text[..4], &text[4..6], &text[6..]]
    } else {
        text.split(['-', '/']).collect()
    };
    let [year, month, day] = parts.as_slice() else { return Err(ParseError::Syntax) };

    let year = parse_field(year)?;
    let month = parse_field(month)?;
    let day = parse_field(day)?;

    let made = i8::try_from(month).ok().zip(i8::try_from(day).ok());
    let made = made.filter(|_| year > 0).and_then(|(month, day)| Date::new(year, month, day).ok());
    made.ok_or(ParseError::Range(month > 12))
}

/// `10:00`, `10:00:00.5`
fn parse_time(text: &str) -> Result<Time, ParseError> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let parts = whole
        .split(':')
        .map(str::parse::<i8>)
        .collect::<Result<Vec<_>, _>>()
        .map_err(|_| ParseError::Syntax)?;
    let (hour, minute, second) = match parts.as_slice() {
        [hour, minute] => (*hour, *minute, 0),
        [hour, minute, second] => (*hour, *minute, *second),
        _ => return Err(ParseError::Syntax),
    };

    // The fraction is padded or cut to nine digits.
    let nanos = if rest.is_empty() { Ok(0) } else { format!("{rest:0<9.9}").parse::<i32>() };
    Time::new(hour, minute, second, nanos.map_err(|_| ParseError::Syntax)?)
        .map_err(|_| ParseError::Range(false))
}

/// `+02`, `-03:30`, `Z`, `UTC` in seconds.
fn parse_offset(text: &str) -> Result<i32, ParseError> {
    if ["", "z", "utc", "gmt"].contains(&text.to_lowercase().as_str()) {
        return Ok(0);
    }
    let (hours, minutes) = text.split_once(':').unwrap_or((text, "0"));
    let sign = if hours.starts_with('-') { -1 } else { 1 };
    let hours: i32 = hours.parse::<i8>().map_err(|_| ParseError::Syntax)?.into();
    let minutes: i32 = minutes.parse::<i8>().map_err(|_| ParseError::Syntax)?.into();
    Ok(hours * 3_600 + sign * minutes * 60)
}

/// `2024-02-03 10:00:00.5+02`; also a day alone.
fn parse_timestamp(text: &str, has_zone: bool) -> Result<i64, ParseError> {
    let (day, rest) = text.split_once([' ', 'T']).unwrap_or((text, ""));
    let rest = rest.trim();
    let end =
        rest.find(|c: char| !c.is_ascii_digit() && !matches!(c, ':' | '.')).unwrap_or(rest.len());
    let (hours, zone_text) = rest.split_at(end);
    let hours = if hours.is_empty() { Time::midnight() } else { parse_time(hours)? };

    // Types without a time zone ignore the offset.
    let offset = parse_offset(zone_text.trim())? * i32::from(has_zone);
    let offset = Offset::from_seconds(offset).map_err(|_| ParseError::Range(false))?;
    let stamp = offset.to_timestamp(DateTime::from_parts(parse_date(day)?, hours));
    stamp.map(Timestamp::as_microsecond).map_err(|_| ParseError::Range(false))
}

pub(crate) fn parse(kind: SqlType, text: &str) -> Result<Value, SqlError> {
    let trimmed = text.trim();
    let name = match kind {
        SqlType::Date => "date",
        SqlType::Timestamp => "timestamp",
        _ => "timestamp with time zone",
    };
    if SPECIAL_VALUES.contains(&trimmed.to_lowercase().as_str()) {
        return Err(SqlError::not_modelled(&format!("the {name} '{trimmed}'")));
    }

    let micros =
        parse_timestamp(trimmed, kind == SqlType::Timestamptz).map_err(|cause| match cause {
            ParseError::Syntax => {
                SqlError::new(format!("invalid input syntax for type {name}: \"{text}\""))
            }
            ParseError::Range(is_month) => {
                let error =
                    SqlError::new(format!("date/time field value out of range: \"{text}\""));
                if is_month {
                    error.with_hint("Perhaps you need a different \"DateStyle\" setting.")
                } else {
                    error
                }
            }
        })?;

    if kind == SqlType::Date {
        checked_date(Some(timestamp_to_date(micros)))
    } else {
        checked_timestamp(Some(micros))
    }
}

pub(crate) fn format_date(days: i64) -> String {
    let day = Timestamp::from_second(days.saturating_mul(86_400)).unwrap_or_default();
    day.strftime("%Y-%m-%d").to_string()
}

/// Omits trailing zeros of the fractional second.
pub(crate) fn format_timestamp(micros: i64) -> String {
    let stamp = Timestamp::from_microsecond(micros).unwrap_or_default();
    let text = stamp.strftime("%Y-%m-%d %H:%M:%S").to_string();
    match micros.rem_euclid(1_000_000) {
        0 => text,
        micros => format!("{text}.{}", format!("{micros:06}").trim_end_matches('0')),
    }
}

pub(crate) fn timestamp_to_date(micros: i64) -> i64 {
    micros.div_euclid(MICROS_PER_DAY)
}

pub(crate) fn date_to_timestamp(days: i64) -> i64 {
    days.saturating_mul(MICROS_PER_DAY)
}

/// Adds months first, then days, then microseconds.
pub(crate) fn add_interval(micros: i64, interval: Interval) -> Result<Value, SqlError> {
    checked_timestamp(checked_add(micros, interval))
}

fn checked_add(micros: i64, interval: Interval) -> Option<i64> {
    let date = Offset::UTC.to_datetime(Timestamp::from_microsecond(micros).ok()?);
    let calendar =
        jiff::Span::new().try_months(interval.months).ok()?.try_days(interval.days).ok()?;
    let date = date.checked_add(calendar).ok()?;
    Offset::UTC.to_timestamp(date).ok()?.as_microsecond().checked_add(interval.micros)
}

/// A field of a date: digits without a sign.
fn parse_field(text: &str) -> Result<i16, ParseError> {
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(ParseError::Syntax);
    }
    text.parse().map_err(|_| ParseError::Syntax)
}

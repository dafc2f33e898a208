//! Dates and durations. The local zone is UTC, and `now` is the time at which helm started.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Span, Timestamp};
use podlab_engine::go_parse;
use podlab_gotemplate::Parameter::{Any, Int, Named, String as Text};
use podlab_gotemplate::Value;

use super::{Call, Function, Outcome, fixed};
use crate::clock::{self, SECOND};
use crate::encoding::JSON_FORM;

const TIME: &str = "time.Time";
const HTML_DATE: &str = "2006-01-02";
/// Go's zero time, the start of the year 1.
const ZERO: Timestamp = Timestamp::constant(-62_135_596_800, 0);

pub(super) const FUNCTIONS: &[Function] = &[
    fixed("now", &[], |c| Ok(time_value(c.library.now))),
    fixed("date", &[Text, Any], |c| format(c, c.text(0), 1, "UTC")),
    fixed("dateInZone", &[Text, Any, Text], |c| format(c, c.text(0), 1, c.text(2))),
    fixed("htmlDate", &[Any], |c| format(c, HTML_DATE, 0, "UTC")),
    fixed("htmlDateInZone", &[Any, Text], |c| format(c, HTML_DATE, 0, c.text(1))),
    fixed("unixEpoch", &[Named(TIME)], |c| Ok(time(c, 0).as_second().to_string().into())),
    fixed("dateModify", &[Text, Named(TIME)], modify),
    fixed("toDate", &[Text, Text], |c| match clock::parse(c.text(0), c.text(1)) {
        None if c.is_must() => {
            Err(format!("parsing time {:?} as {:?}: cannot parse", c.text(1), c.text(0)).into())
        }
        parsed => Ok(time_value(parsed.unwrap_or(ZERO))),
    }),
    fixed("ago", &[Any], |c| {
        Ok(clock::seconds_text(c.library.now.as_second() - time(c, 0).as_second()).into())
    }),
    fixed("duration", &[Any], |c| {
        let seconds = match c.any(0) {
            Value::Int64(seconds) => *seconds,
            other => other.as_str().and_then(|text| text.parse().ok()).unwrap_or(0),
        };
        Ok(clock::seconds_text(seconds).into())
    }),
    fixed("durationRound", &[Any], round),
    fixed("time.Time.Format", &[Text], |c| format(c, c.text(1), 0, "UTC")),
    fixed("time.Time.String", &[], |c| format(c, clock::STRING, 0, "UTC")),
    fixed("time.Time.UTC", &[], |c| Ok(c.any(0).clone())),
    fixed("time.Time.Unix", &[], |c| Ok(Value::Int64(time(c, 0).as_second()))),
    fixed("time.Time.UnixMilli", &[], |c| Ok(Value::Int64(time(c, 0).as_millisecond()))),
    fixed("time.Time.UnixNano", &[], |c| Ok(Value::Int64(time(c, 0).as_nanosecond() as i64))),
    fixed("time.Time.Local", &[], |c| Ok(c.any(0).clone())),
    fixed("time.Time.IsZero", &[], |c| Ok((time(c, 0) == ZERO).into())),
    fixed("time.Time.Year", &[], |c| Ok(Value::Int(civil(c).year().into()))),
    fixed("time.Time.YearDay", &[], |c| Ok(Value::Int(civil(c).day_of_year().into()))),
    fixed("time.Time.Day", &[], |c| Ok(Value::Int(civil(c).day().into()))),
    fixed("time.Time.Hour", &[], |c| Ok(Value::Int(civil(c).hour().into()))),
    fixed("time.Time.Minute", &[], |c| Ok(Value::Int(civil(c).minute().into()))),
    fixed("time.Time.Second", &[], |c| Ok(Value::Int(civil(c).second().into()))),
    fixed("time.Time.Month", &[], |c| Ok(named(c, "time.Month", civil(c).month(), "January"))),
    fixed("time.Time.Weekday", &[], |c| {
        Ok(named(c, "time.Weekday", civil(c).weekday().to_sunday_zero_offset(), "Monday"))
    }),
    fixed("time.Time.AddDate", &[Int, Int, Int], |c| {
        let later = add_date(civil(c), c.int(1), c.int(2), c.int(3));
        Ok(time_value(later.map_err(|_| "podlab: a year may have four digits")?))
    }),
    fixed("time.Time.Before", &[Named(TIME)], |c| Ok((time(c, 0) < time(c, 1)).into())),
    fixed("time.Time.After", &[Named(TIME)], |c| Ok((time(c, 0) > time(c, 1)).into())),
];

fn time_value(at: Timestamp) -> Value {
    Value::record(
        TIME,
        vec![(JSON_FORM, at.to_string().into())],
        Some(clock::format(at, clock::STRING)),
    )
}

/// A time or seconds since 1970; anything else is now.
fn time(call: &Call<'_, '_>, index: usize) -> Timestamp {
    let given = match call.any(index) {
        Value::Record(record) => {
            record.field(JSON_FORM).and_then(|text| text.as_str()?.parse().ok())
        }
        other => other.as_integer().and_then(|seconds| Timestamp::from_second(seconds).ok()),
    };
    given.unwrap_or(call.library.now)
}

/// The date and time of day of a method's receiver.
fn civil(call: &Call<'_, '_>) -> DateTime {
    TimeZone::UTC.to_datetime(time(call, 0))
}

/// A number of the receiver that prints as its name, which `layout` writes.
fn named(call: &Call<'_, '_>, type_name: &'static str, number: i8, layout: &str) -> Value {
    let name = clock::format(time(call, 0), layout);
    Value::record(type_name, vec![(JSON_FORM, Value::Int(number.into()))], Some(name))
}

/// As in Go, days that a month lacks go into the next: a month after 31 January is in March.
fn add_date(at: DateTime, years: i64, months: i64, days: i64) -> Result<Timestamp, jiff::Error> {
    let months = Span::new().try_months(years.saturating_mul(12).saturating_add(months))?;
    let days = Span::new().try_days(days.saturating_add(i64::from(at.day()) - 1))?;
    TimeZone::UTC.to_timestamp(at.first_of_month().checked_add(months)?.checked_add(days)?)
}

fn format(call: &Call<'_, '_>, layout: &str, index: usize, zone: &str) -> Outcome {
    let zone = Some(zone).filter(|zone| *zone != "UTC").and_then(podlab_model::time::zone);
    Ok(clock::format_in(time(call, index), layout, zone.unwrap_or(TimeZone::UTC)).into())
}

fn modify(call: &mut Call<'_, '_>) -> Outcome {
    let at = time(call, 1);
    match go_parse::duration(call.text(0)) {
        Ok(nanos) => {
            Ok(time_value(at.checked_add(SignedDuration::from_nanos(nanos)).unwrap_or(at)))
        }
        Err(message) if call.is_must() => Err(message.into()),
        Err(_) => Ok(time_value(at)),
    }
}

/// The largest unit that the duration exceeds.
fn round(call: &mut Call<'_, '_>) -> Outcome {
    const DAY: u64 = 86_400;
    const UNITS: [(u64, &str); 6] =
        [(365 * DAY, "y"), (30 * DAY, "mo"), (DAY, "d"), (3600, "h"), (60, "m"), (1, "s")];

    let nanos = match call.any(0) {
        Value::String(text) => go_parse::duration(text).unwrap_or(0),
        Value::Int64(nanos) => *nanos,
        Value::Record(_) => {
            (call.library.now.as_second() - time(call, 0).as_second()).saturating_mul(SECOND)
        }
        _ => 0,
    };

    let nanos = nanos.unsigned_abs();
    let unit = UNITS
        .iter()
        .map(|(seconds, name)| (seconds * SECOND.unsigned_abs(), name))
        .find(|(length, _)| nanos > *length);
    Ok(unit.map_or("0s".to_owned(), |(length, name)| format!("{}{name}", nanos / length)).into())
}

//! Dates, as seconds since 1970 and as arrays in the order of C's `struct tm`.

use jiff::civil::{Date, DateTime, Time};
use jiff::fmt::strtime::BrokenDownTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, Zoned};

use super::strings;
use crate::jq::error::{Error, Outcome};
use crate::json::Value;
use crate::limits::Refusal;

/// The zone that `TZ` names. The C library takes an unknown one for UTC.
fn zone(name: &Value) -> TimeZone {
    name.as_str().and_then(|name| TimeZone::get(name).ok()).unwrap_or(TimeZone::UTC)
}

fn out_of_range<E>(_: E) -> Error {
    Refusal::not_modelled("a year beyond 9999").into()
}

fn at(seconds: f64, zone: TimeZone) -> Outcome<Zoned> {
    Ok(Timestamp::from_second(seconds as i64).map_err(out_of_range)?.to_zoned(zone))
}

fn fields(time: DateTime, fraction: f64) -> Vec<Value> {
    let fields = [
        time.year().into(),
        (time.month() - 1).into(),
        time.day().into(),
        time.hour().into(),
        time.minute().into(),
        f64::from(time.second()) + fraction,
        time.weekday().to_sunday_zero_offset().into(),
        (time.day_of_year() - 1).into(),
    ];
    fields.map(Value::Number).to_vec()
}

/// Reads an array, in which a field may be beyond its range, as the 32nd of a month is.
fn from_fields(input: &Value, name: &str) -> Outcome<DateTime> {
    let numbers = input.as_array().unwrap_or_default().iter().map_while(Value::as_number);
    let numbers: Vec<i64> = numbers.map(|number| i64::from(number as i32)).collect();
    let [year, month, day, hour, minute, second, _, _, ..] = numbers[..] else {
        return Err(Error::new(format!("{name} requires parsed datetime inputs")));
    };

    let year = i16::try_from(year + month.div_euclid(12)).map_err(out_of_range)?;
    let first = Date::new(year, month.rem_euclid(12) as i8 + 1, 1).map_err(out_of_range)?;
    let since = SignedDuration::from_secs((((day - 1) * 24 + hour) * 60 + minute) * 60 + second);
    first.to_datetime(Time::midnight()).checked_add(since).map_err(out_of_range)
}

fn break_down(input: &Value, zone: TimeZone, name: &str) -> Outcome {
    let Some(seconds) = input.as_number() else {
        return Err(Error::new(format!("{name}() requires numeric inputs")));
    };
    Ok(fields(at(seconds, zone)?.datetime(), seconds - libm::floor(seconds)).into())
}

pub(super) fn gmtime(input: Value, _: &[Value]) -> Outcome {
    break_down(&input, TimeZone::UTC, "gmtime")
}

pub(super) fn localtime(input: Value, args: &[Value]) -> Outcome {
    break_down(&input, zone(&args[0]), "localtime")
}

pub(super) fn mktime(input: Value, _: &[Value]) -> Outcome {
    if input.as_array().is_none() {
        return Err(Error::new("mktime requires array inputs"));
    }
    let time = from_fields(&input, "mktime")?.to_zoned(TimeZone::UTC).map_err(out_of_range)?;
    Ok((time.timestamp().as_second() as f64).into())
}

pub(super) fn strftime(input: Value, args: &[Value]) -> Outcome {
    print(&input, &args[0], TimeZone::UTC, "strftime/1")
}

pub(super) fn strflocaltime(input: Value, args: &[Value]) -> Outcome {
    print(&input, &args[0], zone(&args[1]), "strflocaltime/1")
}

fn print(input: &Value, format: &Value, zone: TimeZone, name: &str) -> Outcome {
    let time = match input.as_number() {
        Some(seconds) => at(seconds, zone)?,
        None => from_fields(input, name)?.to_zoned(zone).map_err(out_of_range)?,
    };
    let format =
        format.as_str().ok_or_else(|| Error::new(format!("{name} requires a string format")))?;

    let printed = BrokenDownTime::from(&time).to_string(spell_out(format));
    Ok(printed.map_err(|_| Refusal::not_modelled(format!("the date format `{format}`")))?.into())
}

/// Replaces what depends on the locale by its meaning in the C locale.
fn spell_out(format: &str) -> String {
    let parts = format.split("%%").map(|part| {
        part.replace("%c", "%a %b %e %T %Y")
            .replace("%x", "%D")
            .replace("%X", "%T")
            .replace("%r", "%I:%M:%S %p")
    });
    parts.collect::<Vec<_>>().join("%%")
}

pub(super) fn strptime(input: Value, args: &[Value]) -> Outcome {
    let (text, format) =
        strings::both(&input, args, "strptime/1 requires string inputs and arguments")?;

    // The C library skips the name of a zone, and jiff cannot read one.
    let spelled_out = spell_out(format);
    let without_zone = spelled_out.strip_suffix("%Z");
    let plain = without_zone.unwrap_or(&spelled_out);
    // Its `%z` takes an offset with or without a colon, and `Z`.
    let variants = ["%z", "%:z", "Z"].map(|offset| plain.replace("%z", offset));
    let parsed = variants.iter().find_map(|format| BrokenDownTime::parse_prefix(format, text).ok());
    let parsed = parsed.and_then(|(time, length)| {
        let rest = text.get(length..)?;
        let rest =
            if without_zone.is_some() { rest.trim_start_matches(|c| c != ' ') } else { rest };
        rest.chars().next().is_none_or(char::is_whitespace).then_some((time, rest))
    });
    let Some((time, rest)) = parsed else {
        return Err(Error::new(format!("date \"{text}\" does not match format \"{format}\"")));
    };

    let mut fields = match (time.timestamp(), time.to_date()) {
        (Some(timestamp), _) if format.contains("%s") => {
            fields(timestamp.to_zoned(TimeZone::UTC).datetime(), 0.0)
        }
        (_, Ok(date)) => fields(date.to_datetime(time.to_time().unwrap_or(Time::midnight())), 0.0),
        (_, Err(_)) => partial_fields(&time),
    };
    fields.extend((!rest.is_empty()).then(|| rest.into()));
    Ok(fields.into())
}

/// Without a whole date, jq's marks for an unknown day of the week and of the year remain.
fn partial_fields(time: &BrokenDownTime) -> Vec<Value> {
    let small = [
        time.month().map(|month| month - 1),
        time.day(),
        time.hour(),
        time.minute(),
        time.second(),
    ];
    let mut fields = vec![f64::from(time.year().unwrap_or(1900))];
    fields.extend(small.map(|field| field.map_or(0.0, f64::from)));
    fields.into_iter().chain([8.0, 367.0]).map(Value::Number).collect()
}

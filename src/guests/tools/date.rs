//! `date`, in UTC, as containers have it.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::{Arguments, Syntax};
use podlab_machine::security::Syscall;
use podlab_model::time::EPOCH_UNIX_SECONDS;

const DEFAULT_FORMAT: &str = "%a %b %e %H:%M:%S UTC %Y";

const SYNTAX: Syntax<'static> = Syntax {
    with_value: "ds",
    with_optional_value: "I",
    long_options: &[("iso-8601", 'I')],
    stops_at_operand: false,
};

fn set_date(context: &mut Context<'_, '_>) -> i32 {
    let result = context.kernel.check_privileged_call(context.host, Syscall::SetTime, "SYS_TIME");
    context.print_error(&match (result, context.flavour) {
        (Err(error), Flavour::Busybox) => format!("can't set date: {error}"),
        (Err(error), Flavour::Gnu) => format!("cannot set date: {error}"),
        (Ok(()), _) => "podlab: setting the clock is permitted, but not modelled".into(),
    });
    i32::from(result.is_err())
}

/// `date [-u] [-R] [-I[unit]] [-d time] [+format]`
pub fn date(context: &mut Context<'_, '_>) -> i32 {
    let micros = i64::try_from(context.kernel.now.as_micros()).unwrap_or(0);
    let now =
        Timestamp::from_microsecond(EPOCH_UNIX_SECONDS * 1_000_000 + micros).unwrap_or_default();

    let arguments = Arguments::parse_with(&context.argv[1..], &SYNTAX);
    if arguments.value('s').is_some() {
        return set_date(context);
    }

    let time = match arguments.value('d') {
        None => now,
        Some(text) => match parse_date(&text, now) {
            Some(time) => time,
            None => {
                context.print_error(&format!("invalid date '{text}'"));
                return 1;
            }
        },
    };

    let given_format = arguments.operands.iter().find_map(|arg| arg.strip_prefix('+'));
    let format = match (given_format, arguments.value('I')) {
        (Some(format), _) => format.to_owned(),
        (None, Some(unit)) => match unit.trim_start_matches('=').chars().next() {
            Some('h') => "%Y-%m-%dT%H%:z",
            Some('m') => "%Y-%m-%dT%H:%M%:z",
            Some('s') => "%Y-%m-%dT%H:%M:%S%:z",
            Some('n') => "%Y-%m-%dT%H:%M:%S,%N%:z",
            _ => "%Y-%m-%d",
        }
        .to_owned(),
        (None, None) if arguments.letters.contains('R') => "%a, %d %b %Y %H:%M:%S %z".to_owned(),
        (None, None) => DEFAULT_FORMAT.to_owned(),
    };

    match format_time(&format, time) {
        Some(text) => {
            context.print_line(&text);
            0
        }
        None => {
            context.print_error(&format!("invalid date format '{format}'"));
            1
        }
    }
}

fn format_time(format: &str, time: Timestamp) -> Option<String> {
    let nanos = format!("{:09}", time.subsec_nanosecond());
    let format = format
        .replace("%3N", &nanos[..3])
        .replace("%6N", &nanos[..6])
        .replace("%9N", &nanos)
        .replace("%N", &nanos);
    jiff::fmt::strtime::format(format.as_bytes(), &time.to_zoned(TimeZone::UTC)).ok()
}

/// `@1767225600`, `2026-01-01 12:00`, `yesterday`, `2 hours ago`, `+3 days`.
fn parse_date(text: &str, now: Timestamp) -> Option<Timestamp> {
    let text = text.trim();
    if let Some(seconds) = text.strip_prefix('@') {
        return Timestamp::from_second(seconds.parse().ok()?).ok();
    }
    if text.starts_with(|c: char| c.is_ascii_digit()) && text.contains(['-', ':']) {
        return parse_absolute(text, now);
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let seconds = match words.as_slice() {
        [] | ["now" | "today"] => 0,
        ["yesterday"] => -86_400,
        ["tomorrow"] => 86_400,
        [count, unit] => count.parse::<i64>().ok()?.checked_mul(seconds_per_unit(unit)?)?,
        [count, unit, "ago"] => count.parse::<i64>().ok()?.checked_mul(-seconds_per_unit(unit)?)?,
        _ => return None,
    };
    Timestamp::from_second(now.as_second().checked_add(seconds)?).ok()
}

fn seconds_per_unit(unit: &str) -> Option<i64> {
    Some(match unit.trim_end_matches('s') {
        "sec" | "second" => 1,
        "min" | "minute" => 60,
        "hour" => 3_600,
        "day" => 86_400,
        "week" => 604_800,
        _ => return None,
    })
}

/// Parses a date, a time of day (today), or both.
fn parse_absolute(text: &str, now: Timestamp) -> Option<Timestamp> {
    if let Ok(time) = text.parse::<Timestamp>() {
        return Some(time);
    }
    let text = text.trim_end_matches(" UTC").trim_end_matches(" GMT");
    let today = now.to_zoned(TimeZone::UTC).date();
    let text = if text.contains('-') { text.to_owned() } else { format!("{today}T{text}") };
    let civil: DateTime = text.replace(' ', "T").parse().ok()?;
    TimeZone::UTC.to_timestamp(civil).ok()
}

//! Cron schedules for CronJobs: five fields, month and weekday names, steps, and descriptors such
//! as `@daily` and `@every 90m`.
//!
//! Models `ParseStandard` of `robfig/cron/v3`, including its error messages.

use podlab_engine::{SimDuration, go_parse};
use thiserror::Error;

const NANOS_PER_SECOND: i64 = 1_000_000_000;

/// An invalid schedule, with the Go parser's message.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
#[error("{0}")]
pub struct CronError(String);

/// The values that one field matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct BitSet {
    bits: u64,
    /// Whether the field was `*`. If day-of-month or day-of-week is `*`, only the other one
    /// applies.
    is_star: bool,
}

impl BitSet {
    const fn contains(self, number: u32) -> bool {
        self.bits >> number & 1 == 1
    }
}

/// The valid range and value names of a field.
struct Bounds {
    low: u32,
    high: u32,
    names: &'static [&'static str],
}

const MINUTES: Bounds = Bounds { low: 0, high: 59, names: &[] };
const HOURS: Bounds = Bounds { low: 0, high: 23, names: &[] };
const DAYS: Bounds = Bounds { low: 1, high: 31, names: &[] };
const MONTHS: Bounds = Bounds {
    low: 1,
    high: 12,
    names: &["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"],
};
const WEEKDAYS: Bounds =
    Bounds { low: 0, high: 6, names: &["sun", "mon", "tue", "wed", "thu", "fri", "sat"] };

/// Descriptors and their five-field equivalents. Source: `parseDescriptor`.
const DESCRIPTORS: [(&str, &str); 7] = [
    ("@yearly", "0 0 1 1 *"),
    ("@annually", "0 0 1 1 *"),
    ("@monthly", "0 0 1 * *"),
    ("@weekly", "0 0 * * 0"),
    ("@daily", "0 0 * * *"),
    ("@midnight", "0 0 * * *"),
    ("@hourly", "0 * * * *"),
];

/// A parsed cron schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    minutes: BitSet,
    hours: BitSet,
    days: BitSet,
    months: BitSet,
    weekdays: BitSet,
    /// With `@every`, the fields above match nothing.
    interval: Option<SimDuration>,
}

impl Schedule {
    /// Parses five fields or a descriptor.
    pub fn parse(text: &str) -> Result<Self, CronError> {
        if text.is_empty() {
            return Err(CronError("empty spec string".into()));
        }

        if let Some(duration) = text.strip_prefix("@every ") {
            let nanos = go_parse::duration(duration)
                .map_err(|error| CronError(format!("failed to parse duration {text}: {error}")))?;
            return Ok(Self::every(nanos));
        }

        if text.starts_with('@') {
            return match DESCRIPTORS.iter().find(|(name, _)| *name == text) {
                Some((_, fields)) => Self::parse(fields),
                None => Err(CronError(format!("unrecognized descriptor: {text}"))),
            };
        }

        let fields: Vec<&str> = text.split_whitespace().collect();
        let [minutes, hours, days, months, weekdays] = fields[..] else {
            let found = fields.len();
            return Err(CronError(format!(
                "expected exactly 5 fields, found {found}: [{}]",
                fields.join(" ")
            )));
        };

        Ok(Self {
            minutes: parse_field(minutes, &MINUTES)?,
            hours: parse_field(hours, &HOURS)?,
            days: parse_field(days, &DAYS)?,
            months: parse_field(months, &MONTHS)?,
            weekdays: parse_field(weekdays, &WEEKDAYS)?,
            interval: None,
        })
    }

    /// The interval has whole seconds, and at least one. Source: `Every`.
    fn every(nanos: i64) -> Self {
        let seconds = (nanos / NANOS_PER_SECOND).max(1).unsigned_abs();
        let never = BitSet { bits: 0, is_star: false };
        Self {
            minutes: never,
            hours: never,
            days: never,
            months: never,
            weekdays: never,
            interval: Some(SimDuration::from_secs(seconds)),
        }
    }

    /// The time between two runs of an `@every` schedule, which ignores the calendar.
    #[must_use]
    pub fn interval(&self) -> Option<SimDuration> {
        self.interval
    }

    /// Whether anything is due on a day; `weekday` counts from Sunday, which is 0.
    #[must_use]
    pub fn has_day(&self, day: u32, month: u32, weekday: u32) -> bool {
        let by_day = self.days.contains(day);
        let by_weekday = self.weekdays.contains(weekday);

        // If both day fields are restricted, cron fires when either matches.
        let is_day = if self.days.is_star || self.weekdays.is_star {
            by_day && by_weekday
        } else {
            by_day || by_weekday
        };
        self.months.contains(month) && is_day
    }

    /// Whether the schedule fires at this minute; `weekday` 0 is Sunday.
    #[must_use]
    pub fn is_due(&self, minute: u32, hour: u32, day: u32, month: u32, weekday: u32) -> bool {
        self.minutes.contains(minute)
            && self.hours.contains(hour)
            && self.has_day(day, month, weekday)
    }
}

fn parse_field(text: &str, bounds: &Bounds) -> Result<BitSet, CronError> {
    let mut all = BitSet { bits: 0, is_star: false };
    for part in text.split(',').filter(|part| !part.is_empty()) {
        let one = parse_range(part, bounds)?;
        all = BitSet { bits: all.bits | one.bits, is_star: all.is_star || one.is_star };
    }
    Ok(all)
}

/// Parses `number`, `number-number` or `*`, each with an optional `/step`. Source: `getRange`.
fn parse_range(text: &str, bounds: &Bounds) -> Result<BitSet, CronError> {
    let halves: Vec<&str> = text.split('/').collect();
    let ends: Vec<&str> = halves[0].split('-').collect();
    let mut is_star = matches!(ends[0], "*" | "?");
    let (low, mut high) = match ends[..] {
        _ if is_star => (bounds.low, bounds.high),
        [only] => (parse_number_or_name(only, bounds)?, parse_number_or_name(only, bounds)?),
        [low, high] => (parse_number_or_name(low, bounds)?, parse_number_or_name(high, bounds)?),
        _ => return fail(format!("too many hyphens: {text}")),
    };

    let step = match halves[..] {
        [_] => 1,
        [_, step] => {
            let step = parse_number(step)?;
            // `N/step` means from N to the end.
            if ends.len() == 1 {
                high = bounds.high;
            }
            is_star = is_star && step <= 1;
            step
        }
        _ => return fail(format!("too many slashes: {text}")),
    };

    if low < bounds.low {
        return fail(format!("beginning of range ({low}) below minimum ({}): {text}", bounds.low));
    }
    if high > bounds.high {
        return fail(format!("end of range ({high}) above maximum ({}): {text}", bounds.high));
    }
    if low > high {
        return fail(format!("beginning of range ({low}) beyond end of range ({high}): {text}"));
    }
    if step == 0 {
        return fail(format!("step of range should be a positive number: {text}"));
    }

    let bits = (low..=high).step_by(step as usize).fold(0, |bits, number| bits | 1 << number);
    Ok(BitSet { bits, is_star })
}

fn parse_number_or_name(text: &str, bounds: &Bounds) -> Result<u32, CronError> {
    let lower = text.to_lowercase();
    match bounds.names.iter().position(|name| *name == lower) {
        Some(index) => Ok(index as u32 + bounds.low),
        None => parse_number(text),
    }
}

fn parse_number(text: &str) -> Result<u32, CronError> {
    match text.parse::<i64>() {
        Ok(number) if number < 0 => {
            Err(CronError(format!("negative number ({number}) not allowed: {text}")))
        }
        Ok(number) => Ok(u32::try_from(number).unwrap_or(u32::MAX)),
        Err(_) => Err(CronError(format!(
            "failed to parse int from {text}: strconv.Atoi: parsing {text:?}: invalid syntax"
        ))),
    }
}

fn fail(message: String) -> Result<BitSet, CronError> {
    Err(CronError(message))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_error(text: &str) -> String {
        Schedule::parse(text).unwrap_err().to_string()
    }

    #[test]
    fn errors_match_the_go_parser() {
        assert_eq!(parse_error("61 3 * * *"), "end of range (61) above maximum (59): 61");
        assert_eq!(parse_error("* * *"), "expected exactly 5 fields, found 3: [* * *]");
        assert_eq!(
            parse_error("x * * * *"),
            "failed to parse int from x: strconv.Atoi: parsing \"x\": invalid syntax"
        );
        assert_eq!(parse_error("* * 0 * *"), "beginning of range (0) below minimum (1): 0");
        assert_eq!(parse_error("*/0 * * * *"), "step of range should be a positive number: */0");
        assert_eq!(parse_error("@often"), "unrecognized descriptor: @often");
    }

    #[test]
    fn days_of_month_and_week_are_alternatives_when_both_are_given() {
        let schedule = Schedule::parse("*/15 3 1 jan-mar mon").unwrap();
        assert!(schedule.is_due(45, 3, 1, 2, 5));
        assert!(schedule.is_due(0, 3, 9, 1, 1));
        assert!(!schedule.is_due(0, 3, 9, 1, 2));
        assert!(!schedule.is_due(1, 3, 1, 1, 1));
        assert!(Schedule::parse("@hourly").unwrap().is_due(0, 7, 3, 3, 3));
    }
}

//! The times that `date -d` reads. Source: GNU coreutils' manual, "Date input formats".
//!
//! **Not modelled.** Days of the week as a way to name a day, and zones other than UTC and offsets.

use jiff::civil::{Date, Time};
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Span, Timestamp};

const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];
const WEEKDAYS: [&str; 7] =
    ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

const DAY: i64 = 86_400;

/// What the words have said so far.
#[derive(Default)]
struct Items {
    year: Option<i16>,
    month: Option<i8>,
    day: Option<i8>,
    time: Option<Time>,
    /// Without one, the time is local.
    offset_seconds: Option<i32>,
    has_weekday: bool,
    shifts: Vec<Shift>,
}

#[derive(Clone, Copy)]
enum Shift {
    Seconds(i64),
    Months(i64),
}

impl Shift {
    fn of_unit(word: &str) -> Option<Self> {
        Some(match word.trim_suffix('s') {
            "sec" | "second" => Self::Seconds(1),
            "min" | "minute" => Self::Seconds(60),
            "hour" => Self::Seconds(3_600),
            "day" => Self::Seconds(DAY),
            "week" => Self::Seconds(7 * DAY),
            "fortnight" => Self::Seconds(14 * DAY),
            "month" => Self::Months(1),
            "year" => Self::Months(12),
            _ => return None,
        })
    }

    fn times(self, count: i64) -> Option<Self> {
        match self {
            Self::Seconds(seconds) => seconds.checked_mul(count).map(Self::Seconds),
            Self::Months(months) => months.checked_mul(count).map(Self::Months),
        }
    }
}

/// `@1767225600`, `2026-01-01 12:00`, `Jan 1 12:00:00 2026 GMT`, `yesterday`, `2 hours ago`,
/// `2026-01-01 +3 days`.
pub(crate) fn parse_date(text: &str, now: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
    if let Some(seconds) = text.trim().strip_prefix('@') {
        return Timestamp::from_second(seconds.parse().ok()?).ok();
    }

    let text = text.to_ascii_lowercase().replace(',', " ");
    let mut words = text.split_whitespace().peekable();
    let mut items = Items::default();
    let mut sign = 1;

    while let Some(word) = words.next() {
        let count = match word {
            "next" => Some(1),
            "last" => Some(-1),
            _ => word.parse::<i64>().ok(),
        };
        let unit = words.peek().and_then(|next| Shift::of_unit(next));
        match (word, count.zip(unit)) {
            ("+", _) => sign = 1,
            ("-", _) => sign = -1,
            (_, Some((count, unit))) => {
                words.next();
                items.shifts.push(unit.times(count)?.times(std::mem::replace(&mut sign, 1))?);
            }
            _ => items.read(word)?,
        }
    }
    items.resolve(now, zone)
}

impl Items {
    fn read(&mut self, word: &str) -> Option<()> {
        match word {
            "now" | "today" => {}
            "utc" | "gmt" | "z" => self.offset_seconds = Some(0),
            "yesterday" => self.shifts.push(Shift::Seconds(-DAY)),
            "tomorrow" => self.shifts.push(Shift::Seconds(DAY)),
            "ago" => {
                let last = self.shifts.last_mut()?;
                *last = last.times(-1)?;
            }
            _ if position(word, &WEEKDAYS).is_some() => self.has_weekday = true,
            _ if position(word, &MONTHS).is_some() => self.month = position(word, &MONTHS),
            _ if word.starts_with(['+', '-']) && self.time.is_some() && offset(word).is_some() => {
                self.offset_seconds = Some(offset(word)?);
            }
            _ if word.ends_with(|c: char| c.is_ascii_digit() || c == 'z') => {
                self.read_numbers(word)?
            }
            _ => {
                // A count that is attached to its unit, as in `+3days`, or left out.
                let (count, unit) = word.split_at(word.find(|c: char| c.is_ascii_alphabetic())?);
                let count = if count.is_empty() { 1 } else { count.parse().ok()? };
                self.shifts.push(Shift::of_unit(unit)?.times(count)?);
            }
        }
        Some(())
    }

    /// A date, a time, both with a `t` between them, a day of the month, or a year.
    fn read_numbers(&mut self, word: &str) -> Option<()> {
        if let Some((date, time)) = word.split_once('t') {
            self.read_date(date)?;
            return self.read_time(time);
        }
        match (self.month, self.day, word.len()) {
            _ if word.contains(':') => return self.read_time(word),
            (_, None, 1 | 2) => self.day = Some(word.parse().ok()?),
            (Some(_), _, 4) => self.year = Some(word.parse().ok()?),
            _ => return self.read_date(word),
        }
        Some(())
    }

    fn read_date(&mut self, word: &str) -> Option<()> {
        let date: Date = word.replace('/', "-").parse().ok()?;
        self.year = Some(date.year());
        self.month = Some(date.month());
        self.day = Some(date.day());
        Some(())
    }

    fn read_time(&mut self, word: &str) -> Option<()> {
        let (time, zone) = word.split_at(word.find(['+', '-', 'z']).unwrap_or(word.len()));
        let padding = if time.find(':') == Some(1) { "0" } else { "" };
        self.time = Some(format!("{padding}{time}").parse().ok()?);
        if !zone.is_empty() {
            self.offset_seconds = Some(if zone == "z" { 0 } else { offset(zone)? });
        }
        Some(())
    }

    fn resolve(self, now: Timestamp, local: &TimeZone) -> Option<Timestamp> {
        let zone = match self.offset_seconds {
            Some(seconds) => TimeZone::fixed(Offset::from_seconds(seconds).ok()?),
            None => local.clone(),
        };
        let now = zone.to_datetime(now);
        let (date, usual_time) = match self.month.zip(self.day) {
            Some((month, day)) => {
                (Date::new(self.year.unwrap_or(now.year()), month, day).ok()?, Time::midnight())
            }
            None if self.month.is_some() || self.day.is_some() || self.has_weekday => return None,
            None => (now.date(), now.time()),
        };

        let mut civil = date.to_datetime(self.time.unwrap_or(usual_time));
        let mut elapsed = SignedDuration::ZERO;
        for shift in self.shifts {
            civil = match shift {
                // Unlike days, hours are not stretched by a change to summer time.
                Shift::Seconds(seconds) if seconds % DAY != 0 => {
                    elapsed = elapsed.checked_add(SignedDuration::from_secs(seconds))?;
                    Ok(civil)
                }
                Shift::Seconds(seconds) => civil.checked_add(SignedDuration::from_secs(seconds)),
                // A day that the month lacks runs over into the next.
                Shift::Months(months) => {
                    let days = SignedDuration::from_secs(DAY * i64::from(civil.day() - 1));
                    let first = civil.first_of_month();
                    first.checked_add(Span::new().try_months(months).ok()?).ok()?.checked_add(days)
                }
            }
            .ok()?;
        }
        zone.to_timestamp(civil).ok()?.checked_add(elapsed).ok()
    }
}

/// The number of a name, counted from 1, which may be cut to three letters.
fn position(word: &str, names: &[&str]) -> Option<i8> {
    (1..).zip(names).find(|(_, name)| word == **name || word == &name[..3]).map(|(at, _)| at)
}

/// `+02`, `+0200` or `+02:00`, in seconds.
fn offset(word: &str) -> Option<i32> {
    let digits = word.replace(':', "");
    let number = i32::from(digits.parse::<i16>().ok()?);
    Some(if digits.len() <= 3 { number * 3_600 } else { number / 100 * 3_600 + number % 100 * 60 })
}

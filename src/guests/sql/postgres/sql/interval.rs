//! The `interval` type. Months, days and microseconds are stored separately because their ratios
//! vary.

use std::cmp::Ordering;
use std::fmt;

use super::error::SqlError;
use super::time::MICROS_PER_DAY;

/// Quantities are parsed as fixed-point numbers in millionths.
const FIXED_POINT_ONE: i128 = 1_000_000;
const MONTH_DAYS: i128 = 30;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Interval {
    pub(crate) months: i64,
    pub(crate) days: i64,
    pub(crate) micros: i64,
}

#[derive(Clone, Copy)]
enum Unit {
    Months(i128),
    Days(i128),
    Micros(i128),
}

fn parse_unit(name: &str) -> Option<Unit> {
    Some(match name {
        "us" | "usec" | "usecs" | "microsecond" | "microseconds" => Unit::Micros(1),
        "ms" | "msec" | "msecs" | "millisecond" | "milliseconds" => Unit::Micros(1_000),
        "" | "s" | "sec" | "secs" | "second" | "seconds" => Unit::Micros(1_000_000),
        "m" | "min" | "mins" | "minute" | "minutes" => Unit::Micros(60_000_000),
        "h" | "hr" | "hrs" | "hour" | "hours" => Unit::Micros(3_600_000_000),
        "d" | "day" | "days" => Unit::Days(1),
        "w" | "week" | "weeks" => Unit::Days(7),
        "mon" | "mons" | "month" | "months" => Unit::Months(1),
        "y" | "yr" | "yrs" | "year" | "years" => Unit::Months(12),
        "decade" | "decades" => Unit::Months(120),
        "century" | "centuries" => Unit::Months(1_200),
        _ => return None,
    })
}

/// `10:30`, `-01:02:03.5` in microseconds.
fn parse_clock(text: &str) -> Option<i128> {
    let (sign, text) = text.strip_prefix('-').map_or((1, text), |text| (-1, text));
    let mut parts = text.split(':');
    let hours = parts.next()?.parse::<u32>().ok()?;
    let minutes = parts.next()?.parse::<u8>().ok()?;
    let seconds = parts.next().map_or(Some(0), parse_fixed_point)?;
    let is_at_end = parts.next().is_none();
    let whole = (i128::from(hours) * 60 + i128::from(minutes)) * 60 * FIXED_POINT_ONE + seconds;
    is_at_end.then_some(sign * whole)
}

/// Parses a number such as `-1.5` into millionths.
fn parse_fixed_point(text: &str) -> Option<i128> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let (sign, whole) =
        whole.strip_prefix('-').map_or((1, whole.trim_start_matches('+')), |whole| (-1, whole));
    if whole.is_empty() && rest.is_empty() || !rest.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    // The fraction is padded or cut to six digits.
    let fraction = parse_digits(&format!("{rest:0<6.6}"))?;
    let whole = if whole.is_empty() { 0 } else { parse_digits(whole)? };
    Some(sign * (whole * FIXED_POINT_ONE + fraction))
}

impl Interval {
    /// The difference of two timestamps, as whole days plus a remainder.
    pub(crate) fn between(one: i64, other: i64) -> Self {
        let micros = one.saturating_sub(other);
        Self { days: micros / MICROS_PER_DAY, micros: micros % MICROS_PER_DAY, ..Self::default() }
    }

    /// As in PostgreSQL, months and days have 32 bits.
    fn checked_new(months: i128, days: i128, micros: i128) -> Option<Self> {
        let months = i32::try_from(months).ok()?.into();
        let days = i32::try_from(days).ok()?.into();
        Some(Self { months, days, micros: micros.try_into().ok()? })
    }

    /// `parts` is in millionths of `unit`. Fractional months spill into days, and fractional days
    /// into microseconds.
    fn from_units(parts: i128, unit: Unit) -> Option<Self> {
        let (months, days, micros) = match unit {
            Unit::Months(months) => (parts.checked_mul(months)?, 0, 0),
            Unit::Days(days) => (0, parts.checked_mul(days)?, 0),
            Unit::Micros(micros) => (0, 0, parts.checked_mul(micros)?),
        };

        let days = days + months % FIXED_POINT_ONE * MONTH_DAYS;
        let micros = micros + days % FIXED_POINT_ONE * i128::from(MICROS_PER_DAY);
        Self::checked_new(
            months / FIXED_POINT_ONE,
            days / FIXED_POINT_ONE,
            micros / FIXED_POINT_ONE,
        )
    }

    /// Accepts `1 day 2 hours`, `1h 30m`, `02:30:00`, `1 week ago`.
    pub(crate) fn parse(text: &str) -> Result<Self, SqlError> {
        let invalid =
            || SqlError::new(format!("invalid input syntax for type interval: \"{text}\""));
        let out_of_range =
            || SqlError::new(format!("interval field value out of range: \"{text}\""));

        let lower = text.trim().to_lowercase();
        if lower.starts_with('p') {
            return Err(SqlError::not_modelled("intervals as ISO 8601 writes them"));
        }

        let (body, is_ago) =
            lower.strip_suffix("ago").map_or((lower.as_str(), false), |body| (body, true));
        let mut total = Self::default();
        let mut rest = body.trim_start_matches('@').trim();
        if rest.is_empty() {
            return Err(invalid());
        }

        while !rest.is_empty() {
            let (count, behind) =
                rest.split_at(rest.find(|c| !is_of_number(c)).unwrap_or(rest.len()));
            let behind = behind.trim_start();
            let (name, after) =
                behind.split_at(behind.find(|c: char| !c.is_alphabetic()).unwrap_or(behind.len()));

            let own = if count.contains(':') {
                Self::from_units(
                    parse_clock(count).ok_or_else(invalid)?,
                    Unit::Micros(FIXED_POINT_ONE),
                )
            } else {
                Self::from_units(
                    parse_fixed_point(count).ok_or_else(invalid)?,
                    parse_unit(name).ok_or_else(invalid)?,
                )
            };
            total = own.and_then(|own| total.checked_add(own)).ok_or_else(out_of_range)?;
            // A clock time has no unit, so the word after it belongs to what follows.
            rest = if count.contains(':') { behind } else { after.trim_start() };
        }
        Ok(if is_ago { total.negated() } else { total })
    }

    pub(crate) fn checked_add(self, other: Self) -> Option<Self> {
        Self::checked_new(
            sum(self.months, other.months),
            sum(self.days, other.days),
            sum(self.micros, other.micros),
        )
    }

    pub(crate) fn negated(self) -> Self {
        Self { months: -self.months, days: -self.days, micros: self.micros.saturating_neg() }
    }

    pub(crate) fn checked_mul(self, factor: f64) -> Option<Self> {
        let parts = libm::round(factor * FIXED_POINT_ONE as f64);
        let parts = (parts.abs() < 1e18).then_some(parts as i128)?;
        let months = Self::from_units(parts, Unit::Months(self.months.into()))?;
        let days = Self::from_units(parts, Unit::Days(self.days.into()))?;
        months
            .checked_add(days)?
            .checked_add(Self::from_units(parts, Unit::Micros(self.micros.into()))?)
    }

    pub(crate) fn sql_cmp(&self, other: &Self) -> Ordering {
        total_micros(self).cmp(&total_micros(other))
    }
}

fn is_of_number(c: char) -> bool {
    c.is_ascii_digit() || matches!(c, '.' | ':' | '-' | '+')
}

fn sum(one: i64, other: i64) -> i128 {
    i128::from(one) + i128::from(other)
}

/// For comparisons, a month has 30 days.
fn total_micros(own: &Interval) -> i128 {
    let days = i128::from(own.months) * MONTH_DAYS + i128::from(own.days);
    days * i128::from(MICROS_PER_DAY) + i128::from(own.micros)
}

/// `1 mon 2 days 02:30:00`. Source: `EncodeInterval` in `datetime.c`.
impl fmt::Display for Interval {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = Vec::new();
        // After a negative field, a positive one is written with a plus sign.
        let mut follows_negative = false;
        for (count, name) in
            [(self.months / 12, "year"), (self.months % 12, "mon"), (self.days, "day")]
        {
            if count != 0 {
                let sign = if follows_negative && count > 0 { "+" } else { "" };
                parts.push(format!("{sign}{count} {name}{}", if count == 1 { "" } else { "s" }));
                follows_negative = count < 0;
            }
        }

        if self.micros != 0 || parts.is_empty() {
            let size = self.micros.unsigned_abs();
            let sign = if self.micros < 0 { "-" } else { "" };
            let sign = if follows_negative && self.micros > 0 { "+" } else { sign };
            let seconds = size / 1_000_000;
            let rest = size % 1_000_000;
            let mut time = format!(
                "{sign}{:02}:{:02}:{:02}",
                seconds / 3_600,
                seconds / 60 % 60,
                seconds % 60
            );
            if rest != 0 {
                time += format!(".{rest:06}").trim_end_matches('0');
            }
            parts.push(time);
        }
        f.write_str(&parts.join(" "))
    }
}

fn parse_digits(text: &str) -> Option<i128> {
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    text.parse::<u64>().ok().map(i128::from)
}

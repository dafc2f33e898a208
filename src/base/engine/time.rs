//! Simulated time, in integer microseconds since the start of the simulation.

use std::fmt;
use std::ops::{Add, AddAssign, Div, Mul, Sub};

use serde::{Deserialize, Serialize};

/// An instant, in microseconds since the start of the simulation.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct SimTime(u64);

/// A duration of simulated time, in microseconds.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct SimDuration(u64);

impl SimTime {
    pub const ZERO: Self = Self(0);
    /// Later than anything that happens.
    pub const MAX: Self = Self(u64::MAX);

    #[must_use]
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    #[must_use]
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000))
    }

    #[must_use]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    #[must_use]
    pub const fn as_secs(self) -> u64 {
        self.0 / 1_000_000
    }

    /// The time elapsed since `earlier`; zero if it is in the future.
    #[must_use]
    pub const fn since(self, earlier: Self) -> SimDuration {
        SimDuration(self.0.saturating_sub(earlier.0))
    }

    #[must_use]
    pub const fn saturating_sub(self, duration: SimDuration) -> Self {
        Self(self.0.saturating_sub(duration.0))
    }
}

impl SimDuration {
    /// No time.
    pub const ZERO: Self = Self(0);

    /// A number of microseconds.
    #[must_use]
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// A number of milliseconds.
    #[must_use]
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis.saturating_mul(1_000))
    }

    /// A number of seconds. It saturates, because manifests may specify arbitrarily large values.
    #[must_use]
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000))
    }

    /// The length in microseconds.
    #[must_use]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// The length in whole milliseconds.
    #[must_use]
    pub const fn as_millis(self) -> u64 {
        self.0 / 1_000
    }

    /// The length in whole seconds.
    #[must_use]
    pub const fn as_secs(self) -> u64 {
        self.0 / 1_000_000
    }

    /// Parses a Go duration: `30s`, `1m30s`, `1.5h`, `500ms`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        // Zero is the only number that needs no unit.
        if text == "0" {
            return Some(Self::ZERO);
        }

        let mut total = 0_u64;
        let mut rest = text;
        while !rest.is_empty() {
            // Each round takes one number and its unit.
            let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.')?;
            let (number, tail) = rest.split_at(digits);
            let end = tail.find(|c: char| c.is_ascii_digit() || c == '.').unwrap_or(tail.len());
            let (unit, tail) = tail.split_at(end);
            total = total.checked_add(parse_component(number, unit)?)?;
            rest = tail;
        }

        (!text.is_empty()).then_some(Self(total))
    }

    /// The difference, or zero if `other` is longer.
    #[must_use]
    pub const fn saturating_sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

/// The earlier of two deadlines, either of which may be unset.
#[must_use]
pub fn earliest(one: Option<SimTime>, other: Option<SimTime>) -> Option<SimTime> {
    match (one, other) {
        (Some(first), Some(second)) if second.0 < first.0 => other,
        (None, _) => other,
        (Some(_), _) => one,
    }
}

impl Add<SimDuration> for SimTime {
    type Output = Self;
    fn add(self, duration: SimDuration) -> Self {
        Self(self.0.saturating_add(duration.0))
    }
}

impl AddAssign<SimDuration> for SimTime {
    fn add_assign(&mut self, duration: SimDuration) {
        *self = *self + duration;
    }
}

impl Sub<SimTime> for SimTime {
    type Output = SimDuration;
    fn sub(self, earlier: Self) -> SimDuration {
        self.since(earlier)
    }
}

impl Add for SimDuration {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl AddAssign for SimDuration {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl Mul<u64> for SimDuration {
    type Output = Self;
    fn mul(self, factor: u64) -> Self {
        Self(self.0.saturating_mul(factor))
    }
}

impl Div<u64> for SimDuration {
    type Output = Self;
    fn div(self, divisor: u64) -> Self {
        Self(self.0 / divisor)
    }
}

/// `+12.345s`: the time since the start of the simulation.
impl fmt::Display for SimTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("+{}.{:03}s", self.0 / 1_000_000, self.0 / 1_000 % 1_000))
    }
}

/// As Go prints a duration: `0s`, `15ms`, `1.5s`, `1m30s`, `1h0m0s`.
impl fmt::Display for SimDuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&go_duration(self.0))
    }
}

fn go_duration(micros: u64) -> String {
    match micros {
        0 => "0s".into(),
        1..1_000 => format!("{micros}µs"),
        1_000..1_000_000 => format!("{}ms", decimal(micros, 1_000)),
        _ => {
            let hours = micros / 3_600_000_000;
            let minutes = micros / 60_000_000 % 60;
            let seconds = decimal(micros % 60_000_000, 1_000_000);
            match (hours, minutes) {
                (0, 0) => format!("{seconds}s"),
                (0, _) => format!("{minutes}m{seconds}s"),
                _ => format!("{hours}h{minutes}m{seconds}s"),
            }
        }
    }
}

/// Converts a number and unit (`1.5`, `h`) to microseconds, truncating any finer digits.
fn parse_component(number: &str, unit: &str) -> Option<u64> {
    let unit: u64 = match unit {
        "us" | "µs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };

    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() && fraction.is_empty() || fraction.contains('.') {
        return None;
    }

    // Integer arithmetic, digit by digit: a float would round `0.1s`.
    let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    let mut total = whole.checked_mul(unit)?;
    let mut place = unit;
    for digit in fraction.bytes() {
        place /= 10;
        total = total.checked_add(u64::from(digit - b'0') * place)?;
    }

    Some(total)
}

/// `value / unit` with as many decimals as it needs.
fn decimal(value: u64, unit: u64) -> String {
    let fraction = format!("{:0width$}", value % unit, width = unit.ilog10() as usize);
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() {
        (value / unit).to_string()
    } else {
        format!("{}.{fraction}", value / unit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_print_as_go_prints_them() {
        let formatted = |micros| SimDuration::from_micros(micros).to_string();
        assert_eq!(formatted(0), "0s");
        assert_eq!(formatted(1_500), "1.5ms");
        assert_eq!(formatted(1_500_000), "1.5s");
        assert_eq!(formatted(90_000_000), "1m30s");
        assert_eq!(formatted(3_600_000_000), "1h0m0s");
        assert_eq!(SimTime::from_micros(12_345_678).to_string(), "+12.345s");
    }

    /// A Pod may ask for `terminationGracePeriodSeconds: 9223372036854775807`.
    #[test]
    fn huge_durations_saturate() {
        let longest = SimDuration::from_secs(u64::MAX);
        assert_eq!(longest, SimDuration::from_millis(u64::MAX));
        assert_eq!(SimTime::from_secs(5) + longest, SimTime::MAX);
    }

    #[test]
    fn durations_are_read_as_go_reads_them() {
        let read = |text| SimDuration::parse(text).map(SimDuration::as_micros);
        assert_eq!(read("1m30s"), Some(90_000_000));
        assert_eq!(read("1.5h"), Some(5_400_000_000));
        assert_eq!(read("500ms"), Some(500_000));
        assert_eq!(read(".5s"), Some(500_000));
        assert_eq!(
            (read("30"), read("s"), read(""), read("1 s"), read("1.2.3s")),
            (None, None, None, None, None)
        );
    }
}

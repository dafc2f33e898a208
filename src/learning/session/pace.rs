//! How fast simulated time follows wall time.

use podlab_engine::SimDuration;

/// The speeds that the keys `+` and `-` step through, in thousandths of real time.
const SPEEDS: [u64; 11] =
    [100, 250, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 100_000, 300_000, 1_000_000];

/// Whether simulated time is paused, and how fast it runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    is_paused: bool,
    /// In thousandths of real time.
    speed: u64,
    /// The part of a microsecond that is left over, in thousandths.
    remainder: u64,
}

impl Default for Pace {
    fn default() -> Self {
        Self { is_paused: false, speed: 1_000, remainder: 0 }
    }
}

impl Pace {
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.is_paused
    }

    #[must_use]
    pub fn speed(&self) -> u64 {
        self.speed
    }

    pub fn toggle(&mut self) {
        self.is_paused.toggle();
    }

    pub fn pause(&mut self) {
        self.is_paused = true;
    }

    pub fn resume(&mut self) {
        self.is_paused = false;
    }

    pub fn faster(&mut self) {
        self.speed = SPEEDS.into_iter().find(|speed| *speed > self.speed).unwrap_or(self.speed);
    }

    pub fn slower(&mut self) {
        self.speed =
            SPEEDS.into_iter().rev().find(|speed| *speed < self.speed).unwrap_or(self.speed);
    }

    /// Sets the speed, in thousandths of real time, within 0.1× to 1000×.
    pub fn set_speed(&mut self, speed: u64) {
        self.speed = speed.clamp(SPEEDS[0], SPEEDS[SPEEDS.len() - 1]);
    }

    /// How much simulated time passes in `wall_micros` of wall time.
    pub fn advance(&mut self, wall_micros: u64) -> SimDuration {
        if self.is_paused {
            return SimDuration::ZERO;
        }

        let thousandths = wall_micros.saturating_mul(self.speed).saturating_add(self.remainder);
        self.remainder = thousandths % 1_000;
        SimDuration::from_micros(thousandths / 1_000)
    }
}

/// `1×`, `0.25×`, `100×`.
impl std::fmt::Display for Pace {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.speed >= 1_000 {
            write!(f, "{}×", self.speed / 1_000)
        } else {
            let decimals = format!("{:03}", self.speed);
            write!(f, "0.{}×", decimals.trim_end_matches('0'))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_time_adds_up() {
        let mut pace = Pace::default();
        pace.set_speed(250);
        let total: u64 = (0..1_000).map(|_| pace.advance(3).as_micros()).sum();
        assert_eq!(total, 750);
        assert_eq!(pace.to_string(), "0.25×");
        pace.pause();
        assert_eq!(pace.advance(1_000_000), SimDuration::ZERO);
    }
}

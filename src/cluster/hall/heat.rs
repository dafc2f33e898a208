//! The temperature of each rack, in thousandths of a degree Celsius: it approaches a level set by
//! power draw and cooling.
//!
//! **Simplified.** No heat flows between racks. The constants are chosen so that a half-loaded rack
//! without cooling shuts down within five minutes, and an idle one only throttles.

use super::TICK;

const SUPPLY_AIR: i64 = 20_000;
/// The rise at full power, and the time constant in seconds.
const COOLED: (i64, i64) = (6_000, 60);
const UNCOOLED: (i64, i64) = (65_000, 180);
const IDLE_POWER_PERCENT: i64 = 35;
/// The upper limits of ASHRAE's recommended range and of its classes A2 and A4.
const RESTART_BELOW: i64 = 27_000;
const THROTTLE_FROM: i64 = 35_000;
const SHUT_DOWN_FROM: i64 = 45_000;
/// The share of its CPU that a hot server loses.
pub(super) const THROTTLE_PERCENT: u64 = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thermal {
    Normal,
    Throttled,
    ShutDown,
}

/// The air that the servers of a rack draw in.
#[derive(Clone, Copy, Debug)]
pub(super) struct Air {
    millidegrees: i64,
}

impl Default for Air {
    fn default() -> Self {
        Self { millidegrees: SUPPLY_AIR }
    }
}

impl Air {
    pub(super) fn celsius(self) -> i64 {
        self.millidegrees / 1_000
    }

    /// Advances by one [`TICK`]. `loads` has each server's load in percent, or `None` if it is off.
    pub(super) fn advance(
        &mut self,
        is_cooled: bool,
        loads: impl ExactSizeIterator<Item = Option<u32>>,
    ) {
        let (rise, seconds) = if is_cooled { COOLED } else { UNCOOLED };
        let full_power = 100 * loads.len() as i64;
        let power: i64 = loads.flatten().map(power_percent).sum();
        let level = SUPPLY_AIR + rise * power / full_power;

        // The air closes a fixed share of its distance to that level in every tick.
        self.millidegrees += (level - self.millidegrees) * TICK.as_secs().cast_signed() / seconds;
    }

    /// What it does to the servers. A rack that has shut down stays off until it has cooled well
    /// below the limit.
    pub(super) fn effect(self, before: Thermal) -> Thermal {
        match (self.millidegrees, before) {
            (SHUT_DOWN_FROM.., _) | (RESTART_BELOW.., Thermal::ShutDown) => Thermal::ShutDown,
            (THROTTLE_FROM.., _) => Thermal::Throttled,
            _ => Thermal::Normal,
        }
    }
}

fn power_percent(load: u32) -> i64 {
    IDLE_POWER_PERCENT + (100 - IDLE_POWER_PERCENT) * i64::from(load) / 100
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after_five_minutes_without_cooling(load: u32) -> Thermal {
        let mut air = Air::default();
        for _ in 0..300 / TICK.as_secs() {
            air.advance(false, [Some(load); 4].into_iter());
        }
        air.effect(Thermal::Normal)
    }

    #[test]
    fn without_cooling_a_busy_rack_shuts_down_and_an_idle_one_throttles() {
        assert_eq!(after_five_minutes_without_cooling(50), Thermal::ShutDown);
        assert_eq!(after_five_minutes_without_cooling(0), Thermal::Throttled);
    }

    #[test]
    fn a_rack_restarts_only_well_below_the_limit() {
        assert_eq!(Air { millidegrees: 30_000 }.effect(Thermal::ShutDown), Thermal::ShutDown);
        assert_eq!(Air { millidegrees: 26_000 }.effect(Thermal::ShutDown), Thermal::Normal);
    }
}

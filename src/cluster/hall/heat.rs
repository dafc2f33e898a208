//! The temperature of each rack, in thousandths of a degree Celsius: it approaches a level set by
//! power draw and cooling.
//!
//! **Simplified.** No heat flows between racks. The constants are chosen so that a half-loaded rack
//! without cooling shuts down within five minutes, and an idle one only throttles.

use super::{Hall, Server, TICK, Unit};

pub(super) const SUPPLY_AIR: i64 = 20_000;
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

fn power_percent(server: &Server) -> i64 {
    if !server.state.is_on() {
        return 0;
    }
    IDLE_POWER_PERCENT + (100 - IDLE_POWER_PERCENT) * i64::from(server.load) / 100
}

impl Hall {
    pub(super) fn advance_temperatures(&mut self) {
        for index in 0..self.racks.len() {
            let is_cooled = self.works(Unit::Cooling(self.racks[index].cooling_zone));
            let (rise, seconds) = if is_cooled { COOLED } else { UNCOOLED };

            let rack = &mut self.racks[index];
            let servers = &self.servers[rack.servers.clone()];
            let count = self.spec.servers_per_rack;
            rack.load = servers.iter().map(|server| server.load).sum::<u32>() / count;

            // The air closes a fixed share of its distance to that level in every tick.
            let level = SUPPLY_AIR
                + rise * servers.iter().map(power_percent).sum::<i64>() / i64::from(100 * count);
            rack.millidegrees +=
                (level - rack.millidegrees) * TICK.as_secs().cast_signed() / seconds;

            // A rack that has shut down stays off until it has cooled well below the limit.
            rack.thermal = match (rack.millidegrees, rack.thermal) {
                (SHUT_DOWN_FROM.., _) | (RESTART_BELOW.., Thermal::ShutDown) => Thermal::ShutDown,
                (THROTTLE_FROM.., _) => Thermal::Throttled,
                _ => Thermal::Normal,
            };
        }
    }
}

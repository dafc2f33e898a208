//! Conversion between simulated time and API timestamps.

pub use jiff::Timestamp;
pub use jiff::tz::TimeZone;
use jiff::tz::TimeZoneDatabase;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, Time};

use podlab_engine::{SimDuration, SimTime};

/// The wall-clock time at which every simulation starts: Monday 2026-01-05 08:00:00 UTC.
pub const EPOCH_UNIX_SECONDS: i64 = 1_767_600_000;

/// The wall-clock time that corresponds to `at`.
#[must_use]
pub fn timestamp(at: SimTime) -> Timestamp {
    let seconds = at.as_micros() / 1_000_000;
    let micros = at.as_micros() % 1_000_000;
    Timestamp::new(EPOCH_UNIX_SECONDS + seconds as i64, micros as i32 * 1_000)
        .unwrap_or(Timestamp::MAX)
}

/// Looks up a time zone in the bundled database; the name is case-sensitive.
#[must_use]
pub fn zone(name: &str) -> Option<TimeZone> {
    if name == "UTC" {
        return Some(TimeZone::UTC);
    }
    let zone = TimeZoneDatabase::bundled().get(name).ok()?;
    (zone.iana_name() == Some(name)).then_some(zone)
}

/// Formats `at` as RFC 3339 in `zone`: `2026-03-10T09:00:00-04:00`, with `Z` for UTC.
#[must_use]
pub fn rfc3339_in(at: SimTime, zone: TimeZone) -> String {
    let zoned = timestamp(SimTime::from_secs(at.as_secs())).to_zoned(zone);
    let text = zoned.strftime("%Y-%m-%dT%H:%M:%S%:z").to_string();
    text.strip_suffix("+00:00").map_or(text.clone(), |start| format!("{start}Z"))
}

/// `at` as `metav1.Time`: whole seconds, as the API stores it.
#[must_use]
pub fn time(at: SimTime) -> Time {
    Time(timestamp(SimTime::from_secs(at.as_secs())))
}

/// `at` as `metav1.MicroTime`, as Leases and Events carry it.
#[must_use]
pub fn micro_time(at: SimTime) -> MicroTime {
    MicroTime(timestamp(at))
}

/// `at` as diff writes the time of a file: `2026-01-05 08:00:00.000000000 +0000`.
#[must_use]
pub fn file_time(at: SimTime) -> String {
    timestamp(at).strftime("%Y-%m-%d %H:%M:%S.%9f +0000").to_string()
}

/// The inverse of [`timestamp`]; times before the epoch map to zero.
#[must_use]
pub fn sim_time(at: Timestamp) -> SimTime {
    let micros = at.as_microsecond() - EPOCH_UNIX_SECONDS * 1_000_000;
    SimTime::from_micros(u64::try_from(micros).unwrap_or(0))
}

#[must_use]
pub fn age(at: &Time, now: SimTime) -> SimDuration {
    now.since(sim_time(at.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sim_time_round_trips_through_timestamps() {
        let at = SimTime::from_micros(12_345_678);
        assert_eq!(sim_time(timestamp(at)), at);
        assert_eq!(timestamp(SimTime::ZERO).to_string(), "2026-01-05T08:00:00Z");
        assert_eq!(sim_time(time(at).0), SimTime::from_secs(12));
    }
}

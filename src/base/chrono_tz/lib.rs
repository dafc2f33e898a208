//! Stands in for the crate `chrono-tz`, through `[patch]` in the root manifest.
//!
//! `cel` uses that crate for expressions such as `time.getHours('Europe/Berlin')`. It holds a second
//! database of time zones beside that of `jiff`, which CronJobs use. This crate has the few items
//! that `cel` names, and answers from `jiff`.

use std::str::FromStr;

use chrono::{FixedOffset, MappedLocalTime, NaiveDate, NaiveDateTime, NaiveTime, Offset};
use jiff::Timestamp;
use jiff::tz::{self, AmbiguousOffset};

pub const UTC: Tz = Tz(tz::TimeZone::UTC);

/// A time zone of the IANA database.
#[derive(Clone, Debug)]
pub struct Tz(tz::TimeZone);

/// The offset of a time zone at some instant.
#[derive(Clone, Debug)]
pub struct TzOffset {
    zone: Tz,
    offset: tz::Offset,
}

#[derive(Debug)]
pub struct UnknownTimeZone;

impl FromStr for Tz {
    type Err = UnknownTimeZone;

    fn from_str(name: &str) -> Result<Self, UnknownTimeZone> {
        // `jiff` ignores the case of a name, and Go does not.
        match tz::db().get(name) {
            Ok(zone) if zone.iana_name() == Some(name) => Ok(Self(zone)),
            _ => Err(UnknownTimeZone),
        }
    }
}

impl Tz {
    fn with_offset(&self, offset: tz::Offset) -> TzOffset {
        TzOffset { zone: self.clone(), offset }
    }
}

impl Offset for TzOffset {
    fn fix(&self) -> FixedOffset {
        FixedOffset::east_opt(self.offset.seconds()).expect("no zone is a whole day from UTC")
    }
}

impl chrono::TimeZone for Tz {
    type Offset = TzOffset;

    fn from_offset(offset: &TzOffset) -> Self {
        offset.zone.clone()
    }

    fn offset_from_utc_datetime(&self, utc: &NaiveDateTime) -> TzOffset {
        self.with_offset(self.0.to_offset(timestamp(utc)))
    }

    fn offset_from_utc_date(&self, utc: &NaiveDate) -> TzOffset {
        self.offset_from_utc_datetime(&utc.and_time(NaiveTime::MIN))
    }

    fn offset_from_local_datetime(&self, local: &NaiveDateTime) -> MappedLocalTime<TzOffset> {
        let local = tz::Offset::UTC.to_datetime(timestamp(local));
        match self.0.to_ambiguous_timestamp(local).offset() {
            AmbiguousOffset::Unambiguous { offset } => {
                MappedLocalTime::Single(self.with_offset(offset))
            }
            AmbiguousOffset::Fold { before, after } => {
                MappedLocalTime::Ambiguous(self.with_offset(before), self.with_offset(after))
            }
            AmbiguousOffset::Gap { .. } => MappedLocalTime::None,
        }
    }

    fn offset_from_local_date(&self, local: &NaiveDate) -> MappedLocalTime<TzOffset> {
        self.offset_from_local_datetime(&local.and_time(NaiveTime::MIN))
    }
}

/// `chrono` has years that `jiff` lacks; they get the offset of the nearest year that it has.
fn timestamp(utc: &NaiveDateTime) -> Timestamp {
    let seconds = utc.and_utc().timestamp();
    let nearest = seconds.clamp(Timestamp::MIN.as_second(), Timestamp::MAX.as_second());
    Timestamp::from_second(nearest).expect("the time is in range")
}

#[cfg(test)]
mod tests {
    use chrono::{DateTime, TimeZone, Timelike};

    use super::*;

    fn hour_in(zone: &str, utc: &str) -> u32 {
        let zone: Tz = zone.parse().unwrap();
        DateTime::parse_from_rfc3339(utc).unwrap().with_timezone(&zone).hour()
    }

    #[test]
    fn the_offset_follows_daylight_saving_time() {
        assert_eq!(hour_in("Europe/Berlin", "2026-01-15T12:00:00Z"), 13);
        assert_eq!(hour_in("Europe/Berlin", "2026-07-15T12:00:00Z"), 14);
        assert_eq!(hour_in("America/New_York", "9999-12-31T23:59:59Z"), 18);
        assert_eq!(hour_in("UTC", "2026-07-15T12:00:00Z"), 12);
    }

    #[test]
    fn a_local_time_can_be_missing_or_occur_twice() {
        let berlin: Tz = "Europe/Berlin".parse().unwrap();

        assert!(berlin.with_ymd_and_hms(2026, 3, 29, 2, 30, 0).earliest().is_none());
        let twice = berlin.with_ymd_and_hms(2026, 10, 25, 2, 30, 0);
        assert_eq!((twice.clone().latest().unwrap() - twice.earliest().unwrap()).num_hours(), 1);
    }

    #[test]
    fn a_name_must_be_exact() {
        assert!("Mars/Olympus".parse::<Tz>().is_err());
        assert!("europe/berlin".parse::<Tz>().is_err());
    }
}

//! Computes the scheduled times of a CronJob.
//!
//! Models `pkg/controller/cronjob/utils.go`, `mostRecentScheduleTime`.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::{CronJob, CronJobStatus};
use podlab_model::cron::Schedule;
use podlab_model::time::TimeZone;
use podlab_model::{Meta, time};

/// How far ahead the next time is searched; `30 2 31 2 *` never comes. Source: the parser gives up
/// after five years.
const DAYS_MAX: u64 = 5 * 366;
const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// More missed start times than this cause a warning.
const MISSED_MAX: u64 = 100;

/// The scheduled time that gets a Job.
#[derive(Clone, Copy, Debug)]
pub(super) struct Due {
    pub(super) at: SimTime,
    pub(super) has_missed_many: bool,
}

/// A schedule with its time zone.
#[derive(Clone, Debug)]
pub struct ZonedSchedule<'a> {
    pub schedule: &'a Schedule,
    pub zone: TimeZone,
}

/// The first scheduled time after `after`.
#[must_use]
pub(crate) fn next(schedule: &ZonedSchedule<'_>, after: SimTime) -> Option<SimTime> {
    if let Some(interval) = schedule.schedule.interval() {
        return Some(SimTime::from_secs(after.as_secs()) + interval);
    }

    // Other schedules have a resolution of one minute.
    let mut at = (after.as_secs() / MINUTE + 1) * MINUTE;
    let end = at + DAYS_MAX * DAY;
    while at < end {
        let LocalTime { minute, hour, day, month, weekday } = LocalTime::at(at, &schedule.zone);
        if !schedule.schedule.has_day(day, month, weekday) {
            // Goes on to the next midnight. Days with a change of the clock are an hour longer or
            // shorter, so the last hours are single steps.
            let rest = DAY - u64::from(hour * 60 + minute) * MINUTE;
            at += if rest > 3 * HOUR { rest - 2 * HOUR } else { HOUR - u64::from(minute) * MINUTE };
            continue;
        }

        if schedule.schedule.is_due(minute, hour, day, month, weekday) {
            return Some(SimTime::from_secs(at));
        }
        at += MINUTE;
    }
    None
}

/// The first time after `now` at which a CronJob is due.
#[must_use]
pub fn upcoming(schedule: &ZonedSchedule<'_>, cron: &CronJob, now: SimTime) -> Option<SimTime> {
    let Some(interval) = schedule.schedule.interval() else { return next(schedule, now) };

    // Intervals count from the last run, or from the creation.
    let begin = earliest(cron, &cron.status.clone().unwrap_or_default(), None, now).as_secs();
    let since_last = now.as_secs().saturating_sub(begin) % interval.as_secs();
    Some(SimTime::from_secs(now.as_secs() - since_last) + interval)
}

/// The scheduled times after `earliest` and up to `now`, oldest first. Only the newest ones are
/// kept.
#[must_use]
pub fn missed(schedule: &ZonedSchedule<'_>, earliest: SimTime, now: SimTime) -> Vec<SimTime> {
    // More than 100 are reported as too many, so a few more than that are enough.
    const MAX_TIMES: usize = 128;

    let mut found = Vec::new();
    let mut at = earliest;
    while let Some(due) = next(schedule, at).filter(|due| *due <= now) {
        if found.len() >= MAX_TIMES {
            found.remove(0);
        }
        found.push(due);
        at = due;
    }
    found
}

/// The last scheduled time after `earliest` and up to `now`. Upstream takes the gap between the
/// first two times for the period, and searches only the last two periods. So with an uneven
/// schedule it may miscount the missed times, or find none.
pub(super) fn most_recent(
    schedule: &ZonedSchedule<'_>,
    earliest: SimTime,
    now: SimTime,
) -> Option<Due> {
    let first = next(schedule, earliest).filter(|at| *at <= now)?;
    let Some(second) = next(schedule, first).filter(|at| *at <= now) else {
        return Some(Due { at: first, has_missed_many: false });
    };

    let period = second.since(first);
    let periods = now.since(first).as_secs().checked_div(period.as_secs())?;
    let at = missed(schedule, first + period * (periods - 1), now).pop()?;
    Some(Due { at, has_missed_many: periods >= MISSED_MAX })
}

/// The time from which missed start times are counted.
#[must_use]
pub fn earliest(
    cron: &CronJob,
    status: &CronJobStatus,
    deadline: Option<SimDuration>,
    now: SimTime,
) -> SimTime {
    let last = status.last_schedule_time.as_ref().map(|at| time::sim_time(at.0));
    let begin = last.unwrap_or_else(|| cron.metadata.created_at());

    // Times that are older than the deadline could not be started anyway.
    match deadline {
        Some(deadline) => begin.max(now.saturating_sub(deadline)),
        None => begin,
    }
}

/// The time format of Events. Source: `time.RFC1123Z`.
#[must_use]
pub fn text(at: SimTime) -> String {
    time::timestamp(at).strftime("%a, %d %b %Y %H:%M:%S +0000").to_string()
}

/// The fields that a cron expression is matched against.
struct LocalTime {
    minute: u32,
    hour: u32,
    day: u32,
    month: u32,
    /// 0 is Sunday.
    weekday: u32,
}

impl LocalTime {
    fn at(seconds: u64, zone: &TimeZone) -> Self {
        let local = time::timestamp(SimTime::from_secs(seconds)).to_zoned(zone.clone());
        Self {
            minute: local.minute().unsigned_abs().into(),
            hour: local.hour().unsigned_abs().into(),
            day: local.day().unsigned_abs().into(),
            month: local.month().unsigned_abs().into(),
            weekday: local.weekday().to_sunday_zero_offset().unsigned_abs().into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(schedule: &str, hours: u64) -> String {
        in_zone(schedule, "UTC", hours)
    }

    fn in_zone(schedule: &str, zone: &str, hours: u64) -> String {
        let schedule = Schedule::parse(schedule).unwrap();
        let zone = time::zone(zone).unwrap();
        next(&ZonedSchedule { schedule: &schedule, zone }, SimTime::from_secs(hours * 3600))
            .map_or("never".into(), |at| time::timestamp(at).to_string())
    }

    #[test]
    fn the_next_time_can_be_in_another_month() {
        // Simulated time begins on Monday, 2026-01-05, at 08:00.
        assert_eq!(after("*/5 * * * *", 0), "2026-01-05T08:05:00Z");
        assert_eq!(after("0 3 * * *", 0), "2026-01-06T03:00:00Z");
        assert_eq!(after("30 9 * * 5", 0), "2026-01-09T09:30:00Z");
        assert_eq!(after("0 0 1 3 *", 0), "2026-03-01T00:00:00Z");
        assert_eq!(after("0 0 31 2 *", 0), "never");
    }

    #[test]
    fn a_schedule_uses_its_time_zone() {
        assert_eq!(in_zone("0 3 * * *", "Asia/Taipei", 0), "2026-01-05T19:00:00Z");
        assert_eq!(in_zone("0 9 * * 1", "America/New_York", 0), "2026-01-05T14:00:00Z");
        // Daylight saving time changes the hour in UTC. A run at 02:30 is skipped in the night that
        // has no such time.
        let spring = 24 * 62;
        assert_eq!(in_zone("0 9 * * *", "America/New_York", spring + 48), "2026-03-10T13:00:00Z");
        assert_eq!(in_zone("30 2 8 3 *", "America/New_York", spring), "2027-03-08T07:30:00Z");
        assert!(time::zone("Mars/Olympus").is_none());
        assert!(time::zone("asia/taipei").is_none());
    }
}

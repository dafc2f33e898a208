//! The next run of a CronJob, for screens.

use podlab_engine::SimTime;
use podlab_model::batch::CronJob;
use podlab_model::cron::Schedule;
use podlab_model::time::{self, TimeZone};

use super::times::{self, ZonedSchedule};
use crate::rollout_status::RolloutStatus;

/// `None` when the schedule cannot be parsed; Events report that.
#[must_use]
pub(crate) fn rollout_status(cron: &CronJob, now: SimTime) -> Option<RolloutStatus> {
    if cron.spec.suspend == Some(true) {
        return Some(RolloutStatus::Paused);
    }
    let schedule = Schedule::parse(&cron.spec.schedule).ok()?;
    let zone = cron.spec.time_zone.as_deref().map_or(Some(TimeZone::UTC), time::zone)?;
    times::upcoming(&ZonedSchedule { schedule: &schedule, zone }, cron, now)
        .map(RolloutStatus::SleepsUntil)
}

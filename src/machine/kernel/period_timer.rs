//! Counts the periods of a CPU limit, for `nr_periods` in `cpu.stat`.
//!
//! The timer of a cgroup starts when one of its processes runs, and stops after a whole period in
//! which none did. Source: `do_sched_cfs_period_timer` in `kernel/sched/fair.c` of Linux.

use podlab_engine::SimTime;

use super::cgroup::CFS_PERIOD;

/// Periods are numbered from the start of the simulation.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PeriodTimer {
    /// In how many periods before `current` it ran.
    count: u64,
    current: u64,
    /// The last period in which a process is known to run or to wait for its quota.
    last_busy: Option<u64>,
    is_always_busy: bool,
}

impl PeriodTimer {
    pub(super) fn count(mut self, now: SimTime) -> u64 {
        self.advance(now);
        self.count
    }

    /// Notes work that begins `now`, and is done at `end`.
    pub(super) fn note_work(&mut self, now: SimTime, end: SimTime) {
        self.advance(now);
        self.last_busy = self.last_busy.max(Some(period_of(end)));
    }

    /// Says whether there is work in every period from `now` on.
    pub(super) fn set_always_busy(&mut self, now: SimTime, is_always_busy: bool) {
        self.advance(now);
        self.is_always_busy = is_always_busy;
    }

    fn advance(&mut self, now: SimTime) {
        let period = period_of(now);
        if self.is_always_busy {
            self.last_busy = self.last_busy.max(Some(period));
        }

        if let Some(last_busy) = self.last_busy {
            // The idle period after the last busy one still counts.
            let first_stopped = last_busy + 2;
            self.count += period.min(first_stopped).saturating_sub(self.current);
        }
        self.current = period;
    }
}

fn period_of(time: SimTime) -> u64 {
    time.as_micros() / CFS_PERIOD
}

//! CPU time accounting. Commands cost virtual time, so that a busy loop cannot stop the clock.
//!
//! A process may run ahead of the clock by [`QUANTUM`]; then it is suspended until the clock
//! catches up. Time spent blocked also counts towards catching up. The lead is inherited across
//! fork and exec.

use podlab_engine::{SimDuration, SimTime};

use super::Kernel;
use super::bandwidth::allowed_milli;
use super::cgroup::CFS_PERIOD;
use super::process::HostPid;
use super::shares::THREAD_MILLI;

/// The cost of a builtin, in microseconds. Measured: dash 0.5.12 does about a million `[ … ]` and
/// `i=$((i+1))` a second on a desktop processor, bash a quarter of that; a container's share of a
/// processor is smaller.
pub const BUILTIN_COST: u64 = 10;
/// The cost of a fork with what follows it, in microseconds. Measured: 0.4 ms for `(:)`, 0.8 to 1.6
/// ms for `/bin/true`, both in dash.
pub const FORK_COST: u64 = 1_000;
/// The cost of an `execve`, in microseconds: the difference between the two measurements above.
pub(crate) const EXEC_COST: u64 = 500;
/// The cost of a kibibyte that a tool reads or writes, in microseconds: 50 MB a second, what small
/// pipes and small disks manage.
pub const KIB_COST: u64 = 20;
/// How far a process may run ahead, in microseconds: about a scheduler time slice.
const QUANTUM: u64 = 10_000;
/// A busy loop is slowed further after every this many quanta, so that an hour of it is cheap to
/// simulate.
const SPINS_PER_SLOWDOWN: u64 = 100;
/// A long loop on a saturated machine looks at its share again after this many microseconds.
const SHARED_SLICE_MAX: u64 = 10_000_000;

/// The CPU time of one process, and how far it has run ahead of the simulated clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct CpuAccount {
    /// How far the process is ahead of the clock, in microseconds.
    ahead: u64,
    /// The time up to which earlier costs are covered.
    settled_at: SimTime,
    /// Consecutive quanta used up without blocking.
    spins: u64,
    /// Whether it has used up its quantum and waits for the clock.
    is_suspended: bool,
    /// Total CPU time. Includes suspensions, which stand for time spent computing.
    total: u64,
    /// When a signal last ended a suspension.
    interrupted_at: Option<SimTime>,
    /// The container's CPU limit in millicores if below one core; otherwise 0.
    quota: u64,
    /// The millicores that it gets during this suspension, if a saturated machine slows it.
    share: Option<u64>,
    throttled_micros: u64,
}

impl CpuAccount {
    /// Whether it keeps a processor busy.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.is_suspended
    }

    /// A child's account: the same lead over the clock, with zeroed totals.
    #[must_use]
    pub(crate) fn inherited(self) -> Self {
        Self { total: 0, throttled_micros: 0, ..self }
    }

    /// Processor time used until now, in microseconds.
    #[must_use]
    pub fn spent(&self, now: SimTime) -> u64 {
        let ahead = if self.is_suspended && now < self.settled_at {
            self.settled_at.since(now).as_micros()
        } else {
            0
        };
        let to_come = match self.share {
            Some(share) => ahead.saturating_mul(share) / THREAD_MILLI,
            None => self.within_quota(ahead),
        };
        self.total.saturating_sub(to_come)
    }

    #[must_use]
    pub(crate) fn throttled_micros(&self) -> u64 {
        self.throttled_micros
    }

    /// The part of `micros` during which the quota lets it run.
    fn within_quota(&self, micros: u64) -> u64 {
        if self.quota == 0 { micros } else { micros.saturating_mul(self.quota) / 1_000 }
    }

    /// Ends a suspension for a signal. At most once per instant, or two processes that signal each
    /// other would run for free.
    pub(crate) fn interrupt(&mut self, now: SimTime) {
        if self.interrupted_at != Some(now) {
            self.interrupted_at = Some(now);
            self.total = self.spent(now);
            self.settled_at = self.settled_at.min(now);
        }
    }

    /// Charges `cost` microseconds; returns the time until which the process must be suspended, if
    /// any.
    fn charge(&mut self, now: SimTime, cost: u64) -> Option<SimTime> {
        self.total += cost;
        if now < self.settled_at {
            // Woken early, by a child's exit or a writable pipe.
            self.ahead += cost;
            return Some(self.settled_at);
        }

        // Time spent blocked pays off the lead. A real pause also ends a busy loop.
        if now > self.settled_at {
            let passed = now.since(self.settled_at).as_micros();
            if passed > self.ahead + QUANTUM / 10 {
                self.spins = 0;
            }
            self.ahead = self.ahead.saturating_sub(self.within_quota(passed));
            self.settled_at = now;
        }

        self.ahead += cost;
        self.is_suspended = self.ahead >= QUANTUM;
        if !self.is_suspended {
            return None;
        }

        self.spins += 1;
        self.share = None;

        let slowdown = self.slowdown();
        let ahead = std::mem::take(&mut self.ahead);
        self.total += ahead * (slowdown - 1);
        let busy = ahead * slowdown;

        // Under a CPU limit the same work takes longer, and the difference is throttled time.
        let takes = (busy * 1_000).checked_div(self.quota).unwrap_or(busy);
        self.throttled_micros += takes - busy;
        self.settled_at = now + SimDuration::from_micros(takes);
        Some(self.settled_at)
    }

    /// A long busy loop makes fewer turns in the same time. It still counts as busy throughout.
    fn slowdown(&self) -> u64 {
        1 + self.spins / SPINS_PER_SLOWDOWN * 10
    }

    /// Whether it has computed for a whole period by the end of the suspension that begins `now`.
    fn is_looping(&self, now: SimTime) -> bool {
        let busy = self.within_quota(self.settled_at.since(now).as_micros());
        self.spins.saturating_mul(QUANTUM).max(busy) >= CFS_PERIOD
    }

    /// Lengthens the suspension that begins `now`, in which it gets only `share` millicores.
    fn slow_down(&mut self, now: SimTime, share: u64) {
        let planned = self.settled_at.since(now).as_micros();
        let busy = self.within_quota(planned);
        let needed = busy.saturating_mul(THREAD_MILLI) / share;
        // Only the part that stands for real work has to be waited for in full.
        let takes = needed.min(SHARED_SLICE_MAX.max(needed / self.slowdown())).max(planned);

        self.total = self.total.saturating_sub(busy) + takes.saturating_mul(share) / THREAD_MILLI;
        self.throttled_micros = self.throttled_micros.saturating_sub(planned - busy);
        self.share = Some(share);
        self.settled_at = now + SimDuration::from_micros(takes);
    }
}

impl Kernel<'_> {
    /// Charges CPU time; returns the time until which the process must be suspended, if any.
    pub fn charge_cpu(&mut self, host: HostPid, micros: u64) -> Option<SimTime> {
        let now = self.now;
        // Moving bytes costs time, so time bounds the bytes.
        self.shared.activity += micros * 1_024 / KIB_COST;

        let process = self.sandbox.processes.get_mut(&host)?;
        let container = process.container.and_then(|id| self.sandbox.containers.get(&id));
        let limit = container.and_then(allowed_milli);
        // A single thread cannot use more than one core, so a higher limit never throttles it.
        process.cpu.quota = limit.filter(|limit| *limit < 1_000).unwrap_or(0);
        let was_running = now >= process.cpu.settled_at;
        let mut suspended_until = process.cpu.charge(now, micros);

        if was_running
            && suspended_until.is_some()
            && let Some(container) = container
        {
            // A short command waits on a saturated machine, but does not saturate one.
            let run_queue = &mut self.shared.run_queue;
            let is_looping = process.cpu.is_looping(now);
            if is_looping {
                run_queue.keep_busy(now, container, host, process.cpu.settled_at);
            }
            if let Some(share) = run_queue.thread_share(now, container, host) {
                process.cpu.slow_down(now, share);
                suspended_until = Some(process.cpu.settled_at);
                if is_looping {
                    run_queue.keep_busy(now, container, host, process.cpu.settled_at);
                }
            }
        }

        if limit.is_some()
            && let Some(id) = process.container
            && let Some(container) = self.sandbox.containers.get_mut(&id)
        {
            container.bandwidth.timer.note_work(now, suspended_until.unwrap_or(now));
        }
        suspended_until
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elapsed_time_offsets_cost_and_excess_suspends() {
        let mut account = CpuAccount::default();
        let start = SimTime::from_secs(1);
        assert_eq!(account.charge(start, QUANTUM - 1), None);
        let later = start + SimDuration::from_micros(QUANTUM / 2);
        assert_eq!(account.charge(later, QUANTUM / 4), None);
        let until = account.charge(later, QUANTUM / 2).unwrap();
        assert_eq!(account.charge(later, 0), Some(until));
        assert_eq!(until.since(later).as_micros(), QUANTUM / 2 - 1 + QUANTUM / 4 + QUANTUM / 2);
        assert!(account.is_busy());
        assert_eq!(account.charge(until + SimDuration::from_secs(1), 1), None);
        assert!(!account.is_busy());
    }

    #[test]
    fn a_busy_loop_uses_all_elapsed_time() {
        let mut account = CpuAccount::default();
        let mut now = SimTime::from_secs(1);
        for _ in 0..2_000 {
            now = account.charge(now, QUANTUM).unwrap();
        }
        let passed = now.since(SimTime::from_secs(1)).as_micros();
        assert_eq!(account.spent(now), passed);
        // During a suspension only the elapsed part counts.
        let end = account.charge(now, QUANTUM).unwrap();
        let middle = now + SimDuration::from_micros(end.since(now).as_micros() / 2);
        assert_eq!(account.spent(middle), passed + middle.since(now).as_micros());
    }
}

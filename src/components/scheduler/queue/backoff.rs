//! The back-off of Pods after unsuccessful scheduling attempts.

use podlab_engine::{SimDuration, SimTime};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    pub initial: SimDuration,
    pub max: SimDuration,
}

impl Default for Backoff {
    /// Source: `pkg/scheduler/apis/config/v1/defaults.go`, `podInitialBackoffSeconds`,
    /// `podMaxBackoffSeconds`.
    fn default() -> Self {
        Self { initial: SimDuration::from_secs(1), max: SimDuration::from_secs(10) }
    }
}

impl Backoff {
    /// The back-off after `count` failures in a row: 1, 2, 4, 8, 10, 10 … seconds.
    #[must_use]
    pub(crate) fn after(self, count: u32) -> SimDuration {
        (self.initial * (1 << count.saturating_sub(1).min(16))).min(self.max)
    }
}

/// Back-offs end at full seconds, so that Pods of the same second are ordered by priority. Source:
/// `backoff_queue.go`, `alignToWindow`.
pub(super) fn align_to_second(at: SimTime) -> SimTime {
    SimTime::from_secs(at.as_secs())
}

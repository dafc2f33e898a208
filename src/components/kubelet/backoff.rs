//! The back-off of container restarts and image pulls: 10, 20, 40 … 300 seconds.
//!
//! Models `staging/src/k8s.io/client-go/util/flowcontrol/backoff.go` as `doBackOff` and the image
//! manager use it.

use podlab_engine::{SimDuration, SimTime};

/// First and longest wait. Source: `pkg/kubelet/kubelet.go`, `imageBackOffPeriod`,
/// `MaxCrashLoopBackOff`.
const FIRST: SimDuration = SimDuration::from_secs(10);
const LONGEST: SimDuration = SimDuration::from_secs(300);

/// The back-off of one container or image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    wait: SimDuration,
    updated_at: SimTime,
}

impl Default for Backoff {
    fn default() -> Self {
        Self { wait: SimDuration::ZERO, updated_at: SimTime::ZERO }
    }
}

impl Backoff {
    /// The time left before the next attempt, counted from `since`. `None` if it may begin.
    #[must_use]
    pub(crate) fn remaining(&self, since: SimTime, now: SimTime) -> Option<SimDuration> {
        let ends_at = since + self.wait;
        (self.wait > SimDuration::ZERO && !self.has_expired(since) && now < ends_at)
            .then(|| ends_at.since(now))
    }

    /// The current length of the back-off.
    #[must_use]
    pub fn wait(&self) -> SimDuration {
        self.wait
    }

    /// As [`next`](Self::next), but with a different maximum. Source:
    /// `crashLoopBackOff.maxContainerRestartPeriod`.
    pub(crate) fn next_up_to(&mut self, longest: SimDuration, event_at: SimTime, now: SimTime) {
        let is_fresh = self.wait == SimDuration::ZERO || self.has_expired(event_at);
        let wait = if is_fresh { FIRST } else { self.wait * 2 };
        self.wait = wait.min(longest);
        self.updated_at = now;
    }

    /// Doubles the wait. It begins again with the shortest one if the entry had expired by
    /// `event_at`.
    pub(crate) fn next(&mut self, event_at: SimTime, now: SimTime) {
        self.next_up_to(LONGEST, event_at, now);
    }

    /// An entry expires after ten minutes, whatever the maximum. Source: `HasExpiredFunc` in
    /// `pkg/kubelet/kubelet.go`.
    fn has_expired(&self, event_at: SimTime) -> bool {
        event_at.since(self.updated_at) > LONGEST * 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_back_off_doubles_up_to_five_minutes_and_is_reset_after_ten() {
        let mut backoff = Backoff::default();
        let mut now = SimTime::from_secs(1);
        assert_eq!(backoff.remaining(now, now), None);
        let waits: Vec<u64> = (0..7)
            .map(|_| {
                backoff.next(now, now);
                let wait = backoff.remaining(now, now).unwrap();
                now += wait;
                assert_eq!(backoff.remaining(now.saturating_sub(wait), now), None);
                wait.as_secs()
            })
            .collect();
        assert_eq!(waits, [10, 20, 40, 80, 160, 300, 300]);
        let later = now + SimDuration::from_secs(700);
        assert_eq!(backoff.remaining(later, later), None);
        backoff.next(later, later);
        assert_eq!(backoff.wait().as_secs(), 10);
    }
}

//! How often the Endpoints of one Service are written. In a large rollout the changes of many Pods
//! then go into one write.
//!
//! Source: the defaults of `--kube-api-qps` and `--kube-api-burst`. **Simplified:** upstream's
//! limit is for all Services together.

use podlab_engine::{SimDuration, SimTime};

/// For 20 requests a second.
const INTERVAL_MILLIS: u64 = 50;
const BURST: u64 = 30;

/// A token bucket.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct RateLimit {
    /// When it has all of its tokens again.
    full_at: SimTime,
}

impl RateLimit {
    /// How long it takes until there is a token; `None` if there is one.
    pub(super) fn delay(self, now: SimTime) -> Option<SimDuration> {
        let allowed_until = now + SimDuration::from_millis((BURST - 1) * INTERVAL_MILLIS);
        (self.full_at > allowed_until).then(|| self.full_at.since(allowed_until))
    }

    pub(super) fn take(&mut self, now: SimTime) {
        self.full_at = self.full_at.max(now) + SimDuration::from_millis(INTERVAL_MILLIS);
    }
}

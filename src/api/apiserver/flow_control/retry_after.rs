//! The `Retry-After` of a priority level, which grows while the level keeps rejecting requests.
//!
//! Source: `apiserver/pkg/util/flowcontrol/dropped_requests_tracker.go`.

use podlab_engine::{SimTime, SortedMap};

const SECONDS_MAX: u32 = 32;
/// With this many rejections a second, the time doubles.
const REJECTIONS_TO_DOUBLE: u64 = 3;

#[derive(Clone, Debug)]
pub(super) struct RetryAfter {
    seconds: u32,
    /// The second in which it last doubled.
    doubled_at: Option<u64>,
    /// The number of rejections in each recent second.
    rejections: SortedMap<u64, u64>,
}

impl Default for RetryAfter {
    fn default() -> Self {
        Self { seconds: 1, doubled_at: None, rejections: SortedMap::new() }
    }
}

impl RetryAfter {
    /// Counts a rejection, and returns the seconds that its client should wait.
    pub(super) fn reject(&mut self, now: SimTime) -> u32 {
        let second = now.as_secs();
        if !self.rejections.contains_key(&second) {
            self.adapt(second);
        }
        *self.rejections.entry(second).or_default() += 1;
        self.seconds
    }

    /// Looks back as far as the last clients were told to wait.
    fn adapt(&mut self, second: u64) {
        let window = u64::from(self.seconds);
        let kept = (2 * window).min(SECONDS_MAX.into());
        self.rejections.retain(|at, _| second - at <= kept);
        let recent = self.rejections.iter().filter(|(at, _)| second - *at <= window);
        let rejected: u64 = recent.map(|(_, count)| count).sum();

        let may_double = self.doubled_at.is_none_or(|at| second - at >= window);
        if may_double && rejected >= REJECTIONS_TO_DOUBLE * window {
            self.seconds = (2 * self.seconds).min(SECONDS_MAX);
            self.doubled_at = Some(second);
        } else if rejected < window && self.seconds > 1 {
            self.seconds -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_doubles_under_a_flood_and_then_falls_by_a_second() {
        let mut retry = RetryAfter::default();
        let mut flood = |second| [(); 3].map(|()| retry.reject(SimTime::from_secs(second)))[2];
        let flooded: Vec<u32> = (0..70).map(&mut flood).collect();
        assert_eq!(flooded[..9], [1, 2, 2, 4, 4, 4, 4, 8, 8]);
        assert_eq!(flooded[69], 32);

        let later = [200, 300].map(|second| retry.reject(SimTime::from_secs(second)));
        assert_eq!(later, [31, 30]);
    }
}

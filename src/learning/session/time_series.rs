//! Measurements at a fixed interval, for charts. The cluster does not depend on them.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};

/// One series of measurements for each key.
#[derive(Clone, Debug)]
pub struct TimeSeries<Key, Value> {
    interval: SimDuration,
    /// Older samples are dropped.
    retention: SimDuration,
    next_at: SimTime,
    series: Arc<SortedMap<Key, VecDeque<(SimTime, Value)>>>,
}

impl<Key: Ord + Clone, Value: Clone> TimeSeries<Key, Value> {
    /// Keeps the last `count` samples of each key.
    #[must_use]
    pub fn new(interval: SimDuration, count: u64) -> Self {
        Self {
            interval,
            retention: interval * count.saturating_sub(1),
            next_at: SimTime::ZERO,
            series: Arc::default(),
        }
    }

    #[must_use]
    pub fn is_due(&self, now: SimTime) -> bool {
        now >= self.next_at
    }

    /// Leaves out the next `count` samples.
    pub(crate) fn skip(&mut self, count: usize) {
        self.next_at += self.interval * count as u64;
    }

    /// Takes a sample if one is due.
    pub(crate) fn sample(&mut self, now: SimTime, all: impl FnOnce() -> Vec<(Key, Value)>) {
        if !self.is_due(now) {
            return;
        }

        self.next_at = now + self.interval;
        let series = Arc::make_mut(&mut self.series);
        for (key, value) in all() {
            series.entry(key).or_default().push_back((now, value));
        }

        let oldest = now.saturating_sub(self.retention);
        for values in series.values_mut() {
            while values.front().is_some_and(|(at, _)| *at < oldest) {
                values.pop_front();
            }
        }
        series.retain(|_, values| !values.is_empty());
    }

    pub(crate) fn truncate_after(&mut self, at: SimTime) {
        for values in Arc::make_mut(&mut self.series).values_mut() {
            values.retain(|(sampled_at, _)| *sampled_at <= at);
        }
        self.next_at = self.next_at.min(at);
    }

    /// The samples of a key up to `now`, oldest first.
    pub(crate) fn values(
        &self,
        key: &Key,
        now: SimTime,
    ) -> impl Iterator<Item = (SimTime, &Value)> {
        let values = self.series.get(key).into_iter().flatten();
        values.filter(move |(at, _)| *at <= now).map(|(at, value)| (*at, value))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skipped_samples_are_not_due() {
        let mut values = TimeSeries::new(SimDuration::from_secs(5), 3);
        values.sample(SimTime::ZERO, || vec![("key", 0)]);
        values.skip(2);
        assert!(!values.is_due(SimTime::from_secs(14)));
        assert!(values.is_due(SimTime::from_secs(15)));
    }

    #[test]
    fn the_newest_looks_are_kept_and_the_future_can_be_forgotten() {
        let mut values = TimeSeries::new(SimDuration::from_secs(5), 3);
        let second = |second| SimTime::ZERO + SimDuration::from_secs(second);
        for now in 0..=22 {
            values.sample(second(now), || {
                if now < 12 { vec![("old", now), ("new", now)] } else { vec![("new", now)] }
            });
        }
        let seen = |values: &TimeSeries<&str, u64>, key, now| {
            values.values(&key, second(now)).map(|(_, seen)| *seen).collect::<Vec<_>>()
        };
        assert_eq!(seen(&values, "new", 22), [10, 15, 20]);
        assert_eq!(seen(&values, "new", 17), [10, 15], "what came later is not seen from the past");
        assert_eq!(seen(&values, "old", 22), [10]);
        values.truncate_after(second(12));
        values.sample(second(13), || vec![("new", 13)]);
        assert_eq!(seen(&values, "new", 22), [10, 13], "the next look follows where time goes on");
    }
}

//! The work queue of a controller: each key is queued at most once, is processed by one worker at a
//! time, and is retried with a growing back-off when it fails.
//!
//! Models `staging/src/k8s.io/client-go/util/workqueue`.

use std::collections::VecDeque;

use podlab_engine::{CauseId, SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::ObjectKey;

/// First and longest back-off of one key. Source: `default_rate_limiters.go`,
/// `DefaultTypedControllerRateLimiter`.
const BACKOFF_INITIAL: SimDuration = SimDuration::from_millis(5);
const BACKOFF_MAX: SimDuration = SimDuration::from_secs(1000);

/// Keys of objects to reconcile, each at most once.
#[derive(Clone, Debug)]
pub struct WorkQueue {
    backoff_initial: SimDuration,
    backoff_max: SimDuration,
    ready: VecDeque<ObjectKey>,
    /// Keys to be processed, each with its latest cause. A key can be here and in `processing`.
    dirty: SortedMap<ObjectKey, CauseId>,
    processing: SortedSet<ObjectKey>,
    failures: SortedMap<ObjectKey, u32>,
    delayed: SortedMap<(SimTime, u64), (ObjectKey, CauseId)>,
    /// The entry of each delayed key in [`delayed`](Self::delayed).
    delays: SortedMap<ObjectKey, (SimTime, u64)>,
    sequence: u64,
}

impl Default for WorkQueue {
    fn default() -> Self {
        Self::with_backoff(BACKOFF_INITIAL, BACKOFF_MAX)
    }
}

impl WorkQueue {
    /// A queue with this first and longest back-off.
    #[must_use]
    pub(crate) fn with_backoff(initial: SimDuration, max: SimDuration) -> Self {
        Self {
            backoff_initial: initial,
            backoff_max: max,
            ready: VecDeque::new(),
            dirty: SortedMap::new(),
            processing: SortedSet::new(),
            failures: SortedMap::new(),
            delayed: SortedMap::new(),
            delays: SortedMap::new(),
            sequence: 0,
        }
    }

    /// Adds a key. One that is queued already is not added again; one that is being processed is
    /// queued when that is done.
    pub(crate) fn add(&mut self, key: ObjectKey, cause: CauseId) {
        let waits = self.dirty.insert(key.clone(), cause).is_some();
        if !waits && !self.processing.contains(&key) {
            self.ready.push_back(key);
        }
    }

    /// Adds a key after `delay`, unless it is due earlier already. Returns when to call
    /// [`release`](Self::release).
    /// Source: `delaying_queue.go`, `insert`.
    pub(crate) fn add_after(
        &mut self,
        key: ObjectKey,
        cause: CauseId,
        delay: SimDuration,
        now: SimTime,
    ) -> SimTime {
        let at = now + delay;
        if let Some(known) = self.delays.get(&key).copied() {
            if known.0 <= at {
                return known.0;
            }
            let replaced = self.delayed.remove(&known);
            debug_assert!(replaced.is_some(), "`delays` names an entry that `delayed` lacks");
        }

        self.sequence += 1;
        self.delays.insert(key.clone(), (at, self.sequence));
        self.delayed.insert((at, self.sequence), (key, cause));
        at
    }

    /// Adds a key that failed after its back-off.
    pub(crate) fn add_rate_limited(
        &mut self,
        key: ObjectKey,
        cause: CauseId,
        now: SimTime,
    ) -> SimTime {
        let failures = self.failures.entry(key.clone()).or_default();
        let delay = (self.backoff_initial * (1_u64 << (*failures).min(20))).min(self.backoff_max);
        *failures += 1;
        self.add_after(key, cause, delay, now)
    }

    /// Resets the back-off of a key.
    pub(crate) fn forget(&mut self, key: &ObjectKey) {
        self.failures.remove(key);
    }

    /// How often a key has failed in a row.
    #[must_use]
    pub fn failures(&self, key: &ObjectKey) -> u32 {
        self.failures.get(key).copied().unwrap_or(0)
    }

    /// The keys that have failed since their last success, and how often.
    pub(crate) fn failing(&self) -> impl Iterator<Item = (&ObjectKey, u32)> {
        self.failures.iter().map(|(key, failures)| (key, *failures))
    }

    /// When the next delayed key becomes ready.
    #[must_use]
    pub(crate) fn next_release(&self) -> Option<SimTime> {
        self.delayed.first_key_value().map(|((at, _), _)| *at)
    }

    /// Queues the delayed keys that are due.
    pub fn release(&mut self, now: SimTime) {
        while let Some(entry) = self.delayed.first_entry().filter(|entry| entry.key().0 <= now) {
            let (key, cause) = entry.remove();
            let known = self.delays.remove(&key);
            debug_assert!(known.is_some(), "`delayed` has an entry that `delays` lacks");
            self.add(key, cause);
        }
    }

    /// Takes the next key to process, with its cause.
    pub fn pop(&mut self) -> Option<(ObjectKey, CauseId)> {
        let key = self.ready.pop_front()?;
        let cause = self.dirty.remove(&key).expect("a ready key is dirty");
        let is_new = self.processing.insert(key.clone());
        debug_assert!(is_new, "{key} is processed by two workers");
        Some((key, cause))
    }

    /// Processing of a key has ended.
    pub(crate) fn done(&mut self, key: &ObjectKey) {
        let was_processed = self.processing.remove(key);
        debug_assert!(was_processed, "{key} is done, but was not being processed");

        // A key that was added while it was processed has waited for this moment.
        if self.dirty.contains_key(key) {
            self.ready.push_back(key.clone());
        }
    }

    /// Whether any key is ready or delayed.
    #[must_use]
    pub(crate) fn has_waiting(&self) -> bool {
        !self.ready.is_empty() || !self.delayed.is_empty()
    }

    /// How many keys are ready or being processed.
    #[must_use]
    pub fn len(&self) -> usize {
        self.ready.len() + self.processing.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::Kind;

    #[test]
    fn a_key_that_is_added_while_processed_is_queued_once() {
        let key = ObjectKey::new(Kind::Pod, "default", "web");
        let mut queue = WorkQueue::default();
        queue.add(key.clone(), CauseId::NONE);
        queue.add(key.clone(), CauseId::NONE);
        assert!(queue.pop().is_some());
        assert!(queue.pop().is_none());
        queue.add(key.clone(), CauseId::NONE);
        assert!(queue.pop().is_none());
        queue.done(&key);
        assert!(queue.pop().is_some());
    }

    #[test]
    fn the_shortest_delay_of_a_key_counts() {
        let key = ObjectKey::new(Kind::Pod, "default", "web");
        let mut queue = WorkQueue::default();
        let mut after = |seconds| {
            queue.add_after(
                key.clone(),
                CauseId::NONE,
                SimDuration::from_secs(seconds),
                SimTime::ZERO,
            )
        };
        assert_eq!([after(5), after(9), after(2)].map(SimTime::as_secs), [5, 5, 2]);
        queue.release(SimTime::from_secs(2));
        assert_eq!((queue.len(), queue.next_release()), (1, None));
    }

    #[test]
    fn back_off_doubles_and_is_forgotten() {
        let key = ObjectKey::new(Kind::Pod, "default", "web");
        let mut queue = WorkQueue::default();
        let fail = |queue: &mut WorkQueue| {
            queue.add_rate_limited(key.clone(), CauseId::NONE, SimTime::ZERO).as_micros()
        };
        let mut waits = Vec::new();
        for _ in 0..3 {
            waits.push(fail(&mut queue));
            queue.release(SimTime::from_secs(1));
        }
        assert_eq!(waits, [5_000, 10_000, 20_000]);
        queue.forget(&key);
        assert_eq!(fail(&mut queue), 5_000);
    }
}

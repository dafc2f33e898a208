//! Counts what each client uses in a window of time.

use std::sync::Mutex;

use podlab_engine::SortedMap;

use super::{lock, now};

pub(super) struct RateLimit<K> {
    budget: usize,
    window_seconds: u64,
    window: Mutex<Window<K>>,
}

struct Window<K> {
    /// Windows are numbered since 1970.
    number: u64,
    used: SortedMap<K, usize>,
}

impl<K: Ord> RateLimit<K> {
    pub(super) fn new(budget: usize, window_seconds: u64) -> Self {
        Self {
            budget,
            window_seconds,
            window: Mutex::new(Window { number: 0, used: SortedMap::new() }),
        }
    }

    /// Adds to what `key` has used; returns whether it had any budget left before.
    pub(super) fn charge(&self, key: K, cost: usize) -> bool {
        let mut window = lock(&self.window);
        let number = now() / self.window_seconds;
        if window.number != number {
            *window = Window { number, used: SortedMap::new() };
        }

        let used = window.used.entry(key).or_default();
        let had_budget = *used < self.budget;
        *used = used.saturating_add(cost);
        had_budget
    }
}

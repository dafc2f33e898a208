//! Counts what each client uses in a window of time.

use std::collections::BTreeMap;
use std::sync::Mutex;

use super::{lock, now};

pub(super) struct RateLimit<K> {
    budget: usize,
    window_seconds: u64,
    /// The number of the window, and what was used in it.
    used: Mutex<(u64, BTreeMap<K, usize>)>,
}

impl<K: Ord> RateLimit<K> {
    pub(super) fn new(budget: usize, window_seconds: u64) -> Self {
        Self { budget, window_seconds, used: Mutex::default() }
    }

    /// Adds to what `key` has used; returns whether it had any budget left before.
    pub(super) fn charge(&self, key: K, cost: usize) -> bool {
        let mut state = lock(&self.used);
        let window = now() / self.window_seconds;
        if state.0 != window {
            *state = (window, BTreeMap::new());
        }
        let used = state.1.entry(key).or_default();
        std::mem::replace(used, used.saturating_add(cost)) < self.budget
    }
}

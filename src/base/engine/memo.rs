//! Remembers the results of a pure function that every simulated request would otherwise repeat.

use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::SortedMap;

/// All clusters of a process share it. That cannot change a history, since a result that it has
/// forgotten is worked out again and is the same.
pub struct Memo<K, V> {
    capacity: usize,
    results: Mutex<SortedMap<K, V>>,
}

impl<K: Ord, V: Clone> Memo<K, V> {
    /// It forgets everything when it is full.
    #[must_use]
    pub const fn new(capacity: usize) -> Self {
        Self { capacity, results: Mutex::new(SortedMap::new()) }
    }

    fn lock(&self) -> MutexGuard<'_, SortedMap<K, V>> {
        self.results.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn get(&self, key: &K) -> Option<V> {
        self.lock().get(key).cloned()
    }

    pub fn insert(&self, key: K, value: V) {
        let mut results = self.lock();
        if results.len() >= self.capacity {
            results.clear();
        }
        results.insert(key, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_memo_starts_again() {
        let memo = Memo::new(2);
        (1..=3).for_each(|number| memo.insert(number, number * 10));
        assert_eq!([1, 2, 3].map(|number| memo.get(&number)), [None, None, Some(30)]);
    }
}

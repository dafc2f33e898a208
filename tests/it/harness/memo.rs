//! Values that are made once for all tests of the process.

use std::sync::{Arc, Mutex, PoisonError};

type Slot<T> = Arc<Mutex<Option<T>>>;

/// Makes the value of a key for the first test that asks, and gives every test a clone.
pub(crate) struct Memo<T> {
    slots: Mutex<Vec<(String, Slot<T>)>>,
}

impl<T: Clone> Memo<T> {
    pub(crate) const fn new() -> Self {
        Self { slots: Mutex::new(Vec::new()) }
    }

    pub(crate) fn get(&self, key: &str, make: impl FnOnce() -> T) -> T {
        let slot = self.slot(key);

        // If `make` has panicked, the slot is still empty, and the next test fails in the same way.
        let mut value = slot.lock().unwrap_or_else(PoisonError::into_inner);
        value.get_or_insert_with(make).clone()
    }

    /// Each key has a lock of its own, so that different values are made in parallel.
    fn slot(&self, key: &str) -> Slot<T> {
        let mut slots = self.slots.lock().unwrap();
        if let Some((_, slot)) = slots.iter().find(|(known, _)| known == key) {
            return Arc::clone(slot);
        }

        let slot = Slot::default();
        slots.push((key.to_owned(), Arc::clone(&slot)));
        slot
    }
}

//! Keeps what is too slow to work out for every frame.

use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

type Entries = BTreeMap<TypeId, Box<dyn Any + Send + Sync>>;

/// The last value of each type, with all that it depends on.
#[derive(Default)]
pub(crate) struct Memos(Mutex<Entries>);

impl Memos {
    /// `work_out` may recall other values.
    pub(crate) fn recall<K, V>(&self, key: K, work_out: impl FnOnce() -> V) -> Arc<V>
    where
        K: PartialEq + Send + Sync + 'static,
        V: Send + Sync + 'static,
    {
        let id = TypeId::of::<(K, V)>();
        if let Some(entry) = self.entries().get(&id)
            && let Some((known, value)) = entry.downcast_ref::<(K, Arc<V>)>()
            && *known == key
        {
            return Arc::clone(value);
        }

        let value = Arc::new(work_out());
        self.entries().insert(id, Box::new((key, Arc::clone(&value))));
        value
    }

    fn entries(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

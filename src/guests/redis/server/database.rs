//! One numbered Redis database: keys, values and expiry times.

use std::sync::Arc;

use podlab_engine::SortedMap;

use super::error::{RedisError, WRONG_TYPE};
use super::resp::Text;
use super::value::{Collection, Value};

/// Hash table bytes per key. Source: `dictEntry` and the bucket that points to it.
const KEY_OVERHEAD: u64 = 32;

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) value: Value,
    /// Unix milliseconds.
    pub(crate) expires_at: Option<i64>,
    /// The value of `lru_clock` at the last access.
    pub(crate) last_used: u64,
    size: u64,
}

/// Clones are copy-on-write.
#[derive(Clone, Debug, Default)]
pub(crate) struct Database {
    entries: Arc<SortedMap<Text, Entry>>,
    /// Memory used by all entries.
    pub(crate) bytes: u64,
    /// Number of changes so far.
    pub(crate) changes: u64,
    /// No key expires before this time.
    next_expiry: Option<i64>,
    lru_clock: u64,
}

impl Database {
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&Text, &Entry)> {
        self.entries.iter()
    }

    pub(crate) fn get(&self, key: &Text) -> Option<&Entry> {
        self.entries.get(key)
    }

    pub(crate) fn text(&self, key: &Text) -> Result<Option<Text>, RedisError> {
        match self.entries.get(key).map(|entry| &entry.value) {
            None => Ok(None),
            Some(Value::Text(text)) => Ok(Some(Arc::clone(text))),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }

    /// The collection at `key`; an empty one if the key is missing.
    pub(crate) fn read<S: Collection>(&self, key: &Text) -> Result<Arc<S>, RedisError> {
        match self.entries.get(key) {
            None => Ok(Arc::default()),
            Some(entry) => S::from_value(&entry.value).cloned().ok_or_else(|| WRONG_TYPE.into()),
        }
    }

    /// Runs `update` on the collection; it returns its change count and a result. An emptied
    /// collection is deleted.
    pub(crate) fn modify<S: Collection, T>(
        &mut self,
        key: &Text,
        update: impl FnOnce(&mut S) -> (usize, T),
    ) -> Result<T, RedisError> {
        let mut collection = self.read::<S>(key)?;
        // The entry's own reference is dropped first, so that `make_mut` below need not copy the
        // collection.
        let old = Arc::make_mut(&mut self.entries).remove(key);
        let (expires_at, before) = old.map_or((None, 0), |entry| {
            drop(entry.value);
            (entry.expires_at, entry.size)
        });

        let (changes, result) = update(Arc::make_mut(&mut collection));
        self.bytes -= before;
        self.changes += changes as u64;

        if !collection.has_no_items() {
            self.insert(key, collection.into_value(), expires_at);
        }
        Ok(result)
    }

    fn insert(&mut self, key: &Text, value: Value, expires_at: Option<i64>) {
        self.lru_clock += 1;
        let size = value.size() + key.len() as u64 + KEY_OVERHEAD;
        self.bytes += size;
        let entry = Entry { value, expires_at, last_used: self.lru_clock, size };
        if let Some(old) = Arc::make_mut(&mut self.entries).insert(Arc::clone(key), entry) {
            self.bytes -= old.size;
        }
        self.track_expiry(expires_at);
    }

    fn track_expiry(&mut self, expiry: Option<i64>) {
        self.next_expiry = self.next_expiry.into_iter().chain(expiry).min();
    }

    /// Sets or replaces the value.
    pub(crate) fn put(&mut self, key: &Text, value: Value, expires_at: Option<i64>) {
        self.insert(key, value, expires_at);
        self.changes += 1;
    }

    /// Sets a string value and keeps the expiry time.
    pub(crate) fn put_text(&mut self, key: &Text, text: &[u8]) {
        let expires_at = self.get(key).and_then(|entry| entry.expires_at);
        self.put(key, Value::Text(text.into()), expires_at);
    }

    pub(crate) fn remove(&mut self, key: &Text) -> Option<Entry> {
        // Looking first spares a copy of entries that a checkpoint shares.
        if !self.entries.contains_key(key) {
            return None;
        }
        let entry = Arc::make_mut(&mut self.entries).remove(key)?;
        self.bytes -= entry.size;
        self.changes += 1;
        Some(entry)
    }

    /// The key must exist.
    pub(crate) fn set_expiry(&mut self, key: &Text, expiry: Option<i64>) {
        if let Some(entry) = Arc::make_mut(&mut self.entries).get_mut(key) {
            entry.expires_at = expiry;
            self.changes += 1;
        }
        self.track_expiry(expiry);
    }

    /// Records an access for LRU eviction.
    pub(crate) fn touch(&mut self, key: &Text) {
        self.lru_clock += 1;
        if self.entries.contains_key(key)
            && let Some(entry) = Arc::make_mut(&mut self.entries).get_mut(key)
        {
            entry.last_used = self.lru_clock;
        }
    }

    /// Removes expired keys and returns their number.
    pub(crate) fn expire(&mut self, now: i64) -> u64 {
        if self.next_expiry.is_none_or(|expiry| expiry >= now) {
            return 0;
        }

        let expired: Vec<Text> = self
            .entries
            .iter()
            .filter(|(_, entry)| entry.expires_at.is_some_and(|expiry| expiry < now))
            .map(|(key, _)| Arc::clone(key))
            .collect();
        for key in &expired {
            self.remove(key);
            // Expiry does not count towards save points.
            self.changes -= 1;
        }

        self.next_expiry = self.entries.values().filter_map(|entry| entry.expires_at).min();
        expired.len() as u64
    }

    /// Removes all keys, each of which counts as a change.
    pub(crate) fn clear(&mut self) {
        let changes = self.changes + self.len() as u64;
        let lru_clock = self.lru_clock;
        *self = Self { changes, lru_clock, ..Self::default() };
    }
}

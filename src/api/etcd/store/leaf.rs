//! A leaf of the keyspace: some entries in the order of their keys.
//!
//! Neighbouring keys share a long prefix, and each is an allocation of its own. So a leaf keeps the
//! eight bytes after the prefix beside each entry, and a search reads a key only where those are
//! equal.

use std::sync::Arc;

use super::key_value::{Key, KeyValue};

/// A search reads every `STRIDE`th abbreviation, then those in between. Unlike the reads of a
/// binary search these do not depend on each other, so the processor can overlap them.
const STRIDE: usize = 12;

/// The start of a key, as numbers that sort as it does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Head([u64; 8]);

impl Head {
    pub(super) fn of(key: &str) -> Self {
        let mut bytes = [0; 64];
        let length = key.len().min(bytes.len());
        bytes[..length].copy_from_slice(&key.as_bytes()[..length]);
        let words = bytes.as_chunks().0;
        Self(std::array::from_fn(|at| u64::from_be_bytes(words[at])))
    }
}

/// Never empty while it is in the keyspace.
#[derive(Clone, Debug)]
pub(super) struct Leaf<V> {
    first_key: Key,
    first_key_head: Head,
    /// The length of the prefix that all keys share, in bytes.
    prefix_len: usize,
    entries: Arc<Vec<(u64, Arc<KeyValue<V>>)>>,
}

impl<V> Leaf<V> {
    pub(super) fn new(entries: Vec<Arc<KeyValue<V>>>) -> Self {
        let first_key = Arc::clone(&entries[0].key);
        let last_key = &entries[entries.len() - 1].key;
        let prefix_len =
            first_key.bytes().zip(last_key.bytes()).take_while(|(one, other)| one == other).count();
        let entries = entries
            .into_iter()
            .map(|entry| (abbreviation(&entry.key.as_bytes()[prefix_len..]), entry));

        Self {
            first_key_head: Head::of(&first_key),
            first_key,
            prefix_len,
            entries: Arc::new(entries.collect()),
        }
    }

    /// Whether its first key is at most `key`, which has that `head`.
    pub(super) fn starts_by(&self, key: &str, head: &Head) -> bool {
        let difference =
            self.first_key_head.0.iter().zip(&head.0).find(|(own, other)| own != other);
        difference.map_or_else(|| *self.first_key <= *key, |(own, other)| own < other)
    }

    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Arc<KeyValue<V>>> {
        self.entries.iter().map(|(_, entry)| entry)
    }

    /// As [`slice::binary_search`].
    pub(super) fn search(&self, key: &str) -> Result<usize, usize> {
        let Some(wanted) = self.abbreviate(key) else {
            return Err(if *key < *self.first_key { 0 } else { self.len() });
        };

        let strides = self
            .entries
            .as_chunks::<STRIDE>()
            .0
            .iter()
            .filter(|stride| stride[STRIDE - 1].0 < wanted)
            .count();
        let stride = self.entries[strides * STRIDE..].iter().take(STRIDE);
        let start = strides * STRIDE + stride.filter(|(short, _)| *short < wanted).count();

        // Only among equal abbreviations do the keys themselves have to be read.
        let equal = self.entries[start..].iter().take_while(|(short, _)| *short == wanted).count();
        let found =
            self.entries[start..start + equal].binary_search_by(|(_, entry)| (*entry.key).cmp(key));
        found.map(|at| start + at).map_err(|at| start + at)
    }

    /// As [`slice::partition_point`].
    pub(super) fn partition_point(&self, is_before: impl Fn(&str) -> bool) -> usize {
        self.entries.partition_point(|(_, entry)| is_before(&entry.key))
    }

    pub(super) fn at(&self, at: usize) -> &Arc<KeyValue<V>> {
        &self.entries[at].1
    }

    pub(super) fn replace(&mut self, at: usize, entry: Arc<KeyValue<V>>) -> Arc<KeyValue<V>> {
        std::mem::replace(&mut Arc::make_mut(&mut self.entries)[at].1, entry)
    }

    pub(super) fn insert(&mut self, at: usize, entry: Arc<KeyValue<V>>) {
        let Some(short) = self.abbreviate(&entry.key) else {
            // The shared prefix gets shorter, so all abbreviations change.
            let mut all: Vec<_> = self.iter().cloned().collect();
            all.insert(at, entry);
            *self = Self::new(all);
            return;
        };

        if at == 0 {
            self.first_key = Arc::clone(&entry.key);
            self.first_key_head = Head::of(&entry.key);
        }
        Arc::make_mut(&mut self.entries).insert(at, (short, entry));
    }

    pub(super) fn remove(&mut self, at: usize) -> Arc<KeyValue<V>> {
        let (_, removed) = Arc::make_mut(&mut self.entries).remove(at);
        if let Some((_, first)) = self.entries.first().filter(|_| at == 0) {
            self.first_key = Arc::clone(&first.key);
            self.first_key_head = Head::of(&first.key);
        }
        removed
    }

    pub(super) fn split_off(&mut self, at: usize) -> Self {
        let mut lower: Vec<_> =
            Arc::make_mut(&mut self.entries).drain(..).map(|(_, entry)| entry).collect();
        let upper = lower.split_off(at);
        *self = Self::new(lower);
        Self::new(upper)
    }

    /// `None` for a key without the leaf's prefix.
    fn abbreviate(&self, key: &str) -> Option<u64> {
        key.as_bytes().strip_prefix(&self.first_key.as_bytes()[..self.prefix_len]).map(abbreviation)
    }
}

/// The first eight bytes as a number that sorts as they do.
fn abbreviation(bytes: &[u8]) -> u64 {
    if let Some(word) = bytes.first_chunk() {
        return u64::from_be_bytes(*word);
    }
    let mut word = [0; 8];
    word[..bytes.len()].copy_from_slice(bytes);
    u64::from_be_bytes(word)
}

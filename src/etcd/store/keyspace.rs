//! The current keys, as a sorted copy-on-write map. Clones share leaves, so a checkpoint costs one reference count per leaf,
//! and a write after it copies one leaf.

use std::sync::Arc;

use super::key_range::KeyRange;
use super::key_value::{Key, KeyValue};

/// A leaf that grows beyond this is split in two.
const LEAF_MAX: usize = 128;
/// A leaf that shrinks below this is joined with its neighbour when both fit into half a leaf.
const LEAF_MIN: usize = 16;

type Leaf<V> = Arc<Vec<Entry<V>>>;

/// An entry with the hash of its key. Scanning a leaf's contiguous hashes is faster than a binary search over heap-allocated
/// strings.
#[derive(Debug)]
struct Entry<V> {
    hash: u32,
    kv: Arc<KeyValue<V>>,
}

impl<V> Clone for Entry<V> {
    fn clone(&self) -> Self {
        Self { hash: self.hash, kv: Arc::clone(&self.kv) }
    }
}

impl<V> Entry<V> {
    fn new(kv: Arc<KeyValue<V>>) -> Self {
        Self { hash: hash_key(&kv.key), kv }
    }
}

/// Only speeds up lookups; collisions are harmless.
fn hash_key(key: &str) -> u32 {
    let fold = |sum: u64, word: u64| (sum.rotate_left(5) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let mut chunks = key.as_bytes().chunks_exact(8);
    let sum = chunks
        .by_ref()
        .fold(0, |sum, chunk| fold(sum, chunk.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte))));
    let sum = chunks.remainder().iter().fold(sum, |sum, byte| fold(sum, u64::from(*byte)));
    (sum >> 32) as u32
}

fn find<V>(leaf: &[Entry<V>], key: &str) -> Option<usize> {
    let hash = hash_key(key);
    leaf.iter().position(|entry| entry.hash == hash && *entry.kv.key == *key)
}

/// A leaf with its first key, so that a search need not dereference other leaves.
#[derive(Clone, Debug)]
struct LeafSlot<V> {
    first_key: Key,
    leaf: Leaf<V>,
}

impl<V> LeafSlot<V> {
    fn new(entries: Vec<Entry<V>>) -> Option<Self> {
        let first = Arc::clone(&entries.first()?.kv.key);
        Some(Self { first_key: first, leaf: Arc::new(entries) })
    }
}

/// Keys with their values, in the order of the keys. No leaf is empty.
#[derive(Clone, Debug)]
pub(super) struct Keyspace<V> {
    leaves: Vec<LeafSlot<V>>,
    len: usize,
}

impl<V> Keyspace<V> {
    pub(super) fn new() -> Self {
        Self { leaves: Vec::new(), len: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, key: &str) -> Option<&Arc<KeyValue<V>>> {
        let leaf = &self.leaves.get(self.leaf_index(key))?.leaf;
        find(leaf, key).map(|at| &leaf[at].kv)
    }

    /// Returns the replaced entry.
    pub(super) fn insert(&mut self, entry: Arc<KeyValue<V>>) -> Option<Arc<KeyValue<V>>> {
        let number = self.leaf_index(&entry.key);
        let Some(slot) = self.leaves.get_mut(number) else {
            self.leaves.extend(LeafSlot::new(vec![Entry::new(entry)]));
            self.len += 1;
            return None;
        };
        let leaf = Arc::make_mut(&mut slot.leaf);
        match find(leaf, &entry.key) {
            Some(at) => Some(std::mem::replace(&mut leaf[at].kv, entry)),
            None => {
                let at = leaf.partition_point(|other| other.kv.key < entry.key);
                if at == 0 {
                    slot.first_key = Arc::clone(&entry.key);
                }
                leaf.insert(at, Entry::new(entry));
                self.len += 1;
                if leaf.len() > LEAF_MAX {
                    // A leaf that grows at its end holds keys that arrive in order: leave it nearly full.
                    let upper = leaf.split_off(if at + 1 == leaf.len() { LEAF_MAX - LEAF_MIN } else { LEAF_MAX / 2 });
                    if let Some(upper) = LeafSlot::new(upper) {
                        self.leaves.insert(number + 1, upper);
                    }
                }
                None
            }
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Arc<KeyValue<V>>> {
        let number = self.leaf_index(key);
        let slot = self.leaves.get_mut(number)?;
        let at = find(&slot.leaf, key)?;
        let leaf = Arc::make_mut(&mut slot.leaf);
        let removed = leaf.remove(at).kv;
        self.len -= 1;
        let Some(first) = leaf.first() else {
            self.leaves.remove(number);
            return Some(removed);
        };
        if at == 0 {
            slot.first_key = Arc::clone(&first.kv.key);
        }
        if leaf.len() < LEAF_MIN {
            self.merge_with_next(number);
        }
        Some(removed)
    }

    /// The entries of `range`, in order.
    pub(super) fn range<'a>(&'a self, range: &'a KeyRange) -> impl Iterator<Item = &'a Arc<KeyValue<V>>> {
        let start = range.start();
        let first = self.leaf_index(start);
        let skip = self.leaves.get(first).map_or(0, |slot| slot.leaf.partition_point(|entry| &*entry.kv.key < start));
        let entries = self.leaves.iter().skip(first).flat_map(|slot| slot.leaf.iter().map(|entry| &entry.kv));
        entries.skip(skip).take_while(move |entry| !range.ends_before(&entry.key))
    }

    /// How many entries `range` has; looks at each leaf, not at each entry.
    pub(super) fn count(&self, range: &KeyRange) -> usize {
        let start = range.start();
        let mut count = 0;
        for LeafSlot { leaf, .. } in self.leaves.iter().skip(self.leaf_index(start)) {
            let from = leaf.partition_point(|entry| &*entry.kv.key < start);
            let to = leaf.partition_point(|entry| &*entry.kv.key < start || !range.ends_before(&entry.kv.key));
            count += to - from;
            if to < leaf.len() {
                break;
            }
        }
        count
    }

    /// The leaf that holds or would hold `key`.
    fn leaf_index(&self, key: &str) -> usize {
        let after = self.leaves.partition_point(|slot| &*slot.first_key <= key);
        after.saturating_sub(1)
    }

    fn merge_with_next(&mut self, number: usize) {
        let (Some(left), Some(right)) = (self.leaves.get(number), self.leaves.get(number + 1)) else { return };
        if left.leaf.len() + right.leaf.len() <= LEAF_MAX / 2 {
            let right = self.leaves.remove(number + 1);
            Arc::make_mut(&mut self.leaves[number].leaf).extend(right.leaf.iter().cloned());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::store::Revision;
    use podlab_engine::Seed;

    fn entry(number: u64) -> Arc<KeyValue<u64>> {
        let (revision, key) = (Revision(1), format!("/k/{number:04}").into());
        Arc::new(KeyValue {
            key,
            create_revision: revision,
            mod_revision: revision,
            version: 1,
            lease: None,
            value: number,
        })
    }

    #[test]
    fn it_behaves_like_a_sorted_map() {
        let mut random = Seed(1).stream("keyspace");
        let (mut keyspace, mut model) = (Keyspace::new(), BTreeMap::new());
        for _ in 0..20_000 {
            let entry = entry(random.below(2_000));
            if random.below(3) == 0 {
                assert_eq!(keyspace.remove(&entry.key).is_some(), model.remove(&entry.key).is_some());
            } else {
                assert_eq!(keyspace.insert(entry.clone()).is_some(), model.insert(entry.key.clone(), entry).is_some());
            }
        }
        assert_eq!(keyspace.len(), model.len());
        for prefix in ["", "/k/1", "/k/12", "/k/199", "/z"] {
            let range = KeyRange::prefix(prefix);
            let found: Vec<_> = keyspace.range(&range).map(|entry| entry.value).collect();
            let expected: Vec<_> = model.values().filter(|e| e.key.starts_with(prefix)).map(|e| e.value).collect();
            assert_eq!(found, expected, "{prefix}");
            assert_eq!(keyspace.count(&range), expected.len(), "{prefix}");
        }
        let page = KeyRange::prefix_after("/k/1", "/k/1500");
        let expected = model.keys().filter(|key| key.starts_with("/k/1") && &***key > "/k/1500").count();
        assert_eq!((keyspace.range(&page).count(), keyspace.count(&page)), (expected, expected));
    }
}

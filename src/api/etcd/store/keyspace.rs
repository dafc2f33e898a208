//! The current keys, as a sorted copy-on-write map. Clones share leaves, so a checkpoint costs one
//! reference count per leaf, and a write after it copies one leaf.

use std::sync::Arc;

use super::key_range::KeyRange;
use super::key_value::KeyValue;
use super::leaf::{Head, Leaf};

/// A leaf that reaches this length is split in two.
const LEAF_MAX: usize = 128;
/// A leaf that shrinks below this is joined with its neighbour when both fit into half a leaf.
const LEAF_MIN: usize = 16;

/// Keys with their values, in the order of the keys. No leaf is empty.
#[derive(Clone, Debug)]
pub(super) struct Keyspace<V> {
    leaves: Vec<Leaf<V>>,
    len: usize,
}

/// Where a key is or would be. Valid until the next change.
#[derive(Clone, Copy, Debug)]
pub(super) struct Position {
    leaf: usize,
    in_leaf: Result<usize, usize>,
}

impl<V> Keyspace<V> {
    pub(super) fn new() -> Self {
        Self { leaves: Vec::new(), len: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, key: &str) -> Option<&Arc<KeyValue<V>>> {
        self.at(self.locate(key))
    }

    pub(super) fn locate(&self, key: &str) -> Position {
        let leaf = self.leaf_index(key);
        Position { leaf, in_leaf: self.leaves.get(leaf).map_or(Err(0), |leaf| leaf.search(key)) }
    }

    pub(super) fn at(&self, position: Position) -> Option<&Arc<KeyValue<V>>> {
        position.in_leaf.ok().map(|at| self.leaves[position.leaf].at(at))
    }

    /// Stores the entry that `make` derives from the previous one at `position`, and returns that.
    pub(super) fn insert_with(
        &mut self,
        position: Position,
        make: impl FnOnce(Option<&KeyValue<V>>) -> Arc<KeyValue<V>>,
    ) -> Option<Arc<KeyValue<V>>> {
        let number = position.leaf;
        // Only an empty keyspace has no leaf for the key.
        let Some(leaf) = self.leaves.get_mut(number) else {
            self.leaves.push(Leaf::new(vec![make(None)]));
            self.len += 1;
            return None;
        };

        let at = match position.in_leaf {
            Ok(at) => return Some(leaf.replace(at, make(Some(leaf.at(at))))),
            Err(at) => at,
        };

        leaf.insert(at, make(None));
        self.len += 1;
        if leaf.len() == LEAF_MAX {
            // A leaf that grows at its end holds keys that arrive in order: leave it nearly full.
            let upper =
                leaf.split_off(if at + 1 == LEAF_MAX { LEAF_MAX - LEAF_MIN } else { LEAF_MAX / 2 });
            self.leaves.insert(number + 1, upper);
        }
        None
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Arc<KeyValue<V>>> {
        let number = self.leaf_index(key);
        let leaf = self.leaves.get_mut(number)?;
        let removed = leaf.remove(leaf.search(key).ok()?);
        self.len -= 1;

        match leaf.len() {
            0 => {
                self.leaves.remove(number);
            }
            1..LEAF_MIN => self.merge_with_next(number),
            _ => {}
        }
        Some(removed)
    }

    /// The entries of `range`, in order.
    pub(super) fn range<'a>(
        &'a self,
        range: &'a KeyRange,
    ) -> impl Iterator<Item = &'a Arc<KeyValue<V>>> {
        let start = range.start();
        let first = self.leaf_index(start);
        let (Ok(skip) | Err(skip)) =
            self.leaves.get(first).map_or(Err(0), |leaf| leaf.search(start));
        let entries = self.leaves.iter().skip(first).flat_map(Leaf::iter);
        entries.skip(skip).take_while(move |entry| !range.ends_before(&entry.key))
    }

    /// How many entries `range` has; looks at each leaf, not at each entry.
    pub(super) fn count(&self, range: &KeyRange) -> usize {
        let start = range.start();
        let mut count = 0;
        for leaf in self.leaves.iter().skip(self.leaf_index(start)) {
            let (Ok(from) | Err(from)) = leaf.search(start);
            let to = leaf.partition_point(|key| key < start || !range.ends_before(key));
            count += to - from;
            // The range ends inside this leaf.
            if to < leaf.len() {
                break;
            }
        }
        count
    }

    /// The leaf that holds or would hold `key`.
    fn leaf_index(&self, key: &str) -> usize {
        let head = Head::of(key);
        let after = self.leaves.partition_point(|leaf| leaf.starts_by(key, &head));
        // A key before all others belongs to the first leaf.
        after.saturating_sub(1)
    }

    fn merge_with_next(&mut self, number: usize) {
        let (Some(left), Some(right)) = (self.leaves.get(number), self.leaves.get(number + 1))
        else {
            return;
        };
        if left.len() + right.len() <= LEAF_MAX / 2 {
            self.leaves[number] = Leaf::new(left.iter().chain(right.iter()).cloned().collect());
            self.leaves.remove(number + 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::store::Revision;
    use podlab_engine::Seed;

    fn entry(stem: &str, number: u64) -> Arc<KeyValue<u64>> {
        // Some keys are the beginning of others.
        let digits = format!("{number:04}");
        let revision = Revision(1);
        let key = [stem, digits.trim_end_matches('0')].concat().into();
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
        for stem in ["/k/", "/registry/pods/default/web-", &"/a/long/common/beginning".repeat(5)] {
            compare_with_a_map(stem);
        }
    }

    fn compare_with_a_map(stem: &str) {
        let mut random = Seed(1).stream("keyspace");
        let mut keyspace = Keyspace::new();
        let mut model = BTreeMap::new();
        for _ in 0..20_000 {
            let entry = entry(stem, random.below(2_000));
            if random.below(3) == 0 {
                assert_eq!(
                    keyspace.remove(&entry.key).is_some(),
                    model.remove(&entry.key).is_some()
                );
            } else {
                assert_eq!(
                    keyspace.insert_with(keyspace.locate(&entry.key), |_| entry.clone()).is_some(),
                    model.insert(entry.key.clone(), entry).is_some()
                );
            }
        }
        assert_eq!(keyspace.len(), model.len());
        let key = |end: &str| [stem, end].concat();
        for prefix in ["", &key(""), &key("1"), &key("12"), &key("199"), "/z"] {
            let range = KeyRange::prefix(prefix);
            let found: Vec<_> = keyspace.range(&range).map(|entry| entry.value).collect();
            let expected: Vec<_> =
                model.values().filter(|e| e.key.starts_with(prefix)).map(|e| e.value).collect();
            assert_eq!(found, expected, "{prefix}");
            assert_eq!(keyspace.count(&range), expected.len(), "{prefix}");
        }
        let page = KeyRange::prefix_after(key("1").as_str(), &key("15"));
        let expected =
            model.keys().filter(|it| it.starts_with(&key("1")) && ***it > *key("15")).count();
        assert_eq!((keyspace.range(&page).count(), keyspace.count(&page)), (expected, expected));
    }
}

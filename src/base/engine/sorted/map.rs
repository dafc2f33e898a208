//! The map.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::fmt;
use std::marker::PhantomData;
use std::ops::{Bound, Index, RangeBounds};

use serde::de::{MapAccess, Visitor};
use serde::ser::SerializeMap;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::Position;
use super::entry::{Entry, OccupiedEntry, VacantEntry};
use super::iter::{IntoIter, Iter, IterMut, Keys, Values, ValuesMut};

/// A chunk with this many entries is split before it takes another.
const CHUNK_LEN_MAX: usize = 64;

/// A map ordered by key. See the [module](super) for when to use it.
#[derive(Clone)]
pub struct SortedMap<K, V> {
    /// All entries in order. No chunk is empty.
    pub(super) chunks: Vec<Vec<(K, V)>>,
    len: usize,
}

impl<K, V> SortedMap<K, V> {
    #[must_use]
    pub const fn new() -> Self {
        Self { chunks: Vec::new(), len: 0 }
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.len
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn clear(&mut self) {
        *self = Self::new();
    }

    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter::new(&self.chunks, Position::FIRST, self.end())
    }

    pub fn iter_mut(&mut self) -> IterMut<'_, K, V> {
        IterMut::new(&mut self.chunks)
    }

    pub fn keys(&self) -> Keys<'_, K, V> {
        Keys(self.iter())
    }

    pub fn values(&self) -> Values<'_, K, V> {
        Values(self.iter())
    }

    pub fn values_mut(&mut self) -> ValuesMut<'_, K, V> {
        ValuesMut(self.iter_mut())
    }

    pub fn into_keys(self) -> impl DoubleEndedIterator<Item = K> {
        self.into_iter().map(|(key, _)| key)
    }

    pub fn into_values(self) -> impl DoubleEndedIterator<Item = V> {
        self.into_iter().map(|(_, value)| value)
    }

    #[must_use]
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        let [chunk, ..] = self.chunks.as_slice() else { return None };
        let (key, value) = &chunk.as_slice()[0];
        Some((key, value))
    }

    #[must_use]
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }

    pub fn first_entry(&mut self) -> Option<OccupiedEntry<'_, K, V>> {
        if self.is_empty() {
            return None;
        }
        Some(OccupiedEntry { map: self, at: Position::FIRST })
    }

    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.is_empty() {
            return None;
        }
        Some(self.remove_at(Position::FIRST))
    }

    /// Visits the entries in order.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.retain_dyn(&mut keep);
    }

    /// Compiled once for each type of map, and not for each closure.
    fn retain_dyn(&mut self, keep: &mut dyn FnMut(&K, &mut V) -> bool) {
        let mut chunks_kept = 0;
        self.len = 0;

        // What is kept moves to the front: the entries within their chunk, and then the chunks.
        for at in 0..self.chunks.len() {
            let chunk = &mut self.chunks[at];
            let mut kept = 0;
            for index in 0..chunk.len() {
                let (key, value) = &mut chunk[index];
                if keep(key, value) {
                    chunk.swap(kept, index);
                    kept += 1;
                }
            }
            chunk.truncate(kept);

            if kept > 0 {
                self.chunks.swap(chunks_kept, at);
                chunks_kept += 1;
                self.len += kept;
            }
        }

        self.chunks.truncate(chunks_kept);
    }

    /// The position after the last entry.
    fn end(&self) -> Position {
        Position::start_of(self.chunks.len())
    }

    pub(super) fn at(&self, at: Position) -> &(K, V) {
        &self.chunks.as_slice()[at.chunk].as_slice()[at.index]
    }

    pub(super) fn value_at_mut(&mut self, at: Position) -> &mut V {
        &mut self.chunks.as_mut_slice()[at.chunk].as_mut_slice()[at.index].1
    }

    /// Inserts before the entry at `at`, or at the end.
    pub(super) fn insert_at(&mut self, mut at: Position, key: K, value: V) -> &mut V {
        if at == self.end() {
            match self.chunks.last() {
                Some(last) if last.len() < CHUNK_LEN_MAX => {
                    at = Position { chunk: at.chunk - 1, index: last.len() };
                }
                // Keys that arrive in order leave full chunks behind.
                Some(_) => self.chunks.push(Vec::new()),
                // Most maps stay tiny, and `push` would make room for four chunks.
                None => self.chunks = vec![Vec::new()],
            }
        } else if self.chunks[at.chunk].len() == CHUNK_LEN_MAX {
            // Only full chunks are split. Small ones are never merged, only removed when they are
            // empty.
            let half = CHUNK_LEN_MAX / 2;
            let upper = self.chunks[at.chunk].split_off(half);
            self.chunks.insert(at.chunk + 1, upper);

            if at.index >= half {
                at = Position { chunk: at.chunk + 1, index: at.index - half };
            }
        }

        self.chunks[at.chunk].insert(at.index, (key, value));
        self.len += 1;
        self.value_at_mut(at)
    }

    pub(super) fn remove_at(&mut self, at: Position) -> (K, V) {
        let chunk = &mut self.chunks[at.chunk];
        let entry = chunk.remove(at.index);
        if chunk.is_empty() {
            self.chunks.remove(at.chunk);
        }

        self.len -= 1;
        entry
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The position of `key`, or else that of the next higher key or the end.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<Position, Position>
    where
        K: Borrow<Q>,
    {
        if self.len == 0 {
            return Err(Position::FIRST);
        }

        // Finds the last chunk that does not start after `key`, or else the first.
        let chunks = self.chunks.as_slice();
        let mut chunk = 0;
        let mut beyond = chunks.len();
        while beyond - chunk > 1 {
            let middle = (chunk + beyond) / 2;
            match chunks[middle].as_slice()[0].0.borrow().cmp(key) {
                Ordering::Less => chunk = middle,
                Ordering::Equal => return Ok(Position::start_of(middle)),
                Ordering::Greater => beyond = middle,
            }
        }

        let entries = chunks[chunk].as_slice();
        let mut low = 0;
        let mut high = entries.len();
        while low < high {
            let index = (low + high) / 2;
            match entries[index].0.borrow().cmp(key) {
                Ordering::Less => low = index + 1,
                Ordering::Equal => return Ok(Position { chunk, index }),
                Ordering::Greater => high = index,
            }
        }

        // A position never points behind the last entry of a chunk, so that each place has only
        // one.
        if low == entries.len() {
            return Err(Position::start_of(chunk + 1));
        }
        Err(Position { chunk, index: low })
    }

    /// The position of the first entry whose key is at least `key`.
    fn first_from<Q: Ord + ?Sized>(&self, key: &Q) -> Position
    where
        K: Borrow<Q>,
    {
        let (Ok(at) | Err(at)) = self.find(key);
        at
    }

    /// The position of the first entry whose key is higher than `key`.
    fn first_after<Q: Ord + ?Sized>(&self, key: &Q) -> Position
    where
        K: Borrow<Q>,
    {
        match self.find(key) {
            Ok(at) => at.next(self.chunks[at.chunk].len()),
            Err(at) => at,
        }
    }

    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let Ok(at) = self.find(key) else { return None };
        Some(&self.at(at).1)
    }

    #[must_use]
    pub fn get_key_value<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let (key, value) = self.at(self.find(key).ok()?);
        Some((key, value))
    }

    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let Ok(at) = self.find(key) else { return None };
        Some(self.value_at_mut(at))
    }

    #[must_use]
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// Returns the previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok(at) => Some(std::mem::replace(self.value_at_mut(at), value)),
            Err(at) => {
                self.insert_at(at, key, value);
                None
            }
        }
    }

    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        match self.find(&key) {
            Ok(at) => Entry::Occupied(OccupiedEntry { map: self, at }),
            Err(at) => Entry::Vacant(VacantEntry { map: self, at, key }),
        }
    }

    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        Some(self.remove_entry(key)?.1)
    }

    pub fn remove_entry<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<(K, V)>
    where
        K: Borrow<Q>,
    {
        let Ok(at) = self.find(key) else { return None };
        Some(self.remove_at(at))
    }

    /// A range that ends before it starts is empty.
    pub fn range<Q: Ord + ?Sized, R: RangeBounds<Q>>(&self, range: R) -> Iter<'_, K, V>
    where
        K: Borrow<Q>,
    {
        let start = match range.start_bound() {
            Bound::Included(key) => self.first_from(key),
            Bound::Excluded(key) => self.first_after(key),
            Bound::Unbounded => Position::FIRST,
        };
        let end = match range.end_bound() {
            Bound::Included(key) => self.first_after(key),
            Bound::Excluded(key) => self.first_from(key),
            Bound::Unbounded => self.end(),
        };

        Iter::new(&self.chunks, start, end)
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut map = formatter.debug_map();
        for (key, value) in self {
            map.entry(key, value);
        }
        map.finish()
    }
}

/// Equal maps may be cut into different chunks, so this cannot be derived.
impl<K: PartialEq, V: PartialEq> PartialEq for SortedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        if self.len != other.len {
            return false;
        }

        let mut others = other.iter();
        for entry in self {
            if others.next() != Some(entry) {
                return false;
            }
        }
        true
    }
}

impl<K: Eq, V: Eq> Eq for SortedMap<K, V> {}

impl<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V> Index<&Q> for SortedMap<K, V> {
    type Output = V;

    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the map has the key")
    }
}

impl<K: Ord, V> Extend<(K, V)> for SortedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Self::new();
        map.extend(entries);
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        Self::from_iter(entries)
    }
}

impl<K: Serialize, V: Serialize> Serialize for SortedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.len))?;
        for (key, value) in self {
            map.serialize_entry(key, value)?;
        }
        map.end()
    }
}

impl<'de, K: Deserialize<'de> + Ord, V: Deserialize<'de>> Deserialize<'de> for SortedMap<K, V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(MapVisitor(PhantomData))
    }
}

struct MapVisitor<K, V>(PhantomData<(K, V)>);

impl<'de, K: Deserialize<'de> + Ord, V: Deserialize<'de>> Visitor<'de> for MapVisitor<K, V> {
    type Value = SortedMap<K, V>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a map")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Self::Value, A::Error> {
        let mut map = SortedMap::new();
        while let Some((key, value)) = entries.next_entry()? {
            map.insert(key, value);
        }
        Ok(map)
    }
}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut SortedMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = IterMut<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = IntoIter<K, V>;

    fn into_iter(self) -> Self::IntoIter {
        IntoIter::new(self.chunks, self.len)
    }
}

//! A hash table from namespace and name to the slot of an object in a store.
//!
//! It has no iterator, so the order of its entries cannot influence a run. With tens of thousands
//! of objects a lookup is much faster than in a sorted map, which compares some twenty names.

/// A hash table with linear probing from names to slots. Removal moves later entries back, so that
/// no probe sequence is interrupted.
#[derive(Clone, Debug, Default)]
pub(super) struct NameIndex {
    /// A power of two of buckets, at most half of them full.
    buckets: Vec<Option<Bucket>>,
    len: usize,
}

#[derive(Clone, Copy, Debug)]
struct Bucket {
    /// The low 32 bits of the hash.
    hash: u32,
    slot: u32,
}

const BUCKETS_MIN: usize = 8;

/// A multiplicative hash over words of eight bytes. The factor is the fraction of the golden ratio.
pub(super) fn hash_of(namespace: &str, name: &str) -> u64 {
    let mut hash = 0_u64;
    let mut fold = |word: u64| {
        let product = u128::from(hash ^ word) * 0x9e37_79b9_7f4a_7c15;
        hash = product as u64 ^ (product >> 64) as u64;
    };

    for part in [namespace, name] {
        let (words, rest) = part.as_bytes().as_chunks::<8>();
        for word in words {
            fold(u64::from_le_bytes(*word));
        }
        fold(rest.iter().fold(1, |word, byte| word << 8 | u64::from(*byte)));
    }
    hash
}

impl NameIndex {
    /// The slot with this hash for which `is_match` holds.
    pub(super) fn find(&self, hash: u64, is_match: impl Fn(usize) -> bool) -> Option<usize> {
        self.position(hash, is_match)
            .and_then(|at| self.buckets[at])
            .map(|bucket| bucket.slot as usize)
    }

    /// Adds a slot that is not in the table.
    pub(super) fn insert(&mut self, hash: u64, slot: usize) {
        if self.buckets.len() < (self.len + 1) * 2 {
            self.grow();
        }
        self.len += 1;
        self.put(Bucket {
            hash: hash as u32,
            slot: u32::try_from(slot).expect("fewer than 2^32 objects"),
        });
    }

    /// Removes and returns the slot with this hash for which `is_match` holds.
    pub(super) fn remove(&mut self, hash: u64, is_match: impl Fn(usize) -> bool) -> Option<usize> {
        let mut hole = self.position(hash, is_match)?;
        let removed = self.buckets[hole].take().expect("a position is that of a full bucket");
        self.len -= 1;

        let mask = self.buckets.len() - 1;
        let mut at = hole;
        loop {
            at = (at + 1) & mask;
            let Some(bucket) = self.buckets[at] else { return Some(removed.slot as usize) };
            // An entry whose probe sequence begins at or before the hole moves into it.
            let home = bucket.hash as usize & mask;
            if at.wrapping_sub(home) & mask >= at.wrapping_sub(hole) & mask {
                self.buckets[hole] = self.buckets[at].take();
                hole = at;
            }
        }
    }

    fn position(&self, hash: u64, is_match: impl Fn(usize) -> bool) -> Option<usize> {
        let mask = self.buckets.len().checked_sub(1)?;
        let mut at = hash as usize & mask;
        while let Some(bucket) = self.buckets[at] {
            if bucket.hash == hash as u32 && is_match(bucket.slot as usize) {
                return Some(at);
            }
            at = (at + 1) & mask;
        }
        None
    }

    fn put(&mut self, bucket: Bucket) {
        let mask = self.buckets.len() - 1;
        let mut at = bucket.hash as usize & mask;
        while self.buckets[at].is_some() {
            at = (at + 1) & mask;
        }
        self.buckets[at] = Some(bucket);
    }

    fn grow(&mut self) {
        let larger = vec![None; (self.buckets.len() * 2).max(BUCKETS_MIN)];
        let buckets = std::mem::replace(&mut self.buckets, larger);
        for bucket in buckets.into_iter().flatten() {
            self.put(bucket);
        }
    }
}

#[cfg(test)]
mod tests {
    use podlab_engine::SortedMap;

    use super::*;
    use podlab_engine::Seed;

    #[test]
    fn the_index_behaves_like_a_map_even_when_hashes_collide() {
        let mut random = Seed(1).stream("names");
        let mut index = NameIndex::default();
        let mut model = SortedMap::new();
        for _ in 0..20_000 {
            let slot = random.below(300) as usize;
            // Ten names to a hash, and neighbouring hashes.
            let hash = (slot / 10) as u64;
            if model.remove(&slot).is_some() {
                assert_eq!(index.remove(hash, |other| other == slot), Some(slot));
            } else {
                assert_eq!(index.find(hash, |other| other == slot), None);
                index.insert(hash, slot);
                model.insert(slot, hash);
            }
        }
        for (slot, hash) in model {
            assert_eq!(index.find(hash, |other| other == slot), Some(slot));
        }
    }
}

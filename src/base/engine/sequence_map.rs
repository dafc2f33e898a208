//! A map from increasing numbers to things in flight, such as requests, that finish in roughly the
//! order in which they started.

use std::collections::VecDeque;

use super::sorted::SortedMap;

/// With more empty slots than this beyond the number of values, the oldest value counts as a
/// straggler.
const GAPS_MAX: usize = 64;

/// Values by their number, most of them in a queue that the number indexes.
#[derive(Clone, Debug)]
pub struct SequenceMap<V> {
    /// The values from number `first` on. The front slot is never empty.
    slots: VecDeque<Option<V>>,
    first: u64,
    /// How many slots hold a value.
    len: usize,
    /// Values with numbers below `first`. One that never finishes must not keep a slot alive for
    /// every number after it.
    stragglers: SortedMap<u64, V>,
}

impl<V> Default for SequenceMap<V> {
    fn default() -> Self {
        Self { slots: VecDeque::new(), first: 0, len: 0, stragglers: SortedMap::new() }
    }
}

impl<V> SequenceMap<V> {
    /// `number` must be higher than all before it.
    pub fn push(&mut self, number: u64, value: V) {
        while self.slots.len() > GAPS_MAX + 2 * self.len {
            let oldest = self.first;
            let value = self.take_slot(oldest).expect("the first slot is full");
            self.stragglers.insert(oldest, value);
        }

        if self.slots.is_empty() {
            self.first = number;
        }

        // Numbers that were skipped get empty slots.
        let index = self
            .index_of(number)
            .filter(|index| *index >= self.slots.len())
            .expect("numbers increase");
        self.slots.resize_with(index, || None);
        self.slots.push_back(Some(value));
        self.len += 1;
    }

    pub fn get_mut(&mut self, number: u64) -> Option<&mut V> {
        match self.index_of(number) {
            Some(index) => self.slots.get_mut(index)?.as_mut(),
            None => self.stragglers.get_mut(&number),
        }
    }

    pub fn remove(&mut self, number: u64) -> Option<V> {
        self.take_slot(number).or_else(|| self.stragglers.remove(&number))
    }

    fn take_slot(&mut self, number: u64) -> Option<V> {
        let value = self.slots.get_mut(self.index_of(number)?)?.take()?;
        self.len -= 1;

        // The first slot must stay full.
        while self.slots.pop_front_if(|slot| slot.is_none()).is_some() {
            self.first += 1;
        }
        Some(value)
    }

    #[must_use]
    pub fn first(&self) -> Option<(u64, &V)> {
        let straggler = self.stragglers.first_key_value().map(|(number, value)| (*number, value));
        straggler.or_else(|| Some((self.first, self.slots.front()?.as_ref()?)))
    }

    /// The entries in the order of their numbers.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &V)> {
        let recent = (self.first..)
            .zip(&self.slots)
            .filter_map(|(number, slot)| Some((number, slot.as_ref()?)));
        self.stragglers.iter().map(|(number, value)| (*number, value)).chain(recent)
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.len + self.stragglers.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn clear(&mut self) {
        *self = Self::default();
    }

    fn index_of(&self, number: u64) -> Option<usize> {
        usize::try_from(number.checked_sub(self.first)?).ok()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::Seed;

    #[test]
    fn it_behaves_like_a_sorted_map() {
        let mut map = SequenceMap::default();
        let mut model = BTreeMap::new();
        let mut last = 0_u64;
        let mut random = Seed(1).stream("test");
        for step in 0..2_000 {
            if random.below(4) == 0 {
                last += 1 + random.below(3);
                map.push(last, step);
                model.insert(last, step);
            }
            let number = if random.below(20) == 0 {
                random.below(last + 1)
            } else {
                (last + 2).saturating_sub(random.below(12))
            };
            assert_eq!(map.get_mut(number), model.get_mut(&number));
            assert_eq!(map.remove(number), model.remove(&number));
            assert!(map.iter().eq(model.iter().map(|(number, value)| (*number, value))));
            assert_eq!((map.first(), map.len()), (map.iter().next(), model.len()));
        }
        assert!(!map.stragglers.is_empty() && map.slots.len() < 200, "{}", map.slots.len());
    }
}

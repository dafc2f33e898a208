//! A copy-on-write list of `Arc` chunks. Cloning a Raft log or a watch history for a checkpoint
//! costs one reference count per chunk, not one per element.

use std::collections::VecDeque;
use std::sync::Arc;

/// Elements per chunk: small enough that writing after a checkpoint copies little.
const CHUNK_LEN: usize = 256;

/// Elements have stable, consecutive positions. They are appended at the back and removed at either
/// end.
#[derive(Clone, Debug)]
pub(super) struct SharedList<T> {
    chunks: VecDeque<Arc<Vec<T>>>,
    /// Position of the first element of the first chunk.
    base: u64,
    /// Position of the first element that has not been dropped.
    start: u64,
    end: u64,
}

impl<T: Clone> SharedList<T> {
    #[must_use]
    pub(super) fn starting_at(start: u64) -> Self {
        Self { chunks: VecDeque::new(), base: start, start, end: start }
    }

    /// Position of the first element.
    #[must_use]
    pub(super) fn start(&self) -> u64 {
        self.start
    }

    /// Position after the last element.
    #[must_use]
    pub(super) fn end(&self) -> u64 {
        self.end
    }

    pub(super) fn push(&mut self, element: T) {
        match self.chunks.back_mut() {
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push(element),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK_LEN);
                chunk.push(element);
                self.chunks.push_back(Arc::new(chunk));
            }
        }
        self.end += 1;
    }

    #[must_use]
    pub(super) fn get(&self, position: u64) -> Option<&T> {
        if position < self.start || position >= self.end {
            return None;
        }
        let offset = (position - self.base) as usize;
        self.chunks.get(offset / CHUNK_LEN)?.get(offset % CHUNK_LEN)
    }

    #[must_use]
    pub(super) fn last(&self) -> Option<&T> {
        self.get(self.end.checked_sub(1)?)
    }

    pub(super) fn iter_from(&self, position: u64) -> impl DoubleEndedIterator<Item = &T> {
        (position.max(self.start)..self.end).filter_map(|position| self.get(position))
    }

    /// As [`slice::partition_point`].
    pub(super) fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> u64 {
        let mut low = self.start();
        let mut high = self.end;
        while low < high {
            let middle = low + (high - low) / 2;
            if self.get(middle).is_some_and(&is_before) { low = middle + 1 } else { high = middle }
        }
        low
    }

    pub(super) fn drop_before(&mut self, position: u64) {
        self.start = position.clamp(self.start, self.end);
        // Only whole chunks are freed, so that none has to be copied.
        while self.start - self.base >= CHUNK_LEN as u64 && self.chunks.pop_front().is_some() {
            self.base += CHUNK_LEN as u64;
        }
    }

    /// Removes the elements from `position` on.
    pub(super) fn truncate(&mut self, position: u64) {
        self.end = position.clamp(self.start, self.end);
        let retained = (self.end - self.base) as usize;
        self.chunks.truncate(retained.div_ceil(CHUNK_LEN));
        if !retained.is_multiple_of(CHUNK_LEN)
            && let Some(chunk) = self.chunks.back_mut()
        {
            Arc::make_mut(chunk).truncate(retained % CHUNK_LEN);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_behaves_like_a_vector_whose_ends_are_cut() {
        let mut list = SharedList::starting_at(1);
        (1..=1000u64).for_each(|number| list.push(number));
        let before = list.clone();
        list.drop_before(600);
        list.truncate(700);
        list.push(7);
        assert_eq!((list.start(), list.end()), (600, 701));
        assert_eq!(
            (list.get(599), list.get(600), list.get(699), list.get(700)),
            (None, Some(&600), Some(&699), Some(&7))
        );
        assert_eq!(list.iter_from(0).count(), 101);
        assert_eq!((before.end(), before.last()), (1001, Some(&1000)));
    }

    #[test]
    fn cutting_on_the_edge_of_a_chunk_keeps_the_positions() {
        let mut list = SharedList::starting_at(0);
        (0..512u64).for_each(|number| list.push(number));
        list.truncate(256);
        list.push(9);
        assert_eq!((list.get(255), list.get(256), list.end()), (Some(&255), Some(&9), 257));
        list.drop_before(257);
        assert_eq!(list.last(), None);
        list.push(10);
        assert_eq!(list.get(257), Some(&10));
    }
}

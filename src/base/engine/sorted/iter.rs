//! The iterators of a map. They are written out, because `flatten` and `map` would be compiled for
//! every type of map.

use std::{slice, vec};

use super::Position;

/// The entries of a map, or of a range of it.
#[must_use]
pub struct Iter<'a, K, V> {
    chunks: &'a [Vec<(K, V)>],
    next: Position,
    /// The position after the last entry that is left.
    end: Position,
}

impl<'a, K, V> Iter<'a, K, V> {
    pub(super) fn new(chunks: &'a [Vec<(K, V)>], next: Position, end: Position) -> Self {
        Self { chunks, next, end }
    }

    fn is_done(&self) -> bool {
        // Comparing the fields is several times faster than `>=` in a debug build.
        self.next.chunk > self.end.chunk
            || (self.next.chunk == self.end.chunk && self.next.index >= self.end.index)
    }
}

impl<K, V> Clone for Iter<'_, K, V> {
    fn clone(&self) -> Self {
        Self::new(self.chunks, self.next, self.end)
    }
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        if self.is_done() {
            return None;
        }

        let chunk = self.chunks[self.next.chunk].as_slice();
        let (key, value) = &chunk[self.next.index];
        self.next = self.next.next(chunk.len());
        Some((key, value))
    }

    /// The default would walk through all entries.
    fn last(mut self) -> Option<Self::Item> {
        self.next_back()
    }
}

impl<K, V> DoubleEndedIterator for Iter<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        if self.is_done() {
            return None;
        }

        // No chunk is empty, so the one before has a last entry.
        if self.end.index == 0 {
            self.end.chunk -= 1;
            self.end.index = self.chunks[self.end.chunk].len();
        }
        self.end.index -= 1;

        let (key, value) = &self.chunks[self.end.chunk][self.end.index];
        Some((key, value))
    }
}

/// The keys of a map, or the members of a set.
#[must_use]
pub struct Keys<'a, K, V>(pub(super) Iter<'a, K, V>);

impl<K, V> Clone for Keys<'_, K, V> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<'a, K, V> Iterator for Keys<'a, K, V> {
    type Item = &'a K;

    fn next(&mut self) -> Option<&'a K> {
        let (key, _) = self.0.next()?;
        Some(key)
    }

    fn last(mut self) -> Option<&'a K> {
        self.next_back()
    }
}

impl<'a, K, V> DoubleEndedIterator for Keys<'a, K, V> {
    fn next_back(&mut self) -> Option<&'a K> {
        let (key, _) = self.0.next_back()?;
        Some(key)
    }
}

#[must_use]
pub struct Values<'a, K, V>(pub(super) Iter<'a, K, V>);

impl<K, V> Clone for Values<'_, K, V> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<'a, K, V> Iterator for Values<'a, K, V> {
    type Item = &'a V;

    fn next(&mut self) -> Option<&'a V> {
        let (_, value) = self.0.next()?;
        Some(value)
    }

    fn last(mut self) -> Option<&'a V> {
        self.next_back()
    }
}

impl<'a, K, V> DoubleEndedIterator for Values<'a, K, V> {
    fn next_back(&mut self) -> Option<&'a V> {
        let (_, value) = self.0.next_back()?;
        Some(value)
    }
}

#[must_use]
pub struct IterMut<'a, K, V> {
    current: slice::IterMut<'a, (K, V)>,
    later: slice::IterMut<'a, Vec<(K, V)>>,
}

impl<'a, K, V> IterMut<'a, K, V> {
    pub(super) fn new(chunks: &'a mut [Vec<(K, V)>]) -> Self {
        Self { current: slice::IterMut::default(), later: chunks.iter_mut() }
    }
}

impl<'a, K, V> Iterator for IterMut<'a, K, V> {
    type Item = (&'a K, &'a mut V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = self.current.next() {
                return Some((key, value));
            }
            self.current = self.later.next()?.iter_mut();
        }
    }
}

#[must_use]
pub struct ValuesMut<'a, K, V>(pub(super) IterMut<'a, K, V>);

impl<'a, K, V> Iterator for ValuesMut<'a, K, V> {
    type Item = &'a mut V;

    fn next(&mut self) -> Option<&'a mut V> {
        let (_, value) = self.0.next()?;
        Some(value)
    }
}

/// The entries of a map that was given up.
pub struct IntoIter<K, V>(vec::IntoIter<(K, V)>);

impl<K, V> IntoIter<K, V> {
    pub(super) fn new(mut chunks: Vec<Vec<(K, V)>>, len: usize) -> Self {
        let mut entries = Vec::with_capacity(len);
        for chunk in &mut chunks {
            entries.append(chunk);
        }
        Self(entries.into_iter())
    }
}

impl<K, V> Iterator for IntoIter<K, V> {
    type Item = (K, V);

    fn next(&mut self) -> Option<(K, V)> {
        self.0.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.0.size_hint()
    }
}

impl<K, V> DoubleEndedIterator for IntoIter<K, V> {
    fn next_back(&mut self) -> Option<(K, V)> {
        self.0.next_back()
    }
}

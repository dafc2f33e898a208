//! Ordered maps and sets that are cheap to compile.
//!
//! [`SortedMap`] and [`SortedSet`] have the order and the methods of `BTreeMap` and `BTreeSet`.
//! Those are compiled anew for every pair of key and value types, at about 36 kB each in a debug
//! build, and podlab has hundreds of such pairs. Use the standard types only where an API requires
//! them, such as the labels of an object.
//!
//! The entries are kept in a list of short sorted vectors. A lookup is two binary searches, and an
//! insertion moves at most one short vector.

mod entry;
mod iter;
mod map;
mod set;
#[cfg(test)]
mod tests;

pub use entry::{Entry, OccupiedEntry, VacantEntry};
pub use iter::{IntoIter, Iter, IterMut, Keys, Values, ValuesMut};
pub use map::SortedMap;
pub use set::{SetIntoIter, SortedSet};

/// Where an entry is, or would be inserted. Positions are ordered like the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    chunk: usize,
    index: usize,
}

impl Position {
    const FIRST: Self = Self::start_of(0);

    const fn start_of(chunk: usize) -> Self {
        Self { chunk, index: 0 }
    }

    /// The position after this one, in a chunk of `chunk_len` entries.
    fn next(self, chunk_len: usize) -> Self {
        if self.index + 1 < chunk_len {
            Self { chunk: self.chunk, index: self.index + 1 }
        } else {
            Self::start_of(self.chunk + 1)
        }
    }
}

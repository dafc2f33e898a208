//! A list that only grows, and whose copies share all but their ends. A recording is copied for every
//! snapshot and replay.

use std::sync::Arc;

const CHUNK: usize = 256;

#[derive(Clone, Debug)]
pub(crate) struct SharedLog<T> {
    full: Vec<Arc<[T]>>,
    tail: Vec<T>,
}

impl<T> Default for SharedLog<T> {
    fn default() -> Self {
        Self { full: Vec::new(), tail: Vec::new() }
    }
}

impl<T> SharedLog<T> {
    pub(crate) fn push(&mut self, value: T) {
        self.tail.push(value);
        if self.tail.len() == CHUNK {
            self.full.push(std::mem::take(&mut self.tail).into());
        }
    }

    /// The last value that `is_early`, and all that follow it. The early ones have to come first.
    pub(crate) fn split(
        &self,
        is_early: impl Fn(&T) -> bool,
    ) -> (Option<&T>, impl Iterator<Item = &T>) {
        let (early, rest) =
            self.full.split_at(self.full.partition_point(|chunk| is_early(&chunk[CHUNK - 1])));
        let mut chunks = rest.iter().map(|chunk| &chunk[..]).chain([&self.tail[..]]);
        let border = chunks.next().expect("the tail is always there");
        let (before, after) = border.split_at(border.partition_point(&is_early));

        let last = before.last().or_else(|| early.last()?.last());
        (last, after.iter().chain(chunks.flatten()))
    }
}

impl<T> Extend<T> for SharedLog<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, values: I) {
        values.into_iter().for_each(|value| self.push(value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_splits_like_a_slice_at_every_place() {
        for length in [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK] {
            let mut log = SharedLog::default();
            log.extend(0..length);
            for border in 0..=length {
                let (last, rest) = log.split(|value| *value < border);
                assert_eq!(last.copied(), border.checked_sub(1));
                assert!(rest.copied().eq(border..length));
            }
        }
    }
}

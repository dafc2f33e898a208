//! Sorting that is compiled once.
//!
//! The standard sorts are compiled anew for every closure, at about 13 kB each in a debug build.
//! These sort a list of indices instead, which takes the same code for all types, and then move the
//! elements. `.clippy.toml` forbids the standard ones.

use std::cmp::Ordering;

/// Stable sorts of a slice: equal elements keep their order.
pub trait Sort<T> {
    fn stable_sort(&mut self)
    where
        T: Ord;

    fn stable_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Computes the key of each element once.
    fn stable_sort_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> Sort<T> for [T] {
    fn stable_sort(&mut self)
    where
        T: Ord,
    {
        self.stable_sort_by(T::cmp);
    }

    fn stable_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order = sorted_indices(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        permute(order, &mut |a, b| self.swap(a, b));
    }

    fn stable_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        if self.len() < 2 {
            return;
        }

        let mut keys = Vec::with_capacity(self.len());
        for element in &*self {
            keys.push(key(element));
        }

        let order = sorted_indices(self.len(), &mut |a, b| keys[a].cmp(&keys[b]));
        permute(order, &mut |a, b| self.swap(a, b));
    }
}

#[expect(clippy::disallowed_methods, reason = "this is the one instance")]
fn sorted_indices(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|a, b| compare(*a, *b));
    order
}

/// Moves the element at `order[i]` to `i`, for every `i`.
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        // Follows one cycle of the permutation. A place that is filled points to itself.
        let mut place = start;
        loop {
            let source = std::mem::replace(&mut order[place], place);
            if source == start {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Seed;

    #[test]
    #[expect(clippy::disallowed_methods, reason = "the standard sort judges")]
    fn equal_elements_keep_their_order_as_in_the_standard_sort() {
        let mut random = Seed(1).stream("sort");
        for len in 0..80 {
            let shuffled: Vec<(u64, u32)> = (0..len).map(|at| (random.below(9), at)).collect();
            let mut expected = shuffled.clone();
            expected.sort_by_key(|pair| pair.0);

            let mut by_key = shuffled.clone();
            by_key.stable_sort_by_key(|pair| pair.0);
            let mut by_comparison = shuffled.clone();
            by_comparison.stable_sort_by(|a, b| a.0.cmp(&b.0));
            let mut whole = shuffled;
            whole.stable_sort();

            assert_eq!([&by_key, &by_comparison, &whole], [&expected; 3]);
        }
    }
}

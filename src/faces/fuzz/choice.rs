//! Random choices from lists.

use podlab_engine::Stream;

pub(crate) trait Choose {
    /// `None` for an empty list.
    fn choose<'i, T>(&mut self, items: &'i [T]) -> Option<&'i T>;

    /// For lists that are never empty.
    fn pick<'i, T>(&mut self, items: &'i [T]) -> &'i T {
        self.choose(items).expect("the list is not empty")
    }

    fn one_in(&mut self, count: u64) -> bool;
}

impl Choose for Stream {
    fn choose<'i, T>(&mut self, items: &'i [T]) -> Option<&'i T> {
        if items.is_empty() {
            return None;
        }
        items.get(self.below(items.len() as u64) as usize)
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }
}

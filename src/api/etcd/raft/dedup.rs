//! Deduplication of forwarded proposals, so that a duplicated message is not applied twice.

use podlab_engine::SortedSet;

/// Limit on the numbers tracked above a gap. Beyond it the gap counts as seen: losing a proposal is
/// safer than applying it twice.
const GAP_MAX: usize = 1024;

/// The sequence numbers seen from one member: all below `below`, and those in `above`.
#[derive(Clone, Debug, Default)]
pub(super) struct SeenProposals {
    below: u64,
    above: SortedSet<u64>,
}

impl SeenProposals {
    /// Returns false for a duplicate.
    pub(super) fn insert(&mut self, number: u64) -> bool {
        // The usual case: proposals arrive in order.
        if number == self.below && self.above.is_empty() {
            self.below += 1;
            return true;
        }

        if number < self.below || !self.above.insert(number) {
            return false;
        }

        if self.above.len() > GAP_MAX {
            self.below = self.above.first().copied().unwrap_or(self.below);
        }
        while self.above.remove(&self.below) {
            self.below += 1;
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_number_is_taken_twice_in_whatever_order_they_come() {
        let mut seen = SeenProposals::default();
        assert!(seen.insert(2) && seen.insert(0) && seen.insert(1));
        assert!(!seen.insert(0) && !seen.insert(2));
        assert!((10..3000).all(|number| seen.insert(number)));
        assert!((0..3000).all(|number| !seen.insert(number) || (3..10).contains(&number)));
        assert!(seen.above.len() <= GAP_MAX);
    }
}

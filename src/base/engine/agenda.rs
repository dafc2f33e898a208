//! The simulation's event queue: a priority queue ordered by time, then by insertion order.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

use super::time::{SimDuration, SimTime};

/// Signals that are due within this time go into the small heap.
const NEAR: SimDuration = SimDuration::from_millis(5);

/// The pending signals (simulation events) of one world.
#[derive(Clone, Debug)]
pub struct Agenda<S> {
    /// Most signals are due within a network delay. In a heap of their own they need not pass the
    /// many timers of a large world.
    near: BinaryHeap<Entry<S>>,
    far: BinaryHeap<Entry<S>>,
    /// The instant of the last signal that was taken.
    now: SimTime,
    /// Counts the signals, to order those of one instant.
    sequence: u64,
}

#[derive(Clone, Debug)]
struct Entry<S> {
    at: SimTime,
    sequence: u64,
    signal: S,
}

impl<S> Agenda<S> {
    #[must_use]
    pub fn new() -> Self {
        Self { near: BinaryHeap::new(), far: BinaryHeap::new(), now: SimTime::ZERO, sequence: 0 }
    }

    /// Schedules `signal` for the time `at`.
    pub fn push(&mut self, at: SimTime, signal: S) {
        self.sequence += 1;
        let heap = if at <= self.now + NEAR { &mut self.near } else { &mut self.far };
        heap.push(Entry { at, sequence: self.sequence, signal });
    }

    /// Takes the next signal and the instant at which it is due.
    pub fn pop(&mut self) -> Option<(SimTime, S)> {
        // The greater entry is the earlier one, and any entry is greater than `None`.
        let heap = if self.near.peek() > self.far.peek() { &mut self.near } else { &mut self.far };
        let entry = heap.pop()?;
        self.now = entry.at;
        Some((entry.at, entry.signal))
    }

    /// When the next signal is due.
    #[must_use]
    pub fn next_at(&self) -> Option<SimTime> {
        self.near.peek().max(self.far.peek()).map(|entry| entry.at)
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.near.len() + self.far.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl<S> Default for Agenda<S> {
    fn default() -> Self {
        Self::new()
    }
}

/// Reversed, because `BinaryHeap` is a max-heap.
impl<S> Ord for Entry<S> {
    fn cmp(&self, other: &Self) -> Ordering {
        (other.at, other.sequence).cmp(&(self.at, self.sequence))
    }
}

impl<S> PartialOrd for Entry<S> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<S> PartialEq for Entry<S> {
    fn eq(&self, other: &Self) -> bool {
        self.sequence == other.sequence
    }
}

impl<S> Eq for Entry<S> {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signals_leave_by_instant_and_then_in_the_order_of_arrival() {
        let mut agenda = Agenda::new();
        for (at, name) in [(2, "late"), (1, "first"), (1, "second"), (0, "now")] {
            agenda.push(SimTime::from_secs(at), name);
        }
        let order: Vec<_> = std::iter::from_fn(|| agenda.pop()).map(|(_, name)| name).collect();
        assert_eq!(order, ["now", "first", "second", "late"]);
    }
}

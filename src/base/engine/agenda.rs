//! The simulation's event queue: a priority queue ordered by time, then by insertion order.

use super::time::{SimDuration, SimTime};

/// Signals that are due within this time go into the small heap.
const NEAR: SimDuration = SimDuration::from_millis(5);

/// The pending signals (simulation events) of one world.
#[derive(Clone, Debug)]
pub struct Agenda<S> {
    /// Most signals are due within a network delay. In a heap of their own they need not pass the
    /// many timers of a large world.
    near: Heap,
    far: Heap,
    /// A signal stays in its slot while it waits, so that the heaps move only small entries.
    slots: Vec<Option<S>>,
    free_slots: Vec<usize>,
    /// The instant of the last signal that was taken.
    now: SimTime,
    /// Counts the signals, to order those of one instant.
    sequence: u64,
}

impl<S> Agenda<S> {
    #[must_use]
    pub fn new() -> Self {
        Self {
            near: Heap::default(),
            far: Heap::default(),
            slots: Vec::new(),
            free_slots: Vec::new(),
            now: SimTime::ZERO,
            sequence: 0,
        }
    }

    /// Schedules `signal` for the time `at`.
    pub fn push(&mut self, at: SimTime, signal: S) {
        let slot = self.free_slots.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() - 1
        });
        self.slots[slot] = Some(signal);

        self.sequence += 1;
        let heap = if at <= self.now + NEAR { &mut self.near } else { &mut self.far };
        heap.push(Entry { micros: at.as_micros(), sequence: self.sequence, slot });
    }

    /// Takes the next signal and the instant at which it is due.
    pub fn pop(&mut self) -> Option<(SimTime, S)> {
        let entry = if self.is_near_next() { self.near.pop() } else { self.far.pop() }?;
        self.now = SimTime::from_micros(entry.micros);
        self.free_slots.push(entry.slot);
        Some((self.now, self.slots[entry.slot].take().expect("an entry has its signal")))
    }

    fn is_near_next(&self) -> bool {
        match (self.near.0.as_slice(), self.far.0.as_slice()) {
            ([near, ..], [far, ..]) => near.is_before(far),
            (_, far) => far.is_empty(),
        }
    }

    /// When the next signal is due.
    #[must_use]
    pub fn next_at(&self) -> Option<SimTime> {
        let heap = if self.is_near_next() { &self.near } else { &self.far };
        heap.0.first().map(|entry| SimTime::from_micros(entry.micros))
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.near.0.len() + self.far.0.len()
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

#[derive(Clone, Copy, Debug)]
struct Entry {
    micros: u64,
    sequence: u64,
    slot: usize,
}

impl Entry {
    fn is_before(&self, other: &Self) -> bool {
        self.micros < other.micros
            || (self.micros == other.micros && self.sequence < other.sequence)
    }
}

/// A binary heap with the earliest entry first. Every signal passes it, and `BinaryHeap` is slow in
/// the unoptimised build that tests and `cargo run` use.
#[derive(Clone, Debug, Default)]
struct Heap(Vec<Entry>);

impl Heap {
    fn push(&mut self, entry: Entry) {
        let mut at = self.0.len();
        self.0.push(entry);

        let entries = self.0.as_mut_slice();
        while at > 0 && entry.is_before(&entries[(at - 1) / 2]) {
            entries[at] = entries[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        entries[at] = entry;
    }

    fn pop(&mut self) -> Option<Entry> {
        let last = self.0.pop()?;
        let entries = self.0.as_mut_slice();
        let [first, ..] = *entries else { return Some(last) };

        // The last entry takes the place of the first, and sinks below all earlier ones.
        let mut at = 0;
        loop {
            let mut child = 2 * at + 1;
            if child + 1 < entries.len() && entries[child + 1].is_before(&entries[child]) {
                child += 1;
            }
            if child >= entries.len() || last.is_before(&entries[child]) {
                break;
            }
            entries[at] = entries[child];
            at = child;
        }
        entries[at] = last;
        Some(first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_behaves_like_a_sorted_set() {
        let mut random = crate::Seed(1).stream("agenda");
        let mut agenda = Agenda::new();
        let mut model = std::collections::BTreeSet::new();
        for number in 0..5_000 {
            if random.below(5_000) > number {
                let at = agenda.now + SimDuration::from_millis(random.below(20));
                agenda.push(at, number);
                model.insert((at, number));
            } else {
                assert_eq!(agenda.pop(), model.pop_first());
            }
            assert_eq!(agenda.next_at(), model.first().map(|(at, _)| *at));
            assert_eq!(agenda.len(), model.len());
        }
    }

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

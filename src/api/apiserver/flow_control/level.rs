//! One priority level: its seats, and queues that are chosen by shuffle sharding and served by
//! start-time fair queuing.

use std::collections::VecDeque;

use podlab_engine::{Seed, SimDuration, SimTime, SortedMap, SortedSet};

use super::retry_after::RetryAfter;
use super::work::Work;
use crate::effect::Inbound;

/// A quarter of `--request-timeout`. Source: `getRequestWaitContext`.
const WAIT_LIMIT: SimDuration = SimDuration::from_secs(15);
/// Upstream deals a hand from 60 bits of a hash, which is never enough for more.
const HAND_SIZE_MAX: u64 = 15;

/// A level without queues rejects what it cannot execute at once.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Capacity {
    pub(super) seats: u64,
    pub(super) queues: u64,
    pub(super) hand_size: u64,
    pub(super) queue_length: u64,
}

#[derive(Clone, Debug)]
struct Entry {
    inbound: Box<Inbound>,
    work: Work,
    /// The end of the wait, or of the execution.
    until: SimTime,
}

#[derive(Clone, Debug, Default)]
struct Queue {
    waiting: VecDeque<Entry>,
    /// The seat time that the queue has received; the queue with the least is served next.
    virtual_start: SimDuration,
}

#[derive(Clone, Debug, Default)]
pub struct Level {
    capacity: Capacity,
    executing: Vec<Entry>,
    queues: SortedMap<u64, Queue>,
    virtual_time: SimDuration,
    rejected: u64,
    pub(super) retry_after: RetryAfter,
}

impl Level {
    #[must_use]
    pub fn seats(&self) -> u64 {
        self.capacity.seats
    }

    #[must_use]
    pub fn seats_in_use(&self) -> u64 {
        self.executing.iter().map(|entry| entry.work.seats).sum()
    }

    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.queues.values().map(|queue| queue.waiting.len() as u64).sum()
    }

    #[must_use]
    pub fn rejected(&self) -> u64 {
        self.rejected
    }

    pub(super) fn capacity(&self) -> Capacity {
        self.capacity
    }

    pub(super) fn resize(&mut self, capacity: Capacity, now: SimTime) {
        self.capacity = capacity;
        self.dispatch(now);
    }

    /// Whether the request is accepted.
    pub(super) fn offer(
        &mut self,
        inbound: Box<Inbound>,
        work: Work,
        flow: &str,
        now: SimTime,
    ) -> bool {
        // Nothing may overtake a request that is waiting.
        if self.waiting() == 0 && self.has_room_for(work) {
            self.executing.push(Entry { inbound, work, until: now + work.duration });
            return true;
        }

        // Shuffle sharding: a heavy flow can fill only the queues of its own hand.
        let shortest = self.hand(flow).into_iter().min_by_key(|number| self.queue_length(*number));
        let Some(number) =
            shortest.filter(|number| self.queue_length(*number) < self.capacity.queue_length)
        else {
            self.rejected += 1;
            return false;
        };

        let queue = self.queues.entry(number).or_default();
        // An idle queue earns no credit.
        queue.virtual_start = queue.virtual_start.max(self.virtual_time);
        queue.waiting.push_back(Entry { inbound, work, until: now + WAIT_LIMIT });

        self.dispatch(now);
        true
    }

    fn queue_length(&self, number: u64) -> u64 {
        self.queues.get(&number).map_or(0, |queue| queue.waiting.len() as u64)
    }

    pub(super) fn next_wake(&self) -> Option<SimTime> {
        let heads = self.queues.values().filter_map(|queue| queue.waiting.front());
        self.executing.iter().chain(heads).map(|entry| entry.until).min()
    }

    /// Removes the requests that have finished, each with its work, and those that have waited too
    /// long, with `None`.
    pub(super) fn take_due(&mut self, now: SimTime) -> Vec<(Box<Inbound>, Option<Work>)> {
        let finished = self.executing.extract_if(.., |entry| entry.until <= now);
        let mut due: Vec<_> = finished.map(|entry| (entry.inbound, Some(entry.work))).collect();

        for queue in self.queues.values_mut() {
            let expired = queue.waiting.partition_point(|entry| entry.until <= now);
            self.rejected += expired as u64;
            due.extend(queue.waiting.drain(..expired).map(|entry| (entry.inbound, None)));
        }

        self.dispatch(now);
        due
    }

    /// The queues that a flow may use, which depend on nothing but its identity.
    fn hand(&self, flow: &str) -> SortedSet<u64> {
        let Capacity { queues, hand_size, .. } = self.capacity;
        let mut hash = Seed(0).stream(flow);
        let mut hand = SortedSet::new();
        while (hand.len() as u64) < hand_size.min(queues).min(HAND_SIZE_MAX) {
            hand.insert(hash.below(queues));
        }
        hand
    }

    /// A request that is wider than the level runs alone, even in a level without seats.
    fn has_room_for(&self, work: Work) -> bool {
        self.seats_in_use() + work.seats <= self.seats() || self.executing.is_empty()
    }

    fn dispatch(&mut self, now: SimTime) {
        while let Some(number) = self.next_queue() {
            let queue = self.queues.get_mut(&number).expect("the queue was just found");
            let entry =
                queue.waiting.pop_front().expect("the queue was chosen for its first request");
            self.virtual_time = queue.virtual_start;
            queue.virtual_start += entry.work.seat_time();
            self.executing.push(Entry { until: now + entry.work.duration, ..entry });
        }
    }

    fn next_queue(&self) -> Option<u64> {
        let heads = self.queues.iter().filter_map(|(number, queue)| {
            Some((*number, queue.virtual_start, queue.waiting.front()?.work))
        });
        let (number, _, work) = heads.min_by_key(|(_, start, work)| (*start, work.seat_time()))?;
        self.has_room_for(work).then_some(number)
    }
}

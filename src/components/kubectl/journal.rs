//! The journal from which a suspended command is replayed: its requests, their replies and how much
//! it has printed.

use std::any::Any;
use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::{Outcome, Payload, Status, StreamChunk, WatchEvent};
use podlab_engine::{SimTime, SortedMap, SortedSet};

/// Identifies an issued request or timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Handle(pub(super) u64);

impl Handle {
    /// For a step that was not issued; no reply has this id.
    pub(super) const NEVER: Self = Self(u64::MAX);

    /// Ctrl-C. While a program waits for it, it arrives as [`Arrival::Closed`] and does not end the
    /// program.
    pub const INTERRUPT: Self = Self(u64::MAX - 1);
}

/// A reply, without its id.
#[derive(Clone, Debug)]
pub enum Arrival {
    Outcome(Outcome),
    Document(Result<String, crate::Failure>),
    Events(Vec<WatchEvent>),
    /// A watch ended.
    Closed(Option<Box<Status>>),
    Chunk(StreamChunk),
    Timer,
    /// The editor was closed.
    Edited(Option<String>),
    System(crate::system::Answer),
}

/// A journal entry. Entries are in program order.
#[derive(Clone, Debug)]
pub(super) enum Entry {
    /// The command issued a step with this id.
    Issued(u64),
    /// The command consumed a reply.
    Received(u64, Arc<Arrival>, SimTime),
}

/// The saved state of a loop, so that earlier iterations need not be replayed.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub(super) printed: usize,
    pub(super) now: SimTime,
    pub(super) state: Arc<dyn Any + Send + Sync>,
}

/// The finished iterations of a loop, and where a replay goes on after them.
#[derive(Clone, Debug)]
pub(super) struct Progress {
    pub(super) position: Position,
    /// A `Vec` with the result of each iteration.
    pub(super) results: Arc<dyn Any + Send + Sync>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Position {
    pub(super) cursor: usize,
    pub(super) printed: usize,
    pub(super) now: SimTime,
    pub(super) loops: usize,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    pub(super) started: SimTime,
    pub(super) entries: Vec<Entry>,
    pub(super) inbox: VecDeque<(u64, Arc<Arrival>, SimTime)>,
    pub(super) next_id: u64,
    pub(super) printed: usize,
    /// The server's warnings, each with the number of pieces that were printed before it.
    pub(super) warned: SortedMap<Arc<str>, usize>,
    pub(super) streams: SortedSet<u64>,
    /// Keyed by the number of entries before the loop.
    pub(super) checkpoints: SortedMap<usize, Checkpoint>,
    /// Keyed by the number of loops that began before.
    pub(super) progress: SortedMap<usize, Progress>,
    pub(super) expired_timers: SortedSet<u64>,
    /// Whether [`Handle::INTERRUPT`] is among what the program is waiting for.
    pub(super) awaits_interrupt: bool,
}

impl Journal {
    pub(super) const EDITOR_ID: u64 = 0;

    pub(super) fn start(&mut self, now: SimTime) {
        self.started = now;
    }

    pub(super) fn enqueue(&mut self, id: u64, arrival: Arrival, now: SimTime) {
        let ends_stream = match &arrival {
            Arrival::Closed(_) | Arrival::Outcome(Err(_)) => true,
            Arrival::Chunk(chunk) => chunk.exit_code.is_some(),
            Arrival::Outcome(Ok(response)) => {
                matches!(&response.payload, Payload::Stream(chunk) if chunk.exit_code.is_some())
            }
            _ => false,
        };
        if ends_stream {
            self.streams.remove(&id);
        }

        if matches!(arrival, Arrival::Timer) {
            self.expired_timers.insert(id);
        }

        self.inbox.push_back((id, Arc::new(arrival), now));
    }

    /// Watches and streams that are still open.
    pub(super) fn open_streams(&self) -> impl Iterator<Item = u64> {
        self.streams.iter().copied()
    }
}

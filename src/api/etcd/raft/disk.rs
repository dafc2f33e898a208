//! The simulated disk of the write-ahead log. Nothing is acknowledged before it is persisted. One
//! write runs at a time; later entries are batched into the next. As in etcd, a slow disk blocks
//! the whole member, including a leader's heartbeats (`server/etcdserver/raft.go`, the loop around
//! `Ready`).

use podlab_engine::{SimDuration, SimTime};

use super::entry::{Index, Term};
use crate::member_id::MemberId;

/// The state that is persisted along with the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct HardState {
    pub(super) term: Term,
    pub(super) vote: Option<MemberId>,
    pub(super) commit: Index,
}

#[derive(Clone, Debug)]
pub(super) struct Disk {
    /// Latency of one write.
    pub(super) fsync: SimDuration,
    /// The last persisted log index.
    pub(super) stable_index: Index,
    pub(super) stable: HardState,
    write: Option<Write>,
}

#[derive(Clone, Copy, Debug)]
struct Write {
    started: SimTime,
    done_at: SimTime,
    last_index: Index,
    hard_state: HardState,
}

impl Disk {
    pub(super) fn new(fsync: SimDuration, stable_index: Index, stable: HardState) -> Self {
        Self { fsync, stable_index, stable, write: None }
    }

    /// When the write in progress completes.
    pub(super) fn busy_until(&self) -> Option<SimTime> {
        self.write.map(|write| write.done_at)
    }

    /// Whether the log up to `last_index`, or the state, is not on the disk yet.
    pub(super) fn needs_write(&self, last_index: Index, hard_state: HardState) -> bool {
        // A new commit index alone needs no write: a leader tells it again after a restart.
        let known = (self.stable.term, self.stable.vote);
        last_index > self.stable_index || known != (hard_state.term, hard_state.vote)
    }

    pub(super) fn start_write(&mut self, now: SimTime, last_index: Index, hard_state: HardState) {
        self.write =
            Some(Write { started: now, done_at: now + self.fsync, last_index, hard_state });
    }

    /// Ends the write if it is due by `now`; returns how long it took.
    pub(super) fn finish_write(&mut self, now: SimTime) -> Option<SimDuration> {
        let write = self.write.take_if(|write| write.done_at <= now)?;
        self.stable_index = self.stable_index.max(write.last_index);
        self.stable = write.hard_state;
        Some(write.done_at.since(write.started))
    }

    /// Discards the entries from `index` on.
    pub(super) fn truncate(&mut self, index: Index) {
        self.stable_index = self.stable_index.min(index - 1);
        if let Some(write) = &mut self.write {
            write.last_index = write.last_index.min(index - 1);
        }
    }

    /// Records a snapshot that ends at `index` as persisted. This takes no time: a snapshot is
    /// saved while it is received.
    pub(super) fn reset_to(&mut self, index: Index, hard_state: HardState) {
        self.stable_index = index;
        self.stable = hard_state;
        self.write = None;
    }

    /// Drops the write in progress.
    pub(super) fn crash(&mut self) {
        self.write = None;
    }
}

//! Linearizable reads without the log (ReadIndex): the leader notes how far it has committed, makes
//! sure that it still leads, and the member that was asked waits until it has applied that far.

use std::collections::VecDeque;

use super::entry::Index;
use super::message::Body;
use super::node::Raft;
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

/// Pending reads, by stage.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// Requested on this member and not yet forwarded.
    queued: Vec<u64>,
    /// Received by a leader that has not yet committed an entry of its term, so its commit index
    /// may be stale.
    postponed: Vec<(MemberId, Vec<u64>)>,
    /// Waiting for a quorum to confirm this member's leadership.
    unconfirmed: VecDeque<Unconfirmed>,
    /// Waiting for this member to apply up to an index.
    unapplied: Vec<(Index, Vec<u64>)>,
}

#[derive(Clone, Debug)]
struct Unconfirmed {
    round: u64,
    index: Index,
    origin: MemberId,
    numbers: Vec<u64>,
}

impl Reads {
    pub(super) fn enqueue(&mut self, number: u64) {
        self.queued.push(number);
    }

    pub(super) fn wait_for(&mut self, index: Index, numbers: Vec<u64>) {
        self.unapplied.push((index, numbers));
    }

    /// The reads that may be answered once `applied` is applied.
    pub(super) fn take_ready(&mut self, applied: Index) -> Vec<u64> {
        if self.unapplied.is_empty() {
            return Vec::new();
        }
        self.unapplied
            .extract_if(.., |(index, _)| *index <= applied)
            .flat_map(|(_, numbers)| numbers)
            .collect()
    }

    pub(super) fn lose_leadership(&mut self) {
        self.postponed.clear();
        self.unconfirmed.clear();
    }
}

impl<M: StateMachine> Raft<M> {
    /// Starts the queued reads or forwards them to the leader. Without a leader they are dropped.
    pub(super) fn process_queued_reads(&mut self) {
        if self.reads.queued.is_empty() {
            return;
        }

        let numbers = std::mem::take(&mut self.reads.queued);
        match self.leader {
            Some(leader) if leader == self.id => self.on_read_index(leader, numbers),
            Some(leader) => self.send(leader, Body::ReadIndex(numbers)),
            None => {}
        }
    }

    pub(super) fn on_read_index(&mut self, origin: MemberId, numbers: Vec<u64>) {
        if self.leadership.is_none() {
            return;
        }

        // A new leader does not know what is committed until an entry of its own term is.
        if self.log.term_at(self.commit) == Some(self.term) {
            self.start_reads(vec![(origin, numbers)]);
        } else {
            self.reads.postponed.push((origin, numbers));
        }
    }

    /// Called once the leader has committed an entry of its term.
    pub(super) fn start_postponed_reads(&mut self) {
        let postponed = std::mem::take(&mut self.reads.postponed);
        self.start_reads(postponed);
    }

    fn start_reads(&mut self, reads: Vec<(MemberId, Vec<u64>)>) {
        let Some(leadership) = &mut self.leadership else { return };
        if reads.is_empty() {
            return;
        }

        leadership.read_round += 1;
        let round = leadership.read_round;
        let index = self.commit;
        for (origin, numbers) in reads {
            self.reads.unconfirmed.push_back(Unconfirmed { round, index, origin, numbers });
        }

        // Another member may lead by now, so a quorum has to confirm this round first.
        self.send_heartbeats();
        self.confirm_reads();
    }

    /// Answers the reads whose round a quorum has confirmed.
    pub(super) fn confirm_reads(&mut self) {
        if self.reads.unconfirmed.is_empty() {
            return;
        }

        let Some(leadership) = &self.leadership else { return };
        let own_id = self.id;
        let quorum_round = self.configuration.quorum_index(|id| {
            if id == own_id {
                leadership.read_round
            } else {
                leadership.progress.get(&id).map_or(0, |progress| progress.read_round)
            }
        });

        while let Some(read) =
            self.reads.unconfirmed.pop_front_if(|read| read.round <= quorum_round)
        {
            if read.origin == own_id {
                self.reads.wait_for(read.index, read.numbers);
            } else {
                self.send(
                    read.origin,
                    Body::ReadIndexReply { numbers: read.numbers, index: read.index },
                );
            }
        }
    }
}

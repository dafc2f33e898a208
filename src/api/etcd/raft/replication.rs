//! Log replication, commit index advancement and snapshot transfer.

use std::sync::Arc;

use podlab_engine::SimTime;

use super::entry::{Entry, EntryId, Index, Payload, Proposal};
use super::message::{Body, Snapshot};
use super::node::{BodyOf, Output, Raft};
use super::progress::{Progress, ProgressState};
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

impl<M: StateMachine> Raft<M> {
    /// Writes waiting proposals into the log, or passes them on to the leader.
    pub(super) fn process_queued_proposals(&mut self) {
        if self.proposals.is_empty() {
            return;
        }

        match (&self.leadership, self.leader) {
            // A leader that is handing over appends nothing, so that its successor can catch up.
            (Some(leadership), _) if leadership.transferee.is_none() => {
                let mut proposals = std::mem::take(&mut self.proposals);
                for (number, proposed) in proposals.drain(..) {
                    self.append_proposal(self.id, number, proposed);
                }
                // Reuses the allocation.
                proposals.append(&mut self.proposals);
                self.proposals = proposals;
            }
            (None, Some(leader)) => {
                let proposals = std::mem::take(&mut self.proposals);
                self.send(leader, Body::Propose(proposals.into()));
            }
            // During a transfer, or without a leader, the proposals keep waiting.
            _ => {}
        }
    }

    /// Handles forwarded proposals. A member that is not the leader drops them.
    pub(super) fn on_propose(
        &mut self,
        from: MemberId,
        proposals: Vec<(u64, Proposal<M::Command>)>,
    ) {
        for (number, proposed) in proposals {
            let Some(leadership) = &mut self.leadership else { return };
            // The network may deliver a message twice.
            if leadership.seen.entry(from).or_default().insert(number) {
                self.append_proposal(from, number, proposed);
            }
        }
    }

    fn append_proposal(&mut self, origin: MemberId, number: u64, proposed: Proposal<M::Command>) {
        match proposed {
            Proposal::Command(command) => {
                self.log.append(self.term, Payload::Command(command));
            }
            Proposal::Change(change) => self.append_change(origin, number, change),
        }
    }

    /// Queues an append or a snapshot for each follower that needs one.
    pub(super) fn queue_appends(&mut self, now: SimTime) {
        let Some(mut leadership) = self.leadership.take() else { return };
        let last_index = self.log.last_index();
        for (to, progress) in &mut leadership.progress {
            if !progress.should_send(last_index, self.commit) {
                continue;
            }

            if let Some(body) = self.append_for(progress) {
                progress.on_sent(last_index, self.commit);
                self.send(*to, body);
            } else if progress.active {
                // The entries are compacted. A snapshot is large, so only a member that answers
                // gets one.
                progress.state = ProgressState::Snapshot { index: self.applied, since: now };
                self.send(*to, Body::Snapshot(Arc::new(self.snapshot())));
            }
        }
        self.leadership = Some(leadership);
    }

    /// The entries from `progress.next` on; `None` if they were compacted.
    fn append_for(&self, progress: &Progress) -> Option<BodyOf<M>> {
        let previous_index = progress.next - 1;
        let previous_term = self.log.term_at(previous_index)?;
        let entries = self.log.entries_from(progress.next);
        Some(Body::Append { previous_index, previous_term, entries, commit: self.commit })
    }

    fn snapshot(&self) -> Snapshot<M> {
        Snapshot {
            index: self.applied,
            term: self.log.term_at(self.applied).unwrap_or_default(),
            configuration: self.configuration.clone(),
            state: self.machine.clone(),
        }
    }

    pub(super) fn on_append(
        &mut self,
        leader: MemberId,
        previous: EntryId,
        entries: Vec<Arc<Entry<M::Command>>>,
        commit: Index,
    ) {
        if previous.index < self.commit {
            // A stale append: entries up to the commit index never change.
            return self.send(leader, Body::Appended(self.commit));
        }

        if self.log.term_at(previous.index) != Some(previous.term) {
            // The hint lets the leader skip whole terms instead of going back entry by entry.
            let hint = self.log.find_conflict_by_term(previous);
            let rejection = Body::Rejected {
                previous_index: previous.index,
                hint_index: hint.index,
                hint_term: hint.term,
            };
            return self.send(leader, rejection);
        }

        let last_new = previous.index + entries.len() as Index;
        for entry in entries {
            match self.log.term_at(entry.index) {
                // The same index and term mean the same entry.
                Some(term) if term == entry.term => continue,
                Some(_) => {
                    // An earlier leader wrote this entry and never committed it.
                    assert!(entry.index > self.commit, "a committed entry would be overwritten");
                    self.log.truncate(entry.index);
                    self.disk.truncate(entry.index);
                }
                None => {}
            }
            self.log.push(entry);
        }

        // Entries beyond those just sent may still differ from the leader's.
        self.commit = self.commit.max(commit.min(last_new));
        self.send(leader, Body::Appended(last_new));
    }

    pub(super) fn on_appended(&mut self, from: MemberId, index: Index) {
        if let Some(progress) = self.progress_mut(from) {
            progress.on_accepted(index);
            // The member may be a transferee that has just caught up.
            self.maybe_send_timeout_now(from);
        }
    }

    pub(super) fn on_rejected(&mut self, from: MemberId, previous: Index, hint: EntryId) {
        let agreed = self.log.find_conflict_by_term(hint);
        if let Some(progress) = self.progress_mut(from) {
            progress.on_rejected(previous, agreed.index);
        }
    }

    pub(super) fn on_heartbeat_reply(&mut self, now: SimTime, from: MemberId, round: u64) {
        let last_index = self.log.last_index();
        let snapshot_timeout = self.settings.election_timeout;
        let Some(progress) = self.progress_mut(from) else { return };

        progress.on_heartbeat_reply(last_index);
        progress.read_round = progress.read_round.max(round);
        // The member answers, but has not taken the snapshot: assume that it was lost.
        if let ProgressState::Snapshot { since, .. } = progress.state
            && now.since(since) > snapshot_timeout
        {
            progress.become_probe();
        }

        self.confirm_reads();
    }

    /// Commits what a quorum has on disk, if it ends with an entry of this term: counting older
    /// entries could commit what a later leader overwrites (section 5.4.2 of the Raft paper).
    pub(super) fn advance_commit(&mut self) {
        let Some(leadership) = &self.leadership else { return };
        if self.commit == self.log.last_index() {
            return;
        }

        let agreed = self.configuration.quorum_index(|id| {
            if id == self.id {
                self.disk.stable_index
            } else {
                leadership.progress.get(&id).map_or(0, |progress| progress.matched)
            }
        });

        if agreed > self.commit && self.log.term_at(agreed) == Some(self.term) {
            self.commit = agreed;
            self.start_postponed_reads();
        }
    }

    pub(super) fn on_snapshot(
        &mut self,
        leader: MemberId,
        snapshot: &Snapshot<M>,
        out: &mut Vec<Output<M>>,
    ) {
        if snapshot.index <= self.commit {
            return self.send(leader, Body::Appended(self.commit));
        }

        if self.log.term_at(snapshot.index) == Some(snapshot.term) {
            // The log already covers the snapshot, and later entries may have been acknowledged:
            // only advance the commit index.
            self.commit = snapshot.index;
            return self.send(leader, Body::Appended(snapshot.index));
        }

        self.log = super::log::Log::starting_after(snapshot.index, snapshot.term);
        self.commit = snapshot.index;
        self.applied = snapshot.index;
        self.machine = snapshot.state.clone();
        self.configuration = snapshot.configuration.clone();
        self.disk.reset_to(snapshot.index, self.hard_state());
        // The snapshot supersedes the write in progress, so release the messages that waited for
        // it.
        self.outbox.splice(0..0, self.awaiting_fsync.drain(..));
        out.push(Output::Restored);
        self.send(leader, Body::Appended(snapshot.index));
    }

    pub(super) fn progress_mut(&mut self, id: MemberId) -> Option<&mut Progress> {
        self.leadership.as_mut()?.progress.get_mut(&id)
    }
}

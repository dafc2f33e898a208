//! The Ready loop: step messages, persist, send, and apply committed entries. Models the loop
//! around `Ready` of `server/etcdserver/raft.go`.

use podlab_engine::{SimDuration, SimTime};

use super::entry::{EntryId, Payload};
use super::message::Body;
use super::node::{MessageOf, Output, Raft};
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

impl<M: StateMachine> Raft<M> {
    pub(super) fn step(
        &mut self,
        now: SimTime,
        from: MemberId,
        message: MessageOf<M>,
        out: &mut Vec<Output<M>>,
    ) {
        let term = message.term;
        self.mark_active(from);

        match message.body {
            Body::Vote { vote_kind, last_index, last_term, .. } => {
                let last = EntryId { term: last_term, index: last_index };
                self.on_vote(now, from, term, vote_kind, last);
            }
            Body::VoteReply { vote_kind, granted } => {
                self.on_vote_reply(now, from, term, vote_kind, granted)
            }
            Body::Append { previous_index, previous_term, entries, commit } => {
                self.follow(now, from);
                let previous = EntryId { term: previous_term, index: previous_index };
                self.on_append(from, previous, entries, commit);
            }
            Body::Appended(index) => self.on_appended(from, index),
            Body::Rejected { previous_index, hint_index, hint_term } => {
                let hint = EntryId { term: hint_term, index: hint_index };
                self.on_rejected(from, previous_index, hint);
            }
            Body::Heartbeat { commit, round } => {
                self.follow(now, from);
                // A heartbeat brings no entries, so it commits at most those that are here.
                self.commit = self.commit.max(commit.min(self.log.last_index()));
                self.send(from, Body::HeartbeatReply { round });
            }
            Body::HeartbeatReply { round } => self.on_heartbeat_reply(now, from, round),
            Body::Snapshot(snapshot) => {
                self.follow(now, from);
                self.on_snapshot(from, &snapshot, out);
            }
            Body::Propose(proposals) => self.on_propose(from, proposals),
            Body::ReadIndex(numbers) => self.on_read_index(from, numbers),
            Body::ReadIndexReply { numbers, index } => self.reads.wait_for(index, numbers),
            Body::TimeoutNow => self.on_timeout_now(now),
            Body::StaleTerm => {}
        }
    }

    /// Runs until idle or blocked on the disk. A leader sends before it persists, a follower after.
    pub(super) fn process_ready(&mut self, now: SimTime, out: &mut Vec<Output<M>>) {
        while self.running && self.disk.busy_until().is_none() {
            self.process_queued_proposals();
            self.process_queued_reads();
            self.advance_commit();

            if self.leadership.is_some() {
                self.queue_appends(now);
                self.flush(out);
            }

            let applied = self.apply(now, out);
            if self.disk.needs_write(self.log.last_index(), self.hard_state()) {
                self.disk.start_write(now, self.log.last_index(), self.hard_state());
                // A vote or an acknowledgement must not leave before what it promises is on disk.
                self.awaiting_fsync.append(&mut self.outbox);
                // With an fsync time of zero the write is already done.
                if let Some(elapsed) = self.disk.finish_write(now) {
                    self.after_write(elapsed, out);
                }
            } else {
                self.flush(out);
                if !applied {
                    break;
                }
            }
        }

        self.report_role_change(out);
    }

    pub(super) fn after_write(&mut self, elapsed: SimDuration, out: &mut Vec<Output<M>>) {
        out.extend(self.awaiting_fsync.drain(..).map(|(to, message)| Output::Send(to, message)));
        if elapsed > self.settings.heartbeat {
            // A member that is blocked on its disk does not tick, so its timers shift.
            self.election_due += elapsed;
            if let Some(leadership) = &mut self.leadership {
                leadership.quorum_check_due += elapsed;
            }
        }
    }

    fn flush(&mut self, out: &mut Vec<Output<M>>) {
        if !self.outbox.is_empty() {
            out.extend(self.outbox.drain(..).map(|(to, message)| Output::Send(to, message)));
        }
    }

    fn report_role_change(&mut self, out: &mut Vec<Output<M>>) {
        let current = (self.role, self.term, self.leader);
        if self.reported != current {
            self.reported = current;
            out.push(Output::RoleChanged);
        }
    }

    /// Applies the entries that are committed and persisted; returns whether there were any.
    fn apply(&mut self, now: SimTime, out: &mut Vec<Output<M>>) -> bool {
        let before = self.applied;
        while self.applied < self.commit.min(self.disk.stable_index) {
            let Some(entry) = self.log.get(self.applied + 1).cloned() else { break };
            self.applied = entry.index;
            match &entry.payload {
                Payload::Empty => {}
                Payload::Command(command) => out.push(Output::Applied(self.machine.apply(command))),
                Payload::Configuration { configuration, proposal } => {
                    self.apply_configuration(now, configuration.clone(), out);
                    out.push(Output::Configured(*proposal));
                }
            }
        }

        // Some applied entries stay, so that a slow follower does not need a snapshot.
        let compact_at =
            self.log.first_index() + self.settings.snapshot_count + self.settings.catch_up_entries;
        if self.applied + 1 >= compact_at {
            self.log.compact(self.applied - self.settings.catch_up_entries);
        }

        let readable = self.reads.take_ready(self.applied);
        if !readable.is_empty() {
            out.push(Output::Readable(readable));
        }
        self.applied > before
    }
}

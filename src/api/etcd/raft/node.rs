//! A Raft node without I/O: it takes inputs with the current time and produces [`Output`]s.

use std::collections::BTreeMap;
use std::collections::VecDeque;

use podlab_engine::{SimDuration, SimTime, Stream};

use super::configuration::Configuration;
use super::disk::{Disk, HardState};
use super::entry::{Index, Payload, Proposal, ProposalId, Term};
use super::leadership::LeaderState;
use super::log::Log;
use super::message::{Body, Message};
use super::read::Reads;
use super::settings::Settings;
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Follower,
    /// In the PreVote phase.
    PreCandidate,
    Candidate,
    Leader,
}

/// A message to send or an event for the caller.
#[derive(Clone, Debug)]
pub enum Output<M: StateMachine> {
    Send(MemberId, Message<M::Command, M>),
    /// A command was committed and applied.
    Applied(M::Outcome),
    /// A change of the membership took effect here.
    Configured(Option<ProposalId>),
    /// The reads with these sequence numbers may be served from the state machine.
    Readable(Vec<u64>),
    /// The machine was replaced by a snapshot of the leader.
    Restored,
    /// The role, term or leader changed.
    RoleChanged,
    /// The member does not belong to the group any more.
    Removed,
}

/// The message type for the state machine `M`.
pub type MessageOf<M> = Message<<M as StateMachine>::Command, M>;
pub(super) type BodyOf<M> = Body<<M as StateMachine>::Command, M>;

#[derive(Clone, Debug)]
pub struct Raft<M: StateMachine> {
    pub(super) id: MemberId,
    pub(super) settings: Settings,
    pub(super) random: Stream,
    pub(super) running: bool,

    pub(super) term: Term,
    pub(super) vote: Option<MemberId>,
    pub(super) log: Log<M::Command>,
    pub(super) disk: Disk,

    pub(super) machine: M,
    pub(super) configuration: Configuration,
    pub(super) commit: Index,
    pub(super) applied: Index,

    pub(super) role: Role,
    pub(super) leader: Option<MemberId>,
    pub(super) last_leader_contact: SimTime,
    pub(super) election_due: SimTime,
    pub(super) randomized_election_timeout: SimDuration,
    pub(super) votes: BTreeMap<MemberId, bool>,
    pub(super) leadership: Option<LeaderState>,

    pub(super) proposals: VecDeque<(u64, Proposal<M::Command>)>,
    pub(super) reads: Reads,
    /// Messages to send once the state that they depend on is persisted.
    pub(super) outbox: Vec<(MemberId, MessageOf<M>)>,
    /// Messages that depend on the write in progress.
    pub(super) awaiting_fsync: Vec<(MemberId, MessageOf<M>)>,
    pub(super) reported: (Role, Term, Option<MemberId>),
}

impl<M: StateMachine> Raft<M> {
    /// A member of a new group. All members of it are made with the same `configuration` and
    /// `machine`.
    pub(crate) fn bootstrap(
        id: MemberId,
        configuration: Configuration,
        machine: M,
        settings: Settings,
        random: Stream,
    ) -> Self {
        let mut raft = Self::joining(id, machine, settings, random);
        let payload =
            Payload::Configuration { configuration: configuration.clone(), proposal: None };
        raft.term = Term(1);
        raft.commit = raft.log.append(raft.term, payload);

        raft.applied = raft.commit;
        raft.configuration = configuration;
        raft.disk = Disk::new(settings.fsync, raft.commit, raft.hard_state());
        raft
    }

    /// A member that joins an existing group: it starts with an empty log and waits for the leader.
    pub(crate) fn joining(id: MemberId, machine: M, settings: Settings, random: Stream) -> Self {
        Self {
            id,
            settings,
            random,
            running: false,
            term: Term(0),
            vote: None,
            log: Log::starting_after(0, Term(0)),
            disk: Disk::new(settings.fsync, 0, HardState::default()),
            machine,
            configuration: Configuration::default(),
            commit: 0,
            applied: 0,
            role: Role::Follower,
            leader: None,
            last_leader_contact: SimTime::ZERO,
            election_due: SimTime::MAX,
            randomized_election_timeout: settings.election_timeout,
            votes: BTreeMap::new(),
            leadership: None,
            proposals: VecDeque::new(),
            reads: Reads::default(),
            outbox: Vec::new(),
            awaiting_fsync: Vec::new(),
            reported: (Role::Follower, Term(0), None),
        }
    }

    /// Starts the member. A group of one elects itself at once; others wait a little for a leader
    /// to be heard.
    pub fn start(&mut self, now: SimTime, out: &mut Vec<Output<M>>) {
        if self.running {
            return;
        }

        self.running = true;
        self.last_leader_contact = now;

        // The first election timeout is fast-forwarded by all but one heartbeat interval
        // (`InitialElectionTickAdvance`).
        let advanced = self.settings.election_timeout.saturating_sub(self.settings.heartbeat);
        self.election_due = now + self.random_timeout().saturating_sub(advanced);

        self.process_ready(now, out);
        if self.configuration.voters.len() == 1 && self.is_promotable() {
            self.campaign(now);
            self.process_ready(now, out);
        }
    }

    /// Simulates a power failure: unpersisted state is lost.
    pub(crate) fn crash(&mut self) {
        self.running = false;
        self.disk.crash();
        // Entries that had not reached the disk are gone.
        self.log.truncate(self.disk.stable_index + 1);
        self.term = self.disk.stable.term;
        self.vote = self.disk.stable.vote;
        // What has been applied was committed, even if the disk has an older commit index.
        self.commit = self.disk.stable.commit.min(self.log.last_index()).max(self.applied);

        self.role = Role::Follower;
        self.leader = None;
        self.leadership = None;
        self.votes.clear();
        self.proposals.clear();
        self.reads = Reads::default();
        self.outbox.clear();
        self.awaiting_fsync.clear();
        self.reported = (self.role, self.term, self.leader);
    }

    /// Appends a proposal or forwards it to the leader. It is queued while there is no leader.
    pub(crate) fn propose(
        &mut self,
        now: SimTime,
        number: u64,
        proposed: Proposal<M::Command>,
        out: &mut Vec<Output<M>>,
    ) {
        self.proposals.push_back((number, proposed));
        self.process_ready(now, out);
    }

    /// Drops a proposal that is still queued.
    pub(crate) fn withdraw(&mut self, number: u64) {
        self.proposals.retain(|(other, _)| *other != number);
    }

    /// Starts a linearizable read. It is dropped without a leader or on message loss, so the caller
    /// must retry.
    pub(crate) fn read_index(&mut self, now: SimTime, number: u64, out: &mut Vec<Output<M>>) {
        self.reads.enqueue(number);
        self.process_ready(now, out);
    }

    pub(crate) fn receive(
        &mut self,
        now: SimTime,
        from: MemberId,
        message: MessageOf<M>,
        out: &mut Vec<Output<M>>,
    ) {
        if !self.running {
            return;
        }

        if self.accepts_term(now, from, &message) {
            self.step(now, from, message, out);
        }
        self.process_ready(now, out);
    }

    /// Completes the disk write and fires the timers that are due.
    pub fn wake(&mut self, now: SimTime, out: &mut Vec<Output<M>>) {
        if !self.running {
            return;
        }

        if let Some(elapsed) = self.disk.finish_write(now) {
            self.after_write(elapsed, out);
        }
        // A member that waits for its disk does nothing else.
        if self.disk.busy_until().is_none() {
            self.fire_timers(now);
        }

        self.process_ready(now, out);
    }

    /// When to call [`Self::wake`] next, if nothing else happens before.
    #[must_use]
    pub(crate) fn next_wake(&self) -> Option<SimTime> {
        if !self.running {
            return None;
        }
        self.disk.busy_until().or_else(|| self.next_timer())
    }

    /// Discards the entries that have been applied.
    pub(crate) fn compact_log(&mut self) {
        self.log.compact(self.applied);
    }

    /// Sets the fsync latency, from the next write on.
    pub(crate) fn set_fsync(&mut self, fsync: SimDuration) {
        self.settings.fsync = fsync;
        self.disk.fsync = fsync;
    }

    pub(super) fn send(&mut self, to: MemberId, body: BodyOf<M>) {
        self.outbox.push((to, Message { term: self.term, body }));
    }

    pub(super) fn hard_state(&self) -> HardState {
        HardState { term: self.term, vote: self.vote, commit: self.commit }
    }
}

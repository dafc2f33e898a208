//! Leader election with PreVote, and role transitions.

use podlab_engine::{SimDuration, SimTime};

use super::entry::{EntryId, Payload, Term};
use super::leadership::LeaderState;
use super::message::{Body, CampaignReason, VoteKind};
use super::node::{MessageOf, Raft, Role};
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

impl<M: StateMachine> Raft<M> {
    /// Compares the term of a message with our own; false when the message is to be ignored.
    pub(super) fn accepts_term(
        &mut self,
        now: SimTime,
        from: MemberId,
        message: &MessageOf<M>,
    ) -> bool {
        if message.term > self.term {
            match &message.body {
                // A member that was cut off must not unseat a leader that still works.
                Body::Vote { reason: CampaignReason::Timeout, .. } if self.has_live_leader(now) => {
                    return false;
                }
                // These carry a term that nobody has entered yet.
                Body::Vote { vote_kind: VoteKind::PreVote, .. }
                | Body::VoteReply { vote_kind: VoteKind::PreVote, granted: true } => {}
                Body::Append { .. } | Body::Heartbeat { .. } | Body::Snapshot(_) => {
                    self.become_follower(now, message.term, Some(from));
                }
                _ => self.become_follower(now, message.term, None),
            }
        } else if message.term < self.term {
            match &message.body {
                // The reply carries our term, which makes the old leader step down.
                Body::Append { .. } | Body::Heartbeat { .. } | Body::Snapshot(_) => {
                    self.send(from, Body::StaleTerm)
                }
                Body::Vote { vote_kind: VoteKind::PreVote, .. } => {
                    self.send(
                        from,
                        Body::VoteReply { vote_kind: VoteKind::PreVote, granted: false },
                    );
                }
                _ => {}
            }
            return false;
        }

        true
    }

    /// Whether this member leads or has heard from a leader within the election timeout.
    fn has_live_leader(&self, now: SimTime) -> bool {
        self.role == Role::Leader
            || (self.leader.is_some()
                && now < self.last_leader_contact + self.settings.election_timeout)
    }

    pub(super) fn on_vote(
        &mut self,
        now: SimTime,
        from: MemberId,
        term: Term,
        vote_kind: VoteKind,
        last: EntryId,
    ) {
        let can_vote = match vote_kind {
            VoteKind::PreVote => term > self.term,
            VoteKind::Vote => {
                // One vote in a term, though the same candidate may ask again.
                self.vote == Some(from) || (self.vote.is_none() && self.leader.is_none())
            }
        };
        let granted = can_vote && self.log.is_no_newer_than(last);

        if granted && vote_kind == VoteKind::Vote {
            self.vote = Some(from);
            self.reset_election_timer(now);
        }

        // A granted pre-vote repeats the proposed term; with ours, the candidate would ignore it.
        let term = if granted { term } else { self.term };
        self.outbox
            .push((from, MessageOf::<M> { term, body: Body::VoteReply { vote_kind, granted } }));
    }

    pub(super) fn on_vote_reply(
        &mut self,
        now: SimTime,
        from: MemberId,
        term: Term,
        vote_kind: VoteKind,
        granted: bool,
    ) {
        let is_expected = match self.role {
            Role::PreCandidate => {
                vote_kind == VoteKind::PreVote && (!granted || term == self.term.next())
            }
            Role::Candidate => vote_kind == VoteKind::Vote,
            _ => false,
        };

        if is_expected {
            self.votes.insert(from, granted);
            self.count_votes(now);
        }
    }

    fn count_votes(&mut self, now: SimTime) {
        if self.configuration.has_quorum(|id| self.votes.get(&id) == Some(&true)) {
            match self.role {
                Role::PreCandidate => self.become_candidate(now, CampaignReason::Timeout),
                _ => self.become_leader(now),
            }
        } else if self.configuration.has_quorum(|id| self.votes.get(&id) == Some(&false)) {
            self.become_follower(now, self.term, None);
        }
    }

    /// Whether this member may campaign: it is a voter and has applied every committed membership
    /// change.
    pub(super) fn is_promotable(&self) -> bool {
        let mut unapplied =
            self.log.iter_from(self.applied + 1).take_while(|entry| entry.index <= self.commit);
        self.configuration.is_voter(self.id)
            && !unapplied.any(|entry| matches!(entry.payload, Payload::Configuration { .. }))
    }

    /// Starts the PreVote phase.
    pub(super) fn campaign(&mut self, now: SimTime) {
        self.role = Role::PreCandidate;
        self.leader = None;
        self.reset_election_timer(now);
        self.request_votes(now, VoteKind::PreVote, CampaignReason::Timeout);
    }

    fn become_candidate(&mut self, now: SimTime, reason: CampaignReason) {
        self.role = Role::Candidate;
        self.leader = None;
        self.vote = Some(self.id);
        self.term = self.term.next();
        self.reset_election_timer(now);
        self.request_votes(now, VoteKind::Vote, reason);
    }

    fn request_votes(&mut self, now: SimTime, vote_kind: VoteKind, reason: CampaignReason) {
        // A candidate votes for itself, which in a group of one is already the quorum.
        self.votes = [(self.id, true)].into();
        let term = if vote_kind == VoteKind::PreVote { self.term.next() } else { self.term };

        let last_index = self.log.last_index();
        let last_term = self.log.last_term();
        for to in self.configuration.voters.iter().copied().filter(|id| *id != self.id) {
            let body = Body::Vote { vote_kind, last_index, last_term, reason };
            self.outbox.push((to, MessageOf::<M> { term, body }));
        }

        self.count_votes(now);
    }

    fn become_leader(&mut self, now: SimTime) {
        self.role = Role::Leader;
        self.leader = Some(self.id);
        let others = self.configuration.members().filter(|id| *id != self.id);
        let heartbeat_due = now + self.settings.heartbeat;
        let quorum_check_due = now + self.settings.election_timeout;
        self.leadership =
            Some(LeaderState::new(others, self.log.last_index(), heartbeat_due, quorum_check_due));

        // Entries of earlier terms can be committed only behind one of this term.
        self.log.append(self.term, Payload::Empty);
    }

    pub(super) fn become_follower(&mut self, now: SimTime, term: Term, leader: Option<MemberId>) {
        if term > self.term {
            self.term = term;
            self.vote = None;
        }
        self.role = Role::Follower;
        self.leader = leader;
        self.leadership = None;
        self.votes.clear();
        self.reads.lose_leadership();
        self.reset_election_timer(now);
    }

    /// Records a message from the current term's leader and postpones the election.
    pub(super) fn follow(&mut self, now: SimTime, leader: MemberId) {
        if self.role != Role::Follower || self.leader != Some(leader) {
            self.become_follower(now, self.term, Some(leader));
        }
        self.last_leader_contact = now;
        self.election_due = now + self.randomized_election_timeout;
    }

    /// Leadership transfer: campaigns at once, without PreVote.
    pub(super) fn on_timeout_now(&mut self, now: SimTime) {
        if self.role == Role::Follower && self.is_promotable() {
            self.become_candidate(now, CampaignReason::Transfer);
        }
    }

    pub(super) fn reset_election_timer(&mut self, now: SimTime) {
        self.randomized_election_timeout = self.random_timeout();
        self.election_due = now + self.randomized_election_timeout;
    }

    /// Between one and two election timeouts, so that members seldom campaign at the same time.
    pub(super) fn random_timeout(&mut self) -> SimDuration {
        let timeout = self.settings.election_timeout;
        self.random.between(timeout, (timeout * 2).saturating_sub(SimDuration::from_micros(1)))
    }
}

//! Raft messages.

use std::sync::Arc;

use super::configuration::Configuration;
use super::entry::{Entry, Index, Proposal, Term};

#[derive(Clone, Debug)]
pub struct Message<C, S> {
    /// The term of the sender; for a pre-vote the term that it would campaign in.
    pub term: Term,
    pub body: Body<C, S>,
}

#[derive(Clone, Debug)]
pub enum Body<C, S> {
    /// A candidate asks for a vote.
    Vote {
        vote_kind: VoteKind,
        /// The last index of the candidate's log.
        last_index: Index,
        /// The term of that entry.
        last_term: Term,
        reason: CampaignReason,
    },
    VoteReply {
        vote_kind: VoteKind,
        granted: bool,
    },
    /// AppendEntries. Without entries it only carries the commit index.
    Append {
        /// The index of the entry before the first one sent.
        previous_index: Index,
        /// The term of that entry.
        previous_term: Term,
        entries: Vec<Arc<Entry<C>>>,
        /// The leader's commit index.
        commit: Index,
    },
    /// The follower has persisted the leader's log up to this index.
    Appended(Index),
    /// The follower does not have the entry before the first one sent.
    Rejected {
        /// The `previous_index` of the rejected `Append`.
        previous_index: Index,
        /// Where the logs may agree.
        hint_index: Index,
        /// The term of the follower's entry there.
        hint_term: Term,
    },
    /// Reply to a leader of an older term, which makes it step down.
    StaleTerm,
    Heartbeat {
        /// The commit index, capped at this follower's match index.
        commit: Index,
        /// The latest ReadIndex round, for the follower to confirm.
        round: u64,
    },
    HeartbeatReply {
        /// The round that was confirmed.
        round: u64,
    },
    /// For a follower that needs entries that were compacted.
    Snapshot(Arc<Snapshot<S>>),
    /// Proposals forwarded to the leader, with their sequence numbers.
    Propose(Vec<(u64, Proposal<C>)>),
    /// Requests the read index for the reads with these sequence numbers.
    ReadIndex(Vec<u64>),
    ReadIndexReply {
        numbers: Vec<u64>,
        /// The index to apply before serving the reads.
        index: Index,
    },
    /// Tells the target of a leadership transfer to campaign at once.
    TimeoutNow,
}

/// A pre-vote tests whether an election could be won, without increasing any term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteKind {
    PreVote,
    Vote,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CampaignReason {
    /// The election timeout elapsed. Members that have a live leader ignore the request.
    Timeout,
    /// Leadership transfer.
    Transfer,
}

/// The state of the machine after an entry.
#[derive(Clone, Debug)]
pub struct Snapshot<S> {
    /// The last entry that is in it.
    pub index: Index,
    /// The term of that entry.
    pub term: Term,
    /// The members after that entry.
    pub configuration: Configuration,
    pub state: S,
}

impl<C, S> Message<C, S> {
    /// The kind of message, by etcd's name for it.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match &self.body {
            Body::Vote { vote_kind: VoteKind::PreVote, .. } => "MsgPreVote",
            Body::Vote { vote_kind: VoteKind::Vote, .. } => "MsgVote",
            Body::VoteReply { vote_kind: VoteKind::PreVote, .. } => "MsgPreVoteResp",
            Body::VoteReply { vote_kind: VoteKind::Vote, .. } => "MsgVoteResp",
            Body::Append { .. } => "MsgApp",
            Body::Appended(_) | Body::Rejected { .. } | Body::StaleTerm => "MsgAppResp",
            Body::Heartbeat { .. } => "MsgHeartbeat",
            Body::HeartbeatReply { .. } => "MsgHeartbeatResp",
            Body::Snapshot(_) => "MsgSnap",
            Body::Propose(_) => "MsgProp",
            Body::ReadIndex(_) => "MsgReadIndex",
            Body::ReadIndexReply { .. } => "MsgReadIndexResp",
            Body::TimeoutNow => "MsgTimeoutNow",
        }
    }
}

//! Raft log entries, terms and proposals.

use std::fmt;

use super::configuration::Configuration;
use crate::member_id::MemberId;

/// A Raft term, which has at most one leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term(pub u64);

impl Term {
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A log index, starting at 1.
pub type Index = u64;

/// Identifies an entry in every log that has it. Of two last entries, the greater one belongs to
/// the log that is more up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryId {
    pub(super) term: Term,
    pub(super) index: Index,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry<C> {
    /// The term of the leader that wrote it.
    pub term: Term,
    pub index: Index,
    pub payload: Payload<C>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Payload<C> {
    /// The no-op entry of a new leader, which can commit older entries only by committing one of
    /// its own term.
    Empty,
    /// A command for the state machine.
    Command(C),
    /// A new membership.
    Configuration {
        configuration: Configuration,
        /// `None` for the initial configuration.
        proposal: Option<ProposalId>,
    },
}

/// Identifies a proposal across the group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ProposalId {
    /// The member that received it from a client.
    pub origin: MemberId,
    /// The origin's sequence number, never reused.
    pub number: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proposal<C> {
    /// A command for the state machine.
    Command(C),
    /// A change of the membership.
    Change(super::configuration::Change),
}

//! Status and accessors of a Raft node.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimTime;

use super::configuration::Configuration;
use super::entry::{Entry, Index, Term};
use super::node::{Raft, Role};
use super::progress::Progress;
use super::settings::Settings;
use super::state_machine::StateMachine;
use crate::member_id::MemberId;

/// A snapshot of a node's state, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    pub id: MemberId,
    pub running: bool,
    pub role: Role,
    pub term: Term,
    pub leader: Option<MemberId>,
    /// The candidate voted for in this term.
    pub vote: Option<MemberId>,
    /// Votes received in the current campaign.
    pub votes: BTreeMap<MemberId, bool>,
    /// The first index that has not been compacted.
    pub first_index: Index,
    pub last_index: Index,
    /// The last persisted index.
    pub stable_index: Index,
    /// The commit index: `RAFT INDEX`.
    pub commit: Index,
    /// The applied index: `RAFT APPLIED INDEX`.
    pub applied: Index,
    pub configuration: Configuration,
    /// Empty unless this member leads.
    pub progress: BTreeMap<MemberId, Progress>,
    /// When the election timeout elapses.
    pub election_due: Option<SimTime>,
}

impl<M: StateMachine> Raft<M> {
    #[must_use]
    pub fn status(&self) -> Status {
        let campaigns =
            self.running && self.leadership.is_none() && self.configuration.is_voter(self.id);
        Status {
            id: self.id,
            running: self.running,
            role: self.role,
            term: self.term,
            leader: self.leader,
            vote: self.vote,
            votes: self.votes.clone(),
            first_index: self.log.first_index(),
            last_index: self.log.last_index(),
            stable_index: self.disk.stable_index,
            commit: self.commit,
            applied: self.applied,
            configuration: self.configuration.clone(),
            progress: self
                .leadership
                .as_ref()
                .map(|leadership| leadership.progress.clone())
                .unwrap_or_default(),
            election_due: campaigns.then_some(self.election_due),
        }
    }

    /// The last `count` entries of the log, oldest first.
    #[must_use]
    pub fn tail(&self, count: usize) -> Vec<Arc<Entry<M::Command>>> {
        self.log.entries_from((self.log.last_index() + 1).saturating_sub(count as Index))
    }

    #[must_use]
    pub(crate) fn id(&self) -> MemberId {
        self.id
    }

    #[must_use]
    pub(crate) fn is_running(&self) -> bool {
        self.running
    }

    #[must_use]
    pub(crate) fn role(&self) -> Role {
        self.role
    }

    #[must_use]
    pub fn term(&self) -> Term {
        self.term
    }

    #[must_use]
    pub(crate) fn leader(&self) -> Option<MemberId> {
        self.leader
    }

    /// The commit index.
    #[must_use]
    pub fn commit(&self) -> Index {
        self.commit
    }

    /// The applied index.
    #[must_use]
    pub fn applied(&self) -> Index {
        self.applied
    }

    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// `None` unless this member leads.
    #[must_use]
    pub fn progress(&self, id: MemberId) -> Option<&Progress> {
        self.leadership.as_ref()?.progress.get(&id)
    }

    #[must_use]
    pub(crate) fn machine(&self) -> &M {
        &self.machine
    }

    /// Only for changing local state that is not replicated.
    pub(crate) fn machine_mut(&mut self) -> &mut M {
        &mut self.machine
    }
}

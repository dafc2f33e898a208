//! The Raft configuration (voters and learners) and quorum calculation.

use std::collections::BTreeSet;

use podlab_engine::Sort;

use super::entry::Index;
use crate::member_id::MemberId;

/// The members of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Configuration {
    pub voters: BTreeSet<MemberId>,
    /// Members that receive the log but do not vote yet.
    pub learners: BTreeSet<MemberId>,
}

/// One step from one configuration to the next. Any two configurations that are one step apart have
/// overlapping quorums.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    AddVoter(MemberId),
    AddLearner(MemberId),
    /// Makes a learner a voter.
    Promote(MemberId),
    Remove(MemberId),
}

impl Configuration {
    #[must_use]
    pub(crate) fn from_voters(voters: impl IntoIterator<Item = MemberId>) -> Self {
        let mut configuration = Self::default();
        configuration.voters.extend(voters);
        configuration
    }

    /// The size of a majority of the voters.
    #[must_use]
    pub fn quorum(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// Whether a majority of the voters satisfies `is_counted`.
    pub fn has_quorum(&self, is_counted: impl Fn(MemberId) -> bool) -> bool {
        self.voters.iter().filter(|id| is_counted(**id)).count() >= self.quorum()
    }

    #[must_use]
    pub fn is_voter(&self, id: MemberId) -> bool {
        self.voters.contains(&id)
    }

    #[must_use]
    pub fn contains(&self, id: MemberId) -> bool {
        self.voters.contains(&id) || self.learners.contains(&id)
    }

    /// Voters, then learners.
    pub fn members(&self) -> impl Iterator<Item = MemberId> {
        self.voters.iter().chain(&self.learners).copied()
    }

    #[must_use]
    pub fn with_change(&self, change: Change) -> Self {
        let mut next = self.clone();
        match change {
            Change::AddVoter(id) | Change::Promote(id) => {
                next.learners.remove(&id);
                next.voters.insert(id);
            }
            Change::AddLearner(id) => {
                if !next.voters.contains(&id) {
                    next.learners.insert(id);
                }
            }
            Change::Remove(id) => {
                next.voters.remove(&id);
                next.learners.remove(&id);
            }
        }
        next
    }

    /// The highest index that a quorum has reached, given each voter's index.
    pub(super) fn quorum_index(&self, reached: impl Fn(MemberId) -> Index) -> Index {
        let mut numbers: Vec<Index> = self.voters.iter().map(|id| reached(*id)).collect();
        numbers.stable_sort_by(|a, b| b.cmp(a));
        numbers.get(self.quorum() - 1).copied().unwrap_or(0)
    }
}

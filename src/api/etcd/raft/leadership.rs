//! The volatile state of a Raft leader.

use std::collections::BTreeMap;

use podlab_engine::{SimTime, SortedMap};

use super::dedup::SeenProposals;
use super::entry::Index;
use super::progress::Progress;
use crate::member_id::MemberId;

/// Created anew for each term.
#[derive(Clone, Debug)]
pub(super) struct LeaderState {
    /// Replication progress of the other members.
    pub(super) progress: BTreeMap<MemberId, Progress>,
    pub(super) heartbeat_due: SimTime,
    pub(super) quorum_check_due: SimTime,
    /// No membership change is accepted until this index is applied.
    pub(super) configuration_pending: Index,
    /// The target of a leadership transfer.
    pub(super) transferee: Option<MemberId>,
    /// Deduplicates forwarded proposals.
    pub(super) seen: SortedMap<MemberId, SeenProposals>,
    /// The latest ReadIndex round.
    pub(super) read_round: u64,
}

impl LeaderState {
    pub(super) fn new(
        others: impl Iterator<Item = MemberId>,
        last_index: Index,
        heartbeat_due: SimTime,
        quorum_check_due: SimTime,
    ) -> Self {
        let mut progress = BTreeMap::new();
        progress.extend(others.map(|id| (id, Progress::probing(last_index + 1))));

        Self {
            progress,
            heartbeat_due,
            quorum_check_due,
            configuration_pending: last_index,
            transferee: None,
            seen: SortedMap::new(),
            read_round: 0,
        }
    }
}

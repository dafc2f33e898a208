//! Chooses among etcd's three timeout errors. Models `parseProposeCtxErr` of
//! `server/etcdserver/errors.go`.

use podlab_engine::SimTime;

use super::Member;
use crate::error::EtcdError;
use crate::store::Value;

impl<V: Value> Member<V> {
    /// The error for a timed-out request that was made at `start`.
    pub(super) fn timeout_error(&self, now: SimTime, start: SimTime) -> EtcdError {
        // The old leader was lost at most two election timeouts before the new one was elected.
        let lost_after =
            self.leader_elected.saturating_sub(self.raft.settings().election_timeout * 2);
        if start > lost_after && start < self.leader_elected {
            return EtcdError::TimeoutLeaderFailure;
        }

        let stayed_connected = |id| self.peers.is_connected_since(now, start, id);
        let connected = match self.raft.leader() {
            // Without a leader there is no connection to blame.
            None => true,
            Some(leader) if leader == self.id() => {
                self.raft.configuration().has_quorum(|id| id == self.id() || stayed_connected(id))
            }
            Some(leader) => stayed_connected(leader),
        };
        if connected { EtcdError::Timeout } else { EtcdError::TimeoutConnectionLost }
    }
}

//! Lease grant, keep-alive and revoke, and expiry on the leader.

use podlab_engine::{SimDuration, SimTime};

use super::Member;
use crate::command::Action;
use crate::effect::{Effect, RequestId};
use crate::raft::Role;
use crate::store::{LeaseId, Value};

impl<V: Value> Member<V> {
    /// Grants a lease that lives for `ttl` after each renewal, but for no less than two seconds.
    pub fn lease_grant(
        &mut self,
        now: SimTime,
        request: RequestId,
        (id, ttl): (LeaseId, SimDuration),
        out: &mut Vec<Effect<V>>,
    ) {
        // `minLeaseTTL`: three halves of the election timeout, in whole seconds.
        let min_ttl = SimDuration::from_secs(
            (self.raft.settings().election_timeout * 3 / 2).as_micros().div_ceil(1_000_000),
        );
        self.propose_for_client(now, request, Action::Grant(id, ttl.max(min_ttl)), out);
    }

    /// Proposes the revocation of each expired lease.
    pub(super) fn revoke_expired(&mut self, now: SimTime) {
        while let Some(id) = self.lessor.next_expired(now) {
            self.propose_internal(now, Action::Revoke(id));
        }
    }

    /// On the leader, restarts every lease at its full TTL; elsewhere, clears the timers.
    pub(super) fn reset_lease_timers(&mut self, now: SimTime) {
        self.lessor.clear();
        if self.raft.role() == Role::Leader {
            for (id, lease) in self.raft.machine().leases() {
                self.lessor.set(id, now + lease.ttl);
            }
        }
    }
}

//! Lease grant, keep-alive and revoke, and expiry on the leader.

use podlab_engine::{SimDuration, SimTime};

use super::Member;
use super::message::Message;
use super::request::Kind;
use crate::command::Action;
use crate::effect::{AdminResponse, Effect, RequestId};
use crate::error::EtcdError;
use crate::member_id::MemberId;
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

    /// Ends a lease and deletes the keys tied to it.
    pub fn lease_revoke(
        &mut self,
        now: SimTime,
        request: RequestId,
        id: LeaseId,
        out: &mut Vec<Effect<V>>,
    ) {
        self.propose_for_client(now, request, Action::Revoke(id), out);
    }

    /// Resets a lease to its full TTL. Followers forward the request to the leader.
    pub fn lease_keep_alive(
        &mut self,
        now: SimTime,
        request: RequestId,
        id: LeaseId,
        out: &mut Vec<Effect<V>>,
    ) {
        if self.reject_if_stopped(request, out) {
            return;
        }

        let number = self.requests.add(now, request, Kind::Renew(id));
        self.forward_renewal(now, number, id, out);
    }

    /// Resends pending renewals, which a new leader may not have received.
    pub(super) fn forward_pending_renewals(&mut self, now: SimTime, out: &mut Vec<Effect<V>>) {
        let waiting: Vec<_> = self.requests.iter().collect();
        for (number, kind) in waiting {
            if let Kind::Renew(id) = kind {
                self.forward_renewal(now, number, id, out);
            }
        }
    }

    fn forward_renewal(
        &mut self,
        now: SimTime,
        number: u64,
        lease: LeaseId,
        out: &mut Vec<Effect<V>>,
    ) {
        match self.raft.leader() {
            Some(leader) if leader == self.id() => {
                let result = self.renew(now, lease);
                self.on_renewed(number, result, out);
            }
            Some(to) => out.push(Effect::Send { to, message: Message::Renew { number, lease } }),
            None => {}
        }
    }

    pub(super) fn on_renew(
        &mut self,
        now: SimTime,
        to: MemberId,
        number: u64,
        id: LeaseId,
        out: &mut Vec<Effect<V>>,
    ) {
        if self.raft.role() == Role::Leader {
            let result = self.renew(now, id);
            out.push(Effect::Send { to, message: Message::Renewed { number, result } });
        }
    }

    pub(super) fn on_renewed(
        &mut self,
        number: u64,
        result: Result<SimDuration, EtcdError>,
        out: &mut Vec<Effect<V>>,
    ) {
        let Some(pending) = self.requests.take(number) else { return };
        if let Kind::Renew(id) = pending.kind {
            let result = result.map(|ttl| AdminResponse::Lease(id, ttl));
            out.push(Effect::AdminDone { request: pending.request, result });
        }
    }

    fn renew(&mut self, now: SimTime, id: LeaseId) -> Result<SimDuration, EtcdError> {
        let ttl = self.store().lease(id).ok_or(EtcdError::LeaseNotFound)?.ttl;
        self.lessor.set(id, now + ttl);
        Ok(ttl)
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

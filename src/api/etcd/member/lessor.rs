//! Lease expiry times. Only the leader tracks them; a new leader resets every lease to its full
//! TTL.

use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};

use crate::store::LeaseId;

/// How long the leader waits for a revocation to be committed before it tries again.
/// Source: `server/lease/lessor.go`, `expiredLeaseRetryInterval`.
const REVOKE_RETRY: SimDuration = SimDuration::from_secs(3);

/// Empty on followers.
#[derive(Clone, Debug, Default)]
pub(super) struct Lessor {
    expiries: SortedMap<LeaseId, SimTime>,
    by_expiry: SortedSet<(SimTime, LeaseId)>,
}

impl Lessor {
    pub(super) fn set(&mut self, id: LeaseId, expiry: SimTime) {
        self.remove(id);
        self.expiries.insert(id, expiry);
        self.by_expiry.insert((expiry, id));
    }

    pub(super) fn remove(&mut self, id: LeaseId) {
        if let Some(expiry) = self.expiries.remove(&id) {
            self.by_expiry.remove(&(expiry, id));
        }
    }

    pub(super) fn clear(&mut self) {
        *self = Self::default();
    }

    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.by_expiry.first().map(|(expiry, _)| *expiry)
    }

    /// The next lease that has expired by `now`. It is returned again after `REVOKE_RETRY` unless
    /// it is removed.
    pub(super) fn next_expired(&mut self, now: SimTime) -> Option<LeaseId> {
        let (_, id) = *self.by_expiry.first().filter(|(expiry, _)| *expiry <= now)?;
        self.set(id, now + REVOKE_RETRY);
        Some(id)
    }
}

//! Leases: a time to live that keys can be tied to. The store knows which keys a lease holds; when
//! it runs out is known to the leader alone, which then revokes it through the log. The API server
//! ties Events to leases of one hour.

use std::fmt;
use std::sync::Arc;

use podlab_engine::{FastSet, SimDuration, SortedMap};

use super::key_value::Key;

/// Displayed in hexadecimal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaseId(pub u64);

impl fmt::Display for LeaseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A lease and the keys that are deleted with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    /// Counted from the grant or the last renewal.
    pub ttl: SimDuration,
    pub keys: FastSet<Key>,
}

/// All leases of a store; clones of the store share them.
#[derive(Clone, Debug, Default)]
pub(super) struct Leases(SortedMap<LeaseId, Arc<Lease>>);

impl Leases {
    /// Returns false if the ID is in use.
    pub(super) fn grant(&mut self, id: LeaseId, ttl: SimDuration) -> bool {
        if self.0.contains_key(&id) {
            return false;
        }
        self.0.insert(id, Arc::new(Lease { ttl, keys: FastSet::default() })).is_none()
    }

    pub(super) fn revoke(&mut self, id: LeaseId) -> Option<Arc<Lease>> {
        self.0.remove(&id)
    }

    pub(super) fn get(&self, id: LeaseId) -> Option<&Lease> {
        self.0.get(&id).map(|lease| &**lease)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (LeaseId, &Lease)> {
        self.0.iter().map(|(id, lease)| (*id, &**lease))
    }

    /// Ties `key` to the lease `to`, and no longer to `from`.
    pub(super) fn move_key(&mut self, key: &Key, from: Option<LeaseId>, to: Option<LeaseId>) {
        if from == to {
            return;
        }
        if let Some(lease) = from.and_then(|id| self.0.get_mut(&id)) {
            Arc::make_mut(lease).keys.swap_remove(key);
        }
        if let Some(lease) = to.and_then(|id| self.0.get_mut(&id)) {
            Arc::make_mut(lease).keys.insert(key.clone());
        }
    }
}

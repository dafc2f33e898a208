//! The multi-version store: every change makes a new revision, and old revisions can be read until
//! they are compacted.

use std::sync::Arc;

use podlab_engine::SortedSet;
use podlab_engine::fnv;

use super::alarm::{Alarm, AlarmKind};
use super::backend::Backend;
use super::history::{Event, History};
use super::key_range::KeyRange;
use super::key_value::{KeyValue, Revision, Value};
use super::keyspace::Keyspace;
use super::lease::{Lease, LeaseId, Leases};
use super::txn::RangeResponse;
use crate::error::EtcdError;

/// The state of one etcd database. A clone is a snapshot and costs next to nothing.
#[derive(Clone, Debug)]
pub struct Store<V> {
    pub(super) keys: Keyspace<V>,
    pub(super) history: History<V>,
    pub(super) revision: Revision,
    pub(super) compacted: Revision,
    pub(super) leases: Leases,
    pub(super) alarms: SortedSet<Alarm>,
    pub(super) backend: Backend,
}

impl<V: Value> Store<V> {
    /// An empty store, at revision 1 as a new etcd is.
    #[must_use]
    pub fn new() -> Self {
        Self {
            keys: Keyspace::new(),
            history: History::new(),
            revision: Revision(1),
            compacted: Revision::NONE,
            leases: Leases::default(),
            alarms: SortedSet::new(),
            backend: Backend::new(),
        }
    }

    /// The store that `etcdutl snapshot restore` makes of a snapshot. `bump` is
    /// `--bump-revision --mark-compacted`: the revision jumps ahead by that much and everything
    /// before is compacted, so that every watcher has to start again.
    #[must_use]
    pub fn restored(snapshot: &Self, bump: Option<u64>) -> Self {
        let mut store = snapshot.clone();
        store.alarms.clear();
        if let Some(bump) = bump {
            store.revision = Revision(store.revision.0 + bump);
            store.free_superseded(store.revision);
        }
        store
    }

    /// The revision of the last change.
    #[must_use]
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// The revision up to which history was compacted away; it can itself still be read.
    #[must_use]
    pub fn compacted(&self) -> Revision {
        self.compacted
    }

    #[must_use]
    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Arc<KeyValue<V>>> {
        self.keys.get(key)
    }

    /// The number of keys in `range`, without reading each.
    #[must_use]
    pub fn count(&self, range: &KeyRange) -> usize {
        self.keys.count(range)
    }

    /// The keys of `range` now, in order.
    pub fn iter<'a>(&'a self, range: &'a KeyRange) -> impl Iterator<Item = &'a Arc<KeyValue<V>>> {
        self.keys.range(range)
    }

    /// Reads `range`, now or as it was at a revision.
    ///
    /// # Errors
    /// [`EtcdError::Compacted`] or [`EtcdError::FutureRevision`] when there is no such revision.
    pub fn range(
        &self,
        range: &KeyRange,
        limit: Option<usize>,
        at: Option<Revision>,
    ) -> Result<RangeResponse<V>, EtcdError> {
        match at {
            Some(at) if at > self.revision => Err(EtcdError::FutureRevision),
            Some(at) if at < self.compacted => Err(EtcdError::Compacted),
            Some(at) if at < self.revision => Ok(self.range_at(range, limit, at)),
            _ => Ok(self.range_latest(range, limit)),
        }
    }

    /// The events of `range` from revision `from` on, oldest first: what a watch that starts there
    /// is sent at once.
    ///
    /// # Errors
    /// [`EtcdError::Compacted`] when some of them are gone; the watcher has to list again.
    pub fn events<'a>(
        &'a self,
        range: &'a KeyRange,
        from: Revision,
    ) -> Result<impl DoubleEndedIterator<Item = &'a Event<V>>, EtcdError> {
        if from < self.compacted {
            return Err(EtcdError::Compacted);
        }

        // A key that was last written before `from` has no events, so the search is skipped.
        let is_unchanged = match range {
            KeyRange::Key(key) => self.get(key).is_some_and(|entry| entry.mod_revision < from),
            KeyRange::Prefix { .. } => false,
        };
        let from = if is_unchanged { self.revision.next() } else { from };
        Ok(self.history.range_since(range, from))
    }

    /// The size of the database.
    #[must_use]
    pub fn backend(&self) -> &Backend {
        &self.backend
    }

    /// The active alarms.
    pub fn alarms(&self) -> impl Iterator<Item = Alarm> {
        self.alarms.iter().copied()
    }

    #[must_use]
    pub fn lease(&self, id: LeaseId) -> Option<&Lease> {
        self.leases.get(id)
    }

    /// Ordered by ID.
    pub fn leases(&self) -> impl Iterator<Item = (LeaseId, &Lease)> {
        self.leases.iter()
    }

    /// Sets the size at which the NOSPACE alarm goes off (`--quota-backend-bytes`).
    pub(crate) fn set_quota(&mut self, bytes: u64) {
        self.backend.set_quota(bytes);
    }

    /// Rewrites the file of the database without its free pages; returns how many bytes that gave
    /// back.
    pub(crate) fn defragment(&mut self) -> u64 {
        self.backend.defragment()
    }

    /// Whether the NOSPACE alarm is on, so that only reads and deletes are accepted.
    #[must_use]
    pub fn is_read_only(&self) -> bool {
        self.alarms.iter().any(|alarm| alarm.kind == AlarmKind::NoSpace)
    }

    /// A digest of keys and revisions, by which two snapshots can be told apart.
    #[must_use]
    pub fn digest(&self) -> u32 {
        let mut hash = fnv::mix_64a(fnv::BASIS_64, self.revision.0);
        for entry in self.keys.range(&KeyRange::prefix("")) {
            hash = fnv::extend_64a(hash, entry.key.as_bytes());
            for number in [entry.create_revision.0, entry.mod_revision.0, entry.version] {
                hash = fnv::mix_64a(hash, number);
            }
        }
        (hash ^ (hash >> 32)) as u32
    }

    pub(super) fn range_latest(&self, range: &KeyRange, limit: Option<usize>) -> RangeResponse<V> {
        let kvs: Vec<_> =
            self.keys.range(range).take(limit.unwrap_or(usize::MAX)).cloned().collect();
        // Only a full page can have left keys out.
        let count = if limit.is_some_and(|limit| kvs.len() == limit) {
            self.keys.count(range)
        } else {
            kvs.len()
        };
        RangeResponse { kvs, count, revision: self.revision }
    }

    /// The present keys with every later change undone.
    fn range_at(&self, range: &KeyRange, limit: Option<usize>, at: Revision) -> RangeResponse<V> {
        let past_values = self.history.values_at(range, at);
        let count_then = past_values.values().flatten().count();
        let count_now = past_values.keys().filter(|key| self.keys.get(key).is_some()).count();

        // Both sequences are in key order and share no key, so they are merged.
        let mut current =
            self.keys.range(range).filter(|entry| !past_values.contains_key(&entry.key)).peekable();
        let mut past = past_values.values().flatten().peekable();
        let merged = std::iter::from_fn(|| match (current.peek(), past.peek()) {
            (Some(unchanged), Some(changed)) if unchanged.key < changed.key => current.next(),
            (Some(_), None) => current.next(),
            _ => past.next(),
        });
        let kvs = merged.take(limit.unwrap_or(usize::MAX)).cloned().collect();
        RangeResponse {
            kvs,
            count: self.keys.count(range) + count_then - count_now,
            revision: self.revision,
        }
    }
}

impl<V: Value> Default for Store<V> {
    fn default() -> Self {
        Self::new()
    }
}

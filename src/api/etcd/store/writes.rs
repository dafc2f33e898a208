//! Writing to the store: transactions, leases, compaction, alarms. Every change makes an event, and
//! all changes of one transaction make one revision.

use std::sync::Arc;

use podlab_engine::{SimDuration, Sort};

use super::alarm::Alarm;
use super::history::Event;
use super::key_value::{Key, KeyValue, Revision, Value};
use super::keyspace::Position;
use super::lease::LeaseId;
use super::multi_version::Store;
use super::txn::{Compare, Condition, Op, OpResponse, Txn, TxnResponse};
use crate::error::EtcdError;

impl<V: Value> Store<V> {
    /// Executes a transaction and appends its changes to `events`.
    ///
    /// # Errors
    /// A transaction that fails changes nothing.
    pub fn txn(
        &mut self,
        txn: &Txn<V>,
        events: &mut Vec<Event<V>>,
    ) -> Result<TxnResponse<V>, EtcdError> {
        // Deletions are still allowed, since they are how space is freed.
        if self.is_read_only() && txn.has_put() {
            return Err(EtcdError::NoSpace);
        }
        if txn.has_duplicate_key() {
            return Err(EtcdError::DuplicateKey);
        }

        // Most transactions put the key that they compare, which is then searched once.
        let mut compared = None;
        let succeeded = txn.compare.iter().all(|compare| {
            let (_, position) = compared.insert((&compare.key, self.keys.locate(&compare.key)));
            holds(compare, self.keys.at(*position).map(Arc::as_ref))
        });

        let ops = if succeeded { &txn.success } else { &txn.failure };
        // This is checked before any operation runs, because nothing can be rolled back.
        if ops.iter().any(|op| self.has_unknown_lease(op)) {
            return Err(EtcdError::LeaseNotFound);
        }

        let first = events.len();
        // Only the first operation gets the position: any change may move the keys.
        let responses = ops.iter().map(|op| self.execute(op, compared.take(), events)).collect();
        self.commit_revision(&events[first..]);
        Ok(TxnResponse { revision: self.revision, succeeded, responses })
    }

    /// Discards the history before `revision`.
    ///
    /// # Errors
    /// [`EtcdError::Compacted`] or [`EtcdError::FutureRevision`] when that cannot be done.
    pub fn compact(&mut self, revision: Revision) -> Result<(), EtcdError> {
        if revision <= self.compacted {
            return Err(EtcdError::Compacted);
        }
        if revision > self.revision {
            return Err(EtcdError::FutureRevision);
        }

        self.free_superseded(revision);
        Ok(())
    }

    /// Adds a lease.
    ///
    /// # Errors
    /// [`EtcdError::LeaseExists`], or [`EtcdError::NoSpace`] while that alarm is on.
    pub fn grant(&mut self, id: LeaseId, ttl: SimDuration) -> Result<(), EtcdError> {
        if self.is_read_only() {
            return Err(EtcdError::NoSpace);
        }
        if self.leases.grant(id, ttl) { Ok(()) } else { Err(EtcdError::LeaseExists) }
    }

    /// Ends a lease and deletes its keys, all in one revision; adds what changed to `events`.
    ///
    /// # Errors
    /// [`EtcdError::LeaseNotFound`].
    pub(crate) fn revoke(
        &mut self,
        id: LeaseId,
        events: &mut Vec<Event<V>>,
    ) -> Result<(), EtcdError> {
        let lease = self.leases.revoke(id).ok_or(EtcdError::LeaseNotFound)?;

        let first = events.len();
        let mut keys: Vec<_> = lease.keys.iter().collect();
        // The set's order depends on earlier removals; the events must not.
        keys.stable_sort();
        for key in keys {
            self.delete(key, events);
        }
        self.commit_revision(&events[first..]);
        Ok(())
    }

    pub(crate) fn raise_alarm(&mut self, alarm: Alarm) {
        self.alarms.insert(alarm);
    }

    /// Disarms every alarm, as `etcdctl alarm disarm` does.
    pub(crate) fn disarm_alarms(&mut self) {
        self.alarms.clear();
    }

    fn has_unknown_lease(&self, op: &Op<V>) -> bool {
        matches!(op, Op::Put { lease: Some(id), .. } if self.leases.get(*id).is_none())
    }

    /// `known` is a key whose position has been looked up since the last change.
    fn execute(
        &mut self,
        op: &Op<V>,
        known: Option<(&Key, Position)>,
        events: &mut Vec<Event<V>>,
    ) -> OpResponse<V> {
        match op {
            Op::Put { key, value, lease } => {
                let known = known.filter(|(known, _)| Arc::ptr_eq(known, key));
                let position =
                    known.map_or_else(|| self.keys.locate(key), |(_, position)| position);
                self.put(key, position, value.clone(), *lease, events)
            }
            Op::Delete(range) => {
                let keys: Vec<Key> =
                    self.keys.range(range).map(|entry| entry.key.clone()).collect();
                OpResponse::Delete(keys.iter().filter_map(|key| self.delete(key, events)).collect())
            }
            Op::Range { range, limit } => OpResponse::Range(self.range_latest(range, *limit)),
        }
    }

    fn put(
        &mut self,
        key: &Key,
        position: Position,
        value: V,
        lease: Option<LeaseId>,
        events: &mut Vec<Event<V>>,
    ) -> OpResponse<V> {
        // The store's revision rises only when the transaction ends, so all its writes get the
        // same.
        let revision = self.revision.next();
        self.backend.write(key.len() as u64 + value.size());
        self.backend.held_bytes += value.held_bytes();

        let mut written = None;
        let previous = self.keys.insert_with(position, |previous| {
            // One copy of the key serves every version of it.
            let key = previous.map_or(key, |previous| &previous.key).clone();
            let create_revision = previous.map_or(revision, |previous| previous.create_revision);
            let version = previous.map_or(1, |previous| previous.version + 1);
            let entry =
                KeyValue { key, create_revision, mod_revision: revision, version, lease, value };
            Arc::clone(written.insert(Arc::new(entry)))
        });
        let written = written.expect("the entry has been made");

        let key = written.key.clone();
        self.leases.move_key(&key, previous.as_ref().and_then(|previous| previous.lease), lease);
        events.push(Event {
            revision,
            key,
            current: Some(written.clone()),
            previous: previous.clone(),
        });
        OpResponse::Put { written, previous }
    }

    fn delete(&mut self, key: &Key, events: &mut Vec<Event<V>>) -> Option<Arc<KeyValue<V>>> {
        let previous = self.keys.remove(key)?;
        // A deletion takes space too, for its tombstone.
        self.backend.write(key.len() as u64);
        self.leases.move_key(key, previous.lease, None);

        let revision = self.revision.next();
        events.push(Event {
            revision,
            key: key.clone(),
            current: None,
            previous: Some(previous.clone()),
        });
        Some(previous)
    }

    /// Increments the revision and records `changes`, unless there are none.
    fn commit_revision(&mut self, changes: &[Event<V>]) {
        if !changes.is_empty() {
            self.revision = self.revision.next();
            for event in changes {
                self.history.push(event.clone());
            }
        }
    }

    /// Frees what was superseded up to `revision`. Events of `revision` itself stay, for watches
    /// that start there.
    pub(super) fn free_superseded(&mut self, revision: Revision) {
        let superseded = self
            .history
            .since(self.compacted.next())
            .take_while(|event| event.revision <= revision);
        for event in superseded {
            if let Some(previous) = &event.previous {
                self.backend.free(previous.key.len() as u64 + previous.value.size());
                self.backend.held_bytes =
                    self.backend.held_bytes.saturating_sub(previous.value.held_bytes());
            }
            if event.current.is_none() {
                self.backend.free(event.key.len() as u64);
            }
        }

        self.compacted = revision;
        self.history.drop_before(revision);
    }
}

fn holds<V>(compare: &Compare, entry: Option<&KeyValue<V>>) -> bool {
    match compare.condition {
        Condition::ModRevision(expected) => {
            expected == entry.map_or(Revision::NONE, |entry| entry.mod_revision)
        }
        Condition::CreateRevision(expected) => {
            expected == entry.map_or(Revision::NONE, |entry| entry.create_revision)
        }
        Condition::Version(expected) => expected == entry.map_or(0, |entry| entry.version),
    }
}

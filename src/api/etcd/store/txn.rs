//! etcd transactions: comparisons with a success and a failure branch. Kubernetes makes every write
//! with one, for optimistic concurrency.

use std::sync::Arc;

use podlab_engine::SortedSet;

use super::key_range::KeyRange;
use super::key_value::{Key, KeyValue, Revision, Value};
use super::lease::LeaseId;

/// Operations that take effect together, at one revision, or not at all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Txn<V> {
    pub compare: Vec<Compare>,
    /// Executed if every comparison holds.
    pub success: Vec<Op<V>>,
    /// Executed otherwise.
    pub failure: Vec<Op<V>>,
}

/// A condition on one key. A key that does not exist has revision and version 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compare {
    pub key: Key,
    pub condition: Condition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The key was last written at this revision; [`Revision::NONE`] if it must not exist.
    ModRevision(Revision),
    /// The key was created at this revision; [`Revision::NONE`] if it must not exist.
    CreateRevision(Revision),
    /// The key has this version.
    Version(u64),
}

/// One operation of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op<V> {
    Put {
        key: Key,
        value: V,
        lease: Option<LeaseId>,
    },
    /// Deletes every key of a range.
    Delete(KeyRange),
    /// Reads a range; sees the earlier operations of the transaction.
    Range {
        range: KeyRange,
        limit: Option<usize>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TxnResponse<V> {
    /// The revision of the store after the transaction; the new `mod_revision` of what it wrote.
    pub revision: Revision,
    /// Whether every comparison held.
    pub succeeded: bool,
    /// One per executed operation, in order.
    pub responses: Vec<OpResponse<V>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpResponse<V> {
    Put {
        written: Arc<KeyValue<V>>,
        previous: Option<Arc<KeyValue<V>>>,
    },
    /// The deleted entries.
    Delete(Vec<Arc<KeyValue<V>>>),
    Range(RangeResponse<V>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeResponse<V> {
    /// The entries in the order of their keys, at most as many as the limit.
    pub kvs: Vec<Arc<KeyValue<V>>>,
    /// How many keys there are in the range, also beyond the limit.
    pub count: usize,
    /// The revision of the store when it was read (not the one that was read).
    pub revision: Revision,
}

impl<V> RangeResponse<V> {
    /// Whether the limit truncated the result.
    #[must_use]
    pub fn more(&self) -> bool {
        self.count > self.kvs.len()
    }
}

impl<V> Txn<V> {
    #[must_use]
    pub fn unconditional(ops: Vec<Op<V>>) -> Self {
        Self { compare: Vec::new(), success: ops, failure: Vec::new() }
    }

    /// Stores `value` under `key` if the key does not exist; otherwise reads what is there.
    pub fn create(key: impl Into<Key>, value: V, lease: Option<LeaseId>) -> Self {
        Self::update(key, Revision::NONE, value, lease)
    }

    /// Stores `value` under `key` if the key was last written in `expected`; otherwise reads what
    /// is there.
    pub fn update(
        key: impl Into<Key>,
        expected: Revision,
        value: V,
        lease: Option<LeaseId>,
    ) -> Self {
        let key = key.into();
        Self::guarded(key.clone(), expected, Op::Put { key, value, lease })
    }

    /// Deletes `key` if it was last written in `expected`; otherwise reads what is there.
    #[cfg(test)]
    pub(crate) fn delete(key: impl Into<Key>, expected: Revision) -> Self {
        let key = key.into();
        Self::guarded(key.clone(), expected, Op::Delete(KeyRange::Key(key)))
    }

    /// The failure branch reads the key, so that a caller that lost a race sees the current value
    /// without another request.
    fn guarded(key: Key, expected: Revision, op: Op<V>) -> Self {
        let read = Op::Range { range: KeyRange::Key(key.clone()), limit: None };
        Self {
            compare: vec![Compare { key, condition: Condition::ModRevision(expected) }],
            success: vec![op],
            failure: vec![read],
        }
    }

    /// Whether either branch writes a value; such transactions are refused while the NOSPACE alarm
    /// is on.
    #[must_use]
    pub(crate) fn has_put(&self) -> bool {
        self.success.iter().chain(&self.failure).any(|op| matches!(op, Op::Put { .. }))
    }

    /// Whether one branch puts a key twice, or puts a key that it also deletes.
    pub(super) fn has_duplicate_key(&self) -> bool {
        [&self.success, &self.failure]
            .into_iter()
            .any(|ops| ops.len() > 1 && branch_has_duplicate_key(ops))
    }
}

impl<V: Value> Txn<V> {
    /// Bytes of the encoded request.
    #[must_use]
    pub fn size(&self) -> u64 {
        let compare: usize = self.compare.iter().map(|compare| compare.key.len()).sum();
        let ops = self.success.iter().chain(&self.failure).map(|op| match op {
            Op::Put { key, value, .. } => key.len() as u64 + value.size(),
            Op::Delete(range) | Op::Range { range, .. } => range.start().len() as u64,
        });
        compare as u64 + ops.sum::<u64>()
    }
}

fn branch_has_duplicate_key<V>(ops: &[Op<V>]) -> bool {
    let mut keys = SortedSet::new();
    let repeated = ops.iter().any(|op| matches!(op, Op::Put { key, .. } if !keys.insert(key)));
    repeated
        || ops
            .iter()
            .any(|op| matches!(op, Op::Delete(range) if keys.iter().any(|key| range.contains(key))))
}

//! The event history since the last compaction, for watches and reads at past revisions.

use std::sync::Arc;

use podlab_engine::{FastMap, SortedMap};

use super::key_range::KeyRange;
use super::key_value::{Key, KeyValue, Revision};
use crate::shared_list::SharedList;

/// One change of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<V> {
    pub revision: Revision,
    pub key: Key,
    /// `None` for a deletion.
    pub current: Option<Arc<KeyValue<V>>>,
    /// `None` for a creation.
    pub previous: Option<Arc<KeyValue<V>>>,
}

/// Events in the order of their revisions.
#[derive(Clone, Debug)]
pub(super) struct History<V> {
    events: SharedList<Event<V>>,
    /// The positions in `events` by [`directory_of`] their key. A watch of Services need not read
    /// every renewal of a Lease.
    by_directory: FastMap<Key, SharedList<u64>>,
}

/// `/registry/pods/` of `/registry/pods/default/web`; `None` for a shorter path.
fn directory_of(key: &str) -> Option<&str> {
    let (end, _) = key.bytes().enumerate().filter(|(_, byte)| *byte == b'/').nth(2)?;
    Some(&key[..=end])
}

impl<V: Clone> History<V> {
    pub(super) fn new() -> Self {
        Self { events: SharedList::starting_at(0), by_directory: FastMap::default() }
    }

    pub(super) fn push(&mut self, event: Event<V>) {
        if let Some(directory) = directory_of(&event.key) {
            let positions = match self.by_directory.get_mut(directory) {
                Some(positions) => positions,
                None => {
                    self.by_directory.entry(directory.into()).or_insert(SharedList::starting_at(0))
                }
            };
            positions.push(self.events.end());
        }
        self.events.push(event);
    }

    /// Events in `range` of revision `from` and later.
    pub(super) fn range_since<'a>(
        &'a self,
        range: &'a KeyRange,
        from: Revision,
    ) -> impl DoubleEndedIterator<Item = &'a Event<V>> {
        let (KeyRange::Key(prefix) | KeyRange::Prefix { prefix, .. }) = range;
        let first = self.position_of(from);
        let (indexed, unindexed) = match directory_of(prefix) {
            Some(directory) => (self.by_directory.get(directory), 0..0),
            None => (None, first..self.events.end()),
        };

        let indexed = indexed
            .into_iter()
            .flat_map(move |all| all.iter_from(all.partition_point(|at| *at < first)));
        let events =
            indexed.copied().chain(unindexed).filter_map(|position| self.events.get(position));
        events.filter(|event| range.contains(&event.key))
    }

    /// Events of revision `from` and later.
    pub(super) fn since(&self, from: Revision) -> impl DoubleEndedIterator<Item = &Event<V>> {
        self.events.iter_from(self.position_of(from))
    }

    /// The value at `revision` of each key in `range` that has changed since.
    pub(super) fn values_at(
        &self,
        range: &KeyRange,
        revision: Revision,
    ) -> SortedMap<Key, Option<Arc<KeyValue<V>>>> {
        // Newest first, so that for each key its earliest later change is what remains.
        let later = self.range_since(range, revision.next()).rev();
        later.map(|event| (event.key.clone(), event.previous.clone())).collect()
    }

    pub(super) fn drop_before(&mut self, revision: Revision) {
        let first = self.position_of(revision);
        self.events.drop_before(first);
        self.by_directory.retain(|_, positions| {
            positions.drop_before(positions.partition_point(|position| *position < first));
            positions.last().is_some()
        });
    }

    /// Position of the first event of `revision` or later.
    fn position_of(&self, revision: Revision) -> u64 {
        self.events.partition_point(|event| event.revision < revision)
    }
}

//! Follows the writes to etcd, each with its time.

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_engine::{SimTime, Sort, SortedMap};
use podlab_etcd::Revision;
use podlab_explain::CauseDetail;
use podlab_model::{Kind, Object, ObjectKey};

use super::LASTING_KINDS;
use crate::recording::{Recording, State};

/// These have lanes, as have Pods and the lasting workloads.
const KEPT: [Kind; 5] =
    [Kind::Node, Kind::Job, Kind::EndpointSlice, Kind::PersistentVolumeClaim, Kind::ResourceQuota];
/// Only the changes of these matter.
const PASSING: [Kind; 4] = [Kind::Service, Kind::Event, Kind::PersistentVolume, Kind::Secret];

pub(super) struct Write {
    pub(super) at: SimTime,
    pub(super) key: ObjectKey,
    /// `None` for a creation, and where the object was only listed.
    pub(super) old: Option<Object>,
    /// `None` for a deletion.
    pub(super) new: Option<Object>,
}

/// How far the store and the trace have been read.
#[derive(Clone, Copy)]
pub(super) struct Cursor {
    revision: u64,
    pub(super) causes: usize,
}

impl Cursor {
    pub(super) fn at(cluster: &Cluster) -> Self {
        Self { revision: cluster.revision(), causes: cluster.trace().len() }
    }

    /// The writes since the last call, oldest first.
    pub(super) fn advance(&mut self, cluster: &Cluster, recording: &Recording) -> Vec<Write> {
        let last = std::mem::replace(self, Self::at(cluster));
        let Some(store) = cluster.store().filter(|it| it.revision().0 != last.revision) else {
            return Vec::new();
        };

        // After a compaction or a restore the changes are lost, and any watcher has to list anew.
        let from = Revision(last.revision + 1);
        if from < store.compacted() || store.revision() < from {
            return vanished(cluster, recording).chain(list(cluster, true)).collect();
        }

        let kinds = KEPT.into_iter().chain(LASTING_KINDS).chain([Kind::Pod]).chain(PASSING);
        let ranges = Vec::from_iter(kinds.map(|kind| storage_key::range(kind, "")));
        let events = ranges.iter().flat_map(|it| store.events(it, from).expect("not compacted"));
        let mut events = Vec::from_iter(events);
        events.stable_sort_by_key(|event| event.revision);

        let deletions = deletions(cluster, last.causes);
        let (mut writes, mut at) = (Vec::new(), recording.until);
        for event in events {
            let [old, new] = [&event.previous, &event.current].map(|it| Stored::read(it.as_ref()?));
            let Some(key) = new.as_ref().or(old.as_ref()).map(Object::key) else { continue };

            let asked_at = match &event.current {
                Some(current) => cluster.trace().get(current.value.cause()).map(|cause| cause.at),
                None => deletions.get(&key).copied(),
            };
            // A write that had to wait for etcd has happened no sooner than the one before it.
            at = asked_at.map_or(at, |asked_at| at.max(asked_at));
            writes.push(Write { at, key, old, new });
        }
        writes
    }
}

/// The present objects, as if each had just been written.
pub(super) fn list(cluster: &Cluster, has_pods: bool) -> impl Iterator<Item = Write> {
    let pods: &[Kind] = if has_pods { &[Kind::Pod] } else { &[] };
    let kinds = pods.iter().copied().chain(LASTING_KINDS).chain(KEPT);
    let objects = kinds.flat_map(|kind| cluster.objects(kind));
    objects.map(|it| Write { at: cluster.now(), key: it.key(), old: None, new: Some(it) })
}

fn vanished(cluster: &Cluster, recording: &Recording) -> impl Iterator<Item = Write> {
    let present = recording.lanes().filter(|(_, lane)| lane.last().state != State::Absent);
    let keys = present.filter_map(|(_, lane)| lane.subject.key());
    let gone = keys.filter(|key| key.kind != Kind::Service && cluster.object(key).is_none());
    gone.map(|key| Write { at: cluster.now(), key, old: None, new: None })
}

/// When each object was last deleted. etcd keeps no cause with a deletion.
fn deletions(cluster: &Cluster, seen: usize) -> SortedMap<ObjectKey, SimTime> {
    let mut times = SortedMap::new();
    for (id, cause) in cluster.trace().iter_from(seen) {
        if matches!(cluster.trace().detail(id), Some(CauseDetail::Deleted | CauseDetail::Evicted))
            && let Some(key) = ObjectKey::from_path(&cause.object)
        {
            times.insert(key, cause.at);
        }
    }
    times
}

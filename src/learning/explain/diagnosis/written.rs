//! The objects that the learner's commands have written in some time.

use std::ops::RangeInclusive;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_cluster::workstation::RunElsewhere;
use podlab_engine::{Cause, CauseId, SimTime, SortedMap};
use podlab_model::{Kind, Meta, Object};

use crate::{CauseDetail, CauseVerb};

pub struct Written {
    /// `None` if it was created.
    pub before: Option<Object>,
    pub after: Object,
}

/// Without what controllers have made, and what the scenario has written meanwhile.
#[must_use]
pub fn written(cluster: &Cluster, kind: Kind, during: &RangeInclusive<SimTime>) -> Vec<Written> {
    let Some(store) = cluster.store() else { return Vec::new() };
    let range = storage_key::range(kind, "");
    let Ok(changes) = store.events(&range, store.compacted()) else { return Vec::new() };

    let mut found = SortedMap::new();
    for change in changes.rev() {
        let Some(entry) = change.current.as_ref() else { continue };
        let mut chain = cluster.trace().chain(entry.value.cause()).peekable();
        if chain.peek().is_some_and(|(_, write)| write.at < *during.start()) {
            break;
        }

        let run = chain.find(|(_, cause)| CauseVerb::Run.is_of(cause));
        let is_learners = run.is_some_and(|(id, run)| is_typed(cluster, id, run, during));
        let object =
            Stored::read(entry).filter(|it| is_learners && it.meta().controller().is_none());
        if let Some(after) = object.and_then(|it| cluster.object(&it.key())) {
            let before = change.previous.as_ref().and_then(|it| Stored::read(it));
            found.insert(after.key(), Written { before, after });
        }
    }
    found.into_values().collect()
}

/// Whether it is a command that the learner has run on the workstation in this time.
pub(super) fn is_typed(
    cluster: &Cluster,
    id: CauseId,
    cause: &Cause,
    during: &RangeInclusive<SimTime>,
) -> bool {
    let trace = cluster.trace();
    CauseVerb::Run.is_of(cause)
        && during.contains(&cause.at)
        && trace.detail::<CauseDetail>(id).is_none()
        && trace.detail::<RunElsewhere>(id).is_none()
}

//! Changes of objects, read from etcd's events, and the watch event that each means for a
//! selection.

use podlab_engine::CauseId;
use podlab_etcd::{Event, KeyRange, Revision, Store};
use podlab_model::{Kind, Object};

use crate::managed_fields::Ownership;
use crate::request::{WatchEvent, WatchEventKind};
use crate::selection::Selection;
use crate::stored::{Stored, with_revision};
use crate::{conversion, storage_key};

/// A change of one object.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    /// The previous state; for a deletion, it carries the revision of the change.
    pub(super) before: Option<Object>,
    pub(super) after: Option<Object>,
    revision: Revision,
    cause: CauseId,
    ownership: Ownership,
}

impl Change {
    /// `None` if the etcd event is not about an object. `deleted_by` supplies the cause of a
    /// deletion.
    pub(super) fn from_event(
        event: &Event<Stored>,
        deleted_by: impl FnOnce() -> CauseId,
    ) -> Option<Self> {
        let after =
            event.current.as_ref().and_then(|current| current.value.object_at(event.revision));
        let previous = event.previous.as_ref().and_then(|previous| Stored::read(previous));
        if after.is_none() && previous.is_none() {
            return None;
        }

        // The previous state is sent only if the object was deleted or stopped matching, and then
        // with the new revision.
        let before = previous.map(|object| match after {
            Some(_) => object,
            None => with_revision(&object, event.revision),
        });

        let cause = match &event.current {
            Some(current) => current.value.cause(),
            None => deleted_by(),
        };
        let stored = event.current.as_ref().filter(|_| after.is_some()).or(event.previous.as_ref());
        let ownership = stored.map(|stored| stored.value.ownership().clone()).unwrap_or_default();
        Some(Self { before, after, revision: event.revision, cause, ownership })
    }

    pub(super) fn kind(&self) -> Kind {
        self.object().kind()
    }

    pub(super) fn object(&self) -> &Object {
        // `from_event` ensures that at least one is set.
        self.after.as_ref().or(self.before.as_ref()).expect("a change is about an object")
    }

    /// The event for a watch with this selection, if any.
    pub(crate) fn to_watch_event(
        &self,
        selection: &Selection,
        managed_fields: bool,
    ) -> Option<WatchEvent> {
        self.event_where(|object| selection.matches(object), selection.kind(), managed_fields)
    }

    pub(super) fn event_where(
        &self,
        matches: impl Fn(&Object) -> bool,
        served: Kind,
        managed_fields: bool,
    ) -> Option<WatchEvent> {
        let matched_before = self.before.as_ref().filter(|object| matches(object));
        let matched_after = self.after.as_ref().filter(|object| matches(object));

        // An object that enters or leaves the selection is added or deleted, as far as this watch
        // is concerned.
        let (kind, object) = match (matched_before, matched_after) {
            (None, None) => return None,
            (None, Some(object)) => (WatchEventKind::Added, object.clone()),
            (Some(_), Some(object)) => (WatchEventKind::Modified, object.clone()),
            (Some(object), None) if self.after.is_none() => {
                (WatchEventKind::Deleted, object.clone())
            }
            (Some(object), None) => (WatchEventKind::Deleted, with_revision(object, self.revision)),
        };

        let mut object =
            if managed_fields { self.ownership.with_managed_fields(object) } else { object };
        conversion::relabel(&mut object, served);
        Some(WatchEvent { kind, object, revision: self.revision.0, cause: self.cause })
    }
}

/// The creation of each existing object that matches.
pub(crate) fn initial_changes(store: &Store<Stored>, selection: &Selection) -> Vec<Change> {
    let range = selection.key_range();
    let selected = store.iter(&range).filter(|entry| selection.matches_entry(entry));
    let changes = selected.map(|entry| Change {
        before: None,
        after: Stored::read(entry),
        revision: entry.mod_revision,
        cause: entry.value.cause(),
        ownership: entry.value.ownership().clone(),
    });
    changes.collect()
}

/// The bookmark that ends the initial events. Source: `metav1.InitialEventsAnnotationKey`.
pub(crate) fn initial_events_end(kind: Kind, revision: Revision) -> WatchEvent {
    let mut object = with_revision(&Object::empty(kind), revision);
    let annotations = object.meta_mut().annotations.get_or_insert_default();
    annotations.insert("k8s.io/initial-events-end".into(), "true".into());
    WatchEvent {
        kind: WatchEventKind::Bookmark,
        object,
        revision: revision.0,
        cause: CauseId::NONE,
    }
}

/// The changes after revision `seen`; `None` if they have been compacted.
pub(crate) fn changes_since(
    store: &Store<Stored>,
    selection: &Selection,
    seen: Revision,
) -> Option<Vec<Change>> {
    let range = selection.key_range();
    let all = store.events(&range, seen.next()).ok()?;
    let events = events_of_one_key(store, &range, seen).unwrap_or_else(|| all.collect());

    let node = selection.required_node();
    let events = events.into_iter().filter(|event| {
        let mut states = event.current.iter().chain(&event.previous);
        node.is_none_or(|node| states.any(|entry| *entry.value.node() == *node))
    });

    let changes = events
        .filter_map(|event| Change::from_event(event, || deletion_cause_at(store, event.revision)));
    Some(changes.collect())
}

/// The events after `seen`, found from the key's present value backwards. Thousands of kubelets may
/// resume the watch of their Node at once, and each must not read the changes of all Nodes. `None`
/// unless the range is one key that has existed all the time.
fn events_of_one_key<'a>(
    store: &'a Store<Stored>,
    range: &'a KeyRange,
    seen: Revision,
) -> Option<Vec<&'a Event<Stored>>> {
    let KeyRange::Key(key) = range else { return None };

    let mut events = Vec::new();
    let mut revision = store.get(key)?.mod_revision;
    while revision > seen {
        let event = store.events(range, revision).ok()?.next()?;
        revision = event.previous.as_ref()?.mod_revision;
        events.push(event);
    }

    events.reverse();
    Some(events)
}

/// The cause of the deletion at `revision`, from the record that was written with it.
fn deletion_cause_at(store: &Store<Stored>, revision: Revision) -> CauseId {
    let key = KeyRange::key(storage_key::LAST_DELETION);
    let first = store.events(&key, revision).ok().and_then(|mut events| events.next().cloned());
    first
        .filter(|event| event.revision == revision)
        .as_ref()
        .and_then(deletion_cause)
        .unwrap_or_default()
}

pub(super) fn deletion_cause(event: &Event<Stored>) -> Option<CauseId> {
    let value = &event.current.as_ref()?.value;
    value.deleted().map(|_| value.cause())
}

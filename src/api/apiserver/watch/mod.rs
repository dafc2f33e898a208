//! Open watches, and the fan-out of changes to them.
//!
//! The store of the server's own etcd member plays the role of upstream's watch cache: it lags when
//! the member lags, and its history reaches back to the last compaction.
//!
//! **Invariant.** The cost of a change is proportional to the number of watches that may match it:
//! watches of one node's Pods or of one object are found by index.

mod backlog;
mod change;
mod index;

use podlab_engine::{CauseId, FastMap, SimTime, Sort, SortedMap};
use podlab_etcd::{Event, Revision};
use podlab_model::custom_kind::kinds_of;
use podlab_model::meta::is_same_text;
use podlab_model::{Kind, Object};

use super::conversion;
use super::effect::Effect;
use super::metrics::Scope;
use super::request::{CallId, Caller, WatchEvent, WatchEventKind};
use super::selection::Selection;
use super::storage_key;
use super::stored::{Stored, with_revision};

use backlog::Backlog;
pub(super) use backlog::Batch;
use change::{Change, deletion_cause};
pub(super) use change::{changes_since, initial_changes, initial_events_end};
use index::{Index, node_of};

type WatchId = u64;

#[derive(Clone, Debug)]
struct Watch {
    caller: Caller,
    call_id: CallId,
    selection: Selection,
    /// Saves reading the selection, which for one of thousands of kubelets is not in the
    /// processor's cache.
    is_only_by_node: bool,
    /// Changes up to this revision have been sent or were not requested.
    seen: Revision,
    bookmarks: bool,
    /// Whether its events carry `metadata.managedFields`.
    managed_fields: bool,
    /// When the watch times out.
    until: SimTime,
    /// The position of this watch's last batch in the effects; stale once they have been drained.
    last_effect_index: usize,
}

/// The open watches of one server.
#[derive(Clone, Debug, Default)]
pub(super) struct Watches {
    watches: FastMap<WatchId, Watch>,
    by_call_id: SortedMap<(Caller, CallId), WatchId>,
    index: SortedMap<Kind, Index>,
    backlogs: SortedMap<WatchId, Backlog>,
    next_id: WatchId,
    /// The watches that have ended, while somebody collects them.
    closed: Option<Vec<(Caller, CallId)>>,
}

pub(super) struct NewWatch {
    pub(super) caller: Caller,
    pub(super) call_id: CallId,
    pub(super) selection: Selection,
    pub(super) seen: Revision,
    pub(super) bookmarks: bool,
    pub(super) until: SimTime,
    pub(super) managed_fields: bool,
}

impl Watch {
    fn send_all(
        &self,
        changes: &[Change],
        bookmark: Option<WatchEvent>,
        effects: &mut Vec<Effect>,
    ) {
        let events = changes
            .iter()
            .filter_map(|change| change.to_watch_event(&self.selection, self.managed_fields));
        let events: Vec<_> = events.chain(bookmark).collect();
        if !events.is_empty() {
            effects.push(Effect::Watch { caller: self.caller, call_id: self.call_id, events });
        }
    }

    /// `node` is the one under which the watch is indexed.
    fn event_for(&self, change: &Change, node: Option<&str>) -> Option<WatchEvent> {
        match node.filter(|_| self.is_only_by_node) {
            Some(node) => change.event_where(
                |pod| is_same_text(node_of(Some(pod)), node),
                Kind::Pod,
                self.managed_fields,
            ),
            None => change.to_watch_event(&self.selection, self.managed_fields),
        }
    }

    /// Appends to this watch's pending batch, or starts a new one.
    fn send(&mut self, event: WatchEvent, effects: &mut Vec<Effect>) {
        if let Some(Effect::Watch { caller, call_id, events }) =
            effects.get_mut(self.last_effect_index)
            && (*caller, *call_id) == (self.caller, self.call_id)
        {
            events.push(event);
            return;
        }

        self.last_effect_index = effects.len();
        effects.push(Effect::Watch {
            caller: self.caller,
            call_id: self.call_id,
            events: vec![event],
        });
    }
}

impl Watches {
    pub(super) fn counts(&self) -> SortedMap<(Kind, Scope), u64> {
        let mut counts = SortedMap::new();
        for id in self.by_call_id.values() {
            let selection = &self.watches.get(id).expect("it is open").selection;
            let is_single = selection.required_value("metadata.name").is_some();
            let scope = Scope::of(selection.namespace(), is_single);
            *counts.entry((selection.kind(), scope)).or_default() += 1;
        }
        counts
    }

    pub(super) fn open(&mut self, new_watch: NewWatch) -> WatchId {
        let NewWatch { caller, call_id, selection, seen, bookmarks, until, managed_fields } =
            new_watch;
        self.close(caller, call_id);

        self.next_id += 1;
        self.index.entry(selection.kind()).or_default().add(self.next_id, &selection);
        self.by_call_id.insert((caller, call_id), self.next_id);
        self.watches.insert(
            self.next_id,
            Watch {
                caller,
                call_id,
                is_only_by_node: selection.is_only_by_node(),
                selection,
                seen,
                bookmarks,
                managed_fields,
                until,
                last_effect_index: 0,
            },
        );
        self.next_id
    }

    /// Sends a new watch the changes from before it was opened, then `bookmark`.
    pub(super) fn send_past(
        &mut self,
        id: WatchId,
        changes: Vec<Change>,
        bookmark: Option<WatchEvent>,
        effects: &mut Vec<Effect>,
    ) {
        let watch = &self.watches[&id];
        if conversion::has_webhook(watch.selection.kind()) {
            self.backlogs.insert(id, Backlog { changes, bookmark, is_converting: false });
        } else {
            watch.send_all(&changes, bookmark, effects);
        }
    }

    #[cfg(test)]
    pub(super) fn len(&self) -> usize {
        self.watches.len()
    }

    /// Closes one watch without notifying the caller.
    pub(super) fn close(&mut self, caller: Caller, call_id: CallId) {
        if let Some(id) = self.by_call_id.remove(&(caller, call_id)) {
            self.remove(id);
            if let Some(closed) = &mut self.closed {
                closed.push((caller, call_id));
            }
        }
    }

    /// Closes all watches of a caller without notifying it.
    pub(super) fn disconnect(&mut self, caller: Caller) {
        let range = (caller, CallId(0))..=(caller, CallId(u64::MAX));
        let call_ids: Vec<_> =
            self.by_call_id.range(range).map(|((_, call_id), _)| *call_id).collect();
        for call_id in call_ids {
            self.close(caller, call_id);
        }
    }

    /// Closes all watches and notifies the callers.
    pub(super) fn close_all(&mut self, effects: &mut Vec<Effect>) {
        // Removals reorder the map; the effects go out in the order of opening.
        self.watches.sort_unstable_keys();
        for watch in self.watches.values() {
            effects.push(Effect::WatchClosed {
                caller: watch.caller,
                call_id: watch.call_id,
                status: None,
            });
        }
        if let Some(closed) = &mut self.closed {
            closed.extend(self.by_call_id.keys());
        }
        *self = Self { next_id: self.next_id, closed: self.closed.take(), ..Self::default() };
    }

    /// Says whether [`Self::take_closed`] will be called.
    pub(super) fn keep_closed(&mut self, is_wanted: bool) {
        self.closed = is_wanted.then(Vec::new);
    }

    pub(super) fn take_closed(&mut self) -> Vec<(Caller, CallId)> {
        self.closed.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Closes the watches that have timed out.
    pub(super) fn expire(&mut self, now: SimTime, effects: &mut Vec<Effect>) {
        let mut expired: Vec<_> = self
            .watches
            .iter()
            .filter(|(_, watch)| watch.until <= now)
            .map(|(id, _)| *id)
            .collect();
        expired.stable_sort();

        for id in expired {
            let Some(watch) = self.watches.get(&id) else { continue };
            let caller = watch.caller;
            let call_id = watch.call_id;
            effects.push(Effect::WatchClosed { caller, call_id, status: None });
            self.close(caller, call_id);
        }
    }

    /// Sends a bookmark to each watch that requested them and is behind `revision`.
    pub(super) fn send_bookmarks(&mut self, revision: Revision, effects: &mut Vec<Effect>) {
        // The watches of a kind share one empty object.
        let mut empty = SortedMap::new();
        self.watches.sort_unstable_keys();
        for (id, watch) in &mut self.watches {
            // A bookmark must not overtake changes that wait for their conversion.
            if !watch.bookmarks || watch.seen >= revision || self.backlogs.contains_key(id) {
                continue;
            }

            watch.seen = revision;
            let kind = watch.selection.kind();
            let object = empty
                .entry(kind)
                .or_insert_with(|| with_revision(&Object::empty(kind), revision))
                .clone();

            let event = WatchEvent {
                kind: WatchEventKind::Bookmark,
                object,
                revision: revision.0,
                cause: CauseId::NONE,
            };
            effects.push(Effect::Watch {
                caller: watch.caller,
                call_id: watch.call_id,
                events: vec![event],
            });
        }
    }

    /// Sends changes to the matching watches. The events of one watch at one instant are batched,
    /// as a client reads several from its connection at once.
    pub(super) fn fan_out(&mut self, events: &[Event<Stored>], effects: &mut Vec<Effect>) {
        for event in events {
            // Mostly nobody watches Events, and to read one may mean to build it.
            if event.key.starts_with(storage_key::prefix(Kind::Event))
                && self.index.get(&Kind::Event).is_none_or(Index::is_empty)
            {
                continue;
            }

            let deleted_by = || events.iter().find_map(deletion_cause).unwrap_or_default();
            let Some(change) = Change::from_event(event, deleted_by) else { continue };

            // A changed definition changes how the objects of its kind are served.
            if let Some(Object::CustomResourceDefinition(definition)) = &change.after {
                let served = kinds_of(definition);
                for watch in self.watches.values_mut() {
                    watch.selection.follow_definition(&served);
                }
            }

            let Some(index) = self.index.get(&change.kind()) else { continue };
            index.for_each_candidate(&change, |id, node| {
                let Some(watch) =
                    self.watches.get_mut(&id).filter(|watch| watch.seen < event.revision)
                else {
                    return;
                };
                // Behind a backlog a change has to wait too, or it would overtake.
                if conversion::has_webhook(watch.selection.kind())
                    || self.backlogs.contains_key(&id)
                {
                    self.backlogs.entry(id).or_default().changes.push(change.clone());
                } else if let Some(watch_event) = watch.event_for(&change, node) {
                    // The transaction may hold more for this watch.
                    watch.seen = Revision(event.revision.0 - 1);
                    watch.send(watch_event, effects);
                }
            });
        }
    }

    fn remove(&mut self, id: WatchId) {
        self.backlogs.remove(&id);
        if let Some(watch) = self.watches.swap_remove(&id)
            && let Some(index) = self.index.get_mut(&watch.selection.kind())
        {
            index.remove(id, &watch.selection);
        }
    }
}

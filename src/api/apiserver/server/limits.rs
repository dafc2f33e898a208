//! Refuses the writes that would take the store beyond podlab's own limits. Deleting and scaling
//! down always work.

use std::ops::Range;

use podlab_etcd::{Op, Revision, Store, Value};
use podlab_model::limits::Limit;
use podlab_model::{Kind, Meta};

use super::ApiServer;
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;
use crate::verbs::{CurrentEntry, Write};

#[derive(Clone, Debug, Default)]
pub(super) struct StoreLimits {
    nodes: u64,
    pods: Room,
    events: Room,
    objects: Room,
    /// The limit of the last refusal, until it is collected.
    exceeded: Option<Limit>,
}

/// The revisions in which there certainly is room for one more object, so that the store need not
/// be counted.
#[derive(Clone, Debug, Default)]
struct Room(Range<Revision>);

impl Room {
    fn is_left(&mut self, revision: Revision, max: u64, count: impl FnOnce() -> usize) -> bool {
        if !self.0.contains(&revision) {
            // A revision adds one object; that of a Service adds its addresses and ports too.
            let free = max.saturating_sub(count() as u64);
            self.0 = revision..Revision(revision.0 + free.div_ceil(4));
        }
        !self.0.is_empty()
    }
}

impl StoreLimits {
    /// `current` is what the write replaces.
    pub(super) fn check(
        &mut self,
        write: &Write,
        current: &CurrentEntry,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        let written = write.txn.success.iter().find_map(|op| match op {
            Op::Put { key, value, .. } if *key == write.key => Some((value, value.kind()?)),
            _ => None,
        });
        let Some((value, kind)) = written else { return Ok(()) };

        let is_full = store.backend().held_bytes() + value.held_bytes()
            > Limit::ObjectBytes.for_nodes(self.nodes);
        let exceeded = if is_full && adds_data(value, kind, current) {
            Some(Limit::ObjectBytes)
        } else if current.is_none() {
            self.limit_without_room(kind, store)
        } else {
            None
        };
        let Some(limit) = exceeded else { return Ok(()) };

        self.exceeded = Some(limit);
        // Without a generated name the message stays the same, and so does the condition that a
        // controller makes of it.
        let name = if write.has_generated_name { "" } else { write.name() };
        Err(Box::new(Status::forbidden(kind, name, &limit.message(self.nodes))))
    }

    fn limit_without_room(&mut self, kind: Kind, store: &Store<Stored>) -> Option<Limit> {
        let (limit, room) = match kind {
            Kind::Pod => (Limit::Pods, &mut self.pods),
            Kind::Event => (Limit::Events, &mut self.events),
            _ => (Limit::Objects, &mut self.objects),
        };

        let count = || count_toward(limit, kind, store);
        (!room.is_left(store.revision(), limit.for_nodes(self.nodes), count)).then_some(limit)
    }
}

/// How many stored objects count toward `limit`, which is that for objects of `kind`.
fn count_toward(limit: Limit, kind: Kind, store: &Store<Stored>) -> usize {
    let count_of = |kind| store.count(&storage_key::range(kind, ""));
    match limit {
        // Pods and Events have limits of their own.
        Limit::Objects => store.key_count() - count_of(Kind::Pod) - count_of(Kind::Event),
        _ => count_of(kind),
    }
}

fn adds_data(value: &Stored, kind: Kind, current: &CurrentEntry) -> bool {
    let Some(current) = current else { return value.held_bytes() > 0 };

    // Deleting an object with finalizers takes updates.
    if value.held_bytes() == 0 || value.copy().is_some_and(|object| object.is_terminating()) {
        return false;
    }

    // Each revision of these is a copy of all data, whereas a workload has to stay free to scale
    // down.
    let is_data = matches!(kind, Kind::ConfigMap | Kind::Secret | Kind::Custom(_));
    is_data || value.held_bytes() > current.value.held_bytes()
}

impl ApiServer {
    /// Sets the size of the cluster, with which podlab's own limits grow.
    pub fn set_limits_for_nodes(&mut self, nodes: u64) {
        self.limits.nodes = nodes;
    }

    /// The limit of podlab for which a write was refused since the last call.
    pub fn take_exceeded_limit(&mut self) -> Option<Limit> {
        self.limits.exceeded.take()
    }
}

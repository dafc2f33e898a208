//! Interning of the parts of Pods, to save memory: Pods of one template share a spec, most of their
//! metadata and the texts of their Events, and Pods bound in the same second share a status.

use std::hash::BuildHasher;
use std::sync::Arc;

use podlab_engine::{FastMap, FastSet, SimTime, fast_map};
use podlab_model::core::{PodSpec, PodStatus};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{LazyPodStatus, Meta, Object, Pod};

use crate::managed_fields::{Ownership, Writer};

/// Cache capacity; larger than the number of owners that create Pods at the same time.
const OWNERS_MAX: usize = 256;
/// Cache capacity for metadata, which differs between the zones of one owner, and for the texts of
/// Events.
const VALUES_MAX: usize = 2_048;

/// Recently seen values. A hit or miss affects only performance, never a response.
#[derive(Clone, Debug, Default)]
pub(super) struct PodInterner {
    submitted: SpecsByOwner,
    stored: SpecsByOwner,
    status: Option<Arc<LazyPodStatus>>,
    last_binding: Option<Binding>,
    metadata: FastMap<u64, Arc<ObjectMeta>>,
    event_texts: FastSet<Arc<str>>,
    /// The ownership of the last Event of each manager.
    event_owners: FastMap<Arc<str>, Ownership>,
}

#[derive(Clone, Debug)]
struct Binding {
    second: u64,
    before: Arc<LazyPodStatus>,
    after: Arc<LazyPodStatus>,
}

impl PodInterner {
    pub(super) fn intern_submitted_spec(&mut self, pod: &Pod) -> Arc<PodSpec> {
        self.submitted.intern(pod)
    }

    pub(super) fn intern_stored_spec(&mut self, pod: &Pod) -> Arc<PodSpec> {
        self.stored.intern(pod)
    }

    /// Makes the metadata of a Pod compact.
    pub(super) fn intern_metadata(&mut self, object: &mut Object) {
        let Object::Pod(pod) = object else { return };
        if pod.metadata.compact().is_some() {
            return;
        }

        if self.metadata.len() >= VALUES_MAX {
            self.metadata.clear();
        }

        Arc::make_mut(pod).metadata.make_compact(|common| {
            // The hash only finds a candidate; it is compared in full before it is shared.
            let key = fast_map::Hasher::default().hash_one((
                &common.generate_name,
                &common.labels,
                common.is_terminating(),
            ));
            if self.metadata.get(&key).is_none_or(|known| **known != common) {
                self.metadata.insert(key, Arc::new(common));
            }
            Arc::clone(&self.metadata[&key])
        });
    }

    pub(super) fn intern_event_text(&mut self, text: &mut Arc<str>) {
        if let Some(known) = self.event_texts.get(text) {
            *text = Arc::clone(known);
            return;
        }

        if self.event_texts.len() >= VALUES_MAX {
            self.event_texts.clear();
        }
        self.event_texts.insert(Arc::clone(text));
    }

    /// The ownership of a new Event. Those of one manager and second share it.
    pub(super) fn event_ownership(&mut self, writer: Writer) -> Ownership {
        let now = writer.now;
        let known = self
            .event_owners
            .entry(Arc::clone(&writer.manager))
            .or_insert_with(|| Ownership::of_creator(writer));
        *known = known.created_again(now);
        known.clone()
    }

    /// The status after a binding. What `change` does must depend only on the second.
    pub(super) fn scheduled_status(
        &mut self,
        before: &Arc<LazyPodStatus>,
        now: SimTime,
        change: impl FnOnce(&mut PodStatus),
    ) -> Arc<LazyPodStatus> {
        self.last_binding.take_if(|last| last.second != now.as_secs() || last.before != *before);
        let binding = self.last_binding.get_or_insert_with(|| {
            let mut after = Arc::clone(before);
            change(LazyPodStatus::make_mut(&mut after));
            Binding { second: now.as_secs(), before: Arc::clone(before), after }
        });
        Arc::clone(&binding.after)
    }

    /// Returns the most recent status if it equals this one.
    pub(super) fn intern_status(&mut self, one: &Arc<LazyPodStatus>) -> Arc<LazyPodStatus> {
        match &self.status {
            Some(last) if is_same(last, one) => Arc::clone(last),
            _ => Arc::clone(self.status.insert(Arc::clone(one))),
        }
    }
}

/// The spec of the last Pod of each owner.
#[derive(Clone, Debug, Default)]
struct SpecsByOwner(FastMap<Box<str>, Arc<PodSpec>>);

impl SpecsByOwner {
    /// Returns the spec of the owner's previous Pod if it equals this Pod's.
    fn intern(&mut self, pod: &Pod) -> Arc<PodSpec> {
        let owner = pod.metadata.controller().map_or("", |owner| owner.uid.as_str());
        if let Some(known) = self.0.get(owner)
            && is_same(known, &pod.spec)
        {
            return Arc::clone(known);
        }

        if self.0.len() >= OWNERS_MAX {
            self.0.clear();
        }
        self.0.insert(owner.into(), Arc::clone(&pod.spec));
        Arc::clone(&pod.spec)
    }
}

fn is_same<T: PartialEq>(one: &Arc<T>, other: &Arc<T>) -> bool {
    Arc::ptr_eq(one, other) || one == other
}

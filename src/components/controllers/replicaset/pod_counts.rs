//! Counts the Pods of each ReplicaSet incrementally. With thousands of Pods, a full count after
//! every change would take most of the run time. The result is the same.

use std::sync::Arc;

use podlab_client::{Caches, Delta};
use podlab_engine::FastMap;
use podlab_model::apps::{ReplicaSet, ReplicaSetSpec};
use podlab_model::selector::Labels;
use podlab_model::{Meta, Pod, Selector};

use super::status::Counts;
use crate::controller_ref::controller_uid;

/// By the UID of the ReplicaSet.
#[derive(Clone, Debug, Default)]
pub(crate) struct PodCounters(FastMap<Arc<str>, Arc<PodCounter>>);

/// The counts of one ReplicaSet, with what each Pod has added to them.
#[derive(Clone, Debug)]
struct PodCounter {
    namespace: Arc<str>,
    /// The spec of the ReplicaSet that was used; another one may have another selector or other
    /// labels in its template.
    spec: Option<Arc<ReplicaSetSpec>>,
    selector: Arc<Selector>,
    /// By the name of the Pod.
    entries: FastMap<Arc<str>, Entry>,
    count: PodCounts,
}

/// How one Pod counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Entry {
    active: bool,
    /// It has all labels of the template, as `fullyLabeledReplicas` counts.
    labeled: bool,
    ready: bool,
    terminating: bool,
    mismatched: bool,
}

/// The counts of one ReplicaSet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PodCounts {
    /// As if every ready Pod were available.
    pub counts: Counts,
    /// Active Pods that the selector no longer matches.
    pub mismatched: i32,
}

impl PodCounters {
    /// Updates the counters that exist. A ReplicaSet gets its counter at its first sync.
    pub(crate) fn observe(&mut self, delta: &Delta) {
        if self.0.is_empty() {
            return;
        }

        let [old, new] = [&delta.old, &delta.new].map(|side| side.as_ref()?.get::<Pod>());
        if old.zip(new).is_some_and(|(old, new)| counts_the_same(old, new)) {
            return;
        }

        // A Pod that stays with its owner needs no removal: `set` replaces its entry.
        if let Some(old) = old
            && new.is_none_or(|new| controller_uid(&new.metadata) != controller_uid(&old.metadata))
            && let Some(counter) = self.counter_of(old)
        {
            counter.remove(old);
        }
        if let Some(new) = new
            && let Some(counter) = self.counter_of(new)
        {
            counter.set(new);
        }
    }

    pub(crate) fn forget(&mut self, uid: &str) {
        self.0.swap_remove(uid);
    }

    /// The counts of a ReplicaSet with its selector; `None` if that is invalid.
    pub(crate) fn count(
        &mut self,
        rs: &ReplicaSet,
        caches: &Caches,
    ) -> Option<(PodCounts, Arc<Selector>)> {
        let counter = match self.0.get(rs.metadata.uid()).filter(|counter| counter.is_valid_for(rs))
        {
            Some(counter) => Arc::clone(counter),
            None => {
                let counter = Arc::new(PodCounter::new(rs, caches)?);
                self.0.insert(rs.metadata.uid().into(), Arc::clone(&counter));
                counter
            }
        };
        Some((counter.count, Arc::clone(&counter.selector)))
    }

    fn counter_of(&mut self, pod: &Pod) -> Option<&mut PodCounter> {
        let counter = self.0.get_mut(controller_uid(&pod.metadata)?)?;
        // An owner reference is valid only within the namespace of the Pod.
        (*counter.namespace == *pod.metadata.namespace()).then(|| Arc::make_mut(counter))
    }
}

/// Whether a change leaves all counts as they are, as most writes of a status do.
fn counts_the_same(old: &Pod, new: &Pod) -> bool {
    old.is_ready() == new.is_ready()
        && old.is_terminal() == new.is_terminal()
        && old.metadata.is_terminating() == new.metadata.is_terminating()
        && controller_uid(&old.metadata) == controller_uid(&new.metadata)
        && old.metadata.has_same_labels(&new.metadata)
}

fn template_labels(spec: &ReplicaSetSpec) -> Option<&Labels> {
    spec.template.as_ref()?.metadata.as_ref()?.labels.as_ref()
}

impl PodCounter {
    fn new(rs: &ReplicaSet, caches: &Caches) -> Option<Self> {
        let namespace = rs.metadata.namespace();
        let mut counter = Self {
            namespace: namespace.into(),
            spec: rs.spec.clone(),
            selector: Arc::new(
                Selector::from_typed(rs.spec.as_ref().map(|spec| &spec.selector)).ok()?,
            ),
            entries: FastMap::default(),
            count: PodCounts::default(),
        };

        for pod in caches
            .controlled_by::<Pod>(rs.metadata.uid())
            .filter(|pod| pod.metadata.namespace() == namespace)
        {
            counter.set(pod);
        }
        Some(counter)
    }

    /// A change of `replicas` keeps the counter; one of the selector or the template's labels does
    /// not.
    fn is_valid_for(&self, rs: &ReplicaSet) -> bool {
        self.spec.as_ref().zip(rs.spec.as_ref()).is_some_and(|(own, other)| {
            Arc::ptr_eq(own, other)
                || own.selector == other.selector && template_labels(own) == template_labels(other)
        })
    }

    fn set(&mut self, pod: &Pod) {
        let entry = Entry::of(pod, self.spec.as_deref(), &self.selector);
        match self.entries.get_mut(pod.metadata.name()) {
            Some(known) => self.count.add(std::mem::replace(known, entry), -1),
            None => {
                self.entries.insert(pod.metadata.shared_name(), entry);
            }
        }
        self.count.add(entry, 1);
    }

    fn remove(&mut self, pod: &Pod) {
        if let Some(entry) = self.entries.swap_remove(pod.metadata.name()) {
            self.count.add(entry, -1);
        }
    }
}

impl Entry {
    fn of(pod: &Pod, spec: Option<&ReplicaSetSpec>, selector: &Selector) -> Self {
        let selected = selector.matches(pod.metadata.label_map());
        let active = pod.is_active();
        let mut labels = spec.and_then(template_labels).into_iter().flatten();
        Self {
            active: active && selected,
            labeled: active
                && selected
                && labels.all(|(key, value)| pod.metadata.label(key) == Some(value)),
            ready: active && selected && pod.is_ready(),
            terminating: selected && pod.metadata.is_terminating() && !pod.is_terminal(),
            mismatched: active && !selected,
        }
    }
}

impl PodCounts {
    /// Adds a Pod with a `sign` of 1, and takes it away with -1.
    fn add(&mut self, entry: Entry, sign: i32) {
        let counts = &mut self.counts;
        counts.active += sign * i32::from(entry.active);
        counts.fully_labeled += sign * i32::from(entry.labeled);
        counts.ready += sign * i32::from(entry.ready);
        counts.available += sign * i32::from(entry.ready);
        counts.terminating += sign * i32::from(entry.terminating);
        self.mismatched += sign * i32::from(entry.mismatched);
    }
}

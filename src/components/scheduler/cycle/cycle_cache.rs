//! What is cached between scheduling cycles: equivalence classes of Pods, and the values that
//! plugins keep.

use std::sync::Arc;

use podlab_engine::SortedMap;

use crate::counts::{PluginCache, Topologies};
use crate::framework::Profile;
use crate::pod_info::PodInfo;
use crate::preemption::DryRuns;
use crate::snapshot::Snapshot;

use super::equivalence_class::EquivalenceClass;

/// How many equivalence classes are kept. Real clusters have few at a time.
const MAX_CLASSES: usize = 16;
/// How many kinds of Pods are kept.
const MAX_KINDS: usize = 256;

/// What the algorithm remembers between cycles. A clone starts empty.
#[derive(Debug, Default)]
pub(super) struct CycleCache {
    /// By the number of the class.
    classes: SortedMap<u64, CachedClass>,
    /// By the number of the demand.
    kinds: SortedMap<u32, Kind>,
    pub topologies: Topologies,
    /// The class of the Pod that was just found unschedulable, if the cache has all that preemption
    /// needs.
    pub current: Option<u64>,
    /// The number of the current cycle. A new class takes it as its own.
    last: u64,
}

#[derive(Debug)]
struct CachedClass {
    /// The cycle that used it last.
    used: u64,
    class: EquivalenceClass,
}

/// Pods with the same demand.
#[derive(Debug)]
struct Kind {
    /// The cycle that used it last.
    used: u64,
    class: u64,
    plugin_cache: PluginCache,
}

impl Clone for CycleCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl CycleCache {
    pub(super) fn forget_current(&mut self) {
        self.current = None;
    }

    /// The preemption results for the Pod that was just found unschedulable.
    pub(super) fn dry_runs(&mut self) -> Option<&mut DryRuns> {
        self.classes.get_mut(&self.current?).map(|cached| &mut cached.class.dry_runs)
    }

    /// Takes out what is known about Pods like this one. [`put`](Self::put) puts it back.
    pub(super) fn take(
        &mut self,
        profile: &Profile,
        pod: &Arc<PodInfo>,
        snapshot: &Snapshot,
    ) -> (u64, EquivalenceClass, PluginCache) {
        self.last += 1;
        let kind = self.kinds.remove(&pod.demand.number);
        let known =
            kind.as_ref().map(|kind| kind.class).filter(|number| self.classes.contains_key(number));

        // Pods of different demands can share a class, which looks at fewer fields.
        let known = known.or_else(|| self.class_of(pod));
        let (number, class) = match known.and_then(|number| self.classes.remove_entry(&number)) {
            Some((number, cached)) => (number, cached.class),
            None => (self.last, EquivalenceClass::new(profile, pod, snapshot)),
        };
        (number, class, kind.map(|kind| kind.plugin_cache).unwrap_or_default())
    }

    /// The number of the cached class that a Pod belongs to.
    fn class_of(&self, pod: &PodInfo) -> Option<u64> {
        let (number, _) = self.classes.iter().find(|(_, cached)| cached.class.contains(pod))?;
        Some(*number)
    }

    /// Puts back what is known about Pods like this one, and drops what was not used for longest.
    pub(super) fn put(
        &mut self,
        pod: &PodInfo,
        number: u64,
        class: EquivalenceClass,
        plugin_cache: PluginCache,
    ) {
        let used = self.last;
        self.classes.insert(number, CachedClass { used, class });
        self.kinds.insert(pod.demand.number, Kind { used, class: number, plugin_cache });

        if self.classes.len() > MAX_CLASSES {
            let oldest = self
                .classes
                .iter()
                .min_by_key(|(_, cached)| cached.used)
                .map(|(number, _)| *number);
            if let Some(number) = oldest {
                self.classes.remove(&number);
            }
        }
        if self.kinds.len() > MAX_KINDS {
            let oldest =
                self.kinds.iter().min_by_key(|(_, kind)| kind.used).map(|(number, _)| *number);
            if let Some(number) = oldest {
                self.kinds.remove(&number);
            }
        }
    }
}

//! The cluster as the scheduler knows it: nodes with their Pods, nominated Pods, volumes. Plugins
//! use only this data. To answer a what-if question, plugins run with a changed copy.
//!
//! Nodes are reference-counted, so that copies are cheap. Models
//! `pkg/scheduler/backend/cache/{cache,node_tree,snapshot}.go`.
//!
//! Reading order: this file, [`changes`], [`images`], `nominations`.

pub mod changes;
pub mod images;
mod nominations;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{FastMap, Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Meta, Resource, Resources};

use super::budgets::Budgets;
use super::namespaces::Namespaces;
use super::node_info::{NodeInfo, NodeUsage};
use super::pod_info::PodInfo;
use super::volumes::Volumes;
use super::workloads::Workloads;

pub use changes::{Change, Changes};
pub use images::Images;

use nominations::Nominations;

/// The cluster as the scheduler knows it.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// One for each node, and for each name of a node that only Pods mention.
    slots: Vec<Slot>,
    by_name: FastMap<Arc<str>, usize>,
    free_slots: Vec<usize>,
    /// The slots of existing nodes in search order.
    order: Vec<usize>,
    /// In search order.
    names: Arc<[Arc<str>]>,
    /// A node was added or has changed its zone since the last `refresh`.
    is_order_stale: bool,
    next_sequence: u64,
    order_epoch: u64,
    topology_epoch: u64,
    taint_epoch: u64,
    nominated: Nominations,
    /// What has happened to each slot, so that cached results need not be computed again for all
    /// nodes.
    changes: Changes,
    /// The number of Pods with any affinity or anti-affinity terms.
    pods_with_affinity: usize,
    /// The number of Pods with required anti-affinity terms.
    pods_with_anti_affinity: usize,
    pub images: Images,
    pub volumes: Volumes,
    pub namespaces: Namespaces,
    /// To find out which Pods belong together.
    pub workloads: Workloads,
    pub budgets: Budgets,
}

#[derive(Clone, Debug)]
struct Slot {
    info: Arc<NodeInfo>,
    zone: Arc<str>,
    /// Increases with every new node.
    sequence: u64,
    /// The index in search order.
    node_index: usize,
}

impl Snapshot {
    /// In search order.
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = &Arc<NodeInfo>> {
        self.order.iter().map(|slot| &self.slots[*slot].info)
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.order.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// The node with this index in search order.
    #[must_use]
    pub(crate) fn at(&self, index: usize) -> &Arc<NodeInfo> {
        &self.slots[self.order[index]].info
    }

    /// The slot of a node. Unlike its index, it never changes.
    #[must_use]
    pub(crate) fn slot_at(&self, index: usize) -> usize {
        self.order[index]
    }

    /// The index of the node in a slot.
    #[must_use]
    pub(crate) fn node_index_of(&self, slot: usize) -> Option<usize> {
        let slot = self.slots.get(slot)?;
        slot.info.node.is_some().then_some(slot.node_index)
    }

    #[must_use]
    pub fn changes(&self) -> &Changes {
        &self.changes
    }

    /// Increases when the search order changes.
    #[must_use]
    pub(crate) fn order_epoch(&self) -> u64 {
        self.order_epoch
    }

    /// Increases when the search order or labels change.
    #[must_use]
    pub(crate) fn topology_epoch(&self) -> u64 {
        self.topology_epoch
    }

    /// Increases when the taints of a node change.
    #[must_use]
    pub(crate) fn taint_epoch(&self) -> u64 {
        self.taint_epoch
    }

    #[must_use]
    pub fn node(&self, name: &str) -> Option<&Arc<NodeInfo>> {
        self.by_name
            .get(name)
            .map(|slot| &self.slots[*slot].info)
            .filter(|info| info.node.is_some())
    }

    #[must_use]
    pub(crate) fn index_of(&self, name: &str) -> Option<usize> {
        let slot = &self.slots[*self.by_name.get(name)?];
        slot.info.node.is_some().then_some(slot.node_index)
    }

    /// In search order.
    #[must_use]
    pub fn names(&self) -> &Arc<[Arc<str>]> {
        &self.names
    }

    /// Adds or updates a node. A new one is searched only after the next `refresh`.
    pub fn set_node(&mut self, node: Arc<Node>) {
        let slot = self.slot(node.meta().name());
        let has = self.images.names_of(&node);
        let info = Arc::make_mut(&mut self.slots[slot].info);
        let had = std::mem::replace(&mut info.images, has);
        self.images.change(slot, &had, &info.images);

        let is_new = info.node.is_none();
        // Any label can be the topology key of a constraint.
        let is_moved =
            info.node.as_ref().is_none_or(|old| !old.metadata.has_same_labels(&node.metadata));
        self.taint_epoch += u64::from(info.taints() != node.taints());
        info.set_node(node);
        let zone: Arc<str> = info.zone().into();

        if is_new {
            self.next_sequence += 1;
            self.slots[slot].sequence = self.next_sequence;
        }
        if is_new || self.slots[slot].zone != zone {
            self.slots[slot].zone = zone;
            self.is_order_stale = true;
        }

        self.topology_epoch += u64::from(is_moved);
        self.record_change(slot, Change::Node);
    }

    /// Takes a revision of a known node that is the same to all plugins, so that the old one can be
    /// freed.
    pub(crate) fn renew_node(&mut self, node: Arc<Node>) {
        if let Some(&slot) = self.by_name.get(node.meta().name()) {
            Arc::make_mut(&mut self.slots[slot].info).node = Some(node);
        }
    }

    /// Sets the usage of all nodes. Nodes that are not in the map have no metrics.
    pub(crate) fn set_usage(&mut self, used: &BTreeMap<String, NodeUsage>) {
        for slot in 0..self.slots.len() {
            let info = &self.slots[slot].info;
            let now = used.get(&*info.name).copied();
            if info.node.is_some() && info.used != now {
                Arc::make_mut(&mut self.slots[slot].info).used = now;
                self.record_change(slot, Change::Node);
            }
        }
    }

    /// The Pods of the node stay until they are deleted, too.
    pub(crate) fn remove_node(&mut self, name: &str) {
        let Some(&slot) = self.by_name.get(name) else { return };
        let info = Arc::make_mut(&mut self.slots[slot].info);
        info.node = None;
        info.allocatable = Resources::default();
        let had = std::mem::take(&mut info.images);
        self.images.change(slot, &had, &[]);

        self.topology_epoch += 1;
        self.is_order_stale = true;
        self.refresh();
        self.release_slot_if_unused(slot);
    }

    pub fn add_pod(&mut self, node: &str, pod: Arc<PodInfo>) {
        let slot = self.slot(node);
        self.count_terms(&pod, 1);
        Arc::make_mut(&mut self.slots[slot].info).add_pod(Arc::clone(&pod));
        self.record_change(slot, Change::added(pod));
    }

    pub fn remove_pod(&mut self, node: &str, uid: &str) -> Option<Arc<PodInfo>> {
        let slot = *self.by_name.get(node)?;
        let removed = Arc::make_mut(&mut self.slots[slot].info).remove_pod(uid);
        if let Some(pod) = &removed {
            self.count_terms(pod, -1);
            self.record_change(slot, Change::removed(pod));
        }
        self.release_slot_if_unused(slot);
        removed
    }

    pub(crate) fn replace_pod(&mut self, node: &str, before: &Arc<PodInfo>, pod: Arc<PodInfo>) {
        let slot = self.slot(node);
        self.count_terms(before, -1);
        self.count_terms(&pod, 1);
        Arc::make_mut(&mut self.slots[slot].info).replace_pod(before, Arc::clone(&pod));

        let old = &before.pod;
        let new = &pod.pod;

        // Counts depend on the demand, and on whether a Pod is terminating. Other changes leave
        // them valid.
        if !Arc::ptr_eq(&before.demand, &pod.demand)
            || old.metadata.is_terminating() != new.metadata.is_terminating()
        {
            self.record_change(slot, Change::removed(before));
            self.record_change(slot, Change::added(pod));
        } else if !Arc::ptr_eq(&old.status, &new.status) {
            self.record_change(slot, Change::PodStatus);
        }
    }

    /// Whether any Pod has affinity or anti-affinity terms.
    #[must_use]
    pub(crate) fn has_affinity(&self) -> bool {
        self.pods_with_affinity > 0
    }

    /// Whether any Pod has required anti-affinity terms.
    #[must_use]
    pub(crate) fn has_anti_affinity(&self) -> bool {
        self.pods_with_anti_affinity > 0
    }

    /// Updates the search order: zones alternate, and older nodes of a zone come first.
    pub fn refresh(&mut self) {
        if !self.is_order_stale {
            return;
        }

        let mut present: Vec<usize> =
            (0..self.slots.len()).filter(|slot| self.slots[*slot].info.node.is_some()).collect();
        present.stable_sort_by_key(|slot| self.slots[*slot].sequence);

        // A search that stops early then still sees nodes of all zones.
        let mut zones: Vec<Vec<usize>> = Vec::new();
        let mut number_of: SortedMap<&str, usize> = SortedMap::new();
        for slot in present {
            let number = *number_of.entry(&self.slots[slot].zone).or_insert(zones.len());
            if number == zones.len() {
                zones.push(Vec::new());
            }
            zones[number].push(slot);
        }

        // One node of each zone in turn.
        let longest = zones.iter().map(Vec::len).max().unwrap_or(0);
        self.order = (0..longest)
            .flat_map(|turn| zones.iter().filter_map(move |zone| zone.get(turn).copied()))
            .collect();
        for (node_index, slot) in self.order.iter().enumerate() {
            self.slots[*slot].node_index = node_index;
        }

        self.names = self.nodes().map(|node| Arc::clone(&node.name)).collect();
        self.is_order_stale = false;
        self.order_epoch += 1;
        self.topology_epoch += 1;
    }

    /// The Pods that are nominated for a node.
    #[must_use]
    pub(crate) fn nominated_on(&self, node: &str) -> &[Arc<PodInfo>] {
        self.nominated.on(node)
    }

    #[must_use]
    pub(crate) fn has_nominated(&self) -> bool {
        !self.nominated.is_empty()
    }

    /// Whether another Pod of the same or a higher priority is nominated.
    #[must_use]
    pub(crate) fn is_outranked(&self, pod: &PodInfo) -> bool {
        self.nominated.pods().any(|other| other.outranks(pod))
    }

    /// Nominates a Pod for a node. An earlier nomination is replaced.
    pub fn nominate(&mut self, node: &str, pod: Arc<PodInfo>) {
        self.withdraw(&pod.uid);
        if !node.is_empty() {
            self.nominated.add(node.into(), pod);
            self.record_node_change(node);
        }
    }

    /// Removes the nomination of a Pod. Returns whether there was one.
    pub fn withdraw(&mut self, uid: &str) -> bool {
        let Some(node) = self.nominated.remove(uid) else { return false };
        self.record_node_change(&node);
        true
    }

    #[must_use]
    pub(crate) fn nomination_of(&self, uid: &str) -> Option<Arc<str>> {
        self.nominated.of(uid).cloned()
    }

    fn record_node_change(&mut self, node: &str) {
        if let Some(&slot) = self.by_name.get(node) {
            self.record_change(slot, Change::Node);
        }
    }

    fn record_change(&mut self, slot: usize, change: Change) {
        self.changes.push(slot, change, self.slots.len());
    }

    fn count_terms(&mut self, pod: &PodInfo, change: isize) {
        let terms = &pod.demand.terms;
        self.pods_with_affinity = self
            .pods_with_affinity
            .saturating_add_signed(if terms.is_empty() { 0 } else { change });
        self.pods_with_anti_affinity = self
            .pods_with_anti_affinity
            .saturating_add_signed(if terms.anti_affinity.is_empty() { 0 } else { change });
    }

    /// The slot of a node, which is created if necessary: a Pod can be known before its node.
    fn slot(&mut self, name: &str) -> usize {
        if let Some(slot) = self.by_name.get(name) {
            return *slot;
        }

        let name: Arc<str> = name.into();
        let info = Arc::new(NodeInfo::new(Arc::clone(&name)));
        let fresh = Slot { info, zone: Arc::default(), sequence: 0, node_index: 0 };
        let slot = match self.free_slots.pop() {
            Some(slot) => {
                self.slots[slot] = fresh;
                slot
            }
            None => {
                self.slots.push(fresh);
                self.slots.len() - 1
            }
        };
        self.by_name.insert(name, slot);
        slot
    }

    /// A slot lives until both its node and its Pods are gone.
    fn release_slot_if_unused(&mut self, slot: usize) {
        let info = &self.slots[slot].info;
        if info.node.is_none() && info.pods.is_empty() {
            self.by_name.swap_remove(&info.name);
            self.free_slots.push(slot);
        }
    }
}

//! Counts the relevant Pods in each domain. A [`Counter`] decides which Pods are relevant, once for
//! all Pods with the same demand.

use std::sync::Arc;

use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::{Change, Snapshot};

use super::domains::{Domains, Topologies};

/// Indexes of entries, each with what a Pod adds to it.
pub type Weights = Vec<(usize, i32)>;

/// [`Weights`] that are kept for Pods with the same demand.
type KnownWeights = Box<[(usize, i32)]>;

/// Decides which Pods count, and for which entries.
pub trait Counter {
    /// What a Pod adds. The result must be the same for all Pods with the same demand.
    fn weights_of(&self, other: &PodInfo, entries: &mut Entries) -> Weights;
    /// Whether a Pod does not count at the moment, because it is terminating for example.
    fn is_excluded(&self, other: &PodInfo) -> bool {
        let _ = other;
        false
    }
    /// Whether the Pods of a node count for an entry.
    fn is_eligible(&self, entry: usize, node: &NodeInfo) -> bool {
        let _ = (entry, node);
        true
    }

    /// Whether [`Self::is_eligible`] depends on taints. Then every cordon needs a new count.
    fn reads_taints(&self) -> bool {
        false
    }
}

/// The topology keys of a tally, one per entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entries(Vec<String>);

impl Entries {
    /// Keeps the order. A key may occur twice.
    #[must_use]
    pub fn of(keys: impl IntoIterator<Item = String>) -> Self {
        Self(keys.into_iter().collect())
    }

    /// The index of the entry for a key. It is added if necessary.
    pub fn entry(&mut self, key: &str) -> usize {
        self.0.iter().position(|known| known == key).unwrap_or_else(|| {
            self.0.push(key.to_owned());
            self.0.len() - 1
        })
    }
}

/// The Pod counts of one entry.
#[derive(Clone, Debug)]
pub struct Tally {
    pub domains: Arc<Domains>,
    /// One count per domain. The last one, for nodes without the label, is always 0.
    pub counts: Vec<i32>,
    pub sum: i64,
    /// Nodes that do not count. Empty if all nodes count.
    excluded: Vec<bool>,
}

/// The tallies of several entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tallies {
    entries: Entries,
    tallies: Vec<Tally>,
    /// Indexed by the number of the demand.
    known: Vec<Option<KnownWeights>>,
    /// How far the snapshot's log of changes has been applied.
    position: u64,
    /// The epochs of topology, namespaces and taints for which the counts hold.
    epochs: Option<[u64; 3]>,
}

impl Tally {
    fn new(
        entry: usize,
        domains: Arc<Domains>,
        snapshot: &Snapshot,
        counter: &dyn Counter,
    ) -> Self {
        let mut excluded: Vec<bool> =
            snapshot.nodes().map(|node| !counter.is_eligible(entry, node)).collect();
        if !excluded.contains(&true) {
            excluded.clear();
        }
        Self { counts: vec![0; domains.len + 1], domains, sum: 0, excluded }
    }

    /// Whether the Pods of a node count.
    #[must_use]
    pub(crate) fn is_eligible(&self, node_index: usize) -> bool {
        self.excluded.get(node_index).is_none_or(|excluded| !excluded)
    }

    /// Whether all nodes count.
    #[must_use]
    pub(crate) fn is_everywhere(&self) -> bool {
        self.excluded.is_empty()
    }

    /// For each domain, whether it has a node that counts.
    #[must_use]
    pub(crate) fn present(&self) -> Vec<bool> {
        let mut present = vec![self.excluded.is_empty(); self.domains.len];
        if !self.excluded.is_empty() {
            let nodes =
                self.domains.by_node.iter().zip(&self.excluded).filter(|(_, excluded)| !**excluded);
            for (domain, _) in nodes {
                if let Some(one) = present.get_mut(*domain as usize) {
                    *one = true;
                }
            }
        }
        present
    }

    fn add(&mut self, node_index: usize, weight: i32) {
        let domain = self.domains.by_node[node_index] as usize;
        if domain < self.domains.len && self.is_eligible(node_index) {
            self.counts[domain] += weight;
            self.sum += i64::from(weight);
        }
    }
}

impl Tallies {
    #[must_use]
    pub(crate) fn new(entries: Entries) -> Self {
        Self { entries, ..Self::default() }
    }

    #[must_use]
    pub(crate) fn all(&self) -> &[Tally] {
        &self.tallies
    }

    /// Applies the changes since the last call. The counter must be the same every time.
    pub(crate) fn update(
        &mut self,
        snapshot: &Snapshot,
        topologies: &mut Topologies,
        counter: &dyn Counter,
    ) {
        // The log of changes is of no use if it has a gap, or if nodes or namespaces have changed
        // under it. Then all Pods are counted again.
        let taint_epoch = if counter.reads_taints() { snapshot.taint_epoch() } else { 0 };
        let epochs = Some([snapshot.topology_epoch(), snapshot.namespaces.epoch, taint_epoch]);
        let changes = snapshot.changes();
        let since = changes.since(self.position).filter(|_| self.epochs == epochs);

        match since {
            None => {
                self.epochs = epochs;
                self.known.clear();
                self.tallies.clear();
                self.add_tallies(snapshot, topologies, counter);
                for (node_index, node) in snapshot.nodes().enumerate() {
                    for (pod, demand) in node.pods.iter().zip(&node.demands) {
                        if self.may_count(*demand) {
                            self.count(node_index, pod, 1, snapshot, topologies, counter);
                        }
                    }
                }
            }
            Some(since) => {
                for (slot, change) in since {
                    let (pod, sign) = match change {
                        Change::Added(pod, demand) if self.may_count(*demand) => (pod, 1),
                        Change::Removed(pod, demand) if self.may_count(*demand) => (pod, -1),
                        _ => continue,
                    };
                    if let Some(node_index) = snapshot.node_index_of(slot) {
                        self.count(node_index, pod, sign, snapshot, topologies, counter);
                    }
                }
            }
        }

        self.position = changes.position();
    }

    /// False if Pods with the demand of this number are known to add nothing.
    fn may_count(&self, demand: u32) -> bool {
        self.known
            .get(demand as usize)
            .and_then(Option::as_ref)
            .is_none_or(|weights| !weights.is_empty())
    }

    /// Adds a Pod with a `sign` of 1, and takes it away with -1.
    fn count(
        &mut self,
        node_index: usize,
        pod: &PodInfo,
        sign: i32,
        snapshot: &Snapshot,
        topologies: &mut Topologies,
        counter: &dyn Counter,
    ) {
        let number = pod.demand.number as usize;
        // A demand that is not shared has no entry in `known`.
        if number == 0 {
            let weights = if counter.is_excluded(pod) {
                Weights::new()
            } else {
                counter.weights_of(pod, &mut self.entries)
            };
            self.add_tallies(snapshot, topologies, counter);
            for (entry, weight) in &weights {
                self.tallies[*entry].add(node_index, sign * weight);
            }
            return;
        }

        if self.known.len() <= number {
            self.known.resize(number + 1, None);
        }
        if self.known[number].is_none() {
            self.known[number] = Some(counter.weights_of(pod, &mut self.entries).into());
            self.add_tallies(snapshot, topologies, counter);
        }
        let Some(weights) = &self.known[number] else { return };
        if !weights.is_empty() && !counter.is_excluded(pod) {
            for (entry, weight) in weights {
                self.tallies[*entry].add(node_index, sign * weight);
            }
        }
    }

    /// Gives each entry that the counter has added meanwhile an empty tally.
    fn add_tallies(
        &mut self,
        snapshot: &Snapshot,
        topologies: &mut Topologies,
        counter: &dyn Counter,
    ) {
        while let Some(key) = self.entries.0.get(self.tallies.len()) {
            let domains = topologies.get(key, snapshot);
            self.tallies.push(Tally::new(self.tallies.len(), domains, snapshot, counter));
        }
    }
}

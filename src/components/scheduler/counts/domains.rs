//! Topology domains: groups the nodes by the value of a label.

use std::sync::Arc;

use podlab_engine::{FastMap, SortedMap};

use crate::snapshot::Snapshot;

/// The domains of one topology key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Domains {
    /// The domain of each node, in search order; `len` for nodes without the label.
    pub by_node: Vec<u32>,
    pub len: usize,
    /// Whether every domain has exactly one node.
    pub is_one_each: bool,
}

/// The domains of all topology keys that were used.
#[derive(Clone, Debug, Default)]
pub struct Topologies {
    epoch: u64,
    by_key: SortedMap<String, Arc<Domains>>,
}

impl Domains {
    fn of(key: &str, snapshot: &Snapshot) -> Self {
        let mut numbers: FastMap<&str, u32> = FastMap::default();
        let mut by_node = Vec::with_capacity(snapshot.len());
        for node in snapshot.nodes() {
            let number = node.labels().get(key).map(|value| {
                let next = numbers.len() as u32;
                *numbers.entry(value).or_insert(next)
            });
            by_node.push(number.unwrap_or(u32::MAX));
        }

        let len = numbers.len();
        let is_one_each = by_node.iter().filter(|number| **number != u32::MAX).count() == len;
        for number in by_node.iter_mut().filter(|number| **number == u32::MAX) {
            *number = len as u32;
        }
        Self { by_node, len, is_one_each }
    }

    /// The domain of a node. `None` if it does not have the label.
    #[must_use]
    pub(crate) fn at(&self, node_index: usize) -> Option<usize> {
        let number = self.by_node[node_index] as usize;
        (number < self.len).then_some(number)
    }
}

impl Topologies {
    pub fn get(&mut self, key: &str, snapshot: &Snapshot) -> Arc<Domains> {
        if self.epoch != snapshot.topology_epoch() {
            self.epoch = snapshot.topology_epoch();
            self.by_key.clear();
        }
        if let Some(known) = self.by_key.get(key) {
            return Arc::clone(known);
        }
        let domains = Arc::new(Domains::of(key, snapshot));
        self.by_key.insert(key.to_owned(), Arc::clone(&domains));
        domains
    }
}

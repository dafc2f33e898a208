//! What plugins need to evaluate all nodes at once: values that are kept between cycles, and a
//! compact form of their results.

use std::any::{Any, TypeId};
use std::fmt;
use std::sync::Arc;

use crate::framework::Rejection;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

use super::domains::{Domains, Topologies};

/// Values that plugins keep for Pods with the same [`Demand`](crate::demand::Demand), one per type.
#[derive(Default)]
pub struct PluginCache(Vec<(TypeId, Box<dyn Any + Send + Sync>)>);

impl PluginCache {
    /// The value of this type. It is created on first use.
    pub fn of<T: Any + Default + Send + Sync>(&mut self) -> &mut T {
        let id = TypeId::of::<T>();
        let index = self
            .0
            .iter()
            .position(|(known, value)| *known == id && value.is::<T>())
            .unwrap_or_else(|| {
                self.0.push((id, Box::<T>::default()));
                self.0.len() - 1
            });
        self.0[index].1.downcast_mut().expect("the value was found by its type")
    }
}

impl fmt::Debug for PluginCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Memory({} values)", self.0.len())
    }
}

/// What a plugin can use to evaluate all nodes at once.
pub struct BulkContext<'a> {
    pub pod: &'a PodInfo,
    pub snapshot: &'a Snapshot,
    pub topologies: &'a mut Topologies,
    pub cache: &'a mut PluginCache,
}

/// The result of a plugin for each domain.
#[derive(Clone, Debug)]
pub struct Mask {
    pub domains: Arc<Domains>,
    /// For each domain 0, or one more than an index of `answers`. The last entry is for nodes
    /// without the label.
    pub verdicts: Vec<u8>,
    pub answers: Vec<Rejection>,
}

impl Mask {
    /// The entry of `verdicts` for a node.
    #[must_use]
    pub(crate) fn at(&self, node_index: usize) -> u8 {
        self.verdicts[self.domains.by_node[node_index] as usize]
    }
}

//! A node with its Pods and their total requests.
//!
//! Models `pkg/scheduler/framework/types.go`, `NodeInfo`.

use std::sync::Arc;

use podlab_model::core::{Node, Taint};
use podlab_model::node::NodeExt;
use podlab_model::resources::NonZeroRequests;
use podlab_model::selector::Labels;
use podlab_model::{Meta, Resources, well_known};

use super::pod_info::PodInfo;

/// A node with its Pods, including assumed ones.
#[derive(Clone, Debug, Default)]
pub struct NodeInfo {
    pub name: Arc<str>,
    /// `None` if only Pods refer to the node.
    pub node: Option<Arc<Node>>,
    pub allocatable: Resources,
    /// The sum of the requests of its Pods.
    pub requested: Resources,
    /// The requests for scoring, where containers without requests count as small ones.
    pub non_zero: NonZeroRequests,
    pub pods: Vec<Arc<PodInfo>>,
    /// The number of the demand of each of `pods`, so that a count need not read the Pods of other
    /// workloads.
    pub(crate) demands: Vec<u32>,
    pub is_unschedulable: bool,
    /// Names, with sizes in bytes.
    pub images: Vec<(Arc<str>, i64)>,
    /// Set if there are node metrics.
    pub used: Option<NodeUsage>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeUsage {
    /// In thousandths.
    pub milli_cpu: i64,
    /// In bytes.
    pub memory: i64,
}

impl NodeInfo {
    #[must_use]
    pub fn new(name: Arc<str>) -> Self {
        Self { name, ..Self::default() }
    }

    pub(crate) fn set_node(&mut self, node: Arc<Node>) {
        self.allocatable =
            Resources::of(node.status.as_ref().and_then(|status| status.allocatable.as_ref()));
        self.is_unschedulable = node.is_unschedulable();
        self.node = Some(node);
    }

    pub(crate) fn add_pod(&mut self, pod: Arc<PodInfo>) {
        self.requested.add(&pod.demand.requests);
        self.non_zero.milli_cpu =
            self.non_zero.milli_cpu.wrapping_add(pod.demand.non_zero.milli_cpu);
        self.non_zero.memory = self.non_zero.memory.wrapping_add(pod.demand.non_zero.memory);
        self.demands.push(pod.demand.number);
        self.pods.push(pod);
    }

    /// Returns the Pod if it was on this node.
    pub(crate) fn remove_pod(&mut self, uid: &str) -> Option<Arc<PodInfo>> {
        let index = self.pods.iter().position(|pod| &*pod.uid == uid)?;
        let pod = self.pods.swap_remove(index);
        self.demands.swap_remove(index);
        self.requested.subtract(&pod.demand.requests);
        self.non_zero.milli_cpu =
            self.non_zero.milli_cpu.wrapping_sub(pod.demand.non_zero.milli_cpu);
        self.non_zero.memory = self.non_zero.memory.wrapping_sub(pod.demand.non_zero.memory);
        Some(pod)
    }

    pub(crate) fn replace_pod(&mut self, before: &Arc<PodInfo>, pod: Arc<PodInfo>) {
        match self.pods.iter().position(|other| Arc::ptr_eq(other, before)) {
            // The Pod moves to the end here too, so that the order does not depend on whether its
            // demand was shared.
            Some(index) if Arc::ptr_eq(&before.demand, &pod.demand) => {
                self.pods.swap_remove(index);
                self.demands.swap_remove(index);
                self.demands.push(pod.demand.number);
                self.pods.push(pod);
            }
            _ => {
                self.remove_pod(&before.uid);
                self.add_pod(pod);
            }
        }
    }

    #[must_use]
    pub(crate) fn taints(&self) -> &[Taint] {
        self.node.as_ref().map_or(&[], |node| node.taints())
    }

    #[must_use]
    pub fn labels(&self) -> &Labels {
        static NONE: Labels = Labels::new();
        self.node.as_ref().map_or(&NONE, |node| node.metadata.label_map())
    }

    /// The unrequested amount of a resource.
    #[must_use]
    pub fn free(&self, resource: &str) -> i64 {
        self.allocatable.amount(resource) - self.requested.amount(resource)
    }

    /// Region and zone. Source: `component-helpers/node/topology/helpers.go`, `GetZoneKey`.
    #[must_use]
    pub(crate) fn zone(&self) -> String {
        let zone = self.first_label([well_known::ZONE_LABEL, well_known::BETA_ZONE_LABEL]);
        let region = self.first_label([well_known::REGION_LABEL, well_known::BETA_REGION_LABEL]);
        format!("{region}/{zone}")
    }

    /// The value of the first of these labels that the node has, or an empty one.
    fn first_label(&self, keys: [&str; 2]) -> &str {
        keys.iter().find_map(|key| self.labels().get(*key)).map_or("", String::as_str)
    }
}

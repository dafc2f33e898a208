//! # TaintToleration
//! A node with a taint rejects all Pods that do not tolerate it. Try it: `kubectl taint nodes
//! node-2 disk=slow:NoSchedule`
//!
//! Models `pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go`.

use podlab_model::core::Taint;
use podlab_model::toleration::is_tolerated;

use super::{Order, normalize_by_greatest};
use crate::framework::{ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, Rejection, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// Since v1.35 the message does not name the taint.
pub(crate) const REASON: &str = "node(s) had untolerated taint(s)";

#[derive(Clone, Copy, Debug)]
pub struct TaintToleration;

impl Plugin for TaintToleration {
    fn name(&self) -> &'static str {
        "TaintToleration"
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl Filter for TaintToleration {
    fn filter(&self, _: &CycleState, pod: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        if tolerates(pod, node) { Ok(()) } else { Err(Rejection::unresolvable(REASON)) }
    }

    fn is_local(&self) -> bool {
        true
    }
}

impl Score for TaintToleration {
    /// The number of `PreferNoSchedule` taints that are not tolerated.
    fn score(&self, _: &CycleState, pod: &PodInfo, node: &NodeInfo) -> i64 {
        let disliked = node.taints().iter().filter(|taint| taint.effect == "PreferNoSchedule");
        disliked.filter(|taint| !is_tolerated(pod.tolerations(), taint)).count() as i64
    }

    fn normalize(&self, _: &CycleState, scores: &mut [i64]) {
        normalize_by_greatest(scores, Order::LowestFirst);
    }

    fn is_local(&self) -> bool {
        true
    }
}

impl Enqueue for TaintToleration {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(node) => tolerates(pod, node).into(),
            ClusterEvent::NodeUpdated(old, new) => {
                (!tolerates(pod, old) && tolerates(pod, new)).into()
            }
            ClusterEvent::UnscheduledPodUpdated(old, new) => {
                (old.tolerations() != new.tolerations()).into()
            }
            _ => Hint::Skip,
        }
    }
}

/// The taints that exclude a Pod from a node.
pub fn untolerated<'a>(pod: &'a PodInfo, node: &'a NodeInfo) -> impl Iterator<Item = &'a Taint> {
    let taints = node.taints().iter();
    let repelling = taints.filter(|taint| matches!(&*taint.effect, "NoSchedule" | "NoExecute"));
    repelling.filter(|taint| !is_tolerated(pod.tolerations(), taint))
}

/// Whether no taint excludes a Pod from a node.
pub(super) fn tolerates(pod: &PodInfo, node: &NodeInfo) -> bool {
    untolerated(pod, node).next().is_none()
}

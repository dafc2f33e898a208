//! Why the scheduler did not put a Pod into each lane.

use serde::Serialize;

use podlab_model::{Meta, Pod};
use podlab_scheduler::FilterRejection;

use crate::source::Source;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Refusal {
    pub lane: usize,
    pub why: Misfit,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Misfit {
    NoCpu,
    NoMemory,
    /// Too little of another resource, or too many Pods.
    NoRoom,
    Taint,
    Cordoned,
    /// The node selector or the node affinity of the Pod.
    Labels,
    /// The affinity or anti-affinity between Pods.
    Neighbours,
    Spread,
    PortTaken,
    /// Its claim is not bound, or its disk cannot be used from there.
    Volume,
    /// With the name of the scheduler's plugin.
    Other(&'static str),
}

impl Misfit {
    #[must_use]
    pub(crate) fn is_no_room(&self) -> bool {
        matches!(self, Self::NoCpu | Self::NoMemory | Self::NoRoom)
    }

    fn of(rejection: &FilterRejection) -> Self {
        let lacks = |reason: &str| rejection.reasons.iter().any(|it| it == reason);
        match rejection.plugin {
            Some("NodeResourcesFit") if lacks("Insufficient cpu") => Self::NoCpu,
            Some("NodeResourcesFit") if lacks("Insufficient memory") => Self::NoMemory,
            Some("NodeResourcesFit") => Self::NoRoom,
            Some("TaintToleration") => Self::Taint,
            Some("NodeUnschedulable") => Self::Cordoned,
            // The framework itself rejects the nodes that an affinity has ruled out by name.
            Some("NodeAffinity" | "NodeName") | None => Self::Labels,
            Some("InterPodAffinity") => Self::Neighbours,
            Some("PodTopologySpread") => Self::Spread,
            Some("NodePorts") => Self::PortTaken,
            Some(plugin) if plugin.contains("Volume") => Self::Volume,
            Some(plugin) => Self::Other(plugin),
        }
    }
}

/// By lane; the first node of a lane answers for it. Empty for a Pod that has a node, or that no
/// scheduler has tried.
pub(crate) fn refusals(source: &Source<'_>, pod: &Pod) -> Vec<Refusal> {
    if !pod.node_name().is_empty() {
        return Vec::new();
    }
    let decision = source.cluster.decision(pod.metadata.namespace(), pod.metadata.name());
    let Some(attempt) = decision.and_then(|decision| decision.last()) else { return Vec::new() };

    let mut lanes = vec![attempt.pre_filter.as_ref(); source.seating.count()];
    for (index, node) in attempt.node_names().iter().enumerate() {
        if let Some(lane) = source.seating.lane_of(node) {
            lanes[lane] = lanes[lane].or(attempt.rejection(index));
        }
    }

    let rejections = lanes.into_iter().enumerate();
    rejections.filter_map(|(lane, it)| Some(Refusal { lane, why: Misfit::of(it?) })).collect()
}

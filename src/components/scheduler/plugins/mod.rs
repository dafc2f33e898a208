//! The scheduler plugins, one file each, with the names that Kubernetes uses.
//!
//! **Not modelled:** GangScheduling and other plugins that are off by default in v1.36.
//! DynamicResources assumes a cluster without ResourceClaims.

pub mod default_preemption;
pub mod dynamic_resources;
pub mod image_locality;
pub mod inter_pod_affinity;
pub mod node_affinity;
pub mod node_declared_features;
pub mod node_name;
pub mod node_ports;
pub mod node_resources_balanced_allocation;
pub mod node_resources_fit;
pub mod node_unschedulable;
pub mod node_volume_limits;
pub mod pod_topology_spread;
pub mod priority_sort;
pub mod real_use;
pub mod scheduling_gates;
pub mod scoring_strategy;
pub mod taint_toleration;
pub mod volume_binding;
pub mod volume_restrictions;
pub mod volume_zone;

use std::sync::Arc;

use super::framework::Plugin;

/// Source: `pkg/scheduler/apis/config/v1/default_plugins.go`.
#[must_use]
pub(crate) fn default_set() -> Vec<(Arc<dyn Plugin>, i64)> {
    vec![
        (Arc::new(scheduling_gates::SchedulingGates), 0),
        (Arc::new(node_unschedulable::NodeUnschedulable), 0),
        (Arc::new(node_name::NodeName), 0),
        (Arc::new(taint_toleration::TaintToleration), 3),
        (Arc::new(node_affinity::NodeAffinity::default()), 2),
        (Arc::new(node_ports::NodePorts), 0),
        (Arc::new(node_resources_fit::NodeResourcesFit::default()), 1),
        (Arc::new(volume_restrictions::VolumeRestrictions), 0),
        (Arc::new(node_volume_limits::NodeVolumeLimits), 0),
        (Arc::new(volume_binding::VolumeBinding), 0),
        (Arc::new(volume_zone::VolumeZone), 0),
        (Arc::new(pod_topology_spread::PodTopologySpread::default()), 2),
        (Arc::new(inter_pod_affinity::InterPodAffinity::default()), 2),
        (Arc::new(dynamic_resources::DynamicResources), 0),
        (Arc::new(default_preemption::DefaultPreemption::default()), 0),
        (Arc::new(node_resources_balanced_allocation::NodeResourcesBalancedAllocation), 1),
        (Arc::new(image_locality::ImageLocality), 1),
        (Arc::new(node_declared_features::NodeDeclaredFeatures), 0),
    ]
}

/// Plugins that are off by default, with their weights.
#[must_use]
pub(crate) fn optional_set() -> Vec<(Arc<dyn Plugin>, i64)> {
    vec![(Arc::new(real_use::RealUse), 1)]
}

/// Divides the scores by the highest one. Source:
/// `pkg/scheduler/framework/plugins/helper/normalize_score.go`.
pub(super) fn normalize_by_greatest(scores: &mut [i64], order: Order) {
    let greatest = scores.iter().copied().max().unwrap_or(0);
    if greatest == 0 {
        scores.fill(if order == Order::LowestFirst { 100 } else { 0 });
        return;
    }
    for score in scores {
        // Below 2^53 the truncated quotient equals Go's integer division, and the compiler can
        // vectorize it.
        let share = ((100 * *score) as f64 / greatest as f64) as i64;
        *score = if order == Order::LowestFirst { 100 - share } else { share };
    }
}

/// Which raw score is the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    HighestFirst,
    LowestFirst,
}

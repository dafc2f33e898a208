//! The scoring strategies of NodeResourcesFit: `LeastAllocated`, `MostAllocated` and
//! `RequestedToCapacityRatio`.
//!
//! Models `least_allocated.go`, `most_allocated.go`, `requested_to_capacity_ratio.go` and
//! `resource_allocation.go` of `pkg/scheduler/framework/plugins/noderesources`, with integers as
//! upstream.

use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// Source: `framework/interface.go`, `MaxNodeScore`.
const MAX_SCORE: i64 = 100;
/// The highest score of a point in a shape. Source: `apis/config/types.go`,
/// `MaxCustomPriorityScore`.
const MAX_POINT: i64 = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScoringStrategy {
    pub kind: Strategy,
    /// With their weights.
    pub resources: Vec<(String, i64)>,
}

/// Which nodes get a high score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// Those with few requests.
    LeastAllocated,
    /// Those with many requests.
    MostAllocated,
    /// According to a shape: points of utilization in percent and score from 0 to 10.
    RequestedToCapacityRatio(Vec<(i64, i64)>),
}

impl Default for ScoringStrategy {
    /// Source: `pkg/scheduler/apis/config/v1/defaults.go`, `SetDefaults_NodeResourcesFitArgs`.
    fn default() -> Self {
        Self {
            kind: Strategy::LeastAllocated,
            resources: vec![("cpu".to_owned(), 1), ("memory".to_owned(), 1)],
        }
    }
}

impl ScoringStrategy {
    /// The score of a node with the Pod on it.
    #[must_use]
    pub(crate) fn score(&self, pod: &PodInfo, node: &NodeInfo) -> i64 {
        let mut sum = 0;
        let mut weights = 0;
        for (resource, weight) in &self.resources {
            let (capacity, requested) = amounts(resource, pod, node);
            if capacity == 0 {
                continue;
            }
            let score = self.of_resource(requested, capacity);

            // With a shape, a resource that scores 0 does not lower the average.
            if score > 0 || !matches!(self.kind, Strategy::RequestedToCapacityRatio(_)) {
                sum += score * weight;
                weights += weight;
            }
        }

        match self.kind {
            _ if weights == 0 => 0,
            Strategy::RequestedToCapacityRatio(_) => (sum as f64 / weights as f64).round() as i64,
            _ => sum / weights,
        }
    }

    /// From about 80 PiB on, the products wrap around, as in Go.
    fn of_resource(&self, requested: i64, capacity: i64) -> i64 {
        match &self.kind {
            Strategy::LeastAllocated if requested > capacity => 0,
            Strategy::LeastAllocated => {
                capacity.wrapping_sub(requested).wrapping_mul(MAX_SCORE) / capacity
            }
            Strategy::MostAllocated => requested.min(capacity).wrapping_mul(MAX_SCORE) / capacity,
            Strategy::RequestedToCapacityRatio(points) => {
                let used =
                    if requested > capacity { 100 } else { requested.wrapping_mul(100) / capacity };
                curve(points, used)
            }
        }
    }
}

/// The capacity of a node, and its requests with the Pod. Containers without requests count as
/// small ones. An extended resource that the Pod does not request is ignored.
fn amounts(resource: &str, pod: &PodInfo, node: &NodeInfo) -> (i64, i64) {
    let capacity = node.allocatable.amount(resource);
    let own = &node.non_zero;
    let wanted = &pod.demand.non_zero;
    match resource {
        "cpu" => (capacity, own.milli_cpu.wrapping_add(wanted.milli_cpu)),
        "memory" => (capacity, own.memory.wrapping_add(wanted.memory)),
        _ => match pod.demand.requests.amount(resource) {
            0 if resource != "ephemeral-storage" => (0, 0),
            amount => (capacity, node.requested.amount(resource).wrapping_add(amount)),
        },
    }
}

/// Interpolates between the points. Source: `helper/shape_score.go`, `BuildBrokenLinearFunction`.
fn curve(points: &[(i64, i64)], used: i64) -> i64 {
    for (index, &(at, score)) in points.iter().enumerate() {
        if used <= at {
            let Some(&(before, low)) = index.checked_sub(1).map(|index| &points[index]) else {
                return scaled(score);
            };
            return scaled(low) + (scaled(score) - scaled(low)) * (used - before) / (at - before);
        }
    }
    points.last().map_or(0, |(_, score)| scaled(*score))
}

/// The score of a point of a shape, on the scale of node scores.
fn scaled(score: i64) -> i64 {
    score * MAX_SCORE / MAX_POINT
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::{node, pod};

    fn score(kind: Strategy, cpu: &str, memory: &str) -> i64 {
        let mut info = node("n", "4", "16Gi").info();
        info.add_pod(pod("a").requests(cpu, memory).info());
        let strategy = ScoringStrategy { kind, ..ScoringStrategy::default() };
        strategy.score(&pod("b").requests("500m", "1Gi").info(), &info)
    }

    #[test]
    fn least_and_most_allocated_are_opposites() {
        assert_eq!(score(Strategy::LeastAllocated, "2", "4Gi"), 52);
        assert_eq!(score(Strategy::MostAllocated, "2", "4Gi"), (62 + 31) / 2);
    }

    #[test]
    fn the_score_follows_the_configured_shape() {
        let points = vec![(0, 0), (50, 10), (100, 0)];
        // 62 % of the CPU gives 76, and 31 % of the memory gives 62.
        assert_eq!(score(Strategy::RequestedToCapacityRatio(points.clone()), "2", "4Gi"), 69);
        // A full CPU gives 0 and has no weight. 12 % of the memory gives 24.
        assert_eq!(score(Strategy::RequestedToCapacityRatio(points), "3500m", "1Gi"), 24);
    }
}

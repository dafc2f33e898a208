//! # RealUse
//! Prefers nodes with a low actual usage, while all other plugins use requests. This plugin is not
//! a part of Kubernetes and is off by default. Real clusters have similar ones (Trimaran,
//! crane-scheduler). It uses the data of metrics-server, or else annotations of the Node: `kubectl
//! annotate node node-1 podlab.dev/cpu-use=1500m podlab.dev/memory-use=3Gi`
//!
//! A node without metrics gets half of the points.

use podlab_model::{Meta, Quantity};

use crate::framework::{CycleState, Plugin, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// The name in a `KubeSchedulerConfiguration`.
pub const NAME: &str = "RealUse";
/// The annotation with the CPU usage.
pub(crate) const CPU_USE: &str = "podlab.dev/cpu-use";
/// The annotation with the memory usage.
pub(crate) const MEMORY_USE: &str = "podlab.dev/memory-use";

/// The score of a node without metrics.
const UNKNOWN: i64 = 50;

#[derive(Clone, Copy, Debug)]
pub struct RealUse;

impl Plugin for RealUse {
    fn name(&self) -> &'static str {
        NAME
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
}

impl Score for RealUse {
    /// The free share of CPU or memory in percent, whichever is lower.
    fn score(&self, _: &CycleState, _: &PodInfo, node: &NodeInfo) -> i64 {
        let measured = node.used;
        let cpu = measured
            .map(|used| used.milli_cpu)
            .or_else(|| use_of(node, CPU_USE).map(Quantity::milli_value));
        let memory = measured
            .map(|used| used.memory)
            .or_else(|| use_of(node, MEMORY_USE).map(Quantity::value));
        let cpu = free(cpu, node.allocatable.milli_cpu);
        let memory = free(memory, node.allocatable.memory);
        cpu.into_iter().chain(memory).min().unwrap_or(UNKNOWN)
    }

    fn is_local(&self) -> bool {
        true
    }

    fn is_absolute(&self) -> bool {
        true
    }
}

/// The usage annotations of a node.
#[must_use]
pub(crate) fn annotations(node: &NodeInfo) -> [Option<&str>; 2] {
    [CPU_USE, MEMORY_USE].map(|key| node.node.as_ref()?.metadata.annotation(key))
}

fn use_of(node: &NodeInfo, key: &str) -> Option<Quantity> {
    node.node.as_ref()?.metadata.annotation(key).and_then(|text| Quantity::parse(text).ok())
}

fn free(used: Option<i64>, capacity: i64) -> Option<i64> {
    let used = used.filter(|_| capacity > 0)?;
    Some(capacity.saturating_sub(used).clamp(0, capacity).saturating_mul(100) / capacity)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fixture::{node, pod};

    #[test]
    fn the_scarcest_resource_determines_the_score() {
        let score = |annotations: serde_json::Value| {
            let mut fixture = node("n", "4", "16Gi");
            fixture.0["metadata"]["annotations"] = annotations;
            RealUse.score(&CycleState::default(), &pod("p").info(), &fixture.info())
        };
        assert_eq!(score(json!({CPU_USE: "1", MEMORY_USE: "12Gi"})), 25);
        assert_eq!(score(json!({CPU_USE: "1"})), 75);
        assert_eq!(score(json!({})), 50);
    }
}

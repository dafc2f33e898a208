//! # NodeResourcesBalancedAllocation
//! Prefers nodes where CPU and memory will be equally allocated.
//!
//! Models `pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go` of v1.36, which
//! scores the change.

use crate::framework::{CycleState, Plugin, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

#[derive(Clone, Copy, Debug)]
pub struct NodeResourcesBalancedAllocation;

impl Plugin for NodeResourcesBalancedAllocation {
    fn name(&self) -> &'static str {
        "NodeResourcesBalancedAllocation"
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
}

impl Score for NodeResourcesBalancedAllocation {
    /// A Pod without CPU and memory requests does not change the balance.
    fn pre_score(&self, _: &mut CycleState, pod: &PodInfo, _: &Snapshot, _: &[usize]) -> bool {
        pod.demand.requests.milli_cpu != 0 || pod.demand.requests.memory != 0
    }

    fn score(&self, _: &CycleState, pod: &PodInfo, node: &NodeInfo) -> i64 {
        let without = balance(node, 0, 0);
        let with = balance(node, pod.demand.requests.milli_cpu, pod.demand.requests.memory);
        // 75 if the Pod leaves the balance as it is, up to 100 if it improves it, down to 50
        // otherwise.
        50 + (50 + with - without) / 2
    }

    fn is_local(&self) -> bool {
        true
    }

    fn is_absolute(&self) -> bool {
        true
    }
}

/// 100 if CPU and memory are equally allocated, less the greater the difference.
fn balance(node: &NodeInfo, milli_cpu: i64, memory: i64) -> i64 {
    let cpu =
        fraction(node.allocatable.milli_cpu, node.requested.milli_cpu.wrapping_add(milli_cpu));
    let memory = fraction(node.allocatable.memory, node.requested.memory.wrapping_add(memory));

    let deviation = match (cpu, memory) {
        (Some(cpu), Some(memory)) => ((cpu - memory) / 2.0).abs(),
        _ => 0.0,
    };
    // Truncates, as Go's conversion from float to integer does.
    ((1.0 - deviation) * 100.0) as i64
}

/// The allocated share of a resource. `None` if the node has none of it.
fn fraction(allocatable: i64, requested: i64) -> Option<f64> {
    (allocatable != 0).then(|| (requested as f64 / allocatable as f64).min(1.0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::{node, pod};

    /// Worked examples.
    #[test]
    fn the_balance_score_compares_before_and_after() {
        let score = |cpu: &str, memory: &str| {
            let mut info = node("n", "4", "16Gi").info();
            if cpu != "0" {
                info.add_pod(pod("a").requests(cpu, memory).info());
            }
            let pod = pod("b").requests("500m", "1Gi").info();
            NodeResourcesBalancedAllocation.score(&CycleState::default(), &pod, &info)
        };
        assert_eq!([score("0", "0"), score("2", "4Gi"), score("1", "12Gi")], [73, 73, 76]);
    }
}

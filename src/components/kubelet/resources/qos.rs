//! The `oom_score_adj` of a container, from the QoS class of its Pod.
//!
//! Models `pkg/kubelet/qos/policy.go`.

use podlab_model::core::{Container, PodSpec};
use podlab_model::resources::{QosClass, is_sidecar, pod_requests, qos_class};
use podlab_model::{Pod, Quantity};

use crate::container::config::request_of;
use crate::container::ephemeral;

/// Its Pods get the same value as Guaranteed ones. Source: `IsNodeCriticalPod`.
const NODE_CRITICAL: &str = "system-node-critical";
/// The lowest priority of a critical Pod. Source: `pkg/apis/scheduling/types.go`,
/// `SystemCriticalPriority`.
pub(crate) const SYSTEM_CRITICAL: i32 = 2_000_000_000;

fn memory_request(container: &Container) -> u64 {
    request_of(container.resources.as_ref(), "memory").map_or(0, Quantity::value).max(0) as u64
}

/// What the whole Pod requests beyond its containers is divided among them. Source:
/// `remainingPodMemReqPerContainer`.
fn share_of_pod(pod: &Pod) -> u64 {
    let spec = &*pod.spec;
    let Some(whole) = request_of(spec.resources.as_ref(), "memory") else { return 0 };

    let containers = PodSpec { resources: None, overhead: None, ..spec.clone() };
    let rest = whole.value().saturating_sub(pod_requests(&containers).memory).max(0) as u64;
    let count = ephemeral::apps(pod).len() + spec.init_containers.as_ref().map_or(0, Vec::len);
    rest / count.max(1) as u64
}

/// The `oom_score_adj` of a container.
#[must_use]
pub(crate) fn oom_score_adj(pod: &Pod, container: &Container, node_memory: u64) -> i32 {
    match qos_class(&pod.spec) {
        _ if pod.spec.priority_class_name.as_deref() == Some(NODE_CRITICAL) => -997,
        QosClass::Guaranteed => -997,
        QosClass::BestEffort => 1000,
        QosClass::Burstable => {
            let mut request = memory_request(container);
            // A sidecar is killed no sooner than any of the containers that it serves.
            if is_sidecar(container) && !pod.spec.containers.contains(container) {
                let least = ephemeral::apps(pod).iter().map(memory_request).min();
                request = request.max(least.unwrap_or(0));
            }
            request = request.saturating_add(share_of_pod(pod));

            // The more of the node's memory a container requests, the later it is killed. It stays
            // between the other two classes.
            let share = request.saturating_mul(1000) / node_memory.max(1);
            (1000 - i32::try_from(share).unwrap_or(1000)).clamp(3, 999)
        }
    }
}

//! Rows of Pods.

use podlab_engine::SimTime;
use podlab_model::Pod;

use super::{Column, age, column, name, text_or, wide};
use crate::PodSummary;
use crate::field::{NONE, OptionalField};

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Ready"),
    column("Status"),
    column("Restarts"),
    column("Age"),
    wide("IP"),
    wide("Node"),
    wide("Nominated Node"),
    wide("Readiness Gates"),
];

pub(super) fn cells(pod: &Pod, now: SimTime) -> Vec<String> {
    let summary = PodSummary::of(pod);
    let pod_ip = pod.status.pod_ips().next().unwrap_or_else(|| pod.ip());
    vec![
        name(&pod.metadata),
        format!("{}/{}", summary.ready, summary.containers),
        summary.status.clone(),
        summary.restarts_text(now),
        age(&pod.metadata, now),
        text_or(Some(pod_ip), NONE),
        text_or(Some(pod.node_name()), NONE),
        text_or(pod.status.nominated_node(), NONE),
        readiness_gates(pod),
    ]
}

fn readiness_gates(pod: &Pod) -> String {
    let gates = pod.spec.readiness_gates.or_empty();
    if gates.is_empty() {
        return NONE.into();
    }

    let open = gates.iter().filter(|gate| {
        pod.condition(&gate.condition_type).is_some_and(|condition| condition.status == "True")
    });
    format!("{}/{}", open.count(), gates.len())
}

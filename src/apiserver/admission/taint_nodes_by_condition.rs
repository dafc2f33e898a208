//! TaintNodesByCondition: taints a new Node as not ready, so that no Pods are scheduled until it
//! reports Ready.
//!
//! Source: `plugin/pkg/admission/nodetaint/admission.go`.

use podlab_model::core::{Node, Taint};

const NOT_READY: &str = "node.kubernetes.io/not-ready";

pub(super) fn admit(node: &mut Node) {
    let taints = node.spec.get_or_insert_default().taints.get_or_insert_default();
    if taints.iter().all(|taint| taint.key != NOT_READY || taint.effect != "NoSchedule") {
        taints.push(Taint {
            key: NOT_READY.into(),
            effect: "NoSchedule".into(),
            ..Taint::default()
        });
    }
}

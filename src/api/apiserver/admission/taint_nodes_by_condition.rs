//! TaintNodesByCondition: taints a new Node as not ready, so that no Pods are scheduled until it
//! reports Ready.
//!
//! Source: `plugin/pkg/admission/nodetaint/admission.go`.

use podlab_model::core::{Node, Taint};
use podlab_model::well_known;

pub(super) fn admit(node: &mut Node) {
    let taints = node.spec.get_or_insert_default().taints.get_or_insert_default();
    if taints
        .iter()
        .all(|taint| taint.key != well_known::NOT_READY_TAINT || taint.effect != "NoSchedule")
    {
        taints.push(Taint {
            key: well_known::NOT_READY_TAINT.into(),
            effect: "NoSchedule".into(),
            ..Taint::default()
        });
    }
}

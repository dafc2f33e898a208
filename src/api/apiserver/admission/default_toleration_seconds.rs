//! DefaultTolerationSeconds: adds five-minute tolerations for the not-ready and unreachable taints
//! to Pods that have none.
//!
//! Source: `plugin/pkg/admission/defaulttolerationseconds/admission.go`.

use podlab_model::core::Toleration;
use podlab_model::{Pod, well_known};

const TAINTS: [&str; 2] = [well_known::NOT_READY_TAINT, well_known::UNREACHABLE_TAINT];
/// `--default-not-ready-toleration-seconds`, `--default-unreachable-toleration-seconds`.
const SECONDS: i64 = 300;

/// Whether the Pod lacks a toleration for either taint.
pub(super) fn is_missing(pod: &Pod) -> bool {
    TAINTS.iter().any(|taint| !tolerates(pod, taint))
}

pub(super) fn admit(pod: &mut Pod) {
    for taint in TAINTS {
        if tolerates(pod, taint) {
            continue;
        }
        pod.spec_mut().tolerations.get_or_insert_default().push(Toleration {
            key: Some(taint.into()),
            operator: Some("Exists".into()),
            effect: Some("NoExecute".into()),
            toleration_seconds: Some(SECONDS),
            ..Toleration::default()
        });
    }
}

fn tolerates(pod: &Pod, taint: &str) -> bool {
    pod.spec.tolerations.iter().flatten().any(|toleration| {
        // An empty key or effect matches every taint.
        let key = toleration.key.as_deref().unwrap_or_default();
        let effect = toleration.effect.as_deref().unwrap_or_default();
        (key == taint || key.is_empty()) && matches!(effect, "NoExecute" | "")
    })
}

//! The labels that a kubelet gives its Node, and puts back when somebody has changed them.
//!
//! Source: `initialNode`, `updateDefaultLabels` and `updateNode` in
//! `pkg/kubelet/kubelet_node_status.go`.

use std::collections::BTreeMap;

use podlab_client::{Body, PatchType, Verb};
use podlab_model::core::Node;
use podlab_model::well_known::{
    BETA_ARCH_LABEL, BETA_OS_LABEL, BETA_REGION_LABEL, BETA_ZONE_LABEL, HOSTNAME_LABEL,
    REGION_LABEL, ZONE_LABEL,
};
use podlab_model::{Kind, Meta};
use serde_json::json;

use crate::config::KubeletConfig;
use crate::shared::Scope;

const OS: &str = "kubernetes.io/os";
const ARCH: &str = "kubernetes.io/arch";
/// The annotation that leaves attaching to the controller.
pub(super) const MANAGED_ATTACH: &str = "volumes.kubernetes.io/controller-managed-attach-detach";

/// Of the labels of `--node-labels`, only these reach a Node that exists.
const KEPT_AT_START: [&str; 11] = [
    OS,
    ARCH,
    BETA_OS_LABEL,
    BETA_ARCH_LABEL,
    HOSTNAME_LABEL,
    ZONE_LABEL,
    REGION_LABEL,
    BETA_ZONE_LABEL,
    BETA_REGION_LABEL,
    "node.kubernetes.io/instance-type",
    "beta.kubernetes.io/instance-type",
];

/// The value that this kubelet wants a label to have, if it has one.
fn value<'c>(key: &str, config: &'c KubeletConfig) -> Option<&'c str> {
    let given = || config.labels.get(key).map(String::as_str);
    match key {
        OS | BETA_OS_LABEL => Some("linux"),
        ARCH | BETA_ARCH_LABEL => Some(config.info.architecture.as_str()),
        HOSTNAME_LABEL => given().or(Some(&*config.node)),
        _ => given(),
    }
}

/// The labels of a new Node.
pub(super) fn initial(config: &KubeletConfig) -> BTreeMap<String, String> {
    let mut labels = config.labels.clone();
    for key in KEPT_AT_START {
        if let Some(value) = value(key, config) {
            labels.insert(key.to_owned(), value.to_owned());
        }
    }
    labels
}

/// Once it has seen its Node, a kubelet looks only after the system and the architecture.
pub(crate) fn restore(node: &Node, is_first_sight: bool, scope: &mut Scope<'_, '_>) {
    let keys: &[&str] = if is_first_sight { &KEPT_AT_START } else { &[OS, ARCH] };
    let mut labels = serde_json::Map::new();
    for key in keys {
        if let Some(value) = value(key, &scope.shared.config)
            && node.metadata.label(key) != Some(value)
        {
            labels.insert((*key).to_owned(), value.into());
        }
    }
    let lacks_annotation =
        is_first_sight && node.metadata.annotation(MANAGED_ATTACH) != Some("true");
    if labels.is_empty() && !lacks_annotation {
        return;
    }

    let mut patch = json!({"metadata": {"labels": labels}});
    if lacks_annotation {
        patch["metadata"]["annotations"] = json!({MANAGED_ATTACH: "true"});
    }
    let request = scope.ctx.request(Verb::Patch, Kind::Node, "").named(scope.node_name());
    scope.ctx.send_and_forget(request.body(Body::Patch(PatchType::Merge, patch)));
}

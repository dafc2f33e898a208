//! Rows of Nodes.

use podlab_engine::{SimTime, SortedSet};
use podlab_model::core::{Node, NodeSystemInfo};
use podlab_model::node::NodeExt;
use podlab_model::{Meta, metav1};

use super::{Column, age, column, name, text_or, wide};
use crate::field::NONE;

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Status"),
    column("Roles"),
    column("Age"),
    column("Version"),
    wide("Internal-IP"),
    wide("External-IP"),
    wide("OS-Image"),
    wide("Kernel-Version"),
    wide("Container-Runtime"),
];

/// The rest of the label key is the role.
const ROLE_PREFIX: &str = "node-role.kubernetes.io/";
/// The older label whose value names a role.
const ROLE_LABEL: &str = "kubernetes.io/role";
/// Shown until the kubelet has reported.
const UNKNOWN: &str = "<unknown>";

pub(super) fn cells(node: &Node, now: SimTime) -> Vec<String> {
    let unreported = NodeSystemInfo::default();
    let info = node.status.as_ref().and_then(|status| status.node_info.as_ref());
    let info = info.unwrap_or(&unreported);

    let kernel = if info.kernel_version.is_empty() || info.architecture.is_empty() {
        text_or(Some(&info.kernel_version), UNKNOWN)
    } else {
        format!("{} ({})", info.kernel_version, info.architecture)
    };

    vec![
        name(&node.metadata),
        status(node),
        text_or(Some(&roles(&node.metadata).join(",")), NONE),
        age(&node.metadata, now),
        info.kubelet_version.clone(),
        address(node, "InternalIP"),
        address(node, "ExternalIP"),
        text_or(Some(&info.os_image), UNKNOWN),
        kernel,
        text_or(Some(&info.container_runtime_version), UNKNOWN),
    ]
}

fn status(node: &Node) -> String {
    let ready = match node.condition("Ready") {
        Some(condition) if condition.status == "True" => "Ready",
        Some(_) => "NotReady",
        None => "Unknown",
    };
    if node.is_unschedulable() { format!("{ready},SchedulingDisabled") } else { ready.to_owned() }
}

fn address(node: &Node, type_: &str) -> String {
    let mut addresses = node.status.iter().flat_map(|status| status.addresses.iter().flatten());
    let found = addresses.find(|address| address.type_ == type_);
    found.map_or_else(|| NONE.into(), |address| address.address.clone())
}

fn role_of<'a>((key, value): (&'a str, &'a str)) -> Option<&'a str> {
    match key.strip_prefix(ROLE_PREFIX) {
        Some("") => None,
        Some(role) => Some(role),
        None => (key == ROLE_LABEL && !value.is_empty()).then_some(value),
    }
}

/// The roles of a node, sorted.
#[must_use]
pub(crate) fn roles(meta: &metav1::ObjectMeta) -> Vec<&str> {
    let labels = meta.label_map().iter().map(|(key, value)| (key.as_str(), value.as_str()));
    labels.filter_map(role_of).collect::<SortedSet<_>>().into_iter().collect()
}

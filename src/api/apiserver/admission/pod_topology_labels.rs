//! PodTopologyLabels: copies the node's zone and region labels to a bound Pod, where its containers
//! can read them.
//!
//! Source: `plugin/pkg/admission/podtopologylabels/admission.go`.

use podlab_model::core::Node;
use podlab_model::{Meta, Pod, well_known};

use super::{AdmissionCtx, Plugin, lookup};

const LABELS: [&str; 2] = [well_known::ZONE_LABEL, well_known::REGION_LABEL];

/// Called when a Pod is assigned to a node.
pub(crate) fn copy_topology_labels(pod: &mut Pod, ctx: &AdmissionCtx<'_>) {
    if !ctx.has(Plugin::PodTopologyLabels) {
        return;
    }

    let Some(node) = lookup::<Node>(ctx.store, "", pod.node_name()) else { return };
    for label in LABELS {
        if let Some(value) = node.metadata.label(label) {
            let labels = pod.metadata.make_mut().labels.get_or_insert_default();
            labels.insert(label.to_owned(), value.to_owned());
        }
    }
}

//! `kubectl describe` for CSINodes and VolumeAttributesClasses.

use podlab_model::Meta;
use podlab_model::storage::{CSINode, VolumeAttributesClass};

use super::writer::DescribeWriter;
use crate::date;
use crate::field::{OptionalField, labels_text};

pub(super) fn describe_node(text: &mut DescribeWriter, node: &CSINode) {
    text.cluster_header(&node.metadata);
    text.field(0, "CreationTimestamp", date::rfc1123(node.metadata.creation_timestamp.as_ref()));

    text.line(0, "Spec:");
    if !node.spec.drivers.is_empty() {
        text.line(1, "Drivers:");
    }
    for driver in &node.spec.drivers {
        text.line(2, format_args!("{}:", driver.name));
        text.field(3, "Node ID", &driver.node_id);
        if let Some(count) = driver.allocatable.as_ref().and_then(|allocatable| allocatable.count) {
            text.line(3, "Allocatables:");
            text.field(4, "Count", count);
        }
        let keys = driver.topology_keys.non_empty().map(|keys| format!("[{}]", keys.join(" ")));
        text.if_set(3, "Topology Keys", keys);
    }
}

pub(super) fn describe_attributes_class(text: &mut DescribeWriter, class: &VolumeAttributesClass) {
    text.field(0, "Name", class.metadata.name());
    text.field(0, "Annotations", labels_text(class.metadata.annotations.as_ref()));
    text.field(0, "DriverName", &class.driver_name);
    text.field(0, "Parameters", labels_text(class.parameters.as_ref()));
}

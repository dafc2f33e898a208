//! `kubectl describe` for PersistentVolumeClaims and the claim templates of ephemeral volumes.

use podlab_model::Meta;
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimStatus, PersistentVolumeClaimTemplate,
};

use super::related::Related;
use super::writer::DescribeWriter;
use crate::date::rfc1123;
use crate::field::OptionalField;
use crate::table::access_modes;

pub(super) fn describe(
    text: &mut DescribeWriter,
    claim: &PersistentVolumeClaim,
    related: &Related<'_>,
) {
    let spec = claim.spec.clone().unwrap_or_default();
    let status = claim.status.clone().unwrap_or_default();

    text.field(0, "Name", claim.metadata.name());
    text.field(0, "Namespace", claim.metadata.namespace());
    text.field(0, "StorageClass", spec.storage_class_name.or_empty());
    text.status(&claim.metadata, status.phase.or_empty());
    let volume = spec.volume_name.or_empty();
    text.field(0, "Volume", volume);
    text.labels("Labels", claim.metadata.labels.as_ref());
    text.annotations("Annotations", claim.metadata.annotations.as_ref());
    text.finalizers(&claim.metadata);

    // A claim has a capacity and access modes only once it is bound.
    let size = status.capacity.as_ref().and_then(|capacity| capacity.get("storage"));
    let (size, modes) = match volume {
        "" => ("", String::new()),
        _ => {
            (size.map_or("0", |size| size.0.as_str()), access_modes(status.access_modes.as_deref()))
        }
    };
    text.field(0, "Capacity", size);
    text.field(0, "Access Modes", modes);
    text.optional(0, "VolumeMode", spec.volume_mode.as_deref());

    if let Some(source) = &spec.data_source {
        text.line(0, "DataSource:");
        text.optional(1, "APIGroup", source.api_group.as_deref());
        text.field(1, "Kind", &source.kind);
        text.field(1, "Name", &source.name);
    }

    let users = related.pods_using(claim);
    text.multiline("Used By", users.iter().map(|pod| pod.metadata.name().to_owned()));
    write_conditions(text, &status);
}

fn write_conditions(text: &mut DescribeWriter, status: &PersistentVolumeClaimStatus) {
    let conditions = status.conditions.or_empty();
    if conditions.is_empty() {
        return;
    }

    text.line(0, "Conditions:");
    text.line(1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage");
    text.line(1, "----\t------\t-----------------\t------------------\t------\t-------");
    for condition in conditions {
        let probed = rfc1123(condition.last_probe_time.as_ref());
        let changed = rfc1123(condition.last_transition_time.as_ref());
        let cells = [
            &condition.type_,
            &condition.status,
            &probed,
            &changed,
            condition.reason.or_empty(),
            condition.message.or_empty(),
        ];
        text.line(1, cells.join(" \t"));
    }
}

pub(super) fn write_claim_template(
    text: &mut DescribeWriter,
    template: &PersistentVolumeClaimTemplate,
) {
    let spec = &template.spec;
    text.field(2, "StorageClass", spec.storage_class_name.or_empty());
    text.field(2, "Volume", spec.volume_name.or_empty());
    let meta = template.metadata.clone().unwrap_or_default();
    text.labels("    Labels", meta.labels.as_ref());
    text.annotations("    Annotations", meta.annotations.as_ref());

    // A template is never bound, so these two are empty.
    text.field(2, "Capacity", "");
    text.field(2, "Access Modes", "");
    text.optional(2, "VolumeMode", spec.volume_mode.as_deref());
}

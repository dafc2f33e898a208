//! `kubectl describe` for PersistentVolumeClaims and the claim templates of ephemeral volumes.

use super::related::Related;
use super::writer::DescribeWriter;
use crate::date::rfc1123;
use crate::table::access_modes;
use podlab_model::Meta;
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimStatus, PersistentVolumeClaimTemplate,
};

pub(super) fn describe(
    text: &mut DescribeWriter,
    claim: &PersistentVolumeClaim,
    related: &Related<'_>,
) {
    let spec = claim.spec.clone().unwrap_or_default();
    let status = claim.status.clone().unwrap_or_default();

    text.field(0, "Name", claim.metadata.name());
    text.field(0, "Namespace", claim.metadata.namespace());
    text.field(0, "StorageClass", spec.storage_class_name.as_deref().unwrap_or_default());
    text.status(&claim.metadata, status.phase.as_deref().unwrap_or_default());
    let volume = spec.volume_name.as_deref().unwrap_or_default();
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

    text.multiline(
        "Used By",
        related.pods_using(claim).into_iter().map(|pod| pod.metadata.name().to_owned()),
    );
    write_conditions(text, &status);
}

fn write_conditions(text: &mut DescribeWriter, status: &PersistentVolumeClaimStatus) {
    let conditions = status.conditions.as_deref().unwrap_or_default();
    if conditions.is_empty() {
        return;
    }

    text.line(0, "Conditions:");
    text.line(1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage");
    text.line(1, "----\t------\t-----------------\t------------------\t------\t-------");
    for condition in conditions {
        let probed = rfc1123(condition.last_probe_time.as_ref());
        let changed = rfc1123(condition.last_transition_time.as_ref());
        let reason = condition.reason.as_deref().unwrap_or_default();
        let message = condition.message.as_deref().unwrap_or_default();
        let type_ = &condition.type_;
        let condition_status = &condition.status;
        text.line(
            1,
            format_args!(
                "{type_} \t{condition_status} \t{probed} \t{changed} \t{reason} \t{message}"
            ),
        );
    }
}

pub(super) fn write_claim_template(
    text: &mut DescribeWriter,
    template: &PersistentVolumeClaimTemplate,
) {
    let spec = &template.spec;
    text.field(2, "StorageClass", spec.storage_class_name.as_deref().unwrap_or_default());
    text.field(2, "Volume", spec.volume_name.as_deref().unwrap_or_default());
    let meta = template.metadata.clone().unwrap_or_default();
    text.labels("    Labels", meta.labels.as_ref());
    text.annotations("    Annotations", meta.annotations.as_ref());
    text.field(2, "Capacity", "");
    text.field(2, "Access Modes", "");
    text.optional(2, "VolumeMode", spec.volume_mode.as_deref());
}

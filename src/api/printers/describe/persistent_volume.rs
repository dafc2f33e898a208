//! `kubectl describe` for PersistentVolumes.

use podlab_model::core::{PersistentVolume, PersistentVolumeSpec};

use super::volume;
use super::writer::DescribeWriter;
use crate::field::{NONE, OptionalField};
use crate::table::access_modes;

pub(super) fn describe(text: &mut DescribeWriter, pv: &PersistentVolume) {
    let spec = pv.spec.clone().unwrap_or_default();
    let status = pv.status.clone().unwrap_or_default();

    text.cluster_header(&pv.metadata);
    text.finalizers(&pv.metadata);
    text.field(0, "StorageClass", spec.storage_class_name.or_empty());
    text.status(&pv.metadata, status.phase.or_empty());

    let claim = spec
        .claim_ref
        .as_ref()
        .map(|claim| format!("{}/{}", claim.namespace.or_empty(), claim.name.or_empty()));
    text.field(0, "Claim", claim.unwrap_or_default());
    text.field(0, "Reclaim Policy", spec.persistent_volume_reclaim_policy.or_empty());
    text.field(0, "Access Modes", access_modes(spec.access_modes.as_deref()));
    text.optional(0, "VolumeMode", spec.volume_mode.as_deref());
    let size = spec.capacity.as_ref().and_then(|capacity| capacity.get("storage"));
    text.field(0, "Capacity", size.map_or("0", |size| size.0.as_str()));

    write_node_affinity(text, &spec);
    text.field(0, "Message", status.message.or_empty());
    text.line(0, "Source:");
    write_source(text, &spec);
}

fn write_node_affinity(text: &mut DescribeWriter, spec: &PersistentVolumeSpec) {
    let required = spec.node_affinity.as_ref().and_then(|affinity| affinity.required.as_ref());
    let Some(required) = required else { return text.field(0, "Node Affinity", NONE) };
    text.field(0, "Node Affinity", "");
    if required.node_selector_terms.is_empty() {
        return text.field(1, "Required Terms", NONE);
    }

    text.field(1, "Required Terms", "");
    for (index, term) in required.node_selector_terms.iter().enumerate() {
        // Only the first expression of a term has the title.
        let mut title = format!("Term {index}:");
        for expression in term.match_expressions.iter().flatten() {
            let values = expression
                .values
                .non_empty()
                .map_or_else(String::new, |values| format!(" [{}]", values.join(", ")));
            let operator = expression.operator.to_lowercase();
            text.line(2, format_args!("{title}\t{} {operator}{values}", expression.key));
            title.clear();
        }
        if !title.is_empty() {
            text.line(2, format_args!("{title}\t<none>"));
        }
    }
}

fn write_source(text: &mut DescribeWriter, spec: &PersistentVolumeSpec) {
    if let Some(path) = &spec.host_path {
        volume::write_host_path(text, path);
    } else if let Some(share) = &spec.nfs {
        volume::write_nfs(text, share);
    } else if let Some(local) = &spec.local {
        let type_ = "LocalVolume (a persistent volume backed by local storage on a node)";
        text.field(2, "Type", type_);
        text.field(2, "Path", &local.path);
    } else if let Some(csi) = &spec.csi {
        text.field(2, "Type", "CSI (a Container Storage Interface (CSI) volume source)");
        text.field(2, "Driver", &csi.driver);
        text.field(2, "FSType", csi.fs_type.or_empty());
        text.field(2, "VolumeHandle", &csi.volume_handle);
        text.field(2, "ReadOnly", csi.read_only.unwrap_or(false));
        volume::write_csi_attributes(text, csi.volume_attributes.as_ref());
    } else {
        super::disk_source::write(text, &serde_json::json!(spec));
    }
}

//! Rows of StorageClasses.

use podlab_engine::SimTime;
use podlab_model::storage::StorageClass;
use podlab_model::{Meta, well_known};

use super::{Column, age, column, text_or};

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Provisioner"),
    column("ReclaimPolicy"),
    column("VolumeBindingMode"),
    column("AllowVolumeExpansion"),
    column("Age"),
];

pub(super) fn cells(class: &StorageClass, now: SimTime) -> Vec<String> {
    let name = class.metadata.name();
    vec![
        if is_default_class(class) { format!("{name} (default)") } else { name.to_owned() },
        class.provisioner.clone(),
        text_or(class.reclaim_policy.as_deref(), "Delete"),
        text_or(class.volume_binding_mode.as_deref(), "Immediate"),
        class.allow_volume_expansion.unwrap_or(false).to_string(),
        age(&class.metadata, now),
    ]
}

pub(crate) fn is_default_class(class: &StorageClass) -> bool {
    class.metadata.annotation(well_known::DEFAULT_STORAGE_CLASS_ANNOTATION) == Some("true")
}

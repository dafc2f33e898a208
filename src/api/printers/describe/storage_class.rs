//! `kubectl describe` for StorageClasses.

use podlab_model::Meta;
use podlab_model::storage::StorageClass;

use super::writer::{DescribeWriter, title_bool};
use crate::field::{NONE, OptionalField, UNSET, labels_text};
use crate::table::is_default_class;

pub(super) fn describe(text: &mut DescribeWriter, class: &StorageClass) {
    text.field(0, "Name", class.metadata.name());
    text.field(0, "IsDefaultClass", if is_default_class(class) { "Yes" } else { "No" });
    text.field(0, "Annotations", labels_text(class.metadata.annotations.as_ref()));
    text.field(0, "Provisioner", &class.provisioner);
    text.field(0, "Parameters", labels_text(class.parameters.as_ref()));
    text.field(0, "AllowVolumeExpansion", class.allow_volume_expansion.map_or(UNSET, title_bool));

    match class.mount_options.non_empty() {
        None => text.field(0, "MountOptions", NONE),
        Some(options) => {
            text.line(0, "MountOptions:");
            for option in options {
                text.line(1, option);
            }
        }
    }

    text.optional(0, "ReclaimPolicy", class.reclaim_policy.as_deref());
    text.optional(0, "VolumeBindingMode", class.volume_binding_mode.as_deref());

    let Some(topologies) = &class.allowed_topologies else { return };
    text.field(0, "AllowedTopologies", if topologies.is_empty() { NONE } else { "" });
    for (index, term) in topologies.iter().enumerate() {
        let expressions = term.match_label_expressions.iter().flatten();
        for expression in expressions {
            let requirement = format!("{} in [{}]", expression.key, expression.values.join(", "));
            text.field(1, &format!("Term {index}"), requirement);
        }
    }
}

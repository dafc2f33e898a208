//! `kubectl describe` for StorageClasses.

use super::writer::{DescribeWriter, title_bool};
use podlab_model::Meta;
use podlab_model::selector::format_labels;
use podlab_model::storage::StorageClass;

const DEFAULT_CLASS_ANNOTATION: &str = "storageclass.kubernetes.io/is-default-class";

pub(super) fn describe(text: &mut DescribeWriter, class: &StorageClass) {
    let map = |map: &Option<_>| format_labels(&map.clone().unwrap_or_default());
    text.field(0, "Name", class.metadata.name());
    let is_default = class.metadata.annotation(DEFAULT_CLASS_ANNOTATION) == Some("true");
    text.field(0, "IsDefaultClass", if is_default { "Yes" } else { "No" });
    text.field(0, "Annotations", map(&class.metadata.annotations));
    text.field(0, "Provisioner", &class.provisioner);
    text.field(0, "Parameters", map(&class.parameters));
    text.field(
        0,
        "AllowVolumeExpansion",
        class.allow_volume_expansion.map_or("<unset>", title_bool),
    );

    match class.mount_options.as_deref().filter(|options| !options.is_empty()) {
        None => text.field(0, "MountOptions", "<none>"),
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
    text.field(0, "AllowedTopologies", if topologies.is_empty() { "<none>" } else { "" });
    for (index, term) in topologies.iter().enumerate() {
        let expressions = term.match_label_expressions.iter().flatten();
        for expression in expressions {
            text.field(
                1,
                &format!("Term {index}"),
                format_args!("{} in [{}]", expression.key, expression.values.join(", ")),
            );
        }
    }
}

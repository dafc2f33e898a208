//! `kubectl describe` for PriorityClasses.

use podlab_model::Meta;
use podlab_model::scheduling::PriorityClass;

use super::writer::DescribeWriter;
use crate::field::{OptionalField, labels_text};

pub(super) fn describe(text: &mut DescribeWriter, class: &PriorityClass) {
    text.field(0, "Name", class.metadata.name());
    text.field(0, "Value", class.value.unwrap_or(0));
    text.field(0, "GlobalDefault", class.global_default.unwrap_or(false));
    let preemption = class.preemption_policy.as_deref().unwrap_or("PreemptLowerPriority");
    text.field(0, "PreemptionPolicy", preemption);
    text.field(0, "Description", class.description.or_empty());
    text.field(0, "Annotations", labels_text(class.metadata.annotations.as_ref()));
}

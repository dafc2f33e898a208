//! `kubectl describe` for ReplicaSets.

use podlab_model::Meta;
use podlab_model::apps::ReplicaSet;
use podlab_model::core::PodTemplateSpec;
use podlab_model::selector::format_typed;

use super::pod::write_controlled_by;
use super::pod_template;
use super::related::Related;
use super::workloads::write_pods_status;
use super::writer::{BriefCondition, DescribeWriter};
use crate::field::OptionalField;

pub(super) fn describe(text: &mut DescribeWriter, set: &ReplicaSet, related: &Related<'_>) {
    let spec = set.spec.clone().unwrap_or_default();
    let status = set.status.clone().unwrap_or_default();

    text.field(0, "Name", set.metadata.name());
    text.field(0, "Namespace", set.metadata.namespace());
    text.field(0, "Selector", format_typed(Some(&spec.selector)));
    text.labels("Labels", set.metadata.labels.as_ref());
    text.annotations("Annotations", set.metadata.annotations.as_ref());
    write_controlled_by(text, &set.metadata);

    let desired = spec.replicas.unwrap_or(0);
    text.field(0, "Replicas", format_args!("{} current / {desired} desired", status.replicas));
    write_pods_status(text, &set.metadata, related);

    pod_template::describe(text, spec.template.as_ref().unwrap_or(&PodTemplateSpec::default()));
    let conditions = status.conditions.or_empty().iter();
    text.conditions(
        conditions
            .map(|condition| BriefCondition {
                type_: &condition.type_,
                status: &condition.status,
                reason: condition.reason.or_empty(),
            })
            .collect(),
    );
}

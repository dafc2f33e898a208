//! `kubectl describe` for Deployments.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::core::PodTemplateSpec;
use podlab_model::selector::format_typed;
use podlab_model::{Meta, well_known};

use super::container::int_or_string;
use super::pod_template;
use super::related::Related;
use super::writer::{BriefCondition, DescribeWriter, or_none};
use crate::date::rfc1123;
use crate::field::{NIL, NONE, OptionalField, shown_or};

pub(super) fn describe(text: &mut DescribeWriter, deployment: &Deployment, related: &Related<'_>) {
    let meta = &deployment.metadata;
    let spec = deployment.spec.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    text.field(0, "CreationTimestamp", rfc1123(meta.creation_timestamp.as_ref()));
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    text.field(0, "Selector", format_typed(Some(&spec.selector)));
    write_replicas(text, deployment);

    let strategy = spec.strategy.clone().unwrap_or_default();
    text.field(0, "StrategyType", strategy.type_.unwrap_or_default());
    text.field(0, "MinReadySeconds", spec.min_ready_seconds.unwrap_or(0));
    if let Some(rolling) = strategy.rolling_update {
        let unavailable = shown_or(rolling.max_unavailable.as_ref().map(int_or_string), NIL);
        let surge = shown_or(rolling.max_surge.as_ref().map(int_or_string), NIL);
        let limits = format!("{unavailable} max unavailable, {surge} max surge");
        text.field(0, "RollingUpdateStrategy", limits);
    }

    pod_template::describe(text, &spec.template);

    let conditions = deployment.status.iter().flat_map(|status| status.conditions.or_empty());
    text.conditions(
        conditions
            .map(|condition| BriefCondition {
                type_: &condition.type_,
                status: &condition.status,
                reason: condition.reason.or_empty(),
            })
            .collect(),
    );
    write_replica_sets(text, deployment, related);
}

fn write_replicas(text: &mut DescribeWriter, deployment: &Deployment) {
    let desired = deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(0);
    let status = deployment.status.clone().unwrap_or_default();
    let updated = status.updated_replicas.unwrap_or(0);
    let total = status.replicas.unwrap_or(0);
    let available = status.available_replicas.unwrap_or(0);
    let unavailable = status.unavailable_replicas.unwrap_or(0);

    let counts = format!(
        "{desired} desired | {updated} updated | {total} total | {available} available | \
         {unavailable} unavailable"
    );
    text.field(0, "Replicas", counts);
}

fn write_replica_sets(text: &mut DescribeWriter, deployment: &Deployment, related: &Related<'_>) {
    let uid = deployment.metadata.uid();
    let mut sets: Vec<&Arc<ReplicaSet>> = related.of_kind::<ReplicaSet>().collect();
    sets.retain(|set| set.metadata.controller().is_some_and(|owner| owner.uid == uid));
    if sets.is_empty() {
        return;
    }

    let template = deployment.spec.as_ref().map(|spec| without_hash(&spec.template));

    // The oldest ReplicaSet with a matching template is the new one (`FindNewReplicaSet`).
    sets.stable_sort_by_key(|set| set.metadata.created_at());
    let new =
        sets.iter().position(|set| template_of(set) == template).map(|index| sets.remove(index));

    sets.stable_sort_by(|one, other| one.metadata.name().cmp(other.metadata.name()));
    let old: Vec<String> = sets.into_iter().map(|set| replica_set_line(set)).collect();
    text.field(0, "OldReplicaSets", or_none(&old.join(", ")));
    text.field(0, "NewReplicaSet", shown_or(new.map(|set| replica_set_line(set)), NONE));
}

fn replica_set_line(set: &ReplicaSet) -> String {
    let desired = set.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(0);
    let created = set.status.as_ref().map_or(0, |status| status.replicas);
    format!("{} ({created}/{desired} replicas created)", set.metadata.name())
}

fn template_of(set: &ReplicaSet) -> Option<PodTemplateSpec> {
    set.spec.as_ref()?.template.as_ref().map(without_hash)
}

/// The controller adds the hash to the template of a ReplicaSet, so it is left out of comparisons.
fn without_hash(template: &PodTemplateSpec) -> PodTemplateSpec {
    let mut template = template.clone();
    if let Some(labels) = template.metadata.as_mut().and_then(|meta| meta.labels.as_mut()) {
        labels.remove(well_known::POD_TEMPLATE_HASH_LABEL);
    }
    template
}

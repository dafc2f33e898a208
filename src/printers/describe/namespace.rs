//! `kubectl describe` for Namespaces.

use super::policies::{write_limit_rows, write_limits};
use super::related::Related;
use super::resource_quota::write_usage;
use super::writer::DescribeWriter;
use crate::date::rfc1123;
use podlab_engine::Sort;
use podlab_model::Meta;
use podlab_model::core::{LimitRange, Namespace, ResourceQuota};

pub(super) fn describe(text: &mut DescribeWriter, namespace: &Namespace, related: &Related<'_>) {
    let status = namespace.status.clone().unwrap_or_default();
    text.field(0, "Name", namespace.metadata.name());
    text.labels("Labels", namespace.metadata.labels.as_ref());
    text.annotations("Annotations", namespace.metadata.annotations.as_ref());
    text.field(0, "Status", status.phase.unwrap_or_default());

    if let Some(conditions) = status.conditions.filter(|conditions| !conditions.is_empty()) {
        text.line(0, "Conditions:");
        text.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage");
        text.line(1, "----\t------\t------------------\t------\t-------");
        for condition in conditions {
            let at = rfc1123(condition.last_transition_time.as_ref());
            let reason = condition.reason.unwrap_or_default();
            let message = condition.message.unwrap_or_default();
            text.line(
                1,
                format_args!(
                    "{}\t{}\t{at}\t{reason}\t{message}",
                    condition.type_, condition.status
                ),
            );
        }
    }

    text.line(0, "");
    let in_namespace = |quota: &&std::sync::Arc<ResourceQuota>| {
        quota.metadata.namespace() == namespace.metadata.name()
    };
    let mut quotas: Vec<_> = related.of_kind::<ResourceQuota>().filter(in_namespace).collect();
    quotas.stable_sort_by(|one, other| one.metadata.name().cmp(other.metadata.name()));
    text.line(0, if quotas.is_empty() { "No resource quota." } else { "Resource Quotas" });
    for quota in quotas {
        text.field(1, "Name", quota.metadata.name());
        write_usage(text, quota, 1, "---");
    }

    text.line(0, "");
    let in_namespace = |range: &&std::sync::Arc<LimitRange>| {
        range.metadata.namespace() == namespace.metadata.name()
    };
    let mut ranges: Vec<_> = related.of_kind::<LimitRange>().filter(in_namespace).collect();
    ranges.stable_sort_by(|one, other| one.metadata.name().cmp(other.metadata.name()));
    match ranges.split_first() {
        None => text.line(0, "No LimitRange resource."),
        Some((first, others)) => {
            text.line(0, "Resource Limits");
            write_limits(text, first, " ");
            for range in others {
                write_limit_rows(text, range, " ");
            }
        }
    }
}

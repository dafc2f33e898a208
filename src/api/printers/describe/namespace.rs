//! `kubectl describe` for Namespaces.

use podlab_model::Meta;
use podlab_model::core::{LimitRange, Namespace, NamespaceCondition, ResourceQuota};

use super::policies::{write_limit_rows, write_limits};
use super::related::Related;
use super::resource_quota::write_usage;
use super::writer::DescribeWriter;
use crate::date::rfc1123;
use crate::field::OptionalField;

pub(super) fn describe(text: &mut DescribeWriter, namespace: &Namespace, related: &Related<'_>) {
    let status = namespace.status.clone().unwrap_or_default();
    text.cluster_header(&namespace.metadata);
    text.field(0, "Status", status.phase.or_empty());
    write_conditions(text, status.conditions.or_empty());

    text.line(0, "");
    let quotas = related.in_namespace::<ResourceQuota>(namespace.metadata.name());
    text.line(0, if quotas.is_empty() { "No resource quota." } else { "Resource Quotas" });
    for quota in quotas {
        text.field(1, "Name", quota.metadata.name());
        write_usage(text, quota, 1, "---");
    }

    text.line(0, "");
    let ranges = related.in_namespace::<LimitRange>(namespace.metadata.name());
    match ranges.split_first() {
        None => text.line(0, "No LimitRange resource."),
        Some((first, others)) => {
            // All ranges share one table.
            text.line(0, "Resource Limits");
            write_limits(text, first, " ");
            for range in others {
                write_limit_rows(text, range, " ");
            }
        }
    }
}

fn write_conditions(text: &mut DescribeWriter, conditions: &[NamespaceCondition]) {
    if conditions.is_empty() {
        return;
    }

    text.line(0, "Conditions:");
    text.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage");
    text.line(1, "----\t------\t------------------\t------\t-------");
    for condition in conditions {
        let at = rfc1123(condition.last_transition_time.as_ref());
        let cells = [
            &condition.type_,
            &condition.status,
            &at,
            condition.reason.or_empty(),
            condition.message.or_empty(),
        ];
        text.line(1, cells.join("\t"));
    }
}

//! `kubectl describe` for ReplicationControllers, StatefulSets and DaemonSets.

use podlab_model::Meta;
use podlab_model::apps::{DaemonSet, StatefulSet};
use podlab_model::core::{PersistentVolumeClaim, ReplicationController};
use podlab_model::metav1::ObjectMeta;
use podlab_model::selector::format_typed;

use super::pod::write_controlled_by;
use super::pod_template;
use super::related::Related;
use super::writer::{BriefCondition, DescribeWriter};
use crate::date::rfc1123;
use crate::field::{NONE, OptionalField, labels_text};

pub(super) fn describe_replication_controller(
    text: &mut DescribeWriter,
    object: &ReplicationController,
    related: &Related<'_>,
) {
    let meta = &object.metadata;
    let spec = object.spec.clone().unwrap_or_default();
    let status = object.status.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    text.field(0, "Selector", labels_text(spec.selector.as_ref()));
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());

    let desired = spec.replicas.unwrap_or(0);
    text.field(0, "Replicas", format_args!("{} current / {desired} desired", status.replicas));
    write_pods_status(text, meta, related);

    pod_template::describe(text, &spec.template.unwrap_or_default());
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

pub(super) fn describe_stateful_set(
    text: &mut DescribeWriter,
    set: &StatefulSet,
    related: &Related<'_>,
) {
    let meta = &set.metadata;
    let spec = set.spec.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    text.field(0, "CreationTimestamp", rfc1123(meta.creation_timestamp.as_ref()));
    text.field(0, "Selector", format_typed(Some(&spec.selector)));
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    write_controlled_by(text, meta);

    let total = set.status.as_ref().map_or(0, |status| status.replicas);
    let desired = spec.replicas.unwrap_or(0);
    text.field(0, "Replicas", format_args!("{desired} desired | {total} total"));

    let strategy = spec.update_strategy.unwrap_or_default();
    text.field(0, "Update Strategy", strategy.type_.or_empty());
    if let Some(partition) = strategy.rolling_update.and_then(|rolling| rolling.partition) {
        text.field(1, "Partition", partition);
    }

    write_pods_status(text, meta, related);
    pod_template::describe(text, &spec.template);
    write_claim_templates(text, spec.volume_claim_templates.or_empty());
}

fn write_claim_templates(text: &mut DescribeWriter, claims: &[PersistentVolumeClaim]) {
    if claims.is_empty() {
        return text.field(0, "Volume Claims", NONE);
    }

    text.line(0, "Volume Claims:");
    for claim in claims {
        let spec = claim.spec.clone().unwrap_or_default();
        text.field(1, "Name", claim.metadata.name());
        text.field(1, "StorageClass", spec.storage_class_name.or_empty());
        text.labels("  Labels", claim.metadata.labels.as_ref());
        text.annotations("  Annotations", claim.metadata.annotations.as_ref());

        let requests = spec.resources.and_then(|resources| resources.requests).unwrap_or_default();
        let capacity = requests.get("storage").map_or("<default>", |capacity| capacity.0.as_str());
        text.field(1, "Capacity", capacity);
        let modes = spec.access_modes.or_empty().join(" ");
        text.field(1, "Access Modes", format_args!("[{modes}]"));
    }
}

pub(super) fn describe_daemon_set(
    text: &mut DescribeWriter,
    set: &DaemonSet,
    related: &Related<'_>,
) {
    let meta = &set.metadata;
    let spec = set.spec.clone().unwrap_or_default();
    let status = set.status.clone().unwrap_or_default();
    let node_selector = spec.template.spec.as_ref().and_then(|spec| spec.node_selector.as_ref());

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    text.field(0, "Selector", format_typed(Some(&spec.selector)));
    text.field(0, "Node-Selector", labels_text(node_selector));
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    write_controlled_by(text, meta);

    // These lines have no tab upstream, and so end the columns.
    let updated = status.updated_number_scheduled.unwrap_or(0);
    let available = status.number_available.unwrap_or(0);
    for (title, count) in [
        ("Desired Number of Nodes Scheduled", status.desired_number_scheduled),
        ("Current Number of Nodes Scheduled", status.current_number_scheduled),
        ("Number of Nodes Scheduled with Up-to-date Pods", updated),
        ("Number of Nodes Scheduled with Available Pods", available),
        ("Number of Nodes Misscheduled", status.number_misscheduled),
    ] {
        text.line(0, format_args!("{title}: {count}"));
    }

    write_pods_status(text, meta, related);
    pod_template::describe(text, &spec.template);
}

/// How many Pods of `owner` are in which phase.
pub(super) fn write_pods_status(
    text: &mut DescribeWriter,
    owner: &ObjectMeta,
    related: &Related<'_>,
) {
    let [running, waiting, succeeded, failed] = ["Running", "Pending", "Succeeded", "Failed"]
        .map(|phase| related.pods_of(owner).filter(|pod| pod.phase() == phase).count());
    let pods =
        format!("{running} Running / {waiting} Waiting / {succeeded} Succeeded / {failed} Failed");
    text.field(0, "Pods Status", pods);
}

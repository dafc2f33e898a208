//! The types of columns and cells in a `Table`, for clients that compute with them.
//!
//! Source: `pkg/printers/internalversion/printers.go`.

use serde_json::Value;

use podlab_engine::SimTime;
use podlab_model::{Kind, Object};

use super::{cells, columns};

/// The declared type of a column: `string`, `integer`, `boolean`, or what a CRD says.
#[must_use]
pub fn column_type(kind: Kind, index: usize) -> &'static str {
    if let Kind::Custom(custom) = kind {
        // The first column is the name.
        let source = index.checked_sub(1).and_then(|index| custom.definition().cells.get(index));
        return source.map_or("string", |source| &source.type_);
    }

    match (kind, columns(kind)[index].name) {
        (
            Kind::ReplicaSet | Kind::ReplicationController | Kind::DaemonSet,
            "Desired" | "Current" | "Ready" | "Up-to-date" | "Available",
        )
        | (Kind::CronJob, "Active")
        | (Kind::PriorityClass, "Value")
        | (_, "Allowed Disruptions" | "Drivers" | "Webhooks" | "Validations" | "Mutations") => {
            "integer"
        }
        (Kind::CronJob, "Suspend")
        | (Kind::CSIDriver, "AttachRequired" | "PodInfoOnMount" | "StorageCapacity")
        | (_, "Global-Default" | "Attached") => "boolean",
        _ => "string",
    }
}

/// Upstream declares these columns as strings, but puts numbers or booleans into their cells.
fn is_misdeclared(kind: Kind, column: &str) -> bool {
    matches!(
        (kind, column),
        (Kind::Deployment, "Up-to-date" | "Available")
            | (Kind::HorizontalPodAutoscaler, "MaxPods" | "Replicas")
            | (Kind::ConfigMap | Kind::Secret, "Data")
            | (Kind::ControllerRevision, "Revision")
            | (Kind::Event, "Count")
            | (Kind::StorageClass, "AllowVolumeExpansion")
            | (Kind::CSIDriver, "RequiresRepublish")
            | (Kind::FlowSchema, "MatchingPrecedence")
            | (
                Kind::PriorityLevelConfiguration,
                "NominalConcurrencyShares" | "Queues" | "HandSize" | "QueueLengthLimit"
            )
    )
}

/// The [`cells`] of an object as JSON values.
#[must_use]
pub fn typed_cells(object: &Object, now: SimTime) -> Vec<Value> {
    let kind = object.kind();
    let mut values = Vec::new();
    for (index, (text, column)) in cells(object, now).into_iter().zip(columns(kind)).enumerate() {
        let is_text = matches!(column_type(kind, index), "string" | "date")
            && !is_misdeclared(kind, column.name);
        values.push(match text.as_str() {
            _ if is_text => Value::String(text),
            "" => Value::Null,
            // What is no number or boolean stays text, such as `<none>` or a CronJob's `False`.
            _ => serde_json::from_str(&text).unwrap_or(Value::String(text)),
        });
    }
    values
}

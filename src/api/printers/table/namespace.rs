//! Rows of Namespaces.

use podlab_engine::SimTime;
use podlab_model::core::Namespace;

use super::{Column, age, column, name};

pub(super) const COLUMNS: &[Column] = &[column("Name"), column("Status"), column("Age")];

pub(super) fn cells(namespace: &Namespace, now: SimTime) -> Vec<String> {
    let phase =
        namespace.status.as_ref().and_then(|status| status.phase.clone()).unwrap_or_default();
    vec![name(&namespace.metadata), phase, age(&namespace.metadata, now)]
}

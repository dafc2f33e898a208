//! Rows of Secrets.

use std::collections::BTreeMap;

use podlab_engine::SimTime;
use podlab_model::core::Secret;

use super::{Column, age, column, name};

pub(super) const COLUMNS: &[Column] =
    &[column("Name"), column("Type"), column("Data"), column("Age")];

pub(super) fn cells(secret: &Secret, now: SimTime) -> Vec<String> {
    let keys = secret.data.as_ref().map_or(0, BTreeMap::len);
    let type_ = secret.type_.clone().unwrap_or_default();
    vec![name(&secret.metadata), type_, keys.to_string(), age(&secret.metadata, now)]
}

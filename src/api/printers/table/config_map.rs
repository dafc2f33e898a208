//! Rows of ConfigMaps.

use std::collections::BTreeMap;

use podlab_engine::SimTime;
use podlab_model::core::ConfigMap;

use super::{Column, age, column, name};

pub(super) const COLUMNS: &[Column] = &[column("Name"), column("Data"), column("Age")];

pub(super) fn cells(map: &ConfigMap, now: SimTime) -> Vec<String> {
    let texts = map.data.as_ref().map_or(0, BTreeMap::len);
    let bytes = map.binary_data.as_ref().map_or(0, BTreeMap::len);
    vec![name(&map.metadata), (texts + bytes).to_string(), age(&map.metadata, now)]
}

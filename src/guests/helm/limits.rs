//! What one command may use, besides the limits of templates. `docs/reference/helm.md` lists them.

use podlab_gotemplate::limits::ITEM_BYTES;
use podlab_kubectl::Failure;
use serde_json::Value as Json;

use crate::encoding::Table;
use crate::error::{Result, bail, error};

/// A chart with its subcharts, unpacked; a release, unpacked; all that a chart renders.
pub(crate) const CHART_BYTES: usize = 32 << 20;
pub(crate) const CHART_FILES: usize = 10_000;
/// One file of a chart. Source: helm's `MaxDecompressedFileSize`.
pub(crate) const FILE_BYTES: usize = 5 << 20;
/// Values with their YAML aliases written out, and the copies that subcharts get of them.
const VALUES_BYTES: usize = 64 << 20;
/// Folders in folders, and charts in charts.
pub(crate) const CHART_DEPTH: usize = 32;
/// Subcharts, each alias counted.
pub(crate) const SUBCHARTS: usize = 500;
/// How often a chart is rendered because the result of one `lookup` led to another.
pub(crate) const LOOKUP_ROUNDS: usize = 16;
/// Values that are checked against a part of a schema.
pub(crate) const SCHEMA_STEPS: usize = 1_000_000;
pub(crate) const SCHEMA_DEPTH: usize = 100;

pub(crate) fn chart_too_large() -> Failure {
    error(format!(
        "podlab: a chart may have {} MiB in {CHART_FILES} files, nested {CHART_DEPTH} deep, and \
         {SUBCHARTS} subcharts",
        CHART_BYTES >> 20
    ))
}

/// Counts values, of which a small chart can make very many.
#[derive(Default)]
pub(crate) struct ValuesBudget {
    bytes: usize,
}

impl ValuesBudget {
    pub(crate) fn spend(&mut self, bytes: usize) -> Result<()> {
        self.bytes = self.bytes.saturating_add(bytes);
        if self.bytes > VALUES_BYTES {
            bail!(
                "podlab: the values of a chart may take {} MiB, with their copies in subcharts",
                VALUES_BYTES >> 20
            );
        }
        Ok(())
    }
}

/// About the memory that a value takes.
pub(crate) fn value_bytes(value: &Json) -> usize {
    let inner = match value {
        Json::String(text) => text.len(),
        Json::Array(items) => items.iter().map(value_bytes).sum(),
        Json::Object(table) => table_bytes(table),
        _ => 0,
    };
    ITEM_BYTES + inner
}

pub(crate) fn table_bytes(table: &Table) -> usize {
    table.iter().map(|(key, value)| key.len() + value_bytes(value)).sum()
}

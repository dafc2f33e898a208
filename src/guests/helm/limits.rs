//! What one command may use, besides the limits of templates. `docs/helm.md` lists them.

use podlab_kubectl::Failure;

/// A chart with its subcharts, unpacked; a release, unpacked; all that a chart renders.
pub(crate) const CHART_BYTES: usize = 32 << 20;
pub(crate) const CHART_FILES: usize = 10_000;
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
    crate::error::error(format!(
        "podlab: a chart may have {} MiB in {CHART_FILES} files, nested {CHART_DEPTH} deep, and \
         {SUBCHARTS} subcharts",
        CHART_BYTES >> 20
    ))
}

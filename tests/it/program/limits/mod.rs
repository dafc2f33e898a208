//! podlab's own limits: what is refused, how each face says so, and the way back.

#[cfg(target_os = "linux")]
mod caps;
mod cluster;
mod faces;
#[cfg(target_os = "linux")]
mod large_files;
#[cfg(target_os = "linux")]
mod many_files;
mod scripts;

use podlab_model::limits::{self, Limit};

/// Stores 15 MiB in file after file, at little cost: zeros become real when something follows them.
const FILL_FILES: &str = "i=0; while truncate -s 15M /f$i && echo x >> /f$i; do i=$((i+1)); done";

#[test]
fn the_tables_in_the_docs_have_the_values_of_the_code() {
    let docs = include_str!("../../../../docs/reference/limits.md");
    let mebibytes = |bytes: u64| format!("{} MiB", bytes >> 20);

    let mut rows = vec![
        format!("aliases written out | {} |", mebibytes(limits::DOCUMENT_BYTES as u64)),
        format!("values in such a text | {} |", limits::DOCUMENT_VALUES),
        format!("(../guides/importing.md) cluster | {} |", limits::IMPORTED_PODS),
        format!("without `.git` | {} |", limits::FOLDER_ENTRIES),
        format!("(../guides/lesson-folders.md) | {} |", mebibytes(limits::BUNDLE_BYTES as u64)),
        format!("bytes of a file | {} |", mebibytes(limits::FILE_BYTES)),
        format!("`logs -f` | {} |", mebibytes(limits::OUTPUT_BYTES as u64)),
        format!("`base64` | {} |", mebibytes(limits::TOOL_INPUT_BYTES)),
        format!("by their true lengths | {} |", mebibytes(podlab_model::limits::READ_BYTES)),
        format!("or of a command | {} |", limits::SHELL_WORDS),
        format!("a string in a shell | {} |", mebibytes(limits::SHELL_TEXT_BYTES as u64)),
        format!("or of `awk` | {} |", mebibytes(limits::VARIABLE_BYTES as u64)),
        format!("processes of a Pod | {} |", limits::POD_PROCESSES),
        format!("more than {} Pods", limits::PODS_PER_NODE),
    ];
    let sources = concat!(
        include_str!("../../../../src/api/model/limits.rs"),
        include_str!("../../../../src/base/yaml/limits.rs")
    );
    let constants = sources.matches("\npub const ").count();
    assert_eq!(rows.len(), constants, "every limit needs a row");

    for limit in Limit::ALL {
        let values = [3, 100, 5_000].map(|nodes| limit.format(limit.for_nodes(nodes)));
        rows.push(format!("| {limit} | {} |", values.join(" | ")));
    }
    for row in rows {
        assert!(docs.contains(&row), "docs/reference/limits.md lacks {row}");
    }
}

#[test]
fn the_largest_benchmark_is_within_the_limits() {
    for nodes in [1, 100, 1_000, 5_000] {
        let pods = nodes * u64::from(podlab_session::bench::PODS_PER_NODE);
        assert!(Limit::Pods.for_nodes(nodes) > pods);
        assert!(Limit::Events.for_nodes(nodes) > 6 * pods + 10 * nodes);
    }
}

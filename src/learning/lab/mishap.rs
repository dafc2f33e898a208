//! The ways in which a run can fail without failing an expectation.

use podlab_model::ObjectKey;

/// Something that the file asks for, and that did not happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mishap {
    /// A line of `run`, or a manifest of `apply`.
    CommandFailed {
        line: String,
        exit_code: i32,
    },
    /// The line before it was still running at the end.
    CommandNotRun {
        line: String,
    },
    /// The run was stopped before the entry.
    EntryNotRun,
    /// The repair that `for` asks for.
    RepairRefused {
        error: String,
    },
    VariantRefused {
        name: String,
        error: String,
    },
    /// The API server has rejected an object of plain manifests.
    Rejected {
        name: String,
    },
    /// A workload of plain manifests lacks ready Pods.
    NotReady {
        workload: ObjectKey,
    },
}

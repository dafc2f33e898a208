//! How much a test tries: `cargo test` does each thing once, and the gate sweeps.

/// Set by `.ci/run`.
const IS_GATE: bool = option_env!("PODLAB_GATE").is_some();

/// The number of seeds, cases or rounds of a sweep.
pub(crate) fn sweep<T>(usually: T, in_the_gate: T) -> T {
    if IS_GATE { in_the_gate } else { usually }
}

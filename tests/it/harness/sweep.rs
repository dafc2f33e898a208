//! How much a test tries: `cargo test` does each thing once, and `cargo test-all` sweeps.

const HAS_SWEEPS: bool = option_env!("PODLAB_SWEEPS").is_some();

/// The number of seeds, cases or rounds of a sweep.
pub(crate) fn sweep<T>(quick: T, full: T) -> T {
    if HAS_SWEEPS { full } else { quick }
}

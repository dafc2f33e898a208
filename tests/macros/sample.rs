//! The lessons that the large sweeps play. Only `cargo test-all` and `.ci/run --full` play them all.

/// One for each main subject.
pub(crate) const MAIN_LESSONS: [&str; 6] =
    ["pending-cpu", "sigterm", "service", "claims", "ha-masters", "quota"];

pub(crate) fn is_sampled(lesson: &str) -> bool {
    option_env!("PODLAB_SWEEPS").is_some() || MAIN_LESSONS.contains(&lesson)
}

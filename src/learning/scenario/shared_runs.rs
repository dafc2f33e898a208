//! Runs the scripts of a scenario so that commands with which several begin are simulated once.

use podlab_engine::SortedMap;

use super::run::{Run, RunError};

pub(super) struct SharedRuns<'s> {
    scripts: Vec<&'s [String]>,
    /// The state at the start, and wherever two scripts part.
    saved: SortedMap<&'s [String], Run>,
}

impl<'s> SharedRuns<'s> {
    pub(super) fn new(start: Run, scripts: Vec<&'s [String]>) -> Self {
        Self { scripts, saved: SortedMap::from([([].as_slice(), start)]) }
    }

    /// The state after `script`.
    pub(super) fn after(&mut self, script: &'s [String]) -> Result<Run, RunError> {
        // Prefixes of one script sort by length, so the last match is the longest.
        let (done, run) = self
            .saved
            .iter()
            .rfind(|(prefix, _)| script.starts_with(prefix))
            .expect("the start is saved");

        let mut run = run.clone();
        for length in done.len() + 1..=script.len() {
            let prefix = &script[..length];
            run.run_all(prefix.last())?;

            // Saved only where another script goes a different way from here.
            if self
                .scripts
                .iter()
                .any(|other| other.starts_with(prefix) && other.get(length) != script.get(length))
            {
                self.saved.insert(prefix, run.clone());
            }
        }

        Ok(run)
    }
}

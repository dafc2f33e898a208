//! Writes the open session to an [`AttemptStore`] as it happens.

use podlab_session::Session;
use podlab_session::attempt::{AttemptStore, Header, Recorder};

/// Inputs are written at once, the passing of time this often.
const CLOCK_INTERVAL_MICROS: u64 = 400_000;
/// The attempt is rewritten when its outdated clock lines are longer than this and than the rest.
const OUTDATED_BYTES_MIN: usize = 16 * 1024;

#[derive(Default)]
pub(super) struct Autosave {
    recorder: Recorder,
    /// The attempt without its clock line.
    text: String,
    outdated_bytes: usize,
    unsaved_micros: u64,
    pub(super) has_failed: bool,
}

impl Autosave {
    /// Returns the error if writing has begun to fail. It is tried again with every change.
    pub(super) fn save(
        &mut self,
        session: &Session,
        store: &mut dyn AttemptStore,
        wall_micros: u64,
    ) -> Option<String> {
        self.unsaved_micros = self.unsaved_micros.saturating_add(wall_micros);
        if self.unsaved_micros < CLOCK_INTERVAL_MICROS && !self.recorder.has_news(session) {
            return None;
        }

        let change = self.recorder.record(session);
        if change.is_from_start {
            self.text = Header::new(session.scenario(), session.seed()).line();
        }
        self.text += &change.inputs;
        self.unsaved_micros = 0;

        // After a failed write the store may end in a partial line, so appending is not safe.
        let is_wasteful = self.outdated_bytes > self.text.len().max(OUTDATED_BYTES_MIN);
        let written = if change.is_from_start || self.has_failed || is_wasteful {
            self.outdated_bytes = 0;
            store.replace(&format!("{}{}", self.text, change.clock))
        } else {
            self.outdated_bytes += change.clock.len();
            store.append(&(change.inputs + &change.clock))
        };

        let had_failed = std::mem::replace(&mut self.has_failed, written.is_err());
        written.err().filter(|_| !had_failed)
    }
}

//! Writes the open session to an [`AttemptStore`] as it happens.

use podlab_session::Session;
use podlab_session::attempt::{
    AttemptStore, BYTES_MAX, ENTRIES_MAX, Header, Recorder, with_key_runs,
};

/// Inputs are written at once, the passing of time this often.
const CLOCK_INTERVAL_MICROS: u64 = 400_000;
/// Appended lines are mostly outdated clock lines and single keys. The attempt is rewritten without
/// that waste when they are longer than this, and than an eighth of the rest.
const APPENDED_BYTES_MIN: usize = 16 * 1024;

#[derive(Default)]
pub(crate) struct Autosave {
    recorder: Recorder,
    /// The attempt as it was last rewritten, without its clock line.
    text: String,
    /// The inputs since then.
    new_inputs: String,
    appended_bytes: usize,
    unsaved_micros: u64,
    /// Why the last write has failed, if it has.
    pub(crate) error: Option<String>,
}

impl Autosave {
    /// Returns the error if writing has begun to fail. It is tried again with every change.
    pub(crate) fn save(
        &mut self,
        session: &Session,
        store: &mut dyn AttemptStore,
        wall_micros: u64,
    ) -> Option<String> {
        self.unsaved_micros = self.unsaved_micros.saturating_add(wall_micros);
        if self.unsaved_micros < CLOCK_INTERVAL_MICROS && !self.recorder.has_news(session) {
            return None;
        }
        self.unsaved_micros = 0;

        // After a failed write the store may end in a partial line, so appending is not safe.
        let is_wasteful = self.appended_bytes > (self.text.len() / 8).max(APPENDED_BYTES_MIN);
        let written = self.write(session, store, self.error.is_some() || is_wasteful);

        let earlier = std::mem::replace(&mut self.error, written.err());
        self.error.clone().filter(|_| earlier.is_none())
    }

    /// Writes the attempt for the last time, without its outdated lines. Fails only if the store
    /// lacks some of the inputs.
    pub(crate) fn close(
        mut self,
        session: &Session,
        store: &mut dyn AttemptStore,
    ) -> Result<(), String> {
        // On a full disk, there may be room for the last lines but not for a second copy.
        let has_all_inputs = self.error.is_none() && self.write(session, store, false).is_ok();
        self.write(session, store, true)
            .or_else(|error| if has_all_inputs { Ok(()) } else { Err(error) })
    }

    fn write(
        &mut self,
        session: &Session,
        store: &mut dyn AttemptStore,
        rewrites: bool,
    ) -> Result<(), String> {
        let change = self.recorder.record(session);
        if change.is_from_start {
            self.text = Header::new(session.scenario(), session.seed()).line() + &change.inputs;
            self.new_inputs.clear();
        } else {
            self.new_inputs += &change.inputs;
        }

        // What is stored stays readable. The other half is room for clock lines and goals.
        let bytes = self.text.len() + self.new_inputs.len();
        if bytes > BYTES_MAX / 2 || session.journal().len() > ENTRIES_MAX / 2 {
            return Err("It has grown too long; rewind, or start over.".to_owned());
        }

        if change.is_from_start || rewrites {
            self.text += &with_key_runs(&std::mem::take(&mut self.new_inputs));
            self.appended_bytes = 0;
            return store.replace(&format!("{}{}", self.text, change.clock));
        }

        let lines = change.inputs + &change.clock;
        self.appended_bytes += lines.len();
        store.append(&lines)
    }
}

//! Saves the progress, and tries again what could not be saved, as on a full disk.

use super::App;
use crate::theme::Meaning;

const RETRY_INTERVAL_MICROS: u64 = 1_000_000;

impl App {
    /// Tells of the first failure, and of the success that ends a row of them.
    pub(crate) fn save_progress(&mut self) {
        let had_failed = self.lesson_list.save_error().is_some();
        self.lesson_list.merge_and_save();

        let (text, meaning) = match (had_failed, self.lesson_list.save_error()) {
            (false, Some(error)) => {
                (self.locale.with("progress-not-saved", &[("error", error.into())]), Meaning::Bad)
            }
            (true, None) => (self.locale.text("progress-saved"), Meaning::Good),
            _ => return,
        };
        self.notify(text, meaning);
        self.is_dirty = true;
    }

    pub(crate) fn has_failed_to_save(&self) -> bool {
        self.lesson_list.save_error().is_some() || self.has_attempt_failed_to_save()
    }

    /// Also at home and while time is paused, when nothing else would write.
    pub(crate) fn retry_saving(&mut self, wall_micros: u64) {
        if !self.has_failed_to_save() {
            return;
        }
        self.micros_since_retry = self.micros_since_retry.saturating_add(wall_micros);
        if self.micros_since_retry < RETRY_INTERVAL_MICROS {
            return;
        }

        let waited = std::mem::take(&mut self.micros_since_retry);
        self.save_attempt(waited);
        if self.lesson_list.save_error().is_some() {
            self.save_progress();
        }
    }
}

//! Lets time pass, and does the work that takes longer than a frame.

use super::{actions, computer, news};
use crate::guidance::shortcut;
use crate::model::App;
use crate::screen::open::OpenScreen;
use crate::screen_name::ScreenName;
use crate::state::lab::fix_tests;
use crate::state::{preview, terminals};
use crate::symbols::Meaning;

/// How often saving is tried again after it has failed, as on a full disk.
const RETRY_INTERVAL_MICROS: u64 = 1_000_000;

impl App {
    /// Advances the session with wall time.
    pub fn tick(&mut self, wall_micros: u64) {
        if self.loading.is_some() {
            self.advance_loading();
            if self.loading.is_none() {
                news::follow(self);
            }
            return;
        }

        // These go on at home and while time is paused.
        self.retry_saving(wall_micros);
        self.sync_class(wall_micros);
        self.work();
        self.is_dirty |= self.preview.tick(wall_micros, self.preferences);
        if self.computer.holds_time() {
            return news::follow(self);
        }
        computer::tick(self, wall_micros);

        let Some(active) = self.active.as_mut().filter(|active| active.is_running()) else {
            return;
        };
        active.tick(wall_micros);
        shortcut::look_ahead(active);
        self.save_attempt(wall_micros);
        self.notifier.tick(wall_micros);

        self.is_dirty = true;
        news::follow(self);
    }

    /// Does a few milliseconds of whatever runs beside the frames.
    pub fn work(&mut self) {
        if let Some(screen) = self.screen_with_work() {
            screen.work(&self.context());
            self.is_dirty = true;
        }
        super::file_fix::look_ahead(self);
        if self.work_in_lab() {
            self.is_dirty = true;
            news::follow(self);
        }

        let Some(active) = &mut self.active else { return };
        if active.view.dashboard.fixes.is_running_variants() {
            self.is_dirty |= active.with_fixes(|fixes, _, _| fixes.poll_variants());
        }
        if active.view.dashboard.fixes.is_wanted {
            if let Err(reason) = actions::pursue_fix(self) {
                self.notifier.show(reason, Meaning::Warning);
            }
            self.is_dirty = true;
        }
    }

    /// Returns whether anything has changed.
    fn work_in_lab(&mut self) -> bool {
        let tests_fixes = self.tests_fixes();
        let has_work = self.has_work_in_lab();
        let Some(active) = self.active.as_mut().filter(|_| has_work) else { return false };

        active.with_lab(|lab, session| {
            let is_skipping = lab.is_skipping();
            if is_skipping {
                lab.work(session);
            }
            is_skipping || lab.measure(session, tests_fixes)
        })
    }

    /// Whether the results of the fixes are on the screen, or the user waits for them.
    fn tests_fixes(&self) -> bool {
        let Some(active) = &self.active else { return false };
        let is_asked_for =
            active.view.dashboard.fixes.is_wanted || self.workspace.contains(ScreenName::Prevent);
        let is_offered = active.session.lesson().is_sandbox();
        is_asked_for || is_offered && fix_tests::start_unasked(active.session.cluster())
    }

    #[must_use]
    pub fn has_work_in_lab(&self) -> bool {
        let lab = self.active.as_ref().map(|active| &active.view.lab);
        lab.is_some_and(|lab| lab.is_skipping() || lab.is_measuring(self.tests_fixes()))
    }

    /// Whether a fix or the variants of a scenario are being worked out.
    #[must_use]
    pub fn has_work_on_fixes(&self) -> bool {
        let fixes = self.active.as_ref().map(|active| &active.view.dashboard.fixes);
        fixes.is_some_and(|fixes| fixes.is_wanted || fixes.is_running_variants())
    }

    fn screen_with_work(&self) -> Option<&OpenScreen> {
        self.workspace.screens().iter().rfind(|screen| screen.has_work())
    }

    fn retry_saving(&mut self, wall_micros: u64) {
        if self.save_error().is_none() {
            return;
        }

        self.micros_since_retry = self.micros_since_retry.saturating_add(wall_micros);
        if self.micros_since_retry >= RETRY_INTERVAL_MICROS {
            let waited = std::mem::take(&mut self.micros_since_retry);
            self.save_attempt(waited);
            self.save_progress_again();
        }
    }

    pub fn needs_ticks(&self) -> bool {
        self.needs_every_frame() || self.preview.needs_ticks(self.preferences.motion)
    }

    pub fn idle_tick_micros(&self) -> Option<u64> {
        (!self.needs_every_frame()).then_some(preview::FRAME_MICROS)
    }

    fn needs_every_frame(&self) -> bool {
        self.is_running()
            || self.is_loading()
            || self.class.is_some()
            || self.screen_with_work().is_some()
            || self.has_work_in_lab()
            || self.has_work_on_fixes()
            || self.computer.needs_ticks()
            || self.save_error().is_some()
    }

    pub fn is_only_watched(&self) -> bool {
        let is_slow = self.session().is_some_and(|session| session.pace().speed() <= 1_000);
        let is_awaited = self.is_command_running()
            || self.is_loading()
            || self.is_serving()
            || self.class.is_some()
            || self.screen_with_work().is_some()
            || self.has_work_in_lab();
        self.is_running() && is_slow && !is_awaited
    }

    /// Whether a command runs and does not wait for the user.
    #[must_use]
    pub fn is_command_running(&self) -> bool {
        self.active.as_ref().is_some_and(terminals::is_busy) && self.computer.question().is_none()
    }
}

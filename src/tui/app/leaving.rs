//! The ways out: `esc` goes back to the lesson, `q` leaves it.

use super::App;
use crate::action::View;
use crate::screen::ScreenName;
use crate::screen::ui_command::{TimeCommand, UiCommand};
use crate::theme::Meaning;

impl App {
    /// `esc` in a view. It never leaves the lesson, since people press it several times in a row.
    pub(crate) fn go_back(&mut self) {
        match self.session() {
            None => {}
            Some(session) if session.is_in_the_past() => {
                self.apply_time_command(&TimeCommand::ReturnToPresent)
            }
            Some(_) if self.view == Some(View::Lesson) => {
                self.notify(self.locale.text("said-leave"), Meaning::Accent)
            }
            Some(_) => self.show(View::Lesson),
        }
    }

    pub(crate) fn quit(&mut self, name: ScreenName) {
        match self.loss_on_leaving() {
            _ if matches!(name, ScreenName::Home | ScreenName::Roster) => self.is_over = true,
            // As in a pager, `q` closes a text or a box in front of the view.
            _ if self.stack.len() > 2 => self.execute(UiCommand::Close),
            Some(question) => self.confirm(question, UiCommand::Leave),
            None => self.execute(UiCommand::Leave),
        }
    }

    /// The text id of the question to ask, if leaving would lose something.
    fn loss_on_leaving(&self) -> Option<&'static str> {
        let session = self.session()?;
        let lesson = session.lesson();
        let is_changed = session.learner_actions().next().is_some()
            || session.files() != session.scenario().files();
        let loses_attempt = if lesson.is_sandbox() {
            is_changed
        } else {
            !lesson.is_solved() && !lesson.is_finished()
        };

        match () {
            () if self.has_unsaved_work() => Some("confirm-unsaved"),
            () if self.is_viewing() || self.class.is_some() => None,
            // A newcomer may have pressed the key by accident, and does not know yet that nothing
            // is lost.
            () if self.is_attempt_kept() => (loses_attempt && self.lesson_list.is_first_attempt())
                .then_some("confirm-first-leave"),
            () => loses_attempt.then_some("confirm-leave"),
        }
    }
}

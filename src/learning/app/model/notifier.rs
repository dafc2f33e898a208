//! The message at the bottom of the screen, and what the user has been told, so that nothing is
//! told twice.

use std::fmt::Display;

use podlab_session::{ExceededLimit, Session};

use super::workspace::Workspace;
use crate::command::Command;
use crate::guidance::assessment;
use crate::locale::Locale;
use crate::screen_name::ScreenName;
use crate::state::attempts::Opening;
use crate::state::notification::{LessonNotifier, Notification};
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::wording::exceeded_limit;

#[derive(Default)]
pub struct Notifier {
    /// A new message replaces it.
    shown: Option<Notification>,
    /// Whether it may have come with the first letter of a line, and so outlasts that line's Enter.
    outlasts_line: bool,
    lesson: LessonNotifier,
    /// The last of podlab's own limits that the user has been told of.
    known_limit: Option<ExceededLimit>,
}

impl Notifier {
    pub fn shown(&self) -> Option<&Notification> {
        self.shown.as_ref()
    }

    /// Shows a message until the next key.
    pub fn show(&mut self, text: String, meaning: Meaning) {
        self.shown = Some(Notification::transient(text, meaning));
    }

    /// Shows news that the user has not asked for, unless a graver message is there to be read.
    /// Returns whether it is shown.
    pub(crate) fn offer(&mut self, news: Notification) -> bool {
        let gravity = |message: &Notification| match message.meaning {
            Meaning::Bad => 2,
            Meaning::Warning => 1,
            _ => 0,
        };
        let has_room = self.shown.as_ref().is_none_or(|shown| gravity(shown) <= gravity(&news));
        if has_room {
            self.shown = Some(news);
        }
        has_room
    }

    /// Removes a message that is no longer true, and leaves any other.
    pub(crate) fn withdraw(&mut self, text: &str) {
        self.shown.take_if(|shown| shown.text == text);
    }

    /// Shows a message that stays while the user types.
    pub fn show_persistent(&mut self, text: String, meaning: Meaning) {
        self.shown = Some(Notification::persistent(text, meaning));
    }

    pub(crate) fn show_error(&mut self, result: Result<(), impl Display>) {
        if let Err(error) = result {
            self.show(error.to_string(), Meaning::Bad);
        }
    }

    pub fn dismiss(&mut self) -> Option<Notification> {
        self.shown.take()
    }

    pub(crate) fn on_key(&mut self, is_typing: bool) {
        let stays = is_typing || std::mem::take(&mut self.outlasts_line);
        self.shown.take_if(|shown| !(shown.is_persistent && stays));
    }

    pub(crate) fn tick(&mut self, wall_micros: u64) {
        self.shown.take_if(|shown| shown.expires_after(wall_micros));
    }

    /// Takes what has happened in a session so far as known.
    pub(crate) fn begin(&mut self, session: &Session, opening: Opening) {
        self.lesson = LessonNotifier::of(session.lesson());
        // A new session may have met a limit while its scenario was set up, and that is news.
        self.known_limit = session.exceeded_limit().filter(|_| opening != Opening::New);
    }

    /// Tells of progress in the lesson, unless the screen shows it anyway. Returns whether
    /// the story has more to read now.
    pub(crate) fn report_progress(
        &mut self,
        session: &Session,
        workspace: &Workspace,
        locale: &Locale,
    ) -> bool {
        if session.is_in_the_past() {
            return false;
        }

        let lesson = session.lesson();
        let Some(news) = self.lesson.since(lesson, locale) else { return false };
        let is_assessment = lesson.assessment().is_some();
        let has_more_to_read = news.meaning == Meaning::Good || is_assessment;

        // The task shows the rest, and the story that stands beside most screens.
        let is_told = match workspace.top().name() {
            ScreenName::Tasks => true,
            _ if is_assessment => false,
            _ => news.meaning != Meaning::Warning || !workspace.has_screen_over_view(),
        };
        if !is_told {
            self.shown = Some(news);
        }
        has_more_to_read
    }

    /// Pauses when the cluster has met one of podlab's own limits, and offers the way back.
    pub(crate) fn report_limit(
        &mut self,
        session: &mut Session,
        is_viewing: bool,
        locale: &Locale,
    ) {
        let latest = session.exceeded_limit();
        let known = std::mem::replace(&mut self.known_limit, latest);

        // After a rewind the latest is one that the user has heard of before.
        let Some(exceeded) = latest.filter(|latest| known.is_none_or(|known| known.at < latest.at))
        else {
            return;
        };
        let mut text = exceeded_limit::describe(&exceeded, locale);

        // The clock of an exam does not stop, nor that of somebody else's session. The limit holds
        // all the same.
        if !is_viewing && !assessment::forbids(session, &Command::Time(TimeCommand::TogglePause)) {
            session.pace_mut().pause();
            text = format!("{text} {}", locale.text("limit-paused"));
        }
        self.show_persistent(text, Meaning::Bad);
    }

    pub(crate) fn report_unsaved_attempt(&mut self, error: Option<String>, locale: &Locale) {
        if let Some(error) = error {
            self.outlasts_line = true;
            self.show_persistent(
                locale.with("attempt-not-saved", &[("error", error.into())]),
                Meaning::Bad,
            );
        }
    }

    pub(crate) fn report_unsaved_progress(&mut self, error: &str, locale: &Locale) {
        self.show(locale.with("progress-not-saved", &[("error", error.into())]), Meaning::Bad);
    }
}

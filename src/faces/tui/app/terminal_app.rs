//! The app together with the terminal front end, as an event loop has them.

use std::ops::{Deref, DerefMut};

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::locale::Locale;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::{App, Start};
use podlab_scenario::Scenario;

use super::Tui;
use super::author_pane::{AuthorMode, AuthorPane};
use crate::event::Event;
use crate::hit::HitAreas;
use crate::theme::Theme;

/// It dereferences to the [`App`].
pub struct TerminalApp {
    pub app: App,
    pub tui: Tui,
    author: Option<AuthorPane>,
}

impl Deref for TerminalApp {
    type Target = App;

    fn deref(&self) -> &App {
        &self.app
    }
}

impl DerefMut for TerminalApp {
    fn deref_mut(&mut self) -> &mut App {
        &mut self.app
    }
}

impl TerminalApp {
    /// The app with the home screen.
    #[must_use]
    pub fn new(lesson_list: LessonList, theme: Theme, locale: Locale, start: Start) -> Self {
        Self {
            app: App::new(lesson_list, theme.symbols(), locale, start),
            tui: Tui::new(theme),
            author: None,
        }
    }

    pub fn on(&mut self, event: impl Into<Event>) {
        self.tui.on(&mut self.app, event.into());
    }

    /// For events that have arrived together, which may be a paste.
    pub fn on_burst(&mut self, events: impl IntoIterator<Item = impl Into<Event>>) {
        self.on_burst_until(events, &|| false);
    }

    /// Once it `is_late`, a held key counts only once.
    pub fn on_burst_until(
        &mut self,
        events: impl IntoIterator<Item = impl Into<Event>>,
        is_late: &dyn Fn() -> bool,
    ) {
        self.tui.on_burst(&mut self.app, events.into_iter().map(Into::into).collect(), is_late);
    }

    /// Advances the session with wall time.
    pub fn tick(&mut self, wall_micros: u64) {
        self.tui.tick(&mut self.app, wall_micros);
    }

    /// Has to be called when the session was changed from outside.
    pub fn follow_session(&mut self) {
        self.app.follow_session();
        self.tui.follow(&mut self.app);
    }

    /// Draws everything; returns the position of the text cursor.
    pub fn draw(&mut self, area: Rect, buffer: &mut Buffer) -> Option<Position> {
        let own = self
            .author
            .as_ref()
            .map_or(area, |pane| pane.draw(&self.tui.ui(&self.app), area, buffer));
        let cursor = self.tui.draw(&mut self.app, own, buffer);
        self.tui.theme.fill_ground(area, buffer);
        cursor
    }

    /// What can be clicked or dragged in the last frame.
    #[must_use]
    pub fn hit_areas(&self) -> &HitAreas {
        &self.tui.hits
    }

    /// The text that has been selected with the mouse since the last call, for the clipboard.
    pub fn take_copied(&mut self) -> Option<String> {
        self.tui.mouse.copied.take().or_else(|| self.app.take_copied_text())
    }

    /// Shows the pane for the open session. Leaving the lesson then ends the app.
    pub fn show_author_pane(&mut self, mode: AuthorMode) {
        let Some(session) = self.app.session() else { return };
        self.author = Some(AuthorPane::new(mode, session.scenario(), self.author.as_ref()));
        self.app.end_on_leave();
    }

    /// Continues at the same instant with a new text of the scenario. If that does not load, the
    /// old one keeps running.
    pub fn reload_scenario(&mut self, text: Result<String, String>) {
        let Some(session) = self.app.session() else { return };
        let file = &session.scenario().source;
        let loaded = |text: String| podlab_scenario::load(file, &text).map_err(|it| it.to_string());
        self.replace_scenario(text.and_then(loaded));
    }

    /// Like [`Self::reload_scenario`], for a caller that has loaded it.
    pub fn replace_scenario(&mut self, scenario: Result<Scenario, String>) {
        if let Some(pane) = &mut self.author {
            pane.reload(&mut self.app, scenario);
        }
    }

    #[cfg(test)]
    pub(crate) fn set_glyphs(&mut self, glyphs: podlab_app::symbols::Glyphs) {
        self.tui.theme.glyphs = glyphs;
        self.app.symbols = self.tui.theme.symbols();
    }

    #[cfg(test)]
    pub(crate) fn ui(&self) -> super::Ui<'_> {
        self.tui.ui(&self.app)
    }
}

//! What a screen may read while it is drawn.

use std::ops::Deref;

use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};

use podlab_app::context::Context;
use podlab_app::remark::Field;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;

use crate::memory::Memory;
use crate::theme::Theme;

/// The [`Context`] of the app, to which it dereferences, and a screen's place in the terminal.
#[derive(Clone, Copy)]
pub struct ScreenContext<'a> {
    pub app: Context<'a>,
    pub theme: Theme,
    /// The area of the screen.
    pub body: Rect,
    /// Whether this screen is the front one, which gets the keys.
    pub is_front: bool,
    pub memory: &'a Memory,
}

impl<'a> Deref for ScreenContext<'a> {
    type Target = Context<'a>;

    fn deref(&self) -> &Context<'a> {
        &self.app
    }
}

impl<'a> ScreenContext<'a> {
    /// The same context for another session, such as the one that runs on the home screen.
    pub(crate) fn with_session(self, active: &'a ActiveSession) -> Self {
        Self { app: Context { active: Some(active), ..self.app }, ..self }
    }

    #[must_use]
    pub(crate) fn style(&self, meaning: Meaning) -> Style {
        self.theme.style(meaning)
    }

    /// A line in one style.
    pub(crate) fn line(&self, text: impl Into<String>, meaning: Meaning) -> Line<'static> {
        Line::from(Span::styled(text.into(), self.style(meaning)))
    }

    /// The text of a field, behind its mark if it has one.
    pub(crate) fn words_of(&self, field: &Field) -> String {
        match field.has_mark {
            true => format!("{} {}", self.theme.symbol(field.meaning), field.text),
            false => field.text.clone(),
        }
    }

    /// The text `id` as the heading of a section.
    pub(crate) fn heading(&self, id: &str) -> Line<'static> {
        self.line(self.text(id), Meaning::Accent)
    }

    /// A line made of pieces, each in its own style.
    pub(crate) fn spans(&self, pieces: Vec<(String, Meaning)>) -> Line<'static> {
        let spans =
            pieces.into_iter().map(|(text, meaning)| Span::styled(text, self.style(meaning)));
        Line::from(spans.collect::<Vec<_>>())
    }
}

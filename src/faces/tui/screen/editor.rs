//! A text that is being edited outside the app: in the user's own editor, or on a web page.
//!
//! The plain mode opens it in place of the workstation's `vi` and `nano`. Its caller takes
//! [`App::edited_text`](crate::App::edited_text), and ends the edit with
//! [`App::close_editor`](crate::App::close_editor).

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;

use super::Screen;
use super::ui_command::{EditResult, UiCommand};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Theme;
use crate::widget::{pane, text};

pub struct Editor {
    file: String,
    text: String,
    theme: Theme,
}

impl Editor {
    #[must_use]
    pub fn new(file: String, text: &str, theme: Theme) -> Self {
        Self { file, text: text.to_owned(), theme }
    }

    fn end(&self, text: Option<String>) -> EditResult {
        EditResult { file: self.file.clone(), text }
    }
}

impl Screen for Editor {
    fn name(&self) -> ScreenName {
        ScreenName::Editor
    }

    fn title(&self, _context: &ScreenContext<'_>) -> String {
        self.file.clone()
    }

    fn unsaved_edit(&self) -> Option<EditResult> {
        Some(self.end(Some(self.text.clone())))
    }

    fn update(&mut self, action: &Action, _: &ScreenContext<'_>) -> Vec<UiCommand> {
        vec![match action {
            Action::Save => UiCommand::FinishEdit(self.end(Some(self.text.clone()))),
            Action::Back | Action::Interrupt => UiCommand::FinishEdit(self.end(None)),
            _ => UiCommand::Handled,
        }]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        for (row, line) in (0..inside.height).zip(self.text.lines()) {
            text::put_at(buffer, inside, (1, row), line, self.theme.style(Meaning::Text));
        }
    }
}

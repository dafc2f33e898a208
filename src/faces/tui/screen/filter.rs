//! The filter line at the bottom. The screen behind filters or searches while the user types.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::text;

pub struct Filter {
    input: Input,
}

impl Filter {
    /// A filter line that begins with the previous filter.
    #[must_use]
    pub fn new(before: &str) -> Self {
        Self { input: Input::of(before) }
    }
}

impl Screen for Filter {
    fn name(&self) -> ScreenName {
        ScreenName::Filter
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("filter-title")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Line
    }

    fn update(&mut self, action: &Action, _context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match action {
            Action::Enter => vec![UiCommand::CloseWithText(self.input.search_text())],
            Action::Back | Action::Interrupt => vec![UiCommand::CloseWithText(String::new())],
            Action::Key(key) if self.input.key(key) => {
                vec![UiCommand::SendText(self.input.search_text())]
            }
            Action::Paste(pasted) => {
                self.input.insert(pasted);
                vec![UiCommand::SendText(self.input.search_text())]
            }
            _ => vec![UiCommand::Handled],
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        Clear.render(area, buffer);
        let (shown, _) = self.input.window(usize::from(area.width).saturating_sub(3));
        text::put_at(buffer, area, (0, 0), "/ ", context.style(Meaning::Key));
        text::put_at(buffer, area, (2, 0), &shown, context.style(Meaning::Input));
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = self.input.window(usize::from(area.width).saturating_sub(3));
        Some(Position::new(area.x + 2 + column as u16, area.y))
    }
}

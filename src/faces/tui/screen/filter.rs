//! Draws [`filter`](podlab_app::screen::filter) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::screen::filter::Filter;
use podlab_app::symbols::Meaning;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::text;

impl Draw for Filter {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Line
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

//! Draws [`message`](podlab_app::screen::class::message) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::screen::Screen;
use podlab_app::screen::class::message::MessageLine;
use podlab_app::symbols::Meaning;

use crate::hit::HitAreas;
use crate::screen::{Cover, Draw};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

impl Draw for MessageLine {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Bottom(3)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let (shown, _) = window(self, area);
        text::put_at(buffer, inside, (1, 0), &shown, context.style(Meaning::Input));
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = window(self, area);
        Some(Position::new(area.x + 2 + column as u16, area.y + 1))
    }
}

fn window(screen: &MessageLine, area: Rect) -> (String, usize) {
    screen.input.window(area.width.saturating_sub(5).into())
}

//! Draws [`editor`](podlab_app::screen::editor) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::Screen;
use podlab_app::screen::editor::Editor;
use podlab_app::symbols::Meaning;

use super::{Draw, HitAreas};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

impl Draw for Editor {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        for (row, line) in (0..inside.height).zip(self.text.lines()) {
            text::put_at(buffer, inside, (1, row), line, context.theme.style(Meaning::Text));
        }
    }
}

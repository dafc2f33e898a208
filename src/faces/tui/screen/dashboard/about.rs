//! Draws [`about`] in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::screen::dashboard::about::{self, AboutScreen};

use crate::hit::HitAreas;
use crate::screen::Draw;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::scroll;

const COLUMNS_MAX: u16 = 84;

impl Draw for AboutScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let area = text_area(context.body);
        scroll::to(self.top, command, lines(context, area).len(), area.height.into())
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let area = text_area(area);
        scroll::draw_lines(buffer, area, context.theme, self.top, &lines(context, area));
    }
}

fn text_area(area: Rect) -> Rect {
    let inside = area.inner(Margin::new(2, 1));
    Rect { width: inside.width.min(COLUMNS_MAX), ..inside }
}

fn lines(context: &ScreenContext<'_>, area: Rect) -> Vec<Line<'static>> {
    markdown::lines(&about::text(context), usize::from(area.width).max(1), context.theme)
}

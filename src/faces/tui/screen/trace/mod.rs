//! Draws [`trace`](podlab_app::screen::trace) in a terminal.

mod drawing;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::screen::trace::TraceScreen;

use super::Draw;
use super::canvas::Canvas;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use drawing::Drawing;

impl Draw for TraceScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let mut canvas = Canvas::new(context.theme, area, buffer);
        let Some(shown) = self.shown(context) else {
            return canvas.paragraph(1, area.height, &context.text("trace-none"), Ink::Muted);
        };

        let drawing = Drawing {
            context,
            diagram: &shown.diagram,
            messages: &shown.messages,
            selected: shown.selected,
            place: shown.place,
            origin_count: shown.origins.len(),
        };
        drawing.paint(&mut canvas, hits);
    }
}

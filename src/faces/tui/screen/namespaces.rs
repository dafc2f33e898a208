//! Draws [`namespaces`](podlab_app::screen::namespaces) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::Screen;
use podlab_app::screen::namespaces::Namespaces;
use podlab_app::symbols::Meaning;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for Namespaces {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 40, height: 60 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let items = Self::items(context);
        let first = scroll::first(self.cursor, items.len(), usize::from(inside.height));
        hits.add_choices(inside, first..items.len());
        for (row, (index, item)) in (0..inside.height).zip(items.iter().enumerate().skip(first)) {
            let is_here = index == self.cursor;
            let shown = if item.is_empty() { context.text("table-all") } else { item.clone() };
            let style = context.style(if is_here { Meaning::Selected } else { Meaning::Text });
            let symbol = context.theme.pointer(is_here);
            text::put_at(buffer, inside, (0, row), &format!("{symbol} {shown}"), style);
        }
    }
}

//! Draws [`answers`](podlab_app::screen::class::answers) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::Screen;
use podlab_app::screen::class::answers::AnswerList;
use podlab_app::symbols::Meaning;

use crate::hit::HitAreas;
use crate::screen::{Cover, Draw};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for AnswerList {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 100, height: 100 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let entries = self.entries(context);
        let cursor = self.cursor.min(entries.len().saturating_sub(1));
        let width = inside.width.saturating_sub(4).into();
        let long = entries.get(cursor).filter(|(_, it)| text::width(&it.text) > width);
        let whole = long.map_or_else(Vec::new, |(_, it)| text::wrap(it.text.trim(), width));
        let list = Rect { height: inside.height.saturating_sub(whole.len() as u16), ..inside };
        for (row, line) in (list.height..).zip(&whole) {
            text::put_at(buffer, inside, (3, row), line, context.style(Meaning::Muted));
        }

        let first = scroll::first(cursor, entries.len(), list.height.into());
        let lines = entries.iter().enumerate().skip(first).map(|(index, (_, remark))| {
            let pointer = context.theme.pointer(index == cursor);
            let meaning = if index == cursor { Meaning::Selected } else { remark.meaning };
            context.line(format!(" {pointer} {}", remark.text), meaning)
        });
        text::put_lines(buffer, list, &Vec::from_iter(lines.take(list.height.into())));
        scroll::bar(buffer, list, context.theme, first, entries.len());
        hits.add_choices(list, first..entries.len());
    }
}

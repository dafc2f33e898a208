//! Draws [`results`](podlab_app::screen::class::results) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::Screen;
use podlab_app::screen::class::results::{ResultList, columns, row_text, scoreboard};
use podlab_app::symbols::Meaning;

use crate::hit::HitAreas;
use crate::screen::{Cover, Draw};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for ResultList {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 100, height: 100 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let muted = context.style(Meaning::Muted);
        let Some(board) = scoreboard(context) else {
            return text::put_at(buffer, inside, (1, 0), &context.text("class-grading"), muted);
        };

        let width = inside.width.saturating_sub(2).into();
        let mut note = text::wrap(&context.text("class-results-note"), width);
        note.extend(text::wrap(&board.address, width));
        let [name, result] =
            ["class-results-name", "class-results-columns"].map(|id| context.text(id));
        text::put_at(buffer, inside, (2, 0), &columns("#", &name, &format!("   {result}")), muted);

        let height = inside.height.saturating_sub(note.len() as u16 + 2);
        let list = Rect { y: inside.y + 1, height, ..inside }.intersection(inside);
        for (row, line) in (height + 2..).zip(&note) {
            text::put_at(buffer, inside, (1, row), line, muted);
        }

        if board.rows.is_empty() {
            return text::put_at(buffer, list, (2, 0), &context.text("class-results-empty"), muted);
        }

        let first = scroll::first(self.cursor, board.rows.len(), list.height.into());
        let lines = board.rows.iter().enumerate().skip(first).map(|(index, row)| {
            let pointer = context.theme.pointer(index == self.cursor);
            let meaning = if index == self.cursor { Meaning::Selected } else { Meaning::Text };
            context.line(format!(" {pointer}{}", row_text(row, context)), meaning)
        });
        text::put_lines(buffer, list, &Vec::from_iter(lines.take(list.height.into())));
        scroll::bar(buffer, list, context.theme, first, board.rows.len());
    }
}

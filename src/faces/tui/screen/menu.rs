//! Draws [`menu`](podlab_app::screen::menu) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::Span;

use podlab_app::command::dialog::{Menu, Search};
use podlab_app::symbols::Meaning;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for Menu {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: if self.index().is_some() { 90 } else { 50 }, height: 85 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let width = area.width.saturating_sub(4).into();
        let mut lines = Vec::new();
        if !self.question.is_empty() {
            let question = text::wrap(&self.question, width).into_iter().chain([String::new()]);
            lines.extend(question.map(|line| context.line(format!(" {line}"), Meaning::Text)));
        }

        let above = lines.len();
        let found = self.found();
        for (index, item) in found.iter().enumerate() {
            let pointer = context.theme.pointer(index == self.cursor);
            let meaning = if index == self.cursor { Meaning::Selected } else { Meaning::Text };
            let label = format!(" {pointer} {} ", self.items[*item].0);
            let mut line = context.line(label, meaning);

            let heading = self.heading(*item);
            let gap = width.checked_sub(line.width() + text::width(heading));
            if let Some(gap) = gap.filter(|_| !heading.is_empty()) {
                line.push_span(Span::styled(
                    " ".repeat(gap) + heading,
                    context.style(Meaning::Muted),
                ));
            }
            lines.push(line);
        }

        if !self.note.is_empty() {
            let note = [String::new()].into_iter().chain(text::wrap(&self.note, width));
            lines.extend(note.map(|line| context.line(format!(" {line}"), Meaning::Muted)));
        }

        let field = usize::from(self.search.is_some());
        let height = usize::from(area.height).min(field + lines.len() + 2);
        let used = Rect { height: height as u16, ..area };
        let mut inside = pane::popup(buffer, used, context.theme, &self.title);
        if let Some(search) = self.search.as_ref().filter(|_| inside.height > 0) {
            let (shown, meaning) = match window(search, area).0 {
                typed if typed.is_empty() => (context.text("docs-search"), Meaning::Muted),
                typed => (typed, Meaning::Input),
            };
            text::put_at(buffer, inside, (3, 0), &shown, context.style(meaning));
            inside = Rect { y: inside.y + 1, height: inside.height - 1, ..inside };
        }

        let first = scroll::first(above + self.cursor, lines.len(), inside.height.into());
        text::put_lines(buffer, inside, &lines[first..]);
        scroll::bar(buffer, inside, context.theme, first, lines.len());

        hits.shrink_box(area, used);
        let taken = (above.saturating_sub(first) as u16).min(inside.height);
        let rows = Rect { y: inside.y + taken, height: inside.height - taken, ..inside };
        hits.add_choices(rows, first.saturating_sub(above)..found.len());
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = window(self.search.as_ref()?, area);
        Some(Position::new(area.x + 4 + column as u16, area.y + 1))
    }
}

fn window(search: &Search, area: Rect) -> (String, usize) {
    search.typed.window(area.width.saturating_sub(6).into())
}

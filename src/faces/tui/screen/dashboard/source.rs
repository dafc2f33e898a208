//! Draws [`source`](podlab_app::screen::dashboard::source) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::dashboard::narration::Source;
use podlab_app::dashboard::scene::Scene;
use podlab_app::screen::dashboard::source::{SourceScreen, Window};
use podlab_app::symbols::Meaning;
use podlab_app::text::width;

use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::screen::Draw;
use crate::screen_context::ScreenContext;
use crate::widget::rule::rule;
use crate::widget::{scroll, text};

/// The pointer, the line number and a gap.
const GUTTER_COLUMNS: usize = 7;
/// So many rows above the current entry stay in sight.
const CONTEXT_ROWS: usize = 3;

impl Draw for SourceScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let source = Source::of(&scene);
        text::put(buffer, area, 0, &rule(context, &source.name, Vec::new(), area.width.into()));

        let list =
            Rect { y: area.y + 1, width: area.width.saturating_sub(1), ..area }.intersection(area);
        let rows = rows(&source, usize::from(list.width).saturating_sub(GUTTER_COLUMNS + 1).max(1));
        let height = usize::from(list.height);
        let marked = rows.iter().position(|row| source.marked.contains(&row.line)).unwrap_or(0);
        let top = self.top.unwrap_or(marked.saturating_sub(CONTEXT_ROWS));
        let top = top.min(rows.len().saturating_sub(height));
        self.window.set(Window { top, count: rows.len(), height });

        for (place, row) in list.rows().zip(&rows[top..]) {
            let is_marked = source.marked.contains(&row.line);
            if is_marked {
                buffer.set_style(place, Tint::Narration.style(context.theme));
            }
            let number = if row.is_first { (row.line + 1).to_string() } else { String::new() };
            let is_comment = source.lines[row.line].trim_start().starts_with('#');
            let line = context.spans(vec![
                (context.theme.pointer(is_marked && row.is_first).to_string(), Meaning::Key),
                (format!("{number:>4}  "), Meaning::Muted),
                (row.text.clone(), if is_comment { Meaning::Muted } else { Meaning::Text }),
            ]);
            text::put(buffer, place, 0, &line);
        }
        scroll::bar(buffer, list, context.theme, top, rows.len());
    }
}

/// A line of the file, or the continuation of one that is too long.
struct Row {
    line: usize,
    is_first: bool,
    text: String,
}

fn rows(source: &Source, columns: usize) -> Vec<Row> {
    let mut rows = Vec::new();
    for (line, text) in source.lines.iter().enumerate() {
        let indent = &text[..text.len() - text.trim_start().len()];
        let parts = match width(text) <= columns {
            true => vec![text.clone()],
            false => text::hanging(indent, text.trim_start(), columns),
        };
        let row = |(place, text)| Row { line, is_first: place == 0, text };
        rows.extend(parts.into_iter().enumerate().map(row));
    }
    rows
}

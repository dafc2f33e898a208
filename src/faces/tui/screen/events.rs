//! Draws [`events`](podlab_app::screen::events) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::remark::Field;
use podlab_app::screen::events::{CAPTIONS, Events, SOURCE, involved_object};
use podlab_app::symbols::Meaning;

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

/// Narrower screens leave that column out.
const WITH_SOURCE_MIN: u16 = 100;

impl Draw for Events {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let events = self.events(context);
        let last = events.len().saturating_sub(1);
        let cursor = self.cursor.unwrap_or(last).min(last);
        let message = events.get(cursor).map_or_else(Vec::new, |event| {
            let object = involved_object(event).map(|key| format!("{key}: ")).unwrap_or_default();
            let message = object + event.message.as_deref().unwrap_or_default();
            text::wrap(&message, usize::from(area.width).saturating_sub(2))
        });
        let message_rows = message.len().max(4).min(usize::from(area.height / 2)) as u16;
        let list = Rect { height: area.height - message_rows, ..area };
        let caption =
            if self.filter.is_empty() { String::new() } else { format!("  /{}", self.filter) };
        let caption = format!("{}[{}]{caption}", context.text("view-events"), events.len());
        let inside = pane::section(buffer, list, context.theme, &caption, pane::Focus::Here);

        let height = usize::from(inside.height).saturating_sub(1);
        let first = scroll::first(cursor, events.len(), height);
        let cell = |field: &Field| (context.words_of(field), context.style(field.meaning));
        let mut rows: Vec<Vec<Cell>> = events
            .iter()
            .skip(first)
            .take(height)
            .map(|event| Self::row(context, event).iter().map(cell).collect())
            .collect();

        let mut captions: Vec<String> = CAPTIONS.iter().map(|id| context.text(id)).collect();
        if inside.width < WITH_SOURCE_MIN {
            captions.remove(SOURCE);
            for row in &mut rows {
                row.remove(SOURCE);
            }
        }

        let selected = (!events.is_empty()).then_some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 1 };
        grid.paint(context.theme, (inside, first), buffer, hits);
        scroll::bar(buffer, inside, context.theme, first, events.len());

        let below = Rect { y: list.bottom(), height: message_rows, ..area };
        for (row, line) in (0..message_rows).zip(message) {
            text::put_at(buffer, below, (1, row), &line, context.style(Meaning::Text));
        }
        if events.is_empty() {
            let id = if self.filter.is_empty() { "events-none" } else { "filter-no-match" };
            pane::placeholder(buffer, inside, context.theme, &context.text(id));
        }
    }
}

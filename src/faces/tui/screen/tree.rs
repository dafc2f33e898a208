//! Draws [`tree`](podlab_app::screen::tree) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::pane::tree::state;
use podlab_app::screen::Screen;
use podlab_app::screen::tree::Tree;
use podlab_app::symbols::Meaning;
use podlab_model::Pod;

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for Tree {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);

        let items = self.items(context);
        let cursor = self.cursor(&items);
        let first = scroll::first(cursor, items.len(), usize::from(inside.height));
        for (row, (index, item)) in (0..inside.height).zip(items.iter().enumerate().skip(first)) {
            let (state, meaning) = state(item.object);
            let style =
                context.style(if index == cursor { Meaning::Selected } else { Meaning::Text });
            let joint = if item.depth == 0 { "" } else { context.theme.pick("└─ ", "`- ") };
            let node = item.object.get::<Pod>().map_or("", |pod| pod.node_name());
            let line = Line::from(vec![
                Span::raw(" ".repeat(item.depth.saturating_sub(1) * 3 + 1)),
                Span::styled(joint, context.style(Meaning::Frame)),
                Span::styled(format!("{} ", item.object.kind()), context.style(Meaning::Key)),
                Span::styled(item.object.name().to_owned(), style),
                Span::styled(
                    format!("  {} {state}", context.theme.symbol(meaning)),
                    context.style(meaning),
                ),
                Span::styled(format!("  {node}"), context.style(Meaning::Muted)),
            ]);
            text::put(buffer, inside, row, &line);
        }

        if items.is_empty() {
            let gone = context.locale.with("text-gone", &[("object", self.key.to_string().into())]);
            text::put_at(buffer, inside, (1, 0), &gone, context.style(Meaning::Warning));
        }
        scroll::bar(buffer, inside, context.theme, first, items.len());
        hits.add_rows(inside, first..items.len(), cursor);
    }
}

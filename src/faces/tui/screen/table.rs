//! Draws [`table`](podlab_app::screen::table) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::screen::table::Table;
use podlab_app::state::access;
use podlab_app::symbols::Meaning;
use podlab_app::wording::status;
use podlab_model::Object;
use podlab_printers::{cells, columns};

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll};

impl Draw for Table {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let objects = self.objects(context);
        let mut caption = vec![Span::styled(
            format!("{}[{}]", self.kind.plural(), objects.len()),
            context.style(Meaning::Accent),
        )];
        if self.kind.is_namespaced() {
            let namespace = self.namespace(context);
            let shown =
                if namespace.is_empty() { context.text("table-all") } else { namespace.to_owned() };
            caption.push(Span::styled(format!("  {shown}"), context.style(Meaning::Muted)));
        }
        if !self.filter.is_empty() {
            caption.push(Span::styled(format!("  /{}", self.filter), context.style(Meaning::Key)));
        }

        let inside = pane::headed(buffer, area, context.theme, Line::from(caption));

        let height = usize::from(inside.height).saturating_sub(1);
        let cursor = self.cursor.min(objects.len().saturating_sub(1));
        let first = scroll::first(cursor, objects.len(), height);
        let rows: Vec<Vec<Cell>> = objects
            .iter()
            .skip(first)
            .take(height)
            .map(|object| row(self, object, context))
            .collect();
        let captions = captions(self, context);
        let keep = usize::from(shows_namespace(self, context));
        let selected = (!objects.is_empty()).then_some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: self.shift, keep };
        grid.paint(context.theme, (inside, first), buffer, hits);

        if objects.is_empty() {
            let error = context.cluster().and_then(|cluster| {
                access::list_error(cluster, self.kind, self.namespace(context))
            });
            let id = if self.filter.is_empty() { "table-empty" } else { "filter-no-match" };
            let message = error
                .unwrap_or_else(|| context.locale.with(id, &[("kind", self.kind.plural().into())]));
            pane::placeholder(buffer, inside, context.theme, &message);
        }

        scroll::bar(buffer, inside, context.theme, first, objects.len());
    }
}

fn shows_namespace(screen: &Table, context: &ScreenContext<'_>) -> bool {
    screen.kind.is_namespaced() && screen.namespace(context).is_empty()
}

fn row(screen: &Table, object: &Object, context: &ScreenContext<'_>) -> Vec<Cell> {
    let all = cells(object, context.now());
    let shown =
        columns(screen.kind).iter().zip(all).filter(|(column, _)| screen.is_wide || !column.wide);
    let mut row: Vec<Cell> = Vec::new();
    if shows_namespace(screen, context) {
        row.push((object.namespace().to_owned(), context.style(Meaning::Muted)));
    }

    let object_meaning = object_meaning(object);
    for (column, cell) in shown {
        let meaning = match column.name {
            "Name" if object_meaning == Meaning::Bad => Meaning::Bad,
            "Status" | "Type" | "Reason" => status_meaning(object_meaning, &cell),
            "Age" => Meaning::Muted,
            _ => Meaning::Text,
        };
        let cell = if column.name == "Status" {
            format!("{} {cell}", context.theme.symbol(meaning))
        } else {
            cell
        };
        row.push((cell, context.style(meaning)));
    }
    row
}

fn captions(screen: &Table, context: &ScreenContext<'_>) -> Vec<String> {
    let mut captions = Vec::new();
    if shows_namespace(screen, context) {
        captions.push("NAMESPACE".to_owned());
    }

    let arrow = if screen.is_reversed {
        context.theme.pick("↓", "v")
    } else {
        context.theme.pick("↑", "^")
    };
    for (index, column) in columns(screen.kind).iter().enumerate() {
        if screen.is_wide || !column.wide {
            let arrow = if screen.sort == Some(index) { arrow } else { "" };
            captions.push(column.name.to_uppercase() + arrow);
        }
    }
    captions
}

fn object_meaning(object: &Object) -> Meaning {
    match object {
        Object::Pod(pod) => status::pod_status(pod).1,
        Object::Node(node) => status::node_status(node).1,
        Object::Event(event) => status::event_meaning(event),
        _ => Meaning::Text,
    }
}

fn status_meaning(object_meaning: Meaning, cell: &str) -> Meaning {
    if object_meaning == Meaning::Text { status::word_meaning(cell) } else { object_meaning }
}

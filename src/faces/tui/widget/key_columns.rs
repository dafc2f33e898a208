//! Draws groups of keys in columns, for the key sheet and the help.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::Line;

use podlab_app::keys::offer::{Group, Key};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::text;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

const GAP_MIN: usize = 2;
const GAP_MAX: usize = 6;

#[derive(Default)]
struct Column {
    rows: Vec<(Line<'static>, Option<Target>)>,
    /// The titles do not count, since that of a selection may be long.
    width: usize,
    /// Whether it only continues the column before it, and so is the first to be left out.
    is_overflow: bool,
}

impl Column {
    fn of(context: &ScreenContext<'_>, title: &str, keys: &[Key]) -> Self {
        let names = keys.iter().map(|key| text::width(&key.name)).max().unwrap_or(0);
        let mut rows = vec![(text::line(title, context.theme.strong()), None)];
        for key in keys {
            let ink = if key.is_risky() { Meaning::Warning } else { Meaning::Text };
            let name = (text::fit(&key.name, names + 1, ""), Meaning::Key);
            rows.push((
                context.spans(vec![name, (context.text(key.hint), ink)]),
                key.command.clone().map(Target::Key),
            ));
        }

        let width = rows[1..].iter().map(|(line, _)| line.width()).max().unwrap_or(0);
        Self { rows, width, is_overflow: title.is_empty() }
    }
}

/// Short groups share a column, and a long one goes on in the next.
fn columns(context: &ScreenContext<'_>, groups: &[Group], height: usize) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for group in groups {
        for (index, keys) in group.keys.chunks(height.saturating_sub(1).max(1)).enumerate() {
            let column = Column::of(context, if index == 0 { &group.title } else { "" }, keys);
            match columns.last_mut() {
                Some(last) if !last.is_overflow && last.rows.len() + column.rows.len() < height => {
                    last.rows.push((Line::default(), None));
                    last.rows.extend(column.rows);
                    last.width = last.width.max(column.width);
                }
                _ => columns.push(column),
            }
        }
    }
    columns
}

/// Returns the rows that it has used.
pub(crate) fn paint(
    context: &ScreenContext<'_>,
    groups: &[Group],
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> u16 {
    let mut columns = columns(context, groups, area.height.into());
    let used = |columns: &[Column]| columns.iter().map(|column| column.width).sum::<usize>();
    let is_wider = |columns: &[Column], gap: usize| {
        used(columns) + gap * columns.len().saturating_sub(1) > area.width.into()
    };
    while is_wider(&columns, GAP_MIN)
        && let Some(last) = columns.iter().rposition(|column| column.is_overflow)
    {
        columns.remove(last);
    }
    // A column that would be cut is left out.
    while columns.len() > 1 && is_wider(&columns, 1) {
        columns.pop();
    }

    let spare = usize::from(area.width).saturating_sub(used(&columns));
    let gap = (spare / columns.len().saturating_sub(1).max(1)).clamp(1, GAP_MAX);

    let mut rest = area;
    for (index, column) in columns.iter().enumerate() {
        let next = columns.get(index + 1);
        let title_room = match next {
            Some(next) => column.width + gap - 1 + if next.is_overflow { next.width } else { 0 },
            None => rest.width.into(),
        };

        for (row, (line, target)) in (0..).zip(&column.rows) {
            let room = Rect { width: rest.width.min(title_room as u16), ..rest };
            text::put(buffer, room, row, line);
            if let Some(target) = target {
                hits.add_text(room, Position::new(0, row), line.width(), target.clone());
            }
        }

        let taken = rest.width.min((column.width + gap) as u16);
        rest = Rect { x: rest.x + taken, width: rest.width - taken, ..rest };
    }
    columns.iter().map(|column| column.rows.len() as u16).max().unwrap_or(0)
}

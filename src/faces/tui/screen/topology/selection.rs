//! A summary of the selected item, to which the keys for objects apply.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::pane::selection::summary;
use podlab_app::topology_item::TopologyItem;

use crate::screen_context::ScreenContext;
use crate::widget::text;

/// Draws the summary of the selected item into the lower edge of the frame at `area`.
pub fn draw(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    area: Rect,
    buffer: &mut Buffer,
) {
    let y = area.bottom().saturating_sub(1);
    paint(context, selected, Rect::new(area.x + 2, y, area.width.saturating_sub(4), 1), buffer);
}

/// Returns the columns of the row that it has used.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    row: Rect,
    buffer: &mut Buffer,
) -> u16 {
    let Some((label, meaning)) = selected.and_then(|item| summary(context, item)) else { return 0 };

    let label = text::cut(&label, row.width.into(), context.theme.ellipsis());
    text::put_at(buffer, row, (0, 0), &label, context.style(meaning));
    text::width(&label) as u16
}

//! The sheet that `?` opens over the shell: the keys of the app, in groups.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::guidance::keys;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::{key_columns, text};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;

/// From this height on, the sheet has blank rows around its first sentence.
const AIRY_ROWS: u16 = 9;

pub(crate) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    Clear.render(area, buffer);
    buffer.set_style(area, context.theme.surface(Surface::Sheet));
    hits.add(area, Target::Pane);

    let inside = area.inner(Margin::new(1, 0));
    let gap = u16::from(area.height >= AIRY_ROWS);
    let label = (format!("{}  ", context.text("sheet-label")), Meaning::Key);
    let line = context.spans(vec![label, (context.text("sheet-rule"), Meaning::Muted)]);
    text::put(buffer, inside, gap, &line);

    let top = (1 + 2 * gap).min(inside.height);
    let below = Rect { y: inside.y + top, height: inside.height - top, ..inside };
    let groups = keys::groups(context, context.front, hits.seen.selected.as_ref());
    key_columns::paint(context, &groups, below, buffer, hits);
}

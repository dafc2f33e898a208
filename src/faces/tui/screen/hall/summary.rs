//! Draws [`summary`](podlab_app::screen::hall::summary) in a terminal.

use ratatui::text::Line;

use podlab_app::remark::Field;

use crate::screen_context::ScreenContext;

pub(super) fn line(context: &ScreenContext<'_>, fields: &[Field]) -> Line<'static> {
    context.spans(fields.iter().map(|it| (format!(" {} ", it.text), it.meaning)).collect())
}

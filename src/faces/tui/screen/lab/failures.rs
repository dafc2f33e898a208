//! Draws [`failures`](podlab_app::screen::failures) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::failures::FailureList;

use super::paint;
use crate::hit::HitAreas;
use crate::screen::{Cover, Draw};
use crate::screen_context::ScreenContext;
use crate::widget::pane;

impl Draw for FailureList {
    fn cover(&self, _: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 90, height: 95 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let area = pane::popup(buffer, area, context.theme, "");
        paint::pane(context, &self.list.pane(context), &self.scroll, area, buffer, hits);
    }
}

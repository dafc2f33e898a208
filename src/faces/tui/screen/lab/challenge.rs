//! Draws [`challenge`](podlab_app::screen::challenge) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::lab::board;
use podlab_app::screen::challenge::ChallengeScreen;

use super::paint;
use crate::hit::HitAreas;
use crate::screen::Draw;
use crate::screen_context::ScreenContext;

impl Draw for ChallengeScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        if let Some(active) = context.active {
            paint::pane(context, &board::pane(context, active), &self.scroll, area, buffer, hits);
        }
    }
}

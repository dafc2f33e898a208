//! Draws [`consent`](podlab_app::screen::consent) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::consent::Consent;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

impl Draw for Consent {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 80, height: 85 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.menu.paint(context, area, buffer, hits);
    }
}

//! Draws [`home`](podlab_app::screen::home) in a terminal.

mod about;
mod front;
mod header;
mod list;
pub(crate) mod page;
pub(crate) mod preview;
mod review;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::home::Home;

use super::{Draw, HitAreas, PreviewPlace};
use crate::screen_context::ScreenContext;

impl Draw for Home {
    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        match &self.page {
            Some(page) => page.preview_place(context, area),
            None => Some(PreviewPlace { area: front::tour_area(area)?, lesson: None }),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        match &self.page {
            Some(page) => page.paint(context, area, buffer, hits),
            None => front::paint(context, self.selected, &self.files, area, buffer, hits),
        }
    }
}

/// Cuts the first rows off `rest`, as far as it has them.
fn take_rows(rest: &mut Rect, rows: u16) -> Rect {
    let taken = Rect { height: rows.min(rest.height), ..*rest };
    *rest = Rect { y: taken.bottom(), height: rest.height - taken.height, ..*rest };
    taken
}

//! Draws [`prevent`](podlab_app::screen::dashboard::prevent) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::dashboard::prevent;
use podlab_app::dashboard::scene::Scene;
use podlab_app::screen::dashboard::prevent::PreventScreen;

use crate::hit::HitAreas;
use crate::screen::Draw;
use crate::screen::lab::paint;
use crate::screen_context::ScreenContext;

/// Longer lines are hard to read.
const COLUMNS_MAX: u16 = 100;

impl Draw for PreventScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let pane = prevent::pane(&scene);
        paint::pane(
            context,
            &pane,
            &self.scroll,
            Rect { width: area.width.min(COLUMNS_MAX), ..area },
            buffer,
            hits,
        );
    }
}

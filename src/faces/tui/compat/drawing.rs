//! The released ways to draw parts of screens, which knew no hit areas.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use crate::action::View;
use crate::hit::HitAreas;
use crate::screen::ScreenName;
use crate::screen::hall::HallScreen;
use crate::screen::story_pane::StoryPane;
use crate::screen::topology::{self, Topology};
use crate::screen_context::ScreenContext;
use crate::widget::{self, pane};

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn footer(context: &ScreenContext<'_>, screen: ScreenName, area: Rect, buffer: &mut Buffer) {
    widget::footer::paint(context, screen, area, buffer, &mut HitAreas::default());
}

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn time_bar(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    widget::time_bar::paint(context, area, buffer, &mut HitAreas::default());
}

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn top_bar(
    context: &ScreenContext<'_>,
    path: &[String],
    view: Option<View>,
    area: Rect,
    buffer: &mut Buffer,
) {
    widget::top_bar::paint(context, path, view, area, buffer, &mut HitAreas::default());
}

#[deprecated(note = "draw the lesson's screen with `Screen::draw`")]
pub fn pod_strip(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    topology::pod_strip::paint(context, area, buffer, &mut HitAreas::default());
}

impl Topology {
    #[deprecated(note = "use `Screen::draw`")]
    pub fn draw_in(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        self.paint_in(context, area, focus, buffer, &mut HitAreas::default());
    }
}

impl HallScreen {
    #[deprecated(note = "use `Screen::draw`")]
    pub fn draw_in(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        self.paint_in(context, area, focus, buffer, &mut HitAreas::default());
    }
}

impl StoryPane {
    #[deprecated(note = "draw the lesson's screen with `Screen::draw`")]
    pub fn draw(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        self.paint(context, area, focus, buffer, &mut HitAreas::default());
    }
}

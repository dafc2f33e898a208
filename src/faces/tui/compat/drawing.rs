//! The released ways to draw parts of screens, which knew no hit areas.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::action::View;
use podlab_app::compat::screen_name::ScreenName;
use podlab_app::guidance::{keys, tabs};
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_scenario::Lesson;

use super::context as released;
use crate::hit::HitAreas;
use crate::screen::hall::HallScreen;
use crate::screen::story::{self, RenderedStory};
use crate::screen::story_pane::StoryPane;
use crate::screen::topology::Topology;
use crate::screen_context::ScreenContext;
use crate::widget::top_bar::{Current, Header};
use crate::widget::{self, pane};

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn footer(
    context: &released::ScreenContext<'_>,
    screen: ScreenName,
    area: Rect,
    buffer: &mut Buffer,
) {
    let context = &context.living();
    let keys = keys::of_screen(context, screen.into());
    widget::footer::paint(context, keys, area, buffer, &mut HitAreas::default());
}

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn time_bar(context: &released::ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    let context = &context.living();
    widget::time_bar::paint(context, area, buffer, &mut HitAreas::default());
}

#[deprecated(note = "draw the whole app with `App::draw`")]
pub fn top_bar(
    context: &released::ScreenContext<'_>,
    path: &[String],
    view: Option<View>,
    area: Rect,
    buffer: &mut Buffer,
) {
    let context = &context.living();
    let area = Rect { height: area.height.min(1), ..area };
    header(context, path, view).paint(context, area, buffer, &mut HitAreas::default());
}

/// The view whose name stands at a column of the header.
#[must_use]
#[deprecated(note = "give `Event::Click` to the app, which finds what it has hit")]
pub fn view_at(
    context: &released::ScreenContext<'_>,
    view: Option<View>,
    width: u16,
    column: u16,
) -> Option<View> {
    let context = &context.living();
    let area = Rect::new(0, 0, width, 1);
    let mut hits = HitAreas::default();
    header(context, &[], view).paint(context, area, &mut Buffer::empty(area), &mut hits);
    match hits.at(Position::new(column, 0))?.target {
        Target::Tab(tab) => Some(view_of(tab)),
        _ => None,
    }
}

fn header(context: &ScreenContext<'_>, path: &[String], view: Option<View>) -> Header {
    let tabs = tabs::offered(context, false);
    let current = match tabs.iter().find(|tab| view == Some(view_of(**tab))) {
        Some(tab) => Current::Tab(*tab),
        None => Current::Other(path.last().cloned().unwrap_or_default()),
    };
    Header { title_columns: 40, tabs, current }
}

fn view_of(tab: Tab) -> View {
    match tab {
        Tab::Story => View::Lesson,
        Tab::Hall | Tab::Cluster => View::Topology,
        Tab::Requests => View::Load,
        Tab::Messages => View::Trace,
        // Only the dashboard has these tabs, and the released screens never show it.
        Tab::Timeline | Tab::Results | Tab::Prevent | Tab::Source | Tab::Events | Tab::More => {
            View::Events
        }
    }
}

impl Topology {
    #[deprecated(note = "use `Screen::draw`")]
    pub fn draw_in(
        &self,
        context: &released::ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        let context = &context.living();
        self.paint_in(context, area, focus, buffer, &mut HitAreas::default());
    }
}

impl HallScreen {
    #[deprecated(note = "use `Screen::draw`")]
    pub fn draw_in(
        &self,
        context: &released::ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        let context = &context.living();
        self.paint_in(context, area, focus, buffer, &mut HitAreas::default());
    }
}

impl StoryPane {
    #[deprecated(note = "draw the lesson's screen with `Screen::draw`")]
    pub fn draw(
        &self,
        context: &released::ScreenContext<'_>,
        area: Rect,
        _focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        let context = &context.living();
        self.paint(context, area, buffer, &mut HitAreas::default());
    }
}

/// Renders the story up to the shown step.
pub struct Story<'s> {
    pub context: &'s released::ScreenContext<'s>,
    pub lesson: &'s Lesson,
    /// The selected option of the question.
    pub option: Option<usize>,
    pub columns: usize,
}

impl Story<'_> {
    #[must_use]
    pub fn render(&self) -> RenderedStory {
        let Self { context, lesson, option, columns } = *self;
        story::Story { context: &context.living(), lesson, option, columns }.typeset().story
    }
}

//! The running cluster of home.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::picture::look::Look;
use podlab_app::picture::scene;
use podlab_app::state::preferences::Motion;
use podlab_app::state::preview::{Preview, Shown, Subject};
use podlab_app::state::tour;
use podlab_app::symbols::Meaning;
use podlab_picture::Picture;
use podlab_picture::options::{Options, Show};
use podlab_scenario::Scenario;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::staging::{ObjectName, Staging};

use crate::matrix::Drawing;
use crate::memory::Density;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;

pub(crate) fn draw(
    context: &ScreenContext<'_>,
    preview: &Preview,
    area: Rect,
    buffer: &mut Buffer,
) {
    buffer.set_style(area, context.theme.surface(Surface::Ground));
    let area = Rect { x: area.x + 1, width: area.width.saturating_sub(1), ..area };
    let Some(shown) = visible(context, preview) else { return };
    let context = &context.with_session(&shown.active);
    let session = &shown.active.session;

    // The caption takes the place of the picture's own sentence.
    let caption = caption(context, preview, shown);
    let lines = text::paragraph(&caption, area.width.into(), context.style(Meaning::Muted));
    let above = Rect { height: area.height.saturating_sub(lines.len() as u16), ..area };

    let options = shown.lesson().map_or_else(options_of_lab, |scenario| options(scenario));
    let picture = Picture::of(session.cluster(), &options);
    let look = Look { has_headline: false, ..scene::look(context, session) };
    let drawing = Drawing::fit(&picture, &look, above.as_size(), Density::Airy);
    drawing.paint(context.theme, None, 0, above, buffer);

    let below = Rect { y: above.bottom(), height: area.height - above.height, ..area };
    text::put_lines(buffer, below, &lines);
}

fn options_of_lab() -> Options {
    Options { show: Show { overview: true, ..Show::default() }, ..Options::default() }
}

/// It shows no more than the lesson's first step does, and no cause of a fault.
fn options(lesson: &Scenario) -> Options {
    let keys =
        |names: &Option<Vec<ObjectName>>| names.iter().flatten().map(|it| it.0.clone()).collect();
    let mut options = Options { symptoms_only: true, ..Options::default() };
    options.show.overview = !is_lesson(lesson);
    if let Some(staging) = Staging::of(lesson, 0) {
        (options.subject, options.veil) = (keys(&staging.subject), keys(&staging.veil));
    }
    options
}

/// Without motion, a cluster is shown only once it has settled.
pub(crate) fn visible<'p>(context: &ScreenContext<'_>, preview: &'p Preview) -> Option<&'p Shown> {
    let is_still = context.preferences().motion == Motion::Reduced;
    preview.shown.as_ref().filter(|shown| !(is_still && shown.settles()))
}

pub(crate) fn caption(context: &ScreenContext<'_>, preview: &Preview, shown: &Shown) -> String {
    let is_still = shown.active.view().preferences.motion == Motion::Reduced;
    match &shown.subject {
        Subject::Lesson { scenario, .. } if !is_lesson(scenario) => String::new(),
        Subject::Lesson { .. } => context.text("home-its-cluster"),
        Subject::Tour(_) if is_still => context.text("tour-still"),
        Subject::Tour(_) if preview.is_resting() => context.text("tour-resting"),
        Subject::Tour(tour) => context.sentence(tour.stage.caption(), &[("node", tour::NODE)]),
    }
}

fn is_lesson(scenario: &Scenario) -> bool {
    !is_stepless(scenario) && scenario.label("track") != Some("sandbox")
}

//! The pane of home with the running cluster.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_scenario::Scenario;

use crate::overview::Overview;
use crate::screen::topology::recent_events;
use crate::screen_context::ScreenContext;
use crate::state::preferences::Motion;
use crate::state::preview::{Preview, Shown, Subject};
use crate::state::tour;
use crate::theme::Meaning;
use crate::widget::{overview, pane, text, time_bar};

/// Two rows of words, and the time bar.
const TOUR_ROWS: u16 = 3;

/// Where a screen has room for the running cluster, and which one it wants there.
pub struct PreviewPlace {
    pub(crate) area: Rect,
    /// `None` for the tour.
    pub(crate) lesson: Option<Arc<Scenario>>,
}

pub(crate) fn draw(
    context: &ScreenContext<'_>,
    preview: &Preview,
    area: Rect,
    buffer: &mut Buffer,
) {
    let title = match preview.shown.as_ref().and_then(Shown::lesson) {
        Some(lesson) => {
            let title = lesson.spec().title.get(context.language());
            context.sentence("home-cluster-of", &[("title", title)])
        }
        None => context.text("tour-title"),
    };
    let inside = pane::frame(buffer, area, context.theme, &title, pane::Focus::Elsewhere);
    let Some(shown) = &preview.shown else { return };

    let context = &ScreenContext { active: Some(&shown.active), ..*context };
    let Some(picture) = picture(context, preview) else { return };

    let below = if picture.caption.is_some() { TOUR_ROWS.min(inside.height) } else { 0 };
    let above = Rect { height: inside.height - below, ..inside };
    let used = overview::draw(context, &picture, preview.frame, above, buffer);
    recent_events::draw(context, used, above, buffer);

    if let Some(caption) = &picture.caption {
        let words = Rect { x: inside.x + 1, y: above.bottom(), ..inside };
        let words = Rect { width: inside.width.saturating_sub(2), height: below, ..words };
        let style = context.style(Meaning::Accent);
        text::put_lines(buffer, words, &text::paragraph(caption, words.width.into(), style));

        let bar = Rect { y: inside.bottom().saturating_sub(1), height: below.min(1), ..inside };
        time_bar::draw_small(context, bar, buffer);
    }
}

/// The picture of the preview's cluster, which `context` has as its session.
pub(crate) fn picture(context: &ScreenContext<'_>, preview: &Preview) -> Option<Overview> {
    let shown = preview.shown.as_ref()?;
    let is_still = context.preferences().motion == Motion::Reduced;
    // Without motion, a cluster is shown only once it has settled.
    if is_still && shown.settles() {
        return None;
    }

    let caption = match &shown.subject {
        Subject::Lesson { .. } => None,
        Subject::Tour(_) if is_still => Some(context.text("tour-still")),
        Subject::Tour(_) if preview.is_resting() => Some(context.text("tour-resting")),
        Subject::Tour(tour) => {
            Some(context.sentence(tour.stage.caption(), &[("node", tour::NODE)]))
        }
    };
    Some(Overview { caption, ..Overview::of(context)? })
}

//! How the story and what is beside it share their rows, and which screens leave the keyboard to
//! the shell.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::dashboard;
use podlab_app::guidance::assessment;
use podlab_app::lab::state::Shown;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_scenario::assessment::AssessmentKind;

use super::BESIDE_MIN;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;

/// On a narrower terminal, the story is a view like the others.
pub(super) const STORY_BESIDE_MIN: u16 = 80;
/// The widest line of a manifest in the reference, with the margins of the pane.
const REFERENCE_COLUMNS: u16 = 52;
const LAB_COLUMNS_MIN: u16 = 40;
const LAB_COLUMNS_MAX: u16 = 80;
/// In fewer, the names of the lanes are cut.
const CHART_COLUMNS_MIN: u16 = 78;
/// A narrower picture is of no use.
pub(super) const SIDE_COLUMNS_MIN: u16 = 30;

/// A web page scrolls the story itself, so there all of it counts as in sight.
const STORY_ON_PAGE: Rect = Rect::new(0, 0, 200, 10_000);

pub(crate) struct Halves {
    pub(crate) story: Rect,
    /// `None` if the story needs all columns.
    pub(crate) side: Option<Rect>,
}

pub(crate) fn halves(context: &ScreenContext<'_>, body: Rect) -> Halves {
    if context.is_on_page() {
        return Halves { story: STORY_ON_PAGE, side: Some(body) };
    }

    if context.active.is_some_and(dashboard::is_shown) {
        return Halves { story: body, side: None };
    }

    let columns = story_columns(context, body);
    if context.is_beside_program() || body.width - columns < SIDE_COLUMNS_MIN {
        return Halves { story: body, side: None };
    }

    let story = Rect { width: columns, ..body };
    Halves { story, side: Some(Rect { x: story.right(), width: body.width - columns, ..body }) }
}

pub(crate) fn story_columns(context: &ScreenContext<'_>, body: Rect) -> u16 {
    let preferences = context.preferences();
    let usual = preferences.story_columns(body.width);
    let Some(active) = context.active else { return usual };
    let (lesson, view) = (active.session.lesson(), active.view());
    let is_editing = context.is_beside_program();
    let is_measured = lesson.assessment().is_none() && !view.shows_table;
    let measured = view.room.story_columns(body.width).filter(|_| is_measured);

    if view.is_enlarged && !is_editing {
        return body.width;
    }
    if has_reference_beside_task(context) && body.width >= STORY_BESIDE_MIN {
        return preferences.sheet_columns(body.width);
    }
    if view.shows_reference {
        let story = measured.filter(|_| !is_editing).unwrap_or(usual);
        return story.max(REFERENCE_COLUMNS).min(body.width);
    }
    if shown_lab(context).is_some() {
        let beside_chart = if view.shows_lanes {
            body.width.saturating_sub(CHART_COLUMNS_MIN)
        } else {
            body.width
        };
        let fitting =
            (body.width * 9 / 20).min(beside_chart).clamp(LAB_COLUMNS_MIN, LAB_COLUMNS_MAX);
        let chosen = preferences.chosen_story_columns(body.width);
        return chosen.unwrap_or(fitting).max(LAB_COLUMNS_MIN).min(body.width);
    }
    if lesson.assessment().is_some() {
        let has_picture = !lesson.is_at_base() && !keeps_keyboard(context, ScreenName::Tasks);
        let shares = is_editing || has_picture && body.width >= BESIDE_MIN;
        return if shares { preferences.sheet_columns(body.width) } else { body.width };
    }
    if body.width < STORY_BESIDE_MIN {
        return body.width;
    }

    // An editor has at least half of the columns.
    let most = if is_editing { usual.max(body.width / 2) } else { body.width };
    measured.unwrap_or(usual).min(most)
}

pub(crate) fn chart_covers_story(context: &ScreenContext<'_>, body: Rect) -> bool {
    let has_room = || halves(context, body).side.is_some_and(|it| it.width >= CHART_COLUMNS_MIN);
    context.active.is_some_and(|it| it.view().shows_lanes) && !context.is_on_page() && !has_room()
}

pub(super) fn is_exam(context: &ScreenContext<'_>) -> bool {
    context.session().and_then(assessment::running) == Some(AssessmentKind::Exam)
}

/// In an exam the reference takes the place of the picture, so that the task stays in sight.
pub(crate) fn has_reference_beside_task(context: &ScreenContext<'_>) -> bool {
    let is_open = context.active.is_some_and(|active| active.view().shows_reference);
    is_open && is_exam(context) && !context.is_on_page()
}

pub(crate) fn shown_lab(context: &ScreenContext<'_>) -> Option<Shown> {
    context.active?.view().lab.shown
}

/// Whether a view is made for the place of the picture, however small that is.
pub(crate) fn is_beside_story(screen: ScreenName) -> bool {
    matches!(screen, ScreenName::Topology | ScreenName::Hall | ScreenName::Load | ScreenName::Trace)
}

/// Whether a screen has the keyboard until it is closed, as a pager has. The others give it back
/// to the shell after each key.
pub(crate) fn keeps_keyboard(context: &ScreenContext<'_>, screen: ScreenName) -> bool {
    match screen {
        // The reference is searched at the prompt.
        _ if context.active.is_some_and(dashboard::is_shown) => screen != ScreenName::Reference,
        // A question and the report need no shell.
        ScreenName::Tasks => context.active.is_some_and(|active| {
            let lesson = active.session.lesson();
            lesson.is_finished() || lesson.exam_question(active.task).is_some()
        }),
        ScreenName::Lesson | ScreenName::Why | ScreenName::Reference | ScreenName::Account => false,
        _ => !is_beside_story(screen),
    }
}

/// Sets the story's pane off from what is beside it. Returns the area that ends at its scroll bar.
pub(super) fn paint_ground(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) -> Rect {
    let theme = context.theme;
    let inside = Rect { width: area.width.saturating_sub(1), ..area };

    buffer.set_style(inside, theme.surface(Surface::Story));
    if !theme.has_tints() && area.right() < buffer.area.right() {
        for row in 0..area.height {
            let edge = theme.pick("│", "|");
            text::put_at(buffer, area, (inside.width, row), edge, theme.style(Meaning::Frame));
        }
    }
    inside
}

//! How the guide, the cluster, the selection and the status share the room above the shell. It
//! follows from the size, and from whether there is a guide.

use std::ops::RangeInclusive;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::context::Context;
use podlab_app::guidance::selection::has_guide;
use podlab_app::guidance::timed_event;
use podlab_app::screen_name::{Focus, ScreenName, Sight};
use podlab_app::secrets;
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
const CHALLENGE_COLUMNS_MIN: u16 = 40;
const CHALLENGE_COLUMNS_MAX: u16 = 80;

/// A narrower picture is of no use.
pub(super) const SIDE_COLUMNS_MIN: u16 = 30;

/// The guide of a narrated scenario has no commands to copy, so it can be narrower than a story.
const NARRATION_COLUMNS: RangeInclusive<u16> = 30..=52;
/// With fewer, a question or a goal would not fit below the text of its step.
const QUESTION_COLUMNS: u16 = 39;
/// From this size on, the selection has a panel beside the cluster.
pub(super) const PANEL_COLUMNS_MIN: u16 = 120;
const PANEL_ROWS_MIN: u16 = 24;
const PANEL_WIDTH: u16 = 31;
const WIDE_PANEL_WIDTH: u16 = 44;
const STRIP_ROWS: u16 = 2;
const STATUS_ROWS: RangeInclusive<u16> = 7..=16;
/// In a lesson, the picture matters more.
const LESSON_STATUS_ROWS: RangeInclusive<u16> = 5..=8;

/// A pane that is not shown is empty.
pub(crate) struct Panes {
    pub(super) guide: Rect,
    pub(super) cluster: Rect,
    pub(super) selection: SelectionPane,
    pub(crate) status: Rect,
}

pub(super) enum SelectionPane {
    Panel(Rect),
    Strip(Rect),
    /// The actions take the last rows of the cluster, while that has the focus.
    InCluster,
}

impl Panes {
    pub(crate) fn of(context: &ScreenContext<'_>, body: Rect) -> Self {
        // Without room for both, the focus decides.
        let shows_cluster = context.sight.focus == Focus::Cluster && context.sight.aside.is_none();
        let (guide, side) = match halves(context, body) {
            Halves { story, side: Some(side) } => (story, side),
            _ if shows_cluster => (Rect::ZERO, body),
            _ => (body, Rect::ZERO),
        };
        let is_guided = context.active.is_some_and(has_guide);

        let share = |eighths: u16, rows: RangeInclusive<u16>| {
            (side.height * eighths / 8).clamp(*rows.start(), *rows.end()).min(side.height / 2)
        };
        let status_rows = match context.is_sandbox() {
            true if is_guided => share(4, STATUS_ROWS).min(share(3, STATUS_ROWS) + STRIP_ROWS),
            true => share(3, STATUS_ROWS),
            false if timed_event::shows_status(context) => share(3, LESSON_STATUS_ROWS),
            false => 0,
        };
        let (upper, status) = split_below(side, status_rows);

        let has_panel = side.width >= PANEL_COLUMNS_MIN && side.height >= PANEL_ROWS_MIN;
        let (cluster, selection) = if has_panel && context.is_sandbox() {
            let width = if side.width >= 160 { WIDE_PANEL_WIDTH } else { PANEL_WIDTH };
            let cluster = Rect { width: side.width - width, ..upper };
            (cluster, SelectionPane::Panel(Rect { x: cluster.right(), width, ..upper }))
        } else if is_guided {
            (upper, SelectionPane::InCluster)
        } else {
            let (cluster, strip) = split_below(upper, STRIP_ROWS);
            (cluster, SelectionPane::Strip(strip))
        };
        Self { guide, cluster, selection, status }
    }
}

/// What is above the last `rows` of an area, and those rows.
pub(crate) fn split_below(area: Rect, rows: u16) -> (Rect, Rect) {
    let above = Rect { height: area.height.saturating_sub(rows), ..area };
    (above, Rect { y: above.bottom(), height: area.height - above.height, ..area })
}

pub(crate) struct Halves {
    /// Empty without a guide.
    pub(crate) story: Rect,
    /// `None` if the story needs all columns.
    pub(crate) side: Option<Rect>,
}

pub(crate) fn halves(context: &ScreenContext<'_>, body: Rect) -> Halves {
    if context.active.is_some_and(|active| !has_guide(active)) {
        return Halves { story: Rect { width: 0, ..body }, side: Some(body) };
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
    let is_measured = lesson.assessment().is_none() && !context.shows_table();
    let measured = view.room.story_columns(body.width).filter(|_| is_measured);

    if context.is_sandbox() {
        let steps = &lesson.scenario().spec().steps;
        let asks = steps.iter().any(|step| step.predict.is_some() || step.goal.is_some());
        let least = if asks { QUESTION_COLUMNS } else { *NARRATION_COLUMNS.start() };
        let fitting = (body.width / 3).clamp(least, *NARRATION_COLUMNS.end());
        let columns = preferences.chosen_story_columns(body.width).unwrap_or(fitting);
        return if body.width < STORY_BESIDE_MIN { body.width } else { columns };
    }
    if view.is_enlarged && !is_editing {
        return body.width;
    }
    if has_reference_beside_task(context) && body.width >= STORY_BESIDE_MIN {
        return preferences.sheet_columns(body.width);
    }
    if context.shows_reference() {
        let story = measured.filter(|_| !is_editing).unwrap_or(usual);
        return story.max(REFERENCE_COLUMNS).min(body.width);
    }
    if context.shows_challenge() {
        let fitting = (body.width * 9 / 20).clamp(CHALLENGE_COLUMNS_MIN, CHALLENGE_COLUMNS_MAX);
        let chosen = preferences.chosen_story_columns(body.width);
        return chosen.unwrap_or(fitting).max(CHALLENGE_COLUMNS_MIN).min(body.width);
    }
    if lesson.assessment().is_some() {
        let has_picture = !lesson.is_at_base() && !needs_no_shell(context, ScreenName::Tasks);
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

pub(super) fn is_exam(context: &ScreenContext<'_>) -> bool {
    context.session().and_then(secrets::running_assessment) == Some(AssessmentKind::Exam)
}

/// In an exam the reference takes the place of the picture, so that the task stays in sight.
pub(crate) fn has_reference_beside_task(context: &ScreenContext<'_>) -> bool {
    let is_open = context.shows_reference();
    is_open && is_exam(context)
}

/// Whether a screen is read without the shell, whose rows it may then take.
pub(crate) fn needs_no_shell(context: &ScreenContext<'_>, screen: ScreenName) -> bool {
    match screen {
        // A question and the report need no shell.
        ScreenName::Tasks => context.active.is_some_and(|active| {
            let lesson = active.session.lesson();
            lesson.is_finished() || lesson.exam_question(active.task).is_some()
        }),
        ScreenName::Lesson | ScreenName::Why | ScreenName::Reference | ScreenName::Challenge => {
            false
        }
        _ => !screen.is_beside_story(),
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

/// Whether the picture stands beside the story. An editor leaves that as it is.
pub(crate) fn has_side(context: &ScreenContext<'_>, body: Rect) -> bool {
    let sight = Sight { focus: Focus::Cluster, ..context.sight };
    halves(&ScreenContext { app: Context { sight, ..context.app }, ..*context }, body)
        .side
        .is_some()
}

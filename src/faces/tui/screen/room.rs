//! Measures what the story, the picture and the shell need in a step, and shares the room.

use ratatui::layout::{Rect, Size};

use podlab_app::guidance::summary;
use podlab_app::picture::scene;
use podlab_app::state::preferences::{CellSize, Preferences};
use podlab_app::state::room::Occasion;
use podlab_app::story;
use podlab_scenario::Lesson;
use podlab_scenario::staging::Staging;

use super::story::{Need, Story};
use super::story_pane::text_area;
use super::topology::scene::Scene;
use super::{BESIDE_MIN, panes, tasks};
use crate::memory::{Density, Steadiness};
use crate::screen_context::ScreenContext;
use crate::widget::task_bar;

pub(crate) const SHELL_ROWS_MIN: u16 = 6;
/// The header, the footer, and a short task.
const BAR_ROWS: u16 = 2 + task_bar::ROWS_MIN;
/// The widths at which a story reads well.
const STORY_COLUMNS_MIN: u16 = 40;
const STORY_COLUMNS_MAX: u16 = 76;
/// On a small terminal it may be narrower for the picture's sake: a long story, and a short one.
const LONG_STORY_COLUMNS_MIN: u16 = 35;
const SHORT_STORY_COLUMNS_MIN: u16 = 30;
const PICTURE_COLUMNS_MIN: u16 = 50;
const SUMMARY_PICTURE_COLUMNS_MIN: u16 = 44;
/// What a picture with nothing to draw keeps, for the names of the machines.
const EMPTY_PICTURE_ROWS: u16 = 9;
/// The rows that a picture keeps free for what the step will create.
const GROWTH_ROWS: u16 = 3;

/// The size of the story's pane, if it shares `room` with the picture and the shell. `None` where
/// no step says what matters. `context.body` is the whole terminal.
pub(crate) fn of_story(context: &ScreenContext<'_>, room: Size) -> Option<CellSize> {
    let active = context.active?;
    let lesson = active.session.lesson();
    let is_exam = panes::is_exam(context);
    if lesson.is_sandbox() || context.shows_table() || lesson.assessment().is_some() && !is_exam {
        return None;
    }

    let chosen_columns = match is_exam {
        true => Some(panes::story_columns(context, context.body)),
        false if room.width < panes::STORY_BESIDE_MIN => Some(room.width),
        false => context.preferences().chosen_story_columns(room.width),
    };
    let (session, view) = (&active.session, active.view());
    let is_empty =
        || scene::picture(context, session, &mut scene::options(context, session), None).is_empty();
    // A timeline may create the subject of the first step in a moment.
    let is_awaited = lesson.shown() == 0 && !session.scenario().spec().timeline.is_empty();
    let may_yield = !is_exam
        && !is_awaited
        && context.sight.view.is_none()
        && context.sight.aside.is_none()
        && context.hall().is_none();
    let is_picture_empty = may_yield && view.room.stays_empty(lesson.shown(), is_empty);

    let occasion = Occasion {
        terminal: CellSize { columns: context.body.width, rows: context.body.height },
        step: if is_exam { active.task } else { lesson.shown() },
        language: context.language(),
        chosen_columns,
        is_picture_empty,
    };
    let parts = if is_exam { 0 } else { story::parts(context, lesson).len() };
    let parts = parts + usize::from(summary::is_reading_more(context));
    Some(view.room.get(occasion, parts, |so_far| {
        if let Some(columns) = chosen_columns.filter(|_| is_exam) {
            return of_task(context, room, columns);
        }

        let step = Step::new(context, lesson, room);
        match so_far {
            _ if summary::is_shown(context) => step.for_summary(room, chosen_columns),
            _ if is_picture_empty => step.beside_empty_picture().best(chosen_columns),
            Some(size) if size.columns >= step.least_columns => size,
            _ => step.best(chosen_columns),
        }
    }))
}

/// An exam is solved in the shell, which gets half of the rows unless the task needs them.
fn of_task(context: &ScreenContext<'_>, room: Size, columns: u16) -> CellSize {
    let needed = tasks::rows_of_task(context, Rect::new(0, 0, columns, room.height)).unwrap_or(0);
    let rows = needed.saturating_add(1).clamp(room.height / 2, room.height - room.height / 3);
    CellSize { columns, rows }
}

fn story_in<'s>(context: &'s ScreenContext<'s>, lesson: &'s Lesson, pane: u16) -> Story<'s> {
    Story { context, lesson, columns: text_area(Rect::new(0, 0, pane, 0)).width.into() }
}

/// The narrowest pane that breaks no word of the step's commands. A word that is wider than the
/// terminal does not count.
fn word_columns(context: &ScreenContext<'_>, lesson: &Lesson, width: u16) -> u16 {
    let story = story_in(context, lesson, width);
    let words = story.need().word_columns.into_iter().chain(story.typeset().word_columns);
    let widest = words.filter(|columns| *columns <= story.columns).max().unwrap_or(0);

    let spare = (story.columns - widest) as u16;
    if spare < panes::SIDE_COLUMNS_MIN { width } else { width - spare }
}

struct Step<'s> {
    context: &'s ScreenContext<'s>,
    lesson: &'s Lesson,
    width: u16,
    lanes: u16,
    /// The rows of story and picture: if the story is short, beside the usual shell, and at most.
    least_rows: u16,
    usual_rows: u16,
    most_rows: u16,
    /// The columns of the story: beside a picture that has all its words, and at most.
    easy_columns: u16,
    most_columns: u16,
    /// Beside the narrowest picture whose Pods are cards with whole names.
    snug_columns: u16,
    /// With fewer, a word of a command would be broken.
    least_columns: u16,
}

/// What is wrong with a width of the story, the worst first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    hidden_rows: usize,
    /// What the shell and the picture give up, and the lines of code that wrap, in columns.
    strain: usize,
    rows: u16,
    columns: u16,
}

impl<'s> Step<'s> {
    fn new(context: &'s ScreenContext<'s>, lesson: &'s Lesson, room: Size) -> Self {
        let shell = Preferences::default().shell_rows(context.body.height);
        let most_rows = room.height.saturating_sub((shell - shell * 3 / 10).max(SHELL_ROWS_MIN));
        // A long task takes its rows from the shell first.
        let usual_rows = context.body.height.saturating_sub(BAR_ROWS + shell).min(most_rows);

        // A picture with all its details in fewer rows leaves the others to the shell.
        let few_rows = usual_rows - usual_rows / 5;
        let probe = Size::new(room.width - room.width / 3, few_rows.saturating_sub(GROWTH_ROWS));
        let has_view = context.hall().is_some()
            || Staging::of(lesson.scenario(), lesson.shown()).is_some_and(|it| it.view.is_some());
        let scene = Scene::new(context, probe, None, &Steadiness::default()).filter(|_| !has_view);
        let is_small = scene.as_ref().is_some_and(|it| it.drawing.density <= Density::Full);

        // The picture has a column of names, and a lane for each node.
        let lanes = scene.map_or(4, |it| it.picture.lanes.len().clamp(1, 4)) as u16;
        let cards = if lanes <= 2 { 17 + 14 * lanes } else { 14 + 12 * lanes };
        let beside = |picture: u16| {
            room.width.saturating_sub(picture).clamp(STORY_COLUMNS_MIN, STORY_COLUMNS_MAX)
        };
        Self {
            context,
            lesson,
            width: room.width,
            lanes,
            least_rows: if is_small && room.width >= BESIDE_MIN { few_rows } else { usual_rows },
            usual_rows,
            most_rows,
            easy_columns: beside(20 + 18 * lanes.max(3)),
            most_columns: beside(cards.max(PICTURE_COLUMNS_MIN)),
            snug_columns: room.width.saturating_sub(cards),
            least_columns: word_columns(context, lesson, room.width),
        }
    }

    /// The story gets the columns, and the shell the rows that the story then leaves.
    fn beside_empty_picture(self) -> Self {
        let beside_names = self.width.saturating_sub(22 + 6 * self.lanes.max(2));
        let columns = beside_names.min(self.width - self.width / 9 * 4).min(STORY_COLUMNS_MAX);
        let columns = columns.max(self.least_columns);

        let told = story_in(self.context, self.lesson, columns).typeset().story;
        let told = told.lines.len() - told.task.start;
        let holds = |rows: &u16| usize::from(text_area(Rect::new(0, 0, 0, *rows)).height) >= told;
        let rows = (EMPTY_PICTURE_ROWS..self.usual_rows).find(holds);
        Self { least_rows: rows.unwrap_or(self.usual_rows), least_columns: columns, ..self }
    }

    /// The summary fits on one screen. On a narrow terminal it takes the place of the picture.
    fn for_summary(&self, room: Size, chosen_columns: Option<u16>) -> CellSize {
        let has_picture = room.width >= STORY_COLUMNS_MAX + SUMMARY_PICTURE_COLUMNS_MIN;
        let columns = if has_picture { STORY_COLUMNS_MAX } else { room.width };
        let columns = chosen_columns.unwrap_or(columns);

        let needed = self.need(columns).rows;
        let holds = |rows: &u16| usize::from(text_area(Rect::new(0, 0, 0, *rows)).height) >= needed;
        let rows = (self.usual_rows..room.height).find(holds).unwrap_or(room.height);
        CellSize { columns, rows }
    }

    fn best(&self, chosen_columns: Option<u16>) -> CellSize {
        // A story of pages is long, and scrolls at any size.
        if self.lesson.scenario().pages().is_some() {
            let columns = chosen_columns.unwrap_or(self.easy_columns);
            return CellSize { columns, rows: self.usual_rows };
        }

        let usual = Preferences::default().story_columns(self.width);
        let least = usual.clamp(STORY_COLUMNS_MIN, self.most_columns).max(self.least_columns);
        let most = chosen_columns.unwrap_or(self.most_columns.max(least));
        let least = chosen_columns.unwrap_or(least);
        let best = (least..=most).step_by(2).filter_map(|columns| self.cost(columns)).min();
        let best = self.beside_cards().filter(|_| chosen_columns.is_none()).or(best);

        // The options of a question are never cut, so a long one takes columns from the picture.
        match best.or_else(|| (most..self.width).step_by(4).find_map(|it| self.cost(it))) {
            Some(Cost { rows, columns, .. }) => CellSize { columns, rows },
            None => CellSize { columns: self.width, rows: self.most_rows },
        }
    }

    /// On a small terminal the picture keeps its cards, unless that wraps a manifest or makes the
    /// story scroll.
    fn beside_cards(&self) -> Option<Cost> {
        let columns = self.snug_columns;
        let is_narrow = (SHORT_STORY_COLUMNS_MIN..STORY_COLUMNS_MIN).contains(&columns);
        if !is_narrow || columns < self.least_columns || self.need(columns).wraps_listing {
            return None;
        }

        let scrolls_anyway = self.cost(STORY_COLUMNS_MIN).is_some_and(|it| it.hidden_rows > 0);
        let may_scroll = scrolls_anyway && columns >= LONG_STORY_COLUMNS_MIN;
        self.cost(columns).filter(|it| it.hidden_rows == 0 || may_scroll)
    }

    fn need(&self, columns: u16) -> Need {
        story_in(self.context, self.lesson, columns).need()
    }

    /// `None` if the question does not fit.
    fn cost(&self, columns: u16) -> Option<Cost> {
        let need = self.need(columns);
        let height = |rows| usize::from(text_area(Rect::new(0, 0, columns, rows)).height);
        // A story that ends there may use the row that says when there is more.
        let hidden_rows = need.rows.saturating_sub(height(self.most_rows) + 1);

        // A small shell gives no row to a story that would scroll all the same, unless that
        // brings the question onto the first page.
        let (least, wanted) = match hidden_rows > 0 && self.width < BESIDE_MIN {
            true if need.question.end <= height(self.most_rows) => {
                (self.usual_rows, need.question.end)
            }
            true => (self.usual_rows, need.question.len()),
            false => (self.least_rows, need.rows),
        };
        let rows = (least..self.most_rows).find(|rows| height(*rows) >= wanted);
        let rows = rows.unwrap_or(self.most_rows);

        let strain = 4 * usize::from(rows.saturating_sub(self.usual_rows))
            + usize::from(columns.saturating_sub(self.easy_columns))
            + 4 * need.wrapped_lines;
        (need.question.len() <= height(rows)).then_some(Cost { hidden_rows, strain, rows, columns })
    }
}

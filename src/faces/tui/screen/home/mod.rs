//! Home: the scenarios by track or along a path, with the progress of the learner, beside a running
//! cluster.

mod about;
mod banner;
mod list;
pub(crate) mod preview;
mod rows;

use std::cell::Cell;
use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::filter::Filter;
use super::{Screen, ScreenName};
use crate::action::Action;
use crate::hit::{HitAreas, Target};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::state::lesson_list::LessonList;
use crate::theme::Meaning;
use crate::widget::{pane, scroll, text};
use list::{List, is_shown, paths};
pub use preview::PreviewPlace;
use rows::{Row, row_title, rows, scenario_name};
pub(crate) use rows::{searched_text, track_title};

/// From this width on, the description stands below the cluster and not below the list.
const WIDE_MIN: u16 = 100;
/// A smaller home has no room for the cluster.
const PREVIEW_WIDTH_MIN: u16 = 72;
const PREVIEW_HEIGHT_MIN: u16 = 16;
/// Three boxes of nodes in a frame.
const NARROW_PREVIEW_WIDTH: u16 = 41;

#[derive(Default)]
pub struct Home {
    /// Counts the rows that can be selected.
    cursor: usize,
    /// The first visible row. It moves only as far as it has to, so that a row stays under the
    /// mouse.
    top: Cell<Option<usize>>,
    search: String,
    /// Until the learner has picked a row, the tour plays.
    has_picked: bool,
}

/// The parts of the screen.
struct Areas {
    list: Rect,
    preview: Option<Rect>,
    about: Rect,
    welcome: Rect,
}

impl Areas {
    fn new(context: &ScreenContext<'_>, area: Rect) -> Self {
        let banner = banner::height(context, area);
        let rest =
            Rect { y: area.y + banner, height: area.height.saturating_sub(banner + 1), ..area };
        let welcome = Rect { y: area.bottom().saturating_sub(1), height: 1, ..area };
        let has_preview = area.width >= PREVIEW_WIDTH_MIN && rest.height >= PREVIEW_HEIGHT_MIN;

        if area.width >= WIDE_MIN && has_preview {
            let (list, right) = split_columns(rest, area.width / 2);
            let (preview, about) = split_rows(right, (rest.height / 3).min(8));
            return Self { list, preview: Some(preview), about, welcome };
        }

        let (above, about) = split_rows(rest, (rest.height / 4).min(6));
        let (list, preview) =
            split_columns(above, if has_preview { NARROW_PREVIEW_WIDTH } else { 0 });
        Self { list, preview: has_preview.then_some(preview), about, welcome }
    }
}

fn split_columns(area: Rect, right: u16) -> (Rect, Rect) {
    let left = Rect { width: area.width - right, ..area };
    (left, Rect { x: left.right(), width: right, ..area })
}

fn split_rows(area: Rect, below: u16) -> (Rect, Rect) {
    let above = Rect { height: area.height - below, ..area };
    (above, Rect { y: above.bottom(), height: below, ..area })
}

impl Home {
    /// Selects the attempt to go on with, or the scenario that was played last or, if that is
    /// solved, the next unsolved one.
    #[must_use]
    pub fn new(list: &LessonList) -> Self {
        let rows = rows(list, list.path);
        let names: Vec<String> = rows
            .iter()
            .filter(|row| row.is_selectable())
            .map(|row| scenario_name(list, row))
            .collect();

        let last = list.last_unfinished().or(list.progress.last.as_deref());
        let last = names.iter().position(|name| Some(name.as_str()) == last).unwrap_or(0);
        let mut places = (last..names.len()).chain(0..last);
        let open = places.find(|place| {
            let name = &names[*place];
            !list.is_solved(name) || list.last_unfinished() == Some(name)
        });
        Self { cursor: open.unwrap_or(last), ..Self::default() }
    }

    fn rows<'l>(&self, context: &ScreenContext<'l>) -> Vec<Row<'l>> {
        let list = context.lesson_list;
        if self.search.is_empty() {
            rows(list, list.path)
        } else {
            rows::found(context, &self.search)
        }
    }

    /// The index of the selected row. A search may have found none.
    fn selected(&self, rows: &[Row<'_>]) -> Option<usize> {
        (0..rows.len()).filter(|index| rows[*index].is_selectable()).nth(self.cursor)
    }

    /// The first visible row of a list of this height.
    fn first(&self, rows: &[Row<'_>], height: usize) -> usize {
        let selected = self.selected(rows).unwrap_or(0);
        let top = self.top.get().unwrap_or_else(|| scroll::first(selected, rows.len(), height));
        let top = top.min(selected).max((selected + 1).saturating_sub(height.max(1)));
        top.min(rows.len().saturating_sub(height))
    }

    /// Returns whether the action has moved the cursor.
    fn move_cursor(&mut self, action: &Action, rows: &[Row<'_>], height: usize) -> bool {
        let count = rows.iter().filter(|row| row.is_selectable()).count();
        let Some(cursor) = scroll::moved(self.cursor, action, count, height) else { return false };
        let before = self.selected(rows).unwrap_or(0);
        let top = self.first(rows, height);

        self.cursor = cursor;
        self.has_picked = true;
        let selected = self.selected(rows).unwrap_or(0);
        self.top.set(Some(match action {
            Action::Select(_) => top,
            // The wheel moves the list, and the cursor with it.
            Action::WheelUp | Action::WheelDown if cursor > 0 => {
                (top + selected).saturating_sub(before)
            }
            // The heading above the cursor comes into view with it.
            _ => top.min(selected.saturating_sub(1)),
        }));
        true
    }

    fn show_path(&mut self, index: usize) -> UiCommand {
        *self = Self::default();
        // After the last path comes `None`: the list by track.
        UiCommand::SelectPath(paths().nth(index).flatten())
    }
}

/// For the plain mode: the name and the title of each row that is no lesson.
pub(crate) fn other_entries(context: &ScreenContext<'_>) -> Vec<(String, String)> {
    let rows = rows(context.lesson_list, None)
        .into_iter()
        .filter(|row| !matches!(row, Row::Heading { .. } | Row::Lesson(..)));
    let entries = rows.map(|row| {
        let mut title = row_title(context, &row);
        if let Some((_, last)) = rows::results(context.lesson_list, &row).first() {
            let values = [("title", title.into()), ("percent", last.score.percent().into())];
            title = context.locale.with("plain-listed-result", &values);
        }
        (scenario_name(context.lesson_list, &row), title)
    });
    entries.collect()
}

impl Screen for Home {
    fn name(&self) -> ScreenName {
        ScreenName::Home
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("home-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let list = context.lesson_list;
        let rows = self.rows(context);
        let height = pane::inside(Areas::new(context, context.body).list).height;
        if self.move_cursor(action, &rows, height.into()) {
            return vec![UiCommand::Handled];
        }

        let row = self.selected(&rows).map(|index| &rows[index]);
        let name = row.map(|row| scenario_name(list, row));
        let command = match (action, name) {
            (Action::Enter | Action::Right, Some(name))
                if matches!(row, Some(Row::Continue(_))) =>
            {
                Ok(UiCommand::Resume(name))
            }
            (Action::Enter | Action::Right, Some(name)) => list.find(&name).map(UiCommand::Play),
            (Action::StartOver, Some(name)) => list.find(&name).map(UiCommand::Begin),
            (Action::Sandbox, _) => list.find("sandbox").map(UiCommand::Play),
            (Action::NewSandbox, _) => list.find("sandbox").map(UiCommand::Begin),
            (Action::SelectPath(index), _) => Ok(self.show_path(*index)),
            (Action::NextPane, _) => {
                let shown = paths().position(|path| is_shown(list, path));
                Ok(self.show_path(shown.map_or(0, |shown| shown + 1)))
            }
            (Action::Filter, _) => Ok(UiCommand::Open(Box::new(Filter::new(&self.search)))),
            (Action::Back, _) if !self.search.is_empty() => {
                *self = Self::new(list);
                Ok(UiCommand::Handled)
            }
            _ => return Vec::new(),
        };
        vec![command.unwrap_or_else(UiCommand::ShowMessage)]
    }

    fn receive_text(&mut self, words: &str) {
        let search = words.trim().to_owned();
        if search != self.search {
            *self = Self { has_picked: !search.is_empty(), search, ..Self::default() };
        }
    }

    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        let rows = self.rows(context);
        // An exam's cluster would give its tasks away.
        let lesson = match self.selected(&rows).map(|index| &rows[index]) {
            Some(Row::Lesson(lesson, _)) if self.has_picked => Some(Arc::clone(lesson)),
            _ => None,
        };
        Some(PreviewPlace { area: Areas::new(context, area).preview?, lesson })
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let areas = Areas::new(context, area);
        banner::draw(context, area, buffer);

        let rows = self.rows(context);
        let selected = self.selected(&rows);
        let first = self.first(&rows, pane::inside(areas.list).height.into());
        self.top.set(Some(first));
        List { rows: &rows, first, selected, search: &self.search }
            .draw(context, areas.list, buffer, hits);

        if let Some(selected) = selected {
            about::draw(context, &rows[selected], areas.about, buffer);
            hits.add(areas.about, Target::Pane);
        }

        let is_new = context.lesson_list.progress.scenarios.is_empty();
        let is_at_first_lesson = self.cursor == 0
            && self.search.is_empty()
            && selected.is_some_and(|index| matches!(rows[index], Row::Lesson(..)));
        let welcome = if is_new && is_at_first_lesson { "home-first" } else { "home-welcome" };
        let welcome = context.text(welcome);
        text::put_at(buffer, areas.welcome, (1, 0), &welcome, context.style(Meaning::Key));
    }
}

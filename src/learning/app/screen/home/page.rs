//! A page of home: the selected row beside its running cluster, and below them a list, such as the
//! chapters of the course with the review.

use std::cell::Cell;
use std::sync::Arc;

use super::shortcuts;
use crate::command::Command;
use crate::context::Context;
use crate::pane::home::contents::{Contents, Listing};
use crate::pane::home::paths::{is_shown, paths};
use crate::pane::home::rows::{self, Row, Unfolded, scenario_name};
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::state::course::{self, Heading};
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::{FolderListing, ScenarioFile};

#[derive(Default)]
pub struct Page {
    pub contents: Contents,
    /// Counts the rows that can be selected.
    cursor: usize,
    /// The first visible row. It moves only as far as it has to, so that a row stays under the
    /// mouse.
    pub top: Cell<Option<usize>>,
    unfolded: Unfolded,
    pub search: String,
    /// Until the learner has picked a row or played a lesson, the tour plays.
    pub has_picked: bool,
}

impl Page {
    pub fn new(list: &LessonList, contents: Contents) -> Self {
        if !contents.listing.has_course() {
            return Self { contents, has_picked: true, ..Self::default() };
        }
        let is_begun = list.path.is_none() || list.progress.last.is_some();
        let next = course::next(list).filter(|_| is_begun).map(|lesson| lesson.name());
        let mut page =
            Self { contents, has_picked: list.progress.last.is_some(), ..Self::default() };

        for group in course::groups(list, list.path) {
            if let Heading::Chapter(number, chapter) = group.heading
                && let Some(next) = next.filter(|next| group.has(next))
            {
                let with_extras = chapter.extras.iter().any(|extra| extra == next);
                page.unfolded = Unfolded::Chapter { number, with_extras };
            }
        }
        page.select(list, |row| match row {
            Row::Lesson(lesson) => Some(lesson.name()) == next,
            _ => matches!(row, Row::Continue(_)),
        });
        page
    }

    pub fn for_search(folder: FolderListing) -> Self {
        Self { contents: Contents { listing: Listing::Search, folder }, ..Self::default() }
    }

    pub fn listing(&self) -> Listing {
        self.contents.listing
    }

    pub fn is_closed_by(&self, command: &Command) -> bool {
        match command {
            Command::Back => self.search.is_empty() || self.listing() == Listing::Search,
            Command::Left => self.search.is_empty() && self.listing() == Listing::Scenarios,
            _ => false,
        }
    }

    pub fn selected_file(&self, context: &Context<'_>) -> Option<Arc<ScenarioFile>> {
        let rows = self.rows(context);
        let Row::File(file) = &rows[self.selected(&rows)?] else { return None };
        Some(Arc::clone(file))
    }

    fn rewound(&self) -> Self {
        Self { contents: self.contents.clone(), unfolded: self.unfolded, ..Self::default() }
    }

    pub fn select(&mut self, list: &LessonList, is_wanted: impl Fn(&Row<'_>) -> bool) {
        let rows = self.contents.rows(list, self.unfolded);
        self.cursor =
            rows.iter().filter(|row| row.is_selectable()).position(is_wanted).unwrap_or(0);
    }

    pub fn rows<'l>(&self, context: &Context<'l>) -> Vec<Row<'l>> {
        if self.search.is_empty() {
            self.contents.rows(context.lesson_list, self.unfolded)
        } else {
            self.contents.found(context, &self.search)
        }
    }

    pub fn selected(&self, rows: &[Row<'_>]) -> Option<usize> {
        let selectable = (0..rows.len()).filter(|index| rows[*index].is_selectable());
        selectable.take(self.cursor + 1).last()
    }

    pub fn first(&self, rows: &[Row<'_>], height: usize) -> usize {
        let selected = self.selected(rows).unwrap_or(0);
        let top = self.top.get().unwrap_or_else(|| scroll::first(selected, rows.len(), height));
        let top = top.min(selected).max((selected + 1).saturating_sub(height.max(1)));
        top.min(rows.len().saturating_sub(height))
    }

    fn move_cursor(&mut self, command: &Command, rows: &[Row<'_>], height: usize) -> bool {
        let count = rows.iter().filter(|row| row.is_selectable()).count();
        let Some(cursor) = scroll::moved(self.cursor, command, count, height) else { return false };
        let before = self.selected(rows).unwrap_or(0);
        let top = self.first(rows, height);

        self.cursor = cursor;
        self.has_picked = true;
        let selected = self.selected(rows).unwrap_or(0);
        self.top.set(Some(match command {
            Command::Select(_) => top,
            Command::WheelUp | Command::WheelDown if cursor > 0 => {
                (top + selected).saturating_sub(before)
            }
            _ => top.min(selected.saturating_sub(1)),
        }));
        true
    }

    pub fn fold(&mut self, command: &Command, row: &Row<'_>, list: &LessonList) -> bool {
        let is_in_course = self.search.is_empty() && list.path.is_none();
        let (own, is_open) = match (row, self.unfolded) {
            (Row::Extras(_), Unfolded::Chapter { number, .. }) if *command != Command::Left => {
                let is_unfolded = matches!(command, Command::Enter | Command::Right);
                self.unfolded = Unfolded::Chapter { number, with_extras: is_unfolded };
                return is_unfolded;
            }
            (Row::Group { group, is_open }, _)
                if let Heading::Chapter(number, _) = group.heading =>
            {
                (Unfolded::Chapter { number, with_extras: false }, *is_open)
            }
            (Row::Experiments { is_open }, _) => (Unfolded::Experiments, *is_open),
            (Row::Practice { is_open }, _) => (Unfolded::Practice, *is_open),
            _ if *command == Command::Left && is_in_course => (self.unfolded, true),
            _ => return false,
        };

        self.unfolded = match command {
            Command::Enter | Command::Right if !is_open => own,
            Command::Enter | Command::Left if is_open => Unfolded::Nothing,
            _ => return false,
        };
        self.select(list, |row| match (row, own) {
            (Row::Group { group, .. }, Unfolded::Chapter { number, .. }) => {
                matches!(group.heading, Heading::Chapter(it, _) if it == number)
            }
            _ => matches!(
                (row, own),
                (Row::Practice { .. }, Unfolded::Practice)
                    | (Row::Experiments { .. }, Unfolded::Experiments)
            ),
        });
        let heading = self.selected(&self.contents.rows(list, self.unfolded)).unwrap_or(0);
        self.top.set(Some(heading.saturating_sub(1)));
        true
    }

    fn show_experiments(&mut self, context: &Context<'_>) -> Command {
        *self = Self { unfolded: Unfolded::Experiments, has_picked: true, ..self.rewound() };
        if context.lesson_list.path.is_some() {
            self.search = context.text("home-experiments");
        }
        self.select(context.lesson_list, |row| matches!(row, Row::Experiment(_)));
        self.top.set(self.selected(&self.rows(context)).map(|row| row.saturating_sub(1)));
        Command::Handled
    }

    fn show_path(&mut self, list: &LessonList, index: usize) -> Command {
        *self = self.rewound();
        Command::SetPath(paths(list).nth(index).flatten().map(|path| path.name.as_str()))
    }
}

impl Screen for Page {
    fn name(&self) -> ScreenName {
        ScreenName::Home
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("home-title")
    }

    fn update(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        let list = context.lesson_list;
        let rows = self.rows(context);
        let row = self.selected(&rows).map(|index| &rows[index]);
        let height = context.rows / 2;
        if self.move_cursor(action, &rows, height)
            || row.is_some_and(|row| self.fold(action, row, list))
        {
            return vec![Command::Handled];
        }

        let command = match (action, row.and_then(|row| scenario_name(list, row))) {
            (Command::Enter | Command::Right, Some(name))
                if list.last_unfinished() == Some(&name) =>
            {
                Ok(Command::Resume(name))
            }
            (Command::Enter | Command::Right, Some(name)) => list.find(&name).map(Command::play),
            (Command::StartOver, Some(name)) => list.find(&name).map(Command::begin),
            (Command::SkipToTask, _) => (row.and_then(|row| rows::skip_name(list, row)))
                .map(Command::Resume)
                .ok_or_else(|| context.text("home-skip-nothing")),
            (Command::ListExperiments, _) if !list.course().is_own() => {
                Ok(self.show_experiments(context))
            }
            (Command::SelectPath(index), _) => Ok(self.show_path(list, *index)),
            (Command::Cycle, _) if self.listing().has_course() => {
                let shown = paths(list).position(|path| is_shown(list, path));
                Ok(self.show_path(list, shown.map_or(0, |shown| shown + 1)))
            }
            (Command::Filter, _) => Ok(shortcuts::search(&self.search)),
            (Command::Back, _) if !self.search.is_empty() => {
                *self = Self::new(list, self.contents.clone());
                Ok(Command::Handled)
            }
            _ => return Vec::from_iter(shortcuts::command(action, context)),
        };
        vec![command.unwrap_or_else(Command::ShowMessage)]
    }

    fn receive_text(&mut self, words: &str) {
        let search = words.trim().to_owned();
        if search != self.search {
            let has_picked = !search.is_empty();
            *self = Self { has_picked, search, ..self.rewound() };
        }
    }
}

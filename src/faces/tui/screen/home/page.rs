//! A page of home: the selected row beside its running cluster, and below them a list, such as the
//! chapters of the course with the review.

use std::cell::Cell;
use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use podlab_app::action::Action;
use podlab_app::pane::home::contents::{Contents, Listing};
use podlab_app::pane::home::paths::{is_shown, paths};
use podlab_app::pane::home::rows::{self, Row, Unfolded, scenario_name};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::course::{self, Heading};
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::scenario_folder::{FolderListing, ScenarioFile};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::list::List;
use super::{PreviewPlace, about, header, review, shortcuts, take_rows};
use crate::hit::HitAreas;
use crate::screen::Screen;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::{scroll, text};

/// From this width on, the review has a column of its own.
const WIDE_MIN: u16 = 110;
const REVIEW_WIDTH: u16 = 40;
/// From this height on, the parts have empty rows between them.
const HIGH_MIN: u16 = 30;
/// A smaller home has no room for the cluster.
const PREVIEW_WIDTH_MIN: u16 = 78;
const PREVIEW_HEIGHT_MIN: u16 = 20;

#[derive(Default)]
pub(crate) struct Page {
    contents: Contents,
    /// Counts the rows that can be selected.
    cursor: usize,
    /// The first visible row. It moves only as far as it has to, so that a row stays under the
    /// mouse.
    top: Cell<Option<usize>>,
    unfolded: Unfolded,
    search: String,
    /// Until the learner has picked a row or played a lesson, the tour plays.
    has_picked: bool,
}

/// The parts of the screen.
struct Areas {
    header: Rect,
    /// The ground of the next two.
    card: Rect,
    about: Rect,
    preview: Option<Rect>,
    /// The review has this row, or else a column.
    offer: Rect,
    review: Option<Rect>,
    heading: Rect,
    list: Rect,
}

impl Areas {
    fn new(area: Rect, page: &Page) -> Self {
        let has_course = page.listing().has_course();
        let gap = u16::from(area.height >= HIGH_MIN);
        let mut rest = area;
        let header = take_rows(&mut rest, 1);
        let card = take_rows(&mut rest, if gap > 0 { 13 } else { (area.height / 2).min(9) });
        let offer = take_rows(&mut rest, 1);

        let mut about = card.inner(Margin::new(1 + gap, gap));
        // A scenario's summary matters more than its cluster.
        let is_scenario_list = page.listing() == Listing::Scenarios;
        let width_min = if is_scenario_list { WIDE_MIN } else { PREVIEW_WIDTH_MIN };
        let has_preview = area.width >= width_min && area.height >= PREVIEW_HEIGHT_MIN;
        let preview = has_preview.then(|| {
            let width = about.width * 11 / 20;
            let preview = Rect { x: about.right() - width, width, ..about };
            about.width -= width + 2;
            preview
        });

        let review = (has_course && area.width >= WIDE_MIN && gap > 0).then(|| {
            let review = Rect { x: rest.x + 2, width: REVIEW_WIDTH - 3, ..rest };
            rest =
                Rect { x: rest.x + REVIEW_WIDTH + 1, width: rest.width - REVIEW_WIDTH - 1, ..rest };
            Rect { height: review.height.saturating_sub(1), ..review }
        });
        // The scenario list has headings of its own.
        let has_heading = has_course || !page.search.is_empty();
        let heading = take_rows(&mut rest, if has_heading { 1 + gap } else { 0 });
        Self { header, card, about, preview, offer, review, heading, list: rest }
    }
}

impl Page {
    /// In the course, it selects what was left unfinished, or else the next lesson.
    pub(crate) fn new(list: &LessonList, contents: Contents) -> Self {
        if !contents.listing.has_course() {
            return Self { contents, has_picked: true, ..Self::default() };
        }

        // A path to a certificate begins with its exam.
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

    pub(super) fn for_search(folder: FolderListing) -> Self {
        Self { contents: Contents { listing: Listing::Search, folder }, ..Self::default() }
    }

    pub(super) fn listing(&self) -> Listing {
        self.contents.listing
    }

    /// Whether the action leads back to the three choices. Esc first ends a search within a page.
    pub(super) fn is_closed_by(&self, action: &Action) -> bool {
        match action {
            Action::Back => self.search.is_empty() || self.listing() == Listing::Search,
            Action::Left => self.search.is_empty() && self.listing() == Listing::Scenarios,
            _ => false,
        }
    }

    pub(super) fn selected_file(&self, context: &ScreenContext<'_>) -> Option<Arc<ScenarioFile>> {
        let rows = self.rows(context);
        let Row::File(file) = &rows[self.selected(&rows)?] else { return None };
        Some(Arc::clone(file))
    }

    /// The same list from its top, without a search.
    fn rewound(&self) -> Self {
        Self { contents: self.contents.clone(), unfolded: self.unfolded, ..Self::default() }
    }

    pub(super) fn select(&mut self, list: &LessonList, is_wanted: impl Fn(&Row<'_>) -> bool) {
        let rows = self.contents.rows(list, self.unfolded);
        self.cursor =
            rows.iter().filter(|row| row.is_selectable()).position(is_wanted).unwrap_or(0);
    }

    fn rows<'l>(&self, context: &ScreenContext<'l>) -> Vec<Row<'l>> {
        if self.search.is_empty() {
            self.contents.rows(context.lesson_list, self.unfolded)
        } else {
            self.contents.found(context, &self.search)
        }
    }

    /// The index of the selected row. A search may have found none.
    fn selected(&self, rows: &[Row<'_>]) -> Option<usize> {
        let selectable = (0..rows.len()).filter(|index| rows[*index].is_selectable());
        selectable.take(self.cursor + 1).last()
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

    /// Returns whether the action has folded or unfolded something.
    fn fold(&mut self, action: &Action, row: &Row<'_>, list: &LessonList) -> bool {
        let is_in_course = self.search.is_empty() && list.path.is_none();
        let (own, is_open) = match (row, self.unfolded) {
            (Row::Extras(_), Unfolded::Chapter { number, .. }) if *action != Action::Left => {
                let is_unfolded = matches!(action, Action::Enter | Action::Right);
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
            _ if *action == Action::Left && is_in_course => (self.unfolded, true),
            _ => return false,
        };

        self.unfolded = match action {
            Action::Enter | Action::Right if !is_open => own,
            Action::Enter | Action::Left if is_open => Unfolded::Nothing,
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

        // What was unfolded comes into view.
        let heading = self.selected(&self.contents.rows(list, self.unfolded)).unwrap_or(0);
        self.top.set(Some(heading.saturating_sub(1)));
        true
    }

    /// Only the course has their heading, so on another path they are searched for.
    fn show_experiments(&mut self, context: &ScreenContext<'_>) -> UiCommand {
        *self = Self { unfolded: Unfolded::Experiments, has_picked: true, ..self.rewound() };
        if context.lesson_list.path.is_some() {
            self.search = context.text("home-experiments");
        }
        self.select(context.lesson_list, |row| matches!(row, Row::Experiment(_)));
        self.top.set(self.selected(&self.rows(context)).map(|row| row.saturating_sub(1)));
        UiCommand::Handled
    }

    fn show_path(&mut self, list: &LessonList, index: usize) -> UiCommand {
        *self = self.rewound();
        // After the last path comes `None`: the course.
        UiCommand::SelectPath(paths(list).nth(index).flatten())
    }
}

impl Screen for Page {
    fn name(&self) -> ScreenName {
        ScreenName::Home
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("home-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let list = context.lesson_list;
        let rows = self.rows(context);
        let row = self.selected(&rows).map(|index| &rows[index]);
        let height = Areas::new(context.body, self).list.height.into();
        if self.move_cursor(action, &rows, height)
            || row.is_some_and(|row| self.fold(action, row, list))
        {
            return vec![UiCommand::Handled];
        }

        let command = match (action, row.and_then(|row| scenario_name(list, row))) {
            (Action::Enter | Action::Right, Some(name))
                if list.last_unfinished() == Some(&name) =>
            {
                Ok(UiCommand::Resume(name))
            }
            (Action::Enter | Action::Right, Some(name)) => list.find(&name).map(UiCommand::Play),
            (Action::StartOver, Some(name)) => list.find(&name).map(UiCommand::Begin),
            (Action::SkipToTask, _) => (row.and_then(|row| rows::skip_name(list, row)))
                .map(UiCommand::Resume)
                .ok_or_else(|| context.text("home-skip-nothing")),
            (Action::ListExperiments, _) if !list.course().is_own() => {
                Ok(self.show_experiments(context))
            }
            (Action::SelectPath(index), _) => Ok(self.show_path(list, *index)),
            (Action::NextPane, _) if self.listing().has_course() => {
                let shown = paths(list).position(|path| is_shown(list, path));
                Ok(self.show_path(list, shown.map_or(0, |shown| shown + 1)))
            }
            (Action::Filter, _) => Ok(shortcuts::search(&self.search)),
            (Action::Back, _) if !self.search.is_empty() => {
                *self = Self::new(list, self.contents.clone());
                Ok(UiCommand::Handled)
            }
            _ => return Vec::from_iter(shortcuts::command(action, context)),
        };
        vec![command.unwrap_or_else(UiCommand::ShowMessage)]
    }

    fn receive_text(&mut self, words: &str) {
        let search = words.trim().to_owned();
        if search != self.search {
            let has_picked = !search.is_empty();
            *self = Self { has_picked, search, ..self.rewound() };
        }
    }

    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        let rows = self.rows(context);
        // An exam's cluster would give its tasks away, and an empty one shows nothing.
        let lesson = match self.selected(&rows).map(|index| &rows[index]) {
            Some(Row::Lesson(lesson) | Row::Experiment(lesson) | Row::Sandbox(lesson))
                if self.has_picked && !lesson.spec().manifests.is_empty() =>
            {
                Some(Arc::clone(lesson))
            }
            // A file is not loaded yet, and the tour would be mistaken for its cluster.
            Some(Row::File(_)) => return None,
            _ => None,
        };
        Some(PreviewPlace { area: Areas::new(area, self).preview?, lesson })
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let areas = Areas::new(area, self);
        header::paint(context, Some(self.listing()), areas.header, buffer, hits);

        let rows = self.rows(context);
        let selected = self.selected(&rows);
        buffer.set_style(areas.card, context.theme.surface(Surface::Task));
        hits.add(areas.card, Target::Pane);
        if let Some(selected) = selected {
            about::paint(context, &rows[selected], self.listing(), areas.about, buffer, hits);
        }

        if areas.review.is_none() && self.listing().has_course() {
            review::paint_offer(context, areas.offer, buffer, hits);
        }
        if let Some(column) = areas.review {
            review::paint(context, column, buffer, hits);
            let rule = Rect { x: area.x + REVIEW_WIDTH, width: 1, ..column };
            for row in 0..rule.height {
                text::put_at(
                    buffer,
                    rule,
                    (0, row),
                    context.theme.pick("│", "|"),
                    context.style(Meaning::Frame),
                );
            }
        }

        let first = self.first(&rows, areas.list.height.into());
        self.top.set(Some(first));
        let list =
            List { rows: &rows, first, selected, search: &self.search, listing: self.listing() };
        list.paint_heading(context, areas.heading, buffer);
        list.paint(context, areas.list, buffer, hits);
    }
}

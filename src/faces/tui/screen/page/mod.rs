//! The pane of a story in pages. Enter does what comes next: it reads on, runs the next command,
//! checks, or turns the page. The arrows choose something else.
//!
//! Reading order: `sheet`, this file, `paint`.

mod paint;
mod sheet;

use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::guidance::ending::{self, NextLesson};
use podlab_app::menus;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::reading::{Item, Look, PageCommand, Place, Reading};
use podlab_scenario::pages::Pages;
use podlab_scenario::{Lesson, LessonAction};

use super::story_pane::text_area;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
use sheet::{Placed, Role, Sheet};

/// A page as it is on the screen.
pub(super) struct PageView<'v> {
    context: &'v ScreenContext<'v>,
    lesson: &'v Lesson,
    reading: &'v Reading,
    sheet: Sheet,
    top: usize,
    height: usize,
}

/// What enter does.
enum Next<'v> {
    Choose(&'v Placed),
    ReadOn(usize),
    TurnForward,
    Check,
    WaitForCheck,
    Step(LessonAction),
    Lesson(NextLesson<'v>),
    Leave,
}

impl<'v> PageView<'v> {
    /// `None` unless the lesson has pages.
    pub(super) fn new(context: &'v ScreenContext<'v>, area: Rect) -> Option<Self> {
        let active = context.active?;
        let lesson = active.session.lesson();
        let pages: &Pages = lesson.scenario().pages()?;
        let reading = &active.view().reading;

        let area = text_area(area);
        let sheet = Sheet::new(context, lesson, pages, reading, area.width.into());
        let height = usize::from(area.height).max(1);
        let mut view = Self { context, lesson, reading, sheet, top: 0, height };
        view.top = view.wanted_top().min(view.last_top());
        Some(view)
    }

    fn last_top(&self) -> usize {
        self.sheet.text.lines.len().saturating_sub(self.height)
    }

    fn wanted_top(&self) -> usize {
        let rows = |item| self.sheet.find(item).map(Placed::rows);
        match self.reading.place.look {
            Look::Row(row) => row,
            Look::End => self.last_top(),
            Look::At(item) => {
                rows(item).map_or(0, |rows| rows.start.saturating_sub(self.height / 4))
            }
            Look::After(part) => {
                let last_row = rows(Item::Part(part)).map_or(0, |rows| rows.end - 1);
                self.next_command().map_or(last_row, |next| self.top_for(next).min(last_row))
            }
        }
    }

    /// The first row with which an item is in sight, or as much of it as fits.
    fn top_for(&self, placed: &Placed) -> usize {
        let rows = placed.rows();
        rows.end.saturating_sub(self.height).min(rows.start)
    }

    fn is_in_sight(&self, placed: &Placed) -> bool {
        let rows = placed.rows();
        rows.start < self.top + self.height && self.top < rows.end
    }

    fn next_command(&self) -> Option<&Placed> {
        let (part, _) = self.reading.next_command(self.lesson)?;
        self.sheet.find(Item::Part(part))
    }

    fn selected(&self) -> Option<&Placed> {
        let selected = self.sheet.find(self.reading.place.selected?);
        selected.filter(|placed| self.is_in_sight(placed))
    }

    fn next(&self) -> Next<'_> {
        let lesson = self.lesson;
        let is_back = self.reading.is_looking_back();
        let page_down = |wanted: usize| {
            Next::ReadOn(wanted.min(self.top + self.height.saturating_sub(2).max(1)))
        };

        if let Some(selected) = self.selected() {
            return Next::Choose(selected);
        }
        if lesson.is_behind() && !is_back {
            return Next::Step(LessonAction::Continue);
        }

        // A command that was scrolled past is left out.
        match self.next_command().filter(|command| self.top < command.rows().end) {
            Some(command) if self.top_for(command) > self.top => page_down(self.top_for(command)),
            Some(command) => Next::Choose(command),
            None if self.top < self.last_top() => page_down(self.last_top()),
            None if is_back => Next::TurnForward,
            None if lesson.is_checking() => Next::WaitForCheck,
            None if lesson.awaits_check() => Next::Check,
            None if let Some(action) = lesson.next_action() => Next::Step(action),
            None => ending::next_lesson(self.context).map_or(Next::Leave, Next::Lesson),
        }
    }

    /// Returns `None` for actions that do not concern the page.
    pub(super) fn handle(&self, action: &Command) -> Option<Command> {
        let page = self.reading.page;
        let place = |top, selected| PageCommand::Move(Place { look: Look::Row(top), selected });

        let command = match action {
            Command::Enter | Command::Continue => match self.next() {
                Next::Choose(placed @ Placed { item: Item::Part(part), .. })
                    if self.only_offers(placed) =>
                {
                    PageCommand::Offer(*part)
                }
                Next::Choose(placed) => PageCommand::Choose(placed.item),
                Next::ReadOn(top) => place(top, None),
                Next::TurnForward => PageCommand::Turn(page + 1),
                Next::Check | Next::WaitForCheck => PageCommand::Choose(Item::Check),
                Next::Step(action) => return Some(Command::LeaveStep(action)),
                Next::Lesson(next) => return Some(menus::open_next(next, self.context.locale)),
                Next::Leave => return Some(Command::GoHome),
            },
            Command::Left if page > 0 => PageCommand::Turn(page - 1),
            Command::Right if self.reading.is_looking_back() => PageCommand::Turn(page + 1),
            Command::Hint => match self.next_closed_fold() {
                Some(item) => {
                    PageCommand::Move(Place { look: Look::At(item), selected: Some(item) })
                }
                None => return Some(Command::ShowMessage(self.context.text("lesson-no-hints"))),
            },
            Command::Up | Command::Down if let Some(item) = self.neighbour(action) => {
                place(self.top, Some(item))
            }
            _ => {
                let top =
                    scroll::scrolled(self.top, action, self.sheet.text.lines.len(), self.height)?;
                let is_by_row = matches!(action, Command::Up | Command::Down);
                place(top, self.selected().filter(|_| is_by_row).map(|placed| placed.item))
            }
        };
        Some(Command::Page(command))
    }

    /// At the prompt, enter only types a command. One enter too many must not run it.
    fn only_offers(&self, placed: &Placed) -> bool {
        placed.role == Role::Run && self.context.front == ScreenName::Prompt
    }

    fn next_closed_fold(&self) -> Option<Item> {
        let closed = self.sheet.items.iter().filter(|placed| placed.role == Role::ClosedFold);
        let closed: Vec<Item> = closed.map(|it| it.item).filter(|it| *it != Item::Links).collect();
        let later = closed.iter().find(|item| Some(**item) > self.reading.place.selected);
        later.or(closed.first()).copied()
    }

    /// The item in sight above or below the one that enter would choose.
    fn neighbour(&self, command: &Command) -> Option<Item> {
        let items = self.sheet.items.iter().filter(|placed| self.is_in_sight(placed));
        let items: Vec<Item> = items.map(|placed| placed.item).collect();
        let chosen = self.chosen().and_then(|chosen| items.iter().position(|item| *item == chosen));

        let place = match (command, chosen) {
            (Command::Down, None) => 0,
            (Command::Down, Some(chosen)) => chosen + 1,
            (_, None) => items.len().checked_sub(1)?,
            (_, Some(chosen)) => chosen.checked_sub(1)?,
        };
        items.get(place).copied()
    }

    fn chosen(&self) -> Option<Item> {
        match self.next() {
            Next::Choose(placed) => Some(placed.item),
            Next::Check => Some(Item::Check),
            _ => None,
        }
    }
}

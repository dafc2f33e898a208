//! Draws a page with the marks beside its text, and tells the task what to do now.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::guidance::instruction::is_at_own_pace;
use podlab_app::guidance::story_code::is_inline_command;
use podlab_app::guidance::{pages, suggestion};
use podlab_app::state::reading::Item;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_scenario::pages::CheckState;

use super::sheet::{Placed, Role};
use super::{Next, PageView};
use crate::hit::HitAreas;
use crate::screen::panes;
use crate::screen::story_pane::text_area;
use crate::typeset::passage::Place;
use crate::widget::{scroll, text};

impl PageView<'_> {
    pub(in crate::screen) fn paint(&self, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) {
        let context = self.context;
        let rows = text_area(area);
        let inside = Rect { y: rows.y, ..panes::paint_ground(context, area, buffer) };

        let lines = &self.sheet.text.lines;
        text::put_lines(buffer, rows, &lines[self.top..]);
        scroll::bar(
            buffer,
            Rect { height: rows.height, ..inside },
            context.theme,
            self.top,
            lines.len(),
        );
        self.paint_items(inside, rows, buffer);
        self.add_targets(rows, hits);

        hits.seen.page_advice = Some(self.instruction());
        if self.top + self.height < lines.len() {
            let more = context.theme.pick("↓", "v");
            text::put_at(buffer, inside, (1, rows.height), more, context.style(Meaning::Key));
        }
    }

    /// The cells of a place, if it is in sight.
    fn cells(&self, place: &Place, rows: Rect) -> Option<Rect> {
        let row = place.row.checked_sub(self.top).filter(|row| *row < usize::from(rows.height))?;
        let start = u16::try_from(place.columns.start).ok().filter(|start| *start < rows.width)?;
        let width = place.columns.len().min(usize::from(rows.width - start)) as u16;
        Some(Rect::new(rows.x + start, rows.y + row as u16, width, 1))
    }

    fn paint_items(&self, inside: Rect, rows: Rect, buffer: &mut Buffer) {
        let context = self.context;
        let theme = context.theme;
        // Above the shell, the next command is marked wherever it stands.
        let next_command = self.next_command().map(|placed| placed.item);
        let chosen = if context.is_front { self.chosen() } else { next_command };

        // Where several share a row, the mark of the chosen one has to stay.
        let is_chosen = |placed: &&Placed| Some(placed.item) == chosen;
        let items = &self.sheet.items;
        for placed in items.iter().chain(items.iter().filter(is_chosen)) {
            let cells: Vec<Rect> =
                placed.places.iter().filter_map(|it| self.cells(it, rows)).collect();
            let Some(first) = cells.first() else { continue };

            let has_run = matches!(placed.item, Item::Part(part) if self.reading.has_run(part));
            let (mark, meaning) = match placed.role {
                _ if is_chosen(&placed) => (theme.symbol(Meaning::Selected), Meaning::Key),
                Role::Run if has_run => (theme.symbol(Meaning::Good), Meaning::Good),
                Role::Run => (theme.pick("▷", "$"), Meaning::Muted),
                _ => continue,
            };
            text::put_at(buffer, inside, (0, first.y - inside.y), mark, context.style(meaning));

            for area in cells.iter().filter(|_| is_chosen(&placed) && context.is_front) {
                buffer.set_style(*area, context.style(Meaning::Selected));
            }
        }
    }

    fn add_targets(&self, rows: Rect, hits: &mut HitAreas) {
        let inline = self.sheet.text.code.iter().filter(|code| !code.is_block);
        for code in inline.filter(|code| is_inline_command(&code.text)) {
            for area in code.places.iter().filter_map(|place| self.cells(place, rows)) {
                hits.add(area, Target::Command { line: code.text.clone(), node: None });
            }
        }

        for placed in &self.sheet.items {
            for area in placed.places.iter().filter_map(|place| self.cells(place, rows)) {
                hits.add(area, Target::OnPage { item: placed.item, top: self.top });
            }
        }

        for row in self.sheet.next_lesson.clone().into_iter().flatten() {
            let place = Place { line: 0, row, columns: 0..rows.width.into() };
            if let Some(area) = self.cells(&place, rows) {
                hits.add(area, Target::Button(Command::NextLesson));
            }
        }
    }

    fn instruction(&self) -> (String, Meaning) {
        let context = self.context;
        let next = self.next();

        // One may read while the scenario is set up.
        let is_reading = matches!(next, Next::ReadOn(_) | Next::TurnForward);
        if let Some(waiting) = self.waiting().filter(|_| !is_reading) {
            return (waiting, Meaning::Busy);
        }

        let is_typed = suggestion::typed(context).is_some_and(|line| !line.is_empty());
        let id = match next {
            _ if context.is_beside_program() => "pages-do-scroll",
            Next::Choose(placed) if self.only_offers(placed) && !is_typed => "pages-do-offer",
            _ => self.what_enter_does(&next),
        };
        (context.text(id), Meaning::Key)
    }

    fn what_enter_does(&self, next: &Next<'_>) -> &'static str {
        match next {
            Next::Choose(placed) => match placed.role {
                Role::Run => "pages-do-run",
                Role::Copy => "pages-do-copy",
                Role::OpenFold => "pages-do-fold",
                Role::ClosedFold => "pages-do-unfold",
                Role::Button if placed.item == Item::Skip => "pages-do-skip",
                Role::Button => "pages-do-check",
            },
            Next::ReadOn(_) => "pages-do-read-on",
            Next::TurnForward => "pages-do-forward",
            Next::Check | Next::WaitForCheck => "pages-do-check",
            Next::Step(_) if self.lesson.is_behind() => "pages-do-passed",
            Next::Step(_) => "lesson-do-read",
            Next::Leave if is_at_own_pace(self.context) => "class-do-explore",
            Next::Leave if self.context.class.is_some() => "class-do-wait",
            Next::Lesson(_) => "lesson-do-next",
            Next::Leave => "lesson-do-home",
        }
    }

    /// The check or the set-up that is under way.
    fn waiting(&self) -> Option<String> {
        let context = self.context;
        let now = context.now();

        let (id, since) = match self.lesson.check(self.lesson.current()) {
            Some(CheckState::Asked) => ("pages-checking", now),
            Some(CheckState::Running { since, .. }) => ("pages-checking", *since),
            _ => ("pages-setting-up", pages::setting_up_since(self.lesson, now)?),
        };

        let is_paused = context.session().is_some_and(|session| session.pace().is_paused());
        if is_paused {
            return Some(context.text("said-still"));
        }
        Some(context.locale.with(id, &[("seconds", now.since(since).as_secs().into())]))
    }
}

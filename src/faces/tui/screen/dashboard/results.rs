//! The Results tab: how a scenario has ended. Enter shows the cluster as it was at the chosen step.

use std::cell::Cell;
use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::dashboard::Command;
use podlab_app::dashboard::ending::{self, Ending, Offer, Sequel, StepResult};
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::ending::next_lesson;
use podlab_app::lab::report::Sentence;
use podlab_app::lab::state::LabCommand;
use podlab_app::lab::table::Table;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::text::{cut, fit, width};

use super::{line_of, rule};
use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::screen::Screen;
use crate::screen::load::lanes::{listing, prose};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::{scroll, text};

/// Longer lines are hard to read.
const COLUMNS_MAX: u16 = 120;
const RESULT_ROWS_MAX: usize = 2;
const OFFERS_PER_ROW: usize = 2;

#[derive(Default)]
pub(crate) struct ResultsScreen {
    /// The index of the chosen step.
    cursor: usize,
    top: usize,
    /// The area of the text, as it was last painted.
    area: Cell<Rect>,
}

/// All that scrolls.
#[derive(Default)]
struct Page {
    lines: Vec<Line<'static>>,
    /// The lines of each step.
    steps: Vec<Range<usize>>,
}

impl Page {
    /// If it does not fit, it has no blank lines, and the takeaways come before the long tables.
    fn of(context: &ScreenContext<'_>, ending: &Ending, cursor: usize, area: Rect) -> Self {
        let roomy = Self::laid_out(context, ending, cursor, area.width.into(), true);
        match roomy.lines.len() <= area.height.into() {
            true => roomy,
            false => Self::laid_out(context, ending, cursor, area.width.into(), false),
        }
    }

    fn laid_out(
        context: &ScreenContext<'_>,
        ending: &Ending,
        cursor: usize,
        columns: usize,
        is_roomy: bool,
    ) -> Self {
        let gap = usize::from(is_roomy);
        let heading = |id, right| {
            let mut lines = vec![Line::default(); gap];
            lines.push(rule(context, &context.text(id), right, columns));
            lines
        };
        let mut page = Self { lines: vec![Line::default(); gap], ..Self::default() };
        page.lines.extend(prose(context, &ending.verdict, columns));

        let has_requests = ending.steps.iter().any(|step| !step.failed.is_empty());
        let unit = has_requests.then(|| (context.text("playback-failed-requests"), Meaning::Muted));
        page.lines.extend(heading("playback-steps", Vec::from_iter(unit)));
        page.add_steps(context, &ending.steps, cursor, columns);
        if !ending.notes.is_empty() {
            page.lines.extend(prose(context, &ending.notes, columns));
        }

        let end_of_steps = page.lines.len();
        if let Some(table) = &ending.last_run {
            page.lines.extend(heading("playback-last-run", Vec::new()));
            page.add_table(context, table, columns);
        }
        if let Some(variants) = &ending.variants {
            page.lines.extend(heading("playback-variants", Vec::new()));
            if let Some(table) = &variants.table {
                page.add_table(context, table, columns);
            }
            for note in variants.notes.chunks(1) {
                page.lines.extend(prose(context, note, columns));
            }
            page.lines.extend(listing(context, &variants.listing));
        }

        let end_of_tables = page.lines.len();
        if !ending.takeaways.is_empty() {
            page.lines.extend(heading("playback-takeaways", Vec::new()));
        }
        for takeaway in &ending.takeaways {
            let sentence = Sentence::new(takeaway.clone(), Meaning::Text);
            let mut lines = prose(context, &[sentence], columns.saturating_sub(2));
            for (place, line) in lines.iter_mut().enumerate() {
                let bullet = if place == 0 { context.theme.pick("  • ", "  - ") } else { "    " };
                line.spans[0].content = bullet.into();
            }
            page.lines.extend(lines);
        }
        if !is_roomy {
            page.lines[end_of_steps..].rotate_left(end_of_tables - end_of_steps);
        }
        page
    }

    fn add_table(&mut self, context: &ScreenContext<'_>, table: &Table, columns: usize) {
        let mut lines = table.lines(columns.saturating_sub(2), context.theme.ellipsis());
        lines.pop_if(|line| line.is_empty());
        for line in &mut lines {
            line.insert(0, Sentence::new("  ".to_owned(), Meaning::Text));
        }
        self.lines.extend(lines.into_iter().map(|parts| line_of(context, parts)));
    }

    fn add_steps(
        &mut self,
        context: &ScreenContext<'_>,
        steps: &[StepResult],
        cursor: usize,
        columns: usize,
    ) {
        let ellipsis = context.theme.ellipsis();
        let widest = |text: fn(&StepResult) -> &str| {
            steps.iter().map(|step| width(text(step))).max().unwrap_or(0)
        };
        let (label_columns, failed_columns) =
            (widest(|step| &step.label), widest(|step| &step.failed));
        let room = columns.saturating_sub(label_columns + failed_columns + 10);
        let title_columns = widest(|step| &step.title)
            .min((room * 2 / 5).max(room.saturating_sub(widest(|step| &step.result))));
        let result_columns = (room - title_columns).max(1);

        for (index, step) in steps.iter().enumerate() {
            let mut results = text::wrap(&step.result, result_columns);
            if results.len() > RESULT_ROWS_MAX {
                let rest = results.split_off(RESULT_ROWS_MAX - 1).join(" ");
                results.push(cut(&rest, result_columns, ellipsis));
            }
            let mut results = results.into_iter();
            let mark = match step.is_met {
                Some(true) => (context.theme.symbol(Meaning::Good), Meaning::Good),
                Some(false) => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
                None => (" ", Meaning::Text),
            };
            let failed = if step.failed == "0" { Meaning::Muted } else { Meaning::Warning };

            let start = self.lines.len();
            self.lines.push(context.spans(vec![
                (format!("{} ", context.theme.pointer(index == cursor)), Meaning::Key),
                (fit(&step.label, label_columns + 1, ""), Meaning::Muted),
                (fit(&step.title, title_columns, ellipsis) + "  ", Meaning::Text),
                (fit(&results.next().unwrap_or_default(), result_columns, ellipsis), Meaning::Text),
                (format!(" {} ", mark.0), mark.1),
                (" ".repeat(failed_columns - width(&step.failed)) + &step.failed, failed),
            ]));
            let indent = " ".repeat(label_columns + title_columns + 5);
            self.lines
                .extend(results.map(|text| context.line(indent.clone() + &text, Meaning::Text)));
            self.steps.push(start..self.lines.len());
        }
    }
}

fn follow(context: &ScreenContext<'_>, sequel: &Sequel) -> Vec<UiCommand> {
    match sequel {
        Sequel::BreakIt => {
            vec![UiCommand::Lab(LabCommand::ReturnToPresent), UiCommand::View(View::Lesson)]
        }
        Sequel::Edit => vec![UiCommand::Lab(LabCommand::Edit)],
        Sequel::Lesson(name) => vec![UiCommand::Visit(name.clone())],
        Sequel::NextScenario => Vec::from_iter(
            next_lesson(context).map(|next| UiCommand::open_next(next, context.locale)),
        ),
    }
}

fn paint_offers(
    context: &ScreenContext<'_>,
    offers: &[Offer],
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(area, Tint::Band.style(context.theme));
    let rows = usize::from(area.height).max(1);
    let first_columns = offers.iter().take(rows).map(|offer| width(&offer.label) as u16 + 7).max();
    for (index, offer) in offers.iter().enumerate() {
        let x = if index < rows { area.x } else { area.x + first_columns.unwrap_or(0) };
        let place =
            Rect { x, y: area.y + (index % rows) as u16, height: 1, ..area }.intersection(area);
        let label =
            cut(&offer.label, usize::from(place.width).saturating_sub(5), context.theme.ellipsis());
        let line = context
            .spans(vec![(format!("  {} ", index + 1), Meaning::Key), (label, Meaning::Text)]);
        text::put(buffer, place, 0, &line);
        let own = Rect { width: line.width() as u16, ..place }.intersection(place);
        hits.add(own, Target::Button(Action::Answer(index)));
    }
}

impl Screen for ResultsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Results
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text(Tab::Results.caption())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(scene) = Scene::of(context) else { return Vec::new() };
        let Some(ending) = Ending::of(&scene) else { return Vec::new() };
        let show = |step: Option<&StepResult>| {
            Vec::from_iter(step.map(|step| UiCommand::Dashboard(Command::ShowRow(step.index))))
        };

        let area = self.area.get();
        let (page, height) =
            (Page::of(context, &ending, self.cursor, area), usize::from(area.height));
        let is_above = |step: &Range<usize>| step.start < self.top;
        match *action {
            Action::Answer(index) => {
                let offers = ending::offers(&scene);
                return offers
                    .get(index)
                    .map_or(vec![UiCommand::Handled], |own| follow(context, &own.sequel));
            }
            Action::Select(index) => return show(ending.steps.get(index)),
            Action::Enter => return show(ending.steps.get(self.cursor)),
            // Beyond the first and the last step, the arrows scroll.
            Action::Down if self.cursor + 1 < page.steps.len() => {
                self.cursor += 1;
                self.top = self.top.max(page.steps[self.cursor].end.saturating_sub(height));
            }
            Action::Up
                if self.cursor > 0 && !page.steps.get(self.cursor - 1).is_some_and(is_above) =>
            {
                self.cursor -= 1;
            }
            _ => match scroll::scrolled(self.top, action, page.lines.len(), height) {
                Some(top) => self.top = top,
                None => return Vec::new(),
            },
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let Some(ending) = Ending::of(&scene) else {
            let note = Sentence::new(context.text("playback-results-later"), Meaning::Muted);
            let below = Rect { y: area.y + 1, ..area }.intersection(area);
            return text::put_lines(buffer, below, &prose(context, &[note], area.width.into()));
        };

        let offers = ending::offers(&scene);
        let offer_rows = (offers.len().div_ceil(OFFERS_PER_ROW) as u16).min(area.height);
        let width = area.width.saturating_sub(1).min(COLUMNS_MAX);
        let upper = Rect { height: area.height - offer_rows, width, ..area };
        self.area.set(upper);

        let page = Page::of(context, &ending, self.cursor, upper);
        let top = self.top.min(page.lines.len().saturating_sub(upper.height.into()));
        for (line, place) in (top..).zip(upper.rows()) {
            let Some(index) = page.steps.iter().position(|lines| lines.contains(&line)) else {
                continue;
            };
            if index == self.cursor {
                buffer.set_style(place, Tint::Narration.style(context.theme));
            }
            hits.add(place, Target::Button(Action::Select(index)));
        }
        scroll::draw_lines(buffer, upper, context.theme, top, &page.lines);

        let lower = Rect { y: upper.bottom(), height: offer_rows, ..area };
        paint_offers(context, &offers, lower, buffer, hits);
    }
}

//! Home: the scenarios by track or along a path, with the progress of the learner.

mod about;
mod rows;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_model::KUBERNETES_VERSION;
use podlab_scenario::draw;
use podlab_scenario::learning_path::{self, LearningPath};

use super::{Screen, ScreenName};
use crate::action::Action;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::state::lesson_list::LessonList;
use crate::theme::Meaning;
use crate::widget::{pane, scroll, text};
use rows::{Heading, Row, rows};

/// With fewer rows than this the banner has one line.
const BANNER_ROWS_MIN: u16 = 26;
/// The number of stars of the highest level.
const LEVEL_MAX: usize = 5;

const BANNER: [&str; 3] =
    ["█▀█ █▀█ █▀▄ █   █▀█ █▀▄", "█▀▀ █ █ █ █ █   █▀█ █▀▄", "▀   ▀▀▀ ▀▀  ▀▀▀ ▀ ▀ ▀▀ "];

pub struct Home {
    /// Counts the rows that can be selected.
    cursor: usize,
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
        Self { cursor: open.unwrap_or(last) }
    }

    /// The index of the selected row.
    fn selected(&self, rows: &[Row<'_>]) -> usize {
        (0..rows.len()).filter(|index| rows[*index].is_selectable()).nth(self.cursor).unwrap_or(0)
    }

    /// Draws the banner; returns its height.
    fn banner(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) -> u16 {
        let tagline = context.text("home-tagline");
        let version = format!("Kubernetes {KUBERNETES_VERSION}");
        // The large banner is made of block characters.
        if area.height < BANNER_ROWS_MIN || context.theme.glyphs == crate::theme::Glyphs::Ascii {
            let line = Line::from(vec![
                Span::styled(" podlab ", context.style(Meaning::Accent)),
                Span::styled(format!(" {tagline} "), context.style(Meaning::Text)),
                Span::styled(format!(" {version}"), context.style(Meaning::Muted)),
            ]);
            text::put(buffer, area, 0, &line);
            return 1;
        }

        for (row, line) in (1..).zip(BANNER) {
            text::put_at(buffer, area, (2, row), line, context.style(Meaning::Accent));
        }
        text::put_at(buffer, area, (28, 1), &tagline, context.style(Meaning::Text));
        text::put_at(
            buffer,
            area,
            (28, 2),
            &context.text("home-promise"),
            context.style(Meaning::Muted),
        );
        text::put_at(buffer, area, (28, 3), &version, context.style(Meaning::Muted));
        5
    }

    fn draw_list(
        &self,
        context: &ScreenContext<'_>,
        rows: &[Row<'_>],
        area: Rect,
        buffer: &mut Buffer,
    ) {
        let inside = pane::framed(
            buffer,
            area,
            context.theme,
            &path_tabs(context),
            context.style(Meaning::Accent),
        );

        let selected = self.selected(rows);
        let first = scroll::first(selected, rows.len(), usize::from(inside.height));
        for (row, (index, entry)) in (0..inside.height).zip(rows.iter().enumerate().skip(first)) {
            let Row::Heading { solved, count, .. } = entry else {
                draw_entry(context, entry, index == selected, row, inside, buffer);
                continue;
            };
            let progress = if *count > 0 { format!("  {solved}/{count}") } else { String::new() };
            let line = vec![
                (row_title(context, entry), context.style(Meaning::Accent)),
                (progress, context.style(Meaning::Muted)),
            ];
            text::put(buffer, inside, row, &text::spans(line));
        }
        scroll::bar(buffer, inside, context.theme, first, rows.len());
    }
}

/// The tabs of home. `None` is the list by track.
fn paths() -> impl Iterator<Item = Option<&'static LearningPath>> {
    [None].into_iter().chain(learning_path::all().iter().map(Some))
}

fn is_shown(list: &LessonList, path: Option<&LearningPath>) -> bool {
    path.map(|path| &path.name) == list.path.map(|path| &path.name)
}

fn path_tabs(context: &ScreenContext<'_>) -> Line<'static> {
    let tabs = paths().map(|path| {
        let title = match path {
            Some(path) => path.title.get(context.language()).to_owned(),
            None => context.text("home-scenarios"),
        };
        let is_selected = is_shown(context.lesson_list, path);
        (format!(" {title} "), if is_selected { Meaning::Selected } else { Meaning::Muted })
    });
    context.spans(tabs.collect())
}

/// The name of the scenario that a row opens; empty for a heading.
fn scenario_name(list: &LessonList, row: &Row<'_>) -> String {
    match row {
        Row::Heading { .. } => String::new(),
        Row::Continue(name) => (*name).to_owned(),
        Row::Lesson(scenario, _) => scenario.name().to_owned(),
        Row::Exam(path) => list.next_draw(|seed| draw::exam_name(path, seed)),
        Row::Night => list.next_draw(draw::night_name),
    }
}

fn row_title(context: &ScreenContext<'_>, row: &Row<'_>) -> String {
    let language = context.language();
    match row {
        Row::Heading { title: Heading::Track(name), .. } => track_title(context, name),
        Row::Heading { title: Heading::Section(section), .. } => match section.weight {
            Some(weight) => format!("{} ({weight} %)", section.title.get(language)),
            None => section.title.get(language).to_owned(),
        },
        Row::Continue(name) => {
            let title = context
                .lesson_list
                .get(name)
                .map_or(*name, |lesson| lesson.spec().title.get(language));
            context.locale.with("home-continue", &[("title", title.into())])
        }
        Row::Lesson(scenario, _) => scenario.spec().title.get(language).to_owned(),
        Row::Exam(path) => {
            context.locale.with("home-exam", &[("name", path.title.get(language).into())])
        }
        Row::Night => context.text("home-night"),
    }
}

/// For the plain mode: the name and the title of each row that is no lesson.
pub(crate) fn other_entries(context: &ScreenContext<'_>) -> Vec<(String, String)> {
    let rows = rows(context.lesson_list, None)
        .into_iter()
        .filter(|row| !matches!(row, Row::Heading { .. } | Row::Lesson(..)));
    rows.map(|row| (scenario_name(context.lesson_list, &row), row_title(context, &row))).collect()
}

/// The translated name of a track, or else its label.
pub(crate) fn track_title(context: &ScreenContext<'_>, name: &str) -> String {
    let id = format!("track-{name}");
    if context.locale.has(&id) { context.text(&id) } else { name.to_owned() }
}

fn draw_entry(
    context: &ScreenContext<'_>,
    entry: &Row<'_>,
    is_selected: bool,
    row: u16,
    area: Rect,
    buffer: &mut Buffer,
) {
    let list = context.lesson_list;
    let name = scenario_name(context.lesson_list, entry);
    let (stars, minutes) = match entry {
        Row::Lesson(scenario, _) => {
            let level = scenario
                .label("level")
                .and_then(|level| level.parse().ok())
                .unwrap_or(1)
                .min(LEVEL_MAX);
            let stars = context.theme.pick("★", "*").repeat(level)
                + &context.theme.pick("☆", ".").repeat(LEVEL_MAX - level);
            (stars, format!("{:>3} min", scenario.spec().minutes))
        }
        _ => Default::default(),
    };

    let available =
        usize::from(area.width).saturating_sub(text::width(&stars) + text::width(&minutes) + 9);
    let title = text::fit(&row_title(context, entry), available, context.theme.ellipsis());

    let is_solved = list.is_solved(&name) && !matches!(entry, Row::Continue(_));
    let is_begun = list.unfinished(&name).is_some()
        || list.progress.scenarios.get(&name).is_some_and(|record| record.steps_done > 0);
    let (symbol, meaning) = match (is_solved, is_begun) {
        (true, _) => (context.theme.symbol(Meaning::Good), Meaning::Good),
        (false, true) => (context.theme.symbol(Meaning::Busy), Meaning::Busy),
        (false, false) => (context.theme.pick("○", "-"), Meaning::Muted),
    };

    if is_selected {
        let line = Rect { y: area.y + row, height: 1, ..area };
        buffer.set_style(line, context.style(Meaning::Selected));
    }

    let pointer = context.theme.pointer(is_selected);
    let pieces = [
        (format!(" {pointer} "), Meaning::Text),
        (format!("{symbol} "), meaning),
        (title, Meaning::Text),
        (format!(" {stars}"), Meaning::Busy),
        (format!(" {minutes}"), Meaning::Muted),
    ];
    let pieces = pieces
        .map(|(piece, meaning)| (piece, if is_selected { Meaning::Selected } else { meaning }));
    let line = context.spans(pieces.into());
    text::put(buffer, area, row, &line);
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
        let rows = rows(context.lesson_list, context.lesson_list.path);
        let count = rows.iter().filter(|row| row.is_selectable()).count();
        if let Some(cursor) =
            scroll::moved(self.cursor, action, count, usize::from(context.body.height) / 2)
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let row = &rows[self.selected(&rows)];
        let name = scenario_name(list, row);
        let command = match action {
            Action::Enter | Action::Right if matches!(row, Row::Continue(_)) => {
                Ok(UiCommand::Resume(name))
            }
            Action::Enter | Action::Right => list.find(&name).map(UiCommand::Play),
            Action::StartOver => list.find(&name).map(UiCommand::Begin),
            Action::Sandbox => list.find("sandbox").map(UiCommand::Play),
            Action::NewSandbox => list.find("sandbox").map(UiCommand::Begin),
            Action::NextPane => {
                self.cursor = 0;
                Ok(UiCommand::SelectPath(
                    // After the last path comes `None`: the list by track.
                    paths().skip_while(|path| !is_shown(list, *path)).nth(1).flatten(),
                ))
            }
            _ => return Vec::new(),
        };
        vec![command.unwrap_or_else(UiCommand::ShowMessage)]
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let used = Self::banner(context, area, buffer);
        let rest = Rect { y: area.y + used, height: area.height.saturating_sub(used), ..area };
        let welcome = Rect { y: rest.bottom().saturating_sub(1), height: 1, ..rest };
        let rest = Rect { height: rest.height.saturating_sub(1), ..rest };

        let rows = rows(context.lesson_list, context.lesson_list.path);
        // The description stands beside the list if there is room, else below it.
        let (list, description) = if area.width >= 100 {
            let list = Rect { width: area.width * 3 / 5, ..rest };
            (list, Rect { x: list.right(), width: area.width - list.width, ..rest })
        } else {
            let height = 6.min(rest.height / 3);
            let list = Rect { height: rest.height - height, ..rest };
            (list, Rect { y: list.bottom(), height, ..rest })
        };
        self.draw_list(context, &rows, list, buffer);
        about::draw(context, &rows[self.selected(&rows)], description, buffer);

        let is_new = context.lesson_list.progress.scenarios.is_empty();
        let text = context.text(if is_new { "home-first" } else { "home-welcome" });
        text::put_at(buffer, welcome, (1, 0), &text, context.style(Meaning::Key));
    }
}

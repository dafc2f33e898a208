//! Draws the list of home, with the paths as its tabs.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_scenario::Scenario;
use podlab_scenario::learning_path::{self, LearningPath};

use super::rows::{Row, results, row_title, scenario_name};
use crate::action::Action;
use crate::hit::{HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::state::lesson_list::LessonList;
use crate::theme::{Meaning, Theme};
use crate::widget::{pane, scroll, text};

/// The number of stars of the highest level.
const LEVEL_MAX: usize = 5;
/// A narrower list leaves the stars and the minutes to the description.
const WITH_STARS_MIN: u16 = 54;
const WITH_MINUTES_MIN: u16 = 46;
/// The column of a pane at which its caption begins.
const CAPTION_COLUMN: u16 = 2;

/// The visible part of the list.
pub(super) struct List<'l> {
    pub(super) rows: &'l [Row<'l>],
    /// Indexes into `rows`.
    pub(super) first: usize,
    pub(super) selected: Option<usize>,
    pub(super) search: &'l str,
}

impl List<'_> {
    pub(super) fn draw(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = self.draw_frame(context, area, buffer, hits);
        if self.rows.is_empty() {
            return pane::placeholder(
                buffer,
                inside,
                context.theme,
                &context.text("home-no-match"),
            );
        }

        // Choices count only the rows that can be selected.
        let mut choice = self.rows[..self.first].iter().filter(|row| row.is_selectable()).count();
        let visible = self.rows.iter().enumerate().skip(self.first);
        for (line, (index, row)) in inside.rows().zip(visible) {
            if let Row::Heading { solved, count, .. } = row {
                let progress =
                    if *count > 0 { format!("  {solved}/{count}") } else { String::new() };
                let pieces =
                    vec![(row_title(context, row), Meaning::Accent), (progress, Meaning::Muted)];
                text::put(buffer, line, 0, &context.spans(pieces));
                continue;
            }

            draw_entry(context, row, self.selected == Some(index), line, buffer);
            hits.add(line, Target::Choice(choice));
            choice += 1;
        }
        scroll::bar(buffer, inside, context.theme, self.first, self.rows.len());
    }

    /// Returns the area inside.
    fn draw_frame(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) -> Rect {
        let mut tabs = if self.search.is_empty() {
            path_tabs(context)
        } else {
            let title = format!(" /{} ", self.search);
            vec![Tab { title, meaning: Meaning::Key, action: Action::Filter }]
        };

        // In a narrow list the first tabs give way, so that the open one and the next are seen.
        let room = usize::from(area.width.saturating_sub(2 * CAPTION_COLUMN));
        while let Some(open) = tabs.iter().position(|tab| tab.meaning == Meaning::Selected)
            && open > 0
            && tabs.iter().take(open + 2).map(Tab::width).sum::<usize>() > room
        {
            tabs.remove(0);
        }

        let mut at = Position::new(CAPTION_COLUMN, 0);
        for tab in &tabs {
            hits.add_text(area, at, tab.width(), Target::Button(tab.action.clone()));
            at.x = at.x.saturating_add(tab.width() as u16);
        }

        let caption = context.spans(tabs.into_iter().map(|tab| (tab.title, tab.meaning)).collect());
        pane::framed(buffer, area, context.theme, &caption, context.style(Meaning::Accent))
    }
}

/// A part of the list's caption that can be clicked.
struct Tab {
    title: String,
    meaning: Meaning,
    action: Action,
}

impl Tab {
    fn width(&self) -> usize {
        text::width(&self.title)
    }
}

fn path_tabs(context: &ScreenContext<'_>) -> Vec<Tab> {
    let mut tabs = Vec::new();
    for (index, path) in paths().enumerate() {
        let title = match path {
            Some(path) => path.title.get(context.language()).to_owned(),
            None => context.text("home-scenarios"),
        };
        let is_open = is_shown(context.lesson_list, path);
        let meaning = if is_open { Meaning::Selected } else { Meaning::Muted };
        tabs.push(Tab { title: format!(" {title} "), meaning, action: Action::SelectPath(index) });
    }
    tabs
}

/// The tabs of home. `None` is the list by track.
pub(super) fn paths() -> impl Iterator<Item = Option<&'static LearningPath>> {
    [None].into_iter().chain(learning_path::all().iter().map(Some))
}

pub(super) fn is_shown(list: &LessonList, path: Option<&LearningPath>) -> bool {
    path.map(|path| &path.name) == list.path.map(|path| &path.name)
}

pub(super) fn stars(theme: Theme, scenario: &Scenario) -> String {
    let level = scenario.label("level").and_then(|level| level.parse().ok());
    let level = level.unwrap_or(1).min(LEVEL_MAX);
    theme.pick("★", "*").repeat(level) + &theme.pick("☆", ".").repeat(LEVEL_MAX - level)
}

fn draw_entry(
    context: &ScreenContext<'_>,
    entry: &Row<'_>,
    is_selected: bool,
    line: Rect,
    buffer: &mut Buffer,
) {
    let theme = context.theme;
    let mut facts = Vec::new();
    if let Row::Lesson(scenario, _) = entry {
        if line.width >= WITH_STARS_MIN {
            facts.push((format!(" {}", stars(theme, scenario)), Meaning::Busy));
        }
        if line.width >= WITH_MINUTES_MIN {
            facts.push((format!(" {:>3} min", scenario.spec().minutes), Meaning::Muted));
        }
    }

    if let Some((_, last)) = results(context.lesson_list, entry).first() {
        let meaning = if last.is_passed() { Meaning::Good } else { Meaning::Warning };
        facts.push((format!(" {:>3} %", last.score.percent()), meaning));
    }

    // The pointer and the symbol take five columns, and one stays free at the right.
    let taken: usize = facts.iter().map(|(fact, _)| text::width(fact)).sum();
    let room = usize::from(line.width).saturating_sub(taken + 6);
    let (symbol, meaning) = progress_symbol(context, entry);
    let mut pieces = vec![
        (format!(" {} ", theme.pointer(is_selected)), Meaning::Text),
        (format!("{symbol} "), meaning),
        (text::fit(&row_title(context, entry), room, theme.ellipsis()), Meaning::Text),
    ];
    pieces.extend(facts);

    if is_selected {
        buffer.set_style(line, context.style(Meaning::Selected));
        for (_, meaning) in &mut pieces {
            *meaning = Meaning::Selected;
        }
    }
    text::put(buffer, line, 0, &context.spans(pieces));
}

fn progress_symbol(context: &ScreenContext<'_>, entry: &Row<'_>) -> (&'static str, Meaning) {
    let list = context.lesson_list;
    let name = scenario_name(list, entry);

    if list.is_solved(&name) && !matches!(entry, Row::Continue(_)) {
        (context.theme.symbol(Meaning::Good), Meaning::Good)
    } else if list.is_begun(&name) {
        (context.theme.symbol(Meaning::Busy), Meaning::Busy)
    } else {
        (context.theme.pick("○", "-"), Meaning::Muted)
    }
}

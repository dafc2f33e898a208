//! Draws the list of home: each row with its title, a detail, and a figure at the right.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::pane::home::contents::Listing;
use podlab_app::pane::home::rows::{Row, results, row_title, scenario_name};
use podlab_app::pane::home::totals::{tally, total};
use podlab_app::state::course::{self, Group, Heading, Mark};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_scenario::course::Course;

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// The details begin in this column, in a list that has room for them.
const DETAIL_COLUMN: usize = 42;
const MARKS_COLUMN: usize = 34;
const FILE_NAME_COLUMNS_MAX: usize = 32;

/// A text in one colour.
type Piece = (String, Meaning);

/// The visible part of the list.
pub(super) struct List<'l> {
    pub(super) rows: &'l [Row<'l>],
    /// Indexes into `rows`.
    pub(super) first: usize,
    pub(super) selected: Option<usize>,
    pub(super) search: &'l str,
    pub(super) listing: Listing,
}

#[derive(Default)]
struct Entry {
    /// What stands before the title.
    head: Vec<Piece>,
    detail: Vec<Piece>,
    figure: Option<Piece>,
}

impl List<'_> {
    pub(super) fn paint_heading(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
    ) {
        let list = context.lesson_list;
        let title = match list.path {
            _ if !self.search.is_empty() => {
                context.sentence("home-found", &[("words", self.search)])
            }
            Some(path) => path.title.get(context.language()).to_owned(),
            None => context.text("home-chapters"),
        };
        text::put_at(buffer, area, (1, 0), &title, context.theme.strong());

        let total = total(context);
        if let Some(free) = usize::from(area.width).checked_sub(text::width(&total) + 2)
            && self.listing.has_course()
            && free > text::width(&title) + 2
        {
            text::put_at(buffer, area, (free as u16, 0), &total, context.style(Meaning::Muted));
        }
    }

    pub(super) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        if self.rows.is_empty() {
            return pane::placeholder(buffer, area, context.theme, &context.text("home-no-match"));
        }

        // Choices count only the rows that can be selected.
        let mut choice = self.rows[..self.first].iter().filter(|row| row.is_selectable()).count();
        let lines = Rect { width: area.width.saturating_sub(1), ..area }.rows();
        for (line, (index, row)) in lines.zip(self.rows.iter().enumerate().skip(self.first)) {
            let entry = Entry::of(context, row, self.listing);
            paint_row(context, row, entry, self.selected == Some(index), line, buffer);
            if row.is_selectable() {
                hits.add(line, Target::Choice(choice));
                choice += 1;
            }
        }

        // The scenario list reaches the edge of the screen, and no heading says how long it is.
        let inset = u16::from(self.listing == Listing::Scenarios);
        let area = Rect { width: area.width.saturating_sub(inset), ..area };
        scroll::bar(buffer, area, context.theme, self.first, self.rows.len());
    }
}

/// With a blank after it.
pub(super) fn symbol(context: &ScreenContext<'_>, mark: Mark) -> Piece {
    let (symbol, ascii, meaning) = match mark {
        Mark::Mastered => ("★ ", "* ", Meaning::Good),
        Mark::Solved => ("● ", "+ ", Meaning::Accent),
        Mark::Begun => ("◐ ", "~ ", Meaning::Key),
        Mark::NotYet => ("○ ", "- ", Meaning::Muted),
    };
    (context.theme.pick(symbol, ascii).to_owned(), meaning)
}

fn paint_row(
    context: &ScreenContext<'_>,
    row: &Row<'_>,
    entry: Entry,
    is_selected: bool,
    line: Rect,
    buffer: &mut Buffer,
) {
    let theme = context.theme;
    let Entry { mut head, detail, figure } = entry;
    let figure = figure.unwrap_or((String::new(), Meaning::Muted));
    let width = |pieces: &[Piece]| pieces.iter().map(|(it, _)| text::width(it)).sum::<usize>();

    // With tints, the selection needs no pointer.
    head.insert(0, (theme.pointer(is_selected && !theme.has_tints()).to_owned(), Meaning::Text));
    let end = usize::from(line.width).saturating_sub(text::width(&figure.0) + 2);
    let column = if matches!(row, Row::Group { .. }) { MARKS_COLUMN } else { DETAIL_COLUMN };
    let title = row_title(context, row);
    let column = column.max(width(&head) + text::width(&title) + 2);
    let has_detail = !detail.is_empty() && column + width(&detail) <= end;

    let meaning = match row {
        Row::Extras(_) => Meaning::Muted,
        _ if row.is_selectable() => Meaning::Text,
        _ => Meaning::Accent,
    };
    let room = if has_detail { column } else { end }.saturating_sub(width(&head));
    let mut pieces = head;
    pieces.push((text::fit(&title, room, theme.ellipsis()), meaning));
    pieces.extend(detail.into_iter().filter(|_| has_detail));
    pieces.push((" ".repeat((end + 1).saturating_sub(width(&pieces))), Meaning::Text));
    pieces.push(figure);

    let mut spans = context.spans(pieces);
    if is_selected {
        buffer.set_style(line, context.style(Meaning::Selected));
        spans.iter_mut().for_each(|span| span.style = theme.on_selected(span.style));
    }
    text::put(buffer, line, 0, &spans);
}

impl Entry {
    fn of(context: &ScreenContext<'_>, row: &Row<'_>, listing: Listing) -> Self {
        let list = context.lesson_list;
        let indent = || (" ".repeat(5), Meaning::Text);
        let head = match row {
            Row::Group { group, is_open } => return Self::of_group(context, group, *is_open),
            Row::Experiments { is_open } | Row::Practice { is_open } => {
                vec![fold(context, *is_open, "")]
            }
            Row::Heading { .. } => Vec::new(),
            Row::Extras(_) => vec![indent(), ("+ ".to_owned(), Meaning::Muted)],
            _ => {
                let mark = scenario_name(list, row).map(|name| course::mark(list, &name));
                vec![indent(), symbol(context, mark.unwrap_or(Mark::NotYet))]
            }
        };

        let mut entry = Self { head, ..Self::default() };
        if let Row::Lesson(lesson) = row {
            let is_extra = Course::get().is_extra(lesson.name());
            entry.detail.extend(is_extra.then(|| (context.text("home-extra"), Meaning::Muted)));
            let minutes =
                context.locale.with("home-minutes", &[("minutes", lesson.spec().minutes.into())]);
            entry.figure = Some((minutes, Meaning::Muted));
        }
        if listing != Listing::Everything {
            entry.figure = entry.figure.or_else(|| Some((note(context, row)?, Meaning::Muted)));
        }
        if let Some((_, last)) = results(list, row).first() {
            let meaning = if last.is_passed() { Meaning::Good } else { Meaning::Warning };
            entry.figure = Some((format!("{}%", last.score.percent()), meaning));
        }
        entry
    }

    fn of_group(context: &ScreenContext<'_>, group: &Group<'_>, is_open: bool) -> Self {
        let list = context.lesson_list;
        // An extra is counted once it is begun, unless the chapter has nothing else.
        let mut marks = Vec::new();
        for (index, lesson) in group.all().enumerate() {
            let mark = course::mark(list, lesson.name());
            let is_counted = index < group.lessons.len() || group.lessons.is_empty();
            marks.extend((is_counted || mark > Mark::NotYet).then_some(mark));
        }

        let [solved, mastered] = tally(&marks);
        let is_here = course::next(list).is_some_and(|next| group.has(next.name()));
        let (id, done, meaning) = match group.heading {
            Heading::Chapter(..) if is_here => ("home-here", 0, Meaning::Key),
            _ if mastered > 0 => ("home-some-mastered", mastered, Meaning::Muted),
            _ if solved > 0 => ("home-some-solved", solved, Meaning::Muted),
            _ => ("home-lessons", 0, Meaning::Muted),
        };
        let words =
            context.locale.with(id, &[("done", done.into()), ("count", marks.len().into())]);

        let mut entry = Self { figure: Some((words, meaning)), ..Self::default() };
        if let Heading::Chapter(number, _) = group.heading {
            entry.head.push(fold(context, is_open, &number.to_string()));
            entry.detail = marks.into_iter().map(|mark| symbol(context, mark)).collect();
        }
        entry
    }
}

/// What a part of the scenario list is, or the name by which commands know a scenario.
fn note(context: &ScreenContext<'_>, row: &Row<'_>) -> Option<String> {
    match row {
        Row::Heading { note, .. } => note.map(|id| context.text(id)),
        Row::Experiment(scenario) | Row::Sandbox(scenario) => Some(scenario.name().to_owned()),
        Row::File(file) => {
            let name = file.file_name.replace(char::is_control, " ");
            Some(text::cut(&name, FILE_NAME_COLUMNS_MAX, context.theme.ellipsis()))
        }
        _ => None,
    }
}

fn fold(context: &ScreenContext<'_>, is_open: bool, number: &str) -> Piece {
    let theme = context.theme;
    let arrow = if is_open { theme.pick("▾", "v") } else { theme.pick("▸", ">") };
    (format!("{arrow} {number:>2} "), Meaning::Muted)
}

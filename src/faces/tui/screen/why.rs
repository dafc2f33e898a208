//! Draws [`why`](podlab_app::screen::why) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::screen::why::{Section, Unfolded, WhyScreen};
use podlab_app::symbols::Meaning;
use podlab_app::why::{Mark, Row};
use podlab_app::{listing, target};
use podlab_model::ObjectKey;

use super::story_pane::text_area;
use super::{Draw, panes};
use crate::hit::HitAreas;
use crate::matrix::palette;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::typeset::shell_wrap::ShellWrap;
use crate::widget::{scroll, text};

/// The fix is unfolded at first if so many of its lines are in sight.
const FIX_LINES_MIN: usize = 3;

impl Draw for WhyScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let inside = text_area(context.body);
        let page = command.is_move().then(|| page(self, context, inside))?;
        let height = usize::from(inside.height);
        scroll::to(first_line(self, &page, height), command, page.lines.len(), height)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = panes::paint_ground(context, area, buffer);
        let available = text_area(area);
        let page = page(self, context, available);
        let height = usize::from(available.height);
        let top = first_line(self, &page, height);
        let Page { lines, targets, sections } = page;
        text::put_lines(buffer, available, &lines[top..]);
        let bar = Rect { y: available.y, height: available.height, ..inside };
        scroll::bar(buffer, bar, context.theme, top, lines.len());
        if top + height < lines.len() {
            let row = Rect { y: available.bottom(), height: 1, ..available }.intersection(area);
            let more =
                format!("{} {}", context.theme.pick("↓", "v"), context.text("story-more-beside"));
            text::put_at(buffer, row, (0, 0), &more, context.style(Meaning::Key));
            hits.add(row, target::Target::Button(Command::PageDown));
        }

        mark_in_picture(self, context, buffer, hits);
        hits.seen.is_why_open = true;
        hits.seen.why_sections = Some(sections.len());
        for (row, line) in available.rows().zip(top..) {
            if let Some(link) = targets.iter().find(|target| target.lines.contains(&line)) {
                hits.add(row, target::Target::Row { index: link.row, opens: true });
            } else if let Some(index) = sections.iter().position(|section| section.line == line) {
                hits.add(row, target::Target::Button(Command::Answer(index)));
            }
        }
    }
}

/// The lines of an answer, and what can be selected in them.
#[derive(Default)]
struct Page {
    lines: Vec<Line<'static>>,
    targets: Vec<Target>,
    /// Those that fold.
    sections: Vec<Section>,
}

struct Target {
    lines: std::ops::Range<usize>,
    /// Its index among the rows of the answer.
    row: usize,
}

fn page(screen: &WhyScreen, context: &ScreenContext<'_>, inside: Rect) -> Page {
    if screen.unfolded != Unfolded::Opening {
        return page_with(screen, &screen.unfolded, context, inside);
    }
    let is_in_sight = |line: usize| line < inside.height.into();
    let opening = screen.opening(context);
    let show = |unfolded: Unfolded| {
        let page = page_with(screen, &unfolded, context, inside);
        screen.fitting.replace(Some(unfolded));
        page
    };
    let whole = show(opening.clone());
    if whole.sections.last().is_none_or(|last| is_in_sight(last.line)) {
        return whole;
    }
    let fix = (opening == Unfolded::Opening).then(|| show(Unfolded::Fix));
    let shows_fix = |page: &Page| {
        page.sections.iter().any(|it| it.is_unfolded && is_in_sight(it.line + FIX_LINES_MIN))
    };
    fix.filter(shows_fix).unwrap_or_else(|| show(Unfolded::Nothing))
}

fn first_line(screen: &WhyScreen, page: &Page, height: usize) -> usize {
    let selected = page.targets.iter().find(|target| Some(target.row) == screen.selected);
    let is_chosen = matches!(screen.unfolded, Unfolded::Section(_));
    let unfolded = page.sections.iter().position(|section| is_chosen && section.is_unfolded);
    let wanted = match (screen.top, selected, unfolded) {
        (Some(top), ..) => top..top,
        (_, Some(target), _) => target.lines.clone(),
        (_, _, Some(index)) => {
            let end = page.sections.get(index + 1).map_or(page.lines.len(), |next| next.line);
            page.sections[index].line..end
        }
        _ => 0..0,
    };
    let top = screen.top.unwrap_or(wanted.end.saturating_sub(height).min(wanted.start));
    top.min(page.lines.len().saturating_sub(height))
}

fn page_with(
    screen: &WhyScreen,
    unfolded: &Unfolded,
    context: &ScreenContext<'_>,
    inside: Rect,
) -> Page {
    let columns = usize::from(inside.width);

    let mut page = Page { lines: heading(screen, context, columns), ..Page::default() };
    for (index, row) in screen.rows(context).into_iter().enumerate() {
        if let Row::Heading(title) = &row {
            add_section(screen, context, title, unfolded.is(title, context), columns, &mut page);
            continue;
        }
        if page.sections.last().is_some_and(|section| !section.is_unfolded) {
            continue;
        }

        let is_selected = screen.selected == Some(index);
        let first = page.lines.len();
        page.lines.extend(lines(context, &row, is_selected, columns));

        if matches!(row, Row::Link { .. } | Row::Command(_)) {
            page.targets.push(Target { lines: first..page.lines.len(), row: index });
        }
    }
    page
}

fn heading(screen: &WhyScreen, context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
    let head = format!("{} ", context.text("why-label"));
    hanging(context, (&head, Meaning::Key), (&screen.subject.to_string(), Meaning::Text), columns)
}

fn add_section(
    screen: &WhyScreen,
    context: &ScreenContext<'_>,
    title: &str,
    is_unfolded: bool,
    columns: usize,
    page: &mut Page,
) {
    let costs_hint = screen.costs_hint(context, title);
    if page.sections.last().is_none_or(|last| last.is_unfolded) {
        page.lines.push(Line::default());
    }
    let theme = context.theme;
    let arrow = if is_unfolded { theme.pick("▾", "v") } else { theme.pick("▸", ">") };
    let head = format!("{} {arrow} ", page.sections.len() + 1);
    let words = match costs_hint {
        true => context.sentence("why-costs-hint", &[("title", title)]),
        false => title.to_owned(),
    };

    let line = page.lines.len();
    let meaning = if is_unfolded { Meaning::Accent } else { Meaning::Text };
    page.lines.extend(hanging(context, (&head, Meaning::Key), (&words, meaning), columns));
    page.sections.push(Section { line, is_unfolded });
}

fn mark_in_picture(
    screen: &WhyScreen,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &HitAreas,
) {
    let answer = screen.answer.borrow();
    let links = answer.iter().flat_map(|answer| &answer.diagnosis.links);
    let named: Vec<&ObjectKey> = links.filter_map(|link| link.subject.key()).collect();

    for key in named {
        let Some((_, area)) = hits.items().find(|(item, _)| item.key().as_ref() == Some(key))
        else {
            continue;
        };
        buffer.set_style(Rect { height: 1, ..area }, palette::selection(context.theme));
    }
}

fn lines(
    context: &ScreenContext<'_>,
    row: &Row,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let theme = context.theme;
    let hang = |head: &str, text: &str, meaning| {
        hanging(context, (head, Meaning::Muted), (text, meaning), columns)
    };

    match row {
        // The heading has the name already.
        Row::Title { status, .. } if status.is_empty() => vec![Line::default()],
        Row::Title { status, meaning, .. } => {
            vec![
                context.line(format!("{} {status}", theme.symbol(*meaning)), *meaning),
                Line::default(),
            ]
        }
        Row::Heading(title) => [vec![Line::default()], hang("", title, Meaning::Accent)].concat(),
        Row::Paragraph(text, _) => hang("", text, Meaning::Text),
        Row::Item(text, meaning) => hang(theme.pick("• ", "* "), text, *meaning),
        Row::Detail(text, meaning) => hang("  ", text, *meaning),
        Row::Root(text) => hang(theme.pick("● ", "o "), text, Meaning::Warning),
        Row::Link { name, text, .. } => link_lines(context, name, text, is_selected, columns),
        Row::Command(commands) => command_lines(context, commands, is_selected, columns),
        Row::Listing(lines) => {
            lines.iter().flat_map(|line| listed(context, line, columns)).collect()
        }
        Row::Moment { mark, clock, text } => {
            let mark = match mark {
                Mark::Latest => theme.pick("●", "o"),
                Mark::Earlier => theme.pick("↑", "^"),
                Mark::Repetition => theme.pick("⋮", ":"),
                Mark::Signal => theme.pick("↯", "!"),
            };
            let head = context.line(format!("{mark} {clock}"), Meaning::Muted);
            [vec![head], hang("  ", text, Meaning::Text)].concat()
        }
    }
}

/// A line that fits keeps its spaces. One that does not is continued under its beginning.
pub(crate) fn listed(
    context: &ScreenContext<'_>,
    line: &listing::Line,
    columns: usize,
) -> Vec<Line<'static>> {
    if text::width(&line.text) <= columns {
        return vec![context.line(line.text.clone(), line.meaning)];
    }
    let start = line.text.find(|it: char| !it.is_ascii_digit() && !" +-|".contains(it));
    let (head, body) = line.text.split_at(start.unwrap_or(0).min(columns / 2));
    hanging(context, (head, line.meaning), (body, line.meaning), columns)
}

fn link_lines(
    context: &ScreenContext<'_>,
    name: &str,
    finding: &str,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let theme = context.theme;
    let arrow = if is_selected { theme.pointer(true) } else { theme.pick("↓", "v") };
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Key };

    // Many findings begin with the name, which is then said once.
    let rest = match finding.strip_prefix(name) {
        Some(rest) => rest.to_owned(),
        None if finding.is_empty() => String::new(),
        None => format!(": {finding}"),
    };
    let pieces = [(name.to_owned(), context.style(meaning)), (rest, context.style(Meaning::Text))];

    let mut lines = Vec::new();
    for mut row in line_wrap::wrap(&pieces, columns.saturating_sub(2)) {
        let head = if lines.is_empty() { format!("{arrow} ") } else { "  ".to_owned() };
        row.insert(0, (head, context.style(Meaning::Muted)));
        lines.push(text::spans(row));
    }
    lines
}

/// A command that is too long is continued with a backslash, so that it can be copied.
fn command_lines(
    context: &ScreenContext<'_>,
    commands: &str,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let pointer = context.theme.pointer(is_selected);
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Key };
    let room = columns.saturating_sub(4).max(1);

    let mut lines = Vec::new();
    for command in commands.lines() {
        let rows = ShellWrap::default().rows(command, room);
        let rows = rows.unwrap_or_else(|| text::wrap(command, room));
        for (index, row) in rows.into_iter().enumerate() {
            // Further rows bring their own indentation, where a shell allows that.
            let head = if index == 0 { format!("{pointer} $ ") } else { String::new() };
            lines.push(context.spans(vec![(head, Meaning::Muted), (row, meaning)]));
        }
    }
    lines
}

/// Wraps a text behind a head; further lines are indented to its width.
fn hanging(
    context: &ScreenContext<'_>,
    (head, head_meaning): (&str, Meaning),
    (body, meaning): (&str, Meaning),
    columns: usize,
) -> Vec<Line<'static>> {
    let indent = text::width(head);
    let parts = text::wrap(body, columns.saturating_sub(indent)).into_iter().enumerate();
    let lines = parts.map(|(row, part)| {
        let head = if row == 0 { head.to_owned() } else { " ".repeat(indent) };
        context.spans(vec![(head, head_meaning), (part, meaning)])
    });
    lines.collect()
}

//! Paints the shell's pane: its tabs, the terminal, and what the app adds to it.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Style;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Clear, Widget};

use podlab_app::command::Command;
use podlab_app::dashboard::echo::Echo;
use podlab_app::guidance::{suggestion, waits};
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_terminal::Terminal;

use super::inside;
use super::page::{Hidden, Page, Row};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::{scroll, text};

/// The columns of a tab's title, if there is room for all tabs.
const TITLE_COLUMNS_MAX: usize = 18;
/// Of a running command's output, only the last lines are searched for what it waits for.
const WAIT_LINES_MAX: u64 = 100;

/// `page` is not asked for while a program has the whole terminal.
pub(super) fn pane(
    context: &ScreenContext<'_>,
    area: Rect,
    page: impl FnOnce() -> Page,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(active) = context.active else { return };
    let inside = inside(context, area);
    Clear.render(area, buffer);
    buffer.set_style(area, context.theme.surface(Surface::Shell));
    if inside.y > area.y {
        tabs(context, active, Rect { y: area.y, height: 1, ..inside }, buffer, hits);
    }

    if let Some(terminal) = active.terminal().filter(|terminal| terminal.is_full_screen()) {
        return program(context, terminal, inside, buffer);
    }
    let page = page();
    transcript(context, active, &page, inside, buffer);
    add_line(context, active, &page, inside, hits);
    if let Some((row, note, action)) = more(context, &page) {
        let row = Rect { y: inside.y + row as u16, height: 1, ..inside };
        let note = text::fit(&note, row.width.into(), "");
        text::put_at(buffer, row, (0, 0), &note, Style::reset().patch(context.theme.command()));
        buffer.set_style(row, context.theme.surface(Surface::Shell));
        hits.add_text(row, Position::ORIGIN, text::width(note.trim_end()), Target::Button(action));
    }
}

/// Tells of a search, or that the output goes on out of sight: in which row, in what words, and what shows more.
fn more(context: &ScreenContext<'_>, page: &Page) -> Option<(usize, String, Command)> {
    let say = |arrow, id, count: usize| {
        format!("{arrow} {}", context.locale.with(id, &[("count", count.into())]))
    };
    let theme = context.theme;

    if let Some(place) = page.chosen_match {
        let values = [("place", (place + 1).into()), ("count", page.matches.len().into())];
        // The arrows are the search line's until enter closes it.
        let id = if context.is_front { "prompt-matches" } else { "prompt-matches-so-far" };
        return Some((0, context.locale.with(id, &values), Command::Down));
    }

    // The note hides one more row.
    match page.hidden() {
        Hidden::Above(rows) => {
            Some((0, say(theme.pick("↑", "^"), "prompt-more-above", rows + 1), Command::PageUp))
        }
        Hidden::Below { rows, last_shown } => {
            let note = say(theme.pick("↓", "v"), "prompt-more-below", rows + 1);
            Some((last_shown, note, Command::PageDown))
        }
        Hidden::Nothing => None,
    }
}

fn tabs(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let mut line = Line::default();
    for (number, label) in labels(context, active, row.width) {
        let at = Position::new(line.width() as u16, 0);
        hits.add_text(
            row,
            at,
            text::width(&label),
            Target::Button(Command::SelectTerminal(number)),
        );

        let meaning = if number == active.tab() { Meaning::Accent } else { Meaning::Muted };
        line.push_span(Span::styled(label, context.style(meaning)));
    }
    text::put(buffer, row, 0, &line);
}

/// The number and the label of each tab. The label of the one in front has brackets.
fn labels(context: &ScreenContext<'_>, active: &ActiveSession, width: u16) -> Vec<(u8, String)> {
    let count = active.tabs().count();
    let columns = (usize::from(width) / count).saturating_sub(4).min(TITLE_COLUMNS_MAX);
    let labels = active.tabs().map(|(number, terminal)| {
        let title = tab_title(terminal);
        let label =
            format!("{} {}", number + 1, text::cut(title, columns, context.theme.ellipsis()));
        (number, if number == active.tab() { format!("[{label}]") } else { format!(" {label} ") })
    });
    labels.collect()
}

/// What runs in a terminal.
pub fn tab_title(terminal: &Terminal) -> &str {
    let line = terminal.running().and_then(|command| command.line.lines().next());
    command_line::without_kubectl(line.unwrap_or("bash"))
}

/// What is said until the first command. Whoever has logged in to the host of a task knows the shell.
pub fn welcome(context: &ScreenContext<'_>, active: &ActiveSession) -> Option<String> {
    let is_new = active.commands().next().is_none()
        && active.stored_commands.started(&active.session).next().is_none();
    let id = if active.session.lesson().is_at_base() { "exam-at-base" } else { "prompt-empty" };
    (is_new && active.view().host.is_none()).then(|| context.text(id))
}

/// The first visible row of a program's screen. In the past, and in somebody else's session, the
/// screen may be larger than the pane.
fn first_row(terminal: &Terminal, area: Rect) -> u16 {
    (terminal.screen_cursor().1 + 1).saturating_sub(area.height.max(1))
}

fn program(context: &ScreenContext<'_>, terminal: &Terminal, area: Rect, buffer: &mut Buffer) {
    let lines = terminal.screen().into_iter().skip(first_row(terminal, area).into());
    for (row, line) in (0..area.height).zip(lines) {
        let bytes = 0..line.text().len();
        text::put(buffer, area, row, &Row::Exact(line, bytes, Meaning::Text).styled(context.theme));
    }
}

fn transcript(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    page: &Page,
    area: Rect,
    buffer: &mut Buffer,
) {
    let visible = page.visible();
    for (row, number) in (0..).zip(&visible) {
        text::put(buffer, area, row, &page.rows[*number].styled(context.theme));
        if page.matches.binary_search(number).is_ok() {
            let marked = Rect { y: area.y + row, height: 1, ..area };
            buffer.set_style(marked, context.style(Meaning::Selected));
        }
    }
    let count = page.rows.len().max(page.usual_top + page.height);
    scroll::bar(buffer, area, context.theme, page.skipped + page.top, page.skipped + count);

    if let Some(cursor) = cursor_on(page, area) {
        // After a character in the last column, the cursor stands on that character.
        let rest = Rect { x: cursor.x, y: cursor.y, width: area.right() - cursor.x, height: 1 };
        if rest.width > 1 {
            text::put(buffer, rest, 0, &behind_cursor(context, active, rest.width.into()));
        }
    }

    if let Some(welcome) = welcome(context, active) {
        let columns = usize::from(area.width).saturating_sub(1);
        // Whoever only watches a scenario still sees the command behind each step.
        let hint = match Echo::of(active).filter(|_| context.is_sandbox()) {
            Some(echo) => {
                let command =
                    text::cut(&format!("$ {}", echo.command), columns, context.theme.ellipsis());
                vec![context.line(command, Meaning::Muted)]
            }
            None => text::paragraph(&welcome, columns, context.style(Meaning::Gone)),
        };
        if let Some(free) = page.height.checked_sub(hint.len()).filter(|free| *free > visible.len())
        {
            let below = Rect { y: area.y + free as u16, height: hint.len() as u16, ..area };
            text::put_lines(buffer, below, &hint);
        }
    }
}

/// A click on the line at the prompt runs it, and one on the suggestion behind it accepts that.
fn add_line(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    page: &Page,
    area: Rect,
    hits: &mut HitAreas,
) {
    let Some(cursor) = cursor_on(page, area) else { return };
    let row = Rect { y: cursor.y, height: 1, ..area };

    if active.terminal().is_some()
        && suggestion::typed(context).is_some_and(|line| !line.is_empty())
    {
        hits.add(row, Target::Row { index: active.tab().into(), opens: true });
    }
    if let Some(rest) = suggestion::rest(context) {
        let accept = Command::Key(KeyEvent::new(KeyCode::Right, KeyModifiers::NONE));
        let at = Position::new(cursor.x - area.x, 0);
        hits.add_text(row, at, text::width(&rest), Target::Button(accept));
    }
}

/// The rest of the command that the story suggests, or what a running command is waiting for.
fn behind_cursor(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    columns: usize,
) -> Line<'static> {
    if let Some(status) = status(context, active) {
        return context.line(status, Meaning::Busy);
    }
    let Some(rest) = suggestion::rest(context) else { return Line::default() };

    // A hint follows, so that the suggestion differs from typed text even without colours.
    let mut hint = format!("  {}", context.text("prompt-offered"));
    if text::width(&rest) + text::width(&hint) > columns {
        hint = format!("  ({})", context.theme.pick("→", "->"));
    }
    let available = columns.saturating_sub(text::width(&hint));
    let rest = text::cut(&rest, available, context.theme.ellipsis());
    context.spans(vec![(rest, Meaning::Gone), (hint, Meaning::Key)])
}

/// What a running command is waiting for.
pub fn status(context: &ScreenContext<'_>, active: &ActiveSession) -> Option<String> {
    let terminal = active.terminal()?;
    let command = terminal.running()?;
    if terminal.cursor_line() != (String::new(), String::new()) {
        return None;
    }

    let end = terminal.line_numbers().end;
    let output = terminal.text(command.output_start.max(end.saturating_sub(WAIT_LINES_MAX))..end);
    let status = match waits::grace_period(context, &output) {
        Some(seconds) => context.locale.with("prompt-grace", &[("seconds", seconds.into())]),
        None if command_line::is_endless(&command.line) => context.text("prompt-endless"),
        None => context.text("prompt-running"),
    };

    let is_queued = active.session.cluster().workstation().has_unread_line(active.tab());
    Some(if is_queued { format!("{} {status}", context.text("prompt-queued")) } else { status })
}

fn cursor_on(page: &Page, area: Rect) -> Option<Position> {
    let (column, row) = page.cursor;
    let row = page.visible().iter().position(|number| *number == row)?;
    Some(Position::new(area.x + column as u16, area.y + row as u16)).filter(|it| area.contains(*it))
}

pub(super) fn cursor(
    context: &ScreenContext<'_>,
    area: Rect,
    page: impl FnOnce() -> Page,
) -> Option<Position> {
    let terminal = context.active?.terminal().filter(|terminal| terminal.modes().shows_cursor)?;
    if !terminal.is_full_screen() {
        return cursor_on(&page(), area);
    }

    let (column, row) = terminal.screen_cursor();
    let position = Position::new(area.x + column, area.y + row - first_row(terminal, area));
    area.contains(position).then_some(position)
}

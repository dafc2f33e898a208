//! Draws a frame: the bars and the visible screens.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::widgets::{Clear, Widget};

use podlab_app::App;
use podlab_app::class::{Role, blackboard};
use podlab_app::command::Command;
use podlab_app::command::class::ClassCommand;
use podlab_app::model::workspace::LESSON_DEPTH;
use podlab_app::screen::open::OpenScreen;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::layout::Layout;
use super::ui::Ui;
use super::views;
use crate::hit::{HitAreas, Zone};
use crate::memory::Prompt;
use crate::screen::home::preview;
use crate::screen::open::drawing;
use crate::screen::{Cover, panes};
use crate::screen_context::ScreenContext;
use crate::widget::{footer, shared_screen, task_bar, text};

const CLASS_ROWS_MAX: usize = 5;
const MESSAGE_ROWS_MAX: usize = 3;

/// What a frame has come to.
pub(super) struct Drawn {
    /// What the bars of a class, or about unsaved work, have left. `None` below a shared screen.
    pub(super) area: Option<Rect>,
    pub(super) cursor: Option<Position>,
}

/// `ui.area` is the whole terminal.
pub(super) fn draw(ui: &Ui<'_>, buffer: &mut Buffer, hits: &mut HitAreas) -> Drawn {
    let area = draw_class(ui, draw_not_saved(ui, ui.area, buffer), buffer, hits);
    let cursor = area.and_then(|area| {
        let ui = &Ui { area, ..*ui };
        let Some(loading) = &ui.loading else { return draw_app(ui, buffer, hits) };
        draw_loading(ui, loading.percent(), buffer);
        None
    });
    Drawn { area, cursor }
}

/// Gives the class what the teacher's terminal shows, if they share it.
pub(super) fn share(app: &mut App, area: Rect, buffer: &Buffer) {
    if let Some(link) = &mut app.class
        && let Role::Teacher(teacher) = &mut link.role
        && let Some(sharing) = &mut teacher.sharing
    {
        // Without a session, the teacher sees the list of participants and its menus.
        sharing.is_private = app.active.is_none()
            || app.workspace.screens().iter().any(|screen| screen.lists_participants());
        sharing.drawn = if sharing.is_private {
            shared_screen::notice(&app.locale.text("class-sharing-soon"))
        } else {
            shared_screen::capture(area, buffer)
        };
    }
}

/// Draws a bar for as long as work is not saved; returns the area that is left.
fn draw_not_saved(ui: &Ui<'_>, area: Rect, buffer: &mut Buffer) -> Rect {
    if ui.save_error().is_none() {
        return area;
    }
    let rest = Rect { height: area.height.saturating_sub(1), ..area };
    let columns = usize::from(area.width).saturating_sub(2);
    let row = format!(" {} ", text::fit(&ui.locale.text("work-not-saved"), columns, ""));
    let style = ui.theme.style(Meaning::Bad).add_modifier(Modifier::REVERSED);
    text::put_at(buffer, area, (0, rest.height), &row, style);
    rest
}

/// Draws the bar of the class; returns the area that is left for the app, or `None` if the
/// teacher's screen has taken it.
fn draw_class(ui: &Ui<'_>, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) -> Option<Rect> {
    let Some(link) = &ui.class else { return Some(area) };
    let mut status = blackboard::lines(link, &ui.locale);
    status.extend(link.status(&ui.locale, ui.session()));
    if let Some((last, _)) = status.last_mut() {
        *last = format!("ctrl-o {} | {last}", ui.locale.text("key-class-menu"));
    }

    let columns = usize::from(area.width).saturating_sub(2).max(1);
    let mut rows = Vec::new();
    for (line, meaning) in status {
        rows.extend(text::wrap(&line, columns).into_iter().map(|row| (row, meaning)));
    }

    // The bar grows upwards, so that the lasting part of the status is the last to be cut off.
    let mut rest = area;
    for (row, meaning) in rows.iter().rev().take(CLASS_ROWS_MAX) {
        rest.height = rest.height.saturating_sub(1);
        let row = format!(" {} ", text::fit(row, columns, ""));
        let style = ui.theme.style(*meaning).add_modifier(Modifier::REVERSED);
        text::put_at(buffer, area, (0, rest.height), &row, style);
    }
    let bar = Rect { y: rest.bottom(), height: area.height - rest.height, ..area };
    if !ui.workspace.front().is_menu() {
        hits.add(bar, Target::Key(Command::Class(ClassCommand::Menu)));
    }

    match &link.role {
        Role::Seat(seat) if let Some(screen) = seat.shared_screen() => {
            shared_screen::draw(screen, rest, buffer);
            None
        }
        Role::Teacher(teacher) if teacher.sharing.is_some() => {
            Some(rest.intersection(shared_screen::AREA))
        }
        _ => Some(rest),
    }
}

fn draw_loading(ui: &Ui<'_>, percent: u64, buffer: &mut Buffer) {
    let mut lines =
        vec![(ui.locale.with("attempt-loading", &[("percent", percent.into())]), Meaning::Accent)];
    lines.extend(
        ui.offers_fresh_start().then(|| (ui.locale.text("attempt-fresh-start"), Meaning::Text)),
    );

    for (row, (line, meaning)) in (ui.area.height / 2..).step_by(2).zip(lines) {
        let column = ui.area.width.saturating_sub(text::width(&line) as u16) / 2;
        text::put_at(buffer, ui.area, (column, row), &line, ui.theme.style(meaning));
    }
}

fn draw_app(ui: &Ui<'_>, buffer: &mut Buffer, hits: &mut HitAreas) -> Option<Position> {
    let area = ui.area;
    if area.width < 20 || area.height < 8 {
        let style = ui.theme.style(Meaning::Warning);
        buffer.set_stringn(area.x, area.y, "80x24, please", area.width.into(), style);
        return None;
    }

    let layout = ui.layout();
    let context = ui.context_in(layout.body, ui.workspace.front());
    let screens = ui.workspace.screens();

    // Boxes and lines of input lie over the task and the shell too.
    let is_box = |screen: &OpenScreen| {
        matches!(drawing(screen).cover(&context), Cover::Box { .. } | Cover::Line | Cover::Sheet)
    };
    let boxes = screens.iter().rposition(|screen| !is_box(screen)).map_or(0, |at| at + 1);

    let mut cursor = None;
    for depth in visible(ui, layout, &context, boxes) {
        cursor = draw_screen(ui, layout, &context, depth, buffer, hits);
    }
    if ui.active.is_some() {
        hits.begin_screen(None);
        hits.seen.body = layout.kept;
        task_bar::paint(&context, layout.task, buffer, hits);
        views::header(ui).paint(&context, layout.header, buffer, hits);
        cursor = draw_shell(ui, layout, &context, buffer, hits).or(cursor);
    }
    for depth in boxes..screens.len() {
        cursor = draw_screen(ui, layout, &context, depth, buffer, hits);
    }

    hits.begin_screen(None);
    draw_footer(ui, layout, &context, buffer, hits);
    cursor
}

/// The depths of those of the first `count` screens that can be seen, without the shell.
fn visible(ui: &Ui<'_>, layout: Layout, context: &ScreenContext<'_>, count: usize) -> Vec<usize> {
    if context.is_beside_program() {
        let task = panes::has_reference_beside_task(context).then_some(LESSON_DEPTH);
        let depths = task.into_iter().chain([ui.workspace.story_depth()]);
        return depths.filter(|_| !layout.body.is_empty()).collect();
    }

    let mut covered: Vec<Rect> = Vec::new();
    let mut depths = Vec::new();
    let mut why = Rect::ZERO;
    for (depth, screen) in ui.workspace.screens()[..count].iter().enumerate().rev() {
        let area = layout.area_of(screen, context);
        let is_hidden = area.is_empty() || covered.iter().any(|it| it.union(area) == *it);
        let is_home_behind = depth == 0 && ui.active.is_some();
        // Half a table is of no use beside the answer of *why*, so the picture takes its place.
        let is_cut = why.intersects(area) && depth > LESSON_DEPTH;
        if screen.name().replaces_story() {
            why = area;
        }

        if !is_hidden && !is_home_behind && !is_cut {
            covered.push(area);
            depths.insert(0, depth);
        }
    }
    depths
}

fn draw_screen(
    ui: &Ui<'_>,
    layout: Layout,
    context: &ScreenContext<'_>,
    depth: usize,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    let screens = ui.workspace.screens();
    let screen = &screens[depth];
    let body = layout.area_of(screen, context);
    let is_front = depth >= ui.workspace.top_depth() && context.front != ScreenName::Prompt;
    let own = ScreenContext { body, is_front, ..*context };

    // The picture is not worked out behind another view.
    let halves = panes::halves(context, body);
    let mut later =
        screens[depth + 1..].iter().filter(|it| drawing(it).cover(context) == Cover::Whole);
    let is_half = screen.name() == ScreenName::Lesson
        && later.any(|it| Some(layout.area_of(it, context)) == halves.side);
    let area = if is_half { halves.story } else { body };

    hits.begin_screen(Some(depth));
    match drawing(screen).cover(context) {
        Cover::Box { .. } => hits.add(layout.middle(), Target::Outside),
        _ => Clear.render(area, buffer),
    }
    hits.add(area, Target::Pane);
    drawing(screen).paint(&own, area, buffer, hits);

    if let Some(place) = drawing(screen).preview_place(&own, area) {
        preview::draw(&own, &ui.preview, place.area, buffer);
        // Whoever clicks on a cluster wants to play with it.
        let is_tour = ui.preview.shown.as_ref().is_none_or(|shown| shown.lesson().is_none());
        hits.add(
            place.area,
            Target::Cluster(if is_tour { Command::Sandbox } else { Command::Enter }),
        );
    }
    drawing(screen).cursor(&own, area).filter(|_| is_front)
}

fn draw_shell(
    ui: &Ui<'_>,
    layout: Layout,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    let area = layout.shell;
    if area.is_empty() {
        return None;
    }
    hits.begin_zone(Zone::Shell);
    let own =
        ScreenContext { body: area, is_front: context.front == ScreenName::Prompt, ..*context };

    if ui.workspace.focus() == Focus::Shell {
        let pane = ui.memory.shell.borrow();
        Clear.render(area, buffer);
        hits.add(area, Target::Pane);
        pane.paint(&own, area, buffer, hits);
        return pane.cursor(&own, area).filter(|_| own.is_front);
    }

    let is_running = ui.active.as_ref().and_then(|it| it.terminal()?.running()).is_some();
    if context.is_sandbox() && !is_running {
        crate::screen::dashboard::echo::paint(&own, area, buffer);
    } else {
        Prompt::default().paint(&own, area, buffer, &mut HitAreas::default());
        buffer.set_style(area, ui.theme.style(Meaning::Gone));
    }
    hits.add(area, Target::Key(Command::Focus(Focus::Shell)));
    None
}

/// The first line of the message, behind its symbol and wrapped to the terminal.
fn message_rows(ui: &Ui<'_>) -> Vec<String> {
    let Some(shown) = ui.notifier.shown() else { return Vec::new() };
    let head = format!(" {} ", ui.theme.symbol(shown.meaning));
    let first_line = shown.text.lines().next().unwrap_or_default();
    let mut rows = text::hanging(&head, first_line, ui.area.width.into());
    rows.truncate(MESSAGE_ROWS_MAX);
    rows
}

fn draw_footer(
    ui: &Ui<'_>,
    layout: Layout,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let rows = message_rows(ui);

    // A message shares the footer with help and quit. If it is too long for that, it lies above.
    let columns = layout.footer.width.saturating_sub(footer::columns_min(context));
    let is_short = matches!(&rows[..], [row] if text::width(row) < usize::from(columns));
    let place = match rows.len() as u16 {
        _ if is_short => layout.footer,
        // The result of the dashboard stays in sight.
        count if context.is_sandbox() && context.front != ScreenName::Prompt => {
            let height = count.min(layout.middle().height);
            Rect { y: layout.footer.y - height, height, ..layout.footer }
        }
        // So does what the user types below it.
        count if context.is_sandbox() && layout.shell.y >= layout.body.y + count => {
            Rect { y: layout.shell.y - count, height: count, ..layout.footer }
        }
        _ => layout.message(rows.len()),
    };
    let message = ui.notifier.shown().map(|shown| (place, shown.meaning));

    if message.is_none_or(|(area, _)| area != layout.footer) {
        let keys = podlab_app::keys::footer::keys(context, ui.workspace.top().footer(), &hits.seen);
        footer::paint(context, keys, layout.footer, buffer, hits);
    }

    if let Some((area, meaning)) = message {
        Clear.render(area, buffer);
        buffer.set_style(area, ui.theme.style(Meaning::Bar));
        for (row, line) in (0..).zip(rows) {
            text::put_at(buffer, area, (0, row), &line, ui.theme.style(meaning));
        }
    }
    if is_short {
        let rest = Rect { x: place.x + columns, width: place.width - columns, ..place };
        footer::paint(context, Vec::new(), rest, buffer, hits);
    }
}

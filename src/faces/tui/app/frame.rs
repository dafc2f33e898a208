//! Draws a frame: the bars and the visible screens.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::widgets::{Clear, Widget};

use podlab_app::action::{Action, ClassCommand};
use podlab_app::class::{Role, blackboard};
use podlab_app::guidance::keys;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use super::layout::Layout;
use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::views;
use crate::hit::HitAreas;
use crate::screen::home::preview;
use crate::screen::prompt::Prompt;
use crate::screen::{Cover, Screen, panes};
use crate::screen_context::ScreenContext;
use crate::widget::{event_strip, footer, key_sheet, shared_screen, task_bar, text};

const CLASS_ROWS_MAX: usize = 5;

/// Returns the position of the text cursor.
pub(super) fn draw(
    ui: &mut Ui,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    // Clicks and keys are judged by the area of the last frame.
    ui.area = draw_class(ui, draw_not_saved(ui, area, buffer), buffer, hits)?;
    ui.class_rows = area.height - ui.area.height;
    if let Some(loading) = &ui.loading {
        draw_loading(ui, loading.percent(), buffer);
        return None;
    }

    let cursor = draw_app(ui, buffer, hits);
    ui.preview.set_place(ui.preview_place().is_some());

    if let Some(link) = &mut ui.class
        && let Role::Teacher(teacher) = &mut link.role
        && let Some(sharing) = &mut teacher.sharing
    {
        // Without a session, the teacher sees the list of participants and its menus.
        sharing.is_private = ui.active.is_none()
            || ui.stack.screens().iter().any(|screen| screen.lists_participants());
        sharing.drawn = if sharing.is_private {
            shared_screen::notice(&ui.locale.text("class-sharing-soon"))
        } else {
            shared_screen::capture(ui.area, buffer)
        };
    }
    cursor
}

/// The frame as it is now, for a click. Events that arrive together have no frame between them.
pub(super) fn redraw(ui: &Ui) -> (Buffer, HitAreas) {
    let area = Rect { height: ui.area.height + ui.class_rows, ..ui.area };
    let mut buffer = Buffer::empty(area);
    let mut hits = HitAreas::default();

    let area = draw_not_saved(ui, area, &mut buffer);
    if draw_class(ui, area, &mut buffer, &mut hits).is_some() {
        draw_app(ui, &mut buffer, &mut hits);
    }
    (buffer, hits)
}

/// Draws a bar for as long as work is not saved; returns the area that is left.
fn draw_not_saved(ui: &Ui, area: Rect, buffer: &mut Buffer) -> Rect {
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
fn draw_class(ui: &Ui, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) -> Option<Rect> {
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
    if !ui.stack.front().name().is_menu() {
        hits.add(bar, Target::AppButton(Action::Class(ClassCommand::Menu)));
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

fn draw_loading(ui: &Ui, percent: u64, buffer: &mut Buffer) {
    let line = ui.locale.with("attempt-loading", &[("percent", percent.into())]);
    let column = ui.area.width.saturating_sub(text::width(&line) as u16) / 2;
    let middle = (column, ui.area.height / 2);
    text::put_at(buffer, ui.area, middle, &line, ui.theme.style(Meaning::Accent));
}

fn draw_app(ui: &Ui, buffer: &mut Buffer, hits: &mut HitAreas) -> Option<Position> {
    let area = ui.area;
    if area.width < 20 || area.height < 8 {
        let style = ui.theme.style(Meaning::Warning);
        buffer.set_stringn(area.x, area.y, "80x24, please", area.width.into(), style);
        return None;
    }

    let layout = ui.layout();
    let context = ui.context_in(layout.body, ui.stack.front().name());
    let screens = ui.stack.screens();

    // Boxes and lines of input lie over the task and the shell too.
    let is_box =
        |screen: &dyn Screen| matches!(screen.cover(&context), Cover::Box { .. } | Cover::Line);
    let boxes = screens.iter().rposition(|screen| !is_box(screen.as_ref())).map_or(0, |at| at + 1);

    let mut cursor = None;
    for depth in visible(ui, layout, &context, boxes) {
        cursor = draw_screen(ui, layout, &context, depth, buffer, hits);
    }
    if ui.active.is_some() {
        hits.begin_screen(None);
        hits.seen.body = layout.kept;
        let event = Rect { height: layout.event_rows, ..layout.task }.intersection(layout.task);
        let task =
            Rect { y: event.bottom(), height: layout.task.height - event.height, ..layout.task };
        event_strip::paint(&context, event, buffer);
        task_bar::paint(&context, task, buffer, hits);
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
fn visible(ui: &Ui, layout: Layout, context: &ScreenContext<'_>, count: usize) -> Vec<usize> {
    if context.is_beside_program() {
        let task = panes::has_reference_beside_task(context).then_some(LESSON_DEPTH);
        let depths = task.into_iter().chain([ui.stack.story_depth()]);
        return depths.filter(|_| !layout.body.is_empty()).collect();
    }

    let mut covered: Vec<Rect> = Vec::new();
    let mut depths = Vec::new();
    let mut why = Rect::ZERO;
    for (depth, screen) in ui.stack.screens()[..count].iter().enumerate().rev() {
        let area = layout.area_of(screen.as_ref(), context);
        let is_hidden = area.is_empty() || covered.iter().any(|it| it.union(area) == *it);
        let is_home_behind = depth == 0 && ui.active.is_some();
        // Half a table is of no use beside the answer of *why*, so the picture takes its place.
        let is_cut = why.intersects(area) && depth > LESSON_DEPTH;
        if screen.name().replaces_story() {
            why = area;
        }

        if !is_hidden && !is_home_behind && !is_cut && screen.name() != ScreenName::Prompt {
            covered.push(area);
            depths.insert(0, depth);
        }
    }
    depths
}

pub(super) fn draw_screen(
    ui: &Ui,
    layout: Layout,
    context: &ScreenContext<'_>,
    depth: usize,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    let screens = ui.stack.screens();
    let screen = screens[depth].as_ref();
    let body = layout.area_of(screen, context);
    let is_front = depth + 1 == screens.len();
    let own = ScreenContext { body, is_front, ..*context };

    // The picture is not worked out behind another view.
    let halves = panes::halves(context, body);
    let mut later = screens[depth + 1..].iter().filter(|it| it.cover(context) == Cover::Whole);
    let is_half = screen.name() == ScreenName::Lesson
        && !context.is_on_page()
        && later.any(|it| Some(layout.area_of(it.as_ref(), context)) == halves.side);
    let area = if is_half { halves.story } else { body };

    hits.begin_screen(Some(depth));
    match screen.cover(context) {
        Cover::Box { .. } => hits.add(layout.middle(), Target::Outside),
        _ => Clear.render(area, buffer),
    }
    hits.add(area, Target::Pane);
    screen.paint(&own, area, buffer, hits);

    if let Some(place) = screen.preview_place(&own, area) {
        preview::draw(&own, &ui.preview, place.area, buffer);
        // Whoever clicks on a cluster wants to play with it.
        let is_tour = ui.preview.shown.as_ref().is_none_or(|shown| shown.lesson().is_none());
        hits.add(
            place.area,
            Target::Cluster(if is_tour { Action::Sandbox } else { Action::Enter }),
        );
    }
    screen.cursor(&own, area).filter(|_| is_front)
}

/// The shell is drawn whether it has the keyboard or not, unless the key sheet lies over it.
fn draw_shell(
    ui: &Ui,
    layout: Layout,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    let area = layout.shell;
    if area.is_empty() {
        return None;
    }
    if ui.preferences.keyboard == Keyboard::Sheet {
        key_sheet::paint(context, area, buffer, hits);
        return None;
    }

    let screens = ui.stack.screens();
    if let Some(depth) = screens.iter().rposition(|it| it.name() == ScreenName::Prompt) {
        return draw_screen(ui, layout, context, depth, buffer, hits);
    }

    let idle = ScreenContext { body: area, is_front: false, ..*context };
    let is_running = ui.active.as_ref().and_then(|it| it.terminal()?.running()).is_some();
    if super::dashboard::is_shown(ui) && !is_running {
        crate::screen::dashboard::echo::paint(&idle, area, buffer);
        hits.add(area, Target::Key(Action::Prompt));
        return None;
    }
    Prompt::new("").paint(&idle, area, buffer, &mut HitAreas::default());
    hits.add(area, Target::Key(Action::Prompt));
    if panes::keeps_keyboard(context, context.front) {
        buffer.set_style(area, ui.theme.style(Meaning::Gone));
    }
    None
}

fn draw_footer(
    ui: &Ui,
    layout: Layout,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let rows = ui.notifier.rows(ui.theme, ui.area.width);

    // A message shares the footer with help and quit. If it is too long for that, it lies above.
    let columns = layout.footer.width.saturating_sub(footer::columns_min(context));
    let is_short = matches!(&rows[..], [row] if text::width(row) < usize::from(columns));
    let place = match rows.len() as u16 {
        _ if is_short => layout.footer,
        // The result of the dashboard stays in sight.
        count if super::dashboard::is_shown(ui) && context.front != ScreenName::Prompt => {
            let height = count.min(layout.middle().height);
            Rect { y: layout.footer.y - height, height, ..layout.footer }
        }
        // So does what the user types below it.
        count if super::dashboard::is_shown(ui) && layout.shell.y >= layout.body.y + count => {
            Rect { y: layout.shell.y - count, height: count, ..layout.footer }
        }
        _ => layout.message(rows.len()),
    };
    let message = ui.notifier.shown().map(|shown| (place, shown.meaning));

    if message.is_none_or(|(area, _)| area != layout.footer) {
        let front = context.front;
        let keys = match context.active {
            Some(_) if ui.preferences.keyboard == Keyboard::Sheet => keys::below_sheet(context),
            Some(active)
                if front == ScreenName::Prompt || !panes::keeps_keyboard(context, front) =>
            {
                keys::at_prompt(context, active, &hits.seen)
            }
            _ if front == ScreenName::Failures => keys::of_failures(context, &hits.seen),
            _ if let Some(keys) = ui.stack.front().footer_keys(context) => keys,
            _ => keys::of_screen(context, front),
        };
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

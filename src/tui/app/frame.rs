//! Draws a frame: the bars and the visible screens.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::widgets::{Clear, Widget};

use super::layout::{behind, covered};
use super::ui::Ui;
use crate::class::Role;
use crate::guidance::assessment;
use crate::screen::{BESIDE_MIN, Cover};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{footer, shared_screen, text, time_bar, top_bar};

const CLASS_ROWS_MAX: usize = 5;

/// Returns the position of the text cursor.
pub(super) fn draw(ui: &mut Ui, area: Rect, buffer: &mut Buffer) -> Option<Position> {
    // Clicks and keys are judged by the area of the last frame.
    ui.area = draw_class(ui, area, buffer)?;
    ui.class_rows = area.height - ui.area.height;
    if let Some(loading) = &ui.loading {
        draw_loading(ui, loading.percent(), buffer);
        return None;
    }

    let cursor = draw_app(ui, buffer);

    if let Some(link) = &mut ui.class
        && let Role::Teacher(teacher) = &mut link.role
        && let Some(sharing) = &mut teacher.sharing
    {
        sharing.drawn = shared_screen::capture(ui.area, buffer);
    }
    cursor
}

/// Draws the bar of the class; returns the area that is left for the app, or `None` if the
/// teacher's screen has taken it.
fn draw_class(ui: &Ui, area: Rect, buffer: &mut Buffer) -> Option<Rect> {
    let Some(link) = &ui.class else { return Some(area) };
    let mut status = link.status(&ui.locale, ui.session());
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

fn draw_app(ui: &Ui, buffer: &mut Buffer) -> Option<Position> {
    let area = ui.area;
    if area.width < 20 || area.height < 8 {
        let style = ui.theme.style(Meaning::Warning);
        buffer.set_stringn(area.x, area.y, "80x24, please", area.width.into(), style);
        return None;
    }

    let context = ui.context(ui.stack.front().name());
    let cursor = draw_screens(ui, &context, buffer);
    draw_bars(ui, &context, buffer);
    cursor
}

fn draw_screens(ui: &Ui, context: &ScreenContext<'_>, buffer: &mut Buffer) -> Option<Position> {
    let screens = ui.stack.screens();
    let front = screens.len() - 1;
    let front_cover = ui.stack.front().cover(context);

    // Drawing begins with the last screen that covers everything behind it.
    let first = screens.iter().rposition(|screen| covers_all(screen.cover(context), context.body));
    let first = first.unwrap_or(0);

    let above = behind(context.body, ui.stack.front(), context);

    let mut cursor = None;
    for (place, screen) in screens.iter().enumerate().skip(first) {
        let cover = screen.cover(context);
        let is_bottom = matches!(cover, Cover::Bottom(_));
        // A bottom pane that is not in front would hide the story.
        if place < front && is_bottom && matches!(front_cover, Cover::Beside | Cover::Bottom(_)) {
            continue;
        }

        let area = covered(if is_bottom || place == front { context.body } else { above }, cover);
        let context = ScreenContext { body: area, is_front: place == front, ..*context };
        screen.draw(&context, area, buffer);
        cursor = screen.cursor(&context, area);
    }
    cursor
}

fn covers_all(cover: Cover, body: Rect) -> bool {
    cover == Cover::Whole || cover == Cover::Beside && body.width < BESIDE_MIN
}

fn draw_bars(ui: &Ui, context: &ScreenContext<'_>, buffer: &mut Buffer) {
    let area = ui.area;
    if let Some(session) = ui.session() {
        let title = session.scenario().spec().title.get(context.language());
        let time_left = assessment::time_left(context, session);
        let mut path = vec![time_left.map_or(title.to_owned(), |left| format!("{title} ({left})"))];
        path.extend(ui.stack.screens().iter().skip(1).map(|screen| screen.title(context)));

        top_bar::draw(context, &path, ui.stack.view(), Rect { height: 2, ..area }, buffer);
        time_bar::draw(context, Rect { y: area.bottom() - 2, height: 1, ..area }, buffer);
    }

    // A short message takes the place of the key hints; a long one has rows of its own.
    let last_line = Rect { y: area.bottom() - 1, height: 1, ..area };
    let own_rows = ui.layout().message;
    if ui.notifier.shown().is_none() || !own_rows.is_empty() {
        footer::draw(context, context.front, last_line, buffer);
    }
    draw_message(ui, if own_rows.is_empty() { last_line } else { own_rows }, buffer);
}

fn draw_message(ui: &Ui, area: Rect, buffer: &mut Buffer) {
    let Some(message) = ui.notifier.shown() else { return };

    Clear.render(area, buffer);
    buffer.set_style(area, ui.theme.style(Meaning::Bar));
    for (row, line) in (0..).zip(ui.notifier.rows(ui.theme, area.width)) {
        text::put_at(buffer, area, (0, row), &line, ui.theme.style(message.meaning));
    }
}

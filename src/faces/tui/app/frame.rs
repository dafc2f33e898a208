//! Draws a frame: the bars and the visible screens.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::widgets::{Clear, Widget};

use super::layout::{behind, covered};
use super::ui::Ui;
use crate::action::{Action, ClassCommand};
use crate::class::Role;
use crate::guidance::assessment;
use crate::hit::{HitAreas, Target};
use crate::screen::home::preview;
use crate::screen::{BESIDE_MIN, Cover, ScreenName};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{footer, shared_screen, text, time_bar, top_bar};

const CLASS_ROWS_MAX: usize = 5;

/// Returns the position of the text cursor.
pub(super) fn draw(
    ui: &mut Ui,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
    // Clicks and keys are judged by the area of the last frame.
    ui.area = draw_class(ui, area, buffer, hits)?;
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
        sharing.drawn = shared_screen::capture(ui.area, buffer);
    }
    cursor
}

/// The frame as it is now, for a click. Events that arrive together have no frame between them.
pub(super) fn redraw(ui: &Ui) -> (Buffer, HitAreas) {
    let area = Rect { height: ui.area.height + ui.class_rows, ..ui.area };
    let mut buffer = Buffer::empty(area);
    let mut hits = HitAreas::default();

    if draw_class(ui, area, &mut buffer, &mut hits).is_some() {
        draw_app(ui, &mut buffer, &mut hits);
    }
    (buffer, hits)
}

/// Draws the bar of the class; returns the area that is left for the app, or `None` if the
/// teacher's screen has taken it.
fn draw_class(ui: &Ui, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) -> Option<Rect> {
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
    let bar = Rect { y: rest.bottom(), height: area.height - rest.height, ..area };
    if ui.stack.front().name() != ScreenName::Menu {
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

    let context = ui.context(ui.stack.front().name());
    let cursor = draw_screens(ui, &context, buffer, hits);
    hits.begin_screen(None);
    draw_bars(ui, &context, buffer, hits);
    cursor
}

fn draw_screens(
    ui: &Ui,
    context: &ScreenContext<'_>,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) -> Option<Position> {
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

        let body = if is_bottom || place == front { context.body } else { above };
        let area = covered(body, cover, context);
        hits.begin_screen(Some(place));
        if matches!(cover, Cover::Box { .. }) {
            hits.add(body, Target::Outside);
        }
        hits.add(area, Target::Pane);

        let context = ScreenContext { body: area, is_front: place == front, ..*context };
        screen.paint(&context, area, buffer, hits);
        if let Some(place) = screen.preview_place(&context, area) {
            preview::draw(&context, &ui.preview, place.area, buffer);
            // Whoever clicks on a cluster wants to play with it.
            let is_tour = ui.preview.shown.as_ref().is_none_or(|shown| shown.lesson().is_none());
            hits.add(
                place.area,
                Target::Cluster(if is_tour { Action::Sandbox } else { Action::Enter }),
            );
        }
        cursor = screen.cursor(&context, area);
    }
    cursor
}

fn covers_all(cover: Cover, body: Rect) -> bool {
    cover == Cover::Whole || cover == Cover::Beside && body.width < BESIDE_MIN
}

fn draw_bars(ui: &Ui, context: &ScreenContext<'_>, buffer: &mut Buffer, hits: &mut HitAreas) {
    let area = ui.area;
    if let Some(session) = ui.session() {
        let title = session.scenario().spec().title.get(context.language());
        let time_left = assessment::time_left(context, session);
        let mut path = vec![time_left.map_or(title.to_owned(), |left| format!("{title} ({left})"))];
        path.extend(ui.stack.screens().iter().skip(1).map(|screen| screen.title(context)));

        top_bar::paint(context, &path, ui.stack.view(), Rect { height: 2, ..area }, buffer, hits);
        time_bar::paint(context, Rect { y: area.bottom() - 2, height: 1, ..area }, buffer, hits);
    }

    // A short message takes the place of the key hints; a long one has rows of its own.
    let last_line = Rect { y: area.bottom() - 1, height: 1, ..area };
    let own_rows = ui.layout().message;
    if ui.notifier.shown().is_none() || !own_rows.is_empty() {
        footer::paint(context, context.front, last_line, buffer, hits);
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

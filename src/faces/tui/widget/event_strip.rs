//! Draws the status and the requests over time above a lesson's task, [during a failure](timed_event).

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::dashboard::chart;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::Status;
use podlab_app::guidance::timed_event;
use podlab_app::text::cut;

use super::text;
use crate::screen_context::ScreenContext;

const HEADLINE_ROWS: u16 = 2;
/// From this height on, the terminal has room for one more lane and the time axis.
const TALL_TERMINAL_ROWS: u16 = 32;
/// Before the headline: a margin, its symbol and a space.
const INDENT: u16 = 3;

/// `context.body` is the whole terminal.
pub(crate) fn rows(context: &ScreenContext<'_>) -> u16 {
    if !timed_event::shows_status(context) {
        0
    } else if context.body.height >= TALL_TERMINAL_ROWS {
        HEADLINE_ROWS + 3
    } else {
        HEADLINE_ROWS + 1
    }
}

pub(crate) fn paint(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    if area.height <= HEADLINE_ROWS {
        return;
    }
    let Some(scene) = Scene::of(context) else { return };
    let (status, history) = (Status::of(&scene), History::of(&scene));

    let headline = timed_event::headline(&scene, &status);
    let columns = usize::from(area.width.saturating_sub(INDENT + 1)).max(1);
    let mut rows = text::wrap(&headline.text, columns);
    if rows.len() > HEADLINE_ROWS.into() {
        let rest = rows.split_off(1).join(" ");
        rows.push(cut(&rest, columns, context.theme.ellipsis()));
    }

    // A short headline stands right above the chart.
    let top = HEADLINE_ROWS - rows.len() as u16;
    let symbol = context.theme.symbol(headline.meaning);
    text::put_at(buffer, area, (1, top), symbol, context.style(headline.meaning));
    for (row, words) in (top..).zip(&rows) {
        text::put_at(buffer, area, (INDENT, row), words, context.theme.strong());
    }

    let place = Rect {
        x: area.x + 1,
        y: area.y + HEADLINE_ROWS,
        width: area.width.saturating_sub(1),
        height: area.height - HEADLINE_ROWS,
    };
    let lanes = usize::from(place.height - 1).max(1);
    let Some(chart) = chart::of(&scene, &status, &history, place.width.into(), lanes) else {
        return;
    };

    // The first line has only the marks, which the headline explains.
    let lines = chart.lines(context.symbols).into_iter().skip(1).map(|parts| {
        context.spans(parts.into_iter().map(|part| (part.text, part.meaning)).collect())
    });
    text::put_lines(buffer, place, &Vec::from_iter(lines));
}

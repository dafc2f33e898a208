//! Load: the clients, with the outcome of their requests second by second.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{Screen, ScreenName};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::ui_command::UiCommand;
use crate::widget::{pane, scroll, sparkline, text};
use podlab_session::{Load, LoadStats, Outcome};

/// The smallest height of a client.
const ROWS: u16 = 9;
/// The largest height of a client.
const ROWS_MAX: u16 = 18;
/// Rows of text below the curves, with the time axis.
const WORDS: u16 = 4;

#[derive(Default)]
pub struct LoadScreen {
    cursor: usize,
}

fn counts(context: &ScreenContext<'_>, caption: &str, stats: LoadStats) -> Line<'static> {
    let mut line = Line::from(Span::styled(text::fit(caption, 16, ""), context.style(Meaning::Muted)));
    // Only outcomes that have occurred, since all of them would not fit a small terminal.
    for outcome in Outcome::ALL.into_iter().filter(|outcome| *outcome == Outcome::Ok || stats.of(*outcome) > 0) {
        let meaning = if outcome == Outcome::Ok { Meaning::Good } else { Meaning::Bad };
        line.push_span(Span::styled(format!("{} {}  ", outcome.as_str(), stats.of(outcome)), context.style(meaning)));
    }
    if stats.lost() == 0 {
        line.push_span(Span::styled("lost 0", context.style(Meaning::Muted)));
    }
    line
}

fn draw_client(context: &ScreenContext<'_>, load: &Load, area: Rect, focus: pane::Focus, buffer: &mut Buffer) {
    let spec = &load.spec;
    let caption = format!("{}  http://{}:{}{}  {}/s", spec.name, spec.host, spec.port, spec.path, spec.rate);
    let inside = pane::frame(buffer, area, context.theme, &caption, focus);
    let columns = usize::from(inside.width).saturating_sub(2);
    let now = context.now().as_secs();
    let from = now.saturating_sub(columns as u64);
    let mut good = vec![0; columns];
    let mut lost = vec![0; columns];
    for (second, stats) in load.seconds().rev().take_while(|(second, _)| *second >= from) {
        // The present second is in the last column.
        let ago = usize::try_from(now.saturating_sub(second)).unwrap_or(usize::MAX);
        if let Some(column) = columns.checked_sub(ago.saturating_add(1)) {
            good[column] = stats.of(Outcome::Ok);
            lost[column] = stats.lost();
        }
    }
    let most = u64::from(spec.rate.max(1));
    // Answered requests get twice as many rows as lost ones.
    let available = inside.height.saturating_sub(WORDS).max(2);
    let below = (available / 3).max(1);
    let curves = [(good, available - below, Meaning::Good), (lost, below, Meaning::Bad)];
    let drawn = curves.into_iter().flat_map(|(values, rows, meaning)| {
        sparkline::bar_rows(context.theme, &values, most, rows.into()).into_iter().map(move |row| (row, meaning))
    });
    for (row, (symbols, meaning)) in (0..).zip(drawn) {
        text::put_at(buffer, inside, (1, row), &symbols, context.style(meaning));
    }
    draw_action_marks(
        context,
        Rect { x: inside.x + 1, y: inside.y + available, width: columns as u16, height: 1 },
        buffer,
    );
    let arrived = context.session().map(podlab_session::Session::arrived_at).unwrap_or_default();
    let top = available + 1;
    let rows = Rect {
        x: inside.x + 1,
        y: inside.y + top,
        width: inside.width.saturating_sub(2),
        height: inside.height.saturating_sub(top),
    };
    text::put(buffer, rows, 0, &counts(context, &context.text("load-since"), load.since(arrived)));
    text::put(buffer, rows, 1, &counts(context, &context.text("load-total"), load.total()));
    let millis = |percent| {
        let millis = load.percentile(percent).map(|span| span.as_micros().div_ceil(1_000));
        millis.map_or_else(|| "-".to_owned(), |millis| format!("<{millis}ms"))
    };
    let mut line =
        format!("p50 {}  p99 {}  {} {}", millis(50), millis(99), context.text("load-open"), load.in_flight());
    for (key, count) in [("load-held", load.throttled()), ("load-retried", load.retried())] {
        if count > 0 {
            line.push_str(&format!("  {} {count}", context.text(key)));
        }
    }
    if let Some((at, outcome)) = load.last_failure() {
        line.push_str(&format!("  {} {} {}", context.text("load-last"), outcome.as_str(), context.clock(at)));
    }
    text::put_at(buffer, rows, (0, 2), &line, context.style(Meaning::Muted));
}

/// The time axis, with a mark at each action of the learner.
fn draw_action_marks(context: &ScreenContext<'_>, axis: Rect, buffer: &mut Buffer) {
    text::put_at(
        buffer,
        axis,
        (0, 0),
        &context.theme.pick("─", "-").repeat(axis.width.into()),
        context.style(Meaning::Frame),
    );
    let Some(session) = context.session() else { return };
    let now = context.now().as_secs();
    for at in session.learner_actions().map(|at| at.as_secs()).filter(|at| *at <= now) {
        let ago = u16::try_from(now - at).unwrap_or(u16::MAX);
        if let Some(column) = axis.width.checked_sub(ago.saturating_add(1)) {
            text::put_at(buffer, axis, (column, 0), context.theme.pick("▲", "^"), context.style(Meaning::Key));
        }
    }
}

impl Screen for LoadScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Load
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-load")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let count = context.cluster().map_or(0, |cluster| cluster.loads().len());
        let action = if *action == Action::Cycle { &Action::Down } else { action };
        match scroll::moved(self.cursor, action, count, 3) {
            Some(cursor) => {
                self.cursor = cursor;
                vec![UiCommand::Handled]
            }
            None => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let loads = context.cluster().map_or(&[][..], |cluster| cluster.loads());
        if loads.is_empty() {
            let inside = pane::frame(buffer, area, context.theme, &context.text("view-load"), pane::Focus::Here);
            for (row, line) in
                (1..).zip(text::wrap(&context.text("load-none"), usize::from(inside.width).saturating_sub(4)))
            {
                text::put_at(buffer, inside, (2, row), &line, context.style(Meaning::Muted));
            }
            return;
        }
        let shown = usize::from((area.height / ROWS).max(1)).min(loads.len());
        let rows = (area.height / shown as u16).clamp(ROWS, ROWS_MAX);
        let first = scroll::first(self.cursor, loads.len(), shown);
        for (row, (index, load)) in (0..).zip(loads.iter().enumerate().skip(first).take(shown)) {
            let y = area.y + row * rows;
            let client = Rect { y, height: rows.min(area.bottom() - y), ..area };
            let focus = if index == self.cursor { pane::Focus::Here } else { pane::Focus::Elsewhere };
            draw_client(context, load, client, focus, buffer);
        }
    }
}

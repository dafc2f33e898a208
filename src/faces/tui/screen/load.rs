//! Load: the clients, with the outcome of their requests second by second.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_explain::diagnosis::Subject;
use podlab_session::{Load, LoadStats, Outcome};

use super::ui_command::UiCommand;
use super::{Screen, ScreenName};
use crate::action::Action;
use crate::hit::{HitAreas, Target};
use crate::screen::why::WhyScreen;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{pane, scroll, text};

/// The smallest height of a client.
const ROWS: u16 = 10;
/// The rows below the bars: the time axis, the legend and three of numbers.
const TEXT_ROWS: u16 = 5;
/// The width of the scale at the left.
const SCALE: u16 = 8;
/// The time axis has a label every so many seconds.
const LABEL_SECONDS: u16 = 15;

#[derive(Default)]
pub struct LoadScreen {
    cursor: usize,
}

fn counts(context: &ScreenContext<'_>, caption: &str, stats: LoadStats) -> Line<'static> {
    let mut line =
        Line::from(Span::styled(text::fit(caption, 16, ""), context.style(Meaning::Muted)));
    // Only outcomes that have occurred, since all of them would not fit a small terminal.
    for outcome in
        Outcome::ALL.into_iter().filter(|outcome| *outcome == Outcome::Ok || stats.of(*outcome) > 0)
    {
        let meaning = if outcome == Outcome::Ok { Meaning::Good } else { Meaning::Bad };
        line.push_span(Span::styled(
            format!("{} {}  ", outcome.as_str(), stats.of(outcome)),
            context.style(meaning),
        ));
    }

    if stats.lost() == 0 {
        line.push_span(Span::styled(
            format!("{} 0", context.text("load-lost")),
            context.style(Meaning::Muted),
        ));
    }
    line
}

fn draw_client(
    context: &ScreenContext<'_>,
    load: &Load,
    area: Rect,
    focus: pane::Focus,
    buffer: &mut Buffer,
) {
    let spec = &load.spec;
    let scheme = if spec.is_secure { "https" } else { "http" };
    let caption = format!(
        "{}  {scheme}://{}:{}{}  {}/s",
        spec.name, spec.host, spec.port, spec.path, spec.rate
    );
    let inside = pane::frame(buffer, area, context.theme, &caption, focus);

    let available = inside.height.saturating_sub(TEXT_ROWS).max(1);
    draw_chart(
        context,
        load,
        Rect { width: inside.width.saturating_sub(1), height: available, ..inside },
        buffer,
    );
    text::put(buffer, inside, available + 1, &legend(context));

    let arrived = context.session().map(podlab_session::Session::arrived_at).unwrap_or_default();
    let top = available + 2;
    let rows = Rect {
        x: inside.x + 1,
        y: inside.y + top,
        width: inside.width.saturating_sub(2),
        height: inside.height.saturating_sub(top),
    };
    text::put(buffer, rows, 0, &counts(context, &context.text("load-since"), load.since(arrived)));
    text::put(buffer, rows, 1, &counts(context, &context.text("load-total"), load.total()));

    let mut line = format!(
        "p50 {}  p99 {}  {} {}",
        percentile_text(load, 50),
        percentile_text(load, 99),
        context.text("load-open"),
        load.in_flight()
    );
    for (key, count) in [("load-held", load.throttled()), ("load-retried", load.retried())] {
        if count > 0 {
            line.push_str(&format!("  {} {count}", context.text(key)));
        }
    }

    if let Some((at, outcome)) = load.last_failure() {
        line.push_str(&format!(
            "  {} {} {}",
            context.text("load-last"),
            outcome.as_str(),
            context.clock(at)
        ));
    }
    text::put_at(buffer, rows, (0, 2), &line, context.style(Meaning::Muted));
}

fn percentile_text(load: &Load, percent: u64) -> String {
    match load.percentile(percent) {
        Some(span) => format!("<{}ms", span.as_micros().div_ceil(1_000)),
        None => "-".to_owned(),
    }
}

/// The signs of answered requests, of lost ones, and of an action of the learner.
fn signs(context: &ScreenContext<'_>) -> [(&'static str, Meaning); 3] {
    let theme = context.theme;
    [
        (theme.pick("█", "#"), Meaning::Good),
        (theme.pick("▒", "x"), Meaning::Bad),
        (theme.pick("▲", "^"), Meaning::Key),
    ]
}

fn legend(context: &ScreenContext<'_>) -> Line<'static> {
    let mut pieces =
        vec![(format!(" {}", context.text("load-legend")), context.style(Meaning::Muted))];
    for ((sign, meaning), id) in
        signs(context).into_iter().zip(["load-answered", "load-lost", "load-action"])
    {
        pieces.push((format!("  {sign} {}", context.text(id)), context.style(meaning)));
    }
    text::spans(pieces)
}

/// One bar for each whole second, the newest at the right, with the lost requests on top of the
/// answered ones.
fn draw_chart(context: &ScreenContext<'_>, load: &Load, area: Rect, buffer: &mut Buffer) {
    let bars = Rect { x: area.x + SCALE, width: area.width.saturating_sub(SCALE), ..area };
    let now = context.now().as_secs();
    // The present second is incomplete, and would look like a drop.
    let past = load.seconds().rev().skip_while(|(second, _)| *second >= now);
    let seconds: Vec<(u16, u64, u64)> = past
        .map_while(|(second, stats)| {
            Some((column_of(now - second, bars)?, stats.of(Outcome::Ok), stats.lost()))
        })
        .collect();
    let most = seconds
        .iter()
        .map(|(_, good, lost)| good + lost)
        .fold(u64::from(load.spec.rate.max(1)), u64::max);

    // Rounded up, so that a single lost request shows.
    let rows = |count: u64| (count * u64::from(area.height)).div_ceil(most) as u16;
    let [answered, failed, _] = signs(context);

    // Requests that were lost while the scenario started up are not the learner's concern.
    let arrival = context.session().and_then(|session| {
        column_of(now.saturating_sub(session.cluster_arrived_at().as_secs()), bars)
    });
    for (column, good, lost) in seconds {
        let height = rows(good + lost);
        for row in 0..height {
            // Rows count from the top of the bar.
            let (sign, meaning) = if row < rows(lost) { failed } else { answered };
            let meaning = if Some(column) < arrival { Meaning::Muted } else { meaning };
            text::put_at(
                buffer,
                bars,
                (column, area.height - height + row),
                sign,
                context.style(meaning),
            );
        }
    }

    let scale = Rect { height: area.height + 1, ..area };
    for row in [area.height / 2, 0, area.height] {
        let count = most * u64::from(area.height - row) / u64::from(area.height);
        text::put_at(
            buffer,
            scale,
            (0, row),
            &format!("{count:>5}/s"),
            context.style(Meaning::Muted),
        );
    }

    draw_time_axis(context, Rect { y: bars.bottom(), height: 1, ..bars }, buffer);
}

fn column_of(seconds_ago: u64, area: Rect) -> Option<u16> {
    area.width.checked_sub(u16::try_from(seconds_ago.max(1)).ok()?)
}

/// The seconds before now, with a mark at each action of the learner.
fn draw_time_axis(context: &ScreenContext<'_>, axis: Rect, buffer: &mut Buffer) {
    let rule = context.theme.pick("─", "-").repeat(axis.width.into());
    text::put_at(buffer, axis, (0, 0), &rule, context.style(Meaning::Frame));

    let now = context.now().as_secs();
    let actions = context.session().into_iter().flat_map(podlab_session::Session::learner_actions);
    let marks: Vec<u16> =
        actions.filter_map(|at| column_of(now.checked_sub(at.as_secs())?, axis)).collect();
    for ago in (LABEL_SECONDS..=axis.width).step_by(LABEL_SECONDS.into()) {
        let column = axis.width - ago;
        let label = format!("{} -{ago}s ", context.theme.pick("┴", "+"));
        // A label gives way to the mark of an action.
        if !marks.iter().any(|mark| (column..column + text::width(&label) as u16).contains(mark)) {
            text::put_at(buffer, axis, (column, 0), &label, context.style(Meaning::Muted));
        }
    }

    let [.., (sign, meaning)] = signs(context);
    for column in marks {
        text::put_at(buffer, axis, (column, 0), sign, context.style(meaning));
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
        let loads = context.cluster().map_or(&[][..], |cluster| cluster.loads());
        if let (Action::Why, Some(load)) = (action, loads.get(self.cursor)) {
            return WhyScreen::open(Subject::Load(load.spec.name.clone()));
        }

        let count = loads.len();
        let action = if *action == Action::Cycle { &Action::Down } else { action };
        match scroll::moved(self.cursor, action, count, 3) {
            Some(cursor) => {
                self.cursor = cursor;
                vec![UiCommand::Handled]
            }
            None => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let loads = context.cluster().map_or(&[][..], |cluster| cluster.loads());
        if loads.is_empty() {
            let inside = pane::frame(
                buffer,
                area,
                context.theme,
                &context.text("view-load"),
                pane::Focus::Here,
            );
            pane::placeholder(buffer, inside, context.theme, &context.text("load-none"));
            return;
        }

        let shown = usize::from((area.height / ROWS).max(1)).min(loads.len());
        let rows = (area.height / shown as u16).max(ROWS);
        let first = scroll::first(self.cursor, loads.len(), shown);
        for (row, (index, load)) in (0..).zip(loads.iter().enumerate().skip(first).take(shown)) {
            let y = area.y + row * rows;
            let client = Rect { y, height: rows.min(area.bottom() - y), ..area };
            let focus = pane::Focus::here_if(index == self.cursor);
            draw_client(context, load, client, focus, buffer);
            hits.add(Rect { height: 1, ..client }, Target::Row { index, opens: false });
        }
    }
}

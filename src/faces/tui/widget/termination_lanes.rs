//! The termination of a Pod as a chart: endpoint removal, preStop hook, grace period, containers
//! with their signals, and lost requests over one time axis.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;

use podlab_app::symbols::Meaning;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::{PodTermination, TerminationEvent};

use super::{sparkline, text};
use crate::screen_context::ScreenContext;

/// The height of all lanes.
pub(crate) const ROWS: u16 = 7;
/// The width of the labels.
const LABEL: u16 = 9;

/// One row of the chart, with its time axis.
struct Lane {
    area: Rect,
    started_at: SimTime,
    axis: SimDuration,
}

impl Lane {
    fn column(&self, at: SimTime) -> u16 {
        let whole = u128::from(self.axis.as_micros().max(1));
        let width = u128::from(self.area.width.saturating_sub(1));
        (u128::from(at.since(self.started_at).as_micros()).min(whole) * width / whole) as u16
    }

    fn bar(&self, buffer: &mut Buffer, (from, to): (SimTime, SimTime), symbol: &str, style: Style) {
        for column in self.column(from)..=self.column(to) {
            text::put_at(buffer, self.area, (column, 0), symbol, style);
        }
    }

    fn mark(&self, buffer: &mut Buffer, at: SimTime, symbol: &str, style: Style) {
        text::put_at(buffer, self.area, (self.column(at), 0), symbol, style);
    }
}

/// Draws the lanes; returns their height.
pub fn draw(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    now: SimTime,
    axis: SimDuration,
    area: Rect,
    buffer: &mut Buffer,
) -> u16 {
    let width = area.width.saturating_sub(LABEL + 1);
    let lane = |row: u16| Lane {
        area: Rect { x: area.x + LABEL, y: area.y + row, width, height: 1 },
        started_at: termination.started_at,
        axis,
    };

    let labels = [
        "ending-lane-chosen",
        "ending-lane-hook",
        "ending-lane-grace",
        "ending-lane-life",
        "ending-lane-lost",
    ];
    for (row, label) in (1..).zip(labels) {
        text::put_at(
            buffer,
            area,
            (0, row),
            &text::fit(&context.text(label), usize::from(LABEL) - 1, ""),
            context.style(Meaning::Muted),
        );
    }

    draw_axis(context, &lane(0), buffer);
    let until = termination.ended_at.unwrap_or(now).max(termination.last_event_at());
    draw_endpoints(context, termination, until, &lane(1), buffer);
    draw_hook(context, termination, until, &lane(2), buffer);
    draw_grace(context, termination, &lane(3), buffer);
    draw_life(context, termination, until, &lane(4), buffer);
    draw_lost(context, termination, &lane(5), buffer);
    ROWS
}

fn draw_axis(context: &ScreenContext<'_>, lane: &Lane, buffer: &mut Buffer) {
    let style = context.style(Meaning::Muted);
    let millis = lane.axis.as_millis();
    text::put_at(buffer, lane.area, (0, 0), "0s", style);
    for part in 1..=4 {
        let at = millis * part / 4;
        let text = if millis < 10_000 {
            format!("{}.{}s", at / 1_000, at % 1_000 / 100)
        } else {
            format!("{}s", at / 1_000)
        };
        // Each label ends at its instant.
        let column = lane.column(lane.started_at + SimDuration::from_millis(at)) + 1;
        text::put_at(
            buffer,
            lane.area,
            (column.saturating_sub(text.len() as u16), 0),
            &text,
            style,
        );
    }
}

/// Shows for how long nodes still sent to the Pod: full while all did, lighter while some did.
fn draw_endpoints(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    until: SimTime,
    lane: &Lane,
    buffer: &mut Buffer,
) {
    let on_nodes = termination.moments.iter().filter_map(|event| match &event.what {
        TerminationEvent::EndpointRemoved { by, .. } if !by.is_empty() => Some(event.at),
        _ => None,
    });
    let removals: Vec<SimTime> = on_nodes.collect();
    let is_behind_service = termination
        .moments
        .iter()
        .any(|event| matches!(event.what, TerminationEvent::EndpointRemoved { .. }));

    let full = context.theme.pick("█", "#");
    let style = context.style(Meaning::Warning);
    let start = termination.started_at;
    match (removals.first(), removals.last()) {
        (Some(first), Some(last)) => {
            lane.bar(buffer, (start, *last), context.theme.pick("▒", ":"), style);
            lane.bar(buffer, (start, *first), full, style);
        }
        _ if is_behind_service => lane.bar(buffer, (start, until), full, style),
        _ => text::put_at(buffer, lane.area, (0, 0), "-", context.style(Meaning::Muted)),
    }
}

fn draw_hook(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    until: SimTime,
    lane: &Lane,
    buffer: &mut Buffer,
) {
    let mut is_empty = true;
    for event in &termination.moments {
        let TerminationEvent::PreStopStarted(container) = &event.what else { continue };
        let ended = termination.moments.iter().find(
            |other| matches!(&other.what, TerminationEvent::PreStopEnded(of, _) if of == container),
        );
        let to = ended.map_or(until, |ended| ended.at);
        lane.bar(
            buffer,
            (event.at, to),
            context.theme.pick("█", "#"),
            context.style(Meaning::Busy),
        );
        is_empty = false;
    }
    if is_empty {
        text::put_at(buffer, lane.area, (0, 0), "-", context.style(Meaning::Muted));
    }
}

fn draw_grace(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    lane: &Lane,
    buffer: &mut Buffer,
) {
    let stopping = termination
        .moments
        .iter()
        .find(|event| matches!(event.what, TerminationEvent::Stopping { .. }));
    let (Some(stopping), Some(deadline)) = (stopping, termination.deadline()) else { return };
    lane.bar(
        buffer,
        (stopping.at, deadline),
        context.theme.pick("░", "."),
        context.style(Meaning::Muted),
    );
    // A deadline beyond the axis gets no mark: it would stand at the wrong time.
    if deadline <= lane.started_at + lane.axis {
        lane.mark(buffer, deadline, context.theme.pick("┃", "|"), context.style(Meaning::Bad));
    }
}

/// The lifetime of the containers, with `T` for the stop signal, `K` for SIGKILL, `x` for an exit.
fn draw_life(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    until: SimTime,
    lane: &Lane,
    buffer: &mut Buffer,
) {
    let exits = termination
        .moments
        .iter()
        .filter(|event| matches!(event.what, TerminationEvent::Exited { .. }))
        .map(|event| event.at);
    let last = exits.clone().max().unwrap_or(until);
    lane.bar(
        buffer,
        (termination.started_at, last),
        context.theme.pick("━", "="),
        context.style(Meaning::Good),
    );

    for event in termination
        .moments
        .iter()
        .filter(|event| matches!(event.what, TerminationEvent::LogLine(..)))
    {
        lane.mark(buffer, event.at, context.theme.pick("•", "."), context.style(Meaning::Text));
    }

    // Later marks cover earlier ones in the same column, so the signals come last.
    for at in exits {
        lane.mark(buffer, at, context.theme.pick("×", "x"), context.style(Meaning::Gone));
    }
    for event in termination.moments.iter().filter(|event| event.is_stop()) {
        lane.mark(buffer, event.at, "T", context.style(Meaning::Key));
    }
    for event in termination.moments.iter().filter(|event| event.is_kill()) {
        lane.mark(buffer, event.at, "K", context.style(Meaning::Bad));
    }
}

fn draw_lost(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    lane: &Lane,
    buffer: &mut Buffer,
) {
    let mut lost = vec![0; usize::from(lane.area.width)];
    for event in &termination.moments {
        if let TerminationEvent::RequestsLost { count, .. } = event.what
            && let Some(column) = lost.get_mut(usize::from(lane.column(event.at)))
        {
            *column += count;
        }
    }

    let most = lost.iter().copied().max().unwrap_or(0);
    let symbols = if most == 0 {
        "-".to_owned()
    } else {
        sparkline::bars(context.theme, &lost, most).concat()
    };
    let meaning = if most == 0 { Meaning::Muted } else { Meaning::Bad };
    text::put_at(buffer, lane.area, (0, 0), &symbols, context.style(meaning));
}

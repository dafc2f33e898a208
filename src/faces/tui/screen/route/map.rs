//! The map of a request: a box for each node on its path, and the connections between them.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::symbols::Meaning;
use podlab_session::{RequestTrace, Waypoint};

use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

/// The largest width of a box.
const BOX_MAX: u16 = 38;

/// A node on the map with the parts of the path on it.
struct Machine<'t> {
    name: &'t Arc<str>,
    waypoints: Vec<(usize, &'t Waypoint)>,
}

/// Draws the map at the top of an area; returns its height.
pub(super) fn draw(
    context: &ScreenContext<'_>,
    trace: &RequestTrace,
    area: Rect,
    buffer: &mut Buffer,
) -> u16 {
    let machines = machines(trace);
    let tallest = machines.iter().map(|machine| machine.waypoints.len()).max().unwrap_or(0) as u16;
    let wires = wires(trace, &machines);
    let height = tallest + 2 + wires.len() as u16 + 1;
    // On a small screen only the list of hops is shown.
    if machines.is_empty() || height + 6 > area.height {
        return 0;
    }

    let count = machines.len() as u16;
    let width = (area.width / count).min(BOX_MAX);
    let left = |index: usize| area.x + index as u16 * (area.width / count);
    for (index, machine) in machines.iter().enumerate() {
        let frame = Rect { x: left(index), y: area.y, width, height: tallest + 2 };
        let name = if machine.name.is_empty() {
            context.text("route-outside")
        } else {
            machine.name.to_string()
        };
        let inside = pane::frame(buffer, frame, context.theme, &name, pane::Focus::Elsewhere);
        for (row, (number, waypoint)) in (0..).zip(&machine.waypoints) {
            draw_waypoint(
                context,
                trace,
                *number,
                waypoint,
                Rect { y: inside.y + row, height: 1, ..inside },
                buffer,
            );
        }
    }

    let bottom = area.y + tallest + 2;
    for (row, wire) in (0..).zip(&wires) {
        // Each connection has its own column, so that they do not overlap.
        let column = |machine: usize| left(machine) + width / 2 + row * 3;
        draw_wire(
            context,
            (column(wire.from), column(wire.to)),
            (bottom, bottom + row),
            wire,
            buffer,
        );
    }

    height
}

fn machines(trace: &RequestTrace) -> Vec<Machine<'_>> {
    let mut machines: Vec<Machine<'_>> = Vec::new();
    for (number, waypoint) in trace.waypoints.iter().enumerate() {
        match machines.iter_mut().find(|machine| *machine.name == waypoint.machine) {
            Some(machine) => machine.waypoints.push((number, waypoint)),
            None => machines
                .push(Machine { name: &waypoint.machine, waypoints: vec![(number, waypoint)] }),
        }
    }
    machines
}

fn draw_waypoint(
    context: &ScreenContext<'_>,
    trace: &RequestTrace,
    number: usize,
    waypoint: &Waypoint,
    row: Rect,
    buffer: &mut Buffer,
) {
    let is_last = number > 0 && number + 1 == trace.waypoints.len() && !waypoint.is_name_server;
    let (symbol, meaning) = match (number, waypoint.is_name_server) {
        (0, _) => (context.theme.pick("●", "o"), Meaning::Accent),
        (_, true) => ("?", Meaning::Busy),
        _ if is_last && trace.arrives => (context.theme.symbol(Meaning::Good), Meaning::Good),
        _ => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
    };

    text::put_at(buffer, row, (0, 0), symbol, context.style(meaning));
    let available = usize::from(row.width).saturating_sub(2);
    let name = text::pod_name(
        waypoint.name.trim_start_matches("pod/"),
        available,
        context.theme.ellipsis(),
    );
    text::put_at(buffer, row, (2, 0), &name, context.style(Meaning::Text));
}

/// A connection between two boxes of the map, which are given by their indexes.
struct Wire {
    from: usize,
    to: usize,
    /// Whether it is the DNS query, and not the request itself.
    is_dns_query: bool,
    arrives: bool,
}

/// The connections from the sender to the DNS server and to the end of the path.
fn wires(trace: &RequestTrace, machines: &[Machine<'_>]) -> Vec<Wire> {
    let Some(from) = trace.waypoints.first().and_then(|first| box_of(first, machines)) else {
        return Vec::new();
    };
    let server = trace.waypoints.iter().find(|waypoint| waypoint.is_name_server);
    let last = trace.waypoints.iter().rfind(|waypoint| !waypoint.is_name_server);

    let mut wires = Vec::new();
    for end in server.into_iter().chain(last) {
        // Traffic within one machine gets no line.
        if let Some(to) = box_of(end, machines).filter(|to| *to != from) {
            let is_dns_query = end.is_name_server;
            wires.push(Wire { from, to, is_dns_query, arrives: is_dns_query || trace.arrives });
        }
    }
    wires
}

fn box_of(waypoint: &Waypoint, machines: &[Machine<'_>]) -> Option<usize> {
    machines.iter().position(|machine| *machine.name == waypoint.machine)
}

/// Draws a line from the lower edge of one box to that of another.
fn draw_wire(
    context: &ScreenContext<'_>,
    (from, to): (u16, u16),
    (top, row): (u16, u16),
    wire: &Wire,
    buffer: &mut Buffer,
) {
    let meaning = match (wire.is_dns_query, wire.arrives) {
        (true, _) => Meaning::Busy,
        (false, true) => Meaning::Good,
        (false, false) => Meaning::Bad,
    };
    let style = context.style(meaning);
    let theme = context.theme;

    let mut put = |x: u16, y: u16, symbol: &str| {
        if buffer.area.contains((x, y).into()) {
            buffer.set_string(x, y, symbol, style);
        }
    };

    for y in top..row {
        put(from, y, theme.pick("│", "|"));
        put(to, y, theme.pick("│", "|"));
    }

    let left = from.min(to);
    let right = from.max(to);
    for x in left..=right {
        put(x, row, if wire.is_dns_query { theme.pick("╌", ".") } else { theme.pick("─", "-") });
    }
    put(left, row, theme.pick("╰", "+"));
    put(right, row, theme.pick("╯", "+"));

    // The ends are drawn on the frames of the boxes.
    put(to, top.saturating_sub(1), theme.pick("▲", "^"));
    put(from, top.saturating_sub(1), theme.pick("┬", "+"));

    let text = context.text(if wire.is_dns_query { "route-question" } else { "route-request" });
    let available = usize::from(right - left).saturating_sub(4);
    if text::width(&text) <= available {
        put(left + 2, row, &format!(" {text} "));
    }
}

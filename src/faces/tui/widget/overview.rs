//! Draws an [`Overview`]: the nodes side by side, with the requests flowing down into them.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::Line;

use podlab_engine::Sort;

use super::{pane, text};
use crate::overview::{LoadView, NodeView, Overview, PodView, Requests};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;

/// The narrowest box: a frame around a symbol and a name like `web-x7k2p`.
const BOX_WIDTH_MIN: u16 = 13;
/// From this width on, a box has room for a status beside a name.
const WIDE_BOX: u16 = 30;
const COLUMNS_MAX: usize = 4;
/// The client, the wire, and the arrows into the boxes.
const LOAD_ROWS: u16 = 3;
/// The cells between two requests on the wire.
const REQUEST_GAP: u64 = 4;
/// With so many rows inside from the start, a box does not jump when a Pod arrives.
const INNER_ROWS_MIN: usize = 4;

/// `frame` counts up while requests are to move. Returns the number of rows that it has used.
pub(crate) fn draw(
    context: &ScreenContext<'_>,
    overview: &Overview,
    frame: u64,
    area: Rect,
    buffer: &mut Buffer,
) -> u16 {
    let mut rest = area;
    centred(buffer, take(&mut rest, 1), &control_plane(context, overview));

    if let Some(waiting) = &overview.waiting {
        let rows = waiting.pods.len().min(2) as u16;
        draw_node(context, waiting, take(&mut rest, rows + 2), buffer);
    }

    let columns = usize::from(area.width / BOX_WIDTH_MIN).min(COLUMNS_MAX);
    let columns = columns.min(overview.nodes.len()).max(1);
    if let Some(load) = overview.loads.first() {
        // Wires cannot reach a second row of boxes.
        let has_wires = overview.nodes.len() <= columns && rest.height >= LOAD_ROWS + 4;
        centred(buffer, take(&mut rest, 1), &client(context, load));
        if has_wires {
            draw_wires(context, &overview.nodes, frame, take(&mut rest, LOAD_ROWS - 1), buffer);
        }
    }

    draw_nodes(context, overview, columns, &mut rest, buffer);
    area.height - rest.height
}

/// Cuts the first rows off `rest`, as far as it has them.
fn take(rest: &mut Rect, rows: u16) -> Rect {
    let taken = Rect { height: rows.min(rest.height), ..*rest };
    *rest = Rect { y: taken.bottom(), height: rest.height - taken.height, ..*rest };
    taken
}

fn column(area: Rect, index: usize, count: usize) -> Rect {
    let edge = |index: usize| (index * usize::from(area.width) / count) as u16;
    Rect { x: area.x + edge(index), width: edge(index + 1) - edge(index), ..area }
}

fn centred(buffer: &mut Buffer, row: Rect, line: &Line<'_>) {
    let margin = row.width.saturating_sub(line.width() as u16) / 2;
    text::put(buffer, Rect { x: row.x + margin, width: row.width - margin, ..row }, 0, line);
}

fn control_plane(context: &ScreenContext<'_>, overview: &Overview) -> Line<'static> {
    let pieces = overview.control_plane.iter().map(|node| match node.meaning {
        Meaning::Good => {
            (format!(" {} {} ", context.theme.pick("◆", "*"), node.name), Meaning::Muted)
        }
        other => (format!(" {} {} ", context.theme.symbol(other), node.name), other),
    });
    context.spans(pieces.collect())
}

fn client(context: &ScreenContext<'_>, load: &LoadView) -> Line<'static> {
    let state = match &load.loss {
        Some(loss) => (format!("{} {loss}", context.theme.symbol(Meaning::Bad)), Meaning::Bad),
        None => (format!("{}/s", load.rate), Meaning::Good),
    };
    context.spans(vec![(format!("{} ", load.name), Meaning::Text), state])
}

/// A wire from the middle to each node that gets requests, and an arrow down into its box.
fn draw_wires(
    context: &ScreenContext<'_>,
    nodes: &[NodeView],
    frame: u64,
    area: Rect,
    buffer: &mut Buffer,
) {
    let theme = context.theme;
    let middle = area.width / 2;
    let wire = context.style(Meaning::Frame);

    let mut ends = Vec::new();
    for (index, node) in nodes.iter().enumerate().filter(|(_, it)| it.requests() != Requests::None)
    {
        let cell = column(area, index, nodes.len());
        let x = cell.x - area.x + cell.width / 2;
        // A wire that would end beside the middle goes straight down.
        let x = if x.abs_diff(middle) <= 1 { middle } else { x };
        ends.push(x);

        let (arrow, meaning) = match node.requests() {
            Requests::Lost => (theme.symbol(Meaning::Bad), Meaning::Bad),
            _ => (theme.pick("▼", "v"), Meaning::Good),
        };
        text::put_at(buffer, area, (x, 1), arrow, context.style(meaning));
    }

    let (Some(first), Some(last)) = (ends.first(), ends.last()) else { return };
    let span = *first.min(&middle)..=*last.max(&middle);
    for x in span.clone() {
        let joint = Joint {
            up: x == middle,
            down: ends.contains(&x),
            left: x > *span.start(),
            right: x < *span.end(),
        };
        let has_request = u64::from(x.abs_diff(middle)) % REQUEST_GAP == frame % REQUEST_GAP;

        if has_request && !joint.up && !joint.down {
            text::put_at(buffer, area, (x, 0), theme.pick("•", "o"), context.style(Meaning::Good));
        } else {
            let ascii = if joint.up || joint.down { "+" } else { "-" };
            text::put_at(buffer, area, (x, 0), theme.pick(joint.symbol(), ascii), wire);
        }
    }
}

/// The directions in which a wire leaves a cell.
#[derive(Clone, Copy)]
struct Joint {
    up: bool,
    down: bool,
    left: bool,
    right: bool,
}

impl Joint {
    fn symbol(self) -> &'static str {
        match (self.up, self.down, self.left, self.right) {
            (true, true, true, true) => "┼",
            (true, true, true, false) => "┤",
            (true, true, false, true) => "├",
            (true, false, true, true) => "┴",
            (true, false, true, false) => "╯",
            (true, false, false, true) => "╰",
            (false, true, true, true) => "┬",
            (false, true, true, false) => "╮",
            (false, true, false, true) => "╭",
            (false, false, ..) => "─",
            (.., false, false) => "│",
        }
    }
}

fn draw_nodes(
    context: &ScreenContext<'_>,
    overview: &Overview,
    columns: usize,
    rest: &mut Rect,
    buffer: &mut Buffer,
) {
    let rows = overview.nodes.len().div_ceil(columns).max(1);
    let share = usize::from(rest.height) / rows;
    let width = rest.width / columns as u16;

    let mut drawn = 0;
    for nodes in overview.nodes.chunks(columns) {
        let lines = nodes.iter().map(|node| lines(context, node, width, usize::MAX).len());
        let wanted = lines.fold(INNER_ROWS_MIN, usize::max) + 2;
        let height = wanted.min(share).max(3) as u16;
        if height > rest.height {
            break;
        }

        let row = take(rest, height);
        for (index, node) in nodes.iter().enumerate() {
            draw_node(context, node, column(row, index, columns), buffer);
        }
        drawn += nodes.len();
    }

    let more = overview.more_nodes + overview.nodes.len() - drawn;
    if more > 0 {
        let words = context.locale.with("overview-more-nodes", &[("count", more.into())]);
        centred(buffer, take(rest, 1), &context.line(words, Meaning::Muted));
    }
}

fn draw_node(context: &ScreenContext<'_>, node: &NodeView, area: Rect, buffer: &mut Buffer) {
    if area.height < 3 {
        return;
    }

    let is_well = node.meaning == Meaning::Good;
    let caption = context.line(&node.name, if is_well { Meaning::Text } else { node.meaning });
    let border = context.style(if is_well { Meaning::Frame } else { node.meaning });
    let inside = pane::framed(buffer, area, context.theme, &caption, border);

    text::put_lines(buffer, inside, &lines(context, node, area.width, inside.height.into()));
    if !is_well && !node.status.is_empty() {
        let edge = Rect { y: area.bottom() - 1, height: 1, ..inside };
        centred(buffer, edge, &context.line(&node.status, node.meaning));
    }
}

/// The Pods of a box of this width, in at most `rows` lines.
fn lines(
    context: &ScreenContext<'_>,
    node: &NodeView,
    width: u16,
    rows: usize,
) -> Vec<Line<'static>> {
    let mut pods: Vec<&PodView> = node.pods.iter().collect();
    let needed: usize = pods.iter().map(|pod| pod_lines(context, pod, width).len()).sum();
    if needed + usize::from(node.more_pods > 0) > rows {
        pods.stable_sort_by_key(|pod| pod.is_quiet());
    }

    let mut lines = Vec::new();
    for (index, pod) in pods.iter().enumerate() {
        let own = pod_lines(context, pod, width);
        let more = pods.len() - index + node.more_pods;
        // The last row is kept for the number of those that are left out.
        if !lines.is_empty() && lines.len() + own.len() + usize::from(more > 1) > rows {
            lines.truncate(rows.max(2) - 1);
            lines.push(context.line(format!("  +{more}"), Meaning::Muted));
            return lines;
        }
        lines.extend(own);
    }

    if node.more_pods > 0 {
        lines.push(context.line(format!("  +{}", node.more_pods), Meaning::Muted));
    }
    lines
}

/// The name, and beside or below it what is to be said about the Pod.
fn pod_lines(context: &ScreenContext<'_>, pod: &PodView, width: u16) -> Vec<Line<'static>> {
    let ellipsis = context.theme.ellipsis();
    let room = usize::from(width).saturating_sub(4);

    let mut name_style = context.style(Meaning::Text);
    if let Some(change) = &pod.change {
        name_style = context.style(change.kind.meaning()).add_modifier(Modifier::REVERSED);
    }
    let mut first = text::spans(vec![
        (format!("{} ", context.theme.symbol(pod.meaning)), context.style(pod.meaning)),
        (text::pod_name(&pod.short_name, room, ellipsis), name_style),
    ]);

    let (words, meaning) = match &pod.change {
        // The API still calls a Pod ready when its node is gone.
        None if let (Meaning::Good, Some(failure)) = (pod.meaning, pod.failure) => {
            (failure, Meaning::Bad)
        }
        Some(change) if pod.meaning == Meaning::Good || pod.meaning == Meaning::Busy => {
            (change.word.as_str(), change.kind.meaning())
        }
        _ if pod.meaning == Meaning::Good => return vec![first],
        _ => (pod.status.as_str(), pod.meaning),
    };

    if width >= WIDE_BOX {
        first.spans.extend(context.line(format!(" {words}"), meaning).spans);
        return vec![first];
    }
    let indent = " ".repeat((room + 2).saturating_sub(text::width(words)).min(2));
    vec![first, context.line(indent + &text::cut(words, room + 2, ellipsis), meaning)]
}

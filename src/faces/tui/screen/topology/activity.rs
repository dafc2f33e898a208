//! Draws what is happening now over the topology: the Pods that have just changed, the requests
//! that each Pod answers, and where requests are lost.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::text::Line;

use podlab_model::{Meta, Pod};

use crate::action::View;
use crate::hit::{HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::state::flows::Flows;
use crate::state::preferences::Motion;
use crate::theme::Meaning;
use crate::widget::text;
use crate::wording::activity;

/// The cells over which a request travels, and the time that it takes for each.
const LANE_CELLS: u64 = 3;
const CELL_MILLIS: u64 = 200;

/// What stands behind a Pod: the longest text that fits, or else a sign beside its symbol.
struct Note {
    texts: Vec<String>,
    sign: &'static str,
    meaning: Meaning,
}

/// `used` is the number of columns of `cell` that the Pod's own text takes.
pub(super) fn draw_on_pod(
    context: &ScreenContext<'_>,
    pod: &Pod,
    flows: &Flows,
    (cell, used): (Rect, usize),
    buffer: &mut Buffer,
) {
    if let Some(mark) = context.active.and_then(|active| active.pod_changes.of(pod)) {
        let style = context.style(mark.change.meaning()).add_modifier(Modifier::REVERSED);
        buffer.set_style(Rect { width: cell.width.min(used as u16), ..cell }, style);
    }

    let Some(note) = note(context, pod, flows) else { return };
    let style = context.style(note.meaning);
    let room = usize::from(cell.width).saturating_sub(used + 1);
    match note.texts.iter().find(|words| text::width(words) <= room) {
        Some(words) => {
            let column = cell.width - text::width(words) as u16;
            text::put_at(buffer, cell, (column, 0), words, style);
        }
        None => text::put_at(buffer, cell, (1, 0), note.sign, style),
    }
}

fn note(context: &ScreenContext<'_>, pod: &Pod, flows: &Flows) -> Option<Note> {
    let theme = context.theme;
    let flow = flows.to(pod);

    if let lost @ 1.. = flow.lost_per_second() {
        let sign = theme.symbol(Meaning::Bad);
        let short = format!("{sign} {lost}/s");
        let long = format!("{short} {}", context.text("load-lost"));
        return Some(Note { texts: vec![long, short], sign, meaning: Meaning::Bad });
    }

    if let Some(mark) = context.active?.pod_changes.of(pod) {
        let sign = mark.change.sign(theme);
        let texts = vec![activity::change_word(context, mark)];
        return Some(Note { texts, sign, meaning: mark.change.meaning() });
    }

    let answered = Some(flow.answered_per_second()).filter(|count| *count > 0)?;
    let lane = lane(context, Direction::Left);
    let texts = vec![format!("{lane} {answered:>2}/s"), lane];
    Some(Note { texts, sign: theme.pick("‹", "<"), meaning: Meaning::Good })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Left,
    Right,
}

/// An arrow that moves over a few cells with simulated time.
fn lane(context: &ScreenContext<'_>, direction: Direction) -> String {
    let theme = context.theme;
    let step = match context.preferences().motion {
        Motion::Full => context.now().as_micros() / 1_000 / CELL_MILLIS % LANE_CELLS,
        Motion::Reduced => LANE_CELLS - 1,
    };
    let (place, arrow) = match direction {
        Direction::Left => (LANE_CELLS - 1 - step, theme.pick("‹", "<")),
        Direction::Right => (step, theme.pick("›", ">")),
    };
    (0..LANE_CELLS).map(|cell| if cell == place { arrow } else { theme.pick("·", ".") }).collect()
}

/// Draws the client that loses most requests, or else the first, into one row.
pub(super) fn draw_load(
    context: &ScreenContext<'_>,
    flows: &Flows,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(cluster) = context.cluster() else { return };
    let clients = flows.by_load.iter().enumerate().rev();
    let worst =
        clients.max_by_key(|(_, flow)| (flow.lost_per_second(), flow.answered_per_second() > 0));
    let Some((index, flow)) = worst else { return };

    let spec = &cluster.loads()[index].spec;
    let mut pieces = vec![(format!("  {} ", spec.name), Meaning::Muted)];
    match activity::loss(context, flows, index) {
        Some(loss) => {
            pieces.push((format!("{} {loss}", context.theme.symbol(Meaning::Bad)), Meaning::Bad));
        }
        None if flow.answered_per_second() == 0 => return,
        None => {
            pieces.push((lane(context, Direction::Right), Meaning::Good));
            pieces.push((format!(" {}  {}/s", spec.host, spec.rate), Meaning::Muted));
        }
    }

    let line = context.spans(pieces);
    text::put(buffer, row, 0, &line);
    hits.add_text(row, Position::ORIGIN, line.width(), Target::View(View::Load));
}

/// Names the Pods that have just left a node, in the lower edge of its box.
pub(super) fn draw_gone(context: &ScreenContext<'_>, node: &str, edge: Rect, buffer: &mut Buffer) {
    let Some(active) = context.active else { return };
    let gone: Vec<_> = active.pod_changes.gone_from(node).collect();
    let word = context.text("change-gone");

    let room = usize::from(edge.width).saturating_sub(text::width(&word) + 7);
    let who = match gone[..] {
        [] => return,
        [pod] => text::pod_name(pod.metadata.name(), room, context.theme.ellipsis()),
        _ => gone.len().to_string(),
    };
    let style = context.style(Meaning::Warning).add_modifier(Modifier::REVERSED);
    let edge = Rect { width: edge.width.saturating_sub(1), ..edge };
    text::put_at(buffer, edge, (1, 0), &format!(" - {who} {word} "), style);
}

/// The counts of the changes, for a caption.
pub(super) fn summary(context: &ScreenContext<'_>) -> Line<'static> {
    let pieces = activity::change_summary(context).into_iter().map(|(words, meaning)| {
        (format!(" {words} "), context.style(meaning).add_modifier(Modifier::REVERSED))
    });
    text::spans(pieces.collect())
}

//! The latest events, below the nodes of home's cluster if there is space.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::events::seen_at;
use podlab_app::symbols::Meaning;
use podlab_app::wording::status;
use podlab_model::Meta;
use podlab_model::core::Event;

use crate::screen_context::ScreenContext;
use crate::widget::text;

/// The largest and smallest number of rows; with less space no events are shown.
const ROWS_MAX: u16 = 12;
const ROWS_MIN: u16 = 3;
/// The caption, and the empty row above it.
const ABOVE: u16 = 2;

/// Draws the latest events at the foot of `area`, of which the topology takes the first `taken`
/// rows.
pub fn draw(context: &ScreenContext<'_>, taken: u16, area: Rect, buffer: &mut Buffer) {
    let rows = area.height.saturating_sub(taken.saturating_add(ABOVE)).min(ROWS_MAX);
    if rows < ROWS_MIN {
        return;
    }

    let caption = Rect { y: area.bottom() - rows - 1, height: 1, ..area };
    let rule = context.theme.pick("─", "-");
    let title = format!("{rule}{rule} {} ", context.text("topology-latest"));
    let rest = rule.repeat(usize::from(area.width).saturating_sub(text::width(&title)));
    text::put_at(buffer, caption, (0, 0), &format!("{title}{rest}"), context.style(Meaning::Muted));

    let events = recent_events(context, usize::from(rows));
    if events.is_empty() {
        text::put_at(
            buffer,
            area,
            (1, area.height - rows),
            &context.text("topology-quiet"),
            context.style(Meaning::Muted),
        );
    }
    for (row, event) in (caption.y + 1..).zip(&events) {
        draw_event(context, event, Rect { y: row, ..caption }, buffer);
    }
}

/// The last events since the learner arrived, without `kube-system`, the newest at the end.
fn recent_events(context: &ScreenContext<'_>, count: usize) -> Vec<Arc<Event>> {
    let Some(session) = context.session() else { return Vec::new() };
    let events = session
        .cluster()
        .latest_events()
        .filter(|event| event.metadata.namespace() != "kube-system");
    let mut events: Vec<_> = events.take(count).collect();
    events.retain(|event| seen_at(context, event) >= session.cluster_arrived_at());
    events.reverse();
    events
}

/// `0:31.204 ✔ Started web  Container started`.
fn draw_event(context: &ScreenContext<'_>, event: &Event, row: Rect, buffer: &mut Buffer) {
    let meaning = status::event_meaning(event);
    let reason = event.reason.as_deref().unwrap_or_default();
    let name = event.involved_object.name.as_deref().unwrap_or_default();
    let pieces = [
        (context.clock(seen_at(context, event)), Meaning::Muted),
        (format!(" {} {reason}", context.theme.symbol(meaning)), meaning),
        (format!(" {name}"), Meaning::Text),
        (
            format!("  {}", event.message.as_deref().unwrap_or_default().replace('\n', " ")),
            Meaning::Muted,
        ),
    ];

    let ellipsis = context.theme.ellipsis();
    let mut column = 0;
    for (words, meaning) in pieces {
        let words = text::cut(&words, usize::from(row.width).saturating_sub(column), ellipsis);
        text::put_at(buffer, row, (column as u16, 0), &words, context.style(meaning));
        column += text::width(&words);
    }
}

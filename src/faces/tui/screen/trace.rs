//! The trace: every request and action with its cause. Enter selects the cause of the selected
//! line.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_engine::{Cause, CauseId, Trace};
use podlab_explain::{Actor, CauseDetail};
use podlab_model::ObjectKey;

use super::filter::Filter;
use super::ui_command::UiCommand;
use super::{Screen, ScreenName, object_actions};
use crate::action::Action;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

/// The largest number of lines; older ones are left out.
const FOUND_MAX: usize = 2_000;
/// The height of the causal chain below the list.
const CHAIN_ROWS: u16 = 6;

/// The trace. It follows the newest line until the cursor is moved.
#[derive(Default)]
pub struct TraceScreen {
    /// `None` follows the newest entry.
    selected: Option<CauseId>,
    filter: String,
    heartbeats: Heartbeats,
}

/// Whether heartbeats are shown. In an idle cluster they are most of the writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Heartbeats {
    #[default]
    Hidden,
    Shown,
}

impl TraceScreen {
    /// The lines that pass the filter, the newest last.
    fn lines<'a>(&self, context: &ScreenContext<'a>) -> Vec<(CauseId, &'a Cause)> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let trace = cluster.trace();
        let wanted = self.filter.to_lowercase();

        let shown = trace.iter().rev().filter(|(id, cause)| !self.hides(trace, *id, cause));
        let found = shown.filter(|(_, cause)| mentions(cause, &wanted));
        let mut lines: Vec<_> = found.take(FOUND_MAX).collect();
        lines.reverse();
        lines
    }

    /// Whether a cause is left out, whatever the filter.
    fn hides(&self, trace: &Trace, id: CauseId, cause: &Cause) -> bool {
        // Notes of the lesson are not part of the cluster.
        let is_note = Actor::named(&cause.actor) == Actor::Learner;
        let is_heartbeat = trace.detail(id).is_some_and(CauseDetail::is_heartbeat);
        is_note || is_heartbeat && self.heartbeats == Heartbeats::Hidden
    }

    fn cursor(&self, lines: &[(CauseId, &Cause)]) -> usize {
        let last = lines.len().saturating_sub(1);
        let Some(selected) = self.selected else { return last };
        // The filter may hide the selected line; then the cursor is on the next one.
        lines.partition_point(|(id, _)| *id < selected).min(last)
    }
}

/// Whether a column of the cause contains `wanted`, which is in lower case.
fn mentions(cause: &Cause, wanted: &str) -> bool {
    let columns = [&*cause.actor, cause.verb, &*cause.object, &*cause.text];
    wanted.is_empty() || columns.iter().any(|column| column.to_lowercase().contains(wanted))
}

fn row(context: &ScreenContext<'_>, id: CauseId, cause: &Cause) -> Vec<Cell> {
    // Without an object, its column shows the text, because a small screen has no space for the
    // last column.
    let (object, how) =
        if cause.object.is_empty() { (&cause.text, "") } else { (&cause.object, &*cause.text) };
    vec![
        (context.clock(cause.at), context.style(Meaning::Muted)),
        (format!("#{}", id.number()), context.style(Meaning::Muted)),
        (cause.actor.to_string(), context.style(actor_meaning(&cause.actor))),
        (cause.verb.to_owned(), context.style(Meaning::Key)),
        (object.replace('\n', " "), context.style(Meaning::Text)),
        (how.replace('\n', " "), context.style(Meaning::Muted)),
    ]
}

/// Actions of people and faults have other colours than those of components.
fn actor_meaning(actor: &str) -> Meaning {
    match Actor::named(actor) {
        Actor::Fault => Meaning::Bad,
        Actor::Kubectl | Actor::Learner => Meaning::Key,
        Actor::Kubelet { .. } | Actor::Other(_) => Meaning::Accent,
    }
}

impl Screen for TraceScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Trace
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-trace")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let lines = self.lines(context);
        let cursor = self.cursor(&lines);
        if let Some(moved) =
            scroll::moved(cursor, action, lines.len(), usize::from(context.body.height) / 2)
        {
            // On the last line the cursor follows the trace again.
            let is_last = moved + 1 >= lines.len();
            self.selected = if is_last { None } else { Some(lines[moved].0) };
            return vec![UiCommand::Handled];
        }

        let Some((_, cause)) = lines.get(cursor) else { return Vec::new() };
        match action {
            Action::Enter => {
                if !cause.parent.is_some() {
                    return vec![UiCommand::ShowMessage(context.text("trace-root"))];
                }
                // The filter is cleared, because it may hide the cause.
                self.filter.clear();
                self.heartbeats = Heartbeats::Shown;
                self.selected = Some(cause.parent);
                vec![UiCommand::Handled]
            }
            Action::Wide => {
                let is_hidden = self.heartbeats == Heartbeats::Hidden;
                self.heartbeats = if is_hidden { Heartbeats::Shown } else { Heartbeats::Hidden };
                vec![UiCommand::Handled]
            }
            Action::Filter => vec![UiCommand::Open(Box::new(Filter::new(&self.filter)))],
            _ => ObjectKey::from_path(&cause.object)
                .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context)),
        }
    }

    fn receive_text(&mut self, word: &str) {
        word.clone_into(&mut self.filter);
        self.selected = None;
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let lines = self.lines(context);
        let cursor = self.cursor(&lines);
        let below_height = CHAIN_ROWS.min(area.height / 3);
        let list = Rect { height: area.height - below_height, ..area };

        let caption =
            if self.filter.is_empty() { String::new() } else { format!("  /{}", self.filter) };
        let total = context.cluster().map_or(0, |cluster| cluster.trace().len());
        let caption = format!("{}[{total}]{caption}", context.text("view-trace"));
        let inside = pane::frame(buffer, list, context.theme, &caption, pane::Focus::Here);

        let height = usize::from(inside.height).saturating_sub(1);
        let first = scroll::first(cursor, lines.len(), height);
        let rows: Vec<Vec<Cell>> = lines
            .iter()
            .skip(first)
            .take(height)
            .map(|(id, cause)| row(context, *id, cause))
            .collect();
        let captions =
            ["events-time", "trace-number", "trace-who", "trace-did", "events-object", "trace-how"];
        let captions = captions.map(|id| context.text(id));
        let selected = (!lines.is_empty()).then_some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 4 };
        grid.paint(context.theme, (inside, first), buffer, hits);
        scroll::bar(buffer, inside, context.theme, first, lines.len());

        let below = Rect { y: list.bottom(), height: below_height, ..area };
        if let (Some((id, _)), Some(cluster)) = (lines.get(cursor), context.cluster()) {
            draw_chain(context, cluster.trace().chain(*id), below, buffer);
        }
    }
}

/// Draws the selected line and its causes, each indented further.
fn draw_chain<'c>(
    context: &ScreenContext<'_>,
    chain: impl Iterator<Item = (CauseId, &'c Cause)>,
    area: Rect,
    buffer: &mut Buffer,
) {
    let mut rows = 0;
    for (row, (id, cause)) in (0..area.height).zip(chain) {
        let joint = match row {
            0 => String::new(),
            _ => {
                format!("{}{} ", " ".repeat(usize::from(row) * 2 - 2), context.theme.pick("└", "`"))
            }
        };
        let because =
            if row == 1 { format!("{} ", context.text("trace-because")) } else { String::new() };
        let line = Line::from(vec![
            Span::raw(format!(" {joint}")),
            Span::styled(because, context.style(Meaning::Accent)),
            Span::styled(format!("#{} ", id.number()), context.style(Meaning::Muted)),
            Span::styled(format!("{} ", cause.actor), context.style(actor_meaning(&cause.actor))),
            Span::styled(
                format!("{} {}", cause.verb, cause.object).trim_end().to_owned(),
                context.style(Meaning::Text),
            ),
            Span::styled(format!(" {}", cause.text), context.style(Meaning::Muted)),
        ]);
        text::put(buffer, area, row, &line);
        rows = row + 1;
    }

    if rows == 1 {
        text::put_at(
            buffer,
            area,
            (1, 1),
            &context.text("trace-root"),
            context.style(Meaning::Muted),
        );
    }
}

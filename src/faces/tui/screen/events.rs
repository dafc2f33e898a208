//! Events, as `kubectl get events` shows them, in the order in which they were written.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, BoardBlock, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_app::wording::status;
use podlab_engine::{SimTime, Sort};
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, ObjectKey, Resource, time};

use super::filter::Filter;
use super::ui_command::{TimeCommand, UiCommand};
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

const CAPTIONS: [&str; 6] = [
    "events-time",
    "events-reason",
    "events-object",
    "events-count",
    "events-from",
    "events-message",
];
/// The index of the column with the source of an event.
const SOURCE: usize = 4;
/// Narrower screens leave that column out.
const WITH_SOURCE_MIN: u16 = 100;

/// The list of events. It follows the newest one until the cursor is moved.
#[derive(Default)]
pub struct Events {
    /// `None` follows the newest entry.
    cursor: Option<usize>,
    filter: String,
}

impl Events {
    fn events<'a>(&self, context: &ScreenContext<'a>) -> Vec<&'a Event> {
        let wanted = self.filter.to_lowercase();
        let mut events: Vec<&Event> = context
            .objects(Kind::Event)
            .iter()
            .filter_map(Event::of)
            .map(|event| &**event)
            .filter(|event| matches_filter(event, &wanted))
            .collect();
        // Timestamps have whole seconds only, so the revision gives the order.
        events.stable_sort_by_key(|event| event.metadata.revision());
        events
    }

    fn row(context: &ScreenContext<'_>, event: &Event) -> Vec<Field> {
        let meaning = status::event_meaning(event);
        let about = involved_object(event).map(|key| key.to_string()).unwrap_or_default();
        let count = match event.count {
            Some(count @ 2..) => format!("x{count}"),
            _ => String::new(),
        };
        let reason = event.reason.as_deref().unwrap_or_default();
        let message = event.message.as_deref().unwrap_or_default();

        // The two APIs of events name the source in different fields.
        let source = event
            .source
            .as_ref()
            .and_then(|source| source.component.clone())
            .filter(|source| !source.is_empty());
        let source = source.or_else(|| event.reporting_component.clone()).unwrap_or_default();

        vec![
            Field::muted(context.clock(seen_at(context, event))),
            Field::marked(reason, meaning),
            Field::plain(about),
            Field::new(count, Meaning::Busy),
            Field::muted(source),
            Field::plain(message.replace('\n', " ")),
        ]
    }
}

/// `wanted` is in lower case.
fn matches_filter(event: &Event, wanted: &str) -> bool {
    let fields = [&event.reason, &event.message, &event.involved_object.name, &event.type_];
    wanted.is_empty()
        || fields.into_iter().flatten().any(|text| text.to_lowercase().contains(wanted))
}

/// When an event was last written: from the trace, with milliseconds, else from its own timestamp.
pub(crate) fn seen_at(context: &ScreenContext<'_>, event: &Event) -> SimTime {
    let key = ObjectKey::new(Kind::Event, event.metadata.namespace(), event.metadata.name());
    let cluster = context.cluster();
    let cause = cluster.and_then(|cluster| cluster.trace().get(cluster.last_cause(&key)?));
    cause.map_or_else(|| last_seen(event), |cause| cause.at)
}

fn last_seen(event: &Event) -> SimTime {
    // `eventTime` is when it was first seen, so it counts only without the other two.
    let series =
        event.series.as_ref().and_then(|series| series.last_observed_time.as_ref()).map(|at| at.0);
    let at = series
        .or(event.last_timestamp.as_ref().map(|at| at.0))
        .or(event.event_time.as_ref().map(|at| at.0));
    at.map_or_else(|| event.metadata.created_at(), time::sim_time)
}

fn involved_object(event: &Event) -> Option<ObjectKey> {
    let about = &event.involved_object;
    let kind = Kind::from_word(&about.kind.as_deref()?.to_lowercase())?;
    let namespace = if kind.is_namespaced() {
        about.namespace.clone().unwrap_or_default()
    } else {
        String::new()
    };
    Some(ObjectKey::new(kind, namespace, about.name.clone().unwrap_or_default()))
}

impl Screen for Events {
    fn name(&self) -> ScreenName {
        ScreenName::Events
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-events")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let events = self.events(context);
        let last = events.len().saturating_sub(1);
        let here = self.cursor.unwrap_or(last).min(last);
        if let Some(cursor) =
            scroll::moved(here, action, events.len(), usize::from(context.body.height) / 2)
        {
            // On the last row the cursor follows new events again.
            self.cursor = (cursor < last).then_some(cursor);
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Filter => vec![UiCommand::Open(Box::new(Filter::new(&self.filter)))],
            // The first `r` views the instant of the event, the second rewinds to it.
            Action::Rewind
                if context.session().is_some_and(|session| !session.is_in_the_past()) =>
            {
                events.get(here).map_or_else(Vec::new, |event| {
                    vec![UiCommand::Time(TimeCommand::LookAt(seen_at(context, event)))]
                })
            }
            _ => {
                let key = events.get(here).and_then(|event| involved_object(event));
                key.map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
            }
        }
    }

    fn receive_text(&mut self, word: &str) {
        word.clone_into(&mut self.filter);
        self.cursor = None;
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let events = self.events(context);
        let last = events.len().saturating_sub(1);
        let cursor = self.cursor.unwrap_or(last).min(last);

        // The table cuts messages short, so the selected one is shown in full below it.
        let message = events.get(cursor).map_or_else(Vec::new, |event| {
            let object = involved_object(event).map(|key| format!("{key}: ")).unwrap_or_default();
            let message = object + event.message.as_deref().unwrap_or_default();
            text::wrap(&message, usize::from(area.width).saturating_sub(2))
        });
        let message_rows = message.len().max(4).min(usize::from(area.height / 2)) as u16;
        let list = Rect { height: area.height - message_rows, ..area };
        let caption =
            if self.filter.is_empty() { String::new() } else { format!("  /{}", self.filter) };
        let caption = format!("{}[{}]{caption}", context.text("view-events"), events.len());
        let inside = pane::section(buffer, list, context.theme, &caption, pane::Focus::Here);

        let height = usize::from(inside.height).saturating_sub(1);
        let first = scroll::first(cursor, events.len(), height);
        let cell = |field: &Field| (context.words_of(field), context.style(field.meaning));
        let mut rows: Vec<Vec<Cell>> = events
            .iter()
            .skip(first)
            .take(height)
            .map(|event| Self::row(context, event).iter().map(cell).collect())
            .collect();

        let mut captions: Vec<String> = CAPTIONS.iter().map(|id| context.text(id)).collect();
        if inside.width < WITH_SOURCE_MIN {
            captions.remove(SOURCE);
            for row in &mut rows {
                row.remove(SOURCE);
            }
        }

        let selected = (!events.is_empty()).then_some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 1 };
        grid.paint(context.theme, (inside, first), buffer, hits);
        scroll::bar(buffer, inside, context.theme, first, events.len());

        let below = Rect { y: list.bottom(), height: message_rows, ..area };
        for (row, line) in (0..message_rows).zip(message) {
            text::put_at(buffer, below, (1, row), &line, context.style(Meaning::Text));
        }
        if events.is_empty() {
            let id = if self.filter.is_empty() { "events-none" } else { "filter-no-match" };
            pane::placeholder(buffer, inside, context.theme, &context.text(id));
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let events = self.events(context);
        let mut board = Board::default();
        board.facts((!self.filter.is_empty()).then(|| Field::muted(format!("/{}", self.filter))));
        let Some(last) = events.len().checked_sub(1) else {
            let id = if self.filter.is_empty() { "events-none" } else { "filter-no-match" };
            board.facts([Field::muted(context.text(id))]);
            return board.into();
        };

        let cursor = self.cursor.unwrap_or(last).min(last);
        let first = scroll::first(cursor, events.len(), ROWS_MAX);
        let rows = events.iter().skip(first).take(ROWS_MAX).map(|event| {
            let mut row = Self::row(context, event);
            row.remove(SOURCE);
            row
        });
        let mut heads = Vec::from(CAPTIONS.map(|id| context.text(id)));
        heads.remove(SOURCE);

        board.blocks.push(BoardBlock::Table {
            heads,
            rows: rows.collect(),
            cursor: Some(cursor),
            first,
        });
        board.into()
    }
}

//! Events, as `kubectl get events` shows them, in the order in which they were written.

use podlab_engine::{SimTime, Sort};
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, ObjectKey, Resource, time};

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;
use crate::wording::status;

pub const CAPTIONS: [&str; 6] = [
    "events-time",
    "events-reason",
    "events-object",
    "events-count",
    "events-from",
    "events-message",
];
/// The index of the column with the source of an event.
pub const SOURCE: usize = 4;

/// The list of events. It follows the newest one until the cursor is moved.
#[derive(Default)]
pub struct Events {
    /// `None` follows the newest entry.
    pub cursor: Option<usize>,
    pub filter: String,
}

impl Events {
    pub fn events<'a>(&self, context: &Context<'a>) -> Vec<&'a Event> {
        let wanted = self.filter.to_lowercase();
        let mut events: Vec<&Event> = context
            .objects(Kind::Event)
            .iter()
            .filter_map(Event::of)
            .map(|event| &**event)
            .filter(|event| matches_filter(event, &wanted))
            .collect();
        events.stable_sort_by_key(|event| event.metadata.revision());
        events
    }

    pub fn row(context: &Context<'_>, event: &Event) -> Vec<Field> {
        let meaning = status::event_meaning(event);
        let about = involved_object(event).map(|key| key.to_string()).unwrap_or_default();
        let count = match event.count {
            Some(count @ 2..) => format!("x{count}"),
            _ => String::new(),
        };
        let reason = event.reason.as_deref().unwrap_or_default();
        let message = event.message.as_deref().unwrap_or_default();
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
pub fn seen_at(context: &Context<'_>, event: &Event) -> SimTime {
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

pub fn involved_object(event: &Event) -> Option<ObjectKey> {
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

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-events")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let events = self.events(context);
        let last = events.len().saturating_sub(1);
        let here = self.cursor.unwrap_or(last).min(last);
        if let Some(cursor) = scroll::moved(here, command, events.len(), context.rows / 2) {
            self.cursor = (cursor < last).then_some(cursor);
            return vec![Command::Handled];
        }

        match command {
            Command::Filter => vec![Command::OpenFilter(self.filter.clone())],
            Command::Time(TimeCommand::Rewind)
                if context.session().is_some_and(|session| !session.is_in_the_past()) =>
            {
                events.get(here).map_or_else(Vec::new, |event| {
                    vec![Command::Time(TimeCommand::LookAt(seen_at(context, event)))]
                })
            }
            _ => {
                let key = events.get(here).and_then(|event| involved_object(event));
                key.map_or_else(Vec::new, |key| objects::commands(command, &key))
            }
        }
    }

    fn receive_text(&mut self, word: &str) {
        word.clone_into(&mut self.filter);
        self.cursor = None;
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let events = self.events(context);
        let mut board = Board::default();
        board.facts((!self.filter.is_empty()).then(|| Field::muted(format!("/{}", self.filter))));
        let Some(last) = events.len().checked_sub(1) else {
            let id = if self.filter.is_empty() { "events-none" } else { "filter-no-match" };
            board.facts([Field::muted(context.text(id))]);
            return board.into();
        };

        let mut heads = Vec::from(CAPTIONS.map(|id| context.text(id)));
        heads.remove(SOURCE);

        board.choices(heads, &events, self.cursor.unwrap_or(last), |event| {
            let mut row = Self::row(context, event);
            row.remove(SOURCE);
            row
        });
        board.into()
    }
}

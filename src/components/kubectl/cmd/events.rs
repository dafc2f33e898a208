//! `kubectl events`: lists Events in chronological order.
//!
//! Source: `kubectl/pkg/cmd/events/events.go`.

use std::sync::Arc;

use podlab_apiserver::WatchEventKind;
use podlab_engine::{SimTime, Sort};
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, Object};
use podlab_printers::describe::event_age;
use podlab_printers::manifest as printed;
use podlab_printers::tabwriter::TableWriter;

use crate::failure::Failure;
use crate::flags::{Ignored, List, Text, flags};
use crate::journal::Arrival;
use crate::output::{self, OutputFlag};
use crate::resources;
use crate::session::Session;

const EVENT_TYPES: [&str; 2] = ["Normal", "Warning"];

flags! {
    pub(crate) struct EventsFlags {
        all_namespaces: bool as 'A',
        r#for: Text,
        types: List,
        watch: bool as 'w',
        no_headers: bool,
        output: OutputFlag,
        _chunk_size: Ignored<Option<i64>>,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &EventsFlags) -> Result<(), Failure> {
    let format = flags.output.format()?;
    let types = flags.types.split();
    if types.iter().any(|given| !EVENT_TYPES.iter().any(|known| known.eq_ignore_ascii_case(given)))
    {
        return Err(Failure::client("valid --types are Normal or Warning"));
    }

    let all_namespaces = flags.all_namespaces;
    let namespace = if all_namespaces { "".into() } else { session.namespace() };
    let fields = match flags.r#for.get() {
        None => String::new(),
        Some(target) => {
            let Some((word, name)) = target.split_once('/') else {
                return Err(Failure::client("--for must be in resource/name form"));
            };
            format!(
                "involvedObject.kind={},involvedObject.name={name}",
                resources::builtin_kind(word)?.name()
            )
        }
    };

    let list = session.list(Kind::Event, &namespace, "", &fields)?;
    let events = list
        .items
        .iter()
        .filter_map(Object::get::<Event>)
        .filter(|event| has_type_among(event, &types));
    let mut events: Vec<Arc<Event>> = events.cloned().collect();

    let is_watch = flags.watch;
    if events.is_empty() && !is_watch {
        let place =
            if all_namespaces { String::new() } else { format!(" in {namespace} namespace") };
        session.err_line(&format!("No events found{place}."));
        return Ok(());
    }

    events.stable_sort_by_key(|event| last_seen(event));
    if !format.is_human() {
        let values =
            events.iter().map(|event| printed::value(&Object::Event(Arc::clone(event)))).collect();
        return output::print(session, &format, Kind::Event, &printed::list(values));
    }

    let now = session.now();
    let mut rows: Vec<Vec<String>> = Vec::new();
    if !flags.no_headers {
        let namespace = all_namespaces.then_some("NAMESPACE");
        let headers =
            namespace.into_iter().chain(["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]);
        rows.push(headers.map(str::to_owned).collect());
    }
    rows.extend(events.iter().map(|event| row(event, all_namespaces, now)));
    let mut table = TableWriter::new();
    let text = table.rows(&rows);
    session.out(&text);

    if !is_watch {
        return Ok(());
    }

    // The watch starts at the list's revision, so that no event is missed or shown twice.
    let handle = session.watch(Kind::Event, &namespace, ["", &fields], Some(list.revision))?;
    let mut table = session.restore_checkpoint().unwrap_or(table);
    loop {
        let (_, arrival) = session.next(&[handle])?;
        match &*arrival {
            Arrival::Events(watch_events) => {
                let live = watch_events.iter().filter(|one| {
                    matches!(one.kind, WatchEventKind::Added | WatchEventKind::Modified)
                });
                let events = live
                    .filter_map(|one| one.object.get::<Event>())
                    .filter(|event| has_type_among(event, &types));
                let now = session.now();
                let rows: Vec<Vec<String>> =
                    events.map(|event| row(event, all_namespaces, now)).collect();
                let text = table.rows(&rows);
                session.out(&text);
            }
            Arrival::Closed(Some(status)) => return Err(Failure::from_status(status)),
            _ => return Ok(()),
        }
        session.save_checkpoint(&table);
    }
}

/// Without `--types`, every type is shown.
fn has_type_among(event: &Event, types: &[&str]) -> bool {
    let own = event.type_.as_deref().unwrap_or_default();
    types.is_empty() || types.iter().any(|wanted| own.eq_ignore_ascii_case(wanted))
}

fn text(field: &Option<String>) -> String {
    field.clone().unwrap_or_default()
}

fn row(event: &Event, all_namespaces: bool, now: SimTime) -> Vec<String> {
    let involved = &event.involved_object;
    let mut row = vec![
        event_age(event, now),
        text(&event.type_),
        text(&event.reason),
        format!("{}/{}", text(&involved.kind), text(&involved.name)),
        text(&event.message).trim().to_owned(),
    ];
    if all_namespaces {
        row.insert(0, event.metadata.namespace().to_owned());
    }
    row
}

/// The two Event APIs keep the time in different fields.
fn last_seen(event: &Event) -> Option<jiff::Timestamp> {
    let series =
        event.series.as_ref().and_then(|series| series.last_observed_time.as_ref()).map(|at| at.0);
    let last = event.last_timestamp.as_ref().map(|at| at.0);
    series.or(last).or_else(|| event.event_time.as_ref().map(|at| at.0))
}

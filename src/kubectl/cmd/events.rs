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
    let types: Vec<String> = flags.types.split().into_iter().map(str::to_owned).collect();
    if types.iter().any(|given| !EVENT_TYPES.iter().any(|known| known.eq_ignore_ascii_case(given)))
    {
        return Err(Failure::client("valid --types are Normal or Warning"));
    }

    let all_namespaces = flags.all_namespaces;
    let namespace = if all_namespaces { "".into() } else { session.namespace() };
    let fields = match flags.r#for.get() {
        None => String::new(),
        Some(target) => {
            let invalid = || Failure::client("--for must be in resource/name form");
            let (word, name) = target.split_once('/').ok_or_else(invalid)?;
            format!(
                "involvedObject.kind={},involvedObject.name={name}",
                resources::builtin_kind(word)?.name()
            )
        }
    };

    let is_wanted = |event: &Event| {
        types.is_empty()
            || types.iter().any(|given| {
                event.type_.as_deref().is_some_and(|it| it.eq_ignore_ascii_case(given))
            })
    };

    let list = session.list(Kind::Event, &namespace, "", &fields)?;
    let events =
        list.items.iter().filter_map(Object::get::<Event>).filter(|event| is_wanted(event));
    let mut events: Vec<Arc<Event>> = events.cloned().collect();

    let is_watch = flags.watch;
    if events.is_empty() && !is_watch {
        session.err_line(&match all_namespaces {
            true => "No events found.".to_owned(),
            false => format!("No events found in {namespace} namespace."),
        });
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
                    .filter(|event| is_wanted(event));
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

fn row(event: &Event, all_namespaces: bool, now: SimTime) -> Vec<String> {
    let text = |text: &Option<String>| text.clone().unwrap_or_default();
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

fn last_seen(event: &Event) -> Option<jiff::Timestamp> {
    let series =
        event.series.as_ref().and_then(|series| series.last_observed_time.as_ref()).map(|at| at.0);
    let last = event.last_timestamp.as_ref().map(|at| at.0);
    series.or(last).or_else(|| event.event_time.as_ref().map(|at| at.0))
}

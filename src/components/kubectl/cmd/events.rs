//! `kubectl events`: lists Events in chronological order.
//!
//! Source: `kubectl/pkg/cmd/events/events.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::WatchEventKind;
use podlab_engine::{SimTime, Sort};
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, Object};
use podlab_printers::describe::event_age;
use podlab_printers::tabwriter::{TableWriter, escape_terminal};

use super::change;
use crate::failure::Failure;
use crate::flags::{Ignored, List, Text, flags};
use crate::journal::Arrival;
use crate::output::{self, Format, OutputFlag};
use crate::resources;
use crate::session::Session;

const HEADERS: [&str; 5] = ["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"];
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
    change::keep_managed_fields_for(session, &format);
    let types = flags.types.split();
    if types.iter().any(|given| !EVENT_TYPES.iter().any(|known| known.eq_ignore_ascii_case(given)))
    {
        return Err(Failure::client("valid --types are Normal or Warning"));
    }

    let all_namespaces = flags.all_namespaces;
    let namespace = if all_namespaces { "".into() } else { session.namespace() };
    let fields = match flags.r#for.non_empty() {
        None => String::new(),
        Some(target) => selector_for(session, target)?,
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

    // A watch prints what exists in the server's order.
    if !is_watch {
        events.stable_sort_by_key(|event| last_seen(event));
    }
    if !format.is_human() && !is_watch {
        let items: Vec<Value> = events.iter().map(|event| value(session, event)).collect();
        let list = json!({"apiVersion": "v1", "kind": "EventList", "metadata": {}, "items": items});
        // kubectl drops the errors of its printers, and that of names refuses a list of this type.
        if !matches!(format, Format::Name) {
            let _ = output::print(session, &format, Kind::Event, &list);
        }
        return Ok(());
    }

    let mut printer = Printer { table: TableWriter::new(), has_printed: false };
    printer.print(session, flags, &format, &events)?;
    if !is_watch {
        return Ok(());
    }

    // The watch starts at the list's revision, so that no event is missed or shown twice.
    let handle = session.watch(Kind::Event, &namespace, ["", &fields], Some(list.revision))?;
    let mut printer = session.restore_checkpoint().unwrap_or(printer);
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
                let events: Vec<Arc<Event>> = events.cloned().collect();
                printer.print(session, flags, &format, &events)?;
            }
            _ => return Ok(()),
        }
        session.save_checkpoint(&printer);
    }
}

/// The field selector for `--for TYPE/NAME`. Without a name, it selects all Events.
fn selector_for(session: &mut Session<'_>, target: &str) -> Result<String, Failure> {
    let Some((word, name)) = target.split_once('/') else {
        return Err(Failure::client("--for must be in resource/name form"));
    };
    if name.contains('/') {
        return Err(Failure::client(
            "arguments in resource/name form may not have more than one slash",
        ));
    }

    let kind = resources::mapped_kind(session, &word.to_lowercase())?;
    if name.is_empty() {
        return Ok(String::new());
    }
    Ok(format!(
        "involvedObject.kind={},involvedObject.apiVersion={},involvedObject.name={}",
        kind.name(),
        kind.api_version(),
        name.replace('\\', r"\\").replace(',', r"\,").replace('=', r"\=")
    ))
}

/// Prints Events as they come.
#[derive(Clone)]
struct Printer {
    table: TableWriter,
    has_printed: bool,
}

impl Printer {
    fn print(
        &mut self,
        session: &mut Session<'_>,
        flags: &EventsFlags,
        format: &Format,
        events: &[Arc<Event>],
    ) -> Result<(), Failure> {
        let mut rows: Vec<Vec<String>> = Vec::new();
        // Unlike a table of `get`, this one shows all lines of a message.
        let mut endings = Vec::new();
        for event in events {
            let is_first = !std::mem::replace(&mut self.has_printed, true);
            if !format.is_human() {
                if matches!(format, Format::Yaml) && !is_first {
                    session.out("---\n");
                }
                let value = value(session, event);
                output::print(session, format, Kind::Event, &value)?;
                continue;
            }

            if is_first && !flags.no_headers {
                let namespace = flags.all_namespaces.then_some("NAMESPACE");
                let headers = namespace.into_iter().chain(HEADERS);
                rows.push(headers.map(str::to_owned).collect());
                endings.push(String::new());
            }
            rows.push(row(event, flags.all_namespaces, session.now()));
            endings.push(escape_terminal(text(&event.message).trim()));
        }

        let table = self.table.rows(&rows);
        let lines = table.lines().zip(endings).map(|(line, ending)| format!("{line}{ending}\n"));
        session.out(&lines.collect::<Vec<_>>().concat());
        Ok(())
    }
}

fn value(session: &Session<'_>, event: &Arc<Event>) -> Value {
    session.printable(&Object::Event(Arc::clone(event)))
}

/// Without `--types`, every type is shown.
fn has_type_among(event: &Event, types: &[&str]) -> bool {
    let own = event.type_.as_deref().unwrap_or_default();
    types.is_empty() || types.iter().any(|wanted| own.eq_ignore_ascii_case(wanted))
}

fn text(field: &Option<String>) -> String {
    field.clone().unwrap_or_default()
}

/// The cell of the message is left empty.
fn row(event: &Event, all_namespaces: bool, now: SimTime) -> Vec<String> {
    let involved = &event.involved_object;
    let mut row = vec![
        event_age(event, now),
        text(&event.type_),
        text(&event.reason),
        format!("{}/{}", text(&involved.kind), text(&involved.name)),
        String::new(),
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

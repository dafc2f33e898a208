//! `kubectl get --watch`: prints the existing objects, then every change.
//!
//! Source: `watch` in `kubectl/pkg/cmd/get/get.go`.

use serde_json::json;

use podlab_apiserver::WatchEventKind;
use podlab_model::{Kind, Meta, Object, json_text};
use podlab_printers::manifest;
use podlab_printers::tabwriter::TableWriter;

use super::get::{GetFlags, TableOptions, print_tables};
use super::sorting;
use crate::failure::Failure;
use crate::journal::Arrival;
use crate::output::{self, Format};
use crate::resources::Selection;
use crate::session::Session;

pub(super) fn run(
    session: &mut Session<'_>,
    flags: &GetFlags,
    format: &Format,
    selection: Selection,
) -> Result<(), Failure> {
    if flags.sort_by.non_empty().is_some() {
        session.err_line(if flags.watch {
            "warning: --watch requested, --sort-by will be ignored for watch events received"
        } else {
            "warning: --watch-only requested, --sort-by will be ignored"
        });
    }

    let kinds: Vec<Kind> = match &selection {
        Selection::Kinds(kinds) => kinds.clone(),
        Selection::Named(keys, _) => keys.iter().map(|key| key.kind).collect(),
        Selection::Files(manifests, _) => manifests.iter().map(|one| one.kind).collect(),
    };
    let is_from_files = matches!(selection, Selection::Files(..));
    if !is_from_files && kinds.iter().any(|kind| *kind != kinds[0]) {
        return Err(Failure::client("you may only specify a single resource type"));
    }

    let found = flags.query().fetch(session, selection)?;
    Failure::aggregate(found.failures.clone())?;
    let mut objects: Vec<&Object> = found.items.iter().map(|item| &item.object).collect();
    let Some(kind) = found.kinds.first().copied().or(objects.first().map(|one| one.kind())) else {
        return Ok(());
    };

    // Only a list is sorted, and only as a table; other formats get the objects one by one.
    if let Some(path) = flags.sort_by.non_empty()
        && format.is_human()
        && !found.kinds.is_empty()
        && !flags.watch_only
    {
        sorting::by_path(&mut objects, path, |object| manifest::with_managed_fields(object))
            .map_err(|failure| failure.with_context("unable to output the provided object"))?;
    }

    let mut printer = Printer::new(flags, format, kind);
    if kinds.len() > 1 && format.is_human() && !flags.watch_only {
        print_tables(session, flags, format, &found)?;
    } else if !flags.watch_only {
        printer.print(session, flags, format, "ADDED", &objects)?;
    }

    // kubectl finds out only now that it cannot watch several objects.
    if kinds.len() > 1 && is_from_files {
        return Err(Failure::client(format!(
            "watch is only supported on individual resources and resource collections - {} \
             resources were found",
            kinds.len()
        )));
    } else if kinds.len() > 1 {
        return Err(Failure::client(
            "you may only watch a single resource or type of resource at a time",
        ));
    }

    // The watch starts at the revision that was read, so that no change is missed or shown twice.
    let handle = match objects.first().filter(|_| found.kinds.is_empty()) {
        Some(object) => session.watch_object(&object.key(), Some(object.revision()))?,
        None => {
            let namespace = flags.query().list_namespace(session, kind);
            let selectors = [flags.selector.or_empty(), flags.field_selector.or_empty()];
            session.watch(kind, &namespace, selectors, Some(found.revision))?
        }
    };

    // A watch may run for hours. The checkpoint lets a replay skip the events that are printed
    // already.
    let mut printer = session.restore_checkpoint().unwrap_or(printer);
    loop {
        let (_, arrival) = session.next(&[handle])?;
        match &*arrival {
            Arrival::Events(events) => {
                for event in events {
                    let event_type = match event.kind {
                        WatchEventKind::Added => "ADDED",
                        WatchEventKind::Modified => "MODIFIED",
                        WatchEventKind::Deleted => "DELETED",
                        WatchEventKind::Bookmark => continue,
                    };
                    printer.print(session, flags, format, event_type, &[&event.object])?;
                }
            }
            Arrival::Closed(Some(status)) => return Err(Failure::from_status(status)),
            _ => return Ok(()),
        }
        session.save_checkpoint(&printer);
    }
}

/// Keeps the state of the output between events.
#[derive(Clone, Debug)]
struct Printer {
    options: TableOptions,
    table: TableWriter,
    /// With `--no-headers`, the header counts as printed.
    has_header: bool,
    /// Whether the next YAML document needs a separator.
    has_document: bool,
}

impl Printer {
    fn new(flags: &GetFlags, format: &Format, kind: Kind) -> Self {
        let mut options = TableOptions::new(flags, format, kind);
        // Unlike a list, a watch has the column even for a kind without namespaces.
        options.with_namespace = flags.query().all_namespaces;
        Self {
            options,
            table: TableWriter::new(),
            has_header: flags.no_headers,
            has_document: false,
        }
    }

    /// The rows of one call are aligned with each other.
    fn print(
        &mut self,
        session: &mut Session<'_>,
        flags: &GetFlags,
        format: &Format,
        event: &str,
        objects: &[&Object],
    ) -> Result<(), Failure> {
        let with_events = flags.output_watch_events;
        let mut rows: Vec<Vec<String>> = Vec::new();
        for object in objects {
            let needs_header = !std::mem::replace(&mut self.has_header, true);
            if format.is_human() {
                let after = |first: &str, cells: Vec<String>| -> Vec<String> {
                    with_events.then(|| first.to_owned()).into_iter().chain(cells).collect()
                };
                rows.extend(
                    needs_header.then(|| after("EVENT", self.options.headers(object.kind()))),
                );
                // The column is as wide as `MODIFIED` from the start.
                rows.push(after(&format!("{event:<8}"), self.options.row(object, session.now())));
                continue;
            }

            let mut value = flags.printable(format, object);
            if with_events && !matches!(format, Format::Name | Format::Json) {
                value = json!({"type": event, "object": value});
            }
            match format {
                Format::CustomColumns(columns) => {
                    if needs_header {
                        rows.push(columns.headers().map(str::to_owned).collect());
                    }
                    rows.push(columns.cells(&value).map_err(Failure::from_error)?);
                }
                Format::Json if with_events => {
                    let object = json_text::compact(&value);
                    session.line(&format!(r#"{{"type":"{event}","object":{object}}}"#));
                }
                _ => {
                    if matches!(format, Format::Yaml) && self.has_document {
                        session.line("---");
                    }
                    self.has_document = true;
                    output::print(session, format, object.kind(), &value)?;
                }
            }
        }

        session.out(&self.table.rows(&rows));
        Ok(())
    }
}

//! `kubectl get`, including `--watch`.
//!
//! Source: `kubectl/pkg/cmd/get/get.go`.

use serde_json::Value;

use crate::failure::Failure;
use crate::flags::Flags;
use crate::journal::Arrival;
use crate::output::{self, Format};
use crate::resources::{self, FetchResult, FetchedObject, Selection};
use crate::session::Session;
use podlab_apiserver::{Payload, Scale, Subresource, Verb, WatchEventKind};
use podlab_engine::SimTime;
use podlab_model::selector::format_labels;
use podlab_model::{Kind, Meta, Object};
use podlab_printers::tabwriter::TableWriter;
use podlab_printers::{cells, columns, manifest};

use super::sorting;

pub const FLAGS: &[&str] = &[
    "A!all-namespaces",
    "o:output",
    "l:selector",
    ":field-selector",
    "w!watch",
    "!watch-only",
    "!output-watch-events",
    "!show-labels",
    "!show-kind",
    "L+label-columns",
    ":sort-by",
    "!no-headers",
    "!ignore-not-found",
    "!show-managed-fields",
    "!allow-missing-template-keys",
    "!server-print",
    "#chunk-size",
    ":template",
    ":subresource",
    ":raw",
    "f+filename",
    "k:kustomize",
    "R!recursive",
];

#[derive(Clone, Debug)]
struct TableOptions {
    is_wide: bool,
    with_namespace: bool,
    with_kind: bool,
    show_labels: bool,
    label_columns: Vec<String>,
}

impl TableOptions {
    fn from_flags(flags: &Flags, format: &Format) -> Self {
        Self {
            is_wide: matches!(format, Format::Wide),
            with_namespace: flags.is_true("all-namespaces"),
            with_kind: flags.is_true("show-kind"),
            show_labels: flags.is_true("show-labels"),
            label_columns: flags.list("label-columns").into_iter().map(str::to_owned).collect(),
        }
    }

    fn headers(&self, kind: Kind) -> Vec<String> {
        let mut headers = Vec::new();
        if self.with_namespace && kind.is_namespaced() {
            headers.push("NAMESPACE".to_owned());
        }
        let shown = columns(kind).iter().filter(|column| self.is_wide || !column.wide);
        headers.extend(shown.map(|column| column.name.to_uppercase()));
        let last = |key: &String| key.rsplit('/').next().unwrap_or_default().to_uppercase();
        headers.extend(self.label_columns.iter().map(last));
        headers.extend(self.show_labels.then(|| "LABELS".to_owned()));
        headers
    }

    fn row(&self, object: &Object, now: SimTime) -> Vec<String> {
        let kind = object.kind();
        let mut row = Vec::new();
        if self.with_namespace && kind.is_namespaced() {
            row.push(object.namespace().to_owned());
        }

        let name_at = row.len();
        let shown = cells(object, now)
            .into_iter()
            .zip(columns(kind))
            .filter(|(_, column)| self.is_wide || !column.wide);
        row.extend(shown.map(|(cell, _)| cell));
        if self.with_kind && columns(kind).first().is_some_and(|column| column.name == "Name") {
            row[name_at] = format!("{}/{}", kind.qualified_singular(), row[name_at]);
        }

        let labels = object.label_map();
        row.extend(
            self.label_columns.iter().map(|key| labels.get(key).cloned().unwrap_or_default()),
        );
        row.extend(self.show_labels.then(|| format_labels(labels)));
        row
    }
}

pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let format = Format::from_flags(flags)?;
    if let Some(uri) = flags.text("raw") {
        return super::get_raw::run(session, flags, uri);
    }

    let is_scale = flags.text("subresource") == Some("scale");
    if !is_scale {
        // The other subresources return the whole object.
        super::change::subresource(flags)?;
    }
    if let Some(other) =
        flags.text("output").filter(|_| flags.is_true("show-labels") && !format.is_human())
    {
        return Err(Failure::client(format!(
            "--show-labels option cannot be used with {other} printer"
        )));
    }

    if flags.is_true("show-managed-fields") {
        session.show_managed_fields();
    }

    let is_watch = flags.is_true("watch") || flags.is_true("watch-only");
    if flags.is_true("output-watch-events") && !is_watch {
        let message = "--output-watch-events option can only be used with --watch or --watch-only";
        return Err(Failure::client(message));
    }
    if flags.args.is_empty() && !crate::manifests::has_file_flags(flags) {
        session.err(
            "You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported \
             resources.\n\n",
        );
        let usage = "Required resource not specified.\nUse \"kubectl explain <resource>\" for a detailed description of that \
                     resource (e.g. kubectl explain pods).";
        return Err(Failure::usage("get", usage));
    }

    let selection = resources::select(session, flags, &flags.args, true)?;
    if is_watch && is_scale {
        return Err(Failure::not_modelled("watching --subresource=scale"));
    }
    if is_watch {
        return watch(session, flags, &format, selection);
    }

    let found = resources::fetch(session, flags, selection)?;
    if is_scale {
        print_scales(session, flags, &format, found)
    } else if format.is_human() {
        print_tables(session, flags, &format, found)
    } else {
        print_objects(session, flags, &format, found)
    }
}

fn print_scales(
    session: &mut Session<'_>,
    flags: &Flags,
    format: &Format,
    found: FetchResult,
) -> Result<(), Failure> {
    let mut rows = Vec::new();
    for key in found.items.iter().map(|item| item.object.key()) {
        let request = session
            .request(Verb::Get, key.kind, &key.namespace)
            .named(key.name)
            .part(Subresource::Scale);
        let Payload::Scale(scale) = session.call(request)?.payload else {
            unreachable!("the subresource is a Scale")
        };
        if format.is_human() {
            rows.push(scale.cells(session.now()));
        } else {
            output::print(session, format, key.kind, &scale.to_value())?;
        }
    }

    if !rows.is_empty() && !flags.is_true("no-headers") {
        rows.insert(0, Scale::COLUMNS.map(str::to_uppercase).into());
    }
    session.out(&TableWriter::new().rows(&rows));
    Failure::aggregate(found.failures)
}

/// Tables, one for each kind, with a blank line between them.
fn print_tables(
    session: &mut Session<'_>,
    flags: &Flags,
    format: &Format,
    mut found: FetchResult,
) -> Result<(), Failure> {
    match sort(flags, &mut found.items) {
        // A table that cannot be sorted is an empty one.
        Err(Failure::Client(message)) if message.starts_with(sorting::NO_FIELD) => {
            found.items.clear()
        }
        other => other?,
    }

    let mut options = TableOptions::from_flags(flags, format);
    let first = found.items.first().map(|item| item.object.kind());
    options.with_kind |=
        found.kinds.len() > 1 || found.items.iter().any(|item| Some(item.object.kind()) != first);
    let is_namespaced = found.items.iter().all(|item| item.object.kind().is_namespaced())
        && found.kinds.iter().all(|kind| kind.is_namespaced())
        && !flags.is_true("all-namespaces");

    let now = session.now();
    for (index, group) in
        found.items.chunk_by(|one, other| one.object.kind() == other.object.kind()).enumerate()
    {
        let mut rows = Vec::new();
        if !flags.is_true("no-headers") {
            if index > 0 {
                session.out("\n");
            }
            rows.push(options.headers(group[0].object.kind()));
        }
        rows.extend(group.iter().map(|item| options.row(&item.object, now)));
        session.out(&TableWriter::new().rows(&rows));
    }

    if found.items.is_empty() && found.failures.is_empty() && !flags.is_true("ignore-not-found") {
        let namespace = session.namespace();
        session.err(&if is_namespaced {
            format!("No resources found in {namespace} namespace.\n")
        } else {
            "No resources found\n".to_owned()
        });
    }
    Failure::aggregate(found.failures)
}

/// Prints one object or a list in a machine-readable format.
fn print_objects(
    session: &mut Session<'_>,
    flags: &Flags,
    format: &Format,
    mut found: FetchResult,
) -> Result<(), Failure> {
    sort(flags, &mut found.items)?;
    if found.is_single && found.items.is_empty() {
        return Failure::aggregate(found.failures);
    }

    let mut values: Vec<Value> =
        found.items.iter().map(|item| value_of(flags, &item.object)).collect();
    let kind = found.items.first().map_or(Kind::Pod, |item| item.object.kind());
    match format {
        Format::CustomColumns(columns) if flags.is_true("no-headers") => {
            output::print_columns_without_headers(session, columns, &values)?
        }
        _ if found.is_single => output::print(session, format, kind, &values.remove(0))?,
        _ => output::print(session, format, kind, &manifest::list(values))?,
    }
    Failure::aggregate(found.failures)
}

fn value_of(flags: &Flags, object: &Object) -> Value {
    if flags.is_true("show-managed-fields") {
        manifest::with_managed_fields(object)
    } else {
        manifest::value(object)
    }
}

fn sort(flags: &Flags, items: &mut Vec<FetchedObject>) -> Result<(), Failure> {
    match flags.text("sort-by") {
        Some(path) if !path.is_empty() => {
            sorting::by_path(items, path, |item| manifest::value(&item.object))
        }
        _ => Ok(()),
    }
}

/// `-w`: prints the existing objects, then every change.
fn watch(
    session: &mut Session<'_>,
    flags: &Flags,
    format: &Format,
    selection: Selection,
) -> Result<(), Failure> {
    let is_single_kind = match &selection {
        Selection::Kinds(kinds) => kinds.len() == 1,
        Selection::Named(keys, is_single) => *is_single || keys.is_empty(),
        Selection::Files(manifests, failures) => manifests.len() == 1 && failures.is_empty(),
    };
    if !is_single_kind {
        return Err(Failure::client("you may only specify a single resource type"));
    }

    let found = resources::fetch(session, flags, selection)?;
    Failure::aggregate(found.failures.clone())?;
    let single = found.items.first().filter(|_| found.is_single).map(|item| item.object.clone());
    let kind = match (&single, found.kinds.first()) {
        (Some(object), _) => object.kind(),
        (None, Some(kind)) => *kind,
        (None, None) => return Ok(()),
    };

    let mut printer = WatchPrinter {
        options: TableOptions::from_flags(flags, format),
        table: TableWriter::new(),
        has_header: flags.is_true("no-headers"),
    };
    if !flags.is_true("watch-only") {
        for item in &found.items {
            printer.print(session, flags, format, "ADDED", &item.object)?;
        }
    }

    // The watch starts at the revision that was read, so that no change is missed or shown twice.
    let (namespace, fields, revision) = match &single {
        Some(object) => (
            object.namespace().into(),
            format!("metadata.name={}", object.name()),
            object.revision(),
        ),
        None => {
            let namespace = resources::list_namespace(session, flags, kind);
            (namespace, flags.text_or_empty("field-selector").to_owned(), found.revision)
        }
    };
    let labels = flags.text_or_empty("selector");
    let handle = session.watch(kind, &namespace, [labels, &fields], Some(revision))?;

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
                    printer.print(session, flags, format, event_type, &event.object)?;
                }
            }
            Arrival::Closed(Some(status)) => return Err(Failure::from_status(status)),
            _ => return Ok(()),
        }
        session.save_checkpoint(&printer);
    }
}

/// Keeps the table's state between watch events.
#[derive(Clone, Debug)]
struct WatchPrinter {
    options: TableOptions,
    table: TableWriter,
    has_header: bool,
}

impl WatchPrinter {
    fn print(
        &mut self,
        session: &mut Session<'_>,
        flags: &Flags,
        format: &Format,
        event: &str,
        object: &Object,
    ) -> Result<(), Failure> {
        let with_events = flags.is_true("output-watch-events");
        if !format.is_human() {
            let value = value_of(flags, object);
            if matches!(format, Format::Yaml) {
                session.out("---\n");
            }
            return match format {
                Format::CustomColumns(columns) if self.has_header => {
                    output::print_columns_without_headers(
                        session,
                        columns,
                        std::slice::from_ref(&value),
                    )
                }
                _ => {
                    self.has_header = true;
                    output::print(session, format, object.kind(), &value)
                }
            };
        }

        let mut rows = Vec::new();
        if !self.has_header {
            self.has_header = true;
            rows.push(self.options.headers(object.kind()));
        }
        rows.push(self.options.row(object, session.now()));

        if with_events {
            let is_header = rows.len() == 2;
            for (index, row) in rows.iter_mut().enumerate() {
                row.insert(
                    0,
                    if is_header && index == 0 { "EVENT".into() } else { event.to_owned() },
                );
            }
        }

        let text = self.table.rows(&rows);
        session.out(&text);
        Ok(())
    }
}

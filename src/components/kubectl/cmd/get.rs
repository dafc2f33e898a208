//! `kubectl get`; [`super::watch`] has `--watch`.
//!
//! Source: `kubectl/pkg/cmd/get/get.go`.

use serde_json::Value;

use podlab_apiserver::{Payload, Reason, Scale, Subresource, Verb};
use podlab_engine::SimTime;
use podlab_model::selector::{Labels, format_labels};
use podlab_model::{Kind, Meta, Object};
use podlab_printers::tabwriter::TableWriter;
use podlab_printers::{cells, columns, manifest};

use super::{change, raw, sorting, watch};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::manifests::{FileFlags, Manifest};
use crate::output::{self, Format};
use crate::resources::{FetchResult, Query, Selection};
use crate::session::Session;

flags! {
    pub(crate) struct GetFlags {
        pub(super) args: Args,
        all_namespaces: bool as 'A',
        pub(super) output: Text as 'o',
        pub(super) selector: Text as 'l',
        pub(super) field_selector: Text,
        pub(super) watch: bool as 'w',
        pub(super) watch_only: bool,
        pub(super) output_watch_events: bool,
        show_labels: bool,
        show_kind: bool,
        label_columns: List as 'L',
        pub(super) sort_by: Text,
        pub(super) no_headers: bool,
        ignore_not_found: bool,
        show_managed_fields: bool,
        allow_missing_template_keys: Option<bool>,
        _server_print: Ignored<bool>,
        _chunk_size: Ignored<Option<i64>>,
        template: Text,
        subresource: Text,
        raw: Text,
        files: FileFlags,
    }
}

impl GetFlags {
    pub(super) fn query(&self) -> Query<'_> {
        Query {
            all_namespaces: self.all_namespaces,
            selector: self.selector.get(),
            field_selector: self.field_selector.get(),
            ignore_not_found: self.ignore_not_found,
            ..Query::files(&self.files)
        }
    }

    /// Only the printers of YAML and JSON leave out `managedFields`.
    fn shows_managed_fields(&self, format: &Format) -> bool {
        match format {
            Format::Human | Format::Wide | Format::Name => false,
            Format::Yaml | Format::Json => self.show_managed_fields,
            _ => true,
        }
    }

    pub(super) fn printable(&self, format: &Format, object: &Object) -> Value {
        if self.shows_managed_fields(format) {
            manifest::with_managed_fields(object)
        } else {
            manifest::value(object)
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct TableOptions {
    is_wide: bool,
    pub(super) with_namespace: bool,
    with_kind: bool,
    show_labels: bool,
    label_columns: Vec<String>,
}

impl TableOptions {
    pub(super) fn new(flags: &GetFlags, format: &Format, kind: Kind) -> Self {
        Self {
            is_wide: matches!(format, Format::Wide),
            with_namespace: flags.all_namespaces && kind.is_namespaced(),
            with_kind: flags.show_kind,
            show_labels: flags.show_labels,
            label_columns: flags.label_columns.split().into_iter().map(str::to_owned).collect(),
        }
    }

    pub(super) fn headers(&self, kind: Kind) -> Vec<String> {
        let mut headers = Vec::from_iter(self.with_namespace.then(|| "NAMESPACE".to_owned()));
        let shown = columns(kind).iter().filter(|column| self.is_wide || !column.wide);
        headers.extend(shown.map(|column| column.name.to_uppercase()));
        headers.extend(self.label_headers());
        headers
    }

    pub(super) fn row(&self, object: &Object, now: SimTime) -> Vec<String> {
        let kind = object.kind();
        let mut row = Vec::from_iter(self.with_namespace.then(|| object.namespace().to_owned()));

        let name_at = row.len();
        let shown = cells(object, now)
            .into_iter()
            .zip(columns(kind))
            .filter(|(_, column)| self.is_wide || !column.wide);
        row.extend(shown.map(|(cell, _)| cell));
        // Not every table starts with a name: that of Events does not.
        if self.with_kind && columns(kind).first().is_some_and(|column| column.name == "Name") {
            row[name_at] = format!("{}/{}", kind.qualified_singular(), row[name_at]);
        }

        row.extend(self.label_cells(object.label_map()));
        row
    }

    fn label_headers(&self) -> Vec<String> {
        let keys = self.label_columns.iter().map(|key| label_header(key));
        keys.chain(self.show_labels.then(|| "LABELS".to_owned())).collect()
    }

    fn label_cells(&self, labels: &Labels) -> Vec<String> {
        let values = self.label_columns.iter().map(|key| labels.get(key).cloned());
        let all = self.show_labels.then(|| format_labels(labels));
        values.map(Option::unwrap_or_default).chain(all).collect()
    }
}

/// The header of a `-L` column leaves out the prefix of the key.
fn label_header(key: &str) -> String {
    key.rsplit_once('/').map_or(key, |(_, name)| name).to_uppercase()
}

pub(crate) fn run(session: &mut Session<'_>, flags: &GetFlags) -> Result<(), Failure> {
    let is_watch = flags.watch || flags.watch_only;
    if flags.output_watch_events && !is_watch {
        let message = "--output-watch-events option can only be used with --watch or --watch-only";
        return Err(Failure::client(message));
    }
    if let Some(uri) = flags.raw.non_empty() {
        return raw::get(session, flags, uri);
    }

    let allows_missing_keys = flags.allow_missing_template_keys.unwrap_or(true);
    let format = Format::parse(flags.output.get(), flags.template.get(), allows_missing_keys)?;
    if let Some(other) = flags.output.get().filter(|_| flags.show_labels && !format.is_human()) {
        return Err(Failure::client(format!(
            "--show-labels option cannot be used with {other} printer"
        )));
    }
    if flags.shows_managed_fields(&format) || flags.sort_by.or_empty().contains("managedFields") {
        session.show_managed_fields();
    }

    if flags.args.is_empty() && !flags.files.are_given() && !is_watch {
        session.err(
            "You must specify the type of resource to get. Use \"kubectl api-resources\" for a \
             complete list of supported resources.\n\n",
        );
        let usage = "Required resource not specified.\n\
            Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. \
            kubectl explain pods).";
        return Err(Failure::usage("get", usage));
    }

    let selection = flags.query().select(session, &flags.args, true)?;
    // A watch takes no notice of `--subresource`.
    if is_watch {
        return watch::run(session, flags, &format, selection);
    }
    if let Some(name) = flags.subresource.non_empty() {
        return get_subresource(session, flags, &format, &selection, name);
    }

    let found = flags.query().fetch(session, selection.clone())?;
    print_objects(session, flags, &format, &selection, found)
}

/// Asks only for the subresource, so that no right to read the objects is needed.
fn get_subresource(
    session: &mut Session<'_>,
    flags: &GetFlags,
    format: &Format,
    selection: &Selection,
    name: &str,
) -> Result<(), Failure> {
    let mut found = FetchResult::default();
    let keys: Vec<_> = match selection {
        Selection::Named(keys, is_single) => {
            found.is_single = *is_single;
            keys.clone()
        }
        Selection::Files(manifests, failures) => {
            found.is_single = flags.query().is_one_file(session);
            found.failures.clone_from(failures);
            manifests.iter().map(Manifest::key).collect()
        }
        Selection::Kinds(_) => {
            return Err(Failure::client(
                "subresource cannot be used when bulk resources are specified",
            ));
        }
    };
    let part = if name == "scale" { Subresource::Scale } else { change::subresource(Some(name))? };

    let payloads = session.each(&keys, &mut found.failures, |session, key| {
        if !key.kind.info().subresources.contains(&name) {
            return Err(raw::not_found());
        }
        Ok(session.call(session.request_for(Verb::Get, key).part(part))?.payload)
    })?;
    found.failures.retain(|failure| !(flags.ignore_not_found && failure.is(Reason::NotFound)));

    // The other subresources return the whole object.
    let mut scales = Vec::new();
    for payload in payloads {
        match payload {
            Payload::Scale(scale) => scales.push(scale),
            Payload::Object(object) => found.items.push(object.into()),
            _ => return Err(Failure::client("the server answered with no subresource")),
        }
    }

    let Some(kind) = scales.first().map(|scale| scale.key.kind) else {
        return print_objects(session, flags, format, selection, found);
    };
    if format.is_human() {
        if let Some(path) = flags.sort_by.non_empty() {
            sorting::tables_by_path(&mut scales, path, |scale| scale.revision)?;
        }
        let mut options = TableOptions::new(flags, format, kind);
        options.with_kind |= scales.iter().any(|scale| scale.key.kind != kind);

        let headers = [&Scale::COLUMNS.map(str::to_uppercase)[..], &options.label_headers()];
        let mut rows = Vec::from_iter((!flags.no_headers).then(|| headers.concat()));
        for scale in &scales {
            let mut row = scale.cells(session.now());
            if options.with_kind {
                row[0] = format!("{}/{}", scale.key.kind.qualified_singular(), row[0]);
            }
            rows.push([row, options.label_cells(&Labels::default())].concat());
        }
        session.out(&TableWriter::new().rows(&rows));
    } else {
        let mut values: Vec<Value> = scales.iter().map(|scale| scale.to_value()).collect();
        let is_list = !found.is_single || values.len() != 1;
        if let Some(path) = flags.sort_by.non_empty().filter(|_| is_list) {
            sorting::list_by_path(&mut values, path, Value::clone)?;
        }
        print_values(session, flags, format, kind, values, found.is_single)?;
    }
    Failure::aggregate(found.failures)
}

fn print_objects(
    session: &mut Session<'_>,
    flags: &GetFlags,
    format: &Format,
    selection: &Selection,
    found: FetchResult,
) -> Result<(), Failure> {
    if format.is_human() {
        print_tables(session, flags, format, &found)?;
        return Failure::aggregate(found.failures);
    }

    let mut objects: Vec<&Object> = found.items.iter().map(|item| &item.object).collect();
    let is_list = !found.is_single || objects.len() != 1;
    if let Some(path) = flags.sort_by.non_empty().filter(|_| is_list) {
        sorting::list_by_path(&mut objects, path, |object| manifest::with_managed_fields(object))?;
    }

    // One name or one file is printed either whole or not at all.
    let is_incomplete = found.is_single && !found.failures.is_empty();
    if is_incomplete || objects.is_empty() && flags.ignore_not_found {
        return Failure::aggregate(found.failures);
    }

    let kind = objects.first().map_or(Kind::Pod, |object| object.kind());
    let values = objects
        .iter()
        .map(|object| selection.in_own_version(&object.key(), flags.printable(format, object)))
        .collect();
    print_values(session, flags, format, kind, values, found.is_single)?;
    Failure::aggregate(found.failures)
}

/// Prints one object or a list in a machine-readable format.
fn print_values(
    session: &mut Session<'_>,
    flags: &GetFlags,
    format: &Format,
    kind: Kind,
    values: Vec<Value>,
    is_single: bool,
) -> Result<(), Failure> {
    // The printer that is made from a file is not told of `--no-headers`.
    let omits_headers =
        flags.no_headers && !flags.output.or_empty().starts_with("custom-columns-file");
    match (format, &values[..]) {
        (Format::CustomColumns(columns), _) if omits_headers => {
            output::print_columns_without_headers(session, columns, &values)
        }
        (_, [value]) if is_single => output::print(session, format, kind, value),
        _ => output::print(session, format, kind, &manifest::list(values)),
    }
}

/// Tables, one for each kind, with a blank line between them.
pub(super) fn print_tables(
    session: &mut Session<'_>,
    flags: &GetFlags,
    format: &Format,
    found: &FetchResult,
) -> Result<(), Failure> {
    // A list that is empty counts as a table, but one that was refused does not.
    let lists = found.kinds.len().saturating_sub(found.failures.len());
    let mut objects: Vec<&Object> = found.items.iter().map(|item| &item.object).collect();
    let path = flags.sort_by.non_empty().filter(|_| !flags.watch && !flags.watch_only);
    match path {
        Some(path) if found.kinds.is_empty() => {
            sorting::tables_by_path(&mut objects, path, |object| object.revision())?;
        }
        Some(path) => sorting::tables_by_path(&mut vec![found.revision; lists], path, |one| *one)?,
        None => {}
    }

    let mut tables: Vec<Vec<&Object>> =
        objects.chunk_by(|one, other| one.kind() == other.kind()).map(<[_]>::to_vec).collect();
    // With several kinds, a name alone would not say what an object is.
    let has_several_kinds = lists > 1 || tables.len() > 1;
    if let Some(path) = path.filter(|_| lists > 0) {
        for table in &mut tables {
            sorting::rows_by_path(table, path, |object| manifest::with_managed_fields(object))?;
        }
        tables.retain(|table| !table.is_empty());
    }

    let now = session.now();
    for (index, table) in tables.iter().enumerate() {
        let kind = table[0].kind();
        let mut options = TableOptions::new(flags, format, kind);
        options.with_kind |= has_several_kinds;

        let mut rows = Vec::new();
        if !flags.no_headers {
            if index > 0 {
                session.out("\n");
            }
            rows.push(options.headers(kind));
        }
        rows.extend(table.iter().map(|object| options.row(object, now)));
        session.out(&TableWriter::new().rows(&rows));
    }

    if tables.is_empty() && found.failures.is_empty() && !flags.ignore_not_found {
        // The message names the namespace only if everything was looked for in it.
        let namespace = session.namespace();
        if found.kinds.iter().all(|kind| kind.is_namespaced()) && !flags.all_namespaces {
            session.err_line(&format!("No resources found in {namespace} namespace."));
        } else {
            session.err_line("No resources found");
        }
    }
    Ok(())
}

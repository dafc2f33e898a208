//! `kubectl label` and `kubectl annotate`.
//!
//! Source: `kubectl/pkg/cmd/label/label.go`, `kubectl/pkg/cmd/annotate/annotate.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Map, Value, json};

use podlab_apiserver::PatchType;
use podlab_model::patch::apply_merge;
use podlab_model::{Kind, ObjectKey, names};

use super::change::{self, ChangeFlags};
use super::record::CHANGE_CAUSE;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::json::text_at;
use crate::manifests::FileFlags;
use crate::output::{self, DryRun};
use crate::resources::{Query, Selection};
use crate::session::Session;

flags! {
    /// The flags of `label` and `annotate`.
    pub(crate) struct LabelFlags {
        args: Args,
        files: FileFlags,
        all: bool,
        all_namespaces: bool as 'A',
        selector: Text as 'l',
        field_selector: Text,
        overwrite: bool,
        list: bool,
        local: bool,
        resource_version: Text,
        change: ChangeFlags,
    }
}

impl LabelFlags {
    fn query(&self) -> Query<'_> {
        Query {
            all: self.all,
            all_namespaces: self.all_namespaces,
            selector: self.selector.get(),
            field_selector: self.field_selector.get(),
            ..Query::files(&self.files)
        }
    }
}

struct Changes {
    set: BTreeMap<String, String>,
    removed: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MetadataMap {
    Labels,
    Annotations,
}

impl MetadataMap {
    fn field(self) -> &'static str {
        if self == Self::Labels { "labels" } else { "annotations" }
    }

    fn singular(self) -> &'static str {
        if self == Self::Labels { "label" } else { "annotation" }
    }
}

/// `kubectl label`.
pub(crate) fn label(session: &mut Session<'_>, flags: &LabelFlags) -> Result<(), Failure> {
    run(session, flags, MetadataMap::Labels)
}

/// `kubectl annotate`.
pub(crate) fn annotate(session: &mut Session<'_>, flags: &LabelFlags) -> Result<(), Failure> {
    run(session, flags, MetadataMap::Annotations)
}

/// An object whose labels or annotations are changed.
#[derive(Clone)]
struct Target {
    kind: Kind,
    value: Value,
    /// `None` with `--local`.
    key: Option<ObjectKey>,
}

fn run(session: &mut Session<'_>, flags: &LabelFlags, map: MetadataMap) -> Result<(), Failure> {
    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, map.singular())?;
    let changes = parse_pairs(pairs, map)?;
    // `label` makes its printer only after it has changed an object.
    let format = flags.change.output.format();
    if map == MetadataMap::Annotations {
        format.clone()?;
    }
    let dry_run = flags.change.patcher()?.dry_run;
    validate(flags, map, resources, dry_run)?;
    if changes.set.is_empty() && changes.removed.is_empty() && !flags.list {
        return Err(Failure::client(format!("at least one {} update is required", map.singular())));
    }

    if let Ok(format) = &format {
        change::keep_managed_fields_for(session, format);
    }

    // `--all` only allows a type without a name; next to a name, it means nothing.
    let query = Query { all: false, ..flags.query() };
    let selection =
        (!flags.local).then(|| query.select(session, resources, flags.all)).transpose()?;
    let mut failures = Vec::new();
    let (targets, is_single) = match &selection {
        Some(selection) => fetch_targets(session, query, selection, &mut failures)?,
        None => {
            let objects = flags.files.local_objects(session)?;
            let target = |(kind, value)| Target { kind, value, key: None };
            (objects.into_iter().map(target).collect(), query.is_one_file(session))
        }
    };
    if !is_single && flags.resource_version.non_empty().is_some() {
        return Err(Failure::client("--resource-version may only be used with a single resource"));
    }

    let indexed: Vec<(usize, &Target)> = targets.iter().enumerate().collect();
    session.each(&indexed, &mut failures, |session, &(index, target)| {
        let (mut value, operation) = update_object(session, flags, map, target, &changes)?;
        if let Some((selection, key)) = selection.as_ref().zip(target.key.as_ref()) {
            value = selection.in_own_version(key, value);
        }
        if flags.list {
            print_list(session, map, target.kind, &value, is_single);
            return Ok(());
        }
        let format = format.as_ref().map_err(Failure::clone)?;
        // `label` takes a new printer for each object, and so never separates them.
        if map == MetadataMap::Annotations {
            change::separate_documents(session, format, index);
        }
        output::print_changed(session, format, target.kind, &value, operation, dry_run)
    })?;
    Failure::aggregate(failures)
}

/// Also tells whether a single resource was meant.
fn fetch_targets(
    session: &mut Session<'_>,
    query: Query<'_>,
    selection: &Selection,
    failures: &mut Vec<Failure>,
) -> Result<(Arc<[Target]>, bool), Failure> {
    let found = query.fetch_once(session, selection)?;
    failures.extend(found.failures.iter().cloned());

    let targets = session.once(|session| {
        let objects = found.items.iter().map(|item| &item.object);
        Ok(Arc::<[Target]>::from_iter(objects.map(|object| Target {
            kind: object.kind(),
            value: session.printable(object),
            key: Some(object.key()),
        })))
    })?;
    Ok((targets, found.is_single))
}

fn validate(
    flags: &LabelFlags,
    map: MetadataMap,
    resources: &[String],
    dry_run: DryRun,
) -> Result<(), Failure> {
    let has_output = flags.change.output.get().is_some_and(|format| !format.is_empty());
    // The same check of `annotate` reads a field that is never set.
    if flags.list && has_output && map == MetadataMap::Labels {
        return Err(Failure::client("--list and --output may not be specified together"));
    }
    change::check_all_is_alone(flags.query())?;

    if !flags.local {
        let has_targets = !resources.is_empty() || flags.files.are_given();
        return if has_targets { Ok(()) } else { Err(change::no_resources_error()) };
    }

    change::check_local_dry_run(dry_run)?;
    let name = if map == MetadataMap::Labels { "pod" } else { "rsrc" };
    let example = format!("-f {name}.yaml or --filename={name}.json");
    if !resources.is_empty() {
        let message = format!("can only use local files by {example} when --local=true is set");
        return Err(Failure::client(message));
    }
    if !flags.files.are_given() {
        return Err(Failure::client(format!("one or more files must be specified as {example}")));
    }
    Ok(())
}

fn print_list(
    session: &mut Session<'_>,
    map: MetadataMap,
    kind: Kind,
    value: &Value,
    is_single: bool,
) {
    if !is_single {
        let name = text_at(value, "/metadata/name");
        let info = kind.info();
        session.line(&format!("Listing {} for {}.{}/{name}:", map.field(), info.name, info.group));
    }

    let indent = if is_single { "" } else { " " };
    for (key, text) in entries(value, map) {
        session.line(&format!("{indent}{key}={text}"));
    }
}

fn entries(object: &Value, map: MetadataMap) -> BTreeMap<String, String> {
    let all = object["metadata"][map.field()].as_object().into_iter().flatten();
    all.filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned()))).collect()
}

fn parse_pairs(pairs: &[String], map: MetadataMap) -> Result<Changes, Failure> {
    let mut set = BTreeMap::new();
    let mut removed = Vec::new();
    for pair in pairs {
        let is_set = |(key, _): &(&str, &str)| !key.is_empty() || map == MetadataMap::Labels;
        if let Some((key, value)) = pair.split_once('=').filter(is_set) {
            if map == MetadataMap::Labels {
                if value.contains('=') {
                    return Err(Failure::client(format!("invalid label spec: {pair}")));
                }
                let errors = names::label_value(value);
                if !errors.is_empty() {
                    let message = format!("invalid label value: {pair:?}: {}", errors.join(";"));
                    return Err(Failure::client(message));
                }
            }
            set.insert(key.to_owned(), value.to_owned());
        } else if let Some(key) = pair.strip_suffix('-') {
            removed.push(key.to_owned());
        }
    }

    let both: Vec<&str> =
        removed.iter().filter(|key| set.contains_key(*key)).map(String::as_str).collect();
    if !both.is_empty() {
        return Err(Failure::client(match map {
            MetadataMap::Labels => {
                "can not both modify and remove a label in the same command".to_owned()
            }
            MetadataMap::Annotations => format!(
                "can not both modify and remove the following annotation(s) in the same command: {}",
                both.join(", ")
            ),
        }));
    }
    Ok(Changes { set, removed })
}

/// Returns the new state of the object and the word to print.
fn update_object(
    session: &mut Session<'_>,
    flags: &LabelFlags,
    map: MetadataMap,
    target: &Target,
    Changes { set, removed }: &Changes,
) -> Result<(Value, &'static str), Failure> {
    let patcher = flags.change.patcher()?;
    let sent_to = target.key.as_ref().filter(|_| patcher.dry_run != DryRun::Client && !flags.list);

    let existing = entries(&target.value, map);
    if map == MetadataMap::Labels && sent_to.is_some() {
        for key in removed.iter().filter(|key| !existing.contains_key(*key)) {
            session.line(&format!("label {key:?} not found."));
        }
    }
    if !flags.overwrite {
        validate_no_overwrites(map, set, &existing)?;
    }

    let mut patch = Map::new();
    for (key, value) in set {
        if existing.get(key) != Some(value) {
            patch.insert(key.clone(), json!(value));
        }
    }
    let added = patch.len();

    // In a merge patch, `null` removes a key.
    for key in removed.iter().filter(|key| existing.contains_key(*key)) {
        patch.insert(key.clone(), Value::Null);
    }

    let operation = match (map, added > 0, patch.len() > added) {
        (MetadataMap::Annotations, ..) => "annotated",
        (_, true, true) => "modified",
        (_, true, false) => "labeled",
        (_, false, true) => "unlabeled",
        (_, false, false) => "not labeled",
    };

    // `annotate` sends its patch even if it is empty, and so needs the right to.
    let is_annotate = map == MetadataMap::Annotations;
    let is_sent = !patch.is_empty() || is_annotate;
    let mut patch = json!({"metadata": {map.field(): patch}});
    if sent_to.is_some()
        && !(is_annotate && set.keys().chain(removed).any(|key| key == CHANGE_CAUSE))
        && let Some(cause) = &session.change_cause
    {
        patch["metadata"]["annotations"][CHANGE_CAUSE] = json!(cause);
    }
    if let Some(revision) = flags.resource_version.non_empty() {
        // The server rejects the patch if the object has a different resourceVersion.
        patch["metadata"]["resourceVersion"] = json!(revision);
    }

    let mut value = apply_merge(&target.value, &patch);
    if let Some(key) = sent_to.filter(|_| is_sent) {
        let stored = patcher.send_patch(session, key, PatchType::Merge, patch)?;
        // `label` prints its own copy, and not what the server has made of it.
        if is_annotate {
            value = stored;
        }
    }
    Ok((value, operation))
}

fn validate_no_overwrites(
    map: MetadataMap,
    set: &BTreeMap<String, String>,
    existing: &BTreeMap<String, String>,
) -> Result<(), Failure> {
    let mut clashes = Vec::new();
    for (key, value) in set {
        // The change cause may always be overwritten. Source: `validateNoAnnotationOverwrites`.
        if map == MetadataMap::Annotations && key == CHANGE_CAUSE {
            continue;
        }
        if let Some(old) = existing.get(key).filter(|old| *old != value) {
            let suffix = if map == MetadataMap::Labels { ", and --overwrite is false" } else { "" };
            clashes.push(format!("'{key}' already has a value ({old}){suffix}"));
        }
    }

    if map == MetadataMap::Labels || clashes.is_empty() {
        return Failure::aggregate(clashes.into_iter().map(Failure::client).collect());
    }
    Err(Failure::client(format!(
        "--overwrite is false but found the following declared annotation(s): {}",
        clashes.join("; ")
    )))
}

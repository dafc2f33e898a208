//! `kubectl label` and `kubectl annotate`.
//!
//! Source: `kubectl/pkg/cmd/label/label.go`, `kubectl/pkg/cmd/annotate/annotate.go`.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use podlab_apiserver::PatchType;
use podlab_model::names;
use podlab_model::patch::apply_merge;
use podlab_printers::manifest as printed;

use super::change::{self, ChangeFlags};
use super::record::CHANGE_CAUSE;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::FileFlags;
use crate::output::{self, DryRun};
use crate::resources::{FetchedObject, Query};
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

fn run(session: &mut Session<'_>, flags: &LabelFlags, map: MetadataMap) -> Result<(), Failure> {
    if flags.local {
        return Err(Failure::not_modelled("--local"));
    }

    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, map.singular())?;
    let Changes { set, removed } = parse_pairs(pairs, map)?;
    if resources.is_empty() && !flags.files.are_given() {
        return Err(change::no_resources_error());
    }
    if set.is_empty() && removed.is_empty() && !flags.list {
        return Err(Failure::client(format!("at least one {} update is required", map.singular())));
    }

    let found = flags.query().fetch_targets(session, resources)?;
    let mut failures = found.failures.clone();
    session.each(&found.items, &mut failures, |session, item| {
        if !flags.list {
            return update_object(session, flags, map, item, &set, &removed);
        }
        let value = printed::value(&item.object);
        for (key, existing) in value["metadata"][map.field()].as_object().into_iter().flatten() {
            session.line(&format!("{key}={}", existing.as_str().unwrap_or_default()));
        }
        Ok(())
    })?;
    Failure::aggregate(failures)
}

fn parse_pairs(pairs: &[String], map: MetadataMap) -> Result<Changes, Failure> {
    let mut set = BTreeMap::new();
    let mut removed = Vec::new();
    for pair in pairs {
        if let Some((key, value)) = pair.split_once('=') {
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

    if removed.iter().any(|key| set.contains_key(key)) {
        return Err(Failure::client(match map {
            MetadataMap::Labels => "can not both modify and remove a label in the same command",
            MetadataMap::Annotations => {
                "can not both modify and remove the following annotation(s) in the same command"
            }
        }));
    }
    Ok(Changes { set, removed })
}

fn update_object(
    session: &mut Session<'_>,
    flags: &LabelFlags,
    map: MetadataMap,
    item: &FetchedObject,
    set: &BTreeMap<String, String>,
    removed: &[String],
) -> Result<(), Failure> {
    let format = flags.change.output.format()?;
    let patcher = flags.change.patcher()?;
    let dry_run = patcher.dry_run;

    let meta = item.object.meta();
    let existing = if map == MetadataMap::Labels { &meta.labels } else { &meta.annotations }
        .clone()
        .unwrap_or_default();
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
    let mut removed_count = 0;
    for key in removed {
        if existing.contains_key(key) {
            patch.insert(key.clone(), Value::Null);
            removed_count += 1;
        } else if map == MetadataMap::Labels {
            session.line(&format!("label {key:?} not found."));
        }
    }

    let operation = match (map, added > 0, removed_count > 0) {
        (MetadataMap::Annotations, ..) => "annotated",
        (_, true, true) => "modified",
        (_, true, false) => "labeled",
        (_, false, true) => "unlabeled",
        // Removing a label from an object without labels creates an empty map, which kubectl counts
        // as a change.
        (_, false, false) if existing.is_empty() && !removed.is_empty() => "labeled",
        (_, false, false) => "not labeled",
    };

    let mut value = printed::value(&item.object);
    let revision = flags.resource_version.non_empty();
    if !patch.is_empty() || revision.is_some() {
        let mut patch = json!({"metadata": {map.field(): patch}});
        if let Some(revision) = revision {
            // The server rejects the patch if the object has a different resourceVersion.
            patch["metadata"]["resourceVersion"] = json!(revision);
        }
        value = match dry_run {
            DryRun::Client => apply_merge(&value, &patch),
            _ => patcher.send_patch(session, &item.object.key(), PatchType::Merge, patch)?,
        };
    }

    output::print_changed(session, &format, item.object.kind(), &value, operation, dry_run)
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

    let list = clashes.join(", ");
    let message = match (map, clashes.len()) {
        (_, 0) => return Ok(()),
        (MetadataMap::Labels, 1) => list,
        (MetadataMap::Labels, _) => format!("[{list}]"),
        (MetadataMap::Annotations, _) => {
            format!("--overwrite is false but found the following declared annotation(s): {list}")
        }
    };
    Err(Failure::client(message))
}

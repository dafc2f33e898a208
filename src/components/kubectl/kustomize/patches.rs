//! Strategic merge patches and JSON patches, and the resources that they are aimed at.

use regex::Regex;
use serde_json::{Value, json};

use podlab_model::patch::apply_json;
use podlab_model::{Selector, json_error, yaml};

use super::fields::scalar_text;
use super::id::Id;
use super::kustomization::{Pairs, Patch, PatchOptions, Target};
use super::merge::merge;
use super::{Folder, Resource, check_unique};
use crate::{go_regex, manifests};

/// What the text of a patch has turned out to be.
enum Content {
    Operations(Vec<Value>),
    Objects(Vec<Resource>),
}

/// `patchesStrategicMerge`. Each entry is either a path or the patch itself, which has a colon.
pub(super) fn apply_entries(
    entries: &[String],
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    let mut patches = Vec::new();
    for entry in entries {
        let documents = if entry.contains(':') {
            folder.resources("patch", entry)?
        } else {
            folder.resources(entry, &folder.text(entry)?)?
        };
        patches.extend(documents);
    }
    if patches.is_empty() && !entries.is_empty() {
        return Err(format!("patch appears to be empty; files=[{}], Patch=", entries.join(" ")));
    }

    for patch in patches {
        let patch = Resource::new(patch)?;
        let index = find_named(&patch, resources)?;
        merge_into(resources, &[index], &patch, &PatchOptions::default(), folder)?;
    }
    Ok(())
}

/// How messages name a patch.
fn source_of(patch: &Patch) -> String {
    if patch.path.is_empty() {
        format!("[patch: {:?}]", patch.patch.trim())
    } else {
        format!("[path: {:?}]", patch.path)
    }
}

/// Source: `Config` in kustomize's `PatchTransformer.go`.
fn read(patch: &Patch, folder: Folder<'_>) -> Result<Content, String> {
    let (name, text) = match (patch.path.as_str(), patch.patch.trim()) {
        ("", "") => return Err("must specify one of patch and path".to_owned()),
        ("", text) => ("patch", text.to_owned()),
        (path, "") => (path, folder.text(path)?),
        _ => return Err("patch and path can't be set at the same time".to_owned()),
    };
    let neither = || format!("unable to parse SM or JSON patch from {}", source_of(patch));

    // What begins with a bracket is read as JSON, and not as YAML.
    if text.starts_with('[') && text.parse::<Value>().is_err() {
        return Err(neither());
    }

    let documents = folder.resources(name, &text)?;
    if !documents.first().is_some_and(Value::is_array) {
        let objects: Result<_, _> = documents.into_iter().map(Resource::new).collect();
        return objects.map(Content::Objects).map_err(|_| neither());
    }

    // A JSON patch is read by other rules, and only its first document counts.
    match manifests::objects(&mut yaml::Reader::default(), name, &text)?.into_iter().next() {
        Some(Value::Array(operations)) if operations.iter().all(Value::is_object) => {
            Ok(Content::Operations(operations))
        }
        _ => Err(neither()),
    }
}

pub(super) fn apply(
    patch: &Patch,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    match (read(patch, folder)?, &patch.target) {
        (Content::Operations(operations), _) if operations.is_empty() => {}
        (Content::Operations(_), None) => {
            return Err(format!("must specify a target for JSON patch {}", source_of(patch)));
        }
        (Content::Operations(operations), Some(target)) => {
            let operations = Value::Array(operations);
            for index in select(target, resources)? {
                resources[index].remember_id();
                apply_operations(&mut resources[index], &operations)?;
            }
        }

        (Content::Objects(objects), Some(_)) if objects.len() > 1 => {
            return Err(format!(
                "Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set \
                 `patches.target` field: {}",
                source_of(patch)
            ));
        }
        (Content::Objects(objects), target) => {
            for object in &objects {
                let indexes = match target {
                    Some(target) => select(target, resources)?,
                    None => vec![find_named(object, resources).map_err(|why| {
                        format!(
                            "no resource matches strategic merge patch \"{}\": {why}",
                            object.id()
                        )
                    })?],
                };
                merge_into(resources, &indexes, object, &patch.options, folder)?;
            }
        }
    }
    Ok(())
}

/// An entry of `patchesJson6902`. References do not follow a name that it changes.
///
/// Source: kustomize's `PatchJson6902Transformer.go`.
pub(super) fn apply_json_only(
    patch: &Patch,
    folder: Folder<'_>,
    resources: &mut [Resource],
) -> Result<(), String> {
    let target = patch.target.as_ref().filter(|target| !target.name.is_empty());
    let target = target.ok_or("must specify the target name")?;

    let operations = match read(patch, folder)? {
        Content::Operations(operations) if !operations.is_empty() => Value::Array(operations),
        Content::Objects(objects) if !objects.is_empty() => {
            let object = &objects[0].value;
            let why = json_error::value_mismatch(object, "jsonpatch.Patch");
            return Err(format!("decoding {object}: {why}"));
        }
        _ => return Err("patch appears to be empty".to_owned()),
    };
    for index in select(target, resources)? {
        apply_operations(&mut resources[index], &operations)?;
    }
    Ok(())
}

fn apply_operations(resource: &mut Resource, operations: &Value) -> Result<(), String> {
    // Kustomize notes former names and a missing hash in annotations, so a patch can add to those.
    let has_notes = !resource.former.is_empty() || resource.needs_hash;
    if has_notes && resource.value["metadata"]["annotations"].is_null() {
        resource.value["metadata"]["annotations"] = json!({});
    }

    resource.value = apply_json(&resource.value, operations).map_err(|error| error.to_string())?;
    resource.check()
}

/// The one resource that a patch without a target is for.
fn find_named(patch: &Resource, resources: &[Resource]) -> Result<usize, String> {
    let mut found = (0..resources.len()).filter(|index| resources[*index].is_named_by(patch));
    let matches = match (found.next(), found.next()) {
        (Some(index), None) => return Ok(index),
        (None, _) => "no matches",
        _ => "multiple matches",
    };
    let id = patch.id();
    Err(format!("{matches} for Id {id}; failed to find unique target for patch {id}"))
}

fn merge_into(
    resources: &mut Vec<Resource>,
    indexes: &[usize],
    patch: &Resource,
    options: &PatchOptions,
    folder: Folder<'_>,
) -> Result<(), String> {
    // From the back, so that a removal does not shift the other indexes.
    for index in indexes.iter().copied().rev() {
        match patch.value["$patch"].as_str() {
            Some("delete") => drop(resources.remove(index)),
            // Kustomize builds the replacement of a whole object, and then does not use it.
            Some("replace") => {}
            _ => merge_one(&mut resources[index], patch.value.clone(), options, folder)?,
        }
    }
    if options.allow_name_change || options.allow_kind_change {
        check_unique(resources)?;
    }
    Ok(())
}

fn merge_one(
    resource: &mut Resource,
    mut patch: Value,
    options: &PatchOptions,
    folder: Folder<'_>,
) -> Result<(), String> {
    if options.allow_name_change || options.allow_kind_change {
        resource.remember_id();
    }

    // These fields only say whom the patch is for, unless an option lets them change.
    let old = &resource.value;
    patch["apiVersion"] = old["apiVersion"].clone();
    patch["metadata"]["namespace"] = old["metadata"]["namespace"].clone();
    if !options.allow_kind_change {
        patch["kind"] = old["kind"].clone();
    }
    if !options.allow_name_change {
        patch["metadata"]["name"] = old["metadata"]["name"].clone();
    }

    resource.value = merge(old.clone(), patch, &folder.reader.borrow())?;
    resource.check()
}

fn select(target: &Target, resources: &[Resource]) -> Result<Vec<usize>, String> {
    let matcher = Matcher::from_target(target)?;
    Ok((0..resources.len()).filter(|index| matcher.is_patched(&resources[*index])).collect())
}

/// A [`Target`] with its patterns and selectors parsed.
pub(super) struct Matcher {
    group: Regex,
    version: Regex,
    kind: Regex,
    name: Regex,
    namespace: Regex,
    labels: Selector,
    annotations: Selector,
    has_patterns: bool,
    has_selectors: bool,
}

impl Matcher {
    pub(super) fn from_target(target: &Target) -> Result<Self, String> {
        let patterns =
            [&target.group, &target.version, &target.kind, &target.name, &target.namespace];
        Ok(Self {
            group: parse_pattern(&target.group)?,
            version: parse_pattern(&target.version)?,
            kind: parse_pattern(&target.kind)?,
            name: parse_pattern(&target.name)?,
            namespace: parse_pattern(&target.namespace)?,
            labels: parse_selector(&target.label_selector)?,
            annotations: parse_selector(&target.annotation_selector)?,
            has_patterns: patterns.iter().any(|pattern| !pattern.is_empty()),
            has_selectors: !target.label_selector.is_empty()
                || !target.annotation_selector.is_empty(),
        })
    }

    /// For a patch, the first name and namespace of a resource count, and the present ones.
    fn is_patched(&self, resource: &Resource) -> bool {
        let current = resource.id();
        let ids = [resource.former.first().unwrap_or(&current), &current];
        self.matches_kind(&current)
            && ids.iter().any(|id| self.name.is_match(&id.name))
            && ids.iter().any(|id| self.namespace.is_match(id.effective_namespace()))
            && self.matches_selectors(resource)
    }

    /// For a replacement.
    pub(super) fn selects(&self, resource: &Resource) -> bool {
        self.matches_any_id(resource) && self.matches_selectors(resource)
    }

    /// To keep a replacement from a resource, either the patterns or the selectors are enough.
    pub(super) fn rejects(&self, resource: &Resource) -> bool {
        self.has_patterns && self.matches_any_id(resource)
            || self.has_selectors && self.matches_selectors(resource)
    }

    fn matches_any_id(&self, resource: &Resource) -> bool {
        resource.ids().any(|id| {
            self.matches_kind(&id)
                && self.name.is_match(&id.name)
                && self.namespace.is_match(&id.namespace)
        })
    }

    fn matches_kind(&self, id: &Id) -> bool {
        self.group.is_match(&id.group)
            && self.version.is_match(&id.version)
            && self.kind.is_match(&id.kind)
    }

    fn matches_selectors(&self, resource: &Resource) -> bool {
        self.labels.matches(&metadata_pairs(resource, "labels"))
            && self.annotations.matches(&metadata_pairs(resource, "annotations"))
    }
}

/// A pattern has to match the whole text; an empty one matches any.
fn parse_pattern(text: &str) -> Result<Regex, String> {
    let pattern = if text.is_empty() { ".*" } else { text };
    go_regex::compile(&format!("^(?:{pattern})$"))
}

fn parse_selector(text: &str) -> Result<Selector, String> {
    Selector::parse(text).map_err(|error| error.to_string())
}

fn metadata_pairs(resource: &Resource, field: &str) -> Pairs {
    let pairs = resource.value["metadata"][field].as_object().into_iter().flatten();
    pairs.map(|(key, value)| (key.clone(), scalar_text(value))).collect()
}

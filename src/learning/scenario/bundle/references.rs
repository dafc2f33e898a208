//! The files that a scenario's cluster was built from, as the scenario names them.
//!
//! Bundling replaces these names with the files' contents, which may include passwords. A report or
//! a saved experiment uses the names instead.

use std::sync::Arc;

use serde_json::{Map, Value, json};

use podlab_engine::SortedSet;
use podlab_model::yaml;

use super::is_scenario;
use super::manifests::is_source;
use crate::folder;
use crate::origins::items;
use crate::scenario::Scenario;

/// A scenario's text before bundling, and the folder in which its paths begin.
#[derive(Clone, Debug)]
pub(crate) struct Unbundled {
    pub(crate) folder: Arc<str>,
    pub(crate) text: Arc<str>,
}

/// A kind of field that can name files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Manifests,
    Files,
    /// In a timeline entry.
    Apply,
}

/// One field of a scenario, with its paths and with the contents that replaced them.
pub struct Reference {
    pub field: Field,
    pub written: Value,
    pub bundled: Value,
}

/// Returns the fields of a scenario's document that can name files, with their pointers.
#[must_use]
pub fn fields_of(document: &Value) -> Vec<(Field, String)> {
    let mut fields = vec![
        (Field::Manifests, "/spec/manifests".to_owned()),
        (Field::Files, "/spec/files".to_owned()),
    ];
    let entries = items(document, "/spec/timeline");
    fields.extend(entries.into_iter().map(|entry| (Field::Apply, entry + "/apply")));
    fields.retain(|(_, pointer)| document.pointer(pointer).is_some());
    fields
}

/// Whether the scenario was loaded together with a folder, unlike a built-in or a stored one.
#[must_use]
pub fn has_folder(scenario: &Scenario) -> bool {
    scenario.unbundled.is_some()
}

/// Returns the scenario as its author wrote it, without the files that it names. An attempt or a
/// class stores only the bundled text, so the result is `None` for their scenarios.
#[must_use]
pub fn own_text(scenario: &Scenario) -> Option<&str> {
    scenario.unbundled.as_ref().map(|unbundled| &*unbundled.text).or(scenario.authored.as_deref())
}

/// Records that a sandbox's commands apply the files that the `experiment` names in `folder`.
#[must_use]
pub fn with_files_of(scenario: &Scenario, experiment: &Value, folder: &str) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.unbundled =
        Some(Unbundled { folder: folder.into(), text: yaml::write(experiment).into() });
    scenario
}

/// Returns the files and folders that the scenario names, as messages show them.
#[must_use]
pub fn paths(scenario: &Scenario) -> SortedSet<String> {
    let mut paths = SortedSet::new();
    relocated(scenario, &mut |path| {
        paths.insert(path.to_owned());
        Some(String::new())
    });
    paths
}

/// Returns the scenario's fields with the paths that `locate` gives for those of [`paths`].
/// The result is `None` if it gives none for one of them, or if the scenario has no folder.
pub fn relocated(
    scenario: &Scenario,
    locate: &mut dyn FnMut(&str) -> Option<String>,
) -> Option<Vec<Reference>> {
    let unbundled = scenario.unbundled.as_ref()?;
    let (written, bundled) = (document_in(&unbundled.text)?, document_in(&scenario.text)?);

    let mut references = Vec::new();
    for (field, pointer) in fields_of(&written) {
        let mut value = written.pointer(&pointer)?.clone();
        if field == Field::Files {
            value = with_explicit_targets(value);
        }
        for path in paths_in(field, &mut value) {
            let inner = folder::normalize(path.as_str()?)?;
            *path = match folder::join(&unbundled.folder, &inner).trim_end_matches('/') {
                "" => locate(".")?.into(),
                shown => locate(shown)?.into(),
            };
        }

        let bundled = bundled.pointer(&pointer).cloned().unwrap_or_default();
        references.push(Reference { field, written: value, bundled });
    }
    Some(references)
}

/// The scenario's document, with the objects that follow it in its file among its `manifests`.
fn document_in(text: &str) -> Option<Value> {
    let documents = yaml::read("", text).ok()?.into_iter().map(|document| document.value);
    let (mut scenarios, objects): (Vec<_>, Vec<_>) = documents.partition(is_scenario);
    let mut document = scenarios.pop()?;

    if !objects.is_empty() {
        let manifests = document.get_mut("spec")?.as_object_mut()?.entry("manifests");
        let manifests = manifests.or_insert(json!([]));
        if !manifests.is_array() {
            *manifests = json!([manifests.take()]);
        }
        manifests.as_array_mut()?.extend(objects);
    }
    Some(document)
}

/// A file in a list gets its path as its name on the workstation, and must keep that name.
fn with_explicit_targets(files: Value) -> Value {
    let names = match &files {
        Value::String(name) => vec![name.as_str()],
        Value::Array(names) => names.iter().filter_map(Value::as_str).collect(),
        _ => return files,
    };

    let mut targets = Map::new();
    for name in names {
        let target = folder::normalize(name).filter(|path| !path.is_empty());
        targets.insert(target.unwrap_or_else(|| ".".to_owned()), json!({"from": name}));
    }
    targets.into()
}

/// The strings in the value of a field that are paths.
fn paths_in(field: Field, value: &mut Value) -> Vec<&mut Value> {
    let mut paths = Vec::new();
    if field == Field::Files {
        for (name, file) in value.as_object_mut().into_iter().flatten() {
            paths.extend(if name == "from" && file.is_string() {
                Some(file)
            } else {
                file.get_mut("from")
            });
        }
        return paths;
    }

    for source in one_or_many(value).iter_mut().filter(|entry| is_source(entry)) {
        match source {
            Value::Object(fields) => {
                for (name, value) in fields {
                    if name == "from" || name == "values" {
                        paths.extend(one_or_many(value).iter_mut().filter(|one| one.is_string()));
                    }
                }
            }
            path => paths.push(path),
        }
    }
    paths
}

fn one_or_many(value: &mut Value) -> &mut [Value] {
    match value {
        Value::Array(all) => all,
        one => std::slice::from_mut(one),
    }
}

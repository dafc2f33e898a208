//! Entries of `manifests` and `apply` that name files, folders, kustomizations or charts.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::{Kind, from_value, yaml};

use super::{Bundler, Named, chart, has_extension, is_lesson, is_scenario, kustomize};
use crate::folder;
use crate::load;
use crate::load_failure::LoadFailure;
use crate::origins::{Origin, Resource, SourceText};
use crate::walk;

/// In a folder these kinds come first, since others are refused or fail without them.
const FIRST_KINDS: &str = "Namespace CustomResourceDefinition PriorityClass RuntimeClass \
    StorageClass IngressClass ResourceQuota LimitRange ServiceAccount ClusterRole Role \
    ClusterRoleBinding RoleBinding ConfigMap Secret PersistentVolume PersistentVolumeClaim Service";

/// Objects from a file, a folder, a kustomization or a chart beside the lesson.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ManifestSource {
    /// The path, from the lesson's folder.
    from: String,
    /// For the objects that name none. It is created if need be.
    #[serde(default)]
    pub(super) namespace: Option<String>,
    /// Objects to leave out, each as `KIND` or `KIND/NAME`.
    #[serde(default)]
    skip: Vec<String>,
    /// For a chart: the name of the release; the chart's own when absent.
    #[serde(default)]
    pub(super) release: Option<String>,
    /// For a chart: a mapping of values, the path of a file with some, or a list of those.
    #[serde(default)]
    pub(super) values: Value,
}

pub(super) struct Manifest {
    pub(super) object: Value,
    pub(super) origin: Origin,
}

/// What gives a folder its objects.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    File(String),
    Kustomization(String),
    Chart(String),
}

impl Bundler<'_> {
    pub(super) fn manifests(&mut self, document: &mut Value, at: &str) -> Result<(), LoadFailure> {
        let Some(written) = document.pointer_mut(at) else { return Ok(()) };
        let entries: Vec<(String, Value)> = match &mut *written {
            Value::Array(all) if all.iter().any(is_source) => {
                all.drain(..).enumerate().map(|(index, it)| (format!("{at}/{index}"), it)).collect()
            }
            one if is_source(one) => vec![(at.to_owned(), one.take())],
            _ => return Ok(()),
        };

        let mut all = Vec::new();
        for (pointer, entry) in entries {
            if is_source(&entry) {
                self.add_source(&mut all, entry, &pointer)?;
            } else {
                all.push(self.own_manifest(entry, &pointer));
            }
        }

        let mut objects = Vec::new();
        for (index, Manifest { object, origin }) in all.into_iter().enumerate() {
            self.moved.insert(format!("{at}/{index}"), origin);
            objects.push(object);
        }
        *written = objects.into();
        Ok(())
    }

    /// Adds the objects that stand in the lesson's own file, apart from it by `---`.
    pub(super) fn objects_beside(&mut self, document: &mut Value) -> Result<(), LoadFailure> {
        let SourceText { file, text, .. } = self.lesson;
        // Most files have one document, and need not be read again.
        if !text.contains("---") || !is_scenario(document) {
            return Ok(());
        }
        let mut beside = documents(file, text)?;
        beside.retain(|it| !is_scenario(&it.value));

        // A `spec` or `manifests` of the wrong type is refused when the document is decoded.
        let spec = document.get_mut("spec").and_then(Value::as_object_mut);
        let Some(spec) = spec.filter(|_| !beside.is_empty()) else { return Ok(()) };
        let Value::Array(objects) = spec.entry("manifests").or_insert(json!([])) else {
            return Ok(());
        };

        self.bytes_read.get_or_insert(0);
        for Manifest { object, origin } in manifests_in(beside) {
            self.moved.insert(format!("/spec/manifests/{}", objects.len()), origin);
            objects.push(object);
        }
        Ok(())
    }

    fn own_manifest(&self, object: Value, pointer: &str) -> Manifest {
        let origin = Origin::Yaml { source: self.lesson.clone(), pointer: pointer.to_owned() };
        Manifest { object, origin }
    }

    fn add_source(
        &mut self,
        all: &mut Vec<Manifest>,
        entry: Value,
        pointer: &str,
    ) -> Result<(), LoadFailure> {
        let source = match entry {
            Value::String(from) => ManifestSource { from, ..ManifestSource::default() },
            entry => from_value(entry).map_err(|error| {
                let hint =
                    "for example: {from: chart, namespace: shop, release: a, values: a.yaml}";
                self.error(&format!("{pointer}/{}", error.path), error.message, hint)
            })?,
        };

        let named = self.find(&source.from, pointer)?;
        let mut found = self.objects(&named, &source)?;
        if found.is_empty() {
            let message = format!("there is no Kubernetes object in {}", source.from);
            return Err(self.error(pointer, message, "each has an `apiVersion` and a `kind`"));
        }

        for (index, unwanted) in source.skip.iter().enumerate() {
            let count = found.len();
            found.retain(|manifest| !is_called(&manifest.object, unwanted));
            if found.len() == count {
                let message = format!("there is no {unwanted} in {}", source.from);
                let hint = "for example: ServiceMonitor, or Deployment/web";
                return Err(self.error(&format!("{pointer}/skip/{index}"), message, hint));
            }
        }

        if let Some(name) = &source.namespace {
            for Manifest { object, .. } in &mut found {
                give_namespace(object, name);
            }

            let is_that = |it: &Manifest| {
                it.object["kind"] == "Namespace" && it.object["metadata"]["name"] == **name
            };
            if name != "default" && !name.starts_with("kube-") && !all.iter().any(is_that) {
                let metadata = json!({"name": name});
                let object = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
                all.push(self.own_manifest(object, pointer));
            }
        }

        all.append(&mut found);
        Ok(())
    }

    fn objects(
        &mut self,
        named: &Named<'_>,
        source: &ManifestSource,
    ) -> Result<Vec<Manifest>, LoadFailure> {
        let part = whole(named);
        let is_for_chart = source.release.is_some() || !source.values.is_null();
        if is_for_chart && !matches!(part, Some(Part::Chart(_))) {
            let message =
                format!("{} is not a chart, so it takes no `release` or `values`", named.path);
            return Err(self.error(&named.pointer, message, "a chart has a file Chart.yaml"));
        }

        match part {
            Some(Part::File(path)) => self.file(named, &path),
            Some(Part::Kustomization(path)) => self.kustomization(named, &path),
            Some(Part::Chart(path)) => self.chart(named, &path, source),
            None => self.plain_folder(named, source),
        }
    }

    fn file(&mut self, named: &Named<'_>, path: &str) -> Result<Vec<Manifest>, LoadFailure> {
        let text = self.text(named, path)?;
        Ok(manifests_in(documents(&named.folder.display(path), &text)?))
    }

    fn plain_folder(
        &mut self,
        named: &Named<'_>,
        source: &ManifestSource,
    ) -> Result<Vec<Manifest>, LoadFailure> {
        let mut all = Vec::new();
        let mut first_in = SortedMap::new();

        for part in self.parts(named)? {
            let (path, found) = match &part {
                Part::File(path) if named.folder.bytes(path).is_ok_and(|it| is_lesson(&it)) => {
                    continue;
                }
                Part::File(path) => (path, self.file(named, path)?),
                Part::Kustomization(path) => (path, self.kustomization(named, path)?),
                Part::Chart(path) => (path, self.chart(named, path, source)?),
            };

            for manifest in found.into_iter().filter(|it| is_meant_as_object(&it.object)) {
                if let Some(identity) = identity(&manifest.object)
                    && let Some(first) = first_in.insert(identity.clone(), path.clone())
                    && first != *path
                {
                    let message = format!("{} is in both {first} and {path}", identity.label);
                    let hint = "name the files or folders that you mean, each in an entry";
                    return Err(self.error(&named.pointer, message, hint));
                }
                all.push(manifest);
            }
        }

        all.stable_sort_by_key(|manifest| rank(&manifest.object));
        Ok(all)
    }

    /// Without what is hidden, and without the bases of the kustomizations among them.
    fn parts(&mut self, named: &Named<'_>) -> Result<Vec<Part>, LoadFailure> {
        let mut parts = Vec::new();
        let paths = walk::visible_files(named.folder, named.path.clone());
        for path in paths.map_err(|error| self.unreadable(named, error))? {
            let inner = path[named.path.len()..].trim_start_matches('/');
            let ends = inner.match_indices('/').map(|(end, _)| end);
            let mut folders = ends.map(|end| folder::join(&named.path, &inner[..end]));
            match folders.find_map(|path| built_folder(named, path)) {
                Some(part) => parts.push(part),
                None if has_extension(&path, &["yaml", "yml", "json"]) => {
                    parts.push(Part::File(path));
                }
                None => {}
            }
        }
        parts.dedup();

        let mut bases = SortedSet::new();
        for part in &parts {
            if let Part::Kustomization(path) = part {
                bases.extend(self.bases(named, path)?.into_iter().map(Part::Kustomization));
            }
        }
        parts.retain(|part| !bases.contains(part));
        Ok(parts)
    }
}

/// A document of the kind `List` stands for its items.
fn manifests_in(documents: Vec<Resource>) -> Vec<Manifest> {
    let mut found = Vec::new();
    for Resource { source, value } in documents {
        let is_list = value["kind"].as_str().is_some_and(|kind| kind.ends_with("List"));
        let objects = match value["items"].as_array().filter(|_| is_list) {
            Some(items) => {
                let items = items.iter().cloned().enumerate();
                items.map(|(index, item)| (format!("/items/{index}"), item)).collect()
            }
            None => vec![(String::new(), value)],
        };

        for (pointer, object) in objects {
            let origin = Origin::Yaml { source: source.clone(), pointer };
            found.push(Manifest { object, origin });
        }
    }
    found
}

pub(super) fn is_source(entry: &Value) -> bool {
    entry.is_string() || entry.get("from").is_some() && entry.get("kind").is_none()
}

/// `name` is `KIND` or `KIND/NAME`.
fn is_called(object: &Value, name: &str) -> bool {
    let (kind, name) = name.split_once('/').unwrap_or((name, ""));
    object["kind"].as_str().is_some_and(|own| own.eq_ignore_ascii_case(kind))
        && (name.is_empty() || object["metadata"]["name"] == name)
}

/// `None` for a folder that is neither a kustomization nor a chart.
fn whole(named: &Named<'_>) -> Option<Part> {
    let path = named.path.clone();
    let name = super::file_name(&path);

    if named.folder.is_folder(&path) {
        built_folder(named, path)
    } else if name == chart::METADATA_FILE || kustomize::is_kustomization(name) {
        built_folder(named, super::parent(&path).to_owned())
    } else if has_extension(name, &["tgz"]) {
        Some(Part::Chart(path))
    } else {
        Some(Part::File(path))
    }
}

fn built_folder(named: &Named<'_>, path: String) -> Option<Part> {
    if named.folder.is_file(&folder::join(&path, chart::METADATA_FILE)) {
        Some(Part::Chart(path))
    } else {
        kustomize::file_in(named.folder, &path).map(|_| Part::Kustomization(path))
    }
}

/// The documents of a file, each with its places.
pub(super) fn documents(file: &str, text: &str) -> Result<Vec<Resource>, LoadFailure> {
    let mut reader = yaml::Reader::default();
    let documents = reader.read_manifests(file, text);
    let documents = documents.map_err(|error| load::syntax_error(&error, text))?;
    load::refuse_odd_spaces(file, text, &documents)?;

    let file: Arc<str> = file.into();
    let text: Arc<str> = text.into();
    let resources = documents.into_iter().map(|yaml::Document { value, spans, .. }| {
        let source = SourceText { file: file.clone(), text: text.clone(), spans: spans.into() };
        Resource { source, value }
    });
    Ok(resources.collect())
}

/// An object that was built, as a document of its own that goes by the name `file`.
pub(super) fn output(file: &str, object: &Value) -> SourceText {
    let mut written = documents(file, &yaml::write(object)).expect("podlab reads what it writes");
    written.swap_remove(0).source
}

/// A folder may have other YAML, such as values for a chart. An object that lacks only one of these
/// fields is a mistake to report.
fn is_meant_as_object(value: &Value) -> bool {
    value.get("apiVersion").is_some() || value.get("kind").is_some()
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    /// `Deployment web`.
    label: String,
    namespace: Option<String>,
}

/// `None` for a Namespace, which several parts of a folder may well declare.
fn identity(object: &Value) -> Option<Identity> {
    let kind = object["kind"].as_str().filter(|kind| *kind != "Namespace")?;
    let metadata = &object["metadata"];
    let label = format!("{kind} {}", metadata["name"].as_str()?);
    Some(Identity { label, namespace: metadata["namespace"].as_str().map(str::to_owned) })
}

fn rank(object: &Value) -> usize {
    let kind = object["kind"].as_str().unwrap_or_default();
    // A webhook would be called before its server runs.
    let others = if kind.ends_with("WebhookConfiguration") { usize::MAX } else { usize::MAX - 1 };
    FIRST_KINDS.split(' ').position(|first| first == kind).unwrap_or(others)
}

fn give_namespace(object: &mut Value, namespace: &str) {
    let kind = object["apiVersion"].as_str().zip(object["kind"].as_str());
    let kind = kind.and_then(|(version, kind)| Kind::from_gvk(version, kind));

    if kind.is_none_or(Kind::is_namespaced)
        && let Some(Value::Object(metadata)) = object.get_mut("metadata")
        && metadata.get("namespace").is_none_or(Value::is_null)
    {
        metadata.insert("namespace".to_owned(), namespace.into());
    }
}

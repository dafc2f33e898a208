//! Where a field comes from, if nobody has written it into the object: a LimitRange, a
//! ServiceAccount, or a line of a manifest, an overlay or a file of values on the workstation.

use podlab_cluster::Cluster;
use podlab_cluster::workstation::HOME;
use podlab_engine::SimTime;
use podlab_machine::fs::{Directory, Node};
use podlab_model::core::LimitRange;
use podlab_model::well_known::LAST_APPLIED_ANNOTATION;
use podlab_model::yaml::{self, Document};
use podlab_model::{Kind, Meta, Object, ObjectKey, Quantity};
use serde_json::{Value, json};

use super::field::Field;
use super::lookup::in_namespace;
use super::message::{Message, findings};
use crate::CauseVerb;

findings! {
    enum Finding {
        "origin-line" => Line { file: String, line: usize },
        "origin-place" => Place { file: String, line: usize },
    }
}

/// podlab's own limits on the search of the home folder.
const FILES_MAX: usize = 300;
pub(super) const FILE_BYTES_MAX: u64 = 256 << 10;
const LIMIT_RANGER: &str = "kubernetes.io/limit-ranger";

/// A text file in the learner's home folder.
pub struct HomeFile {
    /// From the home folder, or as a command names it.
    pub path: String,
    pub text: String,
}

/// For a field of a Pod that admission has set: the field that it was copied from.
pub(super) fn admitted_from(cluster: &Cluster, field: &Field) -> Option<Field> {
    let pod = cluster.object(&field.object).filter(|it| it.kind() == Kind::Pod)?;
    let value = field.value(cluster)?;

    if let Some(rest) = field.pointer.strip_prefix("/spec/imagePullSecrets") {
        let account = Field::new(&account_of(&pod), format!("/imagePullSecrets{rest}"));
        return (account.value(cluster)? == value).then_some(account);
    }

    let (_, rest) = field.pointer.split_once("/resources/")?;
    let (side, resource) = rest.split_once('/')?;
    pod.meta().annotation(LIMIT_RANGER).filter(|it| it.contains(resource))?;
    default_of(cluster, pod.namespace(), side, resource)
        .filter(|it| it.value(cluster) == Some(value))
}

pub(super) fn account_of(pod: &Object) -> ObjectKey {
    let document = pod.to_value();
    let name = document["spec"]["serviceAccountName"].as_str().unwrap_or("default");
    ObjectKey::new(Kind::ServiceAccount, pod.namespace(), name)
}

/// The default that a LimitRange gives to containers. `side` is `requests` or `limits`.
pub(super) fn default_of(
    cluster: &Cluster,
    namespace: &str,
    side: &str,
    resource: &str,
) -> Option<Field> {
    let defaults = if side == "limits" { "default" } else { "defaultRequest" };
    in_namespace::<LimitRange>(cluster, namespace).into_iter().find_map(|range| {
        let count = range.spec.as_ref()?.limits.len();
        let key = Object::from(range).key();
        let fields = (0..count).map(|it| Field::new(&key, format!("/spec/limits/{it}/{defaults}")));
        fields.map(|it| it.child(resource)).find(|field| field.value(cluster).is_some())
    })
}

/// The files of the home folder whose names are wanted, without the hidden ones.
pub(super) fn home_files(cluster: &Cluster, is_wanted: &dyn Fn(&str) -> bool) -> Vec<HomeFile> {
    fn add(
        folder: &Directory,
        path: &str,
        is_wanted: &dyn Fn(&str) -> bool,
        found: &mut Vec<HomeFile>,
    ) {
        for (name, node) in folder.iter().filter(|(name, _)| !name.starts_with('.')) {
            match node {
                _ if found.len() == FILES_MAX => return,
                Node::Directory(inner) => add(inner, &format!("{path}{name}/"), is_wanted, found),
                Node::File(file) if is_wanted(name) && file.len() <= FILE_BYTES_MAX => {
                    // kubectl could not have read it either.
                    let Ok(text) = podlab_model::text::decode(&file.bytes()) else {
                        continue;
                    };
                    found.push(HomeFile { path: format!("{path}{name}"), text });
                }
                Node::File(_) | Node::Link(_) => {}
            }
        }
    }

    let mut found = Vec::new();
    if let Some(Node::Directory(home)) = cluster.workstation().machine().host_files().follow(HOME) {
        add(home, "", is_wanted, &mut found);
    }
    found
}

/// The line of the learner's files that has the field's value, or at which the field is left out.
pub(super) fn in_files(cluster: &Cluster, field: &Field) -> Option<Message> {
    let object = cluster.object(&field.object).filter(|it| it.meta().controller().is_none())?;
    let search =
        Search { whole: object.to_value(), object: &object, field, value: field.value(cluster) };
    let files = home_files(cluster, &is_yaml);

    // What is no YAML, such as a template of a chart, has no line that could be named.
    let read =
        files.iter().filter_map(|file| Some((file, yaml::read(&file.path, &file.text).ok()?)));
    let mut matches = Vec::new();
    for (file, documents) in read {
        let found = documents.iter().filter_map(|document| search.in_document(document));
        // An overlay wins over its base, and given values win over the defaults of their chart.
        let is_default = file.path.contains("base/") || file.path.ends_with("/values.yaml");
        matches.extend(found.map(|(fit, line)| ((fit, !is_default), file, line)));
    }

    let has_rivals = matches.len() > 1;
    let ((fit, _), file, line) = matches
        .into_iter()
        .max_by_key(|(rank, file, _)| (*rank, has_rivals.then(|| applied_at(cluster, file))))?;
    let file = file.path.clone();
    Some(
        if fit == Fit::LeftOut {
            Finding::Place { file, line }
        } else {
            Finding::Line { file, line }
        }
        .into(),
    )
}

fn is_yaml(name: &str) -> bool {
    [".yaml", ".yml", ".json"].iter().any(|ending| name.ends_with(ending))
}

/// When kubectl was last given this file, or else its folder.
fn applied_at(cluster: &Cluster, file: &HomeFile) -> Option<SimTime> {
    let whole = format!("{HOME}/{}", file.path);
    let (folder, _) = whole.rsplit_once('/')?;
    let names_it = |word: &str| {
        let tail = format!("/{}", word.trim_start_matches("./").trim_matches(['/', '\'']));
        word == "." || whole.ends_with(&tail) || folder.ends_with(&tail)
    };

    let mut commands = cluster.trace().iter().rev().filter(|(_, it)| CauseVerb::Run.is_of(it));
    let (_, found) = commands.find(|(_, cause)| {
        let words: Vec<&str> = cause.text.split([' ', '=']).collect();
        words.iter().any(|it| matches!(*it, "apply" | "create" | "replace"))
            && words.windows(2).any(|it| matches!(it[0], "-f" | "--filename") && names_it(it[1]))
    })?;
    Some(found.at)
}

/// The file that describes an object as it is now. One that is meant for kustomize does not.
pub(super) fn manifest_of(cluster: &Cluster, object: &Object) -> Option<(HomeFile, Document)> {
    let files = home_files(cluster, &is_yaml);
    let kustomized =
        files.iter().filter_map(|it| Some(it.path.split_once("kustomization.y")?.0.to_owned()));
    let kustomized: Vec<String> = kustomized.collect();

    // Admission adds to the lists of a Pod, so only the annotation has them as they were written.
    let applied =
        object.meta().annotation(LAST_APPLIED_ANNOTATION).filter(|_| object.kind() == Kind::Pod);
    let stored =
        applied.map_or_else(|| Some(object.to_value()), |it| serde_json::from_str(it).ok())?;
    let describes = |it: &Document| {
        it.value["metadata"]["name"] == object.name()
            && it.value["kind"].is_string()
            && is_part_of(&it.value, &stored)
    };

    let plain =
        files.into_iter().filter(|file| !kustomized.iter().any(|it| file.path.starts_with(it)));
    let found = plain.filter_map(|file| {
        let document = yaml::read(&file.path, &file.text).ok()?.into_iter().find(describes)?;
        Some((file, document))
    });
    found.max_by_key(|(file, _)| applied_at(cluster, file))
}

/// How well a line fits a field; the best is the greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    LeftOut,
    /// The line has a part of the value, such as the tag of an image.
    Part,
    Whole,
}

struct Search<'a> {
    object: &'a Object,
    whole: Value,
    field: &'a Field,
    value: Option<Value>,
}

impl Search<'_> {
    fn in_document(&self, document: &Document) -> Option<(Fit, usize)> {
        let written = &document.value;
        let is_of_chart = self.object.meta().label("app.kubernetes.io/managed-by") == Some("Helm");
        let (fit, pointer) = match written["kind"].as_str() {
            Some(kind) if kind == self.object.kind().name() => self.in_manifest(written)?,
            Some("Kustomization") if !is_of_chart => self.in_settings(written)?,
            None if is_of_chart => self.in_settings(written)?,
            _ => return None,
        };

        let span = document.spans.nearest(&pointer);
        Some((fit, span.key.unwrap_or(span.value).start.line))
    }

    /// A whole object, or a patch of one.
    fn in_manifest(&self, written: &Value) -> Option<(Fit, String)> {
        let metadata = &written["metadata"];
        let is_same = metadata["name"] == self.object.name()
            && metadata["namespace"].as_str().is_none_or(|it| it == self.object.namespace());
        let pointer = is_same.then_some(self.pointer_in(written))?;
        let pointer = if self.field.is_secret() && written["data"].is_null() {
            pointer.replacen("/data", "/stringData", 1)
        } else {
            pointer
        };

        let fit = match (written.pointer(&pointer), &self.value) {
            (Some(_), Some(_)) if self.field.is_secret() => Fit::Whole,
            (Some(own), Some(value)) if is_part_of(own, value) => Fit::Whole,
            (None, None) => Fit::LeftOut,
            _ => return None,
        };
        Some((fit, pointer))
    }

    /// The field's pointer in a patch, whose lists have only some of the items, found by their names.
    fn pointer_in(&self, written: &Value) -> String {
        let (mut own, mut theirs) = (String::new(), String::new());
        for step in self.field.pointer.split('/').skip(1) {
            let name =
                self.whole.pointer(&format!("{own}/{step}")).and_then(|item| item.get("name"));
            let items = written.pointer(&theirs).and_then(Value::as_array);
            let index = items
                .zip(name)
                .and_then(|(items, name)| items.iter().position(|it| it["name"] == *name));

            own = format!("{own}/{step}");
            theirs =
                format!("{theirs}/{}", index.map_or_else(|| step.to_owned(), |it| it.to_string()));
        }
        theirs
    }

    /// A file of values or a kustomization, whose keys are not those of the object.
    fn in_settings(&self, written: &Value) -> Option<(Fit, String)> {
        let text = scalar_text(self.value.as_ref()?)?;
        let steps: Vec<String> = self.field.pointer.split('/').map(str::to_lowercase).collect();
        let own_key = self.field.pointer.rsplit('/').next()?;

        let candidates =
            scalars(written, String::new()).into_iter().filter_map(|(pointer, own)| {
                let is_literal = own == format!("{own_key}={text}");
                let fit = match own.as_str() {
                    _ if own == text || is_literal => Fit::Whole,
                    part if part.len() > 1 && text.split([':', '/']).any(|it| it == part) => {
                        Fit::Part
                    }
                    _ => return None,
                };

                // A number such as 80 stands in many places, so the keys around it have to fit too.
                let keys = pointer.split('/').skip(1).map(str::to_lowercase);
                let shared = keys
                    .filter(|key| {
                        steps.iter().any(|it| !it.is_empty() && it.starts_with(key.as_str()))
                    })
                    .count();
                let is_telling = own.len() > 4 || shared > 0;
                is_telling.then_some(((fit, shared, own.len()), pointer))
            });
        candidates.max_by_key(|(rank, _)| *rank).map(|((fit, ..), pointer)| (fit, pointer))
    }
}

/// Whether what was written is in the stored value, to which the API has added its defaults.
fn is_part_of(written: &Value, stored: &Value) -> bool {
    match (written, stored) {
        (Value::Object(fields), Value::Object(_)) => {
            fields.iter().all(|(key, it)| is_part_of(it, &stored[key]))
        }
        (Value::Array(own), Value::Array(all)) => {
            own.len() == all.len() && own.iter().zip(all).all(|(one, other)| is_part_of(one, other))
        }
        (Value::Null, _) => true,
        // The API omits an empty value, and writes `0.5` as `500m`.
        (_, Value::Null) => {
            [json!(""), json!(false), json!(0), json!([]), json!({})].contains(written)
        }
        _ => {
            let quantity = |value| Quantity::parse(&scalar_text(value)?).ok();
            scalar_text(written) == scalar_text(stored)
                || quantity(written).is_some_and(|own| Some(own) == quantity(stored))
        }
    }
}

fn scalar_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

/// The pointer and the text of each scalar.
fn scalars(value: &Value, pointer: String) -> Vec<(String, String)> {
    let inner =
        |step: &str, value| scalars(value, format!("{pointer}/{}", step.replace('/', "~1")));
    match value {
        Value::Object(fields) => fields.iter().flat_map(|(key, value)| inner(key, value)).collect(),
        Value::Array(items) => {
            items.iter().enumerate().flat_map(|(it, value)| inner(&it.to_string(), value)).collect()
        }
        _ => scalar_text(value).map(|text| (pointer.clone(), text)).into_iter().collect(),
    }
}

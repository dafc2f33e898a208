//! What kubectl and the API server would have against a text, and in which line.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use podlab_apiserver::{
    Body, FieldCause, FieldValidation, PatchType, Reason, Request, Status, User, Verb,
};
use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedMap};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::patch::{Schema, merge_three_way, three_way};
use podlab_model::suggest::edit_distance;
use podlab_model::well_known::LAST_APPLIED_ANNOTATION;
use podlab_model::yaml::span::pointer_of_field;
use podlab_model::yaml::{Document, Reader};
use podlab_model::{Kind, Meta, Object, ObjectKey, conversion, schema};
use serde_json::{Value, json};

use super::Finding;
use super::shape::{Misfit, Shape, descendants};
use super::source::Invocation;
use crate::diagnosis::field::{is_index, unescape};
use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::origin::HomeFile;

/// podlab's own limit on the text of all guesses together: a thousand for an ordinary manifest.
const GUESSED_BYTES_MAX: usize = 600_000;

pub(super) struct Judge<'c> {
    cluster: &'c Cluster,
    namespace: &'c str,
    /// Whether the command changes an object that exists.
    updates: bool,
    creates_namespace: bool,
    pub(super) kinds: Vec<Kind>,
    schemas: RefCell<SortedMap<String, Rc<Value>>>,
    bytes_left: Cell<usize>,
}

#[derive(Default)]
pub(super) struct Judgement {
    /// The first comes first.
    pub(super) flaws: Vec<Flaw>,
    /// How much is accepted but hardly meant: keys that are empty or given twice.
    pub(super) oddities: usize,
    pub(super) obstacle: Option<Finding>,
}

pub(super) struct Flaw {
    /// Counted from 0.
    pub(super) line: usize,
    /// `None` if the text is no YAML.
    pub(super) site: Option<Site>,
}

/// The place of a flaw in a document.
pub(super) struct Site {
    pub(super) document: Rc<Document>,
    schema: Rc<Value>,
    pub(super) pointer: String,
    pub(super) problem: Problem,
}

pub(super) enum Problem {
    /// `apiVersion` and `kind` name nothing that is served.
    Kind,
    Misfit(Misfit),
    Invalid(FieldCause),
}

impl Site {
    pub(super) fn root(&self) -> Shape<'_> {
        Shape::new(&self.schema)
    }

    /// Null for a field that is missing.
    pub(super) fn value(&self) -> &Value {
        self.document.value.pointer(&self.pointer).unwrap_or(&Value::Null)
    }

    pub(super) fn parent(&self) -> &str {
        self.pointer.rsplit_once('/').map_or("", |(parent, _)| parent)
    }

    /// That of the field, or `ports[0]` for an item.
    pub(super) fn name(&self) -> String {
        let mut steps = self.pointer.rsplit('/').map(unescape);
        match (steps.next(), steps.next()) {
            (Some(index), Some(list)) if is_index(&index) => format!("{list}[{index}]"),
            (name, _) => name.into_iter().collect(),
        }
    }

    /// A pointer as `kubectl explain` takes it.
    pub(super) fn path(&self, pointer: &str) -> String {
        let kind = self.document.value["kind"].as_str().map(str::to_lowercase);
        let names = pointer.split('/').skip(1).filter(|it| !is_index(it)).map(unescape);
        Vec::from_iter(kind.into_iter().chain(names)).join(".")
    }
}

/// Counted from 0. For a field that is missing it is the line of its parent.
pub(super) fn line_of(document: &Document, pointer: &str) -> usize {
    let span = document.spans.nearest(pointer);
    span.key.unwrap_or(span.value).start.line - 1
}

impl<'c> Judge<'c> {
    pub(super) fn new(
        cluster: &'c Cluster,
        invocation: &'c Invocation,
        files: &[HomeFile],
    ) -> Self {
        let definitions = cluster.all::<CustomResourceDefinition>();
        let custom = definitions.iter().flat_map(|definition| kinds_of(definition));
        Self {
            cluster,
            namespace: invocation.namespace().unwrap_or(cluster.namespace()),
            updates: !invocation.has("create") && !invocation.has("--force"),
            creates_namespace: files.iter().any(|file| file.text.contains("kind: Namespace")),
            kinds: Kind::all().chain(Kind::virtual_kinds()).chain(custom).collect(),
            schemas: RefCell::default(),
            bytes_left: Cell::new(GUESSED_BYTES_MAX),
        }
    }

    /// `None` once there have been too many guesses.
    pub(super) fn judge_guess(&self, text: &str) -> Option<Judgement> {
        self.bytes_left.set(self.bytes_left.get().checked_sub(text.len())?);
        Some(self.judge(text))
    }

    pub(super) fn judge(&self, text: &str) -> Judgement {
        let mut judgement = Judgement::default();
        match Reader::default().read_manifests("", text) {
            Ok(documents) => {
                documents.into_iter().for_each(|it| self.add(&Rc::new(it), &mut judgement))
            }
            Err(error) => judgement.flaws.push(Flaw { line: error.place.line - 1, site: None }),
        }

        let last = text.trim_end().lines().count().saturating_sub(1);
        judgement.flaws.iter_mut().for_each(|flaw| flaw.line = flaw.line.min(last));
        judgement.flaws.stable_sort_by_key(|flaw| flaw.line);
        judgement
    }

    fn add(&self, document: &Rc<Document>, judgement: &mut Judgement) {
        let value = &document.value;
        let flaw = |schema: &Rc<Value>, pointer: &str, problem| {
            let (document, schema) = (Rc::clone(document), Rc::clone(schema));
            let line = line_of(&document, pointer);
            Flaw {
                line,
                site: Some(Site { document, schema, pointer: pointer.to_owned(), problem }),
            }
        };
        judgement.oddities += oddities(document);

        let named = value["apiVersion"].as_str().zip(value["kind"].as_str());
        let is_named =
            |kind: &&Kind| named.is_some_and(|(version, name)| kind.decodes(version, name));
        let Some(&kind) = self.kinds.iter().find(is_named) else {
            if self.is_foreign(value) {
                judgement.obstacle = Some(Finding::ThenUnknown {});
            } else if value.get("items").is_none() {
                judgement.flaws.push(flaw(&Rc::default(), "/kind", Problem::Kind));
            }
            return;
        };
        let Some(status) = self.refusal(kind, value, judgement) else { return };

        let schema = self.schema(kind);
        let mut flaws = Vec::new();
        // Only the stored version has a schema.
        if value["apiVersion"] == kind.api_version() {
            Shape::new(&schema).check(value, "", &mut |pointer, misfit| {
                flaws.push(flaw(&schema, pointer, Problem::Misfit(misfit)));
            });
        }
        if flaws.is_empty() {
            let located = |it| flaw(&schema, &pointer_of(value, &it), Problem::Invalid(it));
            flaws.extend(causes(&status).into_iter().map(located));
        }
        judgement.flaws.extend(flaws);
    }

    /// Whether its group is nothing like one that is served, so that a definition is missing.
    fn is_foreign(&self, value: &Value) -> bool {
        let group = value["apiVersion"].as_str().and_then(|it| it.split_once('/'));
        group.is_some_and(|(group, _)| {
            let is_alike = |kind: &Kind| edit_distance(group, kind.info().group) <= 2;
            value["kind"].is_string() && group.contains('.') && !self.kinds.iter().any(is_alike)
        })
    }

    pub(super) fn schema(&self, kind: Kind) -> Rc<Value> {
        let mut schemas = self.schemas.borrow_mut();
        let name = format!("{}/{}", kind.api_version(), kind.name());
        Rc::clone(schemas.entry(name).or_insert_with(|| {
            let mut schema = schema::of(kind);
            // A definition need not describe what every object has.
            if matches!(kind, Kind::Custom(_)) && schema["properties"].is_object() {
                let mut plain = schema::of(Kind::ConfigMap);
                schema["$defs"] = plain["$defs"].take();
                for name in ["apiVersion", "kind", "metadata"] {
                    schema["properties"][name] = plain["properties"][name].take();
                }
            }
            Rc::new(schema)
        }))
    }

    /// The refusal of the manifest itself. One that comes from the cluster's state is an obstacle.
    fn refusal(&self, kind: Kind, value: &Value, judgement: &mut Judgement) -> Option<Box<Status>> {
        let mut value = value.clone();
        conversion::to_stored(kind, &mut value);
        let key = self.place(kind, &mut value);
        let existing = self.cluster.object(&key);

        let update = existing.as_ref().filter(|_| self.updates).and_then(|it| patch(it, &value));
        let of_update = match update {
            Some(patch) => Some(self.preview(&key, Verb::Patch, patch)?),
            None => None,
        };

        let mut of_creation = self.preview(&key, Verb::Create, Body::Manifest(value));
        // The object that exists holds its own name, address and ports.
        of_creation.take_if(|status| {
            let is_taken = causes(status).iter().all(|it| it.message.contains("already allocated"));
            existing.is_some() && (status.is(Reason::AlreadyExists) || is_taken)
        });
        if of_creation.as_ref().is_some_and(|status| matches!(status.code, 400 | 422)) {
            return of_creation;
        }

        let status = of_update.or(of_creation)?;
        judgement.obstacle = Some(match status.reason {
            Reason::Invalid => {
                Finding::ThenReplace { command: kubectl("delete", &key), object: key }
            }
            _ => Finding::ThenRefused { message: status.message.clone() },
        });
        None
    }

    /// Another document may create the namespace, so `default` stands in for one that is missing.
    fn place(&self, kind: Kind, value: &mut Value) -> ObjectKey {
        let wanted = value["metadata"]["namespace"].as_str().unwrap_or(self.namespace);
        let namespace = match self.cluster.object(&ObjectKey::new(Kind::Namespace, "", wanted)) {
            _ if !kind.is_namespaced() => "",
            None if self.creates_namespace => "default",
            _ => wanted,
        };
        let key = ObjectKey::new(kind, namespace, value["metadata"]["name"].as_str().unwrap_or(""));

        if let Some(Value::Object(metadata)) = value.get_mut("metadata") {
            metadata.remove("resourceVersion");
            if metadata.get("namespace").is_none_or(Value::is_string) {
                metadata.insert("namespace".to_owned(), json!(*key.namespace));
            }
        }
        key
    }

    fn preview(&self, key: &ObjectKey, verb: Verb, body: Body) -> Option<Box<Status>> {
        let user = Arc::new(User::new("kubernetes-admin", &[User::MASTERS, User::AUTHENTICATED]));
        let name = if verb == Verb::Create { "" } else { &key.name };
        let request = Request::new(&user, &"kubectl".into(), verb, key.kind, &*key.namespace);
        let mut request = request.named(name).body(body);
        request.options.field_validation = FieldValidation::Strict;

        let node = self.cluster.deciding_server();
        node.server.preview(&request, node.etcd.store(), self.cluster.now()).refusal
    }
}

/// What `kubectl apply` would send. `None` if it could not work that out.
fn patch(existing: &Object, value: &Value) -> Option<Body> {
    let applied = existing.meta().annotation(LAST_APPLIED_ANNOTATION).unwrap_or("{}");
    let applied: Value = serde_json::from_str(applied).ok()?;
    let current = existing.to_value();
    Some(match existing.kind() {
        Kind::Custom(_) => {
            Body::Patch(PatchType::Merge, merge_three_way(&applied, value, &current))
        }
        kind => {
            let patch = three_way(&applied, value, &current, Schema::for_kind(kind.name()));
            Body::Patch(PatchType::Strategic, patch.ok()?)
        }
    })
}

/// A status that names no field is its own cause.
fn causes(status: &Status) -> Vec<FieldCause> {
    let mut causes = Vec::from_iter(status.details.iter().flat_map(|it| it.causes.clone()));
    causes.retain(|cause| !matches!(cause.field.as_str(), "" | "<nil>"));
    if causes.is_empty() {
        let message = status.message.clone();
        causes.push(FieldCause { reason: String::new(), field: String::new(), message });
    }
    causes
}

/// Validation often names only the list or the map, and quotes the value or the key in it.
fn pointer_of(document: &Value, cause: &FieldCause) -> String {
    let mut named = pointer_of_field(&cause.field);
    if document["stringData"].is_object() && document.pointer(&named).is_none() {
        named = named.replacen("/data", "/stringData", 1);
    }
    let Some(quoted) = cause.message.split(": ").nth(1).filter(|it| it.starts_with('"')) else {
        return named;
    };
    let quoted = quoted.trim_matches('"');

    let shared =
        |pointer: &str| pointer.bytes().zip(named.bytes()).take_while(|(a, b)| a == b).count();
    let holders = descendants(document, "").into_iter().filter(|(pointer, value)| {
        let is_key = pointer.rsplit('/').next().is_some_and(|key| unescape(key) == quoted);
        !quoted.is_empty() && (*value == quoted || is_key && pointer.starts_with(&named))
    });
    let holders =
        holders.filter(|(it, _)| it.starts_with(&named) || document.pointer(&named).is_none());
    holders.map(|(pointer, _)| pointer).max_by_key(|it| shared(it)).unwrap_or_else(|| named.clone())
}

fn oddities(document: &Document) -> usize {
    let is_odd = |(pointer, value): &(String, &Value)| match value {
        Value::Null => true,
        // A line that is indented too far may be swallowed by the text above it.
        Value::String(text) if text.contains(' ') && !text.contains('\n') => {
            let span = document.spans.nearest(pointer).value;
            span.start.line < span.end.line
        }
        _ => false,
    };
    document.duplicates.len() + descendants(&document.value, "").into_iter().filter(is_odd).count()
}

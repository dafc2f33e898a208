//! Checks the manifests: they have to decode without unknown fields, and should set none that has
//! no effect.

use podlab_apiserver::UnreadField;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::yaml::span::pointer_of_field;
use podlab_model::{Kind, Object, Resource, decode};
use serde_json::Value;

use super::Lint;
use crate::diagnosis::{BadValue, Diagnosis, pointer_in};
use crate::field_suggestion;
use crate::format::ScenarioSpec;
use crate::origins::SourceText;
use crate::script::meant_among;
use crate::secrets::SecretValues;

/// Of the wrong values in one object, so many are reported.
const ERRORS_MAX: usize = 50;
const UNKNOWN_KIND_HINT: &str = "if it is a custom kind, add its CustomResourceDefinition, or leave it \
    out of a folder with {from: FOLDER, skip: [KIND]}";

impl Lint<'_> {
    pub(super) fn manifests(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        let defined = defined_kinds(spec);

        for (index, object) in spec.manifests.iter().enumerate() {
            self.own_manifest(&format!("/spec/manifests/{index}"), object, &defined);
        }
        for (index, entry) in spec.timeline.iter().enumerate() {
            for (number, object) in entry.apply.iter().enumerate() {
                let at = format!("/spec/timeline/{index}/apply/{number}");
                self.own_manifest(&at, object, &defined);
            }
        }

        for (pointer, object) in spec.snapshot.written_objects() {
            self.manifest(&format!("/spec/snapshot{pointer}"), object, &defined);
        }
    }

    /// One that the author wrote. A snapshot is a record of a real cluster, with all its fields.
    fn own_manifest(&mut self, at: &str, value: &Value, defined: &[Kind]) {
        let Some(object) = self.manifest(at, value, defined) else { return };
        for field in UnreadField::all_in(&object) {
            let inner = if field.path().is_empty() { "kind" } else { field.path() };
            self.warning(&format!("{at}{}", pointer_of_field(inner)), field.to_string(), None);
        }
    }

    /// Returns the object if it can be read. `defined` are the kinds that add-ons and other
    /// manifests define.
    fn manifest(&mut self, at: &str, value: &Value, defined: &[Kind]) -> Option<Object> {
        if !value.is_object() || value["kind"] == "List" {
            let hint = "give each object an entry of its own: `- apiVersion: …`".to_owned();
            self.error(at, "this is not one Kubernetes object", hint);
            return None;
        }

        let (object, unknown) = self.decode_past_errors(at, value, defined)?;
        for path in unknown {
            let (parent, _) = path.rsplit_once('.').unwrap_or(("", &path));
            let place = self.scenario.written(&format!("{at}{}", pointer_of_field(&path))).span();
            // If the field has no place of its own in the text, its parent stands in.
            let pointer = if place.is_some() {
                format!("{at}{}", pointer_of_field(&path))
            } else {
                format!("{at}{}", pointer_of_field(parent))
            };
            let hint = field_hint(&object, value, &path);
            self.error(&pointer, format!("unknown field \"{path}\""), hint);
        }
        Some(object)
    }

    /// Reports each value that cannot be read. Returns the object without them, and the paths of its
    /// unknown fields.
    fn decode_past_errors(
        &mut self,
        at: &str,
        value: &Value,
        defined: &[Kind],
    ) -> Option<(Object, Vec<String>)> {
        let is_its_kind = |kind: &&Kind| {
            value["kind"] == kind.info().name && value["apiVersion"] == *kind.api_version()
        };
        let mut rest = value.clone();

        for attempt in 0..ERRORS_MAX {
            let mut unknown = Vec::new();
            let read = match defined.iter().find(is_its_kind) {
                Some(kind) => Object::from_value(*kind, rest.clone(), &mut unknown),
                None => decode(rest.clone(), &mut unknown),
            };
            let error = match read {
                Ok(object) => return Some((object, unknown)),
                Err(error) => error,
            };

            // The field may be missing only because it was taken out here.
            if attempt > 0 && error.message.starts_with("missing field") {
                return None;
            }
            let inner = pointer_in(value, &error.path);
            self.bad_value(at, value, &inner, &error.message);
            if matches!(inner.as_str(), "/apiVersion" | "/kind") {
                return None;
            }

            // An item of a list stays, so that those behind it keep their indices.
            let (parent, step) = inner.rsplit_once('/')?;
            let key = step.replace("~1", "/").replace("~0", "~");
            if let Value::Object(fields) = rest.pointer_mut(parent)? {
                fields.remove(&key)?;
            } else {
                *rest.pointer_mut(&inner).filter(|it| it.is_boolean() || it.is_number())? =
                    "".into();
            }
        }
        None
    }

    /// `inner` is the pointer of the value within the object, and `message` is the decoder's.
    fn bad_value(&mut self, at: &str, object: &Value, inner: &str, message: &str) {
        let pointer = format!("{at}{inner}");
        let value = object.pointer(inner).unwrap_or(&Value::Null);
        let written = self.scenario.written(&pointer);
        let SourceText { text, spans, .. } = written.source;
        let bad = BadValue { text, spans, pointer: &written.pointer, value };

        let Diagnosis { message, hint, .. } = bad.diagnose(message);
        let is_unknown_kind = message.starts_with("no matches for kind");
        // Its definition may be among what could not be read.
        if is_unknown_kind && self.gaps.touch_any(&["cluster/addons", "manifests"]) {
            return;
        }
        let hint = hint.or_else(|| is_unknown_kind.then(|| kind_hint(object)));

        let is_of_secret = object["kind"] == "Secret";
        let secrets =
            if is_of_secret { SecretValues::in_text(text) } else { SecretValues::default() };
        self.error(&pointer, secrets.hide(&message), hint.map(|hint| secrets.hide(&hint)));
    }
}

fn kind_hint(object: &Value) -> String {
    let written = object["kind"].as_str().unwrap_or_default();
    let meant = meant_among(written, Kind::all().map(Kind::name));
    meant.map_or_else(|| UNKNOWN_KIND_HINT.to_owned(), |meant| format!("did you mean {meant}?"))
}

fn defined_kinds(spec: &ScenarioSpec) -> Vec<Kind> {
    let installed =
        spec.cluster.addons.iter().flat_map(|addon| addon.objects(&spec.cluster.dns.domain));
    let restored = spec.snapshot.written_objects().map(|(_, object)| object);
    let own = spec
        .manifests
        .iter()
        .chain(restored)
        .filter_map(|object| decode(object.clone(), &mut Vec::new()).ok());
    let definitions = installed.chain(own);
    definitions
        .flat_map(|object| {
            CustomResourceDefinition::of(&object).map(|object| kinds_of(object)).unwrap_or_default()
        })
        .collect()
}

/// `written` is the object with its unknown fields.
fn field_hint(object: &Object, written: &Value, path: &str) -> Option<String> {
    // A field that is right elsewhere has more likely slipped than been misspelt.
    if let Some(home) = field_suggestion::home(object.kind(), written, path) {
        let name = path.rsplit('.').next().unwrap_or(path);
        return Some(format!("`{name}` belongs under `{home}`"));
    }
    if let Some(close) =
        field_suggestion::suggest(object.kind(), &field_suggestion::path_steps(path))
    {
        return Some(format!("did you mean `{close}`?"));
    }

    let singular = object.kind().info().singular;
    let parent = path.rsplit_once('.').map_or("", |(parent, _)| parent);
    let explained =
        if parent.is_empty() { singular.to_owned() } else { format!("{singular}.{parent}") };
    let explained: String =
        explained.split('[').map(|part| part.rsplit(']').next().unwrap_or(part)).collect();
    Some(format!("`podlab kubectl -- explain {explained}` lists the fields"))
}

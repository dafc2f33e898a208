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
use crate::origins::SourceText;
use crate::spec::ScenarioSpec;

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

        let mut unknown = Vec::new();
        let is_its_kind = |kind: &&Kind| {
            value["kind"] == kind.info().name && value["apiVersion"] == *kind.api_version()
        };
        let read = match defined.iter().find(is_its_kind) {
            Some(kind) => Object::from_value(*kind, value.clone(), &mut unknown),
            None => decode(value.clone(), &mut unknown),
        };
        let object = match read {
            Ok(object) => object,
            Err(error) => {
                let inner = pointer_in(value, &error.path);
                let pointer = format!("{at}{inner}");
                let value = value.pointer(&inner).unwrap_or(&Value::Null);
                let written = self.scenario.written(&pointer);
                let SourceText { text, spans, .. } = written.source;
                let bad = BadValue { text, spans, pointer: &written.pointer, value };
                let Diagnosis { message, hint } = bad.diagnose(&error.message);
                let is_unknown_kind = message.starts_with("no matches for kind");
                let hint = hint.or_else(|| is_unknown_kind.then(|| UNKNOWN_KIND_HINT.to_owned()));
                self.error(&pointer, message, hint);
                return None;
            }
        };

        for path in unknown {
            let (parent, _) = path.rsplit_once('.').unwrap_or(("", &path));
            let place = self.scenario.written(&format!("{at}{}", pointer_of_field(&path))).span();
            // If the field has no place of its own in the text, its parent stands in.
            let pointer = if place.is_some() {
                format!("{at}{}", pointer_of_field(&path))
            } else {
                format!("{at}{}", pointer_of_field(parent))
            };
            self.error(&pointer, format!("unknown field \"{path}\""), field_hint(&object, &path));
        }
        Some(object)
    }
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

fn field_hint(object: &Object, path: &str) -> Option<String> {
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
    Some(format!("`podlab kubectl -- explain {explained}` shows what there is"))
}

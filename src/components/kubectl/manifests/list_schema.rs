//! Checks the items of a `List` against their schemas. The server never sees a `List`, so kubectl
//! does this itself, and one mistake keeps all items from being sent.
//!
//! Source: `kubectl/pkg/validation/validation.go`, `kube-openapi/pkg/util/proto/validation`.

use serde_json::{Map, Value};

use podlab_engine::SortedMap;
use podlab_model::schema;

use crate::json::{items, text_at};
use crate::output::kind_of;

/// The schemas that have been needed so far, by the names of their kinds.
#[derive(Default)]
pub(super) struct Schemas(SortedMap<&'static str, Value>);

impl Schemas {
    /// Custom objects, and other versions of built-in ones, are left to the server.
    pub(super) fn mistakes_in(&mut self, item: &Value) -> Vec<String> {
        let kind = kind_of(item).filter(|kind| kind.api_version() == text_at(item, "/apiVersion"));
        let Some(kind) = kind else { return Vec::new() };

        let root: &Value = self.0.entry(kind.name()).or_insert_with(|| schema::of(kind));
        let mut check = Check { root, mistakes: Vec::new() };
        check.value(item, kind.name(), root, text_at(root, "/title"));
        check.mistakes
    }
}

struct Check<'s> {
    root: &'s Value,
    mistakes: Vec<String>,
}

impl Check<'_> {
    /// `path` says where the value is in its object, and `name` which definition it has.
    fn value(&mut self, value: &Value, path: &str, definition: &Value, name: &str) {
        if let Some(reference) = definition["$ref"].as_str()
            && let Some(resolved) = schema::resolve(self.root, reference)
        {
            return self.value(value, path, resolved, reference.trim_start_matches("#/$defs/"));
        }

        let is_int_or_string = definition["x-kubernetes-int-or-string"] == true;
        let type_ = if is_int_or_string { "string" } else { text_at(definition, "/type") };
        let expected = match (type_, value) {
            ("object", Value::Object(fields)) => {
                return self.fields(fields, path, definition, name);
            }
            ("array", Value::Array(all)) => {
                for (index, item) in all.iter().enumerate() {
                    let inner = format!("{path}[{index}]");
                    if item.is_null() {
                        self.add(path, &format!("unknown object type \"nil\" in {inner}"));
                    }
                    self.value(item, &inner, &definition["items"], name);
                }
                return;
            }
            // Every scalar passes for a string.
            ("", _)
            | (_, Value::Null)
            | ("string", Value::String(_) | Value::Number(_) | Value::Bool(_))
            | ("integer" | "number", Value::Number(_))
            | ("boolean", Value::Bool(_)) => return,
            ("object", _) => "map",
            (other, _) => other,
        };

        let found = type_name(value);
        self.add(path, &format!("invalid type for {name}: got {found:?}, expected {expected:?}"));
    }

    fn fields(&mut self, fields: &Map<String, Value>, path: &str, definition: &Value, name: &str) {
        let known = &definition["properties"];
        for (key, value) in fields.iter().filter(|(_, value)| !value.is_null()) {
            let inner = format!("{path}.{key}");
            match known.get(key) {
                Some(field) => self.value(value, &inner, field, &format!("{name}.{key}")),
                None if known.is_null() => {
                    self.value(value, &inner, &definition["additionalProperties"], name);
                }
                None => self.add(path, &format!("unknown field {key:?} in {name}")),
            }
        }

        // The wire types always have metadata; upstream does not require it.
        let required = items(&definition["required"]).iter().filter_map(Value::as_str);
        for key in required.filter(|key| *key != "metadata") {
            if fields.get(key).is_none_or(Value::is_null) {
                self.add(path, &format!("missing required field {key:?} in {name}"));
            }
        }
    }

    fn add(&mut self, path: &str, mistake: &str) {
        self.mistakes.push(format!("ValidationError({path}): {mistake}"));
    }
}

fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Object(_) => "map",
        Value::Array(_) => "array",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "number",
        Value::Number(_) => "integer",
        Value::String(_) | Value::Null => "string",
    }
}

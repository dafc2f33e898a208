//! Schema-aware conversion of custom resources to CEL values: formatted strings become timestamps,
//! durations or bytes, a `number` becomes a `double`, and field names are escaped to valid
//! identifiers.
//!
//! Source: `apiserver/pkg/cel/common/values.go`, `apiserver/pkg/cel/escaping.go`. Not modelled: the
//! special equality and concatenation of `set` and `map` lists.

use std::sync::Arc;

use ::cel::Value as Computed;
use ::cel::common::types::{CelBytes, CelDouble};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

use super::value::{self, Any, List, Map};
use super::{ENVIRONMENT, Scope, build_context};
use crate::apiextensions::JSONSchemaProps;
use crate::custom_schema::{field, items};

/// CEL's reserved words.
pub(super) const RESERVED: [&str; 21] = [
    "true",
    "false",
    "null",
    "in",
    "as",
    "break",
    "const",
    "continue",
    "else",
    "for",
    "function",
    "if",
    "import",
    "let",
    "loop",
    "package",
    "namespace",
    "return",
    "var",
    "void",
    "while",
];

pub(super) fn convert(value: &Value, schema: &JSONSchemaProps) -> Any {
    match value {
        Value::Object(fields) => Box::new(Map::new(
            fields.iter().map(|(name, value)| convert_entry(name, value, schema)),
        )),
        Value::Array(elements) => match items(schema) {
            Some(schema) => {
                Box::new(List::new(elements.iter().map(|element| convert(element, schema))))
            }
            None => value::from_json(value),
        },
        Value::String(text) => convert_formatted_string(text, schema.format.as_deref())
            .unwrap_or_else(|| value::text(text.as_str())),
        Value::Number(amount) if schema.type_.as_deref() == Some("number") => {
            Box::new(CelDouble::from(amount.as_f64().unwrap_or_default()))
        }
        other => value::from_json(other),
    }
}

/// `parent` is the schema of the object that has this entry.
fn convert_entry(name: &str, value: &Value, parent: &JSONSchemaProps) -> (String, Any) {
    let typed = match field(parent, name) {
        Some(schema) => convert(value, schema),
        None => value::from_json(value),
    };

    // Only declared properties are escaped, not map keys.
    let is_property = parent.properties.as_ref().is_some_and(|names| names.contains_key(name));
    let key = if is_property { escape_field_name(name) } else { name.to_owned() };
    (key, typed)
}

pub(super) fn escape_field_name(name: &str) -> String {
    if RESERVED.contains(&name) {
        return format!("__{name}__");
    }
    let dunder = name.replace("__", "__underscores__");
    dunder.replace('.', "__dot__").replace('-', "__dash__").replace('/', "__slash__")
}

/// `None` if the value stays a string.
fn convert_formatted_string(text: &str, format: Option<&str>) -> Option<Any> {
    let (function, text) = match format? {
        "date-time" => ("timestamp(text)", text.to_owned()),
        "date" => ("timestamp(text)", format!("{text}T00:00:00Z")),
        "duration" => ("duration(text)", text.to_owned()),
        "byte" => {
            let bytes = BASE64_STANDARD.decode(text).ok()?;
            return Some(Box::new(CelBytes::from(bytes)));
        }
        _ => return None,
    };

    // CEL's own conversion functions parse the text, so both accept the same forms.
    let program = ENVIRONMENT.compile(function).ok()?;
    let scope = Scope::default().with("text", &Value::from(text));
    let context = build_context(&scope, Arc::clone(&ENVIRONMENT)).ok()?;
    Some(Computed::resolve_val(program.expression(), &context).ok()?.clone_as_boxed())
}

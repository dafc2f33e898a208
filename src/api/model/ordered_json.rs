//! JSON encoding as the API server does it: fields in Go declaration order, with a trailing
//! newline.
//!
//! Source: `apimachinery/pkg/runtime/serializer/json`, which leaves it to `encoding/json`.

use podlab_engine::SortedSet;
use serde_json::{Map, Value};

use super::api_types::{Cardinality, Fields, MessageId, Type};
use super::json_text;

/// Written first; these are not among the protobuf fields.
const TYPE_META: [&str; 2] = ["kind", "apiVersion"];

/// Fields that occur only in top-level objects, lists and discovery documents.
const TOP_LEVEL_MARKERS: [&str; 6] = [
    "metadata",
    "items",
    "groupVersion",
    "groups",
    "preferredVersion",
    "serverAddressByClientCIDRs",
];

/// A field of a Go type.
#[derive(Clone, Copy)]
struct Declared<'a> {
    name: &'a str,
    /// The type of the value, or of its items or entries.
    message: Option<MessageId>,
    cardinality: Cardinality,
}

impl<'a> Declared<'a> {
    /// A field of which only the name is known.
    fn untyped(name: &'a str) -> Self {
        Self { name, message: None, cardinality: Cardinality::Single }
    }
}

/// Encodes an object or a list.
#[must_use]
pub fn encode(object: &Value) -> String {
    let mut text = String::new();
    write(&mut text, object, message_of(object));
    text.push('\n');
    text
}

/// Encodes an object after `patch` was applied: maps that the patch touched have sorted keys, the
/// rest keeps declaration order.
/// Source: evanphx/json-patch, which decodes lazily.
#[must_use]
pub fn encode_patched(object: &Value, patch: &Value) -> String {
    let mut text = String::new();
    write_patched(&mut text, object, patch, message_of(object));
    text
}

fn message_of(object: &Value) -> Option<MessageId> {
    let api_version = object["apiVersion"].as_str().unwrap_or_default();
    let kind = object["kind"].as_str().unwrap_or_default();
    Fields::get().message_for_kind(api_version, kind)
}

fn write_patched(text: &mut String, value: &Value, patch: &Value, message: Option<MessageId>) {
    let (Value::Object(fields), Value::Object(changes)) = (value, patch) else {
        return write(text, value, message);
    };

    let mut known = Vec::new();
    collect_declared_fields(message, &mut known);

    text.push('{');
    for (index, (name, value)) in fields.iter().enumerate() {
        let declared = known.iter().copied().find(|field| field.name == name);
        let field = declared.unwrap_or(Declared::untyped(name));
        write_key(text, index, name);
        match changes.get(name) {
            Some(change) => write_patched(text, value, change, field.message),
            None => write_field(text, value, field),
        }
    }
    text.push('}');
}

fn write(text: &mut String, value: &Value, message: Option<MessageId>) {
    // The data of a ControllerRevision is compared byte for byte with a map that Go has encoded.
    let is_raw = matches!(message, Some((_, "RawExtension"))) && value.get("kind").is_none();

    match value {
        _ if is_raw => text.push_str(&json_text::compact(value)),
        Value::Object(fields) => write_object(text, fields, message),
        Value::Array(items) => {
            text.push('[');
            for (index, item) in items.iter().enumerate() {
                if index > 0 {
                    text.push(',');
                }
                write(text, item, message);
            }
            text.push(']');
        }
        scalar => text.push_str(&json_text::compact(scalar)),
    }
}

fn write_object(text: &mut String, fields: &Map<String, Value>, message: Option<MessageId>) {
    // Candidates in the order of output; a name counts where it first appears, so fields that the
    // Go type does not declare come last.
    let mut order = Vec::new();
    if TOP_LEVEL_MARKERS.iter().any(|name| fields.contains_key(*name)) {
        order.extend(TYPE_META.map(Declared::untyped));
    }
    collect_declared_fields(message, &mut order);
    order.push(Declared::untyped("metadata"));
    order.extend(fields.keys().map(|name| Declared::untyped(name)));

    let mut written = SortedSet::new();
    text.push('{');
    for field in order {
        if let Some(value) = fields.get(field.name)
            && written.insert(field.name)
        {
            write_key(text, written.len() - 1, field.name);
            write_field(text, value, field);
        }
    }
    text.push('}');
}

fn write_field(text: &mut String, value: &Value, field: Declared<'_>) {
    match (field.cardinality, value) {
        (Cardinality::Map, Value::Object(entries)) => write_map(text, entries, field.message),
        _ => write(text, value, field.message),
    }
}

/// Writes the entries sorted by key.
fn write_map(text: &mut String, entries: &Map<String, Value>, message: Option<MessageId>) {
    text.push('{');
    for (index, (key, value)) in entries.iter().enumerate() {
        write_key(text, index, key);
        write(text, value, message);
    }
    text.push('}');
}

/// Writes what precedes the value of the entry at `index` of an object.
fn write_key(text: &mut String, index: usize, key: &str) {
    if index > 0 {
        text.push(',');
    }
    text.push_str(&json_text::compact(&Value::from(key)));
    text.push(':');
}

/// Appends the fields of a message in declaration order, flattening inlined messages.
fn collect_declared_fields(message: Option<MessageId>, order: &mut Vec<Declared<'_>>) {
    let Some(message) = message.and_then(|id| Fields::get().message(id)) else { return };
    for field in &message.fields {
        let inner = if let Type::Message(id) = field.type_ { Some(id) } else { None };
        match field.json {
            Some(name) => {
                order.push(Declared { name, message: inner, cardinality: field.cardinality })
            }
            None => collect_declared_fields(inner, order),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn fields_are_in_go_declaration_order() {
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"b": "1", "a": "<"}, "name": "web", "uid": "u"},
            "spec": {"containers": [{"image": "nginx", "name": "web"}], "nodeName": "n", "volumes": [{"emptyDir": {}, "name": "v"}]},
            "status": {"phase": "Running"}});
        assert_eq!(
            encode(&pod),
            "{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"web\",\"uid\":\"u\",\"labels\":{\"a\":\"\\u003c\",\"b\":\"1\"}},\
             \"spec\":{\"volumes\":[{\"name\":\"v\",\"emptyDir\":{}}],\"containers\":[{\"name\":\"web\",\"image\":\"nginx\"}],\
             \"nodeName\":\"n\"},\"status\":{\"phase\":\"Running\"}}\n"
        );
    }

    #[test]
    fn unknown_kinds_start_with_type_and_metadata() {
        let own = json!({"apiVersion": "example.com/v1", "kind": "Y", "metadata": {"name": "a"}, "data": 1});
        assert_eq!(
            encode(&own),
            "{\"kind\":\"Y\",\"apiVersion\":\"example.com/v1\",\"metadata\":{\"name\":\"a\"},\"data\":1}\n"
        );
    }
}

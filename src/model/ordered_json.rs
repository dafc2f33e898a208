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

/// Encodes an object or a list.
#[must_use]
pub fn encode(object: &Value) -> String {
    let string_field = |name: &str| object[name].as_str().unwrap_or_default();
    let message = Fields::get().message_for_kind(string_field("apiVersion"), string_field("kind"));
    let mut text = String::new();
    write(&mut text, object, message);
    text.push('\n');
    text
}

/// Encodes an object after `patch` was applied: maps that the patch touched have sorted keys, the
/// rest keeps declaration order.
/// Source: evanphx/json-patch, which decodes lazily.
#[must_use]
pub fn encode_patched(object: &Value, patch: &Value) -> String {
    let string_field = |name: &str| object[name].as_str().unwrap_or_default();
    let message = Fields::get().message_for_kind(string_field("apiVersion"), string_field("kind"));
    let mut text = String::new();
    write_patched(&mut text, object, patch, message);
    text
}

fn write_patched(text: &mut String, value: &Value, patch: &Value, message: Option<MessageId>) {
    let (Value::Object(fields), Value::Object(changes)) = (value, patch) else {
        return write(text, value, message);
    };

    let mut known = Vec::new();
    collect_declared_fields(message, &mut known);
    let pairs = fields.iter().map(|(name, value)| {
        let field = known.iter().find(|(one, ..)| one == name);
        let (inner, shape) =
            field.map_or((None, Cardinality::Single), |(_, inner, shape)| (*inner, *shape));
        move |text: &mut String| {
            text.push_str(&json_text::compact(&Value::from(name.as_str())));
            text.push(':');
            match (changes.get(name), shape, value) {
                (Some(change), ..) => write_patched(text, value, change, inner),
                (None, Cardinality::Map, Value::Object(entries)) => write_map(text, entries, inner),
                _ => write(text, value, inner),
            }
        }
    });
    write_joined(text, ('{', '}'), pairs);
}

fn write(text: &mut String, value: &Value, message: Option<MessageId>) {
    match value {
        Value::Object(fields) => write_object(text, fields, message),
        Value::Array(items) => {
            let items =
                items.iter().map(|item| move |text: &mut String| write(text, item, message));
            write_joined(text, ('[', ']'), items);
        }
        scalar => text.push_str(&json_text::compact(scalar)),
    }
}

fn write_object(text: &mut String, fields: &Map<String, Value>, message: Option<MessageId>) {
    // Candidates in the order of output; a name counts where it first appears, so fields that the
    // Go type does not declare come last.
    let plain = |name| (name, None, Cardinality::Single);
    let is_top_level = TOP_LEVEL_MARKERS.iter().any(|name| fields.contains_key(*name));
    let mut names: Vec<_> = TYPE_META.into_iter().filter(|_| is_top_level).map(plain).collect();
    collect_declared_fields(message, &mut names);
    names.push(plain("metadata"));
    names.extend(fields.keys().map(|name| plain(name.as_str())));

    let mut seen = SortedSet::new();
    let present = names.into_iter().filter(|(name, ..)| seen.insert(*name));
    let present = present
        .filter_map(|(name, message, shape)| Some((name, fields.get(name)?, message, shape)));

    let pairs = present.map(|(name, value, message, shape)| {
        move |text: &mut String| {
            text.push_str(&json_text::compact(&Value::from(name)));
            text.push(':');
            match (shape, value) {
                (Cardinality::Map, Value::Object(entries)) => write_map(text, entries, message),
                _ => write(text, value, message),
            }
        }
    });

    write_joined(text, ('{', '}'), pairs);
}

/// Writes the entries sorted by key.
fn write_map(text: &mut String, entries: &Map<String, Value>, message: Option<MessageId>) {
    let pairs = entries.iter().map(|(key, value)| {
        move |text: &mut String| {
            text.push_str(&json_text::compact(&Value::from(key.as_str())));
            text.push(':');
            write(text, value, message);
        }
    });
    write_joined(text, ('{', '}'), pairs);
}

fn write_joined(
    text: &mut String,
    (open, close): (char, char),
    parts: impl Iterator<Item = impl FnOnce(&mut String)>,
) {
    text.push(open);
    for (index, part) in parts.enumerate() {
        if index > 0 {
            text.push(',');
        }
        part(text);
    }
    text.push(close);
}

/// Appends the fields of a message in declaration order, flattening inlined messages.
fn collect_declared_fields(
    message: Option<MessageId>,
    order: &mut Vec<(&str, Option<MessageId>, Cardinality)>,
) {
    for field in message
        .and_then(|id| Fields::get().message(id))
        .into_iter()
        .flat_map(|message| &message.fields)
    {
        let inner = if let Type::Message(id) = field.type_ { Some(id) } else { None };
        match field.json {
            Some(name) => order.push((name, inner, field.cardinality)),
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

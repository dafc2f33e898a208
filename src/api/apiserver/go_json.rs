//! Formats type errors as Go's JSON decoder does.
//!
//! Source: `encoding/json` of Go, `UnmarshalTypeError.Error`.

use podlab_model::api_types::{Cardinality, Fields, MessageId, Type};
use podlab_model::decode::DecodeError;
use podlab_model::{Kind, json_error};

/// `json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32`.
#[must_use]
pub(super) fn unmarshal_error(kind: Kind, error: &DecodeError) -> String {
    if let Some(base64_error) = base64_error(error) {
        return base64_error;
    }
    if error.path.is_empty() && !error.message.starts_with("invalid type") {
        return error.message.clone();
    }

    let found = found_type(&error.message);
    let expected = expected_type(&error.message);
    let path = without_map_keys(kind, &without_indices(&error.path));
    let field = format!("{}.{path}", enclosing_struct(kind, &path));
    json_error::described_field_mismatch(found, &field, expected)
}

/// Go's message, if the error is about a field of bytes that is not base64.
pub(super) fn base64_error(error: &DecodeError) -> Option<String> {
    let is_from_go = error.message.starts_with("illegal base64 data");
    is_from_go
        .then(|| error.message.clone())
        .or_else(|| json_error::describe_base64(&error.message))
}

/// The message of the unstructured converter, which strategic merge patches go through:
/// `cannot restore slice from map`.
///
/// Source: `apimachinery/pkg/runtime/converter.go`, `fromUnstructured`.
#[must_use]
pub(super) fn conversion_error(error: &DecodeError) -> String {
    let found = match found_type(&error.message) {
        "object" => "map",
        "array" => "slice",
        "number" if error.message.contains("floating") => "float64",
        "number" => "int64",
        other => other,
    };

    match error.message.rsplit("expected ").next().unwrap_or_default() {
        "a sequence" => format!("cannot restore slice from {found}"),
        "a map" => format!("cannot restore map from {found}"),
        structure
            if structure
                .trim_start_matches("struct ")
                .starts_with(|letter: char| letter.is_ascii_uppercase()) =>
        {
            format!("cannot restore struct from: {found}")
        }
        _ => format!("unrecognized type: {}", expected_type(&error.message)),
    }
}

/// The JSON type that a serde error reports as found, under Go's name.
fn found_type(message: &str) -> &'static str {
    let kinds = [
        ("string", "string"),
        ("boolean", "bool"),
        ("integer", "number"),
        ("floating", "number"),
        ("map", "object"),
        ("sequence", "array"),
        ("null", "null"),
    ];
    let rest = message.strip_prefix("invalid type: ").unwrap_or(message);
    kinds.iter().find(|(word, _)| rest.starts_with(word)).map_or("value", |(_, go)| go)
}

/// The Go type that corresponds to what a serde error reports as expected.
fn expected_type(message: &str) -> &str {
    let rest = message.rsplit("expected ").next().unwrap_or_default();
    let word = rest.split(" at line").next().unwrap_or(rest);
    match word {
        "i32" => "int32",
        "i64" => "int64",
        "a string" => "string",
        "a boolean" => "bool",
        "a map" => "map[string]string",
        "a sequence" => "[]string",
        "f64" => "float64",
        other => other.strip_prefix("struct ").unwrap_or(other),
    }
}

fn without_indices(path: &str) -> String {
    let mut plain = String::with_capacity(path.len());
    let mut depth = 0_usize;
    for letter in path.chars() {
        match letter {
            '[' => depth += 1,
            ']' => depth = depth.saturating_sub(1),
            _ if depth == 0 => plain.push(letter),
            _ => {}
        }
    }
    plain
}

/// Truncates the path at the first map: Go does not report the key at which it failed.
fn without_map_keys(kind: Kind, path: &str) -> String {
    let fields = Fields::get();
    let mut holder = fields.message_for_kind(&kind.api_version(), kind.name());
    let mut known = Vec::new();
    for step in path.split('.') {
        known.push(step);
        let message = holder.and_then(|id| fields.message(id));
        let field = message
            .and_then(|message| message.fields.iter().find(|field| field.json == Some(step)));
        if field.is_some_and(|field| field.cardinality == Cardinality::Map) {
            return known.join(".");
        }
        holder = holder.and_then(|id| field_message(fields, id, step));
    }
    path.to_owned()
}

/// The name of the Go struct that holds the field.
fn enclosing_struct(kind: Kind, path: &str) -> String {
    let fields = Fields::get();
    let mut holder = fields.message_for_kind(&kind.api_version(), kind.name());
    let steps: Vec<_> = path.split('.').collect();
    for step in &steps[..steps.len() - 1] {
        holder = holder.and_then(|id| field_message(fields, id, step));
    }
    holder.map_or_else(|| kind.name().to_owned(), |(_, name)| name.to_owned())
}

/// The message type of a field, searching inlined structs too (`volumes[].emptyDir`).
fn field_message(fields: &Fields, message: MessageId, name: &str) -> Option<MessageId> {
    fields.message(message)?.fields.iter().find_map(|field| match (field.json, field.type_) {
        (Some(json), Type::Message(id)) if json == name => Some(id),
        (None, Type::Message(id)) => field_message(fields, id, name),
        _ => None,
    })
}

//! Formats type errors as Go's JSON decoder does.
//!
//! Source: `encoding/json` of Go, `UnmarshalTypeError.Error`.

use podlab_model::api_types::{Cardinality, Field, Fields, MessageId, Type};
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
    let path = without_map_keys(kind, &without_indices(&error.path));
    let holder = enclosing_struct(kind, &path);

    let name = path.rsplit_once('.').map_or(&*path, |(_, name)| name);
    let declared = holder.and_then(|id| find_field(Fields::get(), id, name));
    let expected = declared_type(expected_type(&error.message), declared);

    let field = format!("{}.{path}", holder.map_or(kind.name(), |(_, name)| name));
    json_error::described_field_mismatch(found, &field, &expected)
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
    let rest = message.trim_prefix("invalid type: ");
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
        other => other.trim_prefix("struct "),
    }
}

/// serde names neither the elements of a list nor the package of a struct, so they are taken from
/// the field: `[]v1.Container`.
fn declared_type(expected: &str, field: Option<&Field>) -> String {
    let qualified = |(package, name): MessageId| {
        format!("{}.{name}", package.rsplit_once('.').map_or(package, |(_, last)| last))
    };

    match (expected, field.map(|field| field.type_)) {
        ("[]string", Some(Type::Message(id))) => format!("[]{}", qualified(id)),
        ("[]string", Some(Type::Int)) => "[]int32".to_owned(),
        ("[]string", Some(Type::Long)) => "[]int64".to_owned(),
        ("map[string]string", Some(Type::Message((_, "Quantity")))) => "v1.ResourceList".to_owned(),
        (_, Some(Type::Message(id @ (_, name)))) if name == expected => qualified(id),
        _ => expected.to_owned(),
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

/// The Go struct that holds the field.
fn enclosing_struct(kind: Kind, path: &str) -> Option<MessageId> {
    let fields = Fields::get();
    let root = fields.message_for_kind(&kind.api_version(), kind.name())?;
    let Some((parents, _)) = path.rsplit_once('.') else { return Some(root) };
    parents.split('.').try_fold(root, |id, step| field_message(fields, id, step))
}

fn field_message(fields: &Fields, message: MessageId, name: &str) -> Option<MessageId> {
    match find_field(fields, message, name)?.type_ {
        Type::Message(id) => Some(id),
        _ => None,
    }
}

/// Searches inlined structs too (`volumes[].emptyDir`).
fn find_field<'f>(fields: &'f Fields, message: MessageId, name: &str) -> Option<&'f Field> {
    fields.message(message)?.fields.iter().find_map(|field| match (field.json, field.type_) {
        (Some(json), _) if json == name => Some(field),
        (None, Type::Message(id)) => find_field(fields, id, name),
        _ => None,
    })
}

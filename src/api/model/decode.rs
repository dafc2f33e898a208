//! Decoding of JSON into typed objects. Type errors carry their path; unknown fields are collected.

use serde_json::Value;
use thiserror::Error;

use super::kind::Kind;
use super::object::Object;

#[derive(Clone, Debug, Error, PartialEq, Eq)]
#[error("{path}{}{message}", if path.is_empty() { "" } else { ": " })]
pub struct DecodeError {
    /// The field path, such as `spec.containers[0].env[0].value`; empty for the root.
    pub path: String,
    /// What was found and expected.
    pub message: String,
}

/// Decodes an object according to its `apiVersion` and `kind`.
///
/// # Errors
/// When either is missing or no such kind is served, or when a field has the wrong type.
pub fn decode(value: Value, unknown: &mut Vec<String>) -> Result<Object, DecodeError> {
    let text =
        |field: &str| value.get(field).and_then(Value::as_str).unwrap_or_default().to_owned();
    let api_version = text("apiVersion");
    let kind = text("kind");
    let error = |message: String| DecodeError { path: String::new(), message };

    if kind.is_empty() {
        return Err(error("Object 'Kind' is missing".into()));
    }
    if api_version.is_empty() {
        return Err(error("Object 'apiVersion' is missing".into()));
    }

    let Some(known) = Kind::from_gvk(&api_version, &kind) else {
        return Err(error(format!("no matches for kind \"{kind}\" in version \"{api_version}\"")));
    };
    Object::from_value(known, value, unknown)
}

/// Go skips line breaks in base64, and both kustomize and the tool `base64` write them.
pub(crate) fn join_base64_lines(kind: Kind, object: &mut Value) {
    let field = match kind {
        Kind::Secret => "data",
        Kind::ConfigMap => "binaryData",
        _ => return,
    };
    for (_, value) in object.get_mut(field).and_then(Value::as_object_mut).into_iter().flatten() {
        if let Value::String(text) = value {
            text.retain(|letter| !matches!(letter, '\r' | '\n'));
        }
    }
}

//! What kubectl checks in a document before it sends anything: its kind, its metadata, and the
//! items of a `List`.
//!
//! Source: `kubectl/pkg/validation`, `cli-runtime/pkg/resource/metadata_decoder.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::FieldValidation;
use podlab_model::{json_error, json_text};

use super::Document;
use super::list_schema::Schemas;
use crate::failure::Failure;
use crate::json::{items, text_at};

const NO_OBJECT: &str = "invalid object to validate";

/// A document that fails validation ends its file.
pub(super) fn validate(documents: &[Document], validation: FieldValidation) -> Arc<[Document]> {
    let mut valid = Vec::new();
    let mut ended = None;
    for document in documents {
        let Ok((source, value)) = document else {
            valid.push(document.clone());
            continue;
        };
        if ended == Some(source) {
            continue;
        }

        match why_invalid(value, validation) {
            None => valid.push(document.clone()),
            Some(why) => {
                valid.push(Err(validation_error(source, &why)));
                ended = Some(source);
            }
        }
    }
    valid.into()
}

fn validation_error(source: &str, why: &str) -> Failure {
    Failure::client(format!(
        "error validating {source:?}: error validating data: {why}; if you choose to ignore these \
         errors, turn validation off with --validate=false"
    ))
}

/// What kubectl's own validation says of a document; `None` if it passes.
pub(crate) fn why_invalid(document: &Value, validation: FieldValidation) -> Option<String> {
    if validation == FieldValidation::Ignore {
        return None;
    }

    let mut mistakes = type_mistakes(document);
    let is_list = document["apiVersion"] == "v1" && document["kind"] == "List";
    if is_list && validation == FieldValidation::Strict {
        let Some(items) = document["items"].as_array() else { return Some(NO_OBJECT.to_owned()) };
        let mut schemas = Schemas::default();
        for item in items {
            mistakes.extend(type_mistakes(item));
            mistakes.extend(schemas.mistakes_in(item));
        }
    }

    let failures = mistakes.into_iter().map(Failure::Client).collect();
    Failure::aggregate(failures).err().map(|failure| failure.message())
}

/// Source: `getObjectKind`.
fn type_mistakes(object: &Value) -> Vec<String> {
    if !object.is_object() {
        return vec![NO_OBJECT.to_owned()];
    }
    let mistake = |field: &str| match &object[field] {
        Value::String(_) => None,
        Value::Null => Some(format!("{field} not set")),
        _ => Some(format!("{field} isn't string type")),
    };
    ["apiVersion", "kind"].into_iter().filter_map(mistake).collect()
}

/// Why the kind or the metadata cannot be decoded. Source: `metadataValidatingDecoder`.
pub(super) fn decoding_error(value: &Value) -> Option<String> {
    if !value.is_object() {
        return Some(json_error::value_mismatch(value, "unstructured.detector"));
    }
    if text_at(value, "/kind").is_empty() {
        return Some(format!("Object 'Kind' is missing in '{}'", json_text::compact(value)));
    }

    match &value["metadata"] {
        Value::Object(metadata) => metadata.iter().find_map(|(name, value)| {
            field_error(name, value, &format!("ObjectMeta.metadata.{name}"))
        }),
        other => mismatch(other, Value::is_object, "metadataOnlyObject.metadata", "v1.ObjectMeta"),
    }
}

fn field_error(name: &str, value: &Value, field: &str) -> Option<String> {
    let text = |value: &Value| mismatch(value, Value::is_string, field, "string");
    match name {
        "name" | "generateName" | "namespace" | "resourceVersion" | "selfLink" => text(value),
        "uid" => mismatch(value, Value::is_string, field, "types.UID"),
        "generation" | "deletionGracePeriodSeconds" => {
            mismatch(value, Value::is_i64, field, "int64")
        }
        "creationTimestamp" | "deletionTimestamp" => text(value).or_else(|| {
            let time = value.as_str().filter(|time| time.parse::<jiff::Timestamp>().is_err())?;
            Some(format!("parsing time {time:?} as \"2006-01-02T15:04:05Z07:00\": cannot parse it"))
        }),
        "labels" | "annotations" => mismatch(value, Value::is_object, field, "map[string]string")
            .or_else(|| value.as_object()?.values().find_map(text)),
        "finalizers" => mismatch(value, Value::is_array, field, "[]string")
            .or_else(|| items(value).iter().find_map(text)),
        "managedFields" => mismatch(value, Value::is_array, field, "[]v1.ManagedFieldsEntry"),
        "ownerReferences" => mismatch(value, Value::is_array, field, "[]v1.OwnerReference")
            .or_else(|| items(value).iter().find_map(|owner| owner_error(owner, field))),
        _ => None,
    }
}

fn owner_error(owner: &Value, field: &str) -> Option<String> {
    mismatch(owner, Value::is_object, field, "v1.OwnerReference").or_else(|| {
        owner.as_object()?.iter().find_map(|(name, value)| {
            let field = format!("OwnerReference.metadata.ownerReferences.{name}");
            match name.as_str() {
                "controller" | "blockOwnerDeletion" => {
                    mismatch(value, Value::is_boolean, &field, "bool")
                }
                "apiVersion" | "kind" | "name" | "uid" => field_error("name", value, &field),
                _ => None,
            }
        })
    })
}

/// Go's error for a value that does not fit its field. Null fits every field.
fn mismatch(value: &Value, fits: fn(&Value) -> bool, field: &str, go_type: &str) -> Option<String> {
    (!value.is_null() && !fits(value)).then(|| json_error::field_mismatch(value, field, go_type))
}

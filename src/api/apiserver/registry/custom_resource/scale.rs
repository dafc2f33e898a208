//! Validation of the fields that the `scale` subresource of a custom resource reads.
//!
//! Source: `apiextensions-apiserver/pkg/registry/customresource/validator.go`.

use podlab_model::CustomObject;
use podlab_model::patch::go_print;
use serde_json::Value;

use crate::field_errors::Errors;

pub(super) fn check_spec(object: &CustomObject, errors: &mut Errors) {
    if let Some(scale) = &object.kind.definition().scale {
        check_replicas(object, &scale.spec_replicas_path, errors);
    }
}

pub(super) fn check_status(object: &CustomObject, errors: &mut Errors) {
    let Some(scale) = &object.kind.definition().scale else { return };
    check_replicas(object, &scale.status_replicas_path, errors);

    if let Some(path) = &scale.label_selector_path
        && let Some(selector) = object.get_path(path).filter(|value| !value.is_string())
    {
        errors.invalid(path, "", accessor_error(path, selector, "string"));
    }
}

fn check_replicas(object: &CustomObject, path: &str, errors: &mut Errors) {
    let Some(value) = object.get_path(path) else { return };
    match value.as_i64() {
        None => errors.invalid(path, 0, accessor_error(path, value, "int64")),
        Some(count) if count < 0 => errors.invalid(path, count, "should be a non-negative integer"),
        Some(count) if count > i32::MAX.into() => {
            errors.invalid(path, count, format!("should be less than or equal to {}", i32::MAX))
        }
        Some(_) => {}
    }
}

/// Source: `unstructured.NestedInt64`, `NestedString`.
fn accessor_error(path: &str, value: &Value, expected: &str) -> String {
    let go_type = match value {
        Value::Null => "<nil>",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_i64() => "int64",
        Value::Number(_) => "float64",
        Value::String(_) => "string",
        Value::Array(_) => "[]interface {}",
        Value::Object(_) => "map[string]interface {}",
    };
    let shown = go_print(value);
    format!("{path} accessor error: {shown} is of the type {go_type}, expected {expected}")
}

//! Validation of the fields that a schema marks with `x-kubernetes-embedded-resource`.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/objectmeta/validation.go`.

use podlab_model::metav1::ObjectMeta;
use podlab_model::{Meta, names};
use serde_json::Value;

use super::field::{Field, MapKeys};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::metadata;

pub(super) fn check(field: &Field<'_>, errors: &mut Errors) {
    for child in field.children(MapKeys::Bracketed) {
        if child.schema.x_kubernetes_embedded_resource == Some(true) && child.value.is_object() {
            errors.append_under(&child.path, check_resource(child.value));
        }
        check(&child, errors);
    }
}

fn check_resource(resource: &Value) -> Errors {
    let mut errors = Errors::default();

    if let Some(version) = required_text(resource, "apiVersion", &mut errors)
        && version.matches('/').count() > 1
    {
        errors.invalid("apiVersion", version, format!("unexpected GroupVersion string: {version}"));
    }

    if let Some(kind) = required_text(resource, "kind", &mut errors) {
        let prefix = "may have mixed case, but should otherwise match: ";
        errors.joined_invalid("kind", kind, prefix, &names::dns1035_label(&kind.to_lowercase()));
    }

    if let Some(value) = resource.get("metadata").filter(|value| !value.is_null()) {
        match podlab_model::from_value::<ObjectMeta>(value.clone()) {
            Ok(meta) => check_metadata(&meta, &mut errors),
            Err(error) => errors.invalid("metadata", value.clone(), error),
        }
    }
    errors
}

fn required_text<'v>(resource: &'v Value, name: &str, errors: &mut Errors) -> Option<&'v str> {
    match resource.get(name) {
        Some(Value::String(text)) if !text.is_empty() => return Some(text),
        Some(Value::String(_)) => errors.invalid(name, "", "must not be empty"),
        Some(other) => errors.invalid(name, other.clone(), "must be a string"),
        None => errors.required(name, ""),
    }
    None
}

/// An embedded resource needs neither a name nor a namespace.
fn check_metadata(meta: &ObjectMeta, errors: &mut Errors) {
    errors.all_invalid("metadata.name", meta.name(), names::path_segment_name(meta.name()));

    let namespace = meta.namespace();
    if !namespace.is_empty() {
        errors.all_invalid("metadata.namespace", namespace, names::dns1123_label(namespace));
    }

    metadata::validate_labels_and_annotations(meta, Path::new("metadata"), errors);
}

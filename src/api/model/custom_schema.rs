//! Pruning and defaulting of custom resources by their structural schema.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting}`.

use serde_json::Value;

use super::api_types::{Fields, META};
use super::apiextensions::{JSONSchemaProps, JSONSchemaPropsOrArray, JSONSchemaPropsOrBool};

/// Fields that are always allowed at the root and in embedded resources.
const OBJECT_FIELDS: [&str; 3] = ["apiVersion", "kind", "metadata"];

/// The schema of the elements of a list.
#[must_use]
pub fn items(schema: &JSONSchemaProps) -> Option<&JSONSchemaProps> {
    match schema.items.as_ref()? {
        JSONSchemaPropsOrArray::Schema(schema) => Some(schema),
        JSONSchemaPropsOrArray::Schemas(schemas) => schemas.first(),
    }
}

/// The schema of a field.
#[must_use]
pub fn field<'s>(schema: &'s JSONSchemaProps, name: &str) -> Option<&'s JSONSchemaProps> {
    if let Some(schema) = schema.properties.as_ref().and_then(|properties| properties.get(name)) {
        return Some(schema);
    }
    match schema.additional_properties.as_ref()? {
        JSONSchemaPropsOrBool::Schema(schema) => Some(schema),
        JSONSchemaPropsOrBool::Bool(_) => None,
    }
}

/// `spec` and `replicas` give `spec.replicas`; the root's path is empty.
#[must_use]
pub fn child_path(path: &str, name: &str) -> String {
    if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") }
}

/// Removes fields that `schema` does not know, and adds their paths to `unknown`.
pub fn prune(value: &mut Value, schema: &JSONSchemaProps, path: &str, unknown: &mut Vec<String>) {
    prune_unless(false, value, schema, path, unknown);
}

/// `is_preserved` says that the value is an element of a list that preserves unknown fields.
fn prune_unless(
    is_preserved: bool,
    value: &mut Value,
    schema: &JSONSchemaProps,
    path: &str,
    unknown: &mut Vec<String>,
) {
    let is_preserved = is_preserved || schema.x_kubernetes_preserve_unknown_fields == Some(true);
    match value {
        Value::Array(elements) => {
            let Some(schema) = items(schema) else { return };
            for (index, element) in elements.iter_mut().enumerate() {
                prune_unless(is_preserved, element, schema, &format!("{path}[{index}]"), unknown);
            }
        }
        Value::Object(fields) => {
            let is_embedded = schema.x_kubernetes_embedded_resource == Some(true);
            let is_object = path.is_empty() || is_embedded;

            fields.retain(|name, value| {
                let path = child_path(path, name);
                match field(schema, name) {
                    _ if is_embedded && name == "metadata" => prune_metadata(value, &path, unknown),
                    _ if is_object && OBJECT_FIELDS.contains(&name.as_str()) => {}
                    Some(schema) => prune(value, schema, &path, unknown),
                    // `additionalProperties: true` keeps any key, and declares nothing below it.
                    None if schema.additional_properties.is_some() => {
                        prune(value, &JSONSchemaProps::default(), &path, unknown)
                    }
                    None if is_preserved => {}
                    None => {
                        unknown.push(path);
                        return false;
                    }
                }
                true
            });
        }
        _ => {}
    }
}

/// The metadata of an embedded resource has the fields of any object's, whatever the schema says.
/// Source: `schema/objectmeta/algorithm.go`, `CoerceWithOptions`.
fn prune_metadata(metadata: &mut Value, path: &str, unknown: &mut Vec<String>) {
    let Value::Object(fields) = metadata else { return };
    let known = Fields::get().message((META, "ObjectMeta")).expect("the table has ObjectMeta");

    fields.retain(|name, _| {
        let is_known = known.fields.iter().any(|field| field.json == Some(name));
        if !is_known {
            unknown.push(child_path(path, name));
        }
        is_known
    });
}

/// Fills in the `default` of every property that is unset, at any depth. A null counts as unset
/// unless the schema allows null; a field that is left with one is removed.
pub fn apply_defaults(value: &mut Value, schema: &JSONSchemaProps) {
    if is_unset(value, schema)
        && let Some(default) = &schema.default
    {
        value.clone_from(&default.0);
    }

    match value {
        Value::Array(elements) => {
            let Some(schema) = items(schema) else { return };
            for element in elements {
                apply_defaults(element, schema);
            }
        }
        Value::Object(fields) => {
            for (name, schema) in schema.properties.iter().flatten() {
                if let Some(default) = &schema.default {
                    fields.entry(name).or_insert_with(|| default.0.clone());
                }
            }

            // Defaults are themselves defaulted, so descend only after they were inserted.
            fields.retain(|name, value| {
                let Some(schema) = field(schema, name) else { return true };
                apply_defaults(value, schema);
                !is_unset(value, schema)
            });
        }
        _ => {}
    }
}

fn is_unset(value: &Value, schema: &JSONSchemaProps) -> bool {
    value.is_null() && schema.nullable != Some(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_engine::Sort;
    use serde_json::json;

    fn schema() -> JSONSchemaProps {
        crate::from_value(json!({"type": "object", "properties": {
            "spec": {"type": "object", "default": {}, "properties": {
                "size": {"type": "integer", "default": 3},
                "free": {"type": "object", "x-kubernetes-preserve-unknown-fields": true},
                "map": {"type": "object", "additionalProperties": {"type": "string"}},
                "list": {"type": "array", "items": {"type": "object", "properties": {"a": {"type": "string", "default": "x"}}}},
            }}}}))
        .unwrap()
    }

    #[test]
    fn unknown_fields_are_pruned() {
        let mut value = json!({"other": 1, "spec": {"size": 1, "odd": 2, "free": {"any": 1}, "map": {"k": "v"},
            "list": [{"a": "1", "b": "2"}]}});
        let mut unknown = Vec::new();
        prune(&mut value, &schema(), "", &mut unknown);
        assert_eq!(
            value,
            json!({"spec": {"size": 1, "free": {"any": 1}, "map": {"k": "v"}, "list": [{"a": "1"}]}})
        );
        unknown.stable_sort();
        assert_eq!(unknown, ["other", "spec.list[0].b", "spec.odd"]);
    }

    #[test]
    fn an_embedded_resource_keeps_the_metadata_that_any_object_has() {
        let schema = crate::from_value(json!({"type": "object", "properties": {"template": {
            "type": "object", "x-kubernetes-embedded-resource": true,
            "properties": {"metadata": {"type": "object"}}}}}));
        let mut value = json!({"template": {"metadata": {"namespace": "shop", "odd": 1}}});
        let mut unknown = Vec::new();
        prune(&mut value, &schema.unwrap(), "", &mut unknown);

        assert_eq!(value, json!({"template": {"metadata": {"namespace": "shop"}}}));
        assert_eq!(unknown, ["template.metadata.odd"]);
    }

    #[test]
    fn defaults_fill_in_what_is_missing_at_every_depth() {
        let mut value = json!({});
        apply_defaults(&mut value, &schema());
        assert_eq!(value, json!({"spec": {"size": 3}}));
        let mut value = json!({"spec": {"size": null, "list": [{}]}});
        apply_defaults(&mut value, &schema());
        assert_eq!(value, json!({"spec": {"size": 3, "list": [{"a": "x"}]}}));
    }
}

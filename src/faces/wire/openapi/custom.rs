//! OpenAPI documents for custom resources.

use serde_json::{Map, Value, json};

use crate::discovery::Resource;

use super::definitions::{self, OpenApiVersion, gvk, meta, reference_with_siblings};
use super::document::{Document, assemble};
use super::paths;

const PRESERVES_UNKNOWN: &str = "x-kubernetes-preserve-unknown-fields";

/// The document of one group and version of custom resources, each with its `openAPIV3Schema`.
///
/// Source: `apiextensions-apiserver/pkg/controller/openapi/builder`.
#[must_use]
pub fn custom(resources: &[(Resource, Value)]) -> Document {
    let mut all = definitions::built_in().clone();
    let mut paths = Map::new();
    let mut roots = vec![meta("ObjectMeta")];

    for (resource, schema) in resources {
        let name = definition_name(resource);
        let object = object_schema(OpenApiVersion::V3, resource, schema);
        let list = definitions::list(
            OpenApiVersion::V3,
            resource,
            &OpenApiVersion::V3.reference(&name),
            &object,
        );
        roots.extend([name.clone(), definitions::list_name(resource, &name)]);
        all.insert(definitions::list_name(resource, &name), list);
        all.insert(name.clone(), Value::Object(object));
        paths::add(resource, &name, true, &mut paths);
    }

    Document::new(&assemble(paths, &all, &roots))
}

/// `com.example.stable.v1.CronTab`.
pub(super) fn definition_name(resource: &Resource) -> String {
    let group: Vec<_> = resource.group.rsplit('.').collect();
    format!("{}.{}.{}", group.join("."), resource.version, resource.kind)
}

/// Adds `apiVersion`, `kind` and `metadata` to the CRD's schema.
pub(super) fn object_schema(
    version: OpenApiVersion,
    resource: &Resource,
    schema: &Value,
) -> Map<String, Value> {
    let mut object = schema.as_object().cloned().unwrap_or_default();
    if version == OpenApiVersion::V2 && schema[PRESERVES_UNKNOWN] == true {
        // Clients would reject every field that is not listed.
        object.clear();
    } else {
        if version == OpenApiVersion::V2 {
            reduce_to_v2(&mut object);
        }

        // Every kind describes these three fields alike, so any built-in one will do.
        let common = &definitions::built_in()["io.k8s.api.core.v1.ConfigMap"]["properties"];
        let mut description = Map::new();
        description.insert("description".into(), common["metadata"]["description"].clone());
        let properties = object.entry("properties").or_insert_with(|| json!({}));
        properties["apiVersion"] = common["apiVersion"].clone();
        properties["kind"] = common["kind"].clone();
        properties["metadata"] =
            reference_with_siblings(version, &version.reference(&meta("ObjectMeta")), description);
    }

    object.insert("type".into(), "object".into());
    let kind = gvk(&resource.group, &resource.version, &resource.kind);
    object.insert("x-kubernetes-group-version-kind".into(), json!([kind]));
    object
}

/// Removes what version 2 cannot express, so that clients accept at least what the server does.
/// Source: `apiextensions-apiserver/pkg/controller/openapi/v2`.
fn reduce_to_v2(schema: &mut Map<String, Value>) {
    let is_open = ["nullable", PRESERVES_UNKNOWN]
        .iter()
        .any(|key| schema.get(*key) == Some(&Value::Bool(true)));
    schema.retain(|key, _| match key.as_str() {
        "allOf" | "oneOf" | "anyOf" | "not" | "nullable" | "default" => false,
        "type" | "items" | "properties" => !is_open,
        _ => true,
    });

    if let Some(Value::Array(mut required)) = schema.remove("required") {
        required.retain(|name| !is_nullable(schema, name));
        if !required.is_empty() {
            schema.insert("required".into(), required.into());
        }
    }

    for (key, inner) in schema {
        match (key.as_str(), inner) {
            ("properties", Value::Object(all)) => {
                for property in all.values_mut().filter_map(Value::as_object_mut) {
                    reduce_to_v2(property);
                }
            }
            ("items" | "additionalProperties", Value::Object(inner)) => reduce_to_v2(inner),
            _ => {}
        }
    }
}

fn is_nullable(schema: &Map<String, Value>, property: &Value) -> bool {
    let Some(name) = property.as_str() else { return false };
    schema.get("properties").is_some_and(|properties| properties[name]["nullable"] == true)
}

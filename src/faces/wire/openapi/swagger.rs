//! The OpenAPI v2 (Swagger) document for the whole API, as JSON.

use serde_json::{Map, Value, json};

use crate::discovery::{Catalog, GIT_VERSION, Resource};

use super::definitions::{self, OpenApiVersion};
use super::document::Document;
use super::{custom, paths};

/// `/openapi/v2`, with these custom resources and their schemas.
#[must_use]
pub(crate) fn swagger(custom_resources: &[(Resource, Value)]) -> Document {
    Document::new(&value(custom_resources))
}

pub(super) fn value(custom_resources: &[(Resource, Value)]) -> Value {
    let catalog = Catalog::built_in();
    let mut paths = Map::new();
    for (_, _, resources) in catalog.versions() {
        for resource in resources {
            if let Some(name) =
                definitions::kind_definition_name(&resource.api_version(), &resource.kind)
            {
                paths::add(resource, &name, false, &mut paths);
            }
        }
    }

    let mut all = definitions::definitions(OpenApiVersion::V2, catalog);
    for (resource, schema) in custom_resources {
        let name = custom::definition_name(resource);
        let object = custom::object_schema(OpenApiVersion::V2, resource, schema);
        let list = definitions::list(
            OpenApiVersion::V2,
            resource,
            &OpenApiVersion::V2.reference(&name),
            &object,
        );
        paths::add(resource, &name, true, &mut paths);
        all.insert(definitions::list_name(resource, &name), list);
        all.insert(name, Value::Object(object));
    }

    for item in paths.values_mut() {
        convert_path_item(item);
    }

    json!({
        "swagger": "2.0",
        "info": {"title": "Kubernetes", "version": GIT_VERSION},
        "paths": paths,
        "definitions": all,
        "securityDefinitions": {
            "BearerToken": {
                "type": "apiKey", "description": "Bearer Token authentication", "name": "authorization", "in": "header",
            },
        },
        "security": [{"BearerToken": []}],
    })
}

fn convert_path_item(item: &mut Value) {
    for (key, value) in item.as_object_mut().into_iter().flatten() {
        let convert = if key == "parameters" { parameters } else { operation };
        *value = convert(value.take());
    }
}

fn operation(operation: Value) -> Value {
    let Value::Object(mut operation) = operation else { return operation };
    let mut list = operation.remove("parameters").map(parameters).unwrap_or_else(|| json!([]));
    // Version 2 has no request body; it is a parameter named `body`.
    if let (Some(body), Some(list)) = (operation.remove("requestBody"), list.as_array_mut()) {
        let content = &body["content"];
        let is_required = body.get("required").cloned().unwrap_or(Value::Bool(false));
        let schema = first_schema(content).map(schema_to_v2);
        let consumed: Vec<_> =
            content.as_object().into_iter().flat_map(Map::keys).cloned().collect();
        operation.insert("consumes".into(), consumed.into());
        list.push(json!({"name": "body", "in": "body", "required": is_required, "schema": schema}));
    }

    operation.insert("parameters".into(), list);
    operation.insert("produces".into(), json!(["application/json"]));

    if let Some(responses) = operation.get_mut("responses").and_then(Value::as_object_mut) {
        for response in responses.values_mut().filter_map(Value::as_object_mut) {
            if let Some(content) = response.remove("content")
                && let Some(schema) = first_schema(&content)
            {
                response.insert("schema".into(), schema_to_v2(schema));
            }
        }
    }
    Value::Object(operation)
}

/// Version 3 has a schema for each media type, version 2 one for all.
fn first_schema(content: &Value) -> Option<&Value> {
    content.as_object()?.values().next()?.get("schema")
}

/// In v2 a parameter's type is inline instead of under `schema`.
fn parameters(list: Value) -> Value {
    let Value::Array(list) = list else { return list };
    let flat = list.into_iter().map(|parameter| {
        let Value::Object(mut parameter) = parameter else { return parameter };
        if let Some(Value::Object(schema)) = parameter.remove("schema") {
            parameter.extend(schema);
        }
        Value::Object(parameter)
    });
    Value::Array(flat.collect())
}

/// Converts a request or response schema, which is a reference or a plain type.
fn schema_to_v2(schema: &Value) -> Value {
    let name = schema
        .get("$ref")
        .and_then(Value::as_str)
        .and_then(|text| text.strip_prefix(OpenApiVersion::V3.prefix()));
    match name {
        Some(name) => OpenApiVersion::V2.reference(name),
        None => schema.clone(),
    }
}

//! The OpenAPI paths of a resource and their operations.

use podlab_model::api_types::{Cardinality, Fields, Type};
use serde_json::{Map, Value, json};

use super::operation::{Action, Target, operation, query};
use crate::discovery::{Resource, SubresourceInfo};

/// Adds the paths of a resource to `paths`, in the form of version 3.
pub(super) fn add(
    resource: &Resource,
    type_: &str,
    is_custom: bool,
    paths: &mut Map<String, Value>,
) {
    let target = Target { resource, subresource: None, type_, is_custom };
    let prefix = if resource.group.is_empty() { "/api" } else { "/apis" };
    let base = format!("{prefix}/{}", resource.api_version());
    let collection = if resource.is_namespaced {
        if resource.verbs.contains(&"list") {
            let path_item = json!({"get": list_all_namespaces(target), "parameters": [pretty()]});
            paths.insert(format!("{base}/{}", resource.plural), path_item);
        }
        format!("{base}/namespaces/{{namespace}}/{}", resource.plural)
    } else {
        format!("{base}/{}", resource.plural)
    };

    insert(paths, target, &collection, COLLECTION);
    insert(paths, target, &format!("{collection}/{{name}}"), OBJECT);

    for subresource in &resource.subresources {
        let verbs = if is_stream(subresource) { STREAM } else { SUBRESOURCE };
        insert(
            paths,
            Target { subresource: Some(subresource), ..target },
            &format!("{collection}/{{name}}/{}", subresource.name),
            verbs,
        );
    }
}

/// HTTP method, verb of discovery, action.
type Row = (&'static str, &'static str, Action);

const COLLECTION: &[Row] = &[
    ("get", "list", Action::List),
    ("post", "create", Action::Create),
    ("delete", "deletecollection", Action::DeleteCollection),
];
const OBJECT: &[Row] = &[
    ("get", "get", Action::Get),
    ("put", "update", Action::Update),
    ("patch", "patch", Action::Patch),
    ("delete", "delete", Action::Delete),
];
const SUBRESOURCE: &[Row] = &[
    ("get", "get", Action::Get),
    ("put", "update", Action::Update),
    ("patch", "patch", Action::Patch),
    ("post", "create", Action::Create),
];
const STREAM: &[Row] = &[
    ("get", "get", Action::Connect),
    ("put", "update", Action::Connect),
    ("patch", "patch", Action::Connect),
    ("post", "create", Action::Connect),
    ("delete", "delete", Action::Connect),
];

/// Exec, attach, port-forward and proxy: discovery lists their options as their kind.
fn is_stream(subresource: &SubresourceInfo) -> bool {
    subresource.kind.is_some_and(|kind| kind.ends_with("Options"))
}

fn scope(resource: &Resource) -> &'static str {
    if resource.is_namespaced { "Namespaced" } else { "" }
}

fn list_all_namespaces(target: Target<'_>) -> Value {
    let mut list = operation(target, Action::List, "");
    if let Some(Value::String(id)) = list.get_mut("operationId") {
        id.push_str("ForAllNamespaces");
    }
    list
}

/// Adds a path with the operations of those `rows` whose verbs the target supports.
fn insert(paths: &mut Map<String, Value>, target: Target<'_>, path: &str, rows: &[Row]) {
    let resource = target.resource;
    let mut item = Map::new();
    for (method, verb, action) in rows {
        let is_known = match target.subresource {
            Some(subresource) => subresource.verbs.contains(verb),
            None => resource.verbs.contains(verb),
        };
        if is_known {
            item.insert((*method).into(), operation(target, *action, scope(resource)));
        }
    }
    if item.is_empty() {
        return;
    }

    let mut parameters = Vec::new();
    for name in ["name", "namespace"] {
        if path.contains(&format!("{{{name}}}")) {
            parameters.push(
                json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}}),
            );
        }
    }
    parameters.extend(target.subresource.into_iter().flat_map(options));
    parameters.push(pretty());

    item.insert("parameters".into(), parameters.into());
    paths.insert(path.to_owned(), Value::Object(item));
}

fn pretty() -> Value {
    query("pretty", "string")
}

/// The query parameters of a stream: the fields of its options.
fn options(subresource: &SubresourceInfo) -> Vec<Value> {
    let kind = if subresource.name == "log" {
        Some("PodLogOptions")
    } else {
        subresource.kind.filter(|_| is_stream(subresource))
    };

    let fields = Fields::get();
    let message =
        kind.and_then(|kind| fields.message_for_kind("v1", kind)).and_then(|id| fields.message(id));
    let known = message.into_iter().flat_map(|message| &message.fields);
    let parameters = known.filter_map(|field| {
        let type_ = match (field.type_, field.cardinality) {
            (_, Cardinality::Map) => return None,
            (Type::Bool, _) => "boolean",
            (Type::Int | Type::Long, _) => "integer",
            _ => "string",
        };
        field.json.map(|name| query(name, type_))
    });
    parameters.collect()
}

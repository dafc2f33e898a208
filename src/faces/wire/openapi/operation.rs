//! OpenAPI operations: the parameters, request body and responses of a verb on a path.

use serde_json::{Map, Value, json};

use crate::discovery::{Resource, SubresourceInfo};

use super::definitions::{OpenApiVersion, gvk, kind_definition_name, meta};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    List,
    Create,
    DeleteCollection,
    Get,
    Update,
    Patch,
    Delete,
    /// Streams and proxies.
    Connect,
}

impl Action {
    /// As `x-kubernetes-action` spells it.
    const fn name(self) -> &'static str {
        match self {
            Self::List => "list",
            Self::Create => "post",
            Self::DeleteCollection => "deletecollection",
            Self::Get => "get",
            Self::Update => "put",
            Self::Patch => "patch",
            Self::Delete => "delete",
            Self::Connect => "connect",
        }
    }

    /// The verb with which an `operationId` begins.
    const fn id_prefix(self) -> &'static str {
        match self {
            Self::List => "list",
            Self::Create => "create",
            Self::DeleteCollection => "deleteCollection",
            Self::Get => "read",
            Self::Update => "replace",
            Self::Patch => "patch",
            Self::Delete => "delete",
            Self::Connect => "connect",
        }
    }

    /// The query parameters it takes, with their types.
    const fn parameters(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::List | Self::DeleteCollection => &[
                ("allowWatchBookmarks", "boolean"),
                ("continue", "string"),
                ("fieldSelector", "string"),
                ("labelSelector", "string"),
                ("limit", "integer"),
                ("resourceVersion", "string"),
                ("resourceVersionMatch", "string"),
                ("sendInitialEvents", "boolean"),
                ("timeoutSeconds", "integer"),
                ("watch", "boolean"),
            ],
            Self::Create | Self::Update => {
                &[("dryRun", "string"), ("fieldManager", "string"), ("fieldValidation", "string")]
            }
            Self::Patch => &[
                ("dryRun", "string"),
                ("fieldManager", "string"),
                ("fieldValidation", "string"),
                ("force", "boolean"),
            ],
            Self::Delete => &[
                ("dryRun", "string"),
                ("gracePeriodSeconds", "integer"),
                ("ignoreStoreReadErrorWithClusterBreakingPotential", "boolean"),
                ("orphanDependents", "boolean"),
                ("propagationPolicy", "string"),
            ],
            Self::Get | Self::Connect => &[],
        }
    }
}

/// Custom resources do not support strategic merge patches.
const PATCH_TYPES: [&str; 4] = [
    "application/apply-patch+yaml",
    "application/json-patch+json",
    "application/merge-patch+json",
    "application/strategic-merge-patch+json",
];

/// The resource or subresource that an operation acts on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Target<'r> {
    pub(super) resource: &'r Resource,
    pub(super) subresource: Option<&'r SubresourceInfo>,
    /// The definition name of the resource's kind.
    pub(super) type_: &'r str,
    pub(super) is_custom: bool,
}

impl Target<'_> {
    /// The group, version and kind of the request and response.
    fn gvk(&self) -> (&str, &str, &str) {
        let resource = self.resource;
        let subresource = self.subresource;
        let (group, version) = subresource
            .and_then(|subresource| subresource.group_version)
            .unwrap_or((&resource.group, &resource.version));
        let kind = subresource.and_then(|subresource| subresource.kind).unwrap_or(&resource.kind);
        (group, version, kind)
    }

    /// The definition name of the request and response.
    fn type_name(&self) -> Option<String> {
        // A subresource without a kind of its own, like `status`, carries the whole object.
        if self.subresource.is_none_or(|subresource| subresource.kind.is_none()) {
            return Some(self.type_.to_owned());
        }
        let (group, version, kind) = self.gvk();
        let api_version =
            if group.is_empty() { version.to_owned() } else { format!("{group}/{version}") };
        kind_definition_name(&api_version, kind)
    }
}

/// One operation, in the form of version 3.
pub(super) fn operation(target: Target<'_>, action: Action, scope: &str) -> Value {
    let (group, version, kind) = target.gvk();
    let resource = target.resource;
    let group_name = camel_case_group(&resource.group);
    let subresource: String =
        target.subresource.map(|subresource| capitalize(subresource.name)).unwrap_or_default();
    // For example `readAppsV1NamespacedDeploymentScale`.
    let id = format!(
        "{}{}{}{scope}{}{subresource}",
        action.id_prefix(),
        capitalize(&group_name),
        capitalize(&resource.version),
        resource.kind
    );

    let mut operation = Map::new();
    operation.insert(
        "description".into(),
        format!("{} {}", action.id_prefix(), describe(&target)).into(),
    );
    operation.insert("operationId".into(), id.into());
    operation.insert("tags".into(), json!([format!("{group_name}_{}", resource.version)]));
    operation.insert("x-kubernetes-action".into(), action.name().into());
    operation.insert("x-kubernetes-group-version-kind".into(), gvk(group, version, kind));

    let parameters: Vec<_> =
        action.parameters().iter().map(|(name, type_)| query(name, type_)).collect();
    if !parameters.is_empty() {
        operation.insert("parameters".into(), parameters.into());
    }
    if let Some(body) = body(&target, action) {
        operation.insert("requestBody".into(), body);
    }

    let response_type = match action {
        Action::List => Some(super::definitions::list_name(resource, target.type_)),
        Action::DeleteCollection | Action::Delete => Some(meta("Status")),
        Action::Connect => None,
        _ => target.type_name(),
    };
    let content = match response_type {
        Some(name) => json!({"application/json": {"schema": OpenApiVersion::V3.reference(&name)}}),
        None => json!({"*/*": {"schema": {"type": "string"}}}),
    };
    let responses = json!({
        "200": {"description": "OK", "content": content},
        "401": {"description": "Unauthorized"},
    });
    operation.insert("responses".into(), responses);
    Value::Object(operation)
}

fn describe(target: &Target<'_>) -> String {
    match target.subresource {
        Some(subresource) => {
            format!("{} of the specified {}", subresource.name, target.resource.kind)
        }
        None => format!("objects of kind {}", target.resource.kind),
    }
}

/// The request body; `None` for an action that takes none.
fn body(target: &Target<'_>, action: Action) -> Option<Value> {
    Some(match action {
        Action::Create | Action::Update => {
            json!({"required": true, "content": {"*/*": media_type(&target.type_name()?)}})
        }
        Action::Delete | Action::DeleteCollection => {
            json!({"content": {"*/*": media_type(&meta("DeleteOptions"))}})
        }
        Action::Patch => {
            let mut content = Map::new();
            for media_type in PATCH_TYPES {
                if !(target.is_custom && media_type.contains("strategic")) {
                    content.insert(media_type.into(), json!({"schema": {"type": "object"}}));
                }
            }
            json!({"required": true, "content": content})
        }
        _ => return None,
    })
}

/// An entry of `content`, whose schema is the type of this name.
fn media_type(name: &str) -> Value {
    json!({"schema": OpenApiVersion::V3.reference(name)})
}

/// A query parameter.
pub(super) fn query(name: &str, type_: &str) -> Value {
    json!({"name": name, "in": "query", "schema": {"type": type_, "uniqueItems": true}})
}

/// `core`, `apps`, `rbacAuthorization`: a group as operation ids and tags spell it.
pub(super) fn camel_case_group(group: &str) -> String {
    let mut parts = group.trim_end_matches(".k8s.io").split('.').filter(|part| !part.is_empty());
    let first = parts.next().unwrap_or("core");
    parts.fold(first.to_owned(), |word, part| word + &capitalize(part))
}

fn capitalize(word: &str) -> String {
    let mut chars = word.chars();
    chars
        .next()
        .map_or_else(String::new, |first| first.to_ascii_uppercase().to_string() + chars.as_str())
}

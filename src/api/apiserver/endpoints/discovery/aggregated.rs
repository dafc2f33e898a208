//! Aggregated discovery: one response for the core group and one for all named groups. Clients
//! prefer it since v1.27.

use serde_json::{Map, Value, json};

use super::catalog::{Catalog, Group};
use super::resource::{Resource, SubresourceInfo};

/// The content type of aggregated discovery.
pub const AGGREGATED: &str = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

/// Whether a client with this `Accept` header understands aggregated discovery.
#[must_use]
pub fn is_aggregated(accept: &str) -> bool {
    accept.split(',').any(|range| {
        AGGREGATED.split(';').all(|word| range.split(';').any(|part| part.trim() == word))
    })
}

/// The response to `/api`.
#[must_use]
pub fn aggregated_core(catalog: &Catalog) -> Value {
    list(std::iter::once(&catalog.core))
}

/// The response to `/apis`.
#[must_use]
pub fn aggregated_apis(catalog: &Catalog) -> Value {
    list(catalog.named.iter())
}

fn list<'g>(groups: impl Iterator<Item = &'g Group>) -> Value {
    let items: Vec<_> = groups.map(group).collect();
    json!({
        "kind": "APIGroupDiscoveryList",
        "apiVersion": "apidiscovery.k8s.io/v2",
        "metadata": {},
        "items": items,
    })
}

fn group(group: &Group) -> Value {
    let metadata = if group.name.is_empty() { json!({}) } else { json!({"name": group.name}) };
    let mut versions = Vec::new();
    for (version, resources) in &group.versions {
        let resources: Vec<_> = resources.iter().map(resource).collect();
        versions.push(json!({"version": version, "resources": resources, "freshness": "Current"}));
    }
    json!({"metadata": metadata, "versions": versions})
}

/// `apidiscovery.APIResourceDiscovery`.
fn resource(resource: &Resource) -> Value {
    let mut entry = Map::new();
    entry.insert("resource".into(), resource.plural.clone().into());
    entry.insert("responseKind".into(), kind(&resource.group, &resource.version, &resource.kind));
    entry.insert(
        "scope".into(),
        if resource.is_namespaced { "Namespaced" } else { "Cluster" }.into(),
    );
    entry.insert("singularResource".into(), resource.singular.clone().into());
    entry.insert("verbs".into(), resource.verbs.clone().into());

    if !resource.short_names.is_empty() {
        entry.insert("shortNames".into(), resource.short_names.clone().into());
    }
    if !resource.categories.is_empty() {
        entry.insert("categories".into(), resource.categories.clone().into());
    }
    if !resource.subresources.is_empty() {
        let parts: Vec<_> = resource.subresources.iter().map(|one| part(resource, one)).collect();
        entry.insert("subresources".into(), parts.into());
    }

    Value::Object(entry)
}

fn part(resource: &Resource, part: &SubresourceInfo) -> Value {
    let (group, version) = part.group_version.unwrap_or((&resource.group, &resource.version));
    json!({
        "subresource": part.name,
        "responseKind": kind(group, version, part.kind.unwrap_or(&resource.kind)),
        "verbs": part.verbs,
    })
}

fn kind(group: &str, version: &str, kind: &str) -> Value {
    json!({"group": group, "version": version, "kind": kind})
}

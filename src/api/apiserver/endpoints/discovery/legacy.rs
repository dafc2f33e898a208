//! Legacy (unaggregated) discovery: one response for the group list, and one for each group
//! version.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use podlab_engine::Sort;
use serde_json::{Map, Value, json};
use sha2::{Digest as _, Sha256};

use super::catalog::{Catalog, Group};
use super::resource::{Resource, SubresourceInfo};

/// `/api`: the versions of the core group, and where clients of any address find the server.
#[must_use]
pub fn versions(catalog: &Catalog, address: &str) -> Value {
    let versions: Vec<_> = catalog.core.versions.iter().map(|(version, _)| version).collect();
    json!({
        "kind": "APIVersions",
        "versions": versions,
        "serverAddressByClientCIDRs": [{"clientCIDR": "0.0.0.0/0", "serverAddress": address}],
    })
}

/// `/apis`: the named groups.
#[must_use]
pub fn groups(catalog: &Catalog) -> Value {
    let groups: Vec<_> = catalog.named.iter().map(group_body).collect();
    json!({"kind": "APIGroupList", "apiVersion": "v1", "groups": groups})
}

/// `/apis/apps`: one group; `None` when there is no such group.
#[must_use]
pub fn group(catalog: &Catalog, name: &str) -> Option<Value> {
    let found = catalog.named.iter().find(|group| group.name == name)?;
    let mut response = group_body(found);
    response["kind"] = "APIGroup".into();
    response["apiVersion"] = "v1".into();
    Some(response)
}

fn group_body(group: &Group) -> Value {
    let mut versions = Vec::new();
    for (version, _) in &group.versions {
        versions.push(json!({"groupVersion": group.api_version(version), "version": version}));
    }
    json!({"name": group.name, "versions": versions, "preferredVersion": versions.first()})
}

/// `/api/v1` and `/apis/apps/v1`: the resources of a group and version; `None` when there is no
/// such version.
#[must_use]
pub fn resources(catalog: &Catalog, group: &str, version: &str) -> Option<Value> {
    let resources = catalog.resources(group, version)?;
    let api_version = catalog.group(group)?.api_version(version);
    let mut listed = Vec::new();
    for resource in resources {
        listed.extend(resource.paths().map(|(path, part)| entry(resource, path, part)));
    }
    // By path, as the real server registers them: `pods`, `pods/log`, `podtemplates`.
    listed.stable_sort_by(|one, other| one["name"].as_str().cmp(&other["name"].as_str()));

    let mut response =
        json!({"kind": "APIResourceList", "groupVersion": api_version, "resources": listed});
    // The real server omits `apiVersion` for the core group, and clients tolerate that.
    if !group.is_empty() {
        response["apiVersion"] = "v1".into();
    }
    Some(response)
}

/// `metav1.APIResource`.
fn entry(resource: &Resource, path: String, part: Option<&SubresourceInfo>) -> Value {
    let mut entry = Map::new();
    entry.insert("name".into(), path.into());
    entry.insert(
        "singularName".into(),
        if part.is_none() { resource.singular.clone() } else { String::new() }.into(),
    );
    entry.insert("namespaced".into(), resource.is_namespaced.into());

    let Some(part) = part else {
        entry.insert("kind".into(), resource.kind.clone().into());
        entry.insert("verbs".into(), resource.verbs.clone().into());
        if !resource.short_names.is_empty() {
            entry.insert("shortNames".into(), resource.short_names.clone().into());
        }
        if !resource.categories.is_empty() {
            entry.insert("categories".into(), resource.categories.clone().into());
        }
        if let Some(stored) = &resource.storage_gvk {
            entry.insert("storageVersionHash".into(), storage_version_hash(stored).into());
        }
        return Value::Object(entry);
    };

    if let Some((group, version)) = part.group_version {
        entry.insert("group".into(), group.into());
        entry.insert("version".into(), version.into());
    }
    entry.insert("kind".into(), part.kind.unwrap_or(&resource.kind).into());
    entry.insert("verbs".into(), part.verbs.into());
    Value::Object(entry)
}

/// The first eight bytes of the SHA-256 of the storage `group/version/kind`, in base64.
///
/// Source: `apiserver/pkg/endpoints/discovery/storageversionhash.go`.
fn storage_version_hash(stored: &str) -> String {
    BASE64_STANDARD.encode(&Sha256::digest(stored)[..8])
}

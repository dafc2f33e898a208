//! OpenAPI v3 documents: one for each group version, and their index.

use std::sync::{Arc, OnceLock};

use podlab_engine::hex;
use podlab_engine::{SortedMap, SortedSet};
use serde_json::{Map, Value, json};
use sha2::{Digest as _, Sha256};

use crate::discovery::{Catalog, GIT_VERSION, Resource};

use super::definitions::{self, OpenApiVersion};
use super::paths;

/// A serialized document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// JSON, or the protobuf of version 2.
    pub body: Arc<[u8]>,
    /// SHA-256 of the body; clients cache a document while the index lists the same hash.
    pub hash: String,
}

impl Document {
    #[must_use]
    pub fn new(value: &Value) -> Self {
        Self::from_bytes(value.to_string().into_bytes())
    }

    pub(super) fn from_bytes(body: Vec<u8>) -> Self {
        let hash = hex::encode(&Sha256::digest(&body)).to_uppercase();
        Self { body: body.into(), hash }
    }
}

/// Every document by its path below `/openapi/v3/`: `api/v1`, `apis/apps/v1`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Documents(SortedMap<String, Document>);

impl Documents {
    /// The documents of the built-in API, built on first use.
    #[must_use]
    pub(crate) fn built_in() -> &'static Self {
        static BUILT_IN: OnceLock<Documents> = OnceLock::new();
        BUILT_IN.get_or_init(|| {
            let all = definitions::built_in();
            let mut documents = Self::default();
            for (group, version, resources) in Catalog::built_in().versions() {
                let document = Document::new(&document(resources, all));
                documents = documents.with(&group.api_version(version), document);
            }
            documents
        })
    }

    /// Adds the document for `api_version` (see [`super::custom()`]).
    #[must_use]
    pub(crate) fn with(mut self, api_version: &str, document: Document) -> Self {
        self.0.insert(path_of(api_version), document);
        self
    }

    /// The document at a path below `/openapi/v3/`.
    #[must_use]
    pub(crate) fn get(&self, path: &str) -> Option<&Document> {
        self.0.get(path)
    }

    /// `/openapi/v3`: where each document is.
    #[must_use]
    pub(crate) fn index(&self) -> Value {
        let mut paths = Map::new();
        for (path, document) in &self.0 {
            let url = format!("/openapi/v3/{path}?hash={}", document.hash);
            paths.insert(path.clone(), json!({"serverRelativeURL": url}));
        }
        json!({"paths": paths})
    }
}

fn path_of(api_version: &str) -> String {
    format!("{}/{api_version}", if api_version.contains('/') { "apis" } else { "api" })
}

/// The document of one group and version of the built-in API.
fn document(resources: &[Resource], all: &Map<String, Value>) -> Value {
    let mut paths = Map::new();
    let mut roots = Vec::new();
    for resource in resources {
        if let Some(name) =
            definitions::kind_definition_name(&resource.api_version(), &resource.kind)
        {
            paths::add(resource, &name, false, &mut paths);
            roots.push(name);
        }
    }
    assemble(paths, all, &roots)
}

/// A document of these paths and of the types that they and `roots` need.
pub(super) fn assemble(
    paths: Map<String, Value>,
    all: &Map<String, Value>,
    roots: &[String],
) -> Value {
    let paths = Value::Object(paths);
    let mut referenced: Vec<_> = roots.iter().map(String::as_str).collect();
    collect_references(&paths, &mut referenced);

    let mut wanted = SortedSet::new();
    for name in referenced {
        collect_reachable(name, all, &mut wanted);
    }
    let mut schemas = Map::new();
    for name in wanted {
        schemas.insert(name.clone(), all[&name].clone());
    }

    let bearer = json!({
        "type": "apiKey", "description": "Bearer Token authentication", "name": "authorization", "in": "header",
    });
    json!({
        "openapi": "3.0.0",
        "info": {"title": "Kubernetes", "version": GIT_VERSION},
        "paths": paths,
        "components": {"schemas": schemas, "securitySchemes": {"BearerToken": bearer}},
        "security": [{"BearerToken": []}],
    })
}

/// Adds a type and all types that it references, transitively.
fn collect_reachable(name: &str, all: &Map<String, Value>, wanted: &mut SortedSet<String>) {
    let mut pending = vec![name.to_owned()];
    while let Some(name) = pending.pop() {
        let Some(schema) = all.get(&name) else { continue };
        if wanted.insert(name) {
            let mut referenced = Vec::new();
            collect_references(schema, &mut referenced);
            pending.extend(referenced.into_iter().map(str::to_owned));
        }
    }
}

/// The names of the types that a piece of a document refers to.
fn collect_references<'v>(value: &'v Value, into: &mut Vec<&'v str>) {
    match value {
        Value::Object(object) => {
            for (key, inner) in object {
                match inner.as_str().filter(|_| key == "$ref") {
                    Some(text) => into.extend(text.strip_prefix(OpenApiVersion::V3.prefix())),
                    None => collect_references(inner, into),
                }
            }
        }
        Value::Array(list) => {
            for inner in list {
                collect_references(inner, into);
            }
        }
        _ => {}
    }
}

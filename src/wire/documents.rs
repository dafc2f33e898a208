//! Routes for the version, discovery and OpenAPI documents, and resolution of a path to its kind.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::Value;

use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, ObjectKey, Resource as _, metrics, schema};
use podlab_session::Cluster;

use super::accept::Encoding;
use super::discovery::{self, Catalog, Resource};
use super::openapi::{self, Documents};
use super::path::ResourcePath;

const JSON: &str = "application/json";
/// The address that `/api` advertises: the in-cluster address of the first control-plane node.
const SERVER_ADDRESS: &str = "10.0.0.11:6443";

#[derive(Clone, Debug)]
pub struct Document {
    pub content_type: Cow<'static, str>,
    pub bytes: Arc<[u8]>,
}

/// The version or discovery document at `path`, if any.
#[must_use]
pub fn find(cluster: &Cluster, path: &str, accept: &str, encoding: Encoding) -> Option<Document> {
    let catalog = catalog(cluster);
    let parts: Vec<&str> = path.trim_matches('/').split('/').collect();
    let is_aggregated = discovery::is_aggregated(accept);
    let (value, content_type) = match parts.as_slice() {
        ["version"] => {
            let bytes = discovery::version().into_bytes().into();
            return Some(Document { content_type: JSON.into(), bytes });
        }
        ["api"] if is_aggregated => (discovery::aggregated_core(&catalog), discovery::AGGREGATED),
        ["apis"] if is_aggregated => (discovery::aggregated_apis(&catalog), discovery::AGGREGATED),
        ["api"] => (discovery::versions(&catalog, SERVER_ADDRESS), JSON),
        ["apis"] => (discovery::groups(&catalog), JSON),
        ["apis", group] => (discovery::group(&catalog, group)?, JSON),
        ["api", version] => (discovery::resources(&catalog, "", version)?, JSON),
        ["apis", group, version] => (discovery::resources(&catalog, group, version)?, JSON),
        _ => return None,
    };
    let bytes = encoding.encode(&value).into_bytes().into();
    Some(Document { content_type: content_type.into(), bytes })
}

/// The OpenAPI document at `path`, if any. `custom` lists the custom kinds. The first call builds all documents and is slow.
#[must_use]
pub fn openapi(custom: Vec<Kind>, path: &str, accept: &str) -> Option<Document> {
    let path = path.trim_matches('/');
    let (bytes, content_type) = match path {
        "openapi/v2" if accept.contains(openapi::SWAGGER_PROTOBUF) => {
            (SWAGGER_PROTOBUF.get(&custom, openapi::swagger_protobuf), openapi::SWAGGER_PROTOBUF_CONTENT_TYPE)
        }
        "openapi/v2" => (SWAGGER_JSON.get(&custom, openapi::swagger), JSON),
        "openapi/v3" => (documents(custom).index().to_string().into_bytes().into(), JSON),
        _ => (Arc::clone(&documents(custom).get(path.strip_prefix("openapi/v3/")?)?.body), JSON),
    };
    Some(Document { content_type: content_type.into(), bytes })
}

type CustomResources = [(Resource, Value)];

fn with_schemas(kinds: &[Kind]) -> Box<CustomResources> {
    Resource::from_kinds(kinds).into_iter().zip(kinds.iter().copied().map(schema::of)).collect()
}

/// The last document of version 2, which is slow to build, with the custom resources in it.
struct SwaggerCache(Mutex<Option<(Box<CustomResources>, openapi::Document)>>);

static SWAGGER_JSON: SwaggerCache = SwaggerCache(Mutex::new(None));
static SWAGGER_PROTOBUF: SwaggerCache = SwaggerCache(Mutex::new(None));

impl SwaggerCache {
    fn get(&self, custom: &[Kind], build: fn(&CustomResources) -> openapi::Document) -> Arc<[u8]> {
        let resources = with_schemas(custom);
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.take_if(|(known, _)| *known != resources);
        Arc::clone(&last.get_or_insert_with(|| (resources.clone(), build(&resources))).1.body)
    }
}

/// The documents of the built-in API, and of custom resources.
fn documents(custom: Vec<Kind>) -> Cow<'static, Documents> {
    let mut groups: BTreeMap<String, Vec<Kind>> = BTreeMap::new();
    for kind in custom {
        groups.entry(kind.api_version()).or_default().push(kind);
    }
    if groups.is_empty() {
        return Cow::Borrowed(Documents::built_in());
    }
    let mut all = Documents::built_in().clone();
    for (api_version, kinds) in groups {
        all = all.with(&api_version, openapi::custom(&with_schemas(&kinds)));
    }
    Cow::Owned(all)
}

/// What is served: the built-in API, and the custom resources of this cluster.
fn catalog(cluster: &Cluster) -> Cow<'static, Catalog> {
    let custom = custom_kinds(cluster);
    if custom.is_empty() {
        Cow::Borrowed(Catalog::built_in())
    } else {
        Cow::Owned(Catalog::with_custom(Resource::from_kinds(&custom)))
    }
}

/// The kinds of established CRDs and of aggregated APIs.
#[must_use]
pub fn custom_kinds(cluster: &Cluster) -> Vec<Kind> {
    let definitions = cluster.objects(Kind::CustomResourceDefinition);
    let definitions = definitions.iter().filter_map(CustomResourceDefinition::of);
    let declared = definitions.filter(|one| is_established(one)).flat_map(|one| kinds_of(one));
    declared.chain(aggregated_kinds(cluster)).collect()
}

/// The kinds of aggregated APIs that have an APIService.
fn aggregated_kinds(cluster: &Cluster) -> impl Iterator<Item = Kind> {
    let announced = cluster.object(&ObjectKey::new(Kind::APIService, "", metrics::API_SERVICE));
    announced.into_iter().flat_map(|_| metrics::kinds().iter().copied())
}

#[must_use]
pub fn resolve_kind(cluster: &Cluster, path: &ResourcePath) -> Option<Kind> {
    let is_named = |kind: &Kind| kind.plural() == path.resource;
    let built_in = Kind::all()
        .chain(Kind::virtual_kinds())
        .filter(is_named)
        .find(|kind| kind.info().is_served_as(&path.group, &path.version));
    let has_group_version = |kind: &Kind| (kind.info().group, kind.info().version) == (&*path.group, &*path.version);
    built_in.or_else(|| custom_kinds(cluster).into_iter().filter(is_named).find(has_group_version))
}

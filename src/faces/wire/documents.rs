//! Routes for the OpenAPI documents.

use std::borrow::Cow;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::Value;

use podlab_engine::SortedMap;
use podlab_model::{Kind, schema};

use super::discovery::Resource;
use super::openapi::{self, Documents};

pub use podlab_cluster::discovery::{Document, find};
pub(crate) use podlab_cluster::discovery::{custom_kinds, resolve_kind};

const JSON: &str = "application/json";

/// The OpenAPI document at `path`, if any. `custom` lists the custom kinds. The first call builds
/// all documents and is slow.
#[must_use]
pub(crate) fn openapi(custom: Vec<Kind>, path: &str, accept: &str) -> Option<Document> {
    let path = path.trim_matches('/');
    let (bytes, content_type) = match path {
        "openapi/v2" if accept.contains(openapi::SWAGGER_PROTOBUF) => (
            SWAGGER_PROTOBUF.get(&custom, openapi::swagger_protobuf),
            openapi::SWAGGER_PROTOBUF_CONTENT_TYPE,
        ),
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
        let (_, document) = last.get_or_insert_with(|| (resources.clone(), build(&resources)));
        Arc::clone(&document.body)
    }
}

/// The documents of the built-in API, and of custom resources.
fn documents(custom: Vec<Kind>) -> Cow<'static, Documents> {
    let mut groups: SortedMap<String, Vec<Kind>> = SortedMap::new();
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

//! What a cluster serves: its version and discovery documents, and the kind behind a path.

use std::borrow::Cow;
use std::sync::Arc;

use podlab_apiserver::endpoints::accept::Encoding;
use podlab_apiserver::endpoints::discovery::{self, Catalog, Resource};
use podlab_apiserver::endpoints::openid;
use podlab_apiserver::endpoints::path::ResourcePath;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, ObjectKey, Resource as _, metrics};

use crate::state::Cluster;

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
    let public_key = || cluster.spec.signing_key.as_ref()?.0.public_key();

    let (value, content_type) = match parts.as_slice() {
        ["version"] => {
            let bytes =
                discovery::version(cluster.control_plane.served_version()).into_bytes().into();
            return Some(Document { content_type: JSON.into(), bytes });
        }
        [".well-known", "openid-configuration"] => {
            (openid::configuration(SERVER_ADDRESS, public_key()), JSON)
        }
        ["openid", "v1", "jwks"] => (openid::key_set(public_key()), "application/jwk-set+json"),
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
    let mut built_in = Kind::all().chain(Kind::virtual_kinds());
    let built_in = built_in.find(|kind| {
        kind.plural() == path.resource && kind.info().is_served_as(&path.group, &path.version)
    });

    // Listing the custom kinds reads every CRD, so it comes last.
    built_in.or_else(|| {
        custom_kinds(cluster).into_iter().find(|kind| {
            kind.plural() == path.resource
                && kind.info().group == path.group
                && kind.info().version == path.version
        })
    })
}

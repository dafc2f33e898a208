//! Deprecation warnings for API kinds.
//!
//! Source: the `APILifecycleDeprecated` of `staging/src/k8s.io/api`, and
//! `apiserver/pkg/endpoints/deprecation`.

use std::sync::Arc;

use podlab_etcd::Store;
use podlab_model::Kind;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{CustomKind, kinds_of};

use crate::storage_key;
use crate::stored::Stored;

/// The warning attached to every response about a deprecated kind.
#[must_use]
pub(super) fn warning(kind: Kind, store: &Store<Stored>) -> Option<Arc<str>> {
    match kind {
        Kind::Custom(custom) => custom_warning(custom, store).map(Arc::from),
        _ => of_built_in(kind).map(Arc::from),
    }
}

#[must_use]
pub(super) fn of_built_in(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::Endpoints => {
            Some("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
        }
        _ => None,
    }
}

/// Source: `defaultDeprecationWarning` in `apiextensions-apiserver/pkg/apiserver`.
fn custom_warning(kind: CustomKind, store: &Store<Stored>) -> Option<String> {
    let key = storage_key::text(Kind::CustomResourceDefinition, "", &kind.definition_name());
    let definition = Stored::read_as::<CustomResourceDefinition>(store.get(&key)?)?;
    let deprecated = |name: &str| {
        let mut versions = definition.spec.versions.iter();
        versions.find(|version| version.name == name && version.deprecated == Some(true))
    };

    let info = &kind.definition().info;
    if let Some(text) = &deprecated(info.version)?.deprecation_warning {
        return Some(text.clone());
    }

    let mut text = format!("{}/{} {} is deprecated", info.group, info.version, info.name);
    let served = kinds_of(&definition).into_iter().map(|other| other.info().version);
    let mut newer = served.take_while(|version| *version != info.version);
    if let Some(version) = newer.find(|version| deprecated(version).is_none()) {
        text += &format!("; use {}/{version} {}", info.group, info.name);
    }
    Some(text)
}

//! Finds a kind by its name, among the built-in ones and those of CustomResourceDefinitions.
//!
//! Models the discovery behind the REST mapper of
//! `cmd/kube-controller-manager/app/controllermanager.go`.

use podlab_client::Caches;
use podlab_model::Kind;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};

/// The kind for `apiVersion` and `kind` of an object; `None` if it is not served.
#[must_use]
pub(crate) fn kind_of(api_version: &str, kind: &str, caches: &Caches) -> Option<Kind> {
    Kind::from_gvk(api_version, kind).or_else(|| {
        let definitions = caches.all::<CustomResourceDefinition>();
        definitions
            .filter_map(|definition| preferred_kind(definition))
            .find(|custom| custom.info().matches_gvk(api_version, kind))
    })
}

/// The preferred kind of a definition, if it is served.
#[must_use]
pub(crate) fn preferred_kind(definition: &CustomResourceDefinition) -> Option<Kind> {
    kinds_of(definition).into_iter().next().filter(|_| is_established(definition))
}

/// Like [`kind_of`], in whichever version the group serves the kind. Source: `RESTMappings`.
pub(crate) fn kind_in_group(group: &str, kind: &str, caches: &Caches) -> Option<Kind> {
    let definitions = caches.all::<CustomResourceDefinition>();
    let custom = definitions.filter_map(|definition| preferred_kind(definition));
    Kind::all().chain(custom).find(|one| one.info().group == group && is_named(*one, kind))
}

/// The mapper also knows each kind in lower case. Source: `restmapper.NewDiscoveryRESTMapper`.
pub(crate) fn is_named(kind: Kind, name: &str) -> bool {
    let in_lower_case = kind.name().bytes().map(|letter| letter.to_ascii_lowercase());
    kind.name() == name || in_lower_case.eq(name.bytes())
}

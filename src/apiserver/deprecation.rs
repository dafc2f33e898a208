//! Deprecation warnings for API kinds.
//!
//! Source: the `APILifecycleDeprecated` of `staging/src/k8s.io/api`, and
//! `apiserver/pkg/endpoints/deprecation`.

use podlab_model::Kind;

/// The warning attached to every response about a deprecated kind.
#[must_use]
pub(super) fn warning(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::Endpoints => {
            Some("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
        }
        _ => None,
    }
}

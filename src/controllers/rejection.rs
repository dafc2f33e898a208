//! Recognises errors of the API server that controllers treat in a special way.

use podlab_client::Status;

/// Whether a request was refused because its namespace is being deleted. Source:
/// `core/v1/types.go`, `NamespaceTerminatingCause`.
#[must_use]
pub fn is_namespace_terminating(status: &Status) -> bool {
    let causes =
        status.details.as_deref().map(|details| details.causes.as_slice()).unwrap_or_default();
    causes.iter().any(|cause| cause.reason == "NamespaceTerminating")
}

//! Recognises errors of the API server that controllers treat in a special way.

use podlab_client::{Outcome, Reason, Status, Verdict};

/// Whether a request was refused because its namespace is being deleted. Source:
/// `core/v1/types.go`, `NamespaceTerminatingCause`.
#[must_use]
pub(crate) fn is_namespace_terminating(status: &Status) -> bool {
    let causes =
        status.details.as_deref().map(|details| details.causes.as_slice()).unwrap_or_default();
    causes.iter().any(|cause| cause.reason == "NamespaceTerminating")
}

/// The verdict for a write of an object that every namespace should have.
pub(crate) fn namespace_default_verdict(outcome: &Outcome) -> Verdict {
    match outcome {
        Ok(_) => Verdict::Continue,
        // Somebody else has created it, or the namespace no longer needs it.
        Err(status) if status.is(Reason::AlreadyExists) || is_namespace_terminating(status) => {
            Verdict::Continue
        }
        Err(_) => Verdict::Retry,
    }
}

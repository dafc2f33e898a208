//! Leases. Source: `pkg/apis/coordination/validation/validation.go`.

use podlab_model::coordination::Lease;

use super::Strategy;
use crate::field_errors::Errors;

impl Strategy for Lease {
    const UPDATE_NEEDS_REVISION: bool = true;

    fn is_stored_as_sent(&self) -> bool {
        true
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        if let Some(seconds) = spec.lease_duration_seconds.filter(|seconds| *seconds <= 0) {
            errors.invalid("spec.leaseDurationSeconds", seconds, "must be greater than 0");
        }
        errors.non_negative("spec.leaseTransitions", spec.lease_transitions);
    }
}

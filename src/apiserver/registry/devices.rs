//! Dynamic resource allocation: DeviceClass, ResourceClaim, ResourceClaimTemplate and
//! ResourceSlice.

use crate::field_errors::Errors;
use podlab_engine::SimTime;
use podlab_model::resource::{DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice};

use super::Strategy;

impl Strategy for DeviceClass {
    has_generation!();
}

impl Strategy for ResourceClaim {
    has_status!();

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.spec != old.spec {
            errors.invalid("spec", serde_json::json!(self.spec), "field is immutable");
        }
    }
}

impl Strategy for ResourceClaimTemplate {
    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.spec != old.spec {
            errors.invalid("spec", serde_json::json!(self.spec), "field is immutable");
        }
    }
}

impl Strategy for ResourceSlice {
    has_generation!();
}

//! Dynamic resource allocation: DeviceClass, ResourceClaim, ResourceClaimTemplate and
//! ResourceSlice.
//!
//! Source: `pkg/apis/resource/{v1/defaults.go,validation}`, `pkg/registry/resource`. Not modelled:
//! the types and the cost of a selector's expression, which is only parsed.

mod capacity;
mod claim;
mod parts;
mod reported;
mod slice;

use podlab_engine::SimTime;
use podlab_model::names;
use podlab_model::resource::{DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice};
use serde_json::json;

use super::{Strategy, is_native, metadata};
use crate::field_errors::Errors;
use crate::field_path::Path;

pub(super) use claim::{validate_admin_access, validate_status};

impl Strategy for DeviceClass {
    has_generation!();

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        parts::validate_selectors(spec.selectors.as_deref(), Path::new("spec.selectors"), errors);

        let list = Path::new("spec.config");
        for (index, config) in parts::up_to(parts::ITEMS_MAX, spec.config.as_deref(), list, errors)
        {
            parts::validate_opaque(config.opaque.as_ref(), list.index(index), errors);
        }

        // A quota names it with this prefix, so that must be a valid name too.
        if let Some(name) = spec.extended_resource_name.as_deref()
            && (is_native(name)
                || name.starts_with("requests.")
                || !names::label_key(&format!("requests.{name}")).is_empty())
        {
            let detail = "must be a valid extended resource name";
            errors.invalid("spec.extendedResourceName", name, detail);
        }
    }
}

impl Strategy for ResourceClaim {
    fn prepare_for_create(&mut self, _now: SimTime) {
        self.status = None;
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        let old = self.status.take();
        let new = from.status.as_ref();
        self.status = new.map(|new| reported::without_deallocated(new, old.as_ref()));
    }

    fn set_defaults(&mut self) {
        claim::set_defaults(&mut self.spec);
    }

    fn validate(&self, errors: &mut Errors) {
        claim::validate(&self.spec, Path::new("spec"), errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.spec != old.spec {
            errors.invalid("spec", json!(self.spec), "field is immutable");
        }
    }
}

impl Strategy for ResourceClaimTemplate {
    fn set_defaults(&mut self) {
        claim::set_defaults(&mut self.spec.spec);
    }

    fn validate(&self, errors: &mut Errors) {
        if let Some(meta) = &self.spec.metadata {
            metadata::validate_of_claim_template(meta, Path::new("spec.metadata"), errors);
        }
        claim::validate(&self.spec.spec, Path::new("spec.spec"), errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.spec != old.spec {
            errors.invalid("spec", json!(self.spec), "field is immutable");
        }
    }
}

impl Strategy for ResourceSlice {
    has_generation!();

    fn set_defaults(&mut self) {
        slice::drop_alpha_fields(&mut self.spec);
    }

    fn validate(&self, errors: &mut Errors) {
        slice::validate(&self.spec, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let [new, old] = [&self.spec, &old.spec]
            .map(|spec| [json!(spec.pool.name), json!(spec.driver), json!(spec.node_name)]);
        let fields = ["spec.pool.name", "spec.driver", "spec.nodeName"];

        for ((field, new), old) in fields.into_iter().zip(new).zip(old) {
            if new != old {
                errors.invalid(field, new, "field is immutable");
            }
        }
    }
}

//! StorageClasses. Source: `pkg/apis/storage/v1/defaults.go`,
//! `pkg/apis/storage/validation/validation.go`.

use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::names;
use podlab_model::storage::StorageClass;

use super::Strategy;

impl Strategy for StorageClass {
    fn set_defaults(&mut self) {
        self.reclaim_policy.get_or_insert_with(|| "Delete".into());
        self.volume_binding_mode.get_or_insert_with(|| "Immediate".into());
    }

    fn validate(&self, errors: &mut Errors) {
        if self.provisioner.is_empty() {
            errors.required("provisioner", "");
        } else {
            errors.all_invalid(
                "provisioner",
                &self.provisioner,
                names::label_key(&self.provisioner.to_lowercase()),
            );
        }
        if self.parameters.iter().flatten().any(|(name, _)| name.is_empty()) {
            errors.invalid("parameters", "", "field can not be empty.");
        }

        errors.one_of("reclaimPolicy", self.reclaim_policy.as_deref(), &["Delete", "Retain"]);
        let modes = ["Immediate", "WaitForFirstConsumer"];
        errors.one_of("volumeBindingMode", self.volume_binding_mode.as_deref(), &modes);

        let list = Path::new("allowedTopologies");
        for (index, term) in self.allowed_topologies.iter().flatten().enumerate() {
            let field = list.index(index);
            let expressions = field.child("matchLabelExpressions");
            for (index, expression) in term.match_label_expressions.iter().flatten().enumerate() {
                let field = expressions.index(index);
                if expression.values.is_empty() {
                    errors.required(field.child("values"), "");
                }
                errors.all_invalid(
                    field.child("key"),
                    &expression.key,
                    names::label_key(&expression.key),
                );
            }
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.parameters != old.parameters {
            errors.invalid("parameters", json!(self.parameters), "field is immutable");
        }
        if self.provisioner != old.provisioner {
            errors.invalid("provisioner", json!(self.provisioner), "field is immutable");
        }
        if self.reclaim_policy != old.reclaim_policy {
            errors.invalid("reclaimPolicy", json!(self.reclaim_policy), "field is immutable");
        }
        if self.volume_binding_mode != old.volume_binding_mode {
            errors.invalid(
                "volumeBindingMode",
                self.volume_binding_mode.clone().unwrap_or_default(),
                "field is immutable",
            );
        }
    }
}

//! StorageClasses. Source: `pkg/apis/storage/v1/defaults.go`,
//! `pkg/apis/storage/validation/validation.go`.

use std::collections::BTreeMap;

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::TopologySelectorTerm;
use podlab_model::names;
use podlab_model::storage::StorageClass;
use serde_json::json;

use super::Strategy;
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `maxProvisionerParameterLen`, `maxProvisionerParameterSize`.
const PARAMETERS_MAX: usize = 512;
const PARAMETERS_SIZE_MAX: usize = 256 * 1024;

impl Strategy for StorageClass {
    fn set_defaults(&mut self) {
        self.reclaim_policy.get_or_insert_with(|| "Delete".into());
        self.volume_binding_mode.get_or_insert_with(|| "Immediate".into());
    }

    fn validate(&self, errors: &mut Errors) {
        validate_provisioner(&self.provisioner, "provisioner", errors);
        validate_parameters(self.parameters.as_ref(), errors);

        let policy = self.reclaim_policy.as_deref().filter(|policy| !policy.is_empty());
        errors.one_of("reclaimPolicy", policy, &["Delete", "Retain"]);
        let modes = ["Immediate", "WaitForFirstConsumer"];
        errors.one_of("volumeBindingMode", self.volume_binding_mode.as_deref(), &modes);

        validate_topologies(self.allowed_topologies.as_deref().unwrap_or_default(), errors);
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

/// Also used for the driver of a VolumeAttributesClass.
pub(super) fn validate_provisioner(name: &str, field: &str, errors: &mut Errors) {
    errors.required_name(Path::new(field), &name.to_lowercase(), names::label_key);
}

/// Also used for a VolumeAttributesClass.
pub(super) fn validate_parameters(
    parameters: Option<&BTreeMap<String, String>>,
    errors: &mut Errors,
) {
    let Some(parameters) = parameters else { return };
    if parameters.len() > PARAMETERS_MAX {
        // Upstream words the number as a length.
        return errors.too_long("parameters", PARAMETERS_MAX);
    }

    if parameters.contains_key("") {
        errors.invalid("parameters", "", "field can not be empty.");
    }
    let size: usize = parameters.iter().map(|(name, value)| name.len() + value.len()).sum();
    if size > PARAMETERS_SIZE_MAX {
        errors.too_long("parameters", PARAMETERS_SIZE_MAX);
    }
}

/// Source: `validateAllowedTopologies`.
fn validate_topologies(terms: &[TopologySelectorTerm], errors: &mut Errors) {
    let list = Path::new("allowedTopologies");
    let mut seen = Vec::new();
    for (index, term) in terms.iter().enumerate() {
        let field = list.index(index);
        let field = field.child("matchLabelExpressions");
        let selected = validate_topology(term, field, errors);

        // Upstream's list of the terms before begins with empty ones.
        if selected.is_empty() || seen.contains(&selected) {
            errors.duplicate(field, "");
        }
        seen.push(selected);
    }
}

/// Returns the term's values by key. Source: `ValidateTopologySelectorTerm`.
fn validate_topology<'a>(
    term: &'a TopologySelectorTerm,
    list: Path<'_>,
    errors: &mut Errors,
) -> SortedMap<&'a str, SortedSet<&'a str>> {
    let mut selected = SortedMap::new();
    for (index, expression) in term.match_label_expressions.iter().flatten().enumerate() {
        let field = list.index(index);
        if expression.values.is_empty() {
            errors.required(field.child("values"), "");
        }

        let mut values = SortedSet::new();
        for (index, value) in expression.values.iter().enumerate() {
            if !values.insert(value.as_str()) {
                errors.duplicate(field.child("values").index(index), value.as_str());
            }
        }

        let key = expression.key.as_str();
        errors.all_invalid(field.child("key"), key, names::label_key(key));
        if selected.insert(key, values).is_some() {
            errors.duplicate(field.child("key"), key);
        }
    }
    selected
}

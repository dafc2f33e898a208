//! Custom resources: defaulting and validation against the schema of their CRD.
//!
//! Source:
//! `apiextensions-apiserver/pkg/registry/customresource/{strategy,status_strategy,validator}.go`.

use serde_json::{Map, Value};

use crate::field_errors::Errors;
use podlab_engine::SimTime;
use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema::{self, field};
use podlab_model::{CustomObject, Resource};

use super::{Strategy, custom_rules, schema_validation};

/// Reported when schema errors prevent the evaluation of CEL rules.
const NOT_CHECKED: &str = "some validation rules were not checked because the object was invalid; \
    correct the existing errors to complete validation";

impl Strategy for CustomObject {
    const HAS_GENERATION: bool = true;

    fn set_defaults(&mut self) {
        let Some(schema) = &self.kind.definition().schema else { return };
        let mut root = Value::Object(std::mem::take(&mut self.fields));
        custom_schema::apply_defaults(&mut root, schema);
        if let Value::Object(fields) = root {
            self.fields = fields;
        }
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        if self.kind.definition().has_status {
            self.fields.remove("status");
            // Status defaults are visible before the status is first written.
            self.set_defaults();
        }
    }

    fn prepare_for_update(&mut self, old: &Self) {
        if self.kind.definition().has_status {
            self.take_status(old);
        }
    }

    fn take_status(&mut self, from: &Self) {
        match from.fields.get("status") {
            Some(status) => self.fields.insert("status".into(), status.clone()),
            None => self.fields.remove("status"),
        };
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(schema) = &self.kind.definition().schema else { return };
        let root = Value::Object(self.fields.clone());
        schema_validation::check(&root, schema, errors);
        if can_evaluate_rules(schema, errors) {
            custom_rules::check(&self.to_value(), schema, errors);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let Some(schema) = &self.kind.definition().schema else { return };
        if !errors.has_blocking_error() {
            custom_rules::check_transition(&self.to_value(), &old.to_value(), schema, errors);
        }
    }

    fn spec_differs(&self, old: &Self) -> bool {
        generation_fields(self) != generation_fields(old)
    }
}

/// The fields whose change raises the generation. The status is one of them unless it has a
/// subresource.
fn generation_fields(object: &CustomObject) -> Map<String, Value> {
    let mut fields = object.fields.clone();
    if object.kind().info().subresources.contains(&"status") {
        fields.remove("status");
    }
    fields
}

pub(super) fn validate_status(object: &CustomObject, old: &CustomObject, errors: &mut Errors) {
    let Some(schema) = &object.kind.definition().schema else { return };
    let (Some(status), Some(inner)) = (object.fields.get("status"), field(schema, "status")) else {
        return;
    };

    // The status is validated on its own, so paths inside the messages are relative to it.
    let mut found = Errors::default();
    schema_validation::check(status, inner, &mut found);
    errors.append_under("status", found);

    if can_evaluate_rules(schema, errors) {
        custom_rules::check(&object.to_value(), schema, errors);
        custom_rules::check_transition(&object.to_value(), &old.to_value(), schema, errors);
    }
}

/// Whether the errors so far allow CEL rules to be evaluated. Adds an error if rules are skipped.
fn can_evaluate_rules(schema: &JSONSchemaProps, errors: &mut Errors) -> bool {
    if !errors.has_blocking_error() {
        return true;
    }
    if custom_rules::has_rules(schema) {
        errors.invalid("<nil>", Value::Null, NOT_CHECKED);
    }
    false
}

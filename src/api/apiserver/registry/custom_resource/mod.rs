//! Custom resources: defaulting and validation against the schema of their CRD.
//!
//! Source:
//! `apiextensions-apiserver/pkg/registry/customresource/{strategy,status_strategy,validator}.go`.

mod embedded;
mod field;
pub(super) mod format;
mod list_type;
mod number;
mod rules;
mod scale;
mod schema;

use podlab_engine::SimTime;
use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema;
use podlab_model::{CustomObject, Resource};
use serde_json::{Map, Value};

use super::Strategy;
use crate::field_errors::Errors;
use field::Field;

/// How Go prints the path of an error that belongs to no field.
const NIL_PATH: &str = "<nil>";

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

    fn validate_create(&self, errors: &mut Errors) {
        validate(self, None, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        validate(self, Some(old), errors);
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

fn validate(object: &CustomObject, old: Option<&CustomObject>, errors: &mut Errors) {
    let Some(schema) = &object.kind.definition().schema else { return };
    let value = object.to_value();
    let old = old.map(CustomObject::to_value);
    let root = Field::root(&value, old.as_ref(), schema);

    schema::check(&root, errors);
    scale::check_spec(object, errors);
    scale::check_status(object, errors);
    embedded::check(&root, errors);
    check_lists_and_rules(&root, errors);
}

pub(super) fn validate_status(object: &CustomObject, old: &CustomObject, errors: &mut Errors) {
    let Some(schema) = &object.kind.definition().schema else { return };
    let value = object.to_value();
    let old = old.to_value();

    // The status is validated on its own, so paths inside the messages are relative to it.
    if let (Some(status), Some(inner)) =
        (value.get("status"), custom_schema::field(schema, "status"))
    {
        let mut found = Errors::default();
        schema::check(&Field::root(status, old.get("status"), inner), &mut found);
        errors.append_under("status", found);
    }

    scale::check_status(object, errors);
    check_lists_and_rules(&Field::root(&value, Some(&old), schema), errors);
}

/// The errors of the `default` of a schema.
pub(super) fn validate_default(default: &Value, schema: &JSONSchemaProps) -> Errors {
    let field = Field::root(default, None, schema);
    let mut errors = Errors::default();
    schema::check(&field, &mut errors);
    list_type::check(&field, &mut errors);
    errors
}

fn check_lists_and_rules(root: &Field<'_>, errors: &mut Errors) {
    // An object that is stored with duplicates may keep them, and get more.
    let mut old_duplicates = Errors::default();
    if let Some(old) = root.old {
        list_type::check(&Field::root(old, None, root.schema), &mut old_duplicates);
    }
    if old_duplicates.is_empty() {
        list_type::check(root, errors);
    }

    if !rules::has_rules(root.schema) {
        return;
    }
    if errors.has_blocking_error() {
        errors.invalid(NIL_PATH, Value::Null, NOT_CHECKED);
    } else {
        rules::check(root, errors);
    }
}

//! The schema of a CustomResourceDefinition must be structural: it gives every field a type, and
//! `allOf`, `anyOf`, `oneOf` and `not` only restrict what is declared outside them.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/{validation,complete}.go`.

use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema::items;

use super::schema::{alternatives, refuse_type, type_of};
use crate::field_errors::Errors;
use crate::registry::rule_cost::map_values;

#[derive(Clone, Copy, PartialEq)]
enum Level {
    Root,
    Item,
    Field,
}

pub(super) fn validate(root: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    validate_level(root, Level::Root, field, errors);

    // Upstream asks this only of the root.
    for (step, nested) in alternatives(root) {
        validate_declared(nested, Some(root), field, &format!("{field}.{step}"), errors);
    }
}

fn validate_level(schema: &JSONSchemaProps, level: Level, field: &str, errors: &mut Errors) {
    match items(schema) {
        Some(item) => validate_level(item, Level::Item, &format!("{field}.items"), errors),
        None if type_of(schema) == "array" => {
            errors.required(format_args!("{field}.items"), "must be specified");
        }
        None => {}
    }
    for (name, inner) in schema.properties.iter().flatten() {
        validate_level(inner, Level::Field, &format!("{field}.properties[{name}]"), errors);
    }

    let at = format!("{field}.additionalProperties");
    if level == Level::Root && schema.additional_properties.is_some() {
        errors.forbidden(&at, "must not be used at the root");
    }
    if let Some(value) = map_values(schema) {
        validate_level(value, Level::Field, &at, errors);
    }

    validate_type(schema, level, field, errors);
    validate_restrictions(schema, field, errors);
    if level == Level::Root || schema.x_kubernetes_embedded_resource == Some(true) {
        validate_resource(schema, level, field, errors);
    }
}

fn validate_type(schema: &JSONSchemaProps, level: Level, field: &str, errors: &mut Errors) {
    let is_embedded = schema.x_kubernetes_embedded_resource == Some(true);
    let is_open = schema.x_kubernetes_preserve_unknown_fields == Some(true);
    let is_int_or_string = schema.x_kubernetes_int_or_string == Some(true);

    for (name, is_set) in [("preserve-unknown-fields", is_open), ("embedded-resource", is_embedded)]
    {
        if is_set && is_int_or_string {
            let detail = "must be false if x-kubernetes-int-or-string is true";
            errors.invalid(format_args!("{field}.x-kubernetes-{name}"), true, detail);
        }
    }

    let type_ = type_of(schema);
    if is_embedded && type_ != "object" {
        refuse_type(
            schema,
            field,
            "must be object if x-kubernetes-embedded-resource is true",
            errors,
        );
    } else if type_.is_empty() && !is_open && !is_int_or_string {
        let place = match level {
            Level::Root => "at the root",
            Level::Item => "for specified array items",
            Level::Field => "for specified object fields",
        };
        refuse_type(schema, field, &format!("must not be empty {place}"), errors);
    }
    if level == Level::Root && !matches!(type_, "" | "object") {
        refuse_type(schema, field, "must be object at the root", errors);
    }

    if is_embedded && schema.additional_properties.is_some() {
        let detail = "must not be used if x-kubernetes-embedded-resource is set";
        errors.forbidden(format_args!("{field}.additionalProperties"), detail);
    }
    if is_embedded && !is_open && schema.properties.is_none() {
        let detail = "must not be empty if x-kubernetes-embedded-resource is true without \
            x-kubernetes-preserve-unknown-fields";
        errors.required(format_args!("{field}.properties"), detail);
    }
}

/// The fields that every object has keep their types.
fn validate_resource(schema: &JSONSchemaProps, level: Level, field: &str, errors: &mut Errors) {
    let Some(properties) = &schema.properties else { return };
    for (name, type_) in [("kind", "string"), ("apiVersion", "string"), ("metadata", "object")] {
        if let Some(given) = properties.get(name).map(type_of).filter(|given| *given != type_) {
            let at = format!("{field}.properties[{name}].type");
            errors.invalid(at, given, format!("must be {type_}"));
        }
    }

    let Some(metadata) = properties.get("metadata").filter(|_| level == Level::Root) else {
        return;
    };
    let mut names = metadata.properties.iter().flatten().map(|(name, _)| name.as_str());
    let rest = JSONSchemaProps {
        type_: None,
        default: None,
        properties: None,
        example: None,
        external_docs: None,
        ..metadata.clone()
    };
    if rest != JSONSchemaProps::default()
        || names.any(|one| !matches!(one, "name" | "generateName"))
    {
        let detail = "must not specify anything other than name and generateName, but metadata is \
            implicitly specified";
        errors.forbidden(format_args!("{field}.properties[metadata]"), detail);
    }
}

/// The pattern and the alternatives of a schema that declares a field.
fn validate_restrictions(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    if schema.any_of.is_none() && schema.all_of.is_none() {
        return validate_alternatives(schema, field, errors);
    }

    // This one pair of types is allowed, to spell out `x-kubernetes-int-or-string`.
    let pair = ["integer", "string"]
        .map(|type_| JSONSchemaProps { type_: Some(type_.into()), ..JSONSchemaProps::default() });
    let mut rest = schema.clone();
    rest.any_of.take_if(|all| *all == pair);
    if let Some(first) = rest.all_of.iter_mut().flatten().next() {
        first.any_of.take_if(|all| *all == pair);
    }
    validate_alternatives(&rest, field, errors);
}

fn validate_alternatives(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    for (step, nested) in alternatives(schema) {
        validate_nested(nested, &format!("{field}.{step}"), errors);
    }

    if let Some(pattern) = &schema.pattern
        && let Err(error) = regex::Regex::new(pattern)
    {
        let error = error.to_string();
        // The last line has the reason; those before it draw the pattern.
        let reason = error.lines().next_back().unwrap_or_default().trim_start_matches("error: ");
        let detail = format!(
            "must be a valid regular expression, but isn't: error parsing regexp: {reason}"
        );
        errors.invalid(format_args!("{field}.pattern"), pattern.as_str(), detail);
    }
}

/// Inside an alternative, nothing may describe a field.
fn validate_nested(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    validate_alternatives(schema, field, errors);
    if let Some(item) = items(schema) {
        validate_nested(item, &format!("{field}.items"), errors);
    }
    for (name, inner) in schema.properties.iter().flatten() {
        let field = format!("{field}.properties[{name}]");
        validate_nested(inner, &field, errors);
        if name == "metadata" {
            errors.forbidden(field, "must not be specified in a nested context");
        }
    }

    let is_open = schema.x_kubernetes_preserve_unknown_fields.is_some();
    let keywords = [
        ("type", schema.type_.is_some(), "empty"),
        ("additionalProperties", schema.additional_properties.is_some(), "undefined"),
        ("default", schema.default.is_some(), "undefined"),
        ("title", schema.title.is_some(), "empty"),
        ("description", schema.description.is_some(), "empty"),
        ("nullable", schema.nullable == Some(true), "false"),
        ("x-kubernetes-preserve-unknown-fields", is_open, "false"),
        (
            "x-kubernetes-embedded-resource",
            schema.x_kubernetes_embedded_resource == Some(true),
            "false",
        ),
        ("x-kubernetes-int-or-string", schema.x_kubernetes_int_or_string == Some(true), "false"),
        ("x-kubernetes-list-map-keys", schema.x_kubernetes_list_map_keys.is_some(), "empty"),
        ("x-kubernetes-list-type", schema.x_kubernetes_list_type.is_some(), "undefined"),
        ("x-kubernetes-map-type", schema.x_kubernetes_map_type.is_some(), "undefined"),
        ("x-kubernetes-validations", schema.x_kubernetes_validations.is_some(), "empty"),
    ];
    for (name, _, wanted) in keywords.into_iter().filter(|(_, is_set, _)| *is_set) {
        let detail = format!("must be {wanted} to be structural");
        errors.forbidden(format_args!("{field}.{name}"), &detail);
    }
}

/// What the alternative at `nested_field` restricts must be declared at `field`.
fn validate_declared(
    nested: &JSONSchemaProps,
    declared: Option<&JSONSchemaProps>,
    field: &str,
    nested_field: &str,
    errors: &mut Errors,
) {
    let Some(declared) = declared else {
        return errors.required(field, &format!("because it is defined in {nested_field}"));
    };

    for (step, inner) in alternatives(nested) {
        validate_declared(inner, Some(declared), field, &format!("{nested_field}.{step}"), errors);
    }

    let item = items(nested).map(|item| ("items".to_owned(), item, items(declared)));
    let properties = nested.properties.iter().flatten().map(|(name, inner)| {
        let declared = declared.properties.as_ref().and_then(|all| all.get(name));
        (format!("properties[{name}]"), inner, declared)
    });
    for (step, inner, declared) in item.into_iter().chain(properties) {
        let [field, nested_field] = [field, nested_field].map(|parent| format!("{parent}.{step}"));
        validate_declared(inner, declared, &field, &nested_field, errors);
    }
}

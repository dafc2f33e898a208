//! Validation of the schema of a CustomResourceDefinition: its keywords, list types and defaults.
//!
//! Source: `validateCustomResourceDefinitionValidation` in
//! `apiextensions-apiserver/pkg/apis/apiextensions/validation`, and
//! `pkg/apiserver/schema/defaulting`. Not modelled: the rules in CEL are not run on defaults.

use podlab_model::apiextensions::{JSONSchemaProps, JSONSchemaPropsOrArray, JSONSchemaPropsOrBool};
use podlab_model::custom_schema::{self, items};

use super::{rules, structure};
use crate::field_errors::Errors;
use crate::registry::custom_resource;
use crate::registry::rule_cost::map_values;

const TYPES: [&str; 6] = ["array", "boolean", "integer", "number", "object", "string"];
const OBJECT_FIELDS: [&str; 3] = ["apiVersion", "kind", "metadata"];

pub(super) fn validate(root: &JSONSchemaProps, has_status: bool, field: &str, errors: &mut Errors) {
    let before = errors.count();
    if has_status {
        validate_root_with_status(root, field, errors);
    }
    if root.nullable == Some(true) {
        errors.forbidden(format_args!("{field}.nullable"), "nullable cannot be true at the root");
    }

    // Each stage needs a schema that has passed the one before.
    let mut found = Errors::default();
    for_each_schema(root, field, &mut |schema, field| validate_support(schema, field, &mut found));
    if found.is_empty() {
        structure::validate(root, field, &mut found);
        found.sort();
    }
    if found.is_empty() {
        validate_defaults(root, field, &mut found);
    }
    errors.append(found);

    for_each_schema(root, field, &mut |schema, field| validate_keywords(schema, field, errors));
    validate_object_fields(root, field, errors);
    rules::validate(root, errors.count() == before, field, errors);
}

pub(super) fn type_of(schema: &JSONSchemaProps) -> &str {
    schema.type_.as_deref().unwrap_or_default()
}

/// Reports the type of `schema`, as missing or as wrong.
pub(super) fn refuse_type(
    schema: &JSONSchemaProps,
    field: &str,
    detail: &str,
    errors: &mut Errors,
) {
    match type_of(schema) {
        "" => errors.required(format_args!("{field}.type"), detail),
        type_ => errors.invalid(format_args!("{field}.type"), type_, detail),
    }
}

/// The schemas of the fields, the values and the items, each with its step of a path.
pub(super) fn children(schema: &JSONSchemaProps) -> Vec<(String, &JSONSchemaProps)> {
    let properties = schema.properties.iter().flatten();
    let mut all: Vec<_> =
        properties.map(|(name, one)| (format!("properties[{name}]"), one)).collect();
    all.extend(map_values(schema).map(|value| ("additionalProperties".into(), value)));
    all.extend(items(schema).map(|item| ("items".into(), item)));
    all
}

/// Like [`children`], for `not`, `allOf`, `oneOf` and `anyOf`.
pub(super) fn alternatives(schema: &JSONSchemaProps) -> Vec<(String, &JSONSchemaProps)> {
    let mut all: Vec<_> = schema.not.iter().map(|one| ("not".to_owned(), &**one)).collect();
    let lists = [("allOf", &schema.all_of), ("oneOf", &schema.one_of), ("anyOf", &schema.any_of)];
    for (name, list) in lists {
        let list = list.iter().flatten().enumerate();
        all.extend(list.map(|(index, one)| (format!("{name}[{index}]"), one)));
    }
    all
}

/// Visits `schema` and every schema in it.
pub(super) fn for_each_schema(
    schema: &JSONSchemaProps,
    field: &str,
    visit: &mut dyn FnMut(&JSONSchemaProps, &str),
) {
    visit(schema, field);
    for (step, inner) in children(schema).into_iter().chain(alternatives(schema)) {
        for_each_schema(inner, &format!("{field}.{step}"), visit);
    }
}

/// The status is validated on its own, so the root may have no rule that reaches into it.
fn validate_root_with_status(root: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    const IF_ENABLED: &str = "at the root of the schema if the status subresource is enabled";
    const ALLOWED: &str = "Description Type Format Title Maximum ExclusiveMaximum Minimum \
        ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf \
        Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations";

    let has_other = !alternatives(root).is_empty()
        || root.default.is_some()
        || root.enum_.is_some()
        || root.min_properties.or(root.max_properties).is_some()
        || root.x_kubernetes_map_type.is_some()
        || root.x_kubernetes_embedded_resource == Some(true);
    if !matches!(type_of(root), "" | "object") {
        let detail = format!("only \"object\" is allowed as the type {IF_ENABLED}");
        refuse_type(root, field, &detail, errors);
    } else if has_other {
        let detail = format!("only [{ALLOWED}] fields are allowed {IF_ENABLED}");
        errors.invalid_without_value(field, &detail);
    }
}

/// The parts of JSON Schema that Kubernetes does not have.
fn validate_support(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    let keywords = [
        ("id", schema.id.is_some()),
        ("additionalItems", schema.additional_items.is_some()),
        ("patternProperties", schema.pattern_properties.is_some()),
        ("definitions", schema.definitions.is_some()),
        ("dependencies", schema.dependencies.is_some()),
        ("$ref", schema.ref_path.is_some()),
    ];
    for (name, _) in keywords.into_iter().filter(|(_, is_set)| *is_set) {
        errors.forbidden(format_args!("{field}.{name}"), &format!("{name} is not supported"));
    }

    if schema.schema.is_some() {
        let root = field.split_inclusive("openAPIV3Schema").next().unwrap_or(field);
        errors.invalid(root, "", "OpenAPIV3Schema 'schema' is not supported");
    }
    if matches!(schema.items, Some(JSONSchemaPropsOrArray::Schemas(_))) {
        let detail = "items must be a schema object and not an array";
        errors.forbidden(format_args!("{field}.items"), detail);
    }
    if schema.x_kubernetes_preserve_unknown_fields == Some(false) {
        let at = format!("{field}.x-kubernetes-preserve-unknown-fields");
        errors.invalid(at, false, "must be true or undefined");
    }
}

fn validate_keywords(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    errors.one_of(format_args!("{field}.type"), schema.type_.as_deref(), &TYPES);
    if type_of(schema) == "null" {
        let detail = "type cannot be set to null, use nullable as an alternative";
        errors.forbidden(format_args!("{field}.type"), detail);
    }

    if schema.unique_items == Some(true) {
        let detail =
            "uniqueItems cannot be set to true since the runtime complexity becomes quadratic";
        errors.forbidden(format_args!("{field}.uniqueItems"), detail);
    }
    let restricts_others =
        !matches!(schema.additional_properties, None | Some(JSONSchemaPropsOrBool::Bool(true)));
    if restricts_others && schema.properties.is_some() {
        let detail = "additionalProperties and properties are mutual exclusive";
        errors.forbidden(format_args!("{field}.additionalProperties"), detail);
    }

    let map_type = schema.x_kubernetes_map_type.as_deref();
    if map_type.is_some() && type_of(schema) != "object" {
        refuse_type(schema, field, "must be object if x-kubernetes-map-type is specified", errors);
    }
    errors.one_of(format_args!("{field}.x-kubernetes-map-type"), map_type, &["atomic", "granular"]);

    validate_list_type(schema, field, errors);
}

fn validate_list_type(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    let list_type = schema.x_kubernetes_list_type.as_deref();
    if list_type.is_some() && type_of(schema) != "array" {
        refuse_type(schema, field, "must be array if x-kubernetes-list-type is specified", errors);
    }

    let at = format!("{field}.x-kubernetes-list-type");
    errors.one_of(&at, list_type, &["atomic", "set", "map"]);
    if schema.x_kubernetes_list_map_keys.is_some() {
        let detail = "must be map if x-kubernetes-list-map-keys is non-empty";
        match list_type {
            None => errors.required(at, detail),
            Some("map") => {}
            Some(other) => errors.invalid(at, other, detail),
        }
    }

    let Some(list_type @ ("set" | "map")) = list_type else { return };
    match items(schema) {
        _ if list_type == "map" => validate_map_list(schema, field, errors),
        Some(item) => validate_set_item(item, field, errors),
        None => {}
    }
    if items(schema).is_some_and(|item| item.nullable == Some(true)) {
        let detail = format!("cannot be nullable when x-kubernetes-list-type is {list_type}");
        errors.forbidden(format_args!("{field}.items.nullable"), &detail);
    }
}

fn validate_set_item(item: &JSONSchemaProps, list: &str, errors: &mut Errors) {
    let list_type = item.x_kubernetes_list_type.as_deref();
    let keyword = match type_of(item) {
        "array" if list_type.is_some_and(|type_| type_ != "atomic") => "list-type",
        "object" if item.x_kubernetes_map_type.as_deref() != Some("atomic") => "map-type",
        _ => return,
    };

    // Upstream shows the list type in both cases.
    let detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
    errors.invalid(format_args!("{list}.items.x-kubernetes-{keyword}"), list_type, detail);
}

/// Every item of a map list has its keys, and they are scalars.
fn validate_map_list(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    const IF_MAP: &str = "x-kubernetes-list-type is map";
    const IS_KEY: &str = "this property is in x-kubernetes-list-map-keys";
    let keys = schema.x_kubernetes_list_map_keys.as_deref().unwrap_or_default();
    let keys_field = format!("{field}.x-kubernetes-list-map-keys");
    if keys.is_empty() {
        errors.required(&keys_field, &format!("must not be empty if {IF_MAP}"));
    }

    let field = format!("{field}.items");
    let Some(item) = items(schema) else {
        return errors.required(field, &format!("must have a schema if {IF_MAP}"));
    };
    if type_of(item) != "object" {
        let detail = format!("must be object if parent array's {IF_MAP}");
        return errors.invalid(format_args!("{field}.type"), type_of(item), detail);
    }

    for (index, name) in keys.iter().enumerate() {
        if keys[..index].contains(name) {
            errors.invalid(&keys_field, keys, "must not contain duplicate entries");
        }
        let Some(key) = item.properties.as_ref().and_then(|all| all.get(name)) else {
            errors.invalid(&keys_field, keys, "entries must all be names of item properties");
            continue;
        };

        let field = format!("{field}.properties[{name}]");
        if matches!(type_of(key), "array" | "object") {
            let detail = format!("must be a scalar type if parent array's {IF_MAP}");
            errors.invalid(format_args!("{field}.type"), "object", detail);
        }
        if key.default.is_none() && !item.required.iter().flatten().any(|one| one == name) {
            let detail = format!("{IS_KEY}, so it must have a default or be a required property");
            errors.required(format_args!("{field}.default"), &detail);
        }
        if key.nullable == Some(true) {
            let detail = format!("{IS_KEY}, so it cannot be nullable");
            errors.forbidden(format_args!("{field}.nullable"), &detail);
        }
    }
}

/// The type and the metadata of a custom object take no defaults from its schema.
fn validate_object_fields(root: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    for name in OBJECT_FIELDS {
        let Some(schema) = root.properties.as_ref().and_then(|all| all.get(name)) else { continue };
        for_each_schema(schema, &format!("{field}.properties[{name}]"), &mut |inner, field| {
            if inner.default.is_some() {
                let detail = format!("must not be set in top-level {name}");
                errors.forbidden(format_args!("{field}.default"), &detail);
            }
        });
    }
}

/// A default must be a value that its own schema accepts.
fn validate_defaults(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    if let Some(default) = schema.default.as_ref().map(|default| &default.0) {
        let field = format!("{field}.default");
        let mut unknown = Vec::new();
        custom_schema::prune(&mut default.clone(), schema, "", &mut unknown);
        if !unknown.is_empty() {
            errors.invalid(&field, default.clone(), "must not have unknown fields");
        }

        errors.append_under(&field, custom_resource::validate_default(default, schema));
    }

    // Upstream does not look into maps, and has other rules for the metadata of embedded objects.
    let is_embedded = schema.x_kubernetes_embedded_resource == Some(true);
    for (step, inner) in children(schema) {
        if step != "additionalProperties" && !(is_embedded && step == "properties[metadata]") {
            validate_defaults(inner, &format!("{field}.{step}"), errors);
        }
    }
}

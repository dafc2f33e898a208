//! Validation of CustomResourceDefinitions, in upstream's order.
//!
//! Source:
//! `apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go`,
//! `pkg/apiserver/schema/validation.go`.
//! The internal type moves fields that all versions share to the top level, so their errors have
//! paths such as `spec.validation.openAPIV3Schema`.

use crate::field_errors::Errors;
use crate::registry::internal_form;
use podlab_engine::SortedSet;
use podlab_model::apiextensions::{
    CustomResourceColumnDefinition, CustomResourceConversion, CustomResourceDefinition,
    CustomResourceDefinitionSpec, CustomResourceDefinitionVersion, CustomResourceValidation,
    JSONSchemaProps,
};
use podlab_model::custom_schema::{self, child_path, items};
use podlab_model::{Meta, names};

/// Source: `customResourceColumnDefinitionTypes`.
const COLUMN_TYPES: [&str; 5] = ["boolean", "date", "integer", "number", "string"];

/// Source: `MaxSelectableFields`.
const SELECTABLE_FIELDS_MAX: i64 = 8;

pub(super) fn validate(definition: &CustomResourceDefinition, errors: &mut Errors) {
    let spec = &definition.spec;
    let names = &definition.spec.names;
    // The name is immutable, so it is checked only on creation.
    let is_new = definition.metadata.resource_version.is_none();
    if is_new && definition.metadata.name() != format!("{}.{}", names.plural, spec.group) {
        let detail = "must be spec.names.plural+\".\"+spec.group";
        errors.invalid("metadata.name", definition.metadata.name(), detail);
    }

    validate_group(&spec.group, errors);
    if spec.scope.is_empty() {
        errors.required("spec.scope", "");
    } else {
        errors.one_of("spec.scope", Some(&spec.scope), &["Cluster", "Namespaced"]);
    }
    validate_versions(spec, errors);
    validate_names(definition, errors);

    // What all versions share is checked once, under its top-level path.
    if let Some(first) = spec.versions.first() {
        if all_versions_share(spec, |version| &version.schema) && first.schema.is_some() {
            validate_schema(first.schema.as_ref(), "spec.validation.openAPIV3Schema", errors);
        }
        if all_versions_share(spec, |version| &version.subresources) {
            validate_scale(first, "spec", errors);
        }
        if all_versions_share(spec, |version| &version.additional_printer_columns) {
            validate_columns(first.additional_printer_columns.as_deref(), "spec", errors);
        }
    }

    if let Some(conversion) = &spec.conversion {
        validate_conversion(conversion, errors);
    }
    validate_stored_versions(definition, errors);
}

fn validate_conversion(conversion: &CustomResourceConversion, errors: &mut Errors) {
    const CLIENT: &str = "spec.conversion.webhookClientConfig";
    const VERSIONS: &str = "spec.conversion.conversionReviewVersions";
    errors.one_of("spec.conversion.strategy", Some(&conversion.strategy), &["None", "Webhook"]);

    let webhook = conversion.webhook.clone().unwrap_or_default();
    let versions = webhook.conversion_review_versions;
    if conversion.strategy != "Webhook" {
        let given = [(CLIENT, webhook.client_config.is_some()), (VERSIONS, !versions.is_empty())];
        for (field, _) in given.into_iter().filter(|(_, is_given)| *is_given) {
            errors.forbidden(field, "should not be set when strategy is not set to Webhook");
        }
        return;
    }

    match webhook.client_config {
        None => errors.required(CLIENT, "required when strategy is set to Webhook"),
        Some(client) if client.url.is_some() == client.service.is_some() => {
            errors.required(CLIENT, "exactly one of url or service is required")
        }
        Some(_) => {}
    }

    if versions.is_empty() {
        errors.required(VERSIONS, "");
    } else if !versions.iter().any(|version| matches!(version.as_str(), "v1" | "v1beta1")) {
        errors.invalid(VERSIONS, versions, "must include at least one of v1, v1beta1");
    }
}

/// Source: `ValidateCustomResourceDefinitionStoredVersions`.
fn validate_stored_versions(definition: &CustomResourceDefinition, errors: &mut Errors) {
    const FIELD: &str = "status.storedVersions";
    let stored = definition
        .status
        .as_ref()
        .and_then(|status| status.stored_versions.as_deref())
        .unwrap_or_default();
    if stored.is_empty() {
        return errors.invalid(
            FIELD,
            serde_json::Value::Null,
            "must have at least one stored version",
        );
    }

    let mut left: Vec<(usize, &String)> = stored.iter().enumerate().collect();
    for version in &definition.spec.versions {
        match left.iter().position(|(_, name)| **name == version.name) {
            Some(position) => {
                left.remove(position);
            }
            None if version.storage => {
                let detail = format!("must have the storage version {}", version.name);
                errors.invalid(FIELD, serde_json::json!(stored), detail);
            }
            None => {}
        }
    }

    // What is left was stored once, but is no longer among the versions.
    for (index, name) in left {
        let detail = format!(
            "missing from spec.versions; {name} was previously a storage version, and must remain \
             in spec.versions until a storage migration ensures no data remains persisted in \
             {name} and removes {name} from status.storedVersions"
        );
        errors.invalid(format_args!("{FIELD}[{index}]"), name.as_str(), detail);
    }
}

fn all_versions_share<T: PartialEq>(
    spec: &CustomResourceDefinitionSpec,
    part: fn(&CustomResourceDefinitionVersion) -> &T,
) -> bool {
    spec.versions.windows(2).all(|pair| part(&pair[0]) == part(&pair[1]))
}

fn validate_group(group: &str, errors: &mut Errors) {
    if group.is_empty() {
        return errors.required("spec.group", "");
    }
    errors.all_invalid("spec.group", group, names::dns1123_subdomain(group));
    // Groups without a dot, such as `apps`, are left to Kubernetes itself.
    if !group.contains('.') {
        errors.invalid("spec.group", group, "should be a domain with at least one dot");
    }
}

fn validate_versions(spec: &CustomResourceDefinitionSpec, errors: &mut Errors) {
    // What the versions do not share is checked for each of them.
    let has_schema = !all_versions_share(spec, |version| &version.schema);
    let has_columns = !all_versions_share(spec, |version| &version.additional_printer_columns);
    for (index, version) in spec.versions.iter().enumerate() {
        let field = format!("spec.versions[{index}]");
        errors.all_invalid(
            format_args!("{field}.name"),
            &version.name,
            names::dns1035_label(&version.name),
        );
        if version.schema.as_ref().is_none_or(|schema| schema.open_api_v3_schema.is_none()) {
            errors.required(format_args!("{field}.schema.openAPIV3Schema"), "");
        } else if has_schema {
            validate_schema(
                version.schema.as_ref(),
                &format!("{field}.schema.openAPIV3Schema"),
                errors,
            );
        }

        if !all_versions_share(spec, |version| &version.subresources) {
            validate_scale(version, &field, errors);
        }

        let is_shared = all_versions_share(spec, |version| &version.selectable_fields);
        validate_selectable_fields(version, if is_shared { "spec" } else { &field }, errors);
        if has_columns {
            validate_columns(version.additional_printer_columns.as_deref(), &field, errors);
        }
    }

    let names: SortedSet<&str> =
        spec.versions.iter().map(|version| version.name.as_str()).collect();
    if names.len() < spec.versions.len() {
        let detail = "must contain unique version names";
        errors.invalid_preformatted("spec.versions", &versions_json(spec), detail);
    }
    if spec.versions.iter().filter(|version| version.storage).count() != 1 {
        let detail = "must have exactly one version marked as storage version";
        errors.invalid_preformatted("spec.versions", &versions_json(spec), detail);
    }
}

/// The versions in internal form, without the fields that they all share.
fn versions_json(spec: &CustomResourceDefinitionSpec) -> String {
    let mut versions = spec.versions.clone();
    let share_schema = all_versions_share(spec, |version| &version.schema);
    let share_subresources = all_versions_share(spec, |version| &version.subresources);
    let share_columns = all_versions_share(spec, |version| &version.additional_printer_columns);
    for version in &mut versions {
        version.schema.take_if(|_| share_schema);
        version.subresources.take_if(|_| share_subresources);
        version.additional_printer_columns.take_if(|_| share_columns);
    }

    let all: Vec<_> = versions
        .iter()
        .map(|version| internal_form::to_json("CustomResourceDefinitionVersion", version))
        .collect();
    format!("[{}]", all.join(","))
}

fn validate_names(definition: &CustomResourceDefinition, errors: &mut Errors) {
    let names = &definition.spec.names;
    if names.plural.is_empty() {
        errors.required("spec.names.plural", "");
    } else {
        errors.all_invalid("spec.names.plural", &names.plural, names::dns1035_label(&names.plural));
    }

    if let Some(singular) = names.singular.as_deref().filter(|singular| !singular.is_empty()) {
        errors.all_invalid("spec.names.singular", singular, names::dns1035_label(singular));
    }

    if names.kind.is_empty() {
        errors.required("spec.names.kind", "");
    } else {
        // A kind has capitals, but must be a DNS label without them.
        let messages = names::dns1035_label(&names.kind.to_lowercase());
        errors.all_invalid("spec.names.kind", &names.kind, messages);
    }

    for (index, short) in names.short_names.iter().flatten().enumerate() {
        errors.all_invalid(
            format_args!("spec.names.shortNames[{index}]"),
            short,
            names::dns1035_label(short),
        );
    }

    if names.list_kind.as_deref() == Some(names.kind.as_str()) {
        let detail = "kind and listKind may not be the same";
        errors.invalid("spec.names.listKind", names.kind.as_str(), detail);
    }
}

/// Source: `ValidateCustomResourceDefinitionSubresources`.
fn validate_scale(version: &CustomResourceDefinitionVersion, field: &str, errors: &mut Errors) {
    let Some(scale) = version.subresources.as_ref().and_then(|all| all.scale.as_ref()) else {
        return;
    };

    // Each path with the top-level fields below which it may point.
    let mut paths: Vec<(&str, &str, &[&str])> = vec![
        ("specReplicasPath", &scale.spec_replicas_path, &["spec"]),
        ("statusReplicasPath", &scale.status_replicas_path, &["status"]),
    ];
    if let Some(path) = scale.label_selector_path.as_deref().filter(|path| !path.is_empty()) {
        paths.push(("labelSelectorPath", path, &["spec", "status"]));
    }

    for (name, path, roots) in paths {
        let field = format!("{field}.subresources.scale.{name}");
        if path.is_empty() {
            errors.required(field, "");
        } else if !path.starts_with('.') {
            errors.invalid(field, path, "must be a simple json path starting with .");
        } else if !roots.iter().any(|root| path.starts_with(&format!(".{root}."))) {
            let either = if roots.len() > 1 { "either " } else { "" };
            let detail = format!("should be a json path under {either}.{}", roots.join(" or ."));
            errors.invalid(field, path, detail);
        }
    }
}

fn validate_columns(
    columns: Option<&[CustomResourceColumnDefinition]>,
    field: &str,
    errors: &mut Errors,
) {
    for (index, column) in columns.unwrap_or_default().iter().enumerate() {
        let field = format!("{field}.additionalPrinterColumns[{index}]");
        if column.name.is_empty() {
            errors.required(format_args!("{field}.name"), "");
        }

        let detail = format!("must be one of {}", COLUMN_TYPES.join(","));
        match column.type_.as_str() {
            "" => errors.required(format_args!("{field}.type"), &detail),
            known if COLUMN_TYPES.contains(&known) => {}
            other => errors.invalid(format_args!("{field}.type"), other, detail),
        }

        match column.json_path.as_str() {
            "" => errors.required(format_args!("{field}.JSONPath"), ""),
            path if path.starts_with('.') => {}
            path => errors.invalid(
                format_args!("{field}.JSONPath"),
                path,
                "must be a simple json path starting with .",
            ),
        }
    }
}

/// A selectable field must be a scalar that the schema declares.
fn validate_selectable_fields(
    version: &CustomResourceDefinitionVersion,
    field: &str,
    errors: &mut Errors,
) {
    const NOT_SCALAR: &str = "must point to a field of type string, boolean or integer. Enum \
        string fields and strings with formats are allowed.";
    let Some(root) = version.schema.as_ref().and_then(|schema| schema.open_api_v3_schema.as_ref())
    else {
        return;
    };

    let mut seen = SortedSet::new();
    for (index, one) in version.selectable_fields.iter().flatten().enumerate() {
        let at = format!("{field}.selectableFields[{index}].jsonPath");
        let path = one.json_path.as_str();
        let schema = path
            .strip_prefix('.')
            .and_then(|steps| steps.split('.').try_fold(root, custom_schema::field));
        match schema.map(|schema| schema.type_.as_deref()) {
            None if path.is_empty() => errors.required(at, ""),
            None => errors.invalid(at, path, "is an invalid path: does not refer to a valid field"),
            _ if path.starts_with(".metadata.") => {
                errors.invalid(at, path, "must not point to fields in metadata")
            }
            _ if !seen.insert(path) => errors.duplicate(at, path),
            Some(Some("string" | "boolean" | "integer")) => {}
            Some(_) => errors.invalid(at, path, NOT_SCALAR),
        }
    }

    if seen.len() as i64 > SELECTABLE_FIELDS_MAX {
        errors.too_many(
            format_args!("{field}.selectableFields"),
            seen.len() as i64,
            SELECTABLE_FIELDS_MAX,
        );
    }
}

fn validate_schema(schema: Option<&CustomResourceValidation>, field: &str, errors: &mut Errors) {
    let Some(schema) = schema.and_then(|schema| schema.open_api_v3_schema.as_ref()) else {
        return;
    };
    let before = errors.count();
    validate_patterns(schema, field, errors);

    if schema.type_.as_deref() != Some("object") {
        let detail = "must be object at the root";
        errors.invalid(
            format_args!("{field}.type"),
            schema.type_.clone().unwrap_or_default(),
            detail,
        );
    }

    validate_structure(schema, field, errors);
    super::rules::validate(schema, errors.count() == before, field, errors);
}

fn validate_patterns(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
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

    for_each_subschema(schema, field, &mut |inner, field| validate_patterns(inner, field, errors));
}

/// Every field must have a type. Source: `validateStructuralInvariants`.
fn validate_structure(schema: &JSONSchemaProps, field: &str, errors: &mut Errors) {
    let allows_untyped = schema.x_kubernetes_preserve_unknown_fields == Some(true)
        || schema.x_kubernetes_int_or_string == Some(true);
    if schema.type_.as_ref().is_none_or(String::is_empty) && !allows_untyped {
        errors.required(
            format_args!("{field}.type"),
            "must not be empty for specified object fields",
        );
    }
    if schema.type_.as_deref() == Some("array") && schema.items.is_none() {
        errors.required(format_args!("{field}.items"), "must be specified");
    }

    for_each_subschema(schema, field, &mut |inner, field| validate_structure(inner, field, errors));
}

/// Visits the schemas of the fields and of the items.
pub(super) fn for_each_subschema(
    schema: &JSONSchemaProps,
    field: &str,
    visit: &mut dyn FnMut(&JSONSchemaProps, &str),
) {
    for (name, inner) in schema.properties.iter().flatten() {
        visit(inner, &format!("{field}.properties[{name}]"));
    }
    if let Some(inner) = items(schema) {
        visit(inner, &child_path(field, "items"));
    }
}

//! Validation of CustomResourceDefinitions, in upstream's order.
//!
//! Source: `apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go`.
//! The internal type moves fields that all versions share to the top level, so their errors have
//! paths such as `spec.validation.openAPIV3Schema`.

use podlab_engine::SortedSet;
use podlab_model::admissionregistration::{ServiceReference, WebhookClientConfig};
use podlab_model::apiextensions::{
    CustomResourceColumnDefinition, CustomResourceConversion, CustomResourceDefinition,
    CustomResourceDefinitionSpec, CustomResourceDefinitionVersion, JSONSchemaProps,
};
use podlab_model::{Meta, names};

use super::json_path::{self, Notation};
use super::schema;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::{admission_webhook, internal_form};

/// Source: `customResourceColumnDefinitionTypes`.
const COLUMN_TYPES: [&str; 5] = ["boolean", "date", "integer", "number", "string"];
const COLUMN_FORMATS: [&str; 8] =
    ["byte", "date", "date-time", "double", "float", "int32", "int64", "password"];

/// Source: `MaxSelectableFields`.
const SELECTABLE_FIELDS_MAX: usize = 8;
/// In bytes.
const DEPRECATION_WARNING_MAX: usize = 256;
const APPROVAL_ANNOTATION: &str = "api-approved.kubernetes.io";

pub(super) fn validate(definition: &CustomResourceDefinition, errors: &mut Errors) {
    let spec = &definition.spec;
    let names = &definition.spec.names;
    // The name is immutable, so it is checked only on creation.
    let is_new = definition.metadata.resource_version.is_none();
    let name = definition.metadata.name();
    if is_new && !name.is_empty() && name != format!("{}.{}", names.plural, spec.group) {
        let detail = "must be spec.names.plural+\".\"+spec.group";
        errors.invalid("metadata.name", name, detail);
    }

    validate_group(&spec.group, errors);
    errors.required_choice("spec.scope", &spec.scope, &["Cluster", "Namespaced"]);
    validate_versions(spec, errors);
    validate_names(definition, errors);

    // What all versions share is checked once, under its top-level path.
    if let Some(first) = spec.versions.first() {
        if let Some(root) = schema_of(first)
            && all_versions_share(spec, |version| &version.schema)
        {
            let has_status = spec.versions.iter().any(has_status);
            schema::validate(root, has_status, "spec.validation.openAPIV3Schema", errors);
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
    validate_approval(definition, errors);

    if spec.preserve_unknown_fields == Some(true) {
        let detail = "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in \
            spec.versions[*].schema instead";
        errors.invalid("spec.preserveUnknownFields", true, detail);
    }
}

fn schema_of(version: &CustomResourceDefinitionVersion) -> Option<&JSONSchemaProps> {
    version.schema.as_ref()?.open_api_v3_schema.as_ref()
}

fn has_status(version: &CustomResourceDefinitionVersion) -> bool {
    version.subresources.as_ref().is_some_and(|all| all.status.is_some())
}

/// The groups of the Kubernetes project must name their review, or admit that there was none.
fn validate_approval(definition: &CustomResourceDefinition, errors: &mut Errors) {
    const SEE: &str = "see https://github.com/kubernetes/enhancements/pull/1111";
    let group = format!(".{}", definition.spec.group);
    if !group.ends_with(".k8s.io") && !group.ends_with(".kubernetes.io") {
        return;
    }

    let field = format!("metadata.annotations[{APPROVAL_ANNOTATION}]");
    let rule = format!("protected groups must have approval annotation \"{APPROVAL_ANNOTATION}\"");
    let text = definition.metadata.annotation(APPROVAL_ANNOTATION).unwrap_or_default();
    let (scheme, address) = text.split_once("://").unwrap_or_default();
    let is_url = !scheme.is_empty() && address.starts_with(|first| first != '/');

    if text.is_empty() {
        errors.required(field, &format!("{rule}, {SEE}"));
    } else if !is_url && !text.starts_with("unapproved") {
        let form = "with either a URL or a reason starting with \"unapproved\"";
        errors.invalid(field, text, format!("{rule} {form}, {SEE}"));
    }
}

fn validate_conversion(conversion: &CustomResourceConversion, errors: &mut Errors) {
    const CLIENT: &str = "spec.conversion.webhookClientConfig";
    const VERSIONS: &str = "spec.conversion.conversionReviewVersions";
    errors.required_choice("spec.conversion.strategy", &conversion.strategy, &["None", "Webhook"]);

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
        // The rules are those of an admission webhook.
        Some(client) => {
            let service = client.service.map(|one| ServiceReference {
                name: one.name,
                namespace: one.namespace,
                path: one.path,
                port: one.port,
            });
            let client = WebhookClientConfig { url: client.url, service, ca_bundle: None };
            admission_webhook::validate_client(&client, Path::new(CLIENT), errors);
        }
    }

    if versions.is_empty() {
        return errors.required(VERSIONS, "");
    }
    admission_webhook::validate_review_versions(&versions, Path::new(VERSIONS), errors);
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
    let messages = names::dns1123_subdomain(group);
    if group.is_empty() {
        errors.required("spec.group", "");
    } else if !messages.is_empty() {
        errors.joined_invalid("spec.group", group, "", &messages);
    } else if !group.contains('.') {
        // Groups without a dot, such as `apps`, are left to Kubernetes itself.
        errors.invalid("spec.group", group, "should be a domain with at least one dot");
    }
}

fn validate_versions(spec: &CustomResourceDefinitionSpec, errors: &mut Errors) {
    // What the versions do not share is checked for each of them.
    let has_schema = !all_versions_share(spec, |version| &version.schema);
    let has_columns = !all_versions_share(spec, |version| &version.additional_printer_columns);
    for (index, version) in spec.versions.iter().enumerate() {
        let field = format!("spec.versions[{index}]");
        validate_label(&version.name, &format!("{field}.name"), errors);
        validate_deprecation(version, &field, errors);

        let at = format!("{field}.schema.openAPIV3Schema");
        match schema_of(version) {
            None => errors.required(at, ""),
            Some(root) if has_schema => schema::validate(root, has_status(version), &at, errors),
            Some(_) => {}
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

    // The internal type repeats the name of the first version.
    if let Some(first) = spec.versions.first().filter(|first| !first.name.is_empty()) {
        validate_label(&first.name, "spec.version", errors);
    }
}

fn validate_label(name: &str, field: &str, errors: &mut Errors) {
    errors.joined_invalid(field, name, "", &names::dns1035_label(name));
}

fn validate_deprecation(
    version: &CustomResourceDefinitionVersion,
    field: &str,
    errors: &mut Errors,
) {
    let Some(warning) = version.deprecation_warning.as_deref() else { return };
    let field = format!("{field}.deprecationWarning");
    if version.deprecated != Some(true) {
        return errors.invalid(field, warning, "can only be set for deprecated versions");
    }

    if warning.len() > DEPRECATION_WARNING_MAX {
        let detail = format!("must be <= {DEPRECATION_WARNING_MAX} characters long");
        errors.invalid(&field, warning, detail);
    } else if warning.is_empty() {
        errors.invalid(&field, warning, "must not be an empty string");
    }
    if let Some(index) = warning.find(char::is_control) {
        let detail = format!(
            "must only contain printable UTF-8 characters; non-printable character found at index \
             {index}"
        );
        errors.invalid(field, warning, detail);
    }
}

/// The versions in internal form, without the fields that they all share.
fn versions_json(spec: &CustomResourceDefinitionSpec) -> String {
    if spec.versions.is_empty() {
        return "null".into();
    }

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
    let singular = names.singular.as_deref().unwrap_or_default();
    let list_kind = names.list_kind.as_deref().unwrap_or_default();
    let plain = [("spec.names.plural", names.plural.as_str()), ("spec.names.singular", singular)];
    let kinds = [("spec.names.kind", names.kind.as_str()), ("spec.names.listKind", list_kind)];
    for (field, _) in plain.iter().chain(&kinds).filter(|(_, name)| name.is_empty()) {
        errors.required(field, "");
    }

    for (field, name) in plain.into_iter().filter(|(_, name)| !name.is_empty()) {
        validate_label(name, field, errors);
    }
    for (field, kind) in kinds.into_iter().filter(|(_, kind)| !kind.is_empty()) {
        let prefix = "may have mixed case, but should otherwise match: ";
        errors.joined_invalid(field, kind, prefix, &names::dns1035_label(&kind.to_lowercase()));
    }
    for (list, all) in [("shortNames", &names.short_names), ("categories", &names.categories)] {
        for (index, name) in all.iter().flatten().enumerate() {
            validate_label(name, &format!("spec.names.{list}[{index}]"), errors);
        }
    }

    if !list_kind.is_empty() && list_kind == names.kind {
        errors.invalid("spec.names.listKind", list_kind, "kind and listKind may not be the same");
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

        if let Some(format) = column.format.as_deref().filter(|one| !COLUMN_FORMATS.contains(one)) {
            let detail = format!("must be one of {}", COLUMN_FORMATS.join(","));
            errors.invalid(format_args!("{field}.format"), format, detail);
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
    let Some(root) = schema_of(version) else { return };

    let mut seen = SortedSet::new();
    for (index, one) in version.selectable_fields.iter().flatten().enumerate() {
        let at = format!("{field}.selectableFields[{index}].jsonPath");
        let path = one.json_path.as_str();
        match json_path::resolve(path, Notation::Dots, root).map(schema::type_of) {
            _ if path.is_empty() => errors.required(at, ""),
            Err(reason) => errors.invalid(at, path, format!("is an invalid path: {reason}")),
            _ if path.starts_with(".metadata.") => {
                errors.invalid(at, path, "must not point to fields in metadata")
            }
            _ if !seen.insert(path) => errors.duplicate(at, path),
            Ok("string" | "boolean" | "integer") => {}
            Ok(_) => errors.invalid(at, path, NOT_SCALAR),
        }
    }

    errors.exceeds(format_args!("{field}.selectableFields"), seen.len(), SELECTABLE_FIELDS_MAX);
}

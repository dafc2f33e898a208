//! Validation of `env` and `envFrom`. Source: `ValidateEnv`, `ValidateEnvFrom`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::core::{Container, EnvVarSource, ObjectFieldSelector, ResourceFieldSelector};
use podlab_model::names;

/// Allowed in `fieldRef`. Source: `validEnvDownwardAPIFieldPathExpressions`.
const FIELDS: [&str; 9] = [
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
];
/// Allowed in `resourceFieldRef`. Source: `validContainerResourceFieldPathExpressions`.
const RESOURCES: [&str; 6] = [
    "limits.cpu",
    "limits.ephemeral-storage",
    "limits.memory",
    "requests.cpu",
    "requests.ephemeral-storage",
    "requests.memory",
];
const TOO_MANY: &str = "may not have more than one field specified at a time";

pub(super) fn validate(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let list = field.child("env");
    for (index, variable) in container.env.iter().flatten().enumerate() {
        let field = list.index(index);
        if variable.name.is_empty() {
            errors.required(field.child("name"), "");
        } else {
            errors.all_invalid(
                field.child("name"),
                &variable.name,
                names::env_var_name(&variable.name),
            );
        }
        if let Some(source) = &variable.value_from {
            let has_value = variable.value.as_ref().is_some_and(|value| !value.is_empty());
            validate_source(source, has_value, field.child("valueFrom"), errors);
        }
    }

    let list = field.child("envFrom");
    for (index, source) in container.env_from.iter().flatten().enumerate() {
        let field = list.index(index);
        if let Some(prefix) = source.prefix.as_deref().filter(|prefix| !prefix.is_empty()) {
            errors.all_invalid(field.child("prefix"), prefix, names::env_var_name(prefix));
        }

        let given = [
            ("configMapRef", source.config_map_ref.as_ref().map(|one| &one.name)),
            ("secretRef", source.secret_ref.as_ref().map(|one| &one.name)),
        ];
        for (part, name) in given.iter().filter_map(|(part, name)| Some((part, (*name)?))) {
            match name.as_str() {
                "" => errors.required(field.child(part).child("name"), ""),
                name => errors.all_invalid(
                    field.child(part).child("name"),
                    name,
                    names::dns1123_subdomain(name),
                ),
            }
        }

        // Upstream reports these at the list, without the index of the entry.
        match given.iter().filter(|(_, name)| name.is_some()).count() {
            0 => errors.invalid(list, "", "must specify one of: `configMapRef` or `secretRef`"),
            1 => {}
            _ => errors.invalid(list, "", TOO_MANY),
        }
    }
}

fn validate_source(source: &EnvVarSource, has_value: bool, field: Path<'_>, errors: &mut Errors) {
    if let Some(selector) = &source.field_ref {
        validate_field_ref(selector, &FIELDS, field.child("fieldRef"), errors);
    }
    if let Some(selector) = &source.resource_field_ref {
        validate_resource_field_ref(selector, false, field.child("resourceFieldRef"), errors);
    }

    let keys = [
        ("configMapKeyRef", source.config_map_key_ref.as_ref().map(|one| (&one.name, &one.key))),
        ("secretKeyRef", source.secret_key_ref.as_ref().map(|one| (&one.name, &one.key))),
    ];
    for (part, (name, key)) in keys.iter().filter_map(|(part, pair)| Some((part, (*pair)?))) {
        let field = field.child(part);
        errors.all_invalid(field.child("name"), name, names::dns1123_subdomain(name));
        match key.as_str() {
            "" => errors.required(field.child("key"), ""),
            key => errors.all_invalid(field.child("key"), key, names::config_map_key(key)),
        }
    }

    // Exactly one source must be given, and then no `value`.
    let others = [
        source.field_ref.is_some(),
        source.resource_field_ref.is_some(),
        source.file_key_ref.is_some(),
    ];
    let count = others.iter().filter(|given| **given).count()
        + keys.iter().filter(|(_, pair)| pair.is_some()).count();
    if count == 0 {
        let detail = "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, \
            `secretKeyRef` or `fileKeyRef`";
        errors.invalid(field, "", detail);
    } else if has_value {
        errors.invalid(field, "", "may not be specified when `value` is not empty");
    } else if count > 1 {
        errors.invalid(field, "", TOO_MANY);
    }
}

/// Source: `validateObjectFieldSelector`.
pub(in crate::registry) fn validate_field_ref(
    selector: &ObjectFieldSelector,
    allowed: &[&str],
    field: Path<'_>,
    errors: &mut Errors,
) {
    let path = selector.field_path.as_str();
    if path.is_empty() {
        return errors.required(field.child("fieldPath"), "");
    }

    // `metadata.labels['app']` selects one entry of a map.
    let subscript = path.strip_suffix("']").and_then(|path| path.split_once("['"));
    match subscript {
        Some(("metadata.annotations", key)) => {
            // The key of an annotation is validated without regard to case.
            errors.all_invalid(field, key, names::label_key(&key.to_lowercase()))
        }
        Some(("metadata.labels", key)) => errors.all_invalid(field, key, names::label_key(key)),
        Some((path, _)) => errors.invalid(field, path, "does not support subscript"),
        // A field that the downward API knows, but not in this place, gets another error than an
        // unknown one.
        None if is_downward_api_field(path) => {
            errors.one_of(field.child("fieldPath"), Some(path), allowed)
        }
        None => {
            let detail = format!("error converting fieldPath: field label not supported: {path}");
            errors.invalid(field.child("fieldPath"), path, detail);
        }
    }
}

/// Source: `ConvertDownwardAPIFieldLabel`.
fn is_downward_api_field(path: &str) -> bool {
    const OTHERS: [&str; 4] =
        ["metadata.annotations", "metadata.labels", "spec.restartPolicy", "status.phase"];
    FIELDS.contains(&path)
        || OTHERS.contains(&path)
        || matches!(path, "spec.schedulerName" | "spec.hostNetwork")
}

/// Source: `validateContainerResourceFieldSelector`.
pub(in crate::registry) fn validate_resource_field_ref(
    selector: &ResourceFieldSelector,
    is_volume: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let resource = selector.resource.as_str();
    // Huge pages have a resource name for each page size, so no list can hold them all.
    let is_huge =
        resource.starts_with("requests.hugepages-") || resource.starts_with("limits.hugepages-");
    // A volume belongs to the whole Pod, so it has to name the container.
    if is_volume && selector.container_name.as_ref().is_none_or(String::is_empty) {
        errors.required(field.child("containerName"), "");
    } else if resource.is_empty() {
        errors.required(field.child("resource"), "");
    } else if !is_huge {
        errors.one_of(field.child("resource"), Some(resource), &RESOURCES);
    }
}

//! Validation of `env` and `envFrom`. Source: `ValidateEnv`, `ValidateEnvFrom`.

use podlab_model::core::{
    Container, EnvVarSource, ObjectFieldSelector, PodSpec, ResourceFieldSelector,
};
use podlab_model::{Quantity, names};

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::text_rules::{optional_name, require};
use crate::registry::volume::validate_no_backsteps;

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
/// Source: `validContainerResourceDivisorForMemory`.
const BYTE_DIVISORS: [&str; 13] =
    ["1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"];
const TOO_MANY: &str = "may not have more than one field specified at a time";

pub(super) fn validate(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let list = field.child("env");
    for (index, variable) in container.env.iter().flatten().enumerate() {
        let field = list.index(index);
        errors.required_name(field.child("name"), &variable.name, names::env_var_name);
        if let Some(source) = &variable.value_from {
            let has_value = variable.value.as_ref().is_some_and(|value| !value.is_empty());
            validate_source(source, has_value, field.child("valueFrom"), errors);
        }
    }

    let list = field.child("envFrom");
    for (index, source) in container.env_from.iter().flatten().enumerate() {
        let field = list.index(index);
        optional_name(source.prefix.as_deref(), names::env_var_name, field.child("prefix"), errors);

        let given = [
            ("configMapRef", source.config_map_ref.as_ref().map(|one| &one.name)),
            ("secretRef", source.secret_ref.as_ref().map(|one| &one.name)),
        ];
        for (part, name) in given.iter().filter_map(|(part, name)| Some((part, (*name)?))) {
            // Upstream validates it as a prefix, which may end in a dash.
            let rule = |name: &str| names::dns1123_subdomain(&names::mask_trailing_dash(name));
            errors.required_name(field.child(part).child("name"), name, rule);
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
        errors.required_name(field.child("key"), key, names::config_map_key);
    }

    if let Some(file) = &source.file_key_ref {
        let field = field.child("fileKeyRef");
        errors.required_name(field.child("key"), &file.key, names::env_var_name);
        errors.required_name(field.child("volumeName"), &file.volume_name, names::dns1123_label);
        require(&file.path, field.child("path"), errors);
        validate_no_backsteps(&file.path, field.child("path"), errors);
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

/// A `fileKeyRef` reads from an `emptyDir`. `field` is the spec's path. Source:
/// `validateFileKeyRefVolumes`.
pub(super) fn validate_file_volumes(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    super::visit_containers(spec, field, &mut |container, field| {
        let list = field.child("env");
        for (index, variable) in container.env.iter().flatten().enumerate() {
            let source = variable.value_from.as_ref();
            let Some(file) = source.and_then(|source| source.file_key_ref.as_ref()) else {
                continue;
            };

            let field = list.index(index);
            let field = field.child("valueFrom.fileKeyRef.volumeName");
            let name = file.volume_name.as_str();
            match spec.volumes.iter().flatten().rfind(|volume| volume.name == name) {
                None => errors.not_found(field, name),
                Some(volume) if volume.empty_dir.is_none() => {
                    errors.invalid(field, name, "referenced volume must be of type emptyDir");
                }
                Some(_) => {}
            }
        }
    });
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

    let refuse = |problem: &str, subject: &str, errors: &mut Errors| {
        let detail = format_args!("error converting fieldPath: {problem}: {subject}");
        errors.invalid(field.child("fieldPath"), path, detail);
    };
    if let Some(version) = selector.api_version.as_deref().filter(|version| *version != "v1") {
        return refuse("unsupported pod version", version, errors);
    }

    // `metadata.labels['app']` selects one entry of a map.
    let subscript = path.strip_suffix("']").and_then(|path| path.split_once("['"));
    match subscript {
        Some(("metadata.annotations", key)) => {
            // The key of an annotation is validated without regard to case.
            let key = key.to_lowercase();
            errors.all_invalid(field, &key, names::label_key(&key));
        }
        Some(("metadata.labels", key)) => errors.all_invalid(field, key, names::label_key(key)),
        Some(_) => refuse("field label does not support subscript", path, errors),
        // A field that the downward API knows, but not in this place, gets another error than an
        // unknown one.
        None if is_downward_api_field(path) => {
            let path = if path == "spec.host" { "spec.nodeName" } else { path };
            errors.one_of(field.child("fieldPath"), Some(path), allowed);
        }
        None => refuse("field label not supported", path, errors),
    }
}

/// Source: `ConvertDownwardAPIFieldLabel`.
fn is_downward_api_field(path: &str) -> bool {
    const OTHERS: [&str; 6] = [
        "metadata.annotations",
        "metadata.labels",
        // The former name of `spec.nodeName`.
        "spec.host",
        "spec.restartPolicy",
        "spec.schedulerName",
        "status.phase",
    ];
    FIELDS.contains(&path) || OTHERS.contains(&path)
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

    // A divisor of zero counts as none.
    if let Some(divisor) = &selector.divisor
        && Quantity::try_from(divisor).is_ok_and(|divisor| !divisor.is_zero())
    {
        validate_divisor(&divisor.0, resource, field.child("divisor"), errors);
    }
}

/// Upstream reports the resource as the invalid value. Source: `validateContainerResourceDivisor`.
fn validate_divisor(divisor: &str, resource: &str, field: Path<'_>, errors: &mut Errors) {
    let Some(("limits" | "requests", name)) = resource.split_once('.') else { return };
    let (what, allowed, separator) = match name {
        "cpu" => (name, &["1m", "1"][..], " and "),
        "memory" => (name, &BYTE_DIVISORS[..], ", "),
        "ephemeral-storage" => ("local ephemeral storage", &BYTE_DIVISORS[..], ", "),
        _ if name.starts_with("hugepages-") => ("hugepages", &BYTE_DIVISORS[..], ", "),
        _ => return,
    };

    if !allowed.contains(&divisor) {
        let values = allowed.join(separator);
        let detail =
            format!("only divisor's values {values} are supported with the {what} resource");
        errors.invalid(field, resource, detail);
    }
}

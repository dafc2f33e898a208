//! Validation of the volumes whose files the kubelet writes: `secret`, `configMap`, `downwardAPI`
//! and `projected`.

use podlab_model::core::{
    ConfigMapVolumeSource, DownwardAPIVolumeFile, DownwardAPIVolumeSource, KeyToPath,
    ProjectedVolumeSource, SecretVolumeSource, VolumeProjection,
};

use super::defaults::DEFAULT_TOKEN_EXPIRATION;
use super::paths::validate_non_reserved_path;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;
use crate::registry::pod_spec::environment;
use crate::registry::text_rules::require;

/// In seconds.
const TOKEN_EXPIRATION_MIN: i64 = 10 * 60;
const TOKEN_EXPIRATION_MAX: i64 = 1 << 32;
/// Source: `validVolumeDownwardAPIFieldPathExpressions`.
const DOWNWARD_FIELDS: [&str; 5] = [
    "metadata.annotations",
    "metadata.labels",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
];

pub(super) fn validate_secret(source: &SecretVolumeSource, field: Path<'_>, errors: &mut Errors) {
    require(source.secret_name.as_deref().unwrap_or_default(), field.child("secretName"), errors);
    validate_mode(source.default_mode, field.child("defaultMode"), errors);
    for (index, item) in source.items.iter().flatten().enumerate() {
        validate_item(item, field.child("items").index(index), errors);
    }
}

pub(super) fn validate_config_map(
    source: &ConfigMapVolumeSource,
    field: Path<'_>,
    errors: &mut Errors,
) {
    require(&source.name, field.child("name"), errors);
    validate_mode(source.default_mode, field.child("defaultMode"), errors);
    for (index, item) in source.items.iter().flatten().enumerate() {
        validate_item(item, field.child("items").index(index), errors);
    }
}

pub(super) fn validate_downward(
    source: &DownwardAPIVolumeSource,
    field: Path<'_>,
    errors: &mut Errors,
) {
    validate_mode(source.default_mode, field.child("defaultMode"), errors);
    // Upstream reports the errors of a file at the source, without `items[N]`.
    for file in source.items.iter().flatten() {
        validate_downward_file(file, field, errors);
    }
}

/// `clusterTrustBundle` and `podCertificate` are not validated, because their feature gates are
/// off. Source: `validateProjectionSources`.
pub(super) fn validate_projected(
    volume: &ProjectedVolumeSource,
    field: Path<'_>,
    errors: &mut Errors,
) {
    validate_mode(volume.default_mode, field.child("defaultMode"), errors);

    let mut paths = NameSet::default();
    for (index, source) in volume.sources.iter().flatten().enumerate() {
        validate_projection(source, index, &mut paths, field, errors);
    }
}

/// `paths` has the files of the sources before this one. `volume_field` is the path of `projected`.
fn validate_projection<'a>(
    source: &'a VolumeProjection,
    index: usize,
    paths: &mut NameSet<'a>,
    volume_field: Path<'_>,
    errors: &mut Errors,
) {
    const CONFLICT: &str = "conflicting duplicate paths";
    let list = volume_field.child("sources");
    let field = list.index(index);

    let objects = [
        source.secret.as_ref().map(|one| ("secret", &one.name, &one.items)),
        source.config_map.as_ref().map(|one| ("configMap", &one.name, &one.items)),
    ];
    for (part, name, items) in objects.into_iter().flatten() {
        let field = field.child(part);
        require(name, field.child("name"), errors);
        for (index, item) in items.iter().flatten().enumerate() {
            validate_item(item, field.child("items").index(index), errors);
            if !item.path.is_empty() && !paths.insert(&item.path) {
                errors.invalid(volume_field, name.as_str(), CONFLICT);
            }
        }
    }

    for file in source.downward_api.iter().flat_map(|downward| downward.items.iter().flatten()) {
        validate_downward_file(file, field.child("downwardAPI"), errors);
        if !file.path.is_empty() && !paths.insert(&file.path) {
            errors.invalid(volume_field, file.path.as_str(), CONFLICT);
        }
    }

    if let Some(token) = &source.service_account_token {
        let seconds = token.expiration_seconds.unwrap_or(DEFAULT_TOKEN_EXPIRATION);
        let expiration = field.child("serviceAccountToken.expirationSeconds");
        validate_token_lifetime(seconds, expiration, errors);

        // Upstream reports the token's path at the projected volume, not at its source.
        validate_file_path(&token.path, volume_field.child("path"), errors);
    }

    let count = objects.iter().flatten().count()
        + usize::from(source.downward_api.is_some())
        + usize::from(source.service_account_token.is_some());
    if count > 1 {
        errors.forbidden(field, "may not specify more than 1 volume type per source");
    }
}

/// Also used for the tokens that a CSI driver asks for.
pub(in crate::registry) fn validate_token_lifetime(
    seconds: i64,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if seconds < TOKEN_EXPIRATION_MIN {
        errors.invalid(field, seconds, "may not specify a duration less than 10 minutes");
    }
    if seconds > TOKEN_EXPIRATION_MAX {
        errors.invalid(field, seconds, "may not specify a duration larger than 2^32 seconds");
    }
}

/// Source: `validateDownwardAPIVolumeFile`.
fn validate_downward_file(file: &DownwardAPIVolumeFile, field: Path<'_>, errors: &mut Errors) {
    validate_file_path(&file.path, field.child("path"), errors);

    match (&file.field_ref, &file.resource_field_ref) {
        (Some(selector), other) => {
            environment::validate_field_ref(
                selector,
                &DOWNWARD_FIELDS,
                field.child("fieldRef"),
                errors,
            );
            if other.is_some() {
                let detail = "fieldRef and resourceFieldRef can not be specified simultaneously";
                errors.invalid(field, "resource", detail);
            }
        }
        (None, Some(selector)) => {
            environment::validate_resource_field_ref(
                selector,
                true,
                field.child("resourceFieldRef"),
                errors,
            );
        }
        (None, None) => errors.required(field, "one of fieldRef and resourceFieldRef is required"),
    }

    validate_mode(file.mode, field.child("mode"), errors);
}

fn validate_item(item: &KeyToPath, field: Path<'_>, errors: &mut Errors) {
    require(&item.key, field.child("key"), errors);
    validate_file_path(&item.path, field.child("path"), errors);
    validate_mode(item.mode, field.child("mode"), errors);
}

fn validate_file_path(path: &str, field: Path<'_>, errors: &mut Errors) {
    require(path, field, errors);
    validate_non_reserved_path(path, field, errors);
}

fn validate_mode(mode: Option<i32>, field: Path<'_>, errors: &mut Errors) {
    if let Some(mode) = mode.filter(|mode| !(0..=0o777).contains(mode)) {
        let detail = "must be a number between 0 and 0777 (octal), both inclusive";
        errors.invalid(field, mode, detail);
    }
}

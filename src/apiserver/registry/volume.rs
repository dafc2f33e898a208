//! Defaulting and validation of volumes and volume mounts.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SortedSet;
use podlab_model::core::{Container, DownwardAPIVolumeFile, KeyToPath, Volume};
use podlab_model::names;

use super::pod_spec::{default_pull_policy, environment};

/// Source: `SecretVolumeSourceDefaultMode` and its equivalents for other sources.
const DEFAULT_MODE: i32 = 0o644;
/// In seconds. Source: `SetDefaults_ServiceAccountTokenProjection`.
const DEFAULT_TOKEN_EXPIRATION: i64 = 60 * 60;
const TOKEN_EXPIRATION_MIN: i64 = 10 * 60;
const TOKEN_EXPIRATION_MAX: i64 = 1 << 32;
/// Source: `supportedHostPathTypes`.
const HOST_PATH_TYPES: [&str; 8] = [
    "",
    "BlockDevice",
    "CharDevice",
    "Directory",
    "DirectoryOrCreate",
    "File",
    "FileOrCreate",
    "Socket",
];
/// Source: `validVolumeDownwardAPIFieldPathExpressions`.
const DOWNWARD_FIELDS: [&str; 5] = [
    "metadata.annotations",
    "metadata.labels",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
];

pub(super) fn set_defaults(volume: &mut Volume) {
    if !has_source(volume) {
        volume.empty_dir = Some(podlab_model::core::EmptyDirVolumeSource::default());
    }

    if let Some(secret) = &mut volume.secret {
        secret.default_mode.get_or_insert(DEFAULT_MODE);
    }
    if let Some(config_map) = &mut volume.config_map {
        config_map.default_mode.get_or_insert(DEFAULT_MODE);
    }
    if let Some(image) = &mut volume.image {
        image.pull_policy.get_or_insert_with(|| default_pull_policy(image.reference.as_deref()));
    }
    if let Some(host_path) = &mut volume.host_path {
        host_path.type_.get_or_insert_default();
    }

    if let Some(downward) = &mut volume.downward_api {
        downward.default_mode.get_or_insert(DEFAULT_MODE);
        default_downward(&mut downward.items);
    }

    if let Some(projected) = &mut volume.projected {
        projected.default_mode.get_or_insert(DEFAULT_MODE);
        for source in projected.sources.iter_mut().flatten() {
            if let Some(token) = &mut source.service_account_token {
                token.expiration_seconds.get_or_insert(DEFAULT_TOKEN_EXPIRATION);
            }
            if let Some(downward) = &mut source.downward_api {
                default_downward(&mut downward.items);
            }
        }
    }
}

fn default_downward(files: &mut Option<Vec<DownwardAPIVolumeFile>>) {
    for field in files.iter_mut().flatten().filter_map(|file| file.field_ref.as_mut()) {
        field.api_version.get_or_insert_with(|| "v1".into());
    }
}

fn has_source(volume: &Volume) -> bool {
    // Every field other than the name is a source.
    *volume != Volume { name: volume.name.clone(), ..Volume::default() }
}

/// Returns the names of the valid volumes.
pub(super) fn validate_all<'a>(
    volumes: &'a [Volume],
    field: Path<'_>,
    errors: &mut Errors,
) -> SortedSet<&'a str> {
    let mut seen = SortedSet::new();
    for (index, volume) in volumes.iter().enumerate() {
        let field = field.index(index);
        let before = errors.count();
        validate_source(volume, field, errors);

        if volume.name.is_empty() {
            errors.required(field.child("name"), "");
        } else {
            errors.all_invalid(
                field.child("name"),
                &volume.name,
                names::dns1123_label(&volume.name),
            );
        }
        if seen.contains(volume.name.as_str()) {
            errors.duplicate(field.child("name"), volume.name.as_str());
        }

        // An invalid volume is left out, so its mounts are reported as not found too.
        if errors.count() == before {
            seen.insert(volume.name.as_str());
        }
    }
    seen
}

/// Source: `validateVolumeSource`.
fn validate_source(volume: &Volume, field: Path<'_>, errors: &mut Errors) {
    let given = [
        ("emptyDir", volume.empty_dir.is_some()),
        ("hostPath", volume.host_path.is_some()),
        ("secret", volume.secret.is_some()),
        ("nfs", volume.nfs.is_some()),
        ("persistentVolumeClaim", volume.persistent_volume_claim.is_some()),
        ("downwardAPI", volume.downward_api.is_some()),
        ("configMap", volume.config_map.is_some()),
        ("projected", volume.projected.is_some()),
        ("csi", volume.csi.is_some()),
        ("ephemeral", volume.ephemeral.is_some()),
        ("image", volume.image.is_some()),
    ];

    // Only the first source is validated; any other is an error in itself.
    let mut given = given.into_iter().filter_map(|(name, is_given)| is_given.then_some(name));
    if let Some(first) = given.next() {
        validate_source_fields(volume, first, field.child(first), errors);
    }
    for name in given {
        errors.forbidden(field.child(name), "may not specify more than 1 volume type");
    }
}

fn require(value: Option<&str>, field: Path<'_>, errors: &mut Errors) {
    if value.is_none_or(str::is_empty) {
        errors.required(field, "");
    }
}

fn validate_source_fields(volume: &Volume, name: &str, field: Path<'_>, errors: &mut Errors) {
    match name {
        "hostPath" => {
            let Some(source) = &volume.host_path else { return };
            require(Some(&source.path), field.child("path"), errors);
            validate_no_backsteps(&source.path, field.child("path"), errors);
            errors.one_of(field.child("type"), source.type_.as_deref(), &HOST_PATH_TYPES);
        }
        "secret" => {
            let Some(source) = &volume.secret else { return };
            require(source.secret_name.as_deref(), field.child("secretName"), errors);
            validate_mode(source.default_mode, field.child("defaultMode"), errors);
            validate_items(source.items.as_deref(), field.child("items"), errors);
        }
        "configMap" => {
            let Some(source) = &volume.config_map else { return };
            require(Some(&source.name), field.child("name"), errors);
            validate_mode(source.default_mode, field.child("defaultMode"), errors);
            validate_items(source.items.as_deref(), field.child("items"), errors);
        }
        "persistentVolumeClaim" => {
            let Some(source) = &volume.persistent_volume_claim else { return };
            require(Some(&source.claim_name), field.child("claimName"), errors);
        }
        "image" => {
            let policy = volume.image.as_ref().and_then(|image| image.pull_policy.as_deref());
            errors.one_of(field.child("pullPolicy"), policy, &["Always", "IfNotPresent", "Never"]);
        }
        "nfs" => {
            let Some(source) = &volume.nfs else { return };
            require(Some(&source.server), field.child("server"), errors);
            require(Some(&source.path), field.child("path"), errors);
            if !source.path.starts_with('/') {
                errors.invalid(
                    field.child("path"),
                    source.path.as_str(),
                    "must be an absolute path",
                );
            }
        }
        "downwardAPI" => {
            let Some(source) = &volume.downward_api else { return };
            validate_mode(source.default_mode, field.child("defaultMode"), errors);
            for file in source.items.iter().flatten() {
                validate_downward(file, field, errors);
            }
        }
        "projected" => validate_projected(volume, field, errors),
        _ => {}
    }
}

/// Source: `validateProjectionSources`.
fn validate_projected(volume: &Volume, field: Path<'_>, errors: &mut Errors) {
    let Some(source) = &volume.projected else { return };
    validate_mode(source.default_mode, field.child("defaultMode"), errors);

    let list = field.child("sources");
    for (index, source) in source.sources.iter().flatten().enumerate() {
        let item_field = list.index(index);
        let parts = [
            ("secret", source.secret.as_ref().map(|one| (&one.name, one.items.as_deref()))),
            ("configMap", source.config_map.as_ref().map(|one| (&one.name, one.items.as_deref()))),
        ];
        for (part, (name, items)) in parts.iter().filter_map(|(part, one)| Some((part, (*one)?))) {
            let item_field = item_field.child(part);
            if name.is_empty() {
                errors.required(item_field.child("name"), "");
            }
            validate_items(items, item_field.child("items"), errors);
        }

        if let Some(downward) = &source.downward_api {
            let item_field = item_field.child("downwardAPI");
            for file in downward.items.iter().flatten() {
                validate_downward(file, item_field, errors);
            }
        }

        if let Some(token) = &source.service_account_token {
            let token_field = item_field.child("serviceAccountToken");
            let expiration = token_field.child("expirationSeconds");
            let seconds = token.expiration_seconds.unwrap_or(DEFAULT_TOKEN_EXPIRATION);
            if seconds < TOKEN_EXPIRATION_MIN {
                errors.invalid(
                    expiration,
                    seconds,
                    "may not specify a duration less than 10 minutes",
                );
            }
            if seconds > TOKEN_EXPIRATION_MAX {
                errors.invalid(
                    expiration,
                    seconds,
                    "may not specify a duration larger than 2^32 seconds",
                );
            }

            match token.path.as_str() {
                "" => errors.required(field.child("path"), ""),
                path => validate_non_reserved_path(path, field.child("path"), errors),
            }
        }
    }
}

/// Source: `validateDownwardAPIVolumeFile`.
fn validate_downward(file: &DownwardAPIVolumeFile, field: Path<'_>, errors: &mut Errors) {
    if file.path.is_empty() {
        errors.required(field.child("path"), "");
    }
    validate_non_reserved_path(&file.path, field.child("path"), errors);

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

fn validate_items(items: Option<&[KeyToPath]>, field: Path<'_>, errors: &mut Errors) {
    for (index, item) in items.unwrap_or_default().iter().enumerate() {
        let field = field.index(index);
        if item.key.is_empty() {
            errors.required(field.child("key"), "");
        }
        if item.path.is_empty() {
            errors.required(field.child("path"), "");
        }
        validate_non_reserved_path(&item.path, field.child("path"), errors);
        validate_mode(item.mode, field.child("mode"), errors);
    }
}

fn validate_mode(mode: Option<i32>, field: Path<'_>, errors: &mut Errors) {
    if let Some(mode) = mode.filter(|mode| !(0..=0o777).contains(mode)) {
        let detail = "must be a number between 0 and 0777 (octal), both inclusive";
        errors.invalid(field, mode, detail);
    }
}

/// The path must stay inside the volume and avoid the `..` prefix, which the kubelet reserves.
/// Source: `ValidateLocalNonReservedPath`.
fn validate_non_reserved_path(path: &str, field: Path<'_>, errors: &mut Errors) {
    validate_descending_path(path, field, errors);
    if path.starts_with("..") && !path.starts_with("../") {
        errors.invalid(field, path, "must not start with '..'");
    }
}

/// Source: `validateLocalDescendingPath`.
pub(super) fn validate_descending_path(path: &str, field: Path<'_>, errors: &mut Errors) {
    if path.starts_with('/') {
        errors.invalid(field, path, "must be a relative path");
    }
    validate_no_backsteps(path, field, errors);
}

pub(super) fn validate_no_backsteps(path: &str, field: Path<'_>, errors: &mut Errors) {
    if path.split('/').any(|part| part == "..") {
        errors.invalid(field, path, "must not contain '..'");
    }
}

/// Source: `ValidateVolumeMounts`.
pub(super) fn validate_mounts(
    container: &Container,
    field: Path<'_>,
    volumes: &SortedSet<&str>,
    errors: &mut Errors,
) {
    let mut seen = SortedSet::new();
    for (index, mount) in container.volume_mounts.iter().flatten().enumerate() {
        let item_field = field.index(index);
        if mount.name.is_empty() {
            errors.required(item_field.child("name"), "");
        }
        if !volumes.contains(mount.name.as_str()) {
            errors.not_found(item_field.child("name"), &mount.name);
        }

        if mount.mount_path.is_empty() {
            errors.required(item_field.child("mountPath"), "");
        }
        if !seen.insert(mount.mount_path.as_str()) {
            errors.invalid(
                item_field.child("mountPath"),
                mount.mount_path.as_str(),
                "must be unique",
            );
        }

        let path = mount.sub_path.as_deref().unwrap_or_default();
        let expression = mount.sub_path_expr.as_deref().unwrap_or_default();
        // Upstream reports these without the mount's index.
        validate_descending_path(path, field.child("subPath"), errors);
        if !expression.is_empty() && !path.is_empty() {
            let detail = "subPathExpr and subPath are mutually exclusive";
            errors.invalid(item_field.child("subPathExpr"), expression, detail);
        }
        validate_descending_path(expression, field.child("subPathExpr"), errors);

        let propagation = ["Bidirectional", "HostToContainer", "None"];
        errors.one_of(
            field.child("mountPropagation"),
            mount.mount_propagation.as_deref(),
            &propagation,
        );
    }
}

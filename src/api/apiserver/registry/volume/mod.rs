//! Defaulting and validation of the volumes of a Pod, their mounts, and the sources that they
//! share with PersistentVolumes.
//!
//! Source: `ValidateVolumes`, `validateVolumeSource`.

mod defaults;
mod files;
mod mounts;
mod paths;
mod remote;

use podlab_model::core::{CSIVolumeSource, EphemeralVolumeSource, HostPathVolumeSource, Volume};
use podlab_model::{Quantity, names};
use serde_json::json;

use super::name_set::NameSet;
use super::pod_spec::{Owner, PULL_POLICIES};
use super::text_rules::require;
use super::{csi, metadata, persistent_volume_claim};
use crate::field_errors::Errors;
use crate::field_path::Path;

pub(super) use defaults::{set_defaults, set_persistent_defaults};
pub(super) use files::validate_token_lifetime;
pub(super) use mounts::{validate_devices, validate_mounts};
pub(super) use paths::{validate_descending_path, validate_no_backsteps};
pub(super) use remote::{Holder, forbid_further_source, validate as validate_remote};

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

/// The JSON names of the sources that a volume has, in upstream's order of validation.
fn sources(volume: &Volume) -> impl Iterator<Item = &'static str> + use<> {
    let all = [
        ("emptyDir", volume.empty_dir.is_some()),
        ("hostPath", volume.host_path.is_some()),
        ("gitRepo", volume.git_repo.is_some()),
        ("gcePersistentDisk", volume.gce_persistent_disk.is_some()),
        ("awsElasticBlockStore", volume.aws_elastic_block_store.is_some()),
        ("secret", volume.secret.is_some()),
        ("nfs", volume.nfs.is_some()),
        ("iscsi", volume.iscsi.is_some()),
        ("glusterfs", volume.glusterfs.is_some()),
        ("flocker", volume.flocker.is_some()),
        ("persistentVolumeClaim", volume.persistent_volume_claim.is_some()),
        ("rbd", volume.rbd.is_some()),
        ("cinder", volume.cinder.is_some()),
        ("cephfs", volume.cephfs.is_some()),
        ("quobyte", volume.quobyte.is_some()),
        ("downwardAPI", volume.downward_api.is_some()),
        ("fc", volume.fc.is_some()),
        ("flexVolume", volume.flex_volume.is_some()),
        ("configMap", volume.config_map.is_some()),
        ("azureFile", volume.azure_file.is_some()),
        ("vsphereVolume", volume.vsphere_volume.is_some()),
        ("photonPersistentDisk", volume.photon_persistent_disk.is_some()),
        ("portworxVolume", volume.portworx_volume.is_some()),
        ("azureDisk", volume.azure_disk.is_some()),
        ("storageos", volume.storageos.is_some()),
        ("projected", volume.projected.is_some()),
        ("scaleIO", volume.scale_io.is_some()),
        ("csi", volume.csi.is_some()),
        ("ephemeral", volume.ephemeral.is_some()),
        ("image", volume.image.is_some()),
    ];
    all.into_iter().filter_map(|(name, is_given)| is_given.then_some(name))
}

/// Returns the names of the valid volumes.
pub(super) fn validate_all<'a>(
    volumes: &'a [Volume],
    owner: Owner<'_>,
    field: Path<'_>,
    errors: &mut Errors,
) -> NameSet<'a> {
    let mut ephemeral = NameSet::default();
    for volume in volumes.iter().filter(|volume| volume.ephemeral.is_some()) {
        ephemeral.insert(&volume.name);
    }

    let mut valid = NameSet::default();
    for (index, volume) in volumes.iter().enumerate() {
        let field = field.index(index);
        let before = errors.count();

        // Only the first source is validated; any other is an error in itself.
        let mut given = sources(volume);
        if let Some(first) = given.next() {
            validate_source(volume, first, owner, field, errors);
        }
        for name in given {
            forbid_further_source(name, field, errors);
        }

        errors.required_name(field.child("name"), &volume.name, names::dns1123_label);
        if valid.contains(&volume.name) {
            errors.duplicate(field.child("name"), volume.name.as_str());
        }

        // An invalid volume is left out, so its mounts are reported as not found too.
        if errors.count() == before {
            valid.insert(&volume.name);
        }

        // The claim of an ephemeral volume is named POD-VOLUME.
        if let (Some(source), Some(pod)) = (&volume.persistent_volume_claim, owner.pod_name())
            && let Some(rest) = source.claim_name.strip_prefix(pod)
            && rest.strip_prefix('-').is_some_and(|name| ephemeral.contains(name))
        {
            errors.invalid(
                field.child("persistentVolumeClaim.claimName"),
                source.claim_name.as_str(),
                "must not reference a PVC that gets created for an ephemeral volume",
            );
        }
    }
    valid
}

/// Validates the source whose JSON field is `name`. `volume_field` is the path of the volume.
fn validate_source(
    volume: &Volume,
    name: &str,
    owner: Owner<'_>,
    volume_field: Path<'_>,
    errors: &mut Errors,
) {
    let field = volume_field.child(name);
    match (name, volume) {
        ("emptyDir", Volume { empty_dir: Some(source), .. }) => {
            let limit = source.size_limit.as_ref().and_then(|size| Quantity::try_from(size).ok());
            if limit.is_some_and(|limit| limit.sign() < 0) {
                let detail = "SizeLimit field must be a valid resource quantity";
                errors.forbidden(field.child("sizeLimit"), detail);
            }
        }
        ("hostPath", Volume { host_path: Some(source), .. }) => {
            validate_host_path(source, field, errors);
        }
        ("gitRepo", Volume { git_repo: Some(source), .. }) => {
            require(&source.repository, field.child("repository"), errors);
            let directory = source.directory.as_deref().unwrap_or_default();
            validate_descending_path(directory, field.child("directory"), errors);
        }
        ("secret", Volume { secret: Some(source), .. }) => {
            files::validate_secret(source, field, errors);
        }
        ("configMap", Volume { config_map: Some(source), .. }) => {
            files::validate_config_map(source, field, errors);
        }
        ("downwardAPI", Volume { downward_api: Some(source), .. }) => {
            files::validate_downward(source, field, errors);
        }
        ("projected", Volume { projected: Some(source), .. }) => {
            files::validate_projected(source, field, errors);
        }
        ("persistentVolumeClaim", Volume { persistent_volume_claim: Some(source), .. }) => {
            require(&source.claim_name, field.child("claimName"), errors);
        }
        ("csi", Volume { csi: Some(source), .. }) => validate_csi(source, field, errors),
        ("ephemeral", Volume { ephemeral: Some(source), .. }) => {
            validate_ephemeral(source, field.child("volumeClaimTemplate"), errors);
            if let Some(pod) = owner.pod_name().filter(|_| !volume.name.is_empty()) {
                let claim = format!("{pod}-{}", volume.name);
                for message in names::dns1123_subdomain(&claim) {
                    let detail = format_args!("PVC name {claim:?}: {message}");
                    errors.invalid(volume_field.child("name"), volume.name.as_str(), detail);
                }
            }
        }
        ("image", Volume { image: Some(source), .. }) => {
            // A template may leave the reference to a controller or a webhook.
            if owner.is_pod() {
                let reference = source.reference.as_deref().unwrap_or_default();
                require(reference, field.child("reference"), errors);
            }
            errors.one_of(field.child("pullPolicy"), source.pull_policy.as_deref(), &PULL_POLICIES);
        }
        _ => {
            let holder = Holder::PodVolume(&volume.name);
            validate_remote(name, &json!(volume)[name], holder, volume_field, errors);
        }
    }
}

pub(super) fn validate_host_path(
    source: &HostPathVolumeSource,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if source.path.is_empty() {
        return errors.required(field.child("path"), "");
    }
    validate_no_backsteps(&source.path, field.child("path"), errors);
    errors.one_of(field.child("type"), source.type_.as_deref(), &HOST_PATH_TYPES);
}

fn validate_csi(source: &CSIVolumeSource, field: Path<'_>, errors: &mut Errors) {
    csi::validate_driver_name(&source.driver, field.child("driver"), errors);
    match source.node_publish_secret_ref.as_ref().map(|secret| secret.name.as_str()) {
        Some("") => errors.required(field.child("nodePublishSecretRef.name"), ""),
        // Upstream leaves `nodePublishSecretRef` out of this path.
        Some(name) => errors.all_invalid(field.child("name"), name, names::dns1123_subdomain(name)),
        None => {}
    }
}

/// `field` is the path of the claim's template. Source: `ValidatePersistentVolumeClaimTemplate`.
fn validate_ephemeral(source: &EphemeralVolumeSource, field: Path<'_>, errors: &mut Errors) {
    let Some(template) = &source.volume_claim_template else { return errors.required(field, "") };
    if let Some(meta) = &template.metadata {
        metadata::validate_of_claim_template(meta, field.child("metadata"), errors);
    }

    persistent_volume_claim::validate_spec(&template.spec, field.child("spec"), errors);
}

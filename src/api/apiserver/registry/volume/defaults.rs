//! Defaulting of volume sources. Source: `pkg/apis/core/v1/defaults.go`.

use podlab_model::core::{
    DownwardAPIVolumeFile, EmptyDirVolumeSource, PersistentVolumeSpec, Volume,
};

use crate::registry::persistent_volume_claim::default_volume_mode;
use crate::registry::pod_spec::default_pull_policy;

/// Source: `SecretVolumeSourceDefaultMode` and its equivalents for other sources.
const DEFAULT_MODE: i32 = 0o644;
/// In seconds. Source: `SetDefaults_ServiceAccountTokenProjection`.
pub(super) const DEFAULT_TOKEN_EXPIRATION: i64 = 60 * 60;

/// Sets the defaults of the sources that a Pod's volume and a PersistentVolume both have, in types
/// that differ only by name. Source: the `+default` markers in `k8s.io/api/core/v1/types.go`.
macro_rules! default_disks {
    ($holder:expr) => {
        if let Some(rbd) = &mut $holder.rbd {
            default_text(&mut rbd.pool, "rbd");
            default_text(&mut rbd.user, "admin");
            default_text(&mut rbd.keyring, "/etc/ceph/keyring");
        }
        if let Some(iscsi) = &mut $holder.iscsi {
            default_text(&mut iscsi.iscsi_interface, "default");
        }
        if let Some(scale_io) = &mut $holder.scale_io {
            default_text(&mut scale_io.storage_mode, "ThinProvisioned");
            default_text(&mut scale_io.fs_type, "xfs");
        }

        // These are pointers in Go, so an empty text stays.
        if let Some(disk) = &mut $holder.azure_disk {
            disk.caching_mode.get_or_insert_with(|| "ReadWrite".into());
            disk.fs_type.get_or_insert_with(|| "ext4".into());
            disk.read_only.get_or_insert(false);
            disk.kind.get_or_insert_with(|| "Shared".into());
        }
    };
}

pub(in crate::registry) fn set_persistent_defaults(spec: &mut PersistentVolumeSpec) {
    if let Some(host_path) = &mut spec.host_path {
        host_path.type_.get_or_insert_default();
    }
    default_disks!(spec);
}

pub(in crate::registry) fn set_defaults(volume: &mut Volume) {
    // A volume that has only a name is an `emptyDir`.
    if super::sources(volume).next().is_none() {
        volume.empty_dir = Some(EmptyDirVolumeSource::default());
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
    default_disks!(volume);
    if let Some(claim) = volume.ephemeral.as_mut().and_then(|it| it.volume_claim_template.as_mut())
    {
        default_volume_mode(&mut claim.spec);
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

fn default_text(field: &mut Option<String>, default: &str) {
    if field.as_ref().is_none_or(String::is_empty) {
        *field = Some(default.to_owned());
    }
}

//! Defaulting of volume sources. Source: `pkg/apis/core/v1/defaults.go`.

use crate::registry::pod_spec::default_pull_policy;
use podlab_model::core::{DownwardAPIVolumeFile, EmptyDirVolumeSource, Volume};

/// Source: `SecretVolumeSourceDefaultMode` and its equivalents for other sources.
const DEFAULT_MODE: i32 = 0o644;
/// In seconds. Source: `SetDefaults_ServiceAccountTokenProjection`.
pub(super) const DEFAULT_TOKEN_EXPIRATION: i64 = 60 * 60;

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

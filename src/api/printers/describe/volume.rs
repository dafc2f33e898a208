//! The `Volumes` section of `kubectl describe`, and the volume sources shared with
//! PersistentVolumes.

use podlab_model::core::{
    CSIVolumeSource, DownwardAPIVolumeSource, EmptyDirVolumeSource, HostPathVolumeSource,
    NFSVolumeSource, ProjectedVolumeSource, Volume,
};
use podlab_model::quantity::Quantity;
use podlab_model::selector::Labels;

use super::persistent_volume_claim::write_claim_template;
use super::writer::DescribeWriter;
use crate::field::{NONE, OptionalField, UNSET};

pub(super) fn describe(text: &mut DescribeWriter, volumes: Option<&[Volume]>, indent: &str) {
    let volumes = volumes.unwrap_or_default();
    if volumes.is_empty() {
        return text.field(0, &format!("{indent}Volumes"), NONE);
    }

    text.line(0, format_args!("{indent}Volumes:"));
    let name_indent = if indent.is_empty() { "" } else { " " };
    for volume in volumes {
        text.line(1, format_args!("{name_indent}{}:", volume.name));
        write_source(text, volume);
    }
}

fn write_source(text: &mut DescribeWriter, volume: &Volume) {
    if let Some(path) = &volume.host_path {
        write_host_path(text, path);
    } else if let Some(dir) = &volume.empty_dir {
        write_empty_dir(text, dir);
    } else if let Some(git) = &volume.git_repo {
        text.field(2, "Type", "GitRepo (a volume that is pulled from git when the pod is created)");
        text.field(2, "Repository", &git.repository);
        text.field(2, "Revision", git.revision.or_empty());
    } else if let Some(secret) = &volume.secret {
        text.field(2, "Type", "Secret (a volume populated by a Secret)");
        text.field(2, "SecretName", secret.secret_name.or_empty());
        text.field(2, "Optional", secret.optional.unwrap_or(false));
    } else if let Some(map) = &volume.config_map {
        text.field(2, "Type", "ConfigMap (a volume populated by a ConfigMap)");
        text.field(2, "Name", &map.name);
        text.field(2, "Optional", map.optional.unwrap_or(false));
    } else if let Some(share) = &volume.nfs {
        write_nfs(text, share);
    } else if let Some(claim) = &volume.persistent_volume_claim {
        let type_ =
            "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)";
        text.field(2, "Type", type_);
        text.field(2, "ClaimName", &claim.claim_name);
        text.field(2, "ReadOnly", claim.read_only.unwrap_or(false));
    } else if let Some(source) = &volume.ephemeral {
        let type_ = "EphemeralVolume (an inline specification for a volume that gets created and \
            deleted with the pod)";
        text.field(2, "Type", type_);
        if let Some(template) = &source.volume_claim_template {
            write_claim_template(text, template);
        }
    } else if let Some(source) = &volume.downward_api {
        write_downward_api(text, source);
    } else if let Some(source) = &volume.projected {
        write_projected(text, source);
    } else if let Some(source) = &volume.csi {
        write_csi(text, source);
    } else if let Some(image) = &volume.image {
        text.field(2, "Type", "Image (a container image or OCI artifact)");
        text.field(2, "Reference", image.reference.or_empty());
        text.field(2, "PullPolicy", image.pull_policy.or_empty());
    } else {
        super::disk_source::write(text, &serde_json::json!(volume));
    }
}

pub(super) fn write_host_path(text: &mut DescribeWriter, path: &HostPathVolumeSource) {
    text.field(2, "Type", "HostPath (bare host directory volume)");
    text.field(2, "Path", &path.path);
    text.field(2, "HostPathType", path.type_.as_deref().unwrap_or(NONE));
}

fn write_empty_dir(text: &mut DescribeWriter, dir: &EmptyDirVolumeSource) {
    // A limit of zero means none.
    let limit = dir
        .size_limit
        .as_ref()
        .filter(|limit| Quantity::try_from(*limit).is_ok_and(|limit| limit.sign() > 0));
    text.field(2, "Type", "EmptyDir (a temporary directory that shares a pod's lifetime)");
    text.field(2, "Medium", dir.medium.or_empty());
    text.field(2, "SizeLimit", limit.map_or(UNSET, |limit| limit.0.as_str()));
}

pub(super) fn write_nfs(text: &mut DescribeWriter, share: &NFSVolumeSource) {
    text.field(2, "Type", "NFS (an NFS mount that lasts the lifetime of a pod)");
    text.field(2, "Server", &share.server);
    text.field(2, "Path", &share.path);
    text.field(2, "ReadOnly", share.read_only.unwrap_or(false));
}

fn write_downward_api(text: &mut DescribeWriter, source: &DownwardAPIVolumeSource) {
    text.field(2, "Type", "DownwardAPI (a volume populated by information about the pod)");
    text.line(2, "Items:");
    for item in source.items.iter().flatten() {
        if let Some(field) = &item.field_ref {
            text.line(3, format_args!("{} -> {}", field.field_path, item.path));
        }
        if let Some(field) = &item.resource_field_ref {
            text.line(3, format_args!("{} -> {}", field.resource, item.path));
        }
    }
}

fn write_projected(text: &mut DescribeWriter, projected: &ProjectedVolumeSource) {
    text.field(2, "Type", "Projected (a volume that contains injected data from multiple sources)");
    for source in projected.sources.iter().flatten() {
        if let Some(secret) = &source.secret {
            text.field(2, "SecretName", &secret.name);
            text.field(2, "Optional", secret.optional.unwrap_or(false));
        } else if source.downward_api.is_some() {
            text.field(2, "DownwardAPI", true);
        } else if let Some(map) = &source.config_map {
            text.field(2, "ConfigMapName", &map.name);
            text.field(2, "Optional", map.optional.unwrap_or(false));
        } else if let Some(token) = &source.service_account_token {
            text.field(2, "TokenExpirationSeconds", token.expiration_seconds.unwrap_or(0));
        }
    }
}

fn write_csi(text: &mut DescribeWriter, source: &CSIVolumeSource) {
    text.field(2, "Type", "CSI (a Container Storage Interface (CSI) volume source)");
    text.field(2, "Driver", &source.driver);
    text.field(2, "FSType", source.fs_type.or_empty());
    text.field(2, "ReadOnly", source.read_only.unwrap_or(false));
    write_csi_attributes(text, source.volume_attributes.as_ref());
}

pub(super) fn write_csi_attributes(text: &mut DescribeWriter, attributes: Option<&Labels>) {
    // Only the first attribute has the title. Upstream indents the value, too.
    let mut name = "VolumeAttributes:";
    for (key, value) in attributes.into_iter().flatten() {
        text.line(2, format_args!("{name}\t    {key}={value}"));
        name = "";
    }
    if !name.is_empty() {
        text.field(2, "VolumeAttributes", NONE);
    }
}

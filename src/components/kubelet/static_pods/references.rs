//! The objects of the API that a static Pod must not refer to, since it has to run without the API.
//!
//! Source: `HasAPIObjectReference` in `pkg/api/pod/util.go`.

use podlab_model::core::{PodSpec, Volume, VolumeProjection};

/// The resource of the first reference, as the kubelet's error names it.
pub(super) fn first(spec: &PodSpec) -> Option<&'static str> {
    let containers = || spec.init_containers.iter().flatten().chain(&spec.containers);
    let whole = || containers().flat_map(|container| container.env_from.iter().flatten());
    let single = || {
        let variables = containers().flat_map(|container| container.env.iter().flatten());
        variables.filter_map(|variable| variable.value_from.as_ref())
    };
    let volumes = || spec.volumes.iter().flatten();
    let projections = || {
        let projected = volumes().filter_map(|volume| volume.projected.as_ref());
        projected.flat_map(|projected| projected.sources.iter().flatten())
    };

    let mut accounts = spec.service_account_name.iter().chain(&spec.service_account);
    let has_account = accounts.any(|name| !name.is_empty());
    let has_secret = spec.image_pull_secrets.iter().flatten().any(|secret| !secret.name.is_empty())
        || whole().any(|source| source.secret_ref.is_some())
        || single().any(|source| source.secret_key_ref.is_some())
        || volumes().any(names_secret)
        || projections().any(|source| source.secret.is_some());
    let has_config_map = whole().any(|source| source.config_map_ref.is_some())
        || single().any(|source| source.config_map_key_ref.is_some())
        || volumes().any(|volume| volume.config_map.is_some())
        || projections().any(|source| source.config_map.is_some());
    let has_claim = spec.resource_claims.as_ref().is_some_and(|claims| !claims.is_empty());

    let found = first_present(&[
        (has_account, "serviceaccounts"),
        (has_secret, "secrets"),
        (has_config_map, "configmaps"),
        (has_claim, "resourceclaims"),
    ]);
    found.or_else(|| volumes().find_map(of_volume))
}

fn names_secret(volume: &Volume) -> bool {
    let references = [
        volume.cephfs.as_ref().map(|source| &source.secret_ref),
        volume.cinder.as_ref().map(|source| &source.secret_ref),
        volume.csi.as_ref().map(|source| &source.node_publish_secret_ref),
        volume.flex_volume.as_ref().map(|source| &source.secret_ref),
        volume.iscsi.as_ref().map(|source| &source.secret_ref),
        volume.rbd.as_ref().map(|source| &source.secret_ref),
        volume.storageos.as_ref().map(|source| &source.secret_ref),
    ];
    references.into_iter().flatten().any(Option::is_some)
        || volume.secret.is_some()
        || volume.azure_file.is_some()
        || volume.scale_io.is_some()
}

fn of_volume(volume: &Volume) -> Option<&'static str> {
    let found = first_present(&[
        (volume.csi.is_some(), "csidrivers (via CSI volumes)"),
        (volume.glusterfs.is_some(), "endpoints (via glusterFS volumes)"),
        (volume.persistent_volume_claim.is_some(), "persistentvolumeclaims"),
        (volume.ephemeral.is_some(), "persistentvolumeclaims (via ephemeral volumes)"),
    ]);
    found.or_else(|| volume.projected.as_ref()?.sources.as_ref()?.iter().find_map(of_projection))
}

fn of_projection(source: &VolumeProjection) -> Option<&'static str> {
    first_present(&[
        (source.service_account_token.is_some(), "serviceaccounts (via projected volumes)"),
        (source.cluster_trust_bundle.is_some(), "clustertrustbundles"),
        (source.pod_certificate.is_some(), "podcertificates"),
    ])
}

fn first_present(references: &[(bool, &'static str)]) -> Option<&'static str> {
    references.iter().find_map(|(is_present, resource)| is_present.then_some(*resource))
}

//! The objects that a Pod refers to by name. Source: `pkg/api/v1/pod/util.go`,
//! `VisitPodSecretNames`, `VisitPodConfigmapNames`.

use podlab_model::core::{EnvFromSource, EnvVarSource, PodSpec, Volume, VolumeProjection};
use podlab_model::{Kind, Meta, Pod};

use crate::registry::pod::is_mirror;

/// Whether a Pod names an object of its namespace.
pub(super) fn refers_to(pod: &Pod, kind: Kind, name: &str) -> bool {
    // Mirror Pods grant no access, because kubelets create them. Source: `Graph.AddPod`.
    if is_mirror(pod) {
        return false;
    }

    let spec: &PodSpec = &pod.spec;
    match kind {
        Kind::ServiceAccount => spec.service_account_name.as_deref() == Some(name),
        Kind::Secret => secrets(spec).any(|one| one == name),
        Kind::ConfigMap => config_maps(spec).any(|one| one == name),
        Kind::PersistentVolumeClaim => uses_claim(spec, name, pod.metadata.name()),
        Kind::ResourceClaim => {
            // A claim that is made from a template has its name only in the status.
            let given =
                spec.resource_claims.iter().flatten().map(|claim| &claim.resource_claim_name);
            let statuses = pod.status.expanded().resource_claim_statuses.iter().flatten();
            let generated = statuses.map(|status| &status.resource_claim_name);
            given.chain(generated).flatten().any(|claim| claim == name)
        }
        _ => false,
    }
}

fn env_from(spec: &PodSpec) -> impl Iterator<Item = &EnvFromSource> {
    let regular = spec.init_containers.iter().flatten().chain(&spec.containers);
    let ephemeral = spec.ephemeral_containers.iter().flatten().map(|one| &one.env_from);
    regular.map(|one| &one.env_from).chain(ephemeral).flatten().flatten()
}

fn value_from(spec: &PodSpec) -> impl Iterator<Item = &EnvVarSource> {
    let regular = spec.init_containers.iter().flatten().chain(&spec.containers);
    let ephemeral = spec.ephemeral_containers.iter().flatten().map(|one| &one.env);
    let variables = regular.map(|one| &one.env).chain(ephemeral).flatten().flatten();
    variables.filter_map(|variable| variable.value_from.as_ref())
}

fn volumes(spec: &PodSpec) -> impl Iterator<Item = &Volume> {
    spec.volumes.iter().flatten()
}

fn projections(spec: &PodSpec) -> impl Iterator<Item = &VolumeProjection> {
    volumes(spec)
        .filter_map(|volume| volume.projected.as_ref())
        .flat_map(|one| one.sources.iter().flatten())
}

fn secrets(spec: &PodSpec) -> impl Iterator<Item = &str> {
    let pull_secrets = spec.image_pull_secrets.iter().flatten().map(|one| one.name.as_str());
    let env_from = env_from(spec).filter_map(|one| Some(one.secret_ref.as_ref()?.name.as_str()));
    let env = value_from(spec).filter_map(|one| Some(one.secret_key_ref.as_ref()?.name.as_str()));
    let mounted = volumes(spec).filter_map(|volume| volume.secret.as_ref()?.secret_name.as_deref());
    let projected = projections(spec).filter_map(|one| Some(one.secret.as_ref()?.name.as_str()));
    let csi = volumes(spec).filter_map(|volume| {
        let reference = volume.csi.as_ref()?.node_publish_secret_ref.as_ref()?;
        Some(reference.name.as_str())
    });

    pull_secrets.chain(env_from).chain(env).chain(mounted).chain(projected).chain(csi)
}

fn config_maps(spec: &PodSpec) -> impl Iterator<Item = &str> {
    let env_from =
        env_from(spec).filter_map(|one| Some(one.config_map_ref.as_ref()?.name.as_str()));
    let env =
        value_from(spec).filter_map(|one| Some(one.config_map_key_ref.as_ref()?.name.as_str()));
    let mounted =
        volumes(spec).filter_map(|volume| Some(volume.config_map.as_ref()?.name.as_str()));
    let projected =
        projections(spec).filter_map(|one| Some(one.config_map.as_ref()?.name.as_str()));

    env_from.chain(env).chain(mounted).chain(projected)
}

fn uses_claim(spec: &PodSpec, name: &str, pod: &str) -> bool {
    // The claim of a generic ephemeral volume is named `POD-VOLUME`.
    let ephemeral_name = name.strip_prefix(pod).and_then(|rest| rest.strip_prefix('-'));
    volumes(spec).any(|volume| {
        let named =
            volume.persistent_volume_claim.as_ref().is_some_and(|claim| claim.claim_name == name);
        named || (volume.ephemeral.is_some() && ephemeral_name == Some(volume.name.as_str()))
    })
}

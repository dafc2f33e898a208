//! ServiceAccount: defaults a Pod's ServiceAccount and mounts a projected API token into its
//! containers.
//!
//! Source: `plugin/pkg/admission/serviceaccount/admission.go`.

use podlab_engine::Stream;
use podlab_model::core::{
    ConfigMapProjection, Container, DownwardAPIProjection, DownwardAPIVolumeFile, KeyToPath,
    ObjectFieldSelector, PodSpec, ProjectedVolumeSource, ServiceAccount,
    ServiceAccountTokenProjection, Volume, VolumeMount, VolumeProjection,
};
use podlab_model::per_pod_spec::{TOKEN_VOLUME_PREFIX, TOKEN_VOLUME_SUFFIX_LENGTH};
use podlab_model::{Kind, Pod};

use super::{AdmissionCtx, display_name, lookup};
use crate::registry::pod::is_mirror;
use crate::request::Request;
use crate::status::{Reason, Status};

const DEFAULT: &str = "default";
/// Source: `DefaultAPITokenMountPath`.
const MOUNT_PATH: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The odd value distinguishes automounted tokens from others. Source:
/// `serviceaccount.WarnOnlyBoundTokenExpirationPeriod`.
const TOKEN_SECONDS: i64 = 60 * 60 + 7;
/// File mode in the token volume. Source: `ProjectedVolumeSourceDefaultMode`.
const MODE: i32 = 0o644;

pub(super) fn admit(pod: &mut Pod, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    // A mirror Pod only reports what a kubelet runs from a file, so its spec is left alone.
    if is_mirror(pod) {
        return Ok(());
    }

    let pod_name = display_name(pod.metadata.expanded()).to_owned();
    let namespace = &ctx.request.namespace;
    let spec = pod.spec_mut();
    let given = spec.service_account_name.as_deref().filter(|name| !name.is_empty());
    let name = given.unwrap_or(DEFAULT).to_owned();
    spec.service_account_name = Some(name.clone());
    // `serviceAccount` is the deprecated alias of `serviceAccountName`.
    spec.service_account = Some(name.clone());

    let Some(account) = lookup::<ServiceAccount>(ctx.store, namespace, &name) else {
        ctx.note_missing(Kind::ServiceAccount, namespace, &name);
        let reason = format!(
            "error looking up service account {namespace}/{name}: serviceaccount \"{name}\" not \
             found"
        );
        return Err(Box::new(Status::forbidden(Kind::Pod, &pod_name, &reason)));
    };

    if should_automount(spec, &account) {
        mount_token(spec, ctx.random);
        pod.extract_token_volume();
    }

    // The account's pull secrets apply only to a Pod that names none.
    let spec = pod.spec_mut();
    if spec.image_pull_secrets.as_ref().is_none_or(Vec::is_empty)
        && account.image_pull_secrets.is_some()
    {
        spec.image_pull_secrets.clone_from(&account.image_pull_secrets);
    }
    Ok(())
}

/// Whether a Pod was rejected because the `default` ServiceAccount does not exist yet, which is
/// worth a retry.
pub(crate) fn is_default_missing(request: &Request, status: &Status) -> bool {
    request.kind == Kind::Pod
        && status.is(Reason::Forbidden)
        && status.message.ends_with("serviceaccount \"default\" not found")
}

fn should_automount(spec: &PodSpec, account: &ServiceAccount) -> bool {
    spec.automount_service_account_token.or(account.automount_service_account_token).unwrap_or(true)
}

fn mount_token(spec: &mut PodSpec, random: &mut Stream) {
    // Admission can run twice, after a webhook has changed the Pod. It must not add a second
    // volume.
    let existing = spec
        .volumes
        .iter()
        .flatten()
        .find(|volume| is_token_volume(volume))
        .map(|volume| volume.name.clone());
    let name = existing.clone().unwrap_or_else(|| {
        format!("{TOKEN_VOLUME_PREFIX}{}", random.name_suffix(TOKEN_VOLUME_SUFFIX_LENGTH))
    });

    let mut used = false;
    for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten()) {
        used |= mount(container, &name);
    }

    if used && existing.is_none() {
        let volumes = spec.volumes.get_or_insert_default();
        // `Volume` is large and there are many Pods, so avoid spare capacity.
        volumes.reserve_exact(1);
        volumes.push(token_volume(name));
    }
}

fn is_token_volume(volume: &Volume) -> bool {
    volume.name.starts_with(TOKEN_VOLUME_PREFIX) && volume.projected.is_some()
}

/// Returns whether the container got a mount.
fn mount(container: &mut Container, volume: &str) -> bool {
    let mounts = container.volume_mounts.get_or_insert_default();
    // A container's own mount at that path wins.
    if mounts.iter().any(|mount| mount.mount_path == MOUNT_PATH) {
        return false;
    }

    mounts.reserve_exact(1);
    mounts.push(VolumeMount {
        name: volume.to_owned(),
        mount_path: MOUNT_PATH.into(),
        read_only: Some(true),
        ..VolumeMount::default()
    });
    true
}

fn token_volume(name: String) -> Volume {
    let token = ServiceAccountTokenProjection {
        path: "token".into(),
        expiration_seconds: Some(TOKEN_SECONDS),
        ..ServiceAccountTokenProjection::default()
    };

    let certificate =
        KeyToPath { key: "ca.crt".into(), path: "ca.crt".into(), ..KeyToPath::default() };
    let roots = ConfigMapProjection {
        name: "kube-root-ca.crt".into(),
        items: Some(vec![certificate]),
        ..ConfigMapProjection::default()
    };

    let field = ObjectFieldSelector {
        api_version: Some("v1".into()),
        field_path: "metadata.namespace".into(),
    };
    let file = DownwardAPIVolumeFile {
        path: "namespace".into(),
        field_ref: Some(field),
        ..DownwardAPIVolumeFile::default()
    };

    let sources = vec![
        VolumeProjection { service_account_token: Some(token), ..VolumeProjection::default() },
        VolumeProjection { config_map: Some(roots), ..VolumeProjection::default() },
        VolumeProjection {
            downward_api: Some(DownwardAPIProjection { items: Some(vec![file]) }),
            ..VolumeProjection::default()
        },
    ];
    let projected = ProjectedVolumeSource { default_mode: Some(MODE), sources: Some(sources) };
    Volume { name, projected: Some(projected), ..Volume::default() }
}

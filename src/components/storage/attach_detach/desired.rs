//! The desired state of the attach/detach controller: the disks that the Pods of a node need.

use std::sync::Arc;

use podlab_client::{Caches, Ctx, EventType, Recorder};
use podlab_engine::SortedMap;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim, Volume};
use podlab_model::storage::CSIDriver;
use podlab_model::{Meta, Object, Pod, claim};

use crate::volume_spec::VolumeSpec;

pub(super) struct DesiredVolume<'a> {
    pub(super) volume: VolumeSpec,
    pub(super) pods: Vec<&'a Arc<Pod>>,
}

impl DesiredVolume<'_> {
    /// Records the result of an attach on every Pod that needs the volume.
    pub(super) fn report(
        &self,
        result: Result<(), &str>,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        let name = &self.volume.name;
        let (type_, reason, text) = match result {
            Ok(()) => (
                EventType::Normal,
                "SuccessfulAttachVolume",
                format!("succeeded for volume \"{name}\" "),
            ),
            Err(error) => (
                EventType::Warning,
                "FailedAttachVolume",
                format!("failed for volume \"{name}\" : {error}"),
            ),
        };

        for pod in &self.pods {
            recorder.event(
                ctx,
                &Object::Pod(Arc::clone(pod)),
                type_,
                reason,
                format!("AttachVolume.Attach {text}"),
            );
        }
    }
}

/// A cheap test that rules out most Pods.
pub(super) fn may_need_disks(pod: &Pod) -> bool {
    !pod.node_name().is_empty() && pod.spec.volumes.iter().flatten().any(is_attachable)
}

fn is_attachable(volume: &Volume) -> bool {
    volume.persistent_volume_claim.is_some()
        || volume.ephemeral.is_some()
        || volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.iscsi.is_some()
}

/// By device name.
pub(super) fn volumes_of<'a>(
    node: &'a str,
    caches: &'a Caches,
) -> SortedMap<String, DesiredVolume<'a>> {
    let mut desired = SortedMap::new();
    for pod in caches.pods_on(node).filter(|pod| !is_terminated(pod)) {
        for volume in
            pod.spec.volumes.iter().flatten().filter_map(|volume| resolve(pod, volume, caches))
        {
            let driver =
                volume.spec.csi.as_ref().and_then(|csi| caches.get::<CSIDriver>("", &csi.driver));
            if let Some(device) = volume.device()
                && driver.is_none_or(|driver| driver.spec.attach_required != Some(false))
            {
                desired
                    .entry(device)
                    .or_insert(DesiredVolume { volume, pods: Vec::new() })
                    .pods
                    .push(pod);
            }
        }
    }
    desired
}

fn resolve(pod: &Pod, volume: &Volume, caches: &Caches) -> Option<VolumeSpec> {
    let Some(name) = claim::name_for(pod, volume) else { return VolumeSpec::inline(volume) };
    let claim = caches.get::<PersistentVolumeClaim>(pod.metadata.namespace(), &name)?;
    let owner = claim.metadata.controller().map(|owner| owner.uid.as_str());
    if volume.ephemeral.is_some() && owner != Some(pod.metadata.uid()) {
        return None;
    }
    let volume = caches.get::<PersistentVolume>("", claim.spec.as_ref()?.volume_name.as_ref()?)?;

    // Any claim can name a volume. Source: `getPVSpecFromCache`.
    let is_own = volume.spec.as_ref()?.claim_ref.as_ref()?.uid == claim.metadata.uid;
    is_own.then(|| VolumeSpec::persistent(volume))
}

/// A Pod that is being deleted needs no disk once nothing runs in it. Source: `IsPodTerminated`.
fn is_terminated(pod: &Pod) -> bool {
    pod.is_terminal() || (pod.metadata.is_terminating() && !has_running_container(pod))
}

fn has_running_container(pod: &Pod) -> bool {
    let status = pod.status.expanded();
    [
        &status.init_container_statuses,
        &status.container_statuses,
        &status.ephemeral_container_statuses,
    ]
    .into_iter()
    .flatten()
    .flatten()
    .any(|status| status.state.as_ref().is_some_and(|state| state.running.is_some()))
}

/// Names the Pods of `namespace` that use a device on the node `holder`, and counts the others.
pub(super) fn describe_users(
    device: &str,
    holder: &str,
    namespace: &str,
    caches: &Caches,
) -> String {
    let users =
        volumes_of(holder, caches).remove(device).into_iter().flat_map(|volume| volume.pods);
    let (near, far): (Vec<_>, Vec<_>) =
        users.partition(|pod| pod.metadata.namespace() == namespace);
    let names = near.iter().map(|pod| pod.metadata.name()).collect::<Vec<_>>().join(", ");

    match (near.len(), far.len()) {
        (0, 0) => {
            "Volume is already exclusively attached to one node and can't be attached to another"
                .to_owned()
        }
        (0, far) => format!("Volume is already used by {far} pod(s) in different namespaces"),
        (_, 0) => format!("Volume is already used by pod(s) {names}"),
        (_, far) => format!(
            "Volume is already used by pod(s) {names} and {far} pod(s) in different namespaces"
        ),
    }
}

//! The lanes of claims: their phase, whether they are full, and what becomes of their volume.

use podlab_cluster::Cluster;
use podlab_machine::MountSource;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::pods::Pods;
use super::store::Write;
use crate::recording::{Ailment, Fact, Recording, State, Subject};

/// A write that does not fit is refused whole, so a full volume may have this much left.
const ROOM_MIN: u64 = 1 << 20;

pub(super) fn apply(write: &Write, pods: &Pods, recording: &mut Recording) {
    let (at, lane) = (write.at, recording.lane(Subject::Claim(write.key.clone())));
    let Some(claim) = write.new.as_ref().and_then(|it| it.get::<PersistentVolumeClaim>()) else {
        return recording.set(at, lane, State::Absent);
    };

    let phase = match claim.status.as_ref().and_then(|it| it.phase.as_deref()) {
        _ if claim.metadata.is_terminating() => "Terminating",
        phase => phase.unwrap_or("Pending"),
    };
    let old = &recording[lane].last().state;
    let state = State::Claim { phase: phase.into(), is_full: old.has(Ailment::Full) };
    if *old == state {
        return;
    }

    recording.set(at, lane, state);
    let uses_it =
        |pod: &Pod| pod.node().is_some() && claims_of(pod).any(|it| it.claim == write.key);
    if phase == "Bound" {
        recording.say(at, lane, Fact::ClaimBound {});
    } else if phase == "Terminating" && pods.claimants().any(|pod| uses_it(pod)) {
        recording.say(at, lane, Fact::ClaimProtected {});
    }
}

/// A volume is told of under the name of the claim that it had.
pub(super) fn apply_volume(write: &Write, recording: &mut Recording) {
    let Some(old) = write.old.as_ref().map(|it| it.to_value()) else { return };
    let new = write.new.as_ref().map(|it| it.to_value());
    let was_released = old["status"]["phase"] == "Released";

    let fact = match (old["spec"]["persistentVolumeReclaimPolicy"].as_str(), new) {
        (Some("Delete"), None) if was_released => Fact::VolumeDeleted {},
        (Some("Retain"), Some(new)) if !was_released && new["status"]["phase"] == "Released" => {
            Fact::VolumeRetained {}
        }
        _ => return,
    };
    let claim = &old["spec"]["claimRef"];
    if let (Some(namespace), Some(name)) = (claim["namespace"].as_str(), claim["name"].as_str()) {
        let key = ObjectKey::new(Kind::PersistentVolumeClaim, namespace, name);
        let lane = recording.lane(Subject::Claim(key));
        recording.say(write.at, lane, fact);
    }
}

/// Looks at the free space of each claim that is mounted.
pub(super) fn measure(cluster: &Cluster, pods: &Pods, recording: &mut Recording) {
    for pod in pods.claimants() {
        for Use { claim, volume } in claims_of(pod) {
            let Some(is_full) = is_full(cluster, pod, volume) else { continue };
            let lane = recording.lane(Subject::Claim(claim));
            if let State::Claim { phase, is_full: was_full } = recording[lane].last().state.clone()
                && was_full != is_full
            {
                recording.set(cluster.now(), lane, State::Claim { phase, is_full });
                let fact = if is_full { Fact::ClaimFull {} } else { Fact::ClaimHasRoom {} };
                recording.say(cluster.now(), lane, fact);
            }
        }
    }
}

struct Use<'p> {
    claim: ObjectKey,
    /// Its name in the Pod.
    volume: &'p str,
}

fn claims_of(pod: &Pod) -> impl Iterator<Item = Use<'_>> {
    pod.spec.volumes.iter().flatten().filter_map(|volume| {
        let name = &*volume.persistent_volume_claim.as_ref()?.claim_name;
        let claim = ObjectKey::new(Kind::PersistentVolumeClaim, pod.metadata.namespace(), name);
        Some(Use { claim, volume: &volume.name })
    })
}

/// `None` unless a container of the Pod has mounted the volume, and that has a size.
fn is_full(cluster: &Cluster, pod: &Pod, volume: &str) -> Option<bool> {
    let mut written = pod.spec.containers.iter().flat_map(|it| it.volume_mounts.iter().flatten());
    let path = &written.find(|mount| mount.name == volume)?.mount_path;

    let machine = &cluster.node(pod.node_name())?.machine;
    let containers = machine.sandboxes_of(pod.metadata.uid()).flat_map(|it| it.containers.values());
    let mut mounts = containers.flat_map(|it| &it.config.mounts);
    let mount = mounts.find(|it| it.path.trim_matches('/') == path.trim_matches('/'))?;
    let MountSource::Volume(handle) = &mount.source else { return None };

    let volume = machine.volume(handle)?;
    Some(volume.free() < ROOM_MIN.min(volume.options.size_limit? / 100))
}

//! Decides the next steps for a claim or a volume.
//!
//! Models `pkg/controller/volume/persistentvolume/pv_controller.go`, `syncClaim` and `syncVolume`.

use std::sync::Arc;

use podlab_client::{Caches, EventType};
use podlab_model::claim::{class_name, name_for};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::storage::StorageClass;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, csi_migration, well_known};

use super::matching::{
    claim_class, default_class, find, is_bound_to, mismatch, same_mode, volume_phase,
};
use super::migration::MIGRATED_TO;
use super::step::{BIND_COMPLETED, BOUND_BY_CONTROLLER, Pair, Step};

/// The annotation with the scheduler's choice of a node. Source:
/// `component-helpers/storage/volume`.
pub(crate) const SELECTED_NODE: &str = well_known::SELECTED_NODE_ANNOTATION;

#[derive(Clone, Debug, Default)]
pub struct Decision {
    pub pair: Pair,
    pub steps: Vec<Step>,
    /// Events that are recorded at once, with their objects.
    pub events: Vec<(Object, EventType, &'static str, String)>,
    /// The sync is tried again after a back-off.
    pub fails: bool,
    /// The claim is first read from the API server, as the cache may be too old to know it.
    pub check_claim: bool,
}

fn text(value: Option<&String>) -> &str {
    value.map(String::as_str).unwrap_or_default()
}

#[must_use]
pub(crate) fn for_claim(claim: &Arc<PersistentVolumeClaim>, caches: &Caches) -> Decision {
    let mut decision = Decision::default();
    decision.pair.claim = Some(Arc::clone(claim));

    let name = text(claim.spec.as_ref().and_then(|spec| spec.volume_name.as_ref()));
    let volume = caches.get::<PersistentVolume>("", name).filter(|_| !name.is_empty());
    decision.pair.volume = volume.cloned();

    if claim.metadata.annotation(BIND_COMPLETED).is_some() {
        bound_claim(claim, name, volume, &mut decision);
    } else if name.is_empty() {
        unbound_claim(claim, caches, &mut decision);
    } else {
        claim_with_choice(claim, volume, &mut decision);
    }
    decision
}

fn bind() -> Vec<Step> {
    // Two objects cannot be written atomically. The volume goes first, which reserves it; after a
    // crash the next sync finds the half-made binding and completes it.
    vec![
        Step::BindVolume,
        Step::VolumePhase("Bound", None),
        Step::BindClaim,
        Step::ClaimPhase("Bound", None),
    ]
}

/// A claim that has been bound before. Source: `syncBoundClaim`.
fn bound_claim(
    claim: &PersistentVolumeClaim,
    name: &str,
    volume: Option<&Arc<PersistentVolume>>,
    decision: &mut Decision,
) {
    let owner = volume.and_then(|volume| volume.spec.as_ref()?.claim_ref.as_ref());
    decision.steps = match (volume, owner) {
        _ if name.is_empty() => lost(
            "ClaimLost",
            "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!",
        ),
        (None, _) => lost(
            "ClaimLost",
            "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
        ),
        // Binding again changes nothing if all is in order, and otherwise repairs the volume.
        (Some(_), None) => bind(),
        (Some(_), Some(owner)) if owner.uid.as_deref() == Some(claim.metadata.uid()) => bind(),
        _ => lost(
            "ClaimMisbound",
            "Two claims are bound to the same volume, this one is bound incorrectly",
        ),
    };
}

fn lost(reason: &'static str, text: &str) -> Vec<Step> {
    vec![Step::ClaimPhase("Lost", Some((EventType::Warning, reason, text.to_owned())))]
}

/// An unbound claim that names its volume.
fn claim_with_choice(
    claim: &Arc<PersistentVolumeClaim>,
    volume: Option<&Arc<PersistentVolume>>,
    decision: &mut Decision,
) {
    decision.steps = vec![Step::ClaimPhase("Pending", None)];
    // The volume may be created later.
    let Some(volume) = volume else { return };

    let is_free = volume.spec.as_ref().is_none_or(|spec| spec.claim_ref.is_none());
    let name = volume.metadata.name();
    let about = Object::from(Arc::clone(claim));

    if is_free && let Some(why) = mismatch(volume, claim) {
        let text = format!("Cannot bind to requested volume \"{name}\": {why}");
        decision.events.push((about, EventType::Warning, "VolumeMismatch", text));
    } else if is_free || is_bound_to(volume, claim) {
        decision.steps = bind();
    } else {
        let text = format!("volume \"{name}\" already bound to a different claim.");
        decision.events.push((about, EventType::Warning, "FailedBinding", text));
        if claim.metadata.annotation(BOUND_BY_CONTROLLER).is_some() {
            decision.steps.clear();
            decision.fails = true;
        }
    }
}

/// An unbound claim that accepts any volume.
fn unbound_claim(claim: &Arc<PersistentVolumeClaim>, caches: &Caches, decision: &mut Decision) {
    // An existing volume is preferred to a new one.
    let class = caches.get::<StorageClass>("", claim_class(claim));
    let delayed = class
        .is_some_and(|class| class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer"));
    if let Some(volume) = find(claim, caches.all::<PersistentVolume>(), delayed) {
        decision.pair.volume = Some(Arc::clone(volume));
        decision.steps = bind();
        return;
    }

    // A claim that was made before the default class existed gets it now. An empty name, in
    // contrast, asks for no class.
    if class_name(claim).is_none()
        && let Some(class) = default_class(caches.all::<StorageClass>())
    {
        decision.steps = vec![Step::Class(class.metadata.name().to_owned())];
        return;
    }

    let about = Object::from(Arc::clone(claim));
    // The scheduler picks the node first, so that the volume is made where the Pod can run.
    if delayed && claim.metadata.annotation(SELECTED_NODE).is_none() {
        let (reason, text) = waits_for(claim, caches);
        decision.events.push((about, EventType::Normal, reason, text));
    } else if claim_class(claim).is_empty() {
        let text = "no persistent volumes available for this claim and no storage class is set";
        decision.events.push((about, EventType::Normal, "FailedBinding", text.to_owned()));
    } else {
        provision(claim, class, decision);
        return;
    }
    decision.steps = vec![Step::ClaimPhase("Pending", None)];
}

/// The event of a claim that waits for its first consumer.
fn waits_for(claim: &PersistentVolumeClaim, caches: &Caches) -> (&'static str, String) {
    let pods: Vec<&str> = caches
        .list::<Pod>(claim.metadata.namespace())
        .filter(|pod| {
            pod.node_name().is_empty()
                && !pod.is_terminal()
                && uses_claim(pod, claim.metadata.name())
        })
        .map(|pod| pod.metadata.name())
        .collect();
    match &pods[..] {
        [] => (
            "WaitForFirstConsumer",
            "waiting for first consumer to be created before binding".to_owned(),
        ),
        [pod] => ("WaitForPodScheduled", format!("waiting for pod {pod} to be scheduled")),
        _ => {
            ("WaitForPodScheduled", format!("waiting for pods {} to be scheduled", pods.join(",")))
        }
    }
}

fn uses_claim(pod: &Pod, claim: &str) -> bool {
    pod.spec.volumes.iter().flatten().any(|volume| name_for(pod, volume).as_deref() == Some(claim))
}

/// Hands the claim to the provisioner of its class. Without one, the next resync tries again.
fn provision(
    claim: &Arc<PersistentVolumeClaim>,
    class: Option<&Arc<StorageClass>>,
    decision: &mut Decision,
) {
    let about = Object::from(Arc::clone(claim));
    let Some(class) = class else {
        let text = format!("storageclass.storage.k8s.io \"{}\" not found", claim_class(claim));
        decision.events.push((about, EventType::Warning, "ProvisioningFailed", text));
        return;
    };

    let provisioner = csi_migration::driver_of(&class.provisioner);
    if provisioner.starts_with("kubernetes.io/") {
        // Kubernetes has removed the in-tree provisioners.
        let text = format!("no volume plugin matched name: {provisioner}");
        decision.events.push((about, EventType::Warning, "ProvisioningFailed", text));
        return;
    }

    let text = format!(
        "Waiting for a volume to be created either by the external provisioner '{provisioner}' or \
         manually by the system administrator. If volume creation is delayed, please verify that \
         the provisioner is running and correctly registered."
    );
    decision.events.push((about, EventType::Normal, "ExternalProvisioning", text));
    decision.steps = vec![Step::Provisioner(provisioner.to_owned())];
}

#[must_use]
pub(crate) fn for_volume(volume: &Arc<PersistentVolume>, caches: &Caches) -> Decision {
    let mut decision = Decision::default();
    decision.pair.volume = Some(Arc::clone(volume));

    let reference = volume.spec.as_ref().and_then(|spec| spec.claim_ref.as_ref());
    // A reference without a UID only reserves the volume for a claim of that name.
    let Some(reference) = reference.filter(|reference| !text(reference.uid.as_ref()).is_empty())
    else {
        decision.steps = vec![Step::VolumePhase("Available", None)];
        return decision;
    };

    let claim = caches.get::<PersistentVolumeClaim>(
        text(reference.namespace.as_ref()),
        text(reference.name.as_ref()),
    );
    let Some(claim) = claim.filter(|claim| claim.metadata.uid == reference.uid) else {
        // The claim may be newer than the cache.
        decision.check_claim = !matches!(volume_phase(volume), "Released" | "Failed");
        decision.steps = release(volume);
        return decision;
    };

    let name = text(claim.spec.as_ref().and_then(|spec| spec.volume_name.as_ref()));
    if name == volume.metadata.name() {
        decision.steps = vec![Step::VolumePhase("Bound", None)];
    } else if !name.is_empty() {
        // The claim is bound to another volume, so this one has lost a race.
        let made_for_it =
            volume.metadata.annotation(well_known::PROVISIONED_BY_ANNOTATION).is_some()
                && reclaim_policy(volume) == "Delete";
        let free = vec![Step::UnbindVolume, Step::VolumePhase("Available", None)];
        decision.steps = if made_for_it { release(volume) } else { free };
    } else if !same_mode(volume, claim) {
        report_other_mode(volume, claim, &mut decision);
    }
    decision
}

/// Tells both sides why a volume that is reserved for a claim is not bound to it.
fn report_other_mode(
    volume: &Arc<PersistentVolume>,
    claim: &Arc<PersistentVolumeClaim>,
    decision: &mut Decision,
) {
    let to_volume = format!("to requested PersistentVolumeClaim \"{}\"", claim.metadata.name());
    let to_claim = format!("\"{}\" to requested PersistentVolumeClaim", volume.metadata.name());
    for (about, what) in
        [(Object::from(Arc::clone(volume)), to_volume), (Object::from(Arc::clone(claim)), to_claim)]
    {
        let text = format!("Cannot bind PersistentVolume {what} due to incompatible volumeMode.");
        decision.events.push((about, EventType::Warning, "VolumeMismatch", text));
    }
}

fn reclaim_policy(volume: &PersistentVolume) -> &str {
    let policy =
        volume.spec.as_ref().and_then(|spec| spec.persistent_volume_reclaim_policy.as_deref());
    policy.unwrap_or("Retain")
}

/// Releases or deletes a volume whose claim is gone, by its reclaim policy.
fn release(volume: &PersistentVolume) -> Vec<Step> {
    let mut steps = Vec::new();
    // The phase Failed stays until the deletion succeeds.
    if volume_phase(volume) != "Failed" {
        steps.push(Step::VolumePhase("Released", None));
    }

    match reclaim_policy(volume) {
        _ if volume.metadata.annotation(MIGRATED_TO).is_some_and(|driver| !driver.is_empty()) => {}
        // An external provisioner deletes its own volumes when it sees the phase Released.
        "Delete"
            if volume
                .metadata
                .annotation(well_known::PROVISIONED_BY_ANNOTATION)
                .is_some_and(|by| !by.starts_with("kubernetes.io/")) => {}
        // A CSI volume is left to its driver, whether or not that runs.
        "Delete" if volume.spec.as_ref().is_some_and(|spec| spec.csi.is_some()) => {}
        "Delete" => steps.push(match undeletable(volume) {
            Some(why) => failed_phase("VolumeFailedDelete", why),
            None => Step::DeleteVolume,
        }),
        "Recycle" => {
            let text = "No recycler plugin found for the volume!".to_owned();
            steps.push(failed_phase("VolumeFailedRecycle", text));
        }
        _ => {}
    }
    steps
}

fn failed_phase(reason: &'static str, text: String) -> Step {
    Step::VolumePhase("Failed", Some((EventType::Warning, reason, text)))
}

/// Why this controller cannot delete the data of a volume. Source:
/// `pkg/volume/hostpath/host_path.go`, `Delete`.
fn undeletable(volume: &PersistentVolume) -> Option<String> {
    let path = volume
        .spec
        .as_ref()
        .and_then(|spec| spec.host_path.as_ref())
        .map(|source| source.path.as_str());
    match path {
        Some(path) if path.find("/tmp/").is_some_and(|at| path.len() > at + "/tmp/".len()) => None,
        Some(path) => {
            Some(format!("host_path deleter only supports /tmp/.+ but received provided {path}"))
        }
        None => {
            let name = volume.metadata.name();
            Some(format!(
                "error getting deleter volume plugin for volume \"{name}\": no deletable volume \
                 plugin matched"
            ))
        }
    }
}

/// The claim of a volume, if the binding is not complete. It is synced when the volume changes.
#[must_use]
pub(crate) fn claim_to_finish(volume: &PersistentVolume, caches: &Caches) -> Option<ObjectKey> {
    let reference = volume.spec.as_ref()?.claim_ref.as_ref()?;
    let namespace = text(reference.namespace.as_ref());
    let name = text(reference.name.as_ref());
    let claim = caches.get::<PersistentVolumeClaim>(namespace, name)?;
    let unfinished =
        claim.spec.as_ref().is_some_and(|spec| text(spec.volume_name.as_ref()).is_empty());
    unfinished.then(|| ObjectKey::new(Kind::PersistentVolumeClaim, namespace, name))
}

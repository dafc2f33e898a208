//! The writes that bind and unbind claims and volumes, each on the newest state of its object.
//!
//! Models `pkg/controller/volume/persistentvolume/pv_controller.go`, `bind` and what it calls.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{Ctx, EventType, Request, Verb, reference};
use podlab_model::core::{ObjectReference, PersistentVolume, PersistentVolumeClaim};
use podlab_model::{Kind, Meta, Object, Quantity, time, well_known};

use super::matching::{is_bound_to, volume_phase};
use crate::calls::status_update;

/// The claim or volume was bound by this controller and not by a user. Source:
/// `component-helpers/storage/volume`.
pub(crate) const BOUND_BY_CONTROLLER: &str = well_known::BOUND_BY_CONTROLLER_ANNOTATION;
/// The claim has been bound once.
pub(crate) const BIND_COMPLETED: &str = well_known::BIND_COMPLETED_ANNOTATION;
/// The annotations with the provisioner of a claim.
pub(super) const PROVISIONER: [&str; 2] =
    ["volume.beta.kubernetes.io/storage-provisioner", well_known::STORAGE_PROVISIONER_ANNOTATION];
/// The size that the file system still has, on a volume that has grown without it. Source:
/// `AnnPreResizeCapacity`.
const PRE_RESIZE_CAPACITY: &str = "volume.alpha.kubernetes.io/pre-resize-capacity";

/// An event that is recorded after a step.
pub type EventText = (EventType, &'static str, String);

#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Set `claimRef` of the volume.
    BindVolume,
    /// Remove `claimRef`, or only its UID if a user has set it.
    UnbindVolume,
    /// Set the phase of the volume.
    VolumePhase(&'static str, Option<EventText>),
    /// Set `volumeName` of the claim.
    BindClaim,
    /// Set the phase of the claim.
    ClaimPhase(&'static str, Option<EventText>),
    /// Set the provisioner annotations of the claim.
    Provisioner(String),
    /// Set the default class of a claim that has none.
    Class(String),
    DeleteVolume,
}

/// The claim and the volume of a sync, as last seen.
#[derive(Clone, Debug, Default)]
pub struct Pair {
    pub volume: Option<Arc<PersistentVolume>>,
    pub claim: Option<Arc<PersistentVolumeClaim>>,
}

impl Pair {
    /// Stores the newer state of one of the two.
    pub(crate) fn replace(&mut self, object: &Object) {
        match object {
            Object::PersistentVolume(volume) => self.volume = Some(Arc::clone(volume)),
            Object::PersistentVolumeClaim(claim) => self.claim = Some(Arc::clone(claim)),
            _ => {}
        }
    }

    /// The call of a step; `None` when nothing changes.
    #[must_use]
    pub fn request(&self, step: &Step, ctx: &Ctx<'_>) -> Option<Request> {
        let update = |object: Object| ctx.request_with(Verb::Update, object);
        let volume = self.volume.as_deref();
        let claim = self.claim.as_deref();
        match step {
            Step::BindVolume => Some(update(bind_volume(volume?, claim?)?.into())),
            Step::UnbindVolume => Some(update(unbind_volume(volume?)?.into())),
            Step::VolumePhase(phase, event) => {
                let volume = with_phase(volume?, phase, event.as_ref(), ctx)?;
                Some(status_update(volume, ctx))
            }
            Step::BindClaim => Some(update(bind_claim(claim?, volume?)?.into())),
            Step::ClaimPhase(phase, _) => {
                // Only a bound claim shows the capacity and the access modes of a volume.
                let volume = volume.filter(|_| *phase == "Bound");
                Some(status_update(claim_status(claim?, phase, volume)?, ctx))
            }
            Step::Provisioner(name) => Some(update(with_provisioner(claim?, name)?.into())),
            Step::Class(name) => {
                let mut claim = claim?.clone();
                claim.spec.get_or_insert_default().storage_class_name = Some(name.clone());
                Some(update(claim.into()))
            }
            Step::DeleteVolume => Some(ctx.deletion(Kind::PersistentVolume, &volume?.metadata)),
        }
    }
}

#[must_use]
fn claim_reference(claim: &PersistentVolumeClaim) -> ObjectReference {
    reference(&Object::from(claim.clone()))
}

fn bind_volume(
    volume: &PersistentVolume,
    claim: &PersistentVolumeClaim,
) -> Option<PersistentVolume> {
    let mut bound = volume.clone();
    let by_controller = !is_bound_to(volume, claim);
    let spec = bound.spec.get_or_insert_default();
    let named = spec
        .claim_ref
        .as_ref()
        .is_some_and(|named| named.uid.as_deref() == Some(claim.metadata.uid()));
    // A reservation by name gets the claim's UID now.
    if !named || by_controller {
        spec.claim_ref = Some(claim_reference(claim));
    }

    let marked = volume.metadata.annotation(BOUND_BY_CONTROLLER).is_some();
    if by_controller && !marked {
        mark(&mut bound.metadata.annotations, BOUND_BY_CONTROLLER);
    }
    (bound != *volume).then_some(bound)
}

fn unbind_volume(volume: &PersistentVolume) -> Option<PersistentVolume> {
    let mut free = volume.clone();
    let by_controller = free
        .metadata
        .annotations
        .as_mut()
        .and_then(|all| all.remove(BOUND_BY_CONTROLLER))
        .is_some();

    let spec = free.spec.get_or_insert_default();
    if by_controller {
        spec.claim_ref = None;
    } else if let Some(reference) = &mut spec.claim_ref {
        // The user's reservation stays, for the next claim of that name.
        reference.uid = None;
    }
    (free != *volume).then_some(free)
}

fn with_phase(
    volume: &PersistentVolume,
    phase: &str,
    event: Option<&EventText>,
    ctx: &Ctx<'_>,
) -> Option<PersistentVolume> {
    if volume_phase(volume) == phase {
        return None;
    }

    let mut volume = volume.clone();
    let status = volume.status.get_or_insert_default();
    status.phase = Some(phase.to_owned());
    status.message = event.map(|(_, _, text)| text.clone());
    status.last_phase_transition_time = Some(time::time(ctx.now));
    Some(volume)
}

fn bind_claim(
    claim: &PersistentVolumeClaim,
    volume: &PersistentVolume,
) -> Option<PersistentVolumeClaim> {
    let mut bound = claim.clone();
    let spec = bound.spec.get_or_insert_default();
    if spec.volume_name.as_deref() != Some(volume.metadata.name()) {
        spec.volume_name = Some(volume.metadata.name().to_owned());
        if claim.metadata.annotation(BOUND_BY_CONTROLLER).is_none() {
            mark(&mut bound.metadata.annotations, BOUND_BY_CONTROLLER);
        }
    }

    // From now on the claim counts as bound, and is never given another volume.
    if claim.metadata.annotation(BIND_COMPLETED).is_none() {
        mark(&mut bound.metadata.annotations, BIND_COMPLETED);
    }
    (bound != *claim).then_some(bound)
}

fn mark(annotations: &mut Option<BTreeMap<String, String>>, key: &str) {
    annotations.get_or_insert_default().insert(key.to_owned(), "yes".to_owned());
}

fn claim_status(
    claim: &PersistentVolumeClaim,
    phase: &str,
    volume: Option<&PersistentVolume>,
) -> Option<PersistentVolumeClaim> {
    let mut changed = claim.clone();
    let status = changed.status.get_or_insert_default();
    // The capacity is set only when the claim is bound; later the resizer updates it.
    let becomes_bound = status.phase.as_deref() != Some("Bound");
    let was_pending = status.phase.as_deref() == Some("Pending");
    status.phase = Some(phase.to_owned());
    match volume.and_then(|volume| volume.spec.as_ref()) {
        None => {
            status.access_modes = None;
            status.capacity = None;
            status.current_volume_attributes_class_name = None;
        }
        Some(spec) => {
            status.access_modes.clone_from(&spec.access_modes);
            if becomes_bound {
                status.capacity.clone_from(&spec.capacity);
                // A size that cannot be parsed is ignored upstream too.
                if let Some(before) =
                    volume.and_then(|it| it.metadata.annotation(PRE_RESIZE_CAPACITY))
                    && let Ok(size) = Quantity::parse(before)
                {
                    status.capacity = Some(BTreeMap::from([("storage".to_owned(), size.into())]));
                }
            }
            if was_pending {
                let class = &spec.volume_attributes_class_name;
                status.current_volume_attributes_class_name.clone_from(class);
            }
        }
    }
    (changed != *claim).then_some(changed)
}

fn with_provisioner(claim: &PersistentVolumeClaim, name: &str) -> Option<PersistentVolumeClaim> {
    let mut claim = claim.clone();
    let annotations = claim.metadata.annotations.get_or_insert_default();
    let mut changed = false;
    for key in PROVISIONER {
        changed |= annotations.insert(key.to_owned(), name.to_owned()).as_deref() != Some(name);
    }
    changed.then_some(claim)
}

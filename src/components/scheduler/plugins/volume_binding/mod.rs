//! # VolumeBinding
//! A Pod can run only where its volumes are available: bound volumes must be accessible from the
//! node, and claims that wait for their first consumer need a volume there, or a provisioner.
//!
//! Models `pkg/scheduler/framework/plugins/volumebinding`.
//!
//! **Not modelled:** storage capacity tracking, CSI migration.

mod claims;
mod matching;

use podlab_model::core::{ObjectReference, PersistentVolume, PersistentVolumeClaim};
use podlab_model::node_selector::NodeTerms;
use podlab_model::{Kind, Meta, Object, well_known};

use crate::framework::{
    ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, PreBind, PreFilter, PreFilterOutcome,
    Rejection, Reserve, VolumeReservation,
};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;
use crate::volumes::Volumes;
use claims::{ClaimSet, is_bound};
use matching::{Found, find};

/// There is no volume for a claim that waits for its first consumer.
pub(crate) const REASON_NO_VOLUME: &str =
    "node(s) didn't find available persistent volumes to bind";
/// A bound volume is not accessible from the node.
pub(crate) const REASON_NODE_CONFLICT: &str =
    "node(s) didn't match PersistentVolume's node affinity";
/// A claim is bound to a volume that does not exist.
pub(crate) const REASON_NO_SUCH_VOLUME: &str =
    "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)";
/// A claim is not bound yet and does not wait for its first consumer.
pub(crate) const REASON_UNBOUND: &str = "pod has unbound immediate PersistentVolumeClaims";

/// The node for which a volume is provisioned.
const SELECTED_NODE: &str = well_known::SELECTED_NODE_ANNOTATION;

#[derive(Clone, Copy, Debug)]
pub struct VolumeBinding;

impl Plugin for VolumeBinding {
    fn name(&self) -> &'static str {
        "VolumeBinding"
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_reserve(&self) -> Option<&dyn Reserve> {
        Some(self)
    }
    fn as_pre_bind(&self) -> Option<&dyn PreBind> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl PreFilter for VolumeBinding {
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome {
        match ClaimSet::of(pod, &snapshot.volumes) {
            Ok(claims) if claims.is_empty() => PreFilterOutcome::Skip,
            Ok(claims) => {
                state.write(claims);
                PreFilterOutcome::Run
            }
            Err(rejection) => PreFilterOutcome::Reject(rejection),
        }
    }
}

impl Filter for VolumeBinding {
    /// Unreachable and missing volumes are reported together.
    fn filter(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let Some(claims) = state.read::<ClaimSet>() else { return Ok(()) };
        let mut reasons = Vec::new();
        if claims
            .bound
            .iter()
            .any(|bound| bound.volume.as_ref().is_some_and(|volume| !reaches(volume, node)))
        {
            reasons.push(REASON_NODE_CONFLICT.into());
        }
        if find(&claims.delayed, node).is_none() {
            reasons.push(REASON_NO_VOLUME.into());
        }
        if claims.bound.iter().any(|bound| bound.volume.is_none()) {
            reasons.push(REASON_NO_SUCH_VOLUME.into());
        }

        if reasons.is_empty() {
            Ok(())
        } else {
            Err(Rejection { reasons, ..Rejection::unresolvable("") })
        }
    }
}

impl Reserve for VolumeBinding {
    fn reserve(&self, pod: &PodInfo, node: &NodeInfo, volumes: &mut Volumes) -> VolumeReservation {
        let mut reservation = VolumeReservation::default();
        let Ok(claims) = ClaimSet::of(pod, volumes) else { return reservation };
        // The scheduler only writes its choice. The volume binder or the provisioner completes the
        // binding, which PreBind waits for.
        for (claim, found) in find(&claims.delayed, node).unwrap_or_default() {
            reservation.awaited.push(Object::from((*claim).clone()).key());
            match found {
                Found::Volume(volume) => {
                    // Until the watch shows the binding, no other Pod may be given this volume.
                    volumes.assume(volume.metadata.name(), &claim);
                    reservation.assumed.push(volume.metadata.name().into());
                    reservation.updates.push(bound_to(&volume, &claim).into());
                }
                Found::Provisioner => {
                    reservation.updates.push(provisioned_on(&claim, &node.name).into())
                }
            }
        }
        reservation
    }

    fn unreserve(&self, reservation: &VolumeReservation, volumes: &mut Volumes) {
        for volume in &reservation.assumed {
            volumes.release(volume);
        }
    }
}

impl PreBind for VolumeBinding {
    fn is_done(&self, reservation: &VolumeReservation, volumes: &Volumes) -> bool {
        reservation.awaited.iter().all(|key| {
            volumes.claim(&key.namespace, &key.name).is_some_and(|claim| is_bound(claim))
        })
    }
}

impl Enqueue for VolumeBinding {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(_) => Hint::Queue,
            ClusterEvent::NodeUpdated(old, new) => (old.labels() != new.labels()).into(),
            ClusterEvent::Storage(Kind::PersistentVolumeClaim, claim) => {
                let is_ours = claim.namespace() == pod.namespace()
                    && claims::names(pod).any(|name| name == claim.name());
                is_ours.into()
            }
            // Any other change of storage might bring the volume that was missing.
            ClusterEvent::Storage(..) => Hint::Queue,
            _ => Hint::Skip,
        }
    }
}

/// Whether a volume is accessible from a node.
fn reaches(volume: &PersistentVolume, node: &NodeInfo) -> bool {
    let affinity = volume.spec.as_ref().and_then(|spec| spec.node_affinity.as_ref());
    let required = affinity.and_then(|affinity| affinity.required.as_ref());
    required.is_none_or(|terms| {
        NodeTerms::new(&terms.node_selector_terms).matches(&node.name, node.labels())
    })
}

/// The volume with a reference to the claim, from which the volume binder completes the binding.
fn bound_to(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> PersistentVolume {
    let mut volume = volume.clone();
    let reference = ObjectReference {
        api_version: Some("v1".into()),
        kind: Some("PersistentVolumeClaim".into()),
        namespace: claim.metadata.namespace.clone(),
        name: claim.metadata.name.clone(),
        uid: claim.metadata.uid.clone(),
        resource_version: claim.metadata.resource_version.clone(),
        field_path: None,
    };
    volume.spec.get_or_insert_default().claim_ref = Some(reference);
    volume
        .metadata
        .annotations
        .get_or_insert_default()
        .insert(well_known::BOUND_BY_CONTROLLER_ANNOTATION.into(), "yes".into());
    volume
}

/// The claim with the annotation that tells its provisioner where to create the volume.
fn provisioned_on(claim: &PersistentVolumeClaim, node: &str) -> PersistentVolumeClaim {
    let mut claim = claim.clone();
    claim.metadata.annotations.get_or_insert_default().insert(SELECTED_NODE.into(), node.into());
    claim
}

#[cfg(test)]
mod tests;

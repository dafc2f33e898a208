//! # VolumeZone
//! A volume with a zone or region label is accessible only from nodes in this zone or region.
//!
//! Models `pkg/scheduler/framework/plugins/volumezone/volume_zone.go`.

use podlab_model::claim::class_name;
use podlab_model::{Kind, Meta, well_known};

use crate::framework::{
    ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, PreFilter, PreFilterOutcome, Rejection,
};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

pub(crate) const REASON: &str = "node(s) had no available volume zone";

/// The zone labels of volumes, each with the current name of the label.
const LABELS: [(&str, &str); 4] = [
    (well_known::BETA_ZONE_LABEL, well_known::ZONE_LABEL),
    (well_known::BETA_REGION_LABEL, well_known::REGION_LABEL),
    (well_known::ZONE_LABEL, well_known::ZONE_LABEL),
    (well_known::REGION_LABEL, well_known::REGION_LABEL),
];

#[derive(Clone, Copy, Debug)]
pub struct VolumeZone;

/// The labels that nodes need, each with its allowed values.
struct Places(Vec<Place>);

/// Where a volume is, by one of its labels.
struct Place {
    label: &'static str,
    /// The name that has replaced `label`, or the same.
    current_label: &'static str,
    values: Vec<String>,
}

impl Place {
    fn contains(&self, node: &NodeInfo) -> bool {
        let labels = node.labels();
        let value = labels.get(self.label).or_else(|| labels.get(self.current_label));
        value.is_some_and(|value| self.values.contains(value))
    }
}

/// Why the zones of a Pod's volumes are not known.
#[derive(Debug, thiserror::Error)]
enum UnknownPlace {
    #[error("persistentvolumeclaim {0:?} not found")]
    NoClaim(String),
    #[error("PersistentVolumeClaim had no pv name and storageClass name")]
    NoClassName,
    #[error("storageclass.storage.k8s.io {0:?} not found")]
    NoClass(String),
    #[error("VolumeBindingMode not set for StorageClass {0:?}")]
    NoBindingMode(String),
    #[error("PersistentVolume had no name")]
    Unbound,
    #[error("persistentvolume {0:?} not found")]
    NoVolume(String),
}

impl Plugin for VolumeZone {
    fn name(&self) -> &'static str {
        "VolumeZone"
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl PreFilter for VolumeZone {
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome {
        if !pod.demand.has_volumes {
            return PreFilterOutcome::Skip;
        }
        match places(pod, snapshot) {
            Ok(places) if places.is_empty() => PreFilterOutcome::Skip,
            Ok(places) => {
                state.write(Places(places));
                PreFilterOutcome::Run
            }
            Err(error) => PreFilterOutcome::Reject(Rejection::unresolvable(error.to_string())),
        }
    }
}

impl Filter for VolumeZone {
    /// A node without any of these labels is not restricted.
    fn filter(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let Some(Places(places)) = state.read() else { return Ok(()) };
        let labels = node.labels();
        if !LABELS.iter().any(|(label, _)| labels.contains_key(*label)) {
            return Ok(());
        }

        if places.iter().all(|place| place.contains(node)) {
            Ok(())
        } else {
            Err(Rejection::unresolvable(REASON))
        }
    }
}

impl Enqueue for VolumeZone {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(_) => Hint::Queue,
            ClusterEvent::NodeUpdated(old, new) => (old.labels() != new.labels()).into(),
            ClusterEvent::Storage(Kind::PersistentVolumeClaim, claim) => (claim.namespace()
                == pod.namespace()
                && pod.claim_names().any(|name| name == claim.name()))
            .into(),
            ClusterEvent::Storage(Kind::PersistentVolume | Kind::StorageClass, _) => Hint::Queue,
            _ => Hint::Skip,
        }
    }
}

/// The required labels for the bound volumes of a Pod.
///
/// # Errors
/// Why the Pod must wait.
fn places(pod: &PodInfo, snapshot: &Snapshot) -> Result<Vec<Place>, UnknownPlace> {
    let volumes = &snapshot.volumes;
    let mut places = Vec::new();
    for name in pod.claim_names() {
        let claim = volumes
            .claim(pod.namespace(), name)
            .ok_or_else(|| UnknownPlace::NoClaim(name.into()))?;
        let spec = claim.spec.as_ref();
        let volume = spec.and_then(|spec| spec.volume_name.as_deref()).unwrap_or_default();
        if volume.is_empty() {
            let class = class_name(claim).unwrap_or_default();
            if class.is_empty() {
                return Err(UnknownPlace::NoClassName);
            }
            let found = volumes.class(class).ok_or_else(|| UnknownPlace::NoClass(class.into()))?;
            match found.volume_binding_mode.as_deref() {
                None => return Err(UnknownPlace::NoBindingMode(class.into())),
                // Its volume will be made where the Pod goes.
                Some("WaitForFirstConsumer") => continue,
                Some(_) => return Err(UnknownPlace::Unbound),
            }
        }

        let volume = volumes.volume(volume).ok_or_else(|| UnknownPlace::NoVolume(volume.into()))?;
        for (label, current_label) in LABELS {
            if let Some(value) = volume.metadata.label(label) {
                // A volume in several zones joins their names with `__`.
                let values = value.split("__").map(str::to_owned).collect();
                places.push(Place { label, current_label, values });
            }
        }
    }
    Ok(places)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::fixture::{message, node, object, pod, snapshot};
    use podlab_model::Kind;

    #[test]
    fn a_volume_is_not_usable_from_another_zone() {
        let zone = "topology.kubernetes.io/zone";
        let mut two = snapshot(
            &[node("a-1", "1", "1Gi").label(zone, "a"), node("b-1", "4", "4Gi").label(zone, "b")],
            &[],
        );
        let claim = json!({"metadata": {"name": "data", "namespace": "default", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}},
            "spec": {"volumeName": "pv-1"}, "status": {"phase": "Bound"}});
        two.volumes.set(&object(Kind::PersistentVolumeClaim, claim));
        two.volumes.set(&object(
            Kind::PersistentVolume,
            json!({"metadata": {"name": "pv-1", "labels": {zone: "a"}}, "spec": {}}),
        ));
        assert_eq!(message(&two, &pod("db").claim("data")), "placed on a-1");
        insta::assert_snapshot!(message(&two, &pod("db").claim("data").requests("2", "0")), @"0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had no available volume zone. no new claims to deallocate, preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.");
    }
}

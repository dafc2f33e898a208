//! # NodeVolumeLimits
//! A CSI driver can attach only a limited number of volumes to a node. The limit is in the CSINode.
//!
//! Models `pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`.

use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::{PersistentVolumeClaim, Volume};
use podlab_model::{Kind, Meta, claim, csi_migration};

use crate::framework::{
    ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, PreFilter, PreFilterOutcome, Rejection,
};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;
use crate::volumes::Volumes;

pub(crate) const REASON: &str = "node(s) exceed max volume count";

#[derive(Clone, Copy, Debug)]
pub struct NodeVolumeLimits;

/// A CSI volume, as the limits of a node count it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Attached {
    driver: String,
    handle: String,
}

/// The volumes of the Pod, and all others to check the limits of a node.
struct Wanted {
    volumes: SortedSet<Attached>,
    all: Arc<Volumes>,
}

impl Plugin for NodeVolumeLimits {
    fn name(&self) -> &'static str {
        "NodeVolumeLimits"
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

impl PreFilter for NodeVolumeLimits {
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome {
        let has_limits = pod.demand.has_volumes && snapshot.volumes.has_limits();
        let volumes = if has_limits { attached(pod, &snapshot.volumes) } else { SortedSet::new() };
        if volumes.is_empty() {
            return PreFilterOutcome::Skip;
        }

        state.write(Wanted { volumes, all: Arc::new(snapshot.volumes.clone()) });
        PreFilterOutcome::Run
    }
}

impl Filter for NodeVolumeLimits {
    fn filter(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let Some(Wanted { volumes, all }) = state.read() else { return Ok(()) };
        let limits = all.limits(&node.name);
        if limits.is_empty() {
            return Ok(());
        }

        let held: SortedSet<Attached> =
            node.pods.iter().flat_map(|pod| attached(pod, all)).collect();
        let mut by_driver: SortedMap<&str, i64> = SortedMap::new();
        for Attached { driver, .. } in held.iter().chain(volumes.difference(&held)) {
            *by_driver.entry(driver).or_default() += 1;
        }

        // A volume that the node has attached already takes no further slot.
        for Attached { driver, .. } in volumes.difference(&held) {
            let count = by_driver[driver.as_str()];
            if limits.iter().any(|(limited, limit)| limited == driver && count > *limit) {
                return Err(Rejection::unschedulable(REASON));
            }
        }
        Ok(())
    }
}

impl Enqueue for NodeVolumeLimits {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(_) => Hint::Queue,
            ClusterEvent::PodDeleted(gone) => gone.demand.has_volumes.into(),
            ClusterEvent::Storage(Kind::CSINode, _) => Hint::Queue,
            ClusterEvent::Storage(Kind::PersistentVolumeClaim, claim) => {
                (claim.namespace() == pod.namespace()).into()
            }
            _ => Hint::Skip,
        }
    }
}

/// The CSI volumes of a Pod, including those that do not exist yet.
fn attached(pod: &PodInfo, volumes: &Volumes) -> SortedSet<Attached> {
    if !pod.demand.has_volumes {
        return SortedSet::new();
    }
    pod.pod.spec.volumes.iter().flatten().filter_map(|one| resolve(pod, one, volumes)).collect()
}

/// `None` for a volume that no CSI driver attaches.
fn resolve(pod: &PodInfo, volume: &Volume, volumes: &Volumes) -> Option<Attached> {
    if let Some(name) = claim::name_for(&pod.pod, volume) {
        return driver_and_handle(volumes.claim(pod.namespace(), &name)?, volumes);
    }

    let source = csi_migration::inline_source(volume)?;
    Some(Attached { driver: source.driver, handle: source.volume_handle })
}

/// An unbound claim counts for the driver that will provision it.
fn driver_and_handle(claim: &PersistentVolumeClaim, volumes: &Volumes) -> Option<Attached> {
    let spec = claim.spec.as_ref()?;
    let bound = spec.volume_name.as_deref().and_then(|name| volumes.volume(name));
    if let Some(volume) = bound {
        let source = csi_migration::persistent_source(volume)?;
        return Some(Attached { driver: source.driver, handle: source.volume_handle });
    }

    // There is no volume yet, so a handle is made up that is unique for the claim.
    let class = volumes.class(claim::class_name(claim)?)?;
    let handle =
        format!("{}-{}/{}", class.provisioner, claim.metadata.namespace(), claim.metadata.name());
    Some(Attached { driver: csi_migration::driver_of(&class.provisioner).to_owned(), handle })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::fixture::{message, node, object, pod, snapshot};
    use podlab_model::Kind;

    #[test]
    fn a_driver_limits_the_volumes_of_a_node() {
        let mut one =
            snapshot(&[node("node-1", "2", "4Gi")], &[pod("first").claim("a").on("node-1")]);
        for name in ["a", "b"] {
            let claim = json!({"metadata": {"name": name, "namespace": "default", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}},
                "spec": {"volumeName": name}, "status": {"phase": "Bound"}});
            one.volumes.set(&object(Kind::PersistentVolumeClaim, claim));
            let volume = json!({"metadata": {"name": name}, "spec": {"csi": {"driver": "example.com/disk", "volumeHandle": name}}});
            one.volumes.set(&object(Kind::PersistentVolume, volume));
        }
        let drivers =
            json!([{"name": "example.com/disk", "nodeID": "n", "allocatable": {"count": 1}}]);
        one.volumes.set(&object(
            Kind::CSINode,
            json!({"metadata": {"name": "node-1"}, "spec": {"drivers": drivers}}),
        ));
        assert_eq!(message(&one, &pod("same").claim("a")), "placed on node-1");
        assert!(
            message(&one, &pod("other").claim("b")).contains("1 node(s) exceed max volume count.")
        );
    }
}

//! What keeps a Pod from its data: the first link of a [`VolumeChain`] that does not hold.

use podlab_model::core::{Event, PersistentVolumeClaim};
use podlab_model::csi_migration::{ZONE_LABEL, driver_of};
use podlab_model::node_selector::NodeTerms;
use podlab_model::storage::{CSIDriver, StorageClass};
use podlab_model::{Meta, Object, Pod, PodPhase, Resource, claim, well_known};
use podlab_storage::Driver;
use podlab_storage::attach_detach::is_ready;
pub(crate) use podlab_storage::plugin::removed::RemovedType;
pub use podlab_storage::plugin::removed::Successor;

use crate::volume_chain::{Stage, VolumeChain, phase_of, read};

/// Why a volume cannot be used, or not yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeProblem {
    Unscheduled,
    ClaimMissing,
    ClaimTerminating,
    /// The claim has no class that provisions, and no volume matches it.
    NoVolume,
    /// The claim names this StorageClass, which does not exist.
    ClassMissing(String),
    /// The class waits for a first consumer, and no Pod uses the claim.
    AwaitsConsumer,
    /// This driver has yet to create the volume.
    Provisioning(String),
    Resizing,
    /// The volume is Released or Failed: its claim is gone.
    Released,
    /// Kubernetes no longer has this type of volume.
    Removed(RemovedType),
    DriverMissing(String),
    DiskMissing,
    Full,
    /// The Pod is unscheduled, and only these nodes reach its volume.
    Pinned(Vec<String>),
    /// The disk is in this zone, and the Pod in another.
    OtherZone(String),
    /// The disk is still attached to this other node.
    HeldBy(String),
    /// The same, and that node is not ready.
    HeldByUnhealthy(String),
    Attaching,
    Mounting,
}

impl VolumeProblem {
    /// The link of the chain at which the problem is shown.
    #[must_use]
    pub fn stage(&self) -> Stage {
        match self {
            Self::Unscheduled => Stage::Pod,
            Self::ClaimMissing
            | Self::ClaimTerminating
            | Self::ClassMissing(_)
            | Self::AwaitsConsumer => Stage::Claim,
            Self::NoVolume | Self::Provisioning(_) | Self::Released | Self::Removed(_) => {
                Stage::Volume
            }
            Self::DriverMissing(_) | Self::DiskMissing | Self::Full | Self::Resizing => Stage::Disk,
            Self::Pinned(_) | Self::OtherZone(_) | Self::HeldBy(_) | Self::HeldByUnhealthy(_) => {
                Stage::Node
            }
            Self::Attaching | Self::Mounting => Stage::Node,
        }
    }

    /// Whether it is a normal step on the way to a mounted volume.
    #[must_use]
    pub fn is_progress(&self) -> bool {
        matches!(
            self,
            Self::AwaitsConsumer
                | Self::Provisioning(_)
                | Self::Resizing
                | Self::Attaching
                | Self::Mounting
        )
    }
}

impl VolumeChain<'_> {
    /// The first problem on the way from the claim to the node, and then one of space.
    #[must_use]
    pub fn problem(&self) -> Option<VolumeProblem> {
        let waiting_pod =
            self.user.map(|(pod, _)| pod).filter(|pod| pod.has_phase(PodPhase::Pending));
        self.claim_problem()
            .or_else(|| self.volume_problem())
            .or_else(|| self.node_problem(waiting_pod?))
            .or_else(|| self.space_problem())
    }

    /// What Kubernetes itself last said about the unbound claim or the waiting Pod; `events` are
    /// all Events.
    #[must_use]
    pub fn last_event(&self, events: &[Object]) -> Option<String> {
        let claim =
            self.claim.as_ref().filter(|claim| !is_bound(claim)).map(|claim| &claim.metadata);
        let pod = self
            .user
            .filter(|(pod, _)| pod.has_phase(PodPhase::Pending))
            .map(|(pod, _)| pod.metadata.expanded());
        // An unbound claim explains more than the Pod that waits for it.
        let uid = &claim.or(pod)?.uid;

        let own =
            events.iter().filter_map(Event::of).filter(|event| event.involved_object.uid == *uid);
        // The normal Events of a Pod say nothing about its volumes; those of a claim do.
        let relevant = own.filter(|event| claim.is_some() || is_warning(event));
        let last = relevant.max_by_key(|event| (is_warning(event), event.metadata.revision()))?;
        Some(format!("{}: {}", last.reason.as_ref()?, last.message.as_ref()?))
    }

    fn claim_problem(&self) -> Option<VolumeProblem> {
        let Some(claim) = &self.claim else {
            return self.claim_name.as_ref().map(|_| VolumeProblem::ClaimMissing);
        };
        if claim.metadata.is_terminating() {
            return Some(VolumeProblem::ClaimTerminating);
        }

        let spec = claim.spec.as_ref().filter(|_| !is_bound(claim))?;
        // A claim that names its volume is never provisioned.
        let name = spec
            .storage_class_name
            .as_ref()
            .filter(|name| !name.is_empty() && spec.volume_name.is_none());
        let Some(name) = name else { return Some(VolumeProblem::NoVolume) };
        let Some(class) = read::<StorageClass>(self.cluster, "", name) else {
            return Some(VolumeProblem::ClassMissing(name.clone()));
        };

        // Such a class provisions only after the scheduler has chosen a node for the Pod.
        let is_delayed = class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer")
            && claim.metadata.annotation(well_known::SELECTED_NODE_ANNOTATION).is_none();
        match driver_of(&class.provisioner) {
            _ if is_delayed && self.user.is_none() => Some(VolumeProblem::AwaitsConsumer),
            "kubernetes.io/no-provisioner" => Some(VolumeProblem::NoVolume),
            _ if is_delayed => Some(VolumeProblem::Unscheduled),
            driver => self
                .missing_driver(driver)
                .or_else(|| Some(VolumeProblem::Provisioning(driver.to_owned()))),
        }
    }

    fn missing_driver(&self, name: &str) -> Option<VolumeProblem> {
        let is_installed = match Driver::named(name) {
            Some(Driver::BuiltIn) => true,
            Some(_) => read::<CSIDriver>(self.cluster, "", name).is_some(),
            None => false,
        };
        (!is_installed).then(|| VolumeProblem::DriverMissing(name.to_owned()))
    }

    fn volume_problem(&self) -> Option<VolumeProblem> {
        let Some(volume) = &self.spec else {
            let (_, inline) = self.user?;
            return RemovedType::of_inline(inline).map(VolumeProblem::Removed);
        };

        if matches!(self.persistent.as_deref().and_then(phase_of), Some("Released" | "Failed")) {
            return Some(VolumeProblem::Released);
        }
        RemovedType::of_persistent(&volume.spec)
            .map(VolumeProblem::Removed)
            .or_else(|| self.missing_driver(&volume.spec.csi.as_ref()?.driver))
            .or_else(|| {
                (!self.cluster.disks().is_available(&volume.disk()?))
                    .then_some(VolumeProblem::DiskMissing)
            })
    }

    fn node_problem(&self, pod: &Pod) -> Option<VolumeProblem> {
        let Some(node) = self.pod_node() else {
            return self.pinned().or(Some(VolumeProblem::Unscheduled));
        };

        let holder = self.holder();
        let is_attached =
            holder.as_ref().is_some_and(|holder| holder.metadata.name == node.metadata.name);
        // A volume that needs no attachment, or has it already, can only wait for its mount.
        let Some(volume) =
            self.spec.as_ref().filter(|volume| volume.device().is_some() && !is_attached)
        else {
            return self.awaits_mount(pod).then_some(VolumeProblem::Mounting);
        };

        let zone = self
            .disk()
            .and_then(|disk| disk.zone.as_deref())
            .filter(|_| volume.driver() != Some(Driver::BuiltIn));
        if let Some(zone) = zone.filter(|zone| node.metadata.label(ZONE_LABEL) != Some(zone)) {
            return Some(VolumeProblem::OtherZone(zone.to_owned()));
        }

        // Most disks attach to one node at a time, so another node has to let go of it first.
        Some(match holder.filter(|_| !volume.allows_multi_attach()) {
            Some(holder) if is_ready(&holder) => {
                VolumeProblem::HeldBy(holder.metadata.name().to_owned())
            }
            Some(holder) => VolumeProblem::HeldByUnhealthy(holder.metadata.name().to_owned()),
            None => VolumeProblem::Attaching,
        })
    }

    /// The nodes that the node affinity of the volume allows. `None` if it has no such affinity.
    fn pinned(&self) -> Option<VolumeProblem> {
        let affinity = self.spec.as_ref()?.spec.node_affinity.as_ref()?;
        let terms = NodeTerms::new(&affinity.required.as_ref()?.node_selector_terms);

        let nodes =
            self.nodes.iter().filter(|node| terms.matches(node.name(), node.meta().label_map()));
        Some(VolumeProblem::Pinned(nodes.map(|node| node.name().to_owned()).collect()))
    }

    /// Whether the kubelet has not mounted the volume yet, or does not know the Pod.
    fn awaits_mount(&self, pod: &Pod) -> bool {
        let mut workers =
            self.cluster.node(pod.node_name()).into_iter().flat_map(|node| node.kubelet.workers());
        let worker = workers.find(|worker| worker.pod.metadata.has_same_uid(&pod.metadata));
        worker.zip(self.user).is_none_or(|(worker, (_, volume))| {
            !worker.volumes.mounted.contains_key(volume.name.as_str())
        })
    }

    fn space_problem(&self) -> Option<VolumeProblem> {
        if self.claim.as_deref().and_then(claim::pending_size).is_some() {
            return Some(VolumeProblem::Resizing);
        }
        // Where `df` shows 100%.
        self.usage().filter(|(used, size)| *used > size / 100 * 99).map(|_| VolumeProblem::Full)
    }
}

fn is_bound(claim: &PersistentVolumeClaim) -> bool {
    claim.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Bound")
}

fn is_warning(event: &Event) -> bool {
    event.type_.as_deref() == Some("Warning")
}

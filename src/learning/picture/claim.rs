//! A claim, its disk, and the way to it from each Pod that mounts it.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::Sort;
use podlab_explain::volume_chain::{ChainStart, Stage, VolumeChain};
use podlab_explain::volume_problem::VolumeProblem;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::{Kind, Meta, Pod};

use crate::mark::{Id, Mark};
use crate::source::Source;

const UNBOUND_MAX: usize = 4;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Claim {
    pub id: Id,
    pub mark: Mark,
    /// The STATUS column of kubectl; `None` if the claim does not exist.
    pub status: Option<String>,
    pub access_modes: Vec<String>,
    pub class: Option<String>,
    pub size: Option<String>,
    /// The PersistentVolume that it is bound to, or that it asks for.
    pub volume: Option<Volume>,
    /// The lanes in which its disk is attached.
    pub lanes: Vec<usize>,
    /// The path of a `hostPath` volume. That is no disk: each node has its own folder there.
    pub folder: Option<String>,
    /// The only zone in which its disk can be attached.
    pub zone: Option<String>,
    /// How much of the disk is used, in percent.
    pub fill: Option<u64>,
    /// What is wrong with it, whoever mounts it.
    pub fault: Option<DiskFault>,
    pub mounts: Vec<Mount>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Volume {
    pub id: Id,
    /// The STATUS column of kubectl.
    pub phase: String,
    /// `Retain` or `Delete`.
    pub reclaim_policy: String,
}

impl Volume {
    fn of(volume: &PersistentVolume) -> Option<Self> {
        Some(Self {
            id: Id::new(Kind::PersistentVolume, "", volume.metadata.name()),
            phase: volume.status.as_ref()?.phase.clone()?,
            reclaim_policy: volume.spec.as_ref()?.persistent_volume_reclaim_policy.clone()?,
        })
    }
}

pub(crate) fn unbound_volumes(source: &Source<'_>) -> Vec<Volume> {
    let is_bound = |it: &PersistentVolume| {
        it.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Bound"))
    };
    let unbound = source.all::<PersistentVolume>("").filter(|volume| !is_bound(volume));
    unbound.filter_map(|volume| Volume::of(volume)).take(UNBOUND_MAX).collect()
}

#[derive(Clone, Debug, Serialize)]
pub struct Mount {
    pub pod: Id,
    pub lane: Option<usize>,
    pub path: Option<String>,
    pub fault: Option<DiskFault>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum DiskFault {
    NoClaim,
    NoVolume,
    /// The volume that it names still belongs to a claim that was deleted.
    Released,
    /// Other claims have all the volumes that it could get.
    Taken,
    NoClass,
    NoDriver,
    NoDisk,
    Full,
    /// The disk cannot be used from the node of the Pod, or from any that would take it.
    OutOfReach,
    /// The disk is still attached to this node.
    HeldBy(String),
}

impl DiskFault {
    /// `None` for the ordinary steps on the way to a mounted volume.
    fn of(problem: VolumeProblem) -> Option<Self> {
        Some(match problem {
            VolumeProblem::ClaimMissing => Self::NoClaim,
            VolumeProblem::NoVolume => Self::NoVolume,
            VolumeProblem::Released => Self::Released,
            VolumeProblem::ClassMissing(_) => Self::NoClass,
            VolumeProblem::Removed(_) | VolumeProblem::DriverMissing(_) => Self::NoDriver,
            VolumeProblem::DiskMissing => Self::NoDisk,
            VolumeProblem::Full => Self::Full,
            VolumeProblem::OtherZone(_) => Self::OutOfReach,
            VolumeProblem::HeldBy(node) | VolumeProblem::HeldByUnhealthy(node) => {
                Self::HeldBy(node)
            }
            _ => return None,
        })
    }

    fn concerns_one_pod(&self) -> bool {
        matches!(self, Self::OutOfReach | Self::HeldBy(_))
    }
}

/// The claims that these Pods name. Shorter names come first, so `data-9` is before `data-10`.
pub(crate) fn of_pods(source: &Source<'_>, pods: &[&Arc<Pod>]) -> Vec<Claim> {
    let mut claims: Vec<Claim> = Vec::new();
    for pod in pods.iter().filter(|pod| !pod.is_terminal()) {
        for (index, volume) in pod.spec.volumes.iter().flatten().enumerate() {
            let Some(name) = podlab_model::claim::name_for(pod, volume) else { continue };
            let start = ChainStart::Pod(Arc::clone(pod), index);
            let chain = VolumeChain::new(&start, source.cluster, (source.list)(Kind::Node));

            let known = claims.iter().position(|claim| *claim.id.name == *name);
            let known = known.unwrap_or_else(|| {
                claims.push(Claim::new(source, pod.metadata.namespace(), &name, &chain));
                claims.len() - 1
            });
            claims[known].add_mount(source, pod, &volume.name, chain.problem());
        }
    }
    claims.stable_sort_by_key(|claim| (claim.id.name.len(), claim.id.name.clone()));
    claims
}

/// A claim that no Pod uses.
pub(crate) fn spare(source: &Source<'_>, object: &Arc<PersistentVolumeClaim>) -> Claim {
    let start = ChainStart::Claim(Arc::clone(object));
    let chain = VolumeChain::new(&start, source.cluster, (source.list)(Kind::Node));

    let mut claim = Claim::new(source, object.metadata.namespace(), object.metadata.name(), &chain);
    claim.lanes.extend(chain.link(Stage::Node).and_then(|node| source.seating.lane_of(&node.name)));
    claim.fault = claim.fault_of(source, chain.problem());
    claim
}

impl Claim {
    fn new(source: &Source<'_>, namespace: &str, name: &str, chain: &VolumeChain<'_>) -> Self {
        let id = Id::new(Kind::PersistentVolumeClaim, namespace, name);
        let object = source.cluster.object(&id);
        let object = object.as_ref().and_then(|object| object.get::<PersistentVolumeClaim>());
        let spec = object.and_then(|claim| claim.spec.as_ref());

        let phase = object.map(|claim| claim.status.as_ref().and_then(|it| it.phase.as_deref()));
        let (mark, status) = match phase {
            None => (Mark::Missing, None),
            Some(_) if object.is_some_and(|claim| claim.metadata.is_terminating()) => {
                (Mark::Terminating, Some("Terminating"))
            }
            Some(Some("Bound")) => (Mark::Ready, Some("Bound")),
            Some(Some("Lost")) => (Mark::Broken, Some("Lost")),
            Some(_) => (Mark::Waiting, Some("Pending")),
        };

        let volume = spec.and_then(|spec| spec.volume_name.as_deref());
        let volume = volume.and_then(|name| source.get::<PersistentVolume>("", name));
        let size = spec.and_then(|spec| spec.resources.as_ref()?.requests.as_ref()?.get("storage"));
        let class = spec.and_then(|spec| spec.storage_class_name.clone());
        Self {
            id,
            mark,
            status: status.map(str::to_owned),
            access_modes: spec.and_then(|spec| spec.access_modes.clone()).unwrap_or_default(),
            class: class.filter(|class| !class.is_empty()),
            size: size.map(|size| size.0.clone()),
            volume: volume.and_then(|volume| Volume::of(volume)),
            lanes: Vec::new(),
            folder: volume.and_then(|it| Some(it.spec.as_ref()?.host_path.as_ref()?.path.clone())),
            zone: volume.and_then(|volume| zone_of(volume)),
            fill: chain.usage().and_then(|(used, size)| used.saturating_mul(100).checked_div(size)),
            fault: None,
            mounts: Vec::new(),
        }
    }

    /// A claim that names a free volume only waits for the controller's next round.
    fn fault_of(&self, source: &Source<'_>, problem: Option<VolumeProblem>) -> Option<DiskFault> {
        let fault = DiskFault::of(problem?)?;
        if self.volume.is_none() && matches!(fault, DiskFault::NoClass | DiskFault::NoVolume) {
            return self.fault_among_volumes(source).or(Some(fault));
        }

        let volume =
            self.volume.as_ref().and_then(|it| source.get::<PersistentVolume>("", &it.id.name));
        let Some(volume) =
            volume.filter(|_| matches!(fault, DiskFault::NoVolume | DiskFault::Released))
        else {
            return Some(fault);
        };

        let holder = volume.spec.as_ref()?.claim_ref.as_ref()?;
        let phase = volume.status.as_ref().and_then(|status| status.phase.as_deref());
        Some(match phase {
            Some("Released") => DiskFault::Released,
            Some("Bound") if holder.name.as_deref() != Some(&*self.id.name) => DiskFault::Taken,
            _ => fault,
        })
    }

    /// Volumes that were made by hand need no StorageClass. `None` if none is of its class.
    fn fault_among_volumes(&self, source: &Source<'_>) -> Option<DiskFault> {
        let own = source.all::<PersistentVolume>("").filter(|volume| {
            let class = volume.spec.as_ref().and_then(|spec| spec.storage_class_name.as_ref());
            class.filter(|class| !class.is_empty()) == self.class.as_ref()
        });
        let are_bound = own.filter_map(|volume| Some(Volume::of(volume)?.phase == "Bound"));
        let are_taken = are_bound.reduce(|all, next| all && next)?;
        Some(if are_taken { DiskFault::Taken } else { DiskFault::NoVolume })
    }

    fn add_mount(
        &mut self,
        source: &Source<'_>,
        pod: &Pod,
        volume: &str,
        problem: Option<VolumeProblem>,
    ) {
        let lane = source.seating.lane_of(pod.node_name());
        let attached = match &problem {
            Some(VolumeProblem::HeldBy(node) | VolumeProblem::HeldByUnhealthy(node)) => {
                source.seating.lane_of(node)
            }
            None
            | Some(
                VolumeProblem::Mounting
                | VolumeProblem::Full
                | VolumeProblem::Resizing
                | VolumeProblem::ClaimTerminating,
            ) => lane,
            Some(_) => None,
        };
        self.lanes.extend(attached.filter(|lane| !self.lanes.contains(lane)));

        let fault = self.fault_of(source, problem);
        if let Some(fault) = fault.as_ref().filter(|fault| !fault.concerns_one_pod()) {
            self.fault = Some(fault.clone());
        }

        let mut mounts =
            pod.spec.containers.iter().flat_map(|it| it.volume_mounts.iter().flatten());
        self.mounts.push(Mount {
            pod: Id::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()),
            lane,
            path: mounts.find(|mount| mount.name == volume).map(|mount| mount.mount_path.clone()),
            fault,
        });
    }
}

/// Each CSI driver has a label of its own for the zone.
fn zone_of(volume: &PersistentVolume) -> Option<String> {
    let terms =
        &volume.spec.as_ref()?.node_affinity.as_ref()?.required.as_ref()?.node_selector_terms;
    let mut expressions = terms.iter().flat_map(|term| term.match_expressions.iter().flatten());
    let zones = expressions.find(|it| it.key.ends_with("/zone") && it.operator == "In")?;
    match (terms.len(), zones.values.as_deref()?) {
        (1, [zone]) => Some(zone.clone()),
        _ => None,
    }
}

//! The way from a Pod to its data: Pod, claim, volume, disk and node, and the link at which the Pod
//! waits.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_model::core::{Node, PersistentVolume, PersistentVolumeClaim, Volume};
use podlab_model::csi_migration::ZONE_LABEL;
use podlab_model::{Meta, Object, ObjectKey, Pod, Resource, claim};
use podlab_storage::VolumeSpec;
use podlab_storage::attach_detach::listed_volumes;
use podlab_storage::disks::Disk;

/// A line of the storage view.
#[derive(Clone, Debug)]
pub enum ChainStart {
    /// A Pod and the index of one of its volumes.
    Pod(Arc<Pod>, usize),
    /// A claim that no Pod uses.
    Claim(Arc<PersistentVolumeClaim>),
    /// A volume that no claim is bound to.
    Volume(Arc<PersistentVolume>),
}

/// The links of a chain, from the Pod to the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Pod,
    Claim,
    Volume,
    Disk,
    Node,
}

impl Stage {
    pub const ALL: [Self; 5] = [Self::Pod, Self::Claim, Self::Volume, Self::Disk, Self::Node];
}

/// What the storage view shows for one stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub name: String,
    /// In the words of the API: `Bound`, `1Gi`, `ReadWriteOnce`.
    pub facts: Vec<String>,
    /// `None` for what is no API object, such as a disk.
    pub object: Option<ObjectKey>,
}

/// The objects between one [`ChainStart`] and its data, as far as they exist.
pub struct VolumeChain<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) nodes: &'a [Object],
    /// The Pod, and the entry of its `spec.volumes`.
    pub(crate) user: Option<(&'a Pod, &'a Volume)>,
    /// The claim that the Pod names, which need not exist.
    pub(crate) claim_name: Option<String>,
    pub(crate) claim: Option<Arc<PersistentVolumeClaim>>,
    pub(crate) persistent: Option<Arc<PersistentVolume>>,
    /// What is mounted: the PersistentVolume, or else a source in the Pod itself.
    pub(crate) spec: Option<VolumeSpec>,
}

/// The volumes of Pods, then the unused claims and volumes. It leaves out the token of every Pod,
/// and what the system's Pods take from their nodes.
#[must_use]
pub fn chain_starts(pods: &[Object], claims: &[Object], volumes: &[Object]) -> Vec<ChainStart> {
    let mut starts = Vec::new();
    let mut used = SortedSet::new();
    for pod in pods.iter().filter_map(Pod::of).filter(|pod| !pod.is_terminal()) {
        for (index, volume) in pod.spec.volumes.iter().flatten().enumerate() {
            let claim = claim::name_for(pod, volume);
            let namespace = pod.metadata.namespace();
            let is_routine = namespace.starts_with("kube-")
                || pod.volume_name(&volume.name).starts_with("kube-api-access");
            if claim.is_some() || !is_routine {
                starts.push(ChainStart::Pod(Arc::clone(pod), index));
            }
            used.extend(claim.map(|name| (namespace, name)));
        }
    }

    let unused =
        claims.iter().filter(|claim| !used.contains(&(claim.namespace(), claim.name().to_owned())));
    starts.extend(unused.filter_map(PersistentVolumeClaim::of).cloned().map(ChainStart::Claim));
    let unbound = volumes
        .iter()
        .filter_map(PersistentVolume::of)
        .filter(|volume| phase_of(volume) != Some("Bound"));
    starts.extend(unbound.cloned().map(ChainStart::Volume));
    starts
}

pub(crate) fn phase_of(volume: &PersistentVolume) -> Option<&str> {
    volume.status.as_ref()?.phase.as_deref()
}

pub(crate) fn read<R: Resource>(cluster: &Cluster, namespace: &str, name: &str) -> Option<Arc<R>> {
    cluster.object(&ObjectKey::new(R::KIND, namespace, name))?.get().cloned()
}

impl<'a> VolumeChain<'a> {
    /// `nodes` are all Nodes of the cluster.
    #[must_use]
    pub fn new(start: &'a ChainStart, cluster: &'a Cluster, nodes: &'a [Object]) -> Self {
        let mut chain = Self {
            cluster,
            nodes,
            user: None,
            claim_name: None,
            claim: None,
            persistent: None,
            spec: None,
        };

        match start {
            ChainStart::Pod(pod, index) => {
                let volume = &pod.spec.volumes.as_deref().unwrap_or_default()[*index];
                chain.user = Some((pod, volume));
                chain.spec = VolumeSpec::inline(volume);
                chain.claim_name = claim::name_for(pod, volume);
                chain.claim = chain
                    .claim_name
                    .as_ref()
                    .and_then(|name| read(cluster, pod.metadata.namespace(), name));
            }
            ChainStart::Claim(claim) => chain.claim = Some(Arc::clone(claim)),
            ChainStart::Volume(volume) => chain.persistent = Some(Arc::clone(volume)),
        }

        if let Some(name) =
            chain.claim.as_ref().and_then(|claim| claim.spec.as_ref()?.volume_name.as_ref())
        {
            chain.persistent = read(cluster, "", name);
        }
        chain.spec = chain.persistent.as_deref().map(VolumeSpec::persistent).or(chain.spec);
        chain
    }

    /// `None` if the chain has no such link, or not yet.
    #[must_use]
    pub fn link(&self, stage: Stage) -> Option<Link> {
        match stage {
            Stage::Pod => self.pod_link(),
            // A claim that does not exist is shown by its name alone.
            Stage::Claim => self.claim_link().or_else(|| Some(link(self.claim_name.as_ref()?, []))),
            Stage::Volume => self.persistent_link().or_else(|| self.inline_link()),
            Stage::Disk => self.disk_link(),
            Stage::Node => self.node_link(),
        }
    }

    /// The used and the total bytes of the disk.
    #[must_use]
    pub fn usage(&self) -> Option<(u64, u64)> {
        let disk = self.disk()?;
        Some((disk.contents.size(), disk.capacity?))
    }

    pub(crate) fn disk(&self) -> Option<&'a Disk> {
        self.cluster.disks().disk(&self.spec.as_ref()?.disk()?)
    }

    pub(crate) fn pod_node(&self) -> Option<Arc<Node>> {
        let (pod, _) = self.user?;
        read(self.cluster, "", pod.node_name())
    }

    /// The node to which the disk is attached; that of the Pod if there are several.
    pub(crate) fn holder(&self) -> Option<Arc<Node>> {
        let device = self.spec.as_ref()?.device()?;
        let nodes = self.nodes.iter().filter_map(Node::of).cloned();
        let mut candidates = self.pod_node().into_iter().chain(nodes);
        candidates.find(|node| listed_volumes(node).iter().any(|volume| volume.name == device))
    }

    fn pod_link(&self) -> Option<Link> {
        let (pod, volume) = self.user?;
        let mut mounts = pod
            .spec
            .containers
            .iter()
            .flat_map(|container| container.volume_mounts.iter().flatten());
        let path =
            mounts.find(|mount| mount.name == volume.name).map(|mount| mount.mount_path.as_str());
        let phase = if pod.metadata.is_terminating() { "Terminating" } else { pod.phase() };
        Some(object_link(pod, [Some(phase), path, Some(pod.node_name())]))
    }

    fn claim_link(&self) -> Option<Link> {
        let claim = self.claim.as_deref()?;
        let spec = claim.spec.as_ref()?;
        let phase = claim.status.as_ref().and_then(|status| status.phase.as_deref());
        let size = spec
            .resources
            .as_ref()
            .and_then(|resources| Some(resources.requests.as_ref()?.get("storage")?.0.as_str()));
        let modes = spec.access_modes.as_ref().map(|modes| modes.join(","));
        Some(object_link(
            claim,
            [phase, size, modes.as_deref(), spec.storage_class_name.as_deref()],
        ))
    }

    fn persistent_link(&self) -> Option<Link> {
        let volume = self.persistent.as_deref()?;
        let spec = volume.spec.as_ref()?;
        let size =
            spec.capacity.as_ref().and_then(|capacity| Some(capacity.get("storage")?.0.as_str()));
        Some(object_link(
            volume,
            [phase_of(volume), size, spec.persistent_volume_reclaim_policy.as_deref()],
        ))
    }

    /// A volume without a claim is shown by its type, such as `emptyDir`.
    fn inline_link(&self) -> Option<Link> {
        let (_, volume) = self.user.filter(|_| self.claim_name.is_none())?;
        let fields = serde_json::to_value(volume).ok()?;
        // Besides its name, a volume has one field, which is its type.
        let type_ = fields.as_object()?.keys().find(|field| *field != "name")?;
        Some(link(type_, [Some(volume.name.as_str()), fields[type_]["medium"].as_str()]))
    }

    fn disk_link(&self) -> Option<Link> {
        let Some(volume) = &self.spec else {
            let (_, inline) = self.user?;
            return Some(link(&inline.host_path.as_ref()?.path, []));
        };
        let spec = &volume.spec;
        let id = volume.disk();
        let path = spec
            .host_path
            .as_ref()
            .map(|source| &*source.path)
            .or(spec.local.as_ref().map(|source| &*source.path));
        // The name of the disk if there is one, or else the CSI handle, or else the path on the
        // node.
        let name = id
            .as_ref()
            .map(|id| &*id.name)
            .or(spec.csi.as_ref().map(|csi| &*csi.volume_handle))
            .or(path)?;

        Some(link(
            name,
            [
                self.disk().and_then(|disk| disk.zone.as_deref()),
                spec.csi.as_ref().map(|csi| &*csi.driver),
            ],
        ))
    }

    fn node_link(&self) -> Option<Link> {
        let node = self.holder().or_else(|| self.pod_node())?;
        let state =
            if podlab_storage::attach_detach::is_ready(&node) { "Ready" } else { "NotReady" };
        Some(object_link(&*node, [node.metadata.label(ZONE_LABEL), Some(state)]))
    }
}

fn link<const N: usize>(name: &str, facts: [Option<&str>; N]) -> Link {
    let facts =
        facts.into_iter().flatten().filter(|fact| !fact.is_empty()).map(str::to_owned).collect();
    Link { name: name.to_owned(), facts, object: None }
}

fn object_link<R: Resource, const N: usize>(object: &R, facts: [Option<&str>; N]) -> Link {
    let metadata = object.meta();
    Link {
        object: Some(ObjectKey::new(R::KIND, metadata.namespace(), metadata.name())),
        ..link(metadata.name(), facts)
    }
}

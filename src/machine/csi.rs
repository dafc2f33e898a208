//! The volume plugin interface: traits that keep the kubelet and the volume plugins independent of
//! each other.
//!
//! Corresponds to `pkg/volume/plugins.go` and the CSI node service.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::core::{Node, PersistentVolumeClaim, Volume};
use podlab_model::storage::CSINodeDriver;
use podlab_model::{Kind, Object, Pod};

use super::cri::{ContainerId, MountSource, VolumeHandle};
use super::runtime::Machine;

/// The result of looking up an API object.
#[derive(Clone, Debug)]
pub enum Lookup {
    /// The read is in flight; the caller is retried when it completes.
    Unknown,
    Missing,
    Found(Object),
}

/// Where volume plugins find the objects that a volume names.
pub trait VolumeObjects {
    fn lookup(&mut self, kind: Kind, namespace: &str, name: &str) -> Lookup;
}

/// A volume that a Pod needs on a node.
pub struct VolumeRequest<'a> {
    pub now: SimTime,
    pub pod: &'a Pod,
    /// The volume, as the Pod's spec names it.
    pub volume: &'a Volume,
    /// The Node as last seen; `None` before it was registered.
    pub node: Option<&'a Node>,
}

/// A volume that containers can mount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MountedVolume {
    pub source: MountSource,
    pub read_only: bool,
    /// Whether the files are updated when their source objects change.
    pub is_live: bool,
    /// For attached volumes: the name under which the node reports the disk as in use.
    pub device: Option<Arc<str>>,
    pub cleanup: VolumeCleanup,
}

/// What to do with a volume once its Pod is gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeCleanup {
    Nothing,
    /// Delete it with the Pod.
    Pod(VolumeHandle),
    /// A cluster disk, and the Pod volume that uses it: write its contents back to the cluster's
    /// storage.
    Disk(VolumeHandle, Arc<str>),
}

/// Why a volume is not mounted yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeError {
    /// An object is being read, or the disk is being attached: nothing is wrong yet.
    Wait,
    /// The volume's spec cannot be resolved: `error processing PVC default/data: PVC is not bound`.
    Process(String),
    /// An operation failed: `MountVolume.SetUp`, `MountVolume.MountDevice`…, the name of what
    /// failed, and the error.
    Operation(&'static str, String, String),
    /// podlab does not model this type of volume.
    NotModelled(String),
}

/// The volume plugins of all nodes, with the disks of the cluster behind them.
pub trait VolumePlugins {
    fn set_up(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Result<MountedVolume, VolumeError>;

    /// podlab's own advice on a volume that cannot be mounted in this cluster, to follow the
    /// volume's name in a sentence.
    fn advice(
        &self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
    ) -> Option<String>;

    /// Grows the file system of a mounted volume if its claim waits for that. Returns the claim
    /// with the status to write.
    fn expand(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Option<PersistentVolumeClaim>;

    /// What a container reports about its node in `zone`, if it is a running CSI node plugin.
    fn node_plugin(
        &self,
        container: ContainerId,
        zone: Option<&str>,
        machine: &Machine,
    ) -> Option<CSINodeDriver>;

    /// Brings the files of a live volume up to date.
    fn refresh(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    );

    /// Makes a copy of one file or folder of a live volume: a container that mounts it by `subPath`
    /// does not see changes. Returns whether there is such a file.
    fn snapshot_sub_path(
        &mut self,
        mounted: &MountedVolume,
        path: &str,
        copy: &VolumeHandle,
        machine: &mut Machine,
    ) -> bool;

    /// Unmounts a volume once its Pod is gone.
    fn tear_down(&mut self, mounted: &MountedVolume, machine: &mut Machine);

    /// Flushes the machine's writes to cluster disks, and fetches other machines' writes to shared
    /// disks.
    fn sync_disks(&mut self, machine: &mut Machine);
}

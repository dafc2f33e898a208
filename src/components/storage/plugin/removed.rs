//! Volume types that the API still accepts but no kubelet mounts, and what replaces each.
//!
//! Source of the versions: `pkg/api/pod/warnings.go`.

use podlab_machine::VolumeError;
use podlab_model::core::{PersistentVolumeSpec, Volume};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RemovedType {
    /// Its field in a volume.
    pub name: &'static str,
    /// The first version in which it does not work.
    pub since: &'static str,
    pub successor: Successor,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Successor {
    CsiDriver(&'static str),
    InitContainer,
    /// The product has no maintained driver.
    OtherStorage,
}

/// Pod volumes and PersistentVolumes have the same fields, of different types.
macro_rules! removed_type {
    ($source:expr) => {
        [
            ($source.rbd.is_some(), "rbd", "v1.31", Successor::CsiDriver("rbd.csi.ceph.com")),
            (
                $source.cephfs.is_some(),
                "cephfs",
                "v1.31",
                Successor::CsiDriver("cephfs.csi.ceph.com"),
            ),
            ($source.glusterfs.is_some(), "glusterfs", "v1.26", Successor::OtherStorage),
            ($source.flocker.is_some(), "flocker", "v1.25", Successor::OtherStorage),
            (
                $source.quobyte.is_some(),
                "quobyte",
                "v1.25",
                Successor::CsiDriver("csi.quobyte.com"),
            ),
            ($source.storageos.is_some(), "storageos", "v1.25", Successor::OtherStorage),
            (
                $source.scale_io.is_some(),
                "scaleIO",
                "v1.22",
                Successor::CsiDriver("csi-vxflexos.dellemc.com"),
            ),
            (
                $source.photon_persistent_disk.is_some(),
                "photonPersistentDisk",
                "v1.16",
                Successor::OtherStorage,
            ),
        ]
        .into_iter()
        .find_map(|(is_set, name, since, successor)| {
            is_set.then_some(RemovedType { name, since, successor })
        })
    };
}

impl RemovedType {
    const GIT_REPO: Self =
        Self { name: "gitRepo", since: "v1.33", successor: Successor::InitContainer };

    #[must_use]
    pub fn of_inline(volume: &Volume) -> Option<Self> {
        if volume.git_repo.is_some() { Some(Self::GIT_REPO) } else { removed_type!(volume) }
    }

    #[must_use]
    pub fn of_persistent(spec: &PersistentVolumeSpec) -> Option<Self> {
        removed_type!(spec)
    }

    pub(crate) fn error(self, volume: &str) -> VolumeError {
        if self == Self::GIT_REPO {
            let text = "git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`";
            return VolumeError::Operation("MountVolume.SetUp", volume.to_owned(), text.to_owned());
        }
        VolumeError::Process(format!(
            "failed to get Plugin from volumeSpec for volume \"{volume}\" err=no volume plugin matched"
        ))
    }

    pub(crate) fn advice(self) -> String {
        let successor = match self.successor {
            Successor::CsiDriver(name) => format!("its successor is the CSI driver {name}"),
            Successor::InitContainer => {
                "clone the repository into an emptyDir with an init container".to_owned()
            }
            Successor::OtherStorage => "use nfs, or a claim of a CSI driver".to_owned(),
        };
        format!("is of type {}, which stopped working in {}; {successor}", self.name, self.since)
    }
}

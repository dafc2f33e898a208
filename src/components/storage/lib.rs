//! Storage: provisioning, attaching, mounting, expanding and snapshotting volumes.
//!
//! Inputs: the kubelet's volume requests (to [`VolumeBackend`], through
//! [`VolumePlugins`](podlab_machine::VolumePlugins)), and watches (by each [`ControllerProcess`]
//! and by the attach/detach controller in kube-controller-manager). Outputs: mounts,
//! `PersistentVolume`s, `VolumeAttachment`s, snapshots, `node.status.volumesAttached`, events.
//!
//! **Invariants.** Data on the [`Disks`] outlives containers, Pods and nodes. A disk with a
//! single-node access mode is attached to at most one node at a time, and a node's writes no longer
//! reach a CSI disk that was detached from it.
//!
//! **Not modelled.** Block volumes, fibre channel, I/O errors, slow or failing file servers.
//!
//! Reading order: [`disks`], [`disk_spec`], [`volume_spec`], [`backend`], [`plugin`],
//! [`attach_detach`], [`driver`], [`process`], `sidecar`, `snapshot`.

pub mod attach_detach;
pub mod backend;
pub mod disk_spec;
pub mod disks;
pub mod driver;
mod local_path;
pub mod plugin;
pub mod process;
mod requests;
mod sidecar;
mod snapshot;
pub mod volume_spec;
mod with_accounts;

pub use backend::VolumeBackend;
pub use disk_spec::DiskSpec;
pub use disks::Disks;
pub use driver::Driver;
pub use process::ControllerProcess;
pub use volume_spec::VolumeSpec;
pub use with_accounts::WithAccounts;

pub use local_path::PROVISIONER as LOCAL_PATH_PROVISIONER;

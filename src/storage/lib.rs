//! Storage: provisioning, attaching and mounting volumes.
//!
//! Inputs: the kubelet's volume requests (to [`VolumeBackend`], through [`VolumePlugins`](podlab_machine::VolumePlugins)), and
//! watches of claims and Pods (by [`Provisioner`] and by the attach/detach controller in kube-controller-manager). Outputs:
//! mounts, `PersistentVolume`s, `node.status.volumesAttached`, events.
//!
//! **Invariants.** Data on the [`Disks`] outlives containers, Pods and nodes. A disk with a single-node access mode is attached
//! to at most one node at a time.
//!
//! **Not modelled.** Block volumes, snapshots, growth of a mounted file system, iSCSI and fibre channel, slow or failing file servers.
//!
//! Reading order: [`disks`], [`backend`], [`plugin`], [`driver`], [`provisioner`], [`provisioning`], [`attach_detach`].

pub mod attach_detach;
pub mod backend;
pub mod disks;
pub mod driver;
pub mod plugin;
pub mod provisioner;
pub mod provisioning;
mod resizing;

pub use backend::VolumeBackend;
pub use disks::Disks;
pub use provisioner::Provisioner;

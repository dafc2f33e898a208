//! A simulated Linux host for the kubelet: processes, signals, files, images, memory and the
//! container runtime.
//!
//! Inputs are runtime calls ([`cri`]), each with a time and a cause, and the passing of time
//! ([`Machine::advance`]). Outputs are [`MachineEvent`]s. The machine knows no program: what a
//! container runs is a [`guest`], found in the registry that comes with the [`image`] catalogue.
//! Models Linux with cgroup v2 and containerd 2.x
//! (<https://kubernetes.io/docs/concepts/containers/cri/>).
//!
//! **Invariants.** A machine is a value: a clone is a checkpoint, and nothing in it is a thread or
//! a clock. It knows nothing of Pods beyond what a CRI runtime is told. An idle machine has nothing
//! on its agenda. What is shared by all machines (catalogue, image layers) is behind `Arc`; file
//! trees are copied on write.
//!
//! **Not modelled.** Instruction-level CPU, ptrace, SELinux, user namespaces, paging. An unknown
//! command fails as in a shell (`not found`, 127) and emits a
//! [`MachineEventKind::NotModelled`].
//!
//! Reading order: [`cri`], [`csi`], [`signal`], [`image`], [`fs`], [`security`], [`kernel`],
//! [`guest`], [`runtime`]. For the guests there are also parsers of getopt's [`options`] and of
//! long [`flags`], and [`http`] as text.

pub mod cri;
pub mod csi;
pub mod data;
pub mod flags;
pub mod fs;
#[cfg(fuzzing)]
pub mod fuzzing;
pub mod guest;
pub mod http;
pub mod image;
pub mod kernel;
mod lazy;
pub mod options;
pub mod runtime;
pub mod security;
pub mod signal;

pub use cri::*;
pub use csi::{
    Lookup, MountedVolume, VolumeCleanup, VolumeError, VolumeObjects, VolumePlugins, VolumeRequest,
};
pub use image::Catalogue;
pub use runtime::Machine;
pub use runtime::ledger::Ledger;
pub use runtime::terminated::TerminationRecord;
pub use signal::Signal;

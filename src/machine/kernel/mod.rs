//! The simulated kernel: processes, signals, file descriptors, pipes and sockets.
//!
//! A [`Kernel`] is borrowed for one sandbox and one instant; persistent state is in [`Sandbox`] and
//! [`Shared`]. Processes run until all are blocked. Spurious wake-ups are harmless, so the kernel
//! wakes a process whenever in doubt.

pub mod bandwidth;
mod body;
pub mod cgroup;
pub mod channel;
pub mod children;
pub mod container;
pub mod cpu;
pub mod descriptor;
pub mod environment;
pub mod exec;
pub mod exit;
pub mod file_locks;
pub mod host_network;
pub mod host_system;
pub mod job_control;
pub(crate) mod limits;
pub mod line_editor;
mod log;
pub mod mount_table;
mod period_timer;
mod permission;
mod pipe;
pub mod process;
pub(crate) mod procfs;
pub mod run;
pub mod sandbox;
pub mod settings;
pub mod shared;
pub(crate) mod shares;
pub mod signals;
pub mod sockets;
pub mod spawn;
pub mod terminal;

pub use container::Container;
pub use process::{Body, HostPid, Process};
pub use sandbox::Sandbox;
pub use shared::{Shared, Timer};

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use crate::cri::{ContainerId, MachineEvent, MachineEventKind};
use crate::fs::View;

/// The initial umask of container processes.
pub(crate) const UMASK: u16 = 0o022;

/// One sandbox at one instant, with what it shares with the rest of the machine.
#[derive(Debug)]
pub struct Kernel<'m> {
    pub now: SimTime,
    pub sandbox: &'m mut Sandbox,
    /// The rest of the machine.
    pub shared: &'m mut Shared,
    /// The `chroot` directory of the running process; empty if none.
    pub root: Arc<str>,
}

impl Kernel<'_> {
    pub fn emit(&mut self, cause: CauseId, what: MachineEventKind) {
        self.shared.events.push(MachineEvent { at: self.now, cause, what });
    }

    /// The container that a process runs in; `None` for the pause process.
    #[must_use]
    pub fn container_of(&self, host: HostPid) -> Option<&Container> {
        self.sandbox.containers.get(&self.sandbox.processes.get(&host)?.container?)
    }

    /// The cause of the last event that affected a process, which is that of what it does next.
    #[must_use]
    pub fn cause_of(&self, host: HostPid) -> CauseId {
        self.sandbox.processes.get(&host).map_or(CauseId::NONE, |process| process.cause)
    }

    pub(crate) fn cwd_of(&self, host: HostPid) -> Arc<str> {
        let process = self.sandbox.processes.get(&host);
        process.map_or_else(|| "/".into(), |process| Arc::clone(&process.cwd))
    }

    /// The files that a container sees, as `user`.
    pub fn view(&mut self, container: ContainerId, user: u32) -> Option<View<'_>> {
        self.sandbox.fill_pod_files();
        let container = self.sandbox.containers.get_mut(&container)?;
        container.confinement.is_out_of_room = self.shared.restrictions.are_files_full;
        let group = container.group();

        Some(View {
            root: &mut container.root,
            base: Arc::clone(&self.root),
            layer_bytes: &mut container.layer_bytes,
            tmpfs_bytes: &mut container.tmpfs_bytes,
            generated: None,
            mounts: &container.config.mounts,
            read_only_root: container.config.read_only_root,
            image_volumes: &container.image.spec.volumes,
            pod_files: self.sandbox.pod_files.as_mut()?,
            volumes: &mut self.shared.volumes,
            host: &mut self.shared.host,
            disk: &mut self.shared.disk,
            user,
            group,
            groups: &container.config.groups,
            confinement: &container.confinement,
            umask: UMASK,
            now: self.now,
        })
    }
}

//! The state of a container: its files, main process, log and signal records.

use std::sync::Arc;

use super::bandwidth::Bandwidth;
use super::environment::Variables;
use super::exec::StdinSink;
pub use super::log::Log;
use super::process::HostPid;
use crate::cri::{
    ContainerConfig, ContainerId, ContainerState, ContainerStatus, Exit, ProcessExit, SandboxId,
    SignalRecord,
};
use crate::fs::{Directory, Disk};
use crate::image::Image;
use crate::security::Confinement;
use crate::signal::Signal;
use podlab_engine::{CauseId, SimTime};

/// For each container. The oldest signals are forgotten, and later exits are not recorded.
const SIGNAL_RECORDS_MAX: usize = 64;

/// The variables of a process, which its children share until they call `execve`.
pub type Environment = Arc<Variables>;

#[derive(Clone, Debug)]
pub struct Container {
    pub id: ContainerId,
    pub sandbox: SandboxId,
    pub config: Arc<ContainerConfig>,
    pub image: Arc<Image>,
    /// What runs in place of its command.
    pub(crate) behaviour: Option<Arc<crate::image::Behaviour>>,
    pub(crate) stand_ins: crate::runtime::stand_in::StandIns,
    pub(crate) bandwidth: Bandwidth,
    pub confinement: Confinement,
    /// What it runs: entrypoint and arguments put together.
    pub argv: Arc<[String]>,
    /// Variables of the first process.
    pub env: Environment,
    /// Its own files over those of the image.
    pub root: Directory,
    /// Size of the writable layer.
    pub layer_bytes: u64,
    pub state: ContainerState,
    pub created_at: SimTime,
    pub started_at: Option<SimTime>,
    /// Its first process.
    pub init: Option<HostPid>,
    /// Set with `stdin: true` or `tty: true`.
    pub stdin_sink: Option<StdinSink>,
    pub exit: Option<Exit>,
    pub log: Log,
    pub signal_records: Vec<SignalRecord>,
    /// Recorded from the first signal on.
    pub process_exits: Vec<ProcessExit>,
    /// Memory in use, in bytes.
    pub memory: u64,
    /// What it has written to file systems in memory, which counts towards its limit.
    pub tmpfs_bytes: u64,
    /// CPU time used by processes that have exited.
    pub exited_cpu_micros: u64,
}

impl Container {
    /// Inodes used beyond those of the image.
    #[must_use]
    pub(crate) fn inodes(&self) -> u64 {
        if self.root.is_same_as(&self.image.root) {
            return 0;
        }
        self.root.inode_count().saturating_sub(self.image.root.inode_count())
    }

    /// Gives back the bytes and inodes of its writable layer and its log.
    pub(crate) fn free_disk(&self, disk: &mut Disk) {
        disk.used = disk.used.saturating_sub(self.layer_bytes + self.log.bytes);
        disk.inodes_used = disk.inodes_used.saturating_sub(self.inodes());
    }

    #[must_use]
    pub fn status(&self) -> ContainerStatus {
        ContainerStatus {
            id: self.id,
            sandbox: self.sandbox,
            name: Arc::clone(&self.config.name),
            attempt: self.config.attempt,
            image: Arc::clone(&self.config.image),
            image_id: Arc::clone(&self.image.info.id),
            image_digest: Arc::clone(&self.image.info.digest),
            stop_signal: self.stop_signal(),
            state: self.state,
            created_at: self.created_at,
            started_at: self.started_at,
            exit: self.exit.clone(),
        }
    }

    #[must_use]
    pub fn is_over_memory_limit(&self) -> bool {
        self.config.memory_limit.is_some_and(|limit| self.memory + self.tmpfs_bytes > limit)
    }

    /// `STOPSIGNAL`.
    #[must_use]
    pub fn stop_signal(&self) -> Signal {
        self.image.info.stop_signal
    }

    /// The initial UID of its processes.
    #[must_use]
    pub fn user(&self) -> u32 {
        self.config.user.unwrap_or(self.image.user)
    }

    /// The GID of its processes: the configured one, else 0 if only a UID is configured, else that
    /// of the image's user.
    #[must_use]
    pub fn group(&self) -> u32 {
        self.config.group.unwrap_or(if self.config.user.is_some() { 0 } else { self.image.group })
    }

    pub(crate) fn record_signal(&mut self, record: SignalRecord) {
        if self.signal_records.len() == SIGNAL_RECORDS_MAX {
            self.signal_records.remove(0);
        }
        self.signal_records.push(record);
    }

    /// Does nothing before the first signal: earlier exits are routine.
    pub(crate) fn record_process_exit(&mut self, end: impl FnOnce() -> ProcessExit) {
        if !self.signal_records.is_empty() && self.process_exits.len() < SIGNAL_RECORDS_MAX {
            self.process_exits.push(end());
        }
    }

    pub(crate) fn mark_exited(&mut self, exit: Exit) {
        self.state = ContainerState::Exited;
        self.exit = Some(exit);
        self.init = None;
    }

    #[must_use]
    pub fn exit_cause(&self) -> CauseId {
        self.exit.as_ref().map_or(CauseId::NONE, |exit| exit.cause)
    }
}

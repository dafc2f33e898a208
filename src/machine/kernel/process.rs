//! The process table entry: ids, descriptors, signal dispositions and the code being run.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime, VecMap};

use super::container::Environment;
use super::cpu::CpuAccount;
use super::descriptor::{OpenId, PipeId};
use crate::cri::{ContainerId, ExecId, OutgoingId, SignalSender};
use crate::signal::Signal;

pub use super::body::Body;

/// A process number in the machine's own namespace; unique on the machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HostPid(pub u32);

/// A PID namespace: that of a container, or one for the whole Pod (`shareProcessNamespace`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PidNamespace {
    /// Shared by the Pod; the pause process is PID 1.
    Pod,
    /// The container's own.
    Container(ContainerId),
}

/// A set of signals, one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SignalSet(u32);

impl SignalSet {
    #[must_use]
    pub fn contains(self, signal: Signal) -> bool {
        self.0 & (1 << signal.number()) != 0
    }

    #[must_use]
    pub fn with(self, signal: Signal) -> Self {
        Self(self.0 | (1 << signal.number()))
    }

    #[must_use]
    pub fn without(self, signal: Signal) -> Self {
        Self(self.0 & !(1 << signal.number()))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitStatus {
    Code(i32),
    Signal(Signal),
    OomKilled,
}

impl ExitStatus {
    /// 0..=255; 128+n for a signal.
    #[must_use]
    pub fn code(self) -> i32 {
        match self {
            Self::Code(code) => code & 0xff,
            Self::Signal(signal) => signal.exit_code(),
            Self::OomKilled => Signal::Kill.exit_code(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    /// Running or blocked.
    Alive,
    /// Stopped by `SIGSTOP`.
    Stopped,
    /// Exited but not yet reaped.
    Zombie(ExitStatus),
}

/// Why a process is blocked. Only a hint for waking it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// Nothing in particular: time, or a signal.
    Time,
    /// A pipe to change.
    Pipe(PipeId),
    /// A child to end.
    Child,
    /// The response to an outbound request.
    Response(OutgoingId),
}

#[derive(Clone, Debug)]
pub struct Process {
    /// PID in the host's namespace.
    pub host: HostPid,
    /// PID in its own namespace.
    pub pid: u32,
    /// Its parent; `None` when that is outside the namespace.
    pub parent: Option<HostPid>,
    /// The process group's leader.
    pub group: HostPid,
    pub namespace: PidNamespace,
    /// Its container; `None` for the pause process.
    pub container: Option<ContainerId>,
    /// The exec that it is the first process of.
    pub exec: Option<ExecId>,
    pub argv: Arc<[String]>,
    /// The environment at start.
    pub env: Environment,
    pub cwd: Arc<str>,
    /// The `chroot` directory; empty if none.
    pub root: Arc<str>,
    pub user: u32,
    pub umask: u16,
    pub descriptors: VecMap<i32, OpenId>,
    /// Signals it asked to ignore; children inherit this.
    pub ignored: SignalSet,
    pub state: ProcessState,
    pub waiting: WaitReason,
    pub body: Body,
    pub started_at: SimTime,
    /// The cause of the last event that affected it.
    pub cause: CauseId,
    /// Incremented for each timer, so that stale timers are ignored.
    pub timer_generation: u32,
    /// Memory charged to it, in bytes.
    pub memory: u64,
    pub cpu: CpuAccount,
    /// Signals that it sent itself while it ran.
    pub self_signals: Vec<(Signal, SignalSender, CauseId)>,
}

impl Process {
    /// The name of its program. A process that sets its title, as `nginx: worker process`, keeps
    /// its name.
    #[must_use]
    pub fn name(&self) -> &str {
        self.argv.first().map_or("", |name| crate::fs::path::base_name(name).trim_end_matches(':'))
    }

    /// Its command line as `ps` shows it.
    #[must_use]
    pub fn command(&self) -> Arc<str> {
        self.argv.join(" ").into()
    }

    /// CPU time demanded since it started, in microseconds.
    #[must_use]
    pub fn cpu_spent(&self, now: SimTime, hostname: &Arc<str>) -> u64 {
        let described =
            self.body.service().map_or(0, |service| service.cpu_spent(now, self, hostname));
        self.cpu.spent(now) + described
    }

    /// Current CPU usage in millicores.
    #[must_use]
    pub fn cpu_milli(&self, hostname: &Arc<str>) -> u64 {
        match self.body.service() {
            Some(service) => service.cpu_milli(self, hostname),
            // A busy loop uses a whole core; a blocked process next to nothing.
            None if self.body.is_command() && self.cpu.is_busy() => 1_000,
            None => 0,
        }
    }

    #[must_use]
    pub fn is_alive(&self) -> bool {
        !matches!(self.state, ProcessState::Zombie(_))
    }
}

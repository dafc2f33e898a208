//! Names and types of earlier releases, which podlab itself no longer uses.
#![expect(deprecated, reason = "old items refer to each other")]

pub(crate) mod flags;
pub mod host;
pub mod kubeadm;

use podlab_engine::SimTime;

use crate::cri::{ContainerId, MachineConfig, MachineEventKind, SandboxId};
use crate::fs::File;
use crate::guest::{self, Guest};
use crate::image::executable::Flavour;
use crate::image::spec::DataServerKind;
use crate::kernel::Shared;
use crate::kernel::process::{Body, ExitStatus, WaitReason};
use crate::{Catalogue, Machine};

#[deprecated(note = "renamed to `MachineEventKind`")]
pub type Happening = MachineEventKind;

#[deprecated(note = "renamed to `image::spec::DataServerKind`")]
pub type Kept = DataServerKind;

/// The result of stepping a process, before [`guest::Step`] told `Again` from `Exec`.
#[deprecated(note = "use `guest::Step`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Blocked, with an optional deadline.
    Wait(WaitReason, Option<SimTime>),
    Exit(ExitStatus),
    /// It must be stepped again.
    Exec,
}

impl From<guest::Step> for Step {
    fn from(step: guest::Step) -> Self {
        match step {
            guest::Step::Wait(reason, deadline) => Self::Wait(reason, deadline),
            guest::Step::Exit(status) => Self::Exit(status),
            guest::Step::Again | guest::Step::Exec => Self::Exec,
        }
    }
}

/// The former variants, as far as they were constructors. A pattern would have to name the guest.
#[expect(non_snake_case, reason = "they stand in for variants")]
impl Body {
    #[deprecated(note = "use `Body::new`")]
    pub fn Program(program: Box<impl Guest>) -> Self {
        Self::Guest(program)
    }

    #[deprecated(note = "use `Body::new`")]
    pub fn Shell(shell: Box<impl Guest>) -> Self {
        Self::Guest(shell)
    }

    #[deprecated(note = "use `Body::new`")]
    pub fn Tool(tool: Box<impl Guest>) -> Self {
        Self::Guest(tool)
    }
}

const COMMON_TOOLS: &str = "[ awk base64 basename cat chmod chown chroot cmp comm cp cut date dd \
    df diff dirname du echo egrep env expr fallocate false fgrep find fold \
    grep head hostname id ln ls md5sum mkdir mktemp mount mv nl nohup \
    nproc od paste printenv printf pwd readlink realpath rev rm rmdir sed \
    seq sha1sum sha256sum sha512sum sleep sort split stat sync tac tail \
    tar tee test timeout touch tr true truncate uname uniq unshare wc \
    which whoami xargs yes";
const BUSYBOX_TOOLS: &str = "free hexdump ifconfig ip kill killall nc netstat nslookup pgrep pidof \
    ping pkill ps sysctl top wget";
const GNU_TOOLS: &str = "getent join";

impl Flavour {
    /// The tools that an image of this family had in the first release.
    #[deprecated(note = "use `Registry::tools_of`")]
    pub fn tools(self) -> impl Iterator<Item = &'static str> {
        let extra = match self {
            Self::Busybox => BUSYBOX_TOOLS,
            Self::Gnu => GNU_TOOLS,
        };
        COMMON_TOOLS.split(' ').chain(extra.split(' '))
    }
}

impl File {
    #[deprecated(note = "renamed to `new`")]
    pub fn of(bytes: impl Into<Vec<u8>>, mode: u16) -> Self {
        Self::new(bytes, mode)
    }
}

impl Shared {
    /// `first_id` separates this machine's ids from those of other machines.
    #[deprecated(note = "use `Machine::with_main_process`, which lends a whole kernel")]
    #[must_use]
    pub fn new(config: &MachineConfig, first_id: u64) -> Self {
        Self::boot(config, first_id, &Catalogue::default())
    }
}

/// Lets [`Machine::monitor`] return a type that the kernel cannot name. The crate of Prometheus has
/// the only implementation, from which callers infer `M`.
pub trait MonitorAccess<M> {
    fn get(&self, id: ContainerId) -> Option<&M>;

    fn change<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut M) -> R,
    ) -> Option<R>;
}

impl Machine {
    /// The state of a Prometheus container.
    #[deprecated(note = "use `get::<Program>` on the body of `Machine::main_process`")]
    #[must_use]
    pub fn monitor<M>(&self, id: ContainerId) -> Option<&M>
    where
        Self: MonitorAccess<M>,
    {
        MonitorAccess::get(self, id)
    }

    /// Mutable access to that state, which is created at the first call.
    #[deprecated(note = "use `Machine::with_main_process`")]
    pub fn with_monitor<M, R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut M) -> R,
    ) -> Option<R>
    where
        Self: MonitorAccess<M>,
    {
        self.change(now, id, act)
    }

    #[deprecated(note = "renamed to `listening_ports`")]
    pub fn listening(&self, sandbox: SandboxId) -> Vec<u16> {
        self.listening_ports(sandbox)
    }
}

//! The states of a lane, and what can be wrong in each.

use podlab_engine::SimDuration;

use super::Name;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// It does not exist yet, or no longer.
    Absent,
    /// A request that times out was sent long before it is lost, so a client may have been served
    /// for `lead` when this span begins.
    Served {
        lead: SimDuration,
    },
    Losing {
        how: Loss,
        is_total: bool,
    },
    /// How long a client's answers take: usually, or when they have become slow.
    Latency {
        millis: u64,
        is_slow: bool,
    },
    /// kube-proxy falls back on the Pods that are `leaving` while none is ready. `is_misrouted` says
    /// that *why* finds fault with the Service although it has endpoints, and `is_silent` that none
    /// of them accepts connections on a port that used to answer.
    Endpoints {
        ready: u32,
        leaving: u32,
        is_misrouted: bool,
        is_silent: bool,
    },
    Replicas(Replicas),
    FailedJob,
    Pod(PodState),
    Claim {
        phase: Name,
        is_full: bool,
    },
    /// The resource of which the least is left.
    Quota {
        resource: Name,
        used: Name,
        hard: Name,
        is_full: bool,
    },
    Machine(Machine),
    Leader(Option<Name>),
    Api {
        is_writable: bool,
        is_readable: bool,
    },
}

/// How requests fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    Refused,
    Reset,
    Timeout,
    NoName,
    ErrorPage,
    Untrusted,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Replicas {
    pub wanted: u32,
    /// A Pod on a node that is off or cut off is ready in the API for a while, but does not count.
    pub ready: u32,
    /// Those that are being deleted, and are still ready.
    pub leaving: u32,
    /// How often the Pod template has been set since a rollout last finished.
    pub open_rollouts: u32,
    /// Whether it was created during the recording, and has had no ready Pod yet.
    pub is_new: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodState {
    pub phase: Phase,
    /// As `kubectl get pods` shows it.
    pub status: Name,
    /// What the API says, even of a Pod without power.
    pub is_ready: bool,
    pub is_deleted: bool,
    pub is_cut_off: bool,
    pub restarts: i32,
    pub node: Option<Name>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Starting,
    Unschedulable,
    Ready,
    /// It cannot start, has crashed, or is no longer ready.
    Failing,
    Leaving,
    /// Its node has no power.
    Off,
    Succeeded,
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Machine {
    Ready,
    Cordoned,
    Pressure(&'static str),
    NotReady,
    NoKubelet,
    CutOff,
    Off,
}

/// One way in which a lane is not as it should be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ailment {
    Losing,
    Slow,
    Unreachable,
    NoReadyPod,
    FewReplicas,
    RollingOut,
    /// A Pod that cannot run, a Job that has failed, or a claim that is lost or being deleted.
    Stuck,
    /// Every Pod has this for a while.
    Starting,
    Full,
    MachineOut,
    NoLeader,
    ReadOnly,
}

impl Ailment {
    /// Causes stand before their effects.
    pub const ALL: [Self; 12] = [
        Self::ReadOnly,
        Self::NoLeader,
        Self::FewReplicas,
        Self::RollingOut,
        Self::Stuck,
        Self::Unreachable,
        Self::Full,
        Self::Losing,
        Self::Slow,
        Self::NoReadyPod,
        Self::MachineOut,
        Self::Starting,
    ];

    /// An application can recover without a machine, and a workload may be meant to have no Pod.
    /// It is the workload that misses a Pod which is starting.
    pub(crate) fn delays_recovery(self) -> bool {
        !matches!(self, Self::MachineOut | Self::NoReadyPod | Self::Starting)
    }
}

impl State {
    /// How badly it has this ailment; 0 if not at all.
    #[must_use]
    pub(crate) fn degree_of(&self, ailment: Ailment) -> u32 {
        match (ailment, self) {
            (Ailment::Losing, Self::Losing { is_total, .. }) => 1 + u32::from(*is_total),
            (Ailment::Unreachable, Self::Endpoints { ready, leaving, is_misrouted, is_silent }) => {
                (ready + leaving == 0 || *is_misrouted || *is_silent).into()
            }
            (Ailment::NoReadyPod, Self::Replicas(it)) => (it.ready == 0 && !it.is_new).into(),
            (Ailment::FewReplicas, Self::Replicas(it)) => it.wanted.saturating_sub(it.ready),
            (Ailment::RollingOut, Self::Replicas(it)) => it.open_rollouts,
            (Ailment::Stuck, Self::Pod(pod)) => {
                matches!(pod.phase, Phase::Unschedulable | Phase::Failing).into()
            }
            (Ailment::Stuck, Self::Claim { phase, .. }) => {
                matches!(&**phase, "Terminating" | "Lost").into()
            }
            (Ailment::Starting, Self::Pod(pod)) => (pod.phase == Phase::Starting).into(),
            (Ailment::MachineOut, Self::Machine(machine)) => {
                (!matches!(machine, Machine::Ready | Machine::Cordoned)).into()
            }
            (Ailment::Stuck, Self::FailedJob)
            | (Ailment::Slow, Self::Latency { is_slow: true, .. })
            | (Ailment::Full, Self::Claim { is_full: true, .. })
            | (Ailment::NoLeader, Self::Leader(None))
            | (Ailment::ReadOnly, Self::Api { is_writable: false, .. }) => 1,
            _ => 0,
        }
    }

    #[must_use]
    pub fn has(&self, ailment: Ailment) -> bool {
        self.degree_of(ailment) > 0
    }

    #[must_use]
    pub fn is_unwell(&self) -> bool {
        Ailment::ALL
            .into_iter()
            .any(|it| (it.delays_recovery() || it == Ailment::MachineOut) && self.has(it))
    }

    #[must_use]
    pub fn pod(&self) -> Option<&PodState> {
        let Self::Pod(pod) = self else { return None };
        Some(pod)
    }

    #[must_use]
    pub fn replicas(&self) -> Option<Replicas> {
        let Self::Replicas(replicas) = self else { return None };
        Some(*replicas)
    }
}

impl Loss {
    /// Texts choose by it, and JSON has it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Refused => "refused",
            Self::Reset => "reset",
            Self::Timeout => "timeout",
            Self::NoName => "name",
            Self::ErrorPage => "error",
            Self::Untrusted => "untrusted",
        }
    }
}

impl Machine {
    /// Texts choose by it, and JSON has it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Ready => "Ready",
            Self::Cordoned => "cordoned",
            Self::Pressure(condition) => condition,
            Self::NotReady => "NotReady",
            Self::NoKubelet => "no-kubelet",
            Self::CutOff => "cut-off",
            Self::Off => "off",
        }
    }
}

//! What an account can say. The texts are in `assets/locales/lab/`.

use std::mem::discriminant;
use std::sync::Arc;

use podlab_explain::diagnosis::Texts;
use podlab_scenario::failure::Symptom;

type Name = Arc<str>;

pub const TEXTS: Texts = Texts {
    english: include_str!("../../../../assets/locales/lab/en.ftl"),
    traditional_chinese: include_str!("../../../../assets/locales/lab/zh-Hant.ftl"),
    simplified_chinese: include_str!("../../../../assets/locales/lab/zh-Hans.ftl"),
};

podlab_explain::messages! {
    /// Something that has happened, or that is being waited for. `name` is that of a workload.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Fact {
        "lab-command" => Command { command: String },
        "lab-scenario-command" => ScenarioCommand { command: String },
        "lab-fault" => Fault { fault: &'static str, target: String },
        "lab-undone" => Undone {},
        "lab-repaired" => Repaired { command: String },
        "lab-command-failed" => CommandFailed { error: String },

        "lab-held-up" => HeldUp {},
        "lab-was-off" => WasOff { node: Name },
        "lab-were-off" => WereOff { nodes: String },
        "lab-was-cut-off" => WasCutOff { node: Name },

        "lab-stopped-unnoticed" => StoppedUnnoticed { name: Name },
        "lab-runs-cut-off" => RunsCutOff { name: Name },
        "lab-name-server-stopped" => NameServerStopped {},
        "lab-node-not-ready" => NodeNotReady { node: Name, seconds: u64 },
        "lab-node-not-ready-late" => NodeNotReadyLate { node: Name, age: u64, seconds: u64 },
        "lab-node-reports-not-ready" => NodeReportsNotReady { node: Name },
        "lab-node-ready" => NodeReady { node: Name },
        "lab-node-pressure" => NodePressure { node: Name, condition: &'static str },
        "lab-cordoned" => Cordoned { node: Name },
        "lab-budget-blocks" => BudgetBlocks { budget: Name, name: Name },
        "lab-recreates" => Recreates { name: Name },

        "lab-toleration-over" => TolerationOver { name: Name, seconds: i64 },
        "lab-stays-terminating" => StaysTerminating {},
        "lab-still-runs" => StillRuns { node: Name },
        "lab-taint-evicts" => TaintEvicts { name: Name },
        "lab-evicted" => Evicted { name: Name },
        "lab-ended-by-kubelet" => EndedByKubelet { name: Name, reason: Name, message: String },
        "lab-created" => Created { name: Name, owner: String },
        "lab-not-created" => NotCreated { name: Name, by: &'static str, message: String },
        "lab-not-replaced" => NotReplaced { name: Name },
        "lab-unschedulable" => Unschedulable { message: String },
        "lab-ready" => Ready { name: Name, node: Name },
        "lab-ready-unprobed" => ReadyUnprobed { node: Name },
        "lab-not-ready" => NotReady { name: Name },
        "lab-pull-failed" => PullFailed { image: String },
        "lab-pull-back-off" => PullBackOff {},
        "lab-cannot-start" => CannotStart { name: Name, message: String },
        "lab-crashed" => Crashed { name: Name, code: i32 },
        "lab-out-of-memory" => OutOfMemory { name: Name, code: i32 },
        "lab-restarted" => Restarted {},
        "lab-crash-back-off" => CrashBackOff {},

        "lab-probe-failed" => ProbeFailed { name: Name, probe: String },
        "lab-pre-stop" => PreStop { name: Name },
        "lab-hook-failed" => HookFailed {},
        "lab-hook-lacks-shell" => HookLacksShell {},
        "lab-hook-cut-short" => HookCutShort { seconds: u64 },
        "lab-signalled" => Signalled { name: Name, signal: String },
        "lab-exited-at-once" => ExitedAtOnce { name: Name, signal: String, code: i32 },
        "lab-container-signalled" => ContainerSignalled { container: Name, signal: String },
        "lab-container-exited-at-once" => ContainerExitedAtOnce { container: Name, signal: String, code: i32 },
        "lab-container-exited" => ContainerExited { container: Name, code: i32 },
        "lab-left-first" => LeftFirst { first: Name, container: Name },
        "lab-signal-lost" => SignalLost { signal: String, command: String },
        "lab-signal-ignored" => SignalIgnored { name: Name, signal: String },
        "lab-signal-waits" => SignalWaits { name: Name, signal: String, command: Name },
        "lab-killed" => Killed { seconds: u64, code: i32 },
        "lab-last-words" => LastWords { line: String },
        "lab-exited" => Exited { code: i32 },

        "lab-no-endpoints" => NoEndpoints { service: Name },
        "lab-other-without-endpoints" => OtherWithoutEndpoints { service: Name },
        "lab-fewer-endpoints" => FewerEndpoints { service: Name, count: usize },
        "lab-rescaled" => Rescaled { message: String },
        "lab-no-metrics" => NoMetrics { name: Name },
        "lab-not-provisioned" => NotProvisioned { claim: Name, message: String },
        "lab-claim-protected" => ClaimProtected { claim: Name },
        "lab-volume-deleted" => VolumeDeleted {},
        "lab-data-in-pod" => DataInPod { name: Name, has_claim: bool, folder: String },
        "lab-volume-retained" => VolumeRetained {},
        "lab-requests-fail" => RequestsFail { how: &'static str },
        "lab-address-was-cached" => AddressWasCached { seconds: u64 },
        "lab-served-again" => ServedAgain {},

        "lab-no-quorum" => NoQuorum { connected: usize, voters: usize, quorum: usize },
        "lab-quorum-holds" => QuorumHolds { connected: usize, voters: usize },
        "lab-no-etcd-leader" => NoEtcdLeader {},
        "lab-etcd-leader" => EtcdLeader { node: Name },
        "lab-steps-down" => StepsDown { node: Name },
        "lab-etcd-full" => EtcdFull {},
        "lab-certificates-expired" => CertificatesExpired {},
        "lab-no-api-server" => NoApiServer {},
        "lab-api-back" => ApiBack {},
        "lab-no-scheduler" => NoScheduler {},
        "lab-no-manager" => NoManager {},
        "lab-scheduler" => Scheduler { node: Name },
        "lab-manager" => Manager { node: Name },

        "lab-waits-for-heartbeat" => WaitsForHeartbeat { node: Name, seconds: u64 },
        "lab-waits-for-node" => WaitsForNode { node: Name, seconds: i64 },
        "lab-waits-for-exit" => WaitsForExit { name: Name, seconds: u64 },
        "lab-waits-for-disk" => WaitsForDisk {},
        "lab-waits-for-lease" => WaitsForLease {},
        "lab-waits-for-commands" => WaitsForCommands {},
        "lab-waits-for-recovery" => WaitsForRecovery {},
        "lab-waits-for-more" => WaitsForMore {},
    }
}

impl Fact {
    /// Whether somebody has done this, as opposed to the cluster.
    pub(crate) fn is_action(&self) -> bool {
        matches!(self, Self::Command { .. } | Self::ScenarioCommand { .. } | Self::Fault { .. })
    }

    pub(crate) fn shows(&self, symptom: Symptom) -> bool {
        match symptom {
            Symptom::Pending => matches!(self, Self::Unschedulable { .. }),
            Symptom::Refused => matches!(self, Self::NotCreated { .. }),
            Symptom::PullError => matches!(self, Self::PullFailed { .. } | Self::PullBackOff {}),
            Symptom::Crash => matches!(self, Self::Crashed { .. }),
            Symptom::OutOfMemory => matches!(self, Self::OutOfMemory { .. }),
            Symptom::ProbeFailure => matches!(self, Self::ProbeFailed { .. }),
            Symptom::Sigkill => matches!(self, Self::Killed { .. }),
        }
    }

    /// Whether a container was not stopped as its manifest means it to be.
    pub(crate) fn is_failed_stop(&self) -> bool {
        matches!(
            self,
            Self::HookFailed {}
                | Self::HookLacksShell {}
                | Self::HookCutShort { .. }
                | Self::LeftFirst { .. }
        )
    }

    /// Whether it happens again and again for as long as its cause lasts.
    pub(crate) fn is_symptom(&self) -> bool {
        matches!(
            self,
            Self::NotCreated { .. }
                | Self::Unschedulable { .. }
                | Self::NotReady { .. }
                | Self::PullFailed { .. }
                | Self::PullBackOff {}
                | Self::CannotStart { .. }
                | Self::Crashed { .. }
                | Self::OutOfMemory { .. }
                | Self::Restarted {}
                | Self::CrashBackOff {}
                | Self::ProbeFailed { .. }
                | Self::NotProvisioned { .. }
        )
    }

    /// Whether two copies of a cluster would tell the same event like this. Chance decides who wins
    /// an election and where a Pod starts, and a quota's message has its present use.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::NotCreated { name, .. }, Self::NotCreated { name: other, .. }) => name == other,
            (
                Self::NodeNotReady { node, .. } | Self::NodeNotReadyLate { node, .. },
                Self::NodeNotReady { node: other, .. } | Self::NodeNotReadyLate { node: other, .. },
            ) => node == other,
            (
                Self::NoEndpoints { service } | Self::OtherWithoutEndpoints { service },
                Self::NoEndpoints { service: other }
                | Self::OtherWithoutEndpoints { service: other },
            ) => service == other,
            (
                Self::Ready { .. }
                | Self::ReadyUnprobed { .. }
                | Self::EtcdLeader { .. }
                | Self::Scheduler { .. }
                | Self::Manager { .. },
                _,
            ) => discriminant(self) == discriminant(other),
            _ => self == other,
        }
    }
}

//! What a line can say. The texts are in `assets/locales/lab/`.

use podlab_explain::diagnosis::Texts;

use super::Name;

pub const TEXTS: Texts = Texts {
    english: include_str!("../../../../assets/locales/lab/en.ftl"),
    traditional_chinese: include_str!("../../../../assets/locales/lab/zh-Hant.ftl"),
    simplified_chinese: include_str!("../../../../assets/locales/lab/zh-Hans.ftl"),
};

podlab_explain::messages! {
    /// Something that has happened, or that is being waited for. Its text follows the name of its
    /// lane, as in "web-78q8t gets SIGTERM". Only the first and the last group are whole sentences.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Fact {
        "lab-command" => Command { command: String },
        "lab-scenario-command" => ScenarioCommand { command: String },
        "lab-fault" => Fault { fault: &'static str, target: String },
        "lab-repaired" => Repaired { command: String },
        "lab-command-failed" => CommandFailed { command: String, error: String },
        "lab-script-failed" => ScriptFailed { error: String },
        "lab-command-error" => CommandError { error: String },
        "lab-was-off" => WasOff { node: Name },
        "lab-were-off" => WereOff { nodes: Vec<String> },
        "lab-was-cut-off" => WasCutOff { node: Name },
        "lab-more-workloads" => MoreWorkloads { count: usize },
        "lab-root-field" => RootField { object: String, path: String, value: String },
        "lab-request-from-limit" => RequestFromLimit { object: String, path: String, value: String },

        "lab-power-off" => PowerOff {},
        "lab-power-on" => PowerOn {},
        "lab-cut-off" => CutOff {},
        "lab-reconnected" => Reconnected {},
        "lab-name-server-stopped" => NameServerStopped {},
        "lab-node-not-ready" => NodeNotReady { seconds: u64 },
        "lab-node-not-ready-late" => NodeNotReadyLate { age: u64, seconds: u64 },
        "lab-node-reports-not-ready" => NodeReportsNotReady {},
        "lab-node-ready" => NodeReady {},
        "lab-node-joins" => NodeJoins {},
        "lab-new-node-ready" => NewNodeReady {},
        "lab-node-pressure" => NodePressure { condition: &'static str },
        "lab-cordoned" => Cordoned {},

        "lab-recreates" => Recreates {},
        "lab-not-created" => NotCreated { by: &'static str, message: String },
        "lab-all-ready" => AllReady { count: u32 },
        "lab-job-failed" => JobFailed { message: String },
        "lab-rescaled" => Rescaled { message: String },
        "lab-no-metrics" => NoMetrics {},

        "lab-stopped-unnoticed" => StoppedUnnoticed {},
        "lab-runs-cut-off" => RunsCutOff {},
        "lab-budget-blocks" => BudgetBlocks { budget: Name },
        "lab-toleration-over" => TolerationOver { seconds: i64 },
        "lab-stays-terminating" => StaysTerminating {},
        "lab-keeps-claim" => KeepsClaim {},
        "lab-placed-in-vain" => PlacedInVain { node: Name },
        "lab-still-runs" => StillRuns {},
        "lab-taint-evicts" => TaintEvicts {},
        "lab-evicted" => Evicted {},
        "lab-preempted" => Preempted {},
        "lab-ended-by-kubelet" => EndedByKubelet { reason: Name, message: String },
        "lab-not-replaced" => NotReplaced {},
        "lab-withdrawn" => Withdrawn {},
        "lab-unschedulable" => Unschedulable { message: String },
        /// Where like lines are counted, `node` has all their nodes.
        "lab-ready" => Ready { node: Vec<String>, is_unprobed: bool },
        "lab-ready-again" => ReadyAgain {},
        "lab-completed" => Completed {},
        "lab-not-ready" => NotReady {},
        "lab-pull-failed" => PullFailed { image: String },
        "lab-pull-back-off" => PullBackOff {},
        "lab-cannot-start" => CannotStart { message: String },
        "lab-crashed" => Crashed { code: i32 },
        "lab-struck" => Struck { signal: String, code: i32 },
        "lab-out-of-memory" => OutOfMemory { code: i32 },
        "lab-restarted" => Restarted {},
        "lab-crash-back-off" => CrashBackOff {},
        "lab-data-in-pod" => DataInPod { has_claim: bool, folder: String },
        "lab-marker-lost" => MarkerLost {},
        "lab-data-left-on-node" => DataLeftOnNode { path: String, node: Name },
        "lab-marker-kept" => MarkerKept {},
        "lab-empty-dir-gone" => EmptyDirGone { volumes: Vec<String> },

        "lab-probe-failed" => ProbeFailed { probe: String },
        "lab-pre-stop" => PreStop {},
        "lab-hook-failed" => HookFailed { error: String },
        "lab-hook-variable" => HookVariable { variable: String },
        "lab-hook-lacks-shell" => HookLacksShell {},
        "lab-hook-cut-short" => HookCutShort { seconds: u64 },
        /// In these, `container` is `Only` for the only one of its Pod.
        "lab-signalled" => Signalled { container: Name, signal: String },
        "lab-exited-at-once" => ExitedAtOnce { container: Name, signal: String, code: i32 },
        "lab-signal-lost" => SignalLost { container: Name, signal: String, command: String, is_assumed: bool },
        "lab-signal-ignored" => SignalIgnored { container: Name, signal: String },
        "lab-signal-waits" => SignalWaits { container: Name, signal: String, command: String },
        "lab-killed" => Killed { container: Name, seconds: u64, code: i32 },
        "lab-killed-late" => KilledLate {},
        "lab-exited" => Exited { container: Name, code: i32 },
        "lab-left-first" => LeftFirst { first: Name, container: Name },
        "lab-logged" => Logged { line: String },
        "lab-last-words" => LastWords { line: String },

        "lab-no-endpoints" => NoEndpoints { is_by_selector: bool },
        "lab-misrouted" => Misrouted {},
        "lab-silent" => Silent {},
        "lab-answers-again" => AnswersAgain {},
        "lab-fewer-endpoints" => FewerEndpoints { count: u32 },
        "lab-endpoints-back" => EndpointsBack {},
        "lab-not-provisioned" => NotProvisioned { message: String },
        "lab-claim-bound" => ClaimBound {},
        "lab-claim-full" => ClaimFull {},
        "lab-claim-has-room" => ClaimHasRoom {},
        "lab-claim-protected" => ClaimProtected {},
        "lab-volume-deleted" => VolumeDeleted {},
        "lab-volume-retained" => VolumeRetained {},
        "lab-requests-fail" => RequestsFail { how: &'static str },
        "lab-requests-slow" => RequestsSlow { millis: u64, usual: u64 },
        "lab-fast-again" => FastAgain {},
        "lab-address-was-cached" => AddressWasCached { seconds: u64 },
        "lab-served-again" => ServedAgain { is_after_timeout: bool },

        "lab-no-quorum" => NoQuorum { connected: usize, voters: usize, quorum: usize },
        "lab-quorum-holds" => QuorumHolds { connected: usize, voters: usize },
        "lab-no-etcd-leader" => NoEtcdLeader {},
        "lab-etcd-leader" => EtcdLeader { node: Name },
        "lab-steps-down" => StepsDown { node: Name },
        "lab-etcd-full" => EtcdFull {},
        "lab-certificates-expired" => CertificatesExpired {},
        "lab-no-api-server" => NoApiServer {},
        "lab-api-tried" => ApiTried { can_read: bool },
        "lab-api-back" => ApiBack {},
        "lab-no-scheduler" => NoScheduler {},
        "lab-no-manager" => NoManager {},
        "lab-takes-lease" => TakesLease { node: Name },

        "lab-waits-for-heartbeat" => WaitsForHeartbeat { node: Name, seconds: u64 },
        "lab-waits-for-node" => WaitsForNode { node: Name, seconds: i64 },
        "lab-waits-for-exit" => WaitsForExit { name: Name, seconds: u64 },
        "lab-waits-for-disk" => WaitsForDisk {},
        "lab-waits-for-lease" => WaitsForLease {},
        "lab-waits-for-commands" => WaitsForCommands {},
        "lab-waits-for-repair" => WaitsForRepair {},
        "lab-waits-for-recovery" => WaitsForRecovery {},
        "lab-waits-for-more" => WaitsForMore {},
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Harm,
    Relief,
}

impl Fact {
    /// Whether somebody has done this, as opposed to the cluster.
    pub(crate) fn is_action(&self) -> bool {
        matches!(
            self,
            Self::Command { .. }
                | Self::ScenarioCommand { .. }
                | Self::Fault { .. }
                | Self::Repaired { .. }
        )
    }

    /// Whether a container was not stopped as its manifest means it to be.
    #[must_use]
    pub fn is_failed_stop(&self) -> bool {
        matches!(
            self,
            Self::HookFailed { .. }
                | Self::HookVariable { .. }
                | Self::HookLacksShell {}
                | Self::HookCutShort { .. }
                | Self::LeftFirst { .. }
        )
    }

    /// Whether it takes back an earlier fact about the same object.
    pub(crate) fn is_return(&self) -> bool {
        matches!(
            self,
            Self::ServedAgain { .. }
                | Self::FastAgain {}
                | Self::EndpointsBack {}
                | Self::AnswersAgain {}
                | Self::ClaimHasRoom {}
        )
    }

    /// Whether a container has ended although its Pod was to stay.
    pub(crate) fn is_crash(&self) -> bool {
        matches!(
            self,
            Self::Crashed { .. }
                | Self::Struck { .. }
                | Self::OutOfMemory { .. }
                | Self::ProbeFailed { .. }
        )
    }

    #[must_use]
    pub fn tone(&self) -> Tone {
        match self {
            Self::ServedAgain { .. }
            | Self::FastAgain {}
            | Self::ApiBack {}
            | Self::AllReady { .. } => Tone::Relief,
            Self::RequestsFail { .. }
            | Self::RequestsSlow { .. }
            | Self::CommandFailed { .. }
            | Self::ScriptFailed { .. }
            | Self::Unschedulable { .. }
            | Self::NotCreated { .. }
            | Self::JobFailed { .. }
            | Self::PullFailed { .. }
            | Self::OutOfMemory { .. }
            | Self::Crashed { .. }
            | Self::Struck { .. }
            | Self::Killed { .. }
            | Self::HookFailed { .. }
            | Self::HookVariable { .. }
            | Self::BudgetBlocks { .. }
            | Self::DataInPod { .. }
            | Self::MarkerLost {}
            | Self::Silent {}
            | Self::ClaimFull {}
            | Self::VolumeDeleted {}
            | Self::NoQuorum { .. }
            | Self::EtcdFull {}
            | Self::CertificatesExpired {} => Tone::Harm,
            _ => Tone::Plain,
        }
    }
}

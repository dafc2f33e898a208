//! What programs know about a cause in the trace.
//!
//! The verb and the text of a cause are for people. Where a screen or an explanation has to act on
//! a cause, it reads a [`CauseDetail`] with [`Trace::detail`](podlab_engine::Trace::detail). Verb
//! and text are made from the detail, so rewording them breaks no reader.
//!
//! The type is in this crate because the API server is the lowest one that records causes.

use std::fmt;
use std::sync::Arc;

use super::cause_verb::CauseVerb;

/// What a cause stands for. Most causes have no detail, because nothing reads one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CauseDetail {
    /// kubectl has applied manifests from its standard input, as a scenario does.
    ManifestsApplied {
        command_line: Arc<str>,
    },
    /// Any other command that the scenario runs, and not the learner.
    ScenarioCommand {
        command_line: Arc<str>,
    },
    /// The API server has removed an object, or marked it as terminating.
    Deleted,
    /// The same for a Pod, through its subresource `eviction`.
    Evicted,
    /// A Lease was replaced, which is how nodes and leaders show that they are alive.
    LeaseRenewed,
    /// A kubelet has reported the status of its node, and only the times have changed.
    NodeStatusRepeated,
    /// The scheduler has chosen a node for a Pod, or the API server has stored that choice.
    Bound {
        node: Arc<str>,
    },
    /// The kubelet ends a Pod that nobody deleted, with this `status.reason` and `status.message`.
    PodEnded {
        reason: Arc<str>,
        message: Arc<str>,
    },
    /// The kubelet ends a Pod whose object no longer exists.
    PodGone,
    /// The kubelet begins to stop a container. The message is that of the Event `Killing`.
    ContainerStopping {
        message: Arc<str>,
        grace_seconds: u64,
    },
    PreStopStarted,
    PreStopEnded,
    /// With the error that the kubelet logs.
    PreStopFailed {
        error: String,
    },
    /// The grace period was over before the preStop hook.
    PreStopCutShort {
        grace_seconds: u64,
    },
    /// The kubelet has seen a container of a Pod end. `reason` is its `terminated.reason`.
    ContainerExited {
        code: i32,
        reason: &'static str,
    },
    /// The kubelet completes the deletion of a Pod of which nothing runs any more.
    RemovedFromApi,
}

impl CauseDetail {
    /// The verb of [`Self::PreStopEnded`].
    pub const PRE_STOP_ENDED: &'static str = "preStop ended";
    /// The verb of [`Self::PreStopFailed`].
    pub const PRE_STOP_FAILED: &'static str = "preStop failed";

    /// Whether it says only that somebody is still alive.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        matches!(self, Self::LeaseRenewed | Self::NodeStatusRepeated)
    }

    /// The verb of the cause. The screen `why` finds its translation by it.
    #[must_use]
    pub fn verb(&self) -> &'static str {
        match self {
            Self::ManifestsApplied { .. } | Self::ScenarioCommand { .. } => CauseVerb::Run.as_str(),
            Self::Deleted => "delete",
            Self::Evicted => "evict",
            Self::LeaseRenewed => "update",
            Self::NodeStatusRepeated => "patch status",
            Self::Bound { .. } => CauseVerb::Bind.as_str(),
            Self::PodEnded { .. } => "end pod",
            Self::PodGone => "object gone",
            Self::ContainerStopping { .. } => "stop container",
            Self::PreStopStarted => "run preStop",
            Self::PreStopEnded => Self::PRE_STOP_ENDED,
            Self::PreStopFailed { .. } => Self::PRE_STOP_FAILED,
            Self::PreStopCutShort { .. } => "preStop cut short",
            Self::ContainerExited { .. } => "container exited",
            Self::RemovedFromApi => "remove from API",
        }
    }
}

/// The text of the cause.
impl fmt::Display for CauseDetail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ManifestsApplied { command_line } | Self::ScenarioCommand { command_line } => {
                f.write_str(command_line)
            }
            Self::Bound { node } => write!(f, "to {node}"),
            Self::PodEnded { reason, message } => write!(f, "{reason}: {message}"),
            Self::PodGone => f.write_str("the kubelet stops what still runs of it"),
            Self::ContainerStopping { message, grace_seconds } => {
                write!(f, "{message} (grace {grace_seconds}s)")
            }
            Self::PreStopStarted => f.write_str("the grace period runs meanwhile"),
            Self::PreStopCutShort { grace_seconds } => {
                write!(f, "not over after {grace_seconds}s of grace; going on")
            }
            Self::ContainerExited { code, reason } => write!(f, "exit code {code} ({reason})"),
            Self::RemovedFromApi => f.write_str("everything has stopped"),
            Self::Deleted
            | Self::Evicted
            | Self::LeaseRenewed
            | Self::NodeStatusRepeated
            | Self::PreStopEnded => Ok(()),
            Self::PreStopFailed { error } => f.write_str(error),
        }
    }
}

/// What a write is called in the trace.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// A verb without a detail.
    Plain(&'static str),
    Detailed(CauseDetail),
}

impl From<&'static str> for Action {
    fn from(verb: &'static str) -> Self {
        Self::Plain(verb)
    }
}

impl From<CauseDetail> for Action {
    fn from(detail: CauseDetail) -> Self {
        Self::Detailed(detail)
    }
}

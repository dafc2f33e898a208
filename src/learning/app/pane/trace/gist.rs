//! What a cause of the trace amounts to: a write to the API, or the work of one component.
//!
//! The API server records what a write has changed only as text, in `describe_change`. This is the
//! one module that reads that text.

use std::sync::Arc;

use podlab_engine::Cause;
use podlab_explain::{Actor, CauseDetail};

/// Work that only prepares a write, or that nobody waits for.
const ROUTINE: [&str; 11] = [
    "bind",
    "collect",
    "mount volume",
    "preStop ended",
    "publish",
    "readiness changed",
    "remove from API",
    "replicate",
    "run sandbox",
    "scale",
    "sync pod",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gist {
    /// Something that a component does by itself, by its verb.
    Work(&'static str),
    Created,
    Changed,
    /// A status in which nothing has changed that has a variant of its own.
    Reported,
    Deleted,
    Evicted,
    /// The kubelet completes a deletion.
    Removed,
    ScaledUp(u32),
    ScaledDown(u32),
    Bound(Arc<str>),
    /// A Pod without a readiness probe becomes ready in the same write.
    Running,
    Ready,
    NotReady,
    Ended,
    /// An EndpointSlice gains a Pod.
    Joined,
    /// An EndpointSlice loses a Pod.
    Left,
    /// An Event of the type `Warning`.
    Warned {
        reason: String,
        message: String,
    },
    /// A request of a command has failed. It has no code if no API server has answered.
    Rejected {
        code: Option<u16>,
        message: String,
    },
}

impl Gist {
    /// `parent` is the detail of the cause before it.
    pub fn of(cause: &Cause, detail: Option<&CauseDetail>, parent: Option<&CauseDetail>) -> Self {
        let actor = Actor::named(&cause.actor);
        match (detail, cause.verb) {
            (Some(CauseDetail::Deleted), _) if matches!(actor, Actor::Kubelet { .. }) => {
                Self::Removed
            }
            (Some(CauseDetail::Deleted), _) => Self::Deleted,
            (Some(CauseDetail::Evicted), _) => Self::Evicted,
            // The scheduler records its choice, and then the API server records the write.
            (Some(CauseDetail::Bound { node }), _) if parent == detail => {
                Self::Bound(Arc::clone(node))
            }
            (_, "create") => Self::Created,
            (_, "update status" | "patch status") => Self::of_status(&cause.text),
            (_, "update" | "patch" | "finalize" | "resize" | "add ephemeral containers") => {
                Self::of_replicas(&cause.text).unwrap_or(Self::Changed)
            }
            // A controller that decides to scale has the same verb, and says why.
            (_, "scale") if cause.text.is_empty() => Self::Changed,
            (_, "scale") => Self::of_replicas(&cause.text).unwrap_or(Self::Work("scale")),
            (_, verb) => Self::Work(verb),
        }
    }

    fn of_status(text: &str) -> Self {
        match text.rsplit_once(" → ").map_or(text, |(_, phase)| phase) {
            "ready" => Self::Ready,
            "not ready" => Self::NotReady,
            "Running" => Self::Running,
            "Succeeded" | "Failed" => Self::Ended,
            _ => Self::Reported,
        }
    }

    fn of_replicas(text: &str) -> Option<Self> {
        let (old, new) = text.strip_prefix("replicas ")?.split_once(" → ")?;
        let (old, new): (u32, u32) = (old.parse().ok()?, new.parse().ok()?);
        Some(if new > old { Self::ScaledUp(new) } else { Self::ScaledDown(new) })
    }

    pub(crate) fn is_routine(&self) -> bool {
        match self {
            Self::Work(verb) => ROUTINE.contains(verb),
            Self::Reported | Self::Ended => true,
            _ => false,
        }
    }

    pub fn is_failure(&self) -> bool {
        match self {
            Self::Work("find no node for" | "give up" | "disk is busy") => true,
            Self::Work(verb) => verb.ends_with("failed"),
            Self::NotReady | Self::Warned { .. } | Self::Rejected { .. } => true,
            _ => false,
        }
    }

    /// Whether two messages can be told as one with a count.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Work(own), Self::Work(other)) => own == other,
            (Self::Warned { reason: own, .. }, Self::Warned { reason, .. }) => own == reason,
            _ => std::mem::discriminant(self) == std::mem::discriminant(other),
        }
    }
}

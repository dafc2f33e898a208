//! The verbs by which programs find causes in the trace.
//!
//! [`Cause::verb`] is text, since the engine knows nothing of Kubernetes. Whoever records a cause
//! that a program looks for, and that program, both name a [`CauseVerb`] instead. A reader that
//! needs more than the verb asks the trace for a detail: a [`CauseDetail`](crate::server::CauseDetail),
//! or a type of the recorder, such as the cluster's `Fault`.

use podlab_engine::Cause;

/// Verbs that only people read are not listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseVerb {
    /// A Pod is given its node.
    Bind,
    /// The API server has stored a new object.
    Create,
    /// A probe has failed so often that the kubelet stops the container. The text begins with the
    /// kind of the probe.
    ProbeFailed,
    /// A command is run. The actor is the program, and the text has its arguments as typed.
    Run,
    /// A component or a service has stopped. It is the actor, and its machine is the object.
    Stop,
}

impl CauseVerb {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Bind => "bind",
            Self::Create => "create",
            Self::ProbeFailed => "probe failed",
            Self::Run => "run",
            Self::Stop => "stop",
        }
    }

    #[must_use]
    pub fn is_of(self, cause: &Cause) -> bool {
        cause.verb == self.as_str()
    }
}

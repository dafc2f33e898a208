//! Who stands behind a cause in the trace.

/// The kinds of actor that explanations and screens tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Actor<'a> {
    /// The person who plays a lesson. Their causes are notes about the lesson, not the cluster.
    Learner,
    /// The built-in kubectl, whether the learner or the scenario runs it.
    Kubectl,
    /// An injected fault. The verb of its cause is the name of the fault.
    Fault,
    Kubelet {
        node: &'a str,
    },
    /// Any other component or client, by its name.
    Other(&'a str),
}

impl<'a> Actor<'a> {
    /// The actor that has this name in [`Cause::actor`](podlab_engine::Cause::actor).
    #[must_use]
    pub fn named(name: &'a str) -> Self {
        match name {
            "learner" => Self::Learner,
            "kubectl" => Self::Kubectl,
            "fault" => Self::Fault,
            _ => match name.strip_prefix("kubelet ") {
                Some(node) => Self::Kubelet { node },
                None => Self::Other(name),
            },
        }
    }
}

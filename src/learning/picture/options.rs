//! What the caller wants to see in a picture, and what it wants hidden.

use serde::Serialize;

use podlab_model::{Kind, ObjectKey};

use crate::echo::LastCommand;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// What the picture is about. Everything else gives way to it.
    pub subject: Vec<ObjectKey>,
    /// What is drawn no larger than the rest, such as the selection. Like the subject, it has a
    /// row or a lane, and its namespace is open.
    pub kept: Vec<ObjectKey>,
    pub show: Show,
    /// Workloads, Pods and Services whose state is hidden, and namespaces, NetworkPolicies,
    /// ServiceAccounts, bindings and roles that are left out.
    pub veil: Vec<ObjectKey>,
    /// For exams and puzzles: that something fails, but not why.
    pub symptoms_only: bool,
    /// What the learner has entered last.
    pub command: Option<LastCommand>,
}

/// The details that would be in the way in most pictures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Show {
    /// Where Services send requests, and where Pods listen.
    pub ports: bool,
    /// Selectors, and the labels of Pods.
    pub labels: bool,
    /// What is requested and used of each node.
    pub meters: bool,
    pub zones: bool,
    /// The taints of nodes.
    pub taints: bool,
    /// The parts of the control plane, even while all of them are well.
    pub control_plane: bool,
    /// The grace period of a Pod that terminates.
    pub ruler: bool,
    /// The DNS servers, even while they are well.
    pub dns: bool,
    /// Who is bound to which role.
    pub access: bool,
    /// ConfigMaps, Secrets and `emptyDir` volumes, even in a small pane and during a question.
    pub uses: bool,
    /// The Services that each workload calls.
    pub calls: bool,
    /// A line for the masters and one for each quota, however small the pane is.
    pub overview: bool,
}

impl Options {
    /// All that has to have a row.
    pub fn named(&self) -> impl Iterator<Item = &ObjectKey> + Clone {
        self.kept.iter().chain(&self.subject)
    }

    pub(crate) fn is_subject(&self, kind: Kind, namespace: &str, name: &str) -> bool {
        let mut subjects = self.named();
        subjects.any(|key| key.kind == kind && *key.name == *name && *key.namespace == *namespace)
    }

    /// Whether the subject is this namespace, or lies in it.
    pub(crate) fn opens(&self, namespace: &str) -> bool {
        self.is_subject(Kind::Namespace, "", namespace)
            || self.named().any(|key| *key.namespace == *namespace)
    }
}

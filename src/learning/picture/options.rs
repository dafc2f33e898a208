//! What the caller wants to see in a picture, and what it wants hidden.

use serde::Serialize;

use podlab_model::{Kind, ObjectKey};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// What the picture is about. It never folds, its namespace is open, and a node has a lane.
    pub subject: Vec<ObjectKey>,
    pub show: Show,
    /// Workloads, Pods and Services whose state is hidden, and namespaces, NetworkPolicies,
    /// ServiceAccounts, bindings and roles that are left out.
    pub veil: Vec<ObjectKey>,
    /// For exams and puzzles: that something fails, but not why.
    pub symptoms_only: bool,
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
}

impl Options {
    pub(crate) fn is_subject(&self, kind: Kind, namespace: &str, name: &str) -> bool {
        let mut subjects = self.subject.iter();
        subjects.any(|key| key.kind == kind && *key.name == *name && *key.namespace == *namespace)
    }

    /// Whether the subject is this namespace, or lies in it.
    pub(crate) fn opens(&self, namespace: &str) -> bool {
        self.is_subject(Kind::Namespace, "", namespace)
            || self.subject.iter().any(|key| *key.namespace == *namespace)
    }
}

//! The names of the programs that make up Kubernetes.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The components that run as static Pods.
pub const COMPONENTS: [ComponentName; 4] = [
    ComponentName::Etcd,
    ComponentName::KubeApiserver,
    ComponentName::KubeControllerManager,
    ComponentName::KubeScheduler,
];

/// A component that can be stopped.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum ComponentName {
    /// Stores the cluster's state.
    Etcd,
    /// Serves the Kubernetes API.
    KubeApiserver,
    /// Assigns Pods to nodes.
    KubeScheduler,
    /// Runs the controllers.
    KubeControllerManager,
    /// Runs Pods.
    Kubelet,
    /// Programs the rules that route Service traffic to endpoints.
    KubeProxy,
}

impl ComponentName {
    pub const ALL: [Self; 6] = [
        Self::Etcd,
        Self::KubeApiserver,
        Self::KubeScheduler,
        Self::KubeControllerManager,
        Self::Kubelet,
        Self::KubeProxy,
    ];

    /// The process name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::KubeApiserver => "kube-apiserver",
            Self::KubeScheduler => "kube-scheduler",
            Self::KubeControllerManager => "kube-controller-manager",
            Self::Kubelet => "kubelet",
            Self::KubeProxy => "kube-proxy",
        }
    }
}

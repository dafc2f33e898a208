//! A snapshot: a cluster in the middle of its life, with its revisions and with each Pod on its
//! node. Manifests cannot say that, because controllers make their own Pods of them.
//!
//! Reading order: this file (the format), [`changes`], `dependents`, `api`, `restore`.

mod api;
pub mod changes;
mod dependents;
mod restore;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_cluster::Fault;

pub use dependents::template_of;
pub use restore::Refusal;

/// Objects that are restored as they were, after the `manifests` have been applied.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Snapshot {
    /// Objects without Pods, with their `status`. An owner is named without its UID.
    objects: Vec<Value>,
    /// Objects with Pods.
    workloads: Vec<Workload>,
    /// What breaks once the Pods run.
    faults: Vec<Fault>,
}

/// An object with its Pods.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Workload {
    /// A Deployment, StatefulSet, DaemonSet, ReplicaSet, ReplicationController, Job, CronJob or Pod.
    object: Value,
    /// The history of a Deployment, StatefulSet or DaemonSet.
    #[serde(default)]
    revisions: Vec<Revision>,
    /// The Pods of any other kind.
    #[serde(default)]
    pods: Vec<SavedPod>,
}

/// A ReplicaSet of a Deployment, or a ControllerRevision.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Revision {
    /// As in `kubectl rollout history`.
    number: u32,
    /// The end of its name.
    hash: String,
    /// How many Pods a ReplicaSet wants.
    #[serde(default)]
    replicas: u32,
    /// The CHANGE-CAUSE of `kubectl rollout history`.
    #[serde(default)]
    cause: Option<String>,
    /// How its Pod template differs from the workload's: values by JSON pointer; `null` removes one.
    #[serde(default)]
    changes: BTreeMap<String, Value>,
    /// Its Pods.
    #[serde(default)]
    pods: Vec<SavedPod>,
}

/// A Pod that is made from the template of its revision or workload.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct SavedPod {
    /// Its whole name.
    name: String,
    /// Where it is; when absent, the scheduler decides.
    #[serde(default)]
    node: Option<String>,
    /// A Pod that is `Succeeded` or `Failed` is not run again, and one that is `Ready` is waited
    /// for. The other states only inform the reader.
    #[serde(default)]
    state: PodState,
    /// The exit code of the containers of a Pod that has failed.
    #[serde(default)]
    exit_code: Option<i32>,
    /// Why the Pod has failed as a whole: `Evicted`.
    #[serde(default)]
    reason: Option<String>,
    /// How it differs from the template, as in a revision.
    #[serde(default)]
    changes: BTreeMap<String, Value>,
}

/// How a Pod is doing.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[non_exhaustive]
pub enum PodState {
    /// It runs and is Ready.
    #[default]
    Ready,
    /// It runs and is not Ready, or its node is lost.
    NotReady,
    /// It has no node.
    Pending,
    /// It waits for volumes, a network or init containers.
    Starting,
    /// An image cannot be pulled.
    ImagePullBackOff,
    /// A container lacks a Secret or a ConfigMap, or may not run as its user.
    CreateContainerConfigError,
    /// A container ends again and again.
    CrashLoopBackOff,
    /// A container exceeds its memory limit again and again.
    OOMKilled,
    /// It has been deleted, and is still there.
    Terminating,
    /// It has ended well.
    Succeeded,
    /// It has ended badly.
    Failed,
}

impl PodState {
    #[must_use]
    pub fn has_ended(self) -> bool {
        matches!(self, Self::Succeeded | Self::Failed)
    }
}

impl Snapshot {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Every Kubernetes object that is written out, with its JSON pointer in the snapshot.
    pub(crate) fn written_objects(&self) -> impl Iterator<Item = (String, &Value)> {
        let objects = self.objects.iter().enumerate();
        let workloads = self.workloads.iter().enumerate();
        objects
            .map(|(index, object)| (format!("/objects/{index}"), object))
            .chain(workloads.map(|(index, it)| (format!("/workloads/{index}/object"), &it.object)))
    }
}

impl Workload {
    fn kind(&self) -> &str {
        self.object["kind"].as_str().unwrap_or_default()
    }

    fn name(&self) -> &str {
        self.object["metadata"]["name"].as_str().unwrap_or_default()
    }

    fn namespace(&self) -> &str {
        self.object["metadata"]["namespace"].as_str().unwrap_or("default")
    }
}

//! The format of a failure, in `assets/failures.yaml` and under `failures` in a scenario.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::need::Need;
use crate::format::Duration;
use crate::text::Text;

/// Something that can be made to go wrong. Its texts and changes may have variables, such as
/// `${workload}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Failure {
    /// What `podlab break NAME` and `fault NAME` take.
    pub name: String,
    /// Its heading in the list.
    #[serde(default)]
    pub group: Group,
    /// What one will see, such as "A Pod stays Pending".
    pub title: Text,
    /// More words by which the search finds it. The first one counts most.
    #[serde(default)]
    pub words: Vec<String>,
    /// The kind of object that it happens to.
    #[serde(default)]
    pub target: Target,
    /// The name of the target that is offered first, if the cluster has it.
    #[serde(default)]
    pub prefer: Option<String>,
    /// What is done, as the first sentence of the account.
    pub say: Text,
    /// Its direct effect. If that does not appear, the report warns that the failure had no effect.
    #[serde(default)]
    pub symptom: Option<Symptom>,
    /// What the cluster has to have, besides that which the variables stand for.
    #[serde(default)]
    pub needs: Vec<Need>,
    /// Changes that are made and rolled out before the account begins.
    #[serde(default)]
    pub prepare: Vec<Change>,
    /// The changes that cause it.
    #[serde(default)]
    pub run: Vec<Change>,
    /// A last command, whose failure is a result and not a mistake.
    #[serde(default)]
    pub check: Option<String>,
    /// The changes that repair it.
    #[serde(default)]
    pub undo: Vec<Change>,
    /// How long all has to be well before the account ends; 10 s when absent.
    #[serde(default)]
    pub watch: Option<Duration>,
    /// What the protections are compared by.
    #[serde(default)]
    pub cost: Cost,
    /// What might have helped.
    #[serde(default)]
    pub protections: Vec<Protection>,
    /// Other forms of it, for sites where its title would be untrue or the application has its own
    /// object to break. The first whose needs are met applies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub instead: Vec<Form>,
    /// The name of a lesson about it.
    #[serde(default)]
    pub lesson: Option<String>,
}

/// Another form of a failure. What it does not set stays as the failure has it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(rename = "FailureForm")]
pub struct Form {
    /// What the cluster has to have for this form.
    pub needs: Vec<Need>,
    /// Replaces the failure's title.
    pub title: Option<Text>,
    /// Replaces the failure's first sentence.
    pub say: Option<Text>,
    /// Replaces the failure's preparation.
    pub prepare: Option<Vec<Change>>,
    /// Replaces the changes that cause it.
    pub run: Option<Vec<Change>>,
    /// Replaces the changes that repair it.
    pub undo: Option<Vec<Change>>,
    /// Replaces what might have helped.
    pub protections: Option<Vec<Protection>>,
}

/// A heading in the list of failures.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "FailureGroup")]
pub enum Group {
    #[default]
    Pods,
    Services,
    Volumes,
    Quotas,
    ControlPlane,
    Nodes,
    Network,
}

/// The kind of object that a failure happens to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "FailureTarget")]
pub enum Target {
    #[default]
    Workload,
    Service,
    Claim,
    Node,
    Master,
    Cluster,
}

/// The direct effect of a failure, which shows that it has happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "FailureSymptom")]
pub enum Symptom {
    /// The scheduler finds no node for a Pod.
    Pending,
    /// The API server refuses a Pod.
    Refused,
    /// An image cannot be pulled.
    PullError,
    /// A container exits or is killed, although its Pod stays.
    Crash,
    /// The kernel kills a container for its use of memory.
    OutOfMemory,
    /// A liveness or startup probe has a container stopped.
    ProbeFailure,
    /// A container gets SIGKILL after its grace period.
    Sigkill,
    /// The kubelet stops a container.
    Stop,
    /// A Pod fails its readiness probe.
    NotReady,
    /// The kubelet cannot create a container.
    StartError,
    /// A workload starts a rollout.
    Rollout,
    /// A Pod is evicted, or a disruption budget blocks its eviction.
    Eviction,
    /// A workload or a Service stops answering.
    Outage,
    /// Requests become slow or fail. If the failure needs a rollout, that counts as its setup.
    Slow,
    /// An autoscaler gets no metrics.
    NoMetrics,
    /// A volume runs out of space.
    VolumeFull,
    /// A volume is deleted or released.
    VolumeRemoved,
    /// A machine is off, cut off, not ready or under pressure.
    NodeOut,
    /// A control plane component has no leader.
    NoLeader,
    /// The API server rejects writes.
    NoWrites,
    /// Its commands succeed. This is for a failure whose other effects depend on the cluster.
    Injected,
}

impl Symptom {
    /// As a failure writes it.
    #[must_use]
    pub fn name(self) -> String {
        podlab_model::patch::go_print(&serde_json::json!(self))
    }
}

/// What matters about a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Cost {
    /// How many requests were lost.
    #[default]
    Requests,
    /// How long it took until all was well again.
    Recovery,
    /// How long the workload had no Pod that was ready.
    Outage,
    /// How long a container took to stop.
    Stopping,
    /// How long kubectl could change nothing.
    Api,
    /// Whether `check` still finds the data.
    Data,
    /// Whether `check` succeeds.
    Check,
}

/// Something with which the same failure is tried again.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Protection {
    /// It completes "With …, no request fails".
    pub title: Text,
    /// How it works. It is shown above the change, and has no variables.
    #[serde(default, skip_serializing_if = "Text::is_empty")]
    pub say: Text,
    /// It is left out of a cluster that lacks one of these.
    #[serde(default)]
    pub needs: Vec<Need>,
    /// The changes that put it in place.
    #[serde(default)]
    pub run: Vec<Change>,
    /// Makes it a cure, which is applied this long after the failure has begun.
    #[serde(default)]
    pub after: Option<Duration>,
    /// Tries the failure in a new cluster of the scenario that has this many masters.
    #[serde(default)]
    pub masters: Option<u32>,
}

/// A line of bash, or a change to a manifest.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(
    untagged,
    expecting = "write a command, or one of spec, pod, container, toleration, service, quota and apply"
)]
pub enum Change {
    Command(String),
    Edit(Edit),
}

/// A change to a manifest. Fields are merged as `kubectl patch` merges them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Edit {
    /// Fields of the workload's `spec`.
    Spec(Value),
    /// Fields of the `spec` of its Pods.
    Pod(Value),
    /// Fields of its container.
    Container(Value),
    /// A toleration of its Pods, in addition to those with other keys.
    Toleration(Value),
    /// Fields of the Service's `spec`.
    Service(Value),
    /// Fields of the quota's `spec`.
    Quota(Value),
    /// A whole object.
    Apply(Value),
}

impl Failure {
    /// A copy without the protections, which are most of its size.
    #[must_use]
    pub fn without_protections(&self) -> Self {
        Self {
            name: self.name.clone(),
            group: self.group,
            title: self.title.clone(),
            words: self.words.clone(),
            target: self.target,
            prefer: self.prefer.clone(),
            say: self.say.clone(),
            symptom: self.symptom,
            needs: self.needs.clone(),
            prepare: self.prepare.clone(),
            run: self.run.clone(),
            check: self.check.clone(),
            undo: self.undo.clone(),
            watch: self.watch,
            cost: self.cost,
            lesson: self.lesson.clone(),
            instead: Vec::new(),
            protections: Vec::new(),
        }
    }

    pub(super) fn in_form(&self, form: &Form) -> Self {
        let (form, own) = (form.clone(), self.without_protections());
        Self {
            needs: form.needs,
            title: form.title.unwrap_or(own.title),
            say: form.say.unwrap_or(own.say),
            prepare: form.prepare.unwrap_or(own.prepare),
            run: form.run.unwrap_or(own.run),
            undo: form.undo.unwrap_or(own.undo),
            protections: form.protections.unwrap_or_else(|| self.protections.clone()),
            ..own
        }
    }

    /// Whether its commands work for several Pods as they do for one.
    pub(crate) fn takes_count(&self) -> bool {
        let deletes = self.has_in_run("delete pod ${pod} --wait=false") && self.check.is_none();
        self.prepare.is_empty() && (deletes || self.has_in_run("${pods}"))
    }

    pub(crate) fn takes_delay(&self) -> bool {
        self.has_in_run("${delay}")
    }

    fn has_in_run(&self, text: &str) -> bool {
        serde_json::json!(self.run).to_string().contains(text)
    }
}

impl Edit {
    /// The fields or the object that it has.
    pub fn fields_mut(&mut self) -> &mut Value {
        let (Self::Spec(fields)
        | Self::Pod(fields)
        | Self::Container(fields)
        | Self::Toleration(fields)
        | Self::Service(fields)
        | Self::Quota(fields)
        | Self::Apply(fields)) = self;
        fields
    }
}

impl Change {
    /// Whether it is certain to replace the Pods of the workload.
    #[must_use]
    pub fn is_to_template(&self) -> bool {
        match self {
            Self::Edit(Edit::Pod(_) | Edit::Container(_) | Edit::Toleration(_)) => true,
            Self::Edit(Edit::Spec(spec)) => spec.get("template").is_some(),
            _ => false,
        }
    }
}

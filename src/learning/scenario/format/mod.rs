//! The format of a scenario, field by field. `podlab schema` prints it as JSON Schema, with these
//! comments as descriptions.
//!
//! A new field is one line in one of these structs. The loader, the schema and the lint's list of
//! known fields all follow from them.

mod amount;
pub(crate) mod check;
mod comparison;
mod condition;
mod expectation;
mod field_path;
mod goal;
mod image;
mod question;
mod step_solutions;
#[cfg(test)]
mod tests;
mod time;
mod timeline;
mod timeline_steps;

use std::collections::BTreeMap;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_cluster::ClusterSpec;
use podlab_machine::image::Behaviour;

use super::assessment::Assessment;
use super::assumptions::Correction;
use super::experiment::Defaults;
use super::pages::Pages;
use super::paper::Vary;
use super::size::SmallSize;
use super::snapshot::Snapshot;
use super::staging::Staging;
use super::text::Text;
use super::variant::Variant;
pub use amount::{Amount, Share};
pub use check::Check;
pub use comparison::Operator;
pub use condition::Condition;
pub use expectation::{Bound, Expectation, Seconds};
pub use goal::{Goal, GoalPart};
pub use image::Image;
pub(crate) use question::RightOption;
pub use question::{Choice, Predict};
pub(crate) use question::{number_answer_commands, resolve_answers};
pub use step_solutions::WAIT_FOR_STEP;
pub(crate) use step_solutions::complete_steps;
pub use time::{Duration, Offset};
pub use timeline::{NewNodes, TimelineEntry};
pub(crate) use timeline_steps::steps_from_timeline;

/// A scenario in one YAML file.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ScenarioFile {
    /// `podlab.dev/v1`.
    pub api_version: ApiVersion,
    /// `Scenario`.
    pub kind: FileKind,
    /// Name and labels.
    pub metadata: Metadata,
    /// The lesson.
    pub spec: ScenarioSpec,
}

/// The only version there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum ApiVersion {
    /// The first.
    #[serde(rename = "podlab.dev/v1")]
    V1,
}

/// The only kind of file there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum FileKind {
    /// A lesson.
    Scenario,
}

/// How a scenario is found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Metadata {
    /// Lower case letters, digits and `-`; what `podlab play NAME` takes.
    pub name: String,
    /// `track`, `level` (1 to 5 stars), `order` and whatever else an author likes.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
}

/// With `steps`, the learner sets the pace. Without them, it is a cluster, and the failures in
/// its `timeline`.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend(
    "not" = {"required": ["steps", "pages"]},
    "dependentRequired" = {"steps": ["title"], "pages": ["title"]},
))]
pub struct ScenarioSpec {
    /// What it is called. Only a scenario with `steps` needs one.
    #[serde(default)]
    pub title: Text,
    /// One sentence for the list of scenarios.
    #[serde(default)]
    pub summary: Text,
    /// How long it takes a learner.
    #[serde(default = "default_minutes")]
    pub minutes: u32,
    /// Exam objectives: `CKA/troubleshooting`.
    #[serde(default)]
    pub maps: Vec<String>,
    /// The concepts that this lesson introduces.
    #[serde(default)]
    pub teaches: Vec<String>,
    /// The concepts that it takes for granted.
    #[serde(default)]
    pub needs: Vec<String>,
    /// What is broken on purpose at its end, as reasons of `podlab why -o json`.
    #[serde(default)]
    pub leaves: Vec<String>,
    /// Failures of its own for the list of `? x`, the word `fault` and `podlab break`. A name
    /// alone is a failure of the course.
    #[serde(default)]
    pub failures: Vec<crate::failure::Failure>,
    /// The machines.
    #[serde(default)]
    pub cluster: ClusterSpec,
    /// Kubernetes objects that exist when the learner arrives, as in manifest files; or the paths
    /// of files, folders, kustomizations and charts beside the lesson.
    #[serde(default)]
    pub manifests: Vec<Value>,
    /// What the programs of this lesson do, over the image catalogue. A name alone is an image of
    /// the course.
    #[serde(default)]
    pub images: Vec<Image>,
    /// What chosen containers do in place of their command; the first that applies counts.
    #[serde(default)]
    pub behaviours: Vec<Behaviour>,
    /// Objects with a past: revisions, and Pods on their nodes. `podlab new --from` writes it.
    #[serde(default)]
    pub snapshot: Snapshot,
    /// Files on the learner's workstation, by path: absolute, or from the home folder. A path that
    /// ends with `/` is an empty folder. `{from: PATH}` is a file or folder beside the lesson.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// Clients that send requests.
    #[serde(default)]
    pub load: Vec<Load>,
    /// How long the cluster runs before the learner arrives, such as `30s`.
    #[serde(default = "default_settle")]
    pub settle: Duration,
    /// How long a timeline runs, such as `10m`. Without it, the run goes on for two minutes after
    /// its last entry, and longer while Kubernetes is waiting for something.
    #[serde(default)]
    pub duration: Option<Duration>,
    /// Corrects what a scenario assumes of the workloads for which placeholders run, by `NAME` or
    /// `NAMESPACE/NAME`.
    #[serde(default)]
    pub workloads: BTreeMap<String, Correction>,
    /// For thousands of nodes or Pods: the time before the learner arrives leaves no Normal Events
    /// and no causes, and Pods are scheduled and started without the usual delays.
    #[serde(default)]
    pub fast_start: bool,
    /// What happens by itself, counted from the learner's arrival or the start of the scenario.
    #[serde(default)]
    pub timeline: Vec<TimelineEntry>,
    /// What the whole run of a scenario may cost.
    #[serde(default)]
    pub expect: Option<Expectation>,
    /// Other set-ups in which a scenario plays the same timeline, to be compared with it.
    #[serde(default)]
    pub variants: Vec<Variant>,
    /// In a variant: how hard each failure has struck in the file as it is, by the index of its cue.
    #[serde(skip)]
    pub(crate) strikes: crate::variant::Strikes,
    /// The story, step by step.
    #[serde(default)]
    pub steps: Vec<Step>,
    /// The story as the pages of a Killercoda scenario, in place of `steps` and `debrief`.
    pub pages: Option<Arc<Pages>>,
    /// What the picture shows beside every step.
    #[serde(default)]
    pub picture: Staging,
    /// A smaller size of a large scenario, for tests, classes and phones.
    pub(crate) small: Option<SmallSize>,
    /// In an exam: the values of each `${key}`, one for each paper.
    pub vary: Option<Vary>,
    /// Makes the steps tasks of an exam or incidents of a night on call: in any order, against a
    /// clock.
    #[serde(default)]
    pub assessment: Option<Assessment>,
    /// Ways to reach every goal.
    #[serde(default)]
    pub solutions: Vec<Solution>,
    /// Tempting ways that do not, and why.
    #[serde(default)]
    pub wrong: Vec<WrongAnswer>,
    /// What to take home.
    #[serde(default)]
    pub debrief: Text,
    /// If it has no steps: what it leaves to podlab that takes a running cluster to work out.
    #[serde(skip)]
    pub(crate) defaults: Option<Defaults>,
    /// Set if podlab has made it of plain manifests.
    #[serde(skip)]
    pub own_manifests: Option<Arc<crate::own_manifests::OwnManifests>>,
}

/// A client that sends HTTP requests at a rate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Load {
    /// What it is called in goals and on screen.
    pub name: String,
    /// `http://web.default`,
    /// `http://web.default.svc.cluster.local:8080/path`; resolved as a Pod of `namespace` would. With `https://`
    /// the certificate has to be one for the host.
    pub target: String,
    /// Requests per second.
    #[serde(default = "default_rate")]
    pub rate: u32,
    /// So many requests a second are sent one by one, 500 when absent. Where there are more, each
    /// that is sent stands for several: a busy shop costs no more to simulate than a quiet one.
    #[serde(default)]
    pub one_by_one: Option<u32>,
    /// When a request counts as timed out.
    #[serde(default = "default_timeout")]
    pub timeout: Duration,
    /// So many requests may be open at a time; the next ones are held back. 0: any number.
    #[serde(default)]
    pub concurrency: u32,
    /// How often a request that nobody has answered is sent again.
    #[serde(default)]
    pub retries: u32,
    /// So many connections are kept open and used in turn, as gRPC and HTTP with keep-alive do. 0:
    /// a new one for each request.
    #[serde(default)]
    pub connections: u32,
    /// How long an address is remembered before the DNS is asked again; when absent, it is asked
    /// for every connection.
    #[serde(default)]
    pub dns_cache: Option<Duration>,
    /// The namespace whose DNS search path is used.
    #[serde(default = "default_namespace")]
    pub namespace: String,
    /// The node it runs on; the first worker when absent.
    #[serde(default)]
    pub node: Option<String>,
    /// `pod/NAME`: it sends as that Pod of `namespace`, with its address and under its policies;
    /// `outside`: it is outside the cluster. A program on `node` when absent.
    #[serde(default)]
    pub from: Option<String>,
}

/// One step of a lesson. An entry of a timeline with `say`, `predict` or `goal` is a step too.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Step {
    /// What the learner reads, in Markdown.
    pub say: Text,
    /// Commands that the administrator runs when the learner arrives at this step, such as
    /// `fault node-down`. The goal is checked once they have ended.
    #[serde(default)]
    pub setup: Vec<String>,
    /// A question to answer before looking. In an exam it takes the place of a goal.
    #[serde(default)]
    pub predict: Option<Predict>,
    /// What must be true for the step to be done; a step without one is done when it was read.
    #[serde(default)]
    pub goal: Option<Goal>,
    /// Help, from a nudge to the whole answer: three tiers.
    #[serde(default)]
    pub hints: Vec<Hint>,
    /// Commands that reach the goal of this step, once the steps before it are done.
    #[serde(default)]
    pub solution: Vec<String>,
    /// What the step counts in an `assessment`, and what its report says.
    #[serde(default)]
    pub task: Option<Task>,
    /// What the picture shows beside this step. Each field replaces that of `spec.picture`.
    #[serde(default)]
    pub picture: Staging,
    /// The prompt suggests no command in this step.
    #[serde(default)]
    pub unaided: bool,
    /// A piece of each command of this step that is meant to fail. The prompt goes on after these.
    #[serde(default)]
    pub fails: Vec<String>,
    /// For the trainer, in Markdown. No learner gets them.
    #[serde(default)]
    pub notes: Text,
    /// The index of the timeline's entry, if the step is written as one.
    #[serde(skip)]
    pub entry: Option<usize>,
}

impl ScenarioSpec {
    /// Whether its steps are entries of its timeline, and so begin by the clock.
    #[must_use]
    pub fn is_narrated(&self) -> bool {
        self.steps.first().is_some_and(|step| step.entry.is_some())
    }

    /// The index of the step that an entry of the timeline is.
    #[must_use]
    pub fn step_of_entry(&self, entry: usize) -> Option<usize> {
        self.steps.iter().position(|step| step.entry == Some(entry))
    }

    /// The JSON pointer of a step in the file.
    #[must_use]
    pub fn step_pointer(&self, index: usize) -> String {
        match self.steps.get(index).and_then(|step| step.entry) {
            Some(entry) => format!("/spec/timeline/{entry}"),
            None => format!("/spec/steps/{index}"),
        }
    }
}

/// A step of an assessment.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Task {
    /// What it counts; a step without `task` counts 1.
    pub points: u32,
    /// The lessons that the report recommends if the goal is not reached.
    #[serde(default)]
    pub review: Vec<String>,
    /// The client whose lost requests the report counts.
    #[serde(default)]
    pub load: Option<String>,
    /// What the report says about cause and remedy, in Markdown.
    #[serde(default)]
    pub explanation: Text,
    /// What it tests, such as `CKA/storage/claims`. The report adds up the points of each.
    #[serde(default)]
    pub competency: Option<String>,
    /// Where it is done, in a cluster of its own. The learner then begins on a base host.
    #[serde(default)]
    pub host: Option<Box<Host>>,
}

/// The machine on which a task of an exam is done, with a cluster of its own.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Host {
    /// What `ssh` takes on the base host.
    pub name: String,
    /// The machines; the scenario's `cluster` when absent.
    #[serde(default)]
    pub cluster: Option<ClusterSpec>,
    /// Kubernetes objects that exist at the first login.
    #[serde(default)]
    pub manifests: Vec<Value>,
    /// Files on the host, by path.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// Clients that send requests.
    #[serde(default)]
    pub load: Vec<Load>,
    /// What has happened before the first login, which comes a minute after the last entry.
    #[serde(default)]
    pub timeline: Vec<TimelineEntry>,
}

/// A piece of help.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Hint {
    /// Only when a check holds.
    When {
        /// A check, as in a goal.
        #[serde(deserialize_with = "check::as_expression")]
        #[schemars(with = "Check")]
        when: String,
        /// What is said then.
        say: Text,
        /// What is said otherwise.
        otherwise: Text,
    },
    /// Always the same.
    // Last, because any mapping of strings is a text.
    Plain(Text),
}

impl Hint {
    pub(super) fn text(&self, condition_holds: bool) -> &Text {
        match self {
            Self::When { otherwise, .. } if !condition_holds => otherwise,
            Self::Plain(say) | Self::When { say, .. } => say,
        }
    }
}

/// A way to reach every goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Solution {
    /// What it is called: `podlab run NAME --solution lower-request`.
    pub name: String,
    /// Commands of one bash on the workstation, such as `kubectl …`, `wait 30s`, `answer 1`.
    pub run: Vec<String>,
}

/// A tempting way that does not solve it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct WrongAnswer {
    /// What it is called.
    pub name: String,
    /// Commands, as in a solution.
    pub run: Vec<String>,
    /// The check by which it is recognised while the learner plays.
    #[serde(deserialize_with = "check::as_expression")]
    #[schemars(with = "Check")]
    pub detect: String,
    /// Why it is no answer.
    pub because: Text,
}

fn default_minutes() -> u32 {
    5
}

fn default_settle() -> Duration {
    Duration(podlab_engine::SimDuration::from_secs(30))
}

fn default_timeout() -> Duration {
    Duration(podlab_engine::SimDuration::from_secs(2))
}

fn default_rate() -> u32 {
    10
}

fn default_namespace() -> String {
    "default".to_owned()
}

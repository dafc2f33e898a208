//! The types in which podlab 0.3 exported a scenario. They cannot get a field, so the format is
//! defined in [`format`](mod@crate::format), which also says what each field means.
//!
//! A program may edit [`Scenario::file`](crate::Scenario::file) before it plays the scenario. When a
//! run opens, those edits are carried over to today's types.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_cluster::{ClusterSpec, Fault};
use podlab_machine::image::{Behaviour, ImageSpec};

use crate::assessment::Assessment;
use crate::format::{self, default_minutes, default_settle};
pub use crate::format::{
    ApiVersion, Duration, FileKind, Hint, Load, Metadata, Solution, WrongAnswer,
};
use crate::snapshot::Snapshot;
use crate::text::Text;

/// A lesson in one YAML file: a cluster, a story, goals, hints, solutions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ScenarioFile {
    pub api_version: ApiVersion,
    pub kind: FileKind,
    pub metadata: Metadata,
    pub spec: ScenarioSpec,
}

/// The lesson itself.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ScenarioSpec {
    pub title: Text,
    #[serde(default)]
    pub summary: Text,
    #[serde(default = "default_minutes")]
    pub minutes: u32,
    #[serde(default)]
    pub maps: Vec<String>,
    #[serde(default)]
    pub cluster: ClusterSpec,
    #[serde(default)]
    pub manifests: Vec<Value>,
    #[serde(default)]
    pub images: Vec<ImageSpec>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub behaviours: Vec<Behaviour>,
    #[serde(default, skip_serializing_if = "Snapshot::is_empty")]
    pub snapshot: Snapshot,
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    #[serde(default)]
    pub load: Vec<Load>,
    #[serde(default = "default_settle")]
    pub settle: Duration,
    #[serde(default)]
    pub fast_start: bool,
    #[serde(default)]
    pub timeline: Vec<TimelineEntry>,
    pub steps: Vec<Step>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub assessment: Option<Assessment>,
    #[serde(default)]
    pub solutions: Vec<Solution>,
    #[serde(default)]
    pub wrong: Vec<WrongAnswer>,
    #[serde(default)]
    pub debrief: Text,
}

/// Something that happens by itself.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimelineEntry {
    pub at: Duration,
    #[serde(default)]
    pub fault: Option<Fault>,
    #[serde(default)]
    pub apply: Vec<Value>,
    #[serde(default)]
    pub run: Vec<String>,
}

/// One step of the story.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Step {
    pub say: Text,
    #[serde(default)]
    pub predict: Option<Predict>,
    #[serde(default)]
    pub goal: Option<Goal>,
    #[serde(default)]
    pub hints: Vec<Hint>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub task: Option<Task>,
}

/// A question before the answer can be seen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Predict {
    pub ask: Text,
    pub options: Vec<Text>,
    pub answer: usize,
    #[serde(default)]
    pub because: Text,
}

/// What must be true.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(from = "format::Goal")]
pub struct Goal {
    pub title: Text,
    pub expr: String,
    pub hold: Option<Duration>,
    pub within: Option<Duration>,
    pub always: Option<String>,
}

/// A step of an assessment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Task {
    pub points: u32,
    #[serde(default)]
    pub review: Vec<String>,
    #[serde(default)]
    pub load: Option<String>,
    #[serde(default, skip_serializing_if = "Text::is_empty")]
    pub explanation: Text,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub competency: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub host: Option<Box<Host>>,
}

/// The machine on which a task of an exam is done, with a cluster of its own.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[non_exhaustive]
pub struct Host {
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster: Option<ClusterSpec>,
    #[serde(default)]
    pub manifests: Vec<Value>,
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    #[serde(default)]
    pub load: Vec<Load>,
    #[serde(default)]
    pub timeline: Vec<TimelineEntry>,
}

// `Task` is `Eq`. Nothing that is read from YAML differs from itself, as NaN would.
impl Eq for Host {}

impl ScenarioFile {
    /// `file` has passed the loader, which checks the answers to its questions.
    pub(crate) fn of(file: format::ScenarioFile) -> Self {
        let format::ScenarioFile { api_version, kind, metadata, spec } = file;
        let spec = ScenarioSpec {
            title: spec.title,
            summary: spec.summary,
            minutes: spec.minutes,
            maps: spec.maps,
            cluster: spec.cluster,
            manifests: spec.manifests,
            images: spec.images.into_iter().map(|image| image.spec).collect(),
            behaviours: spec.behaviours,
            snapshot: spec.snapshot,
            files: spec.files,
            load: spec.load,
            settle: spec.settle,
            fast_start: spec.fast_start,
            timeline: spec.timeline.into_iter().map(timeline_entry).collect(),
            steps: spec.steps.into_iter().map(step).collect(),
            assessment: spec.assessment,
            solutions: spec.solutions,
            wrong: spec.wrong,
            debrief: spec.debrief,
        };
        Self { api_version, kind, metadata, spec }
    }
}

fn timeline_entry(entry: format::TimelineEntry) -> TimelineEntry {
    TimelineEntry { at: entry.at.span, fault: entry.fault, apply: entry.apply, run: entry.run }
}

fn step(step: format::Step) -> Step {
    Step {
        say: step.say,
        predict: step.predict.map(predict),
        goal: step.goal.map(Goal::from),
        hints: step.hints,
        task: step.task.map(task),
    }
}

fn predict(predict: format::Predict) -> Predict {
    Predict {
        answer: predict.right_index().expect("the loader has found the answer among the options"),
        ask: predict.ask,
        options: predict.options.into_iter().map(|option| option.say).collect(),
        because: predict.because,
    }
}

impl From<format::Goal> for Goal {
    fn from(goal: format::Goal) -> Self {
        let format::Goal { title, expr, hold, within, always, .. } = goal;
        Self { title, expr, hold, within, always }
    }
}

fn task(task: format::Task) -> Task {
    Task {
        points: task.points,
        review: task.review,
        load: task.load,
        explanation: task.explanation,
        competency: task.competency,
        host: task.host.map(|written| Box::new(host(*written))),
    }
}

fn host(host: format::Host) -> Host {
    Host {
        name: host.name,
        cluster: host.cluster,
        manifests: host.manifests,
        files: host.files,
        load: host.load,
        timeline: host.timeline.into_iter().map(timeline_entry).collect(),
    }
}

//! An entry of the timeline.

use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, de};
use serde_json::{Value, json};

use podlab_cluster::{Fault, NodePool};
use podlab_engine::SimDuration;

use super::amount::Amount;
use super::check::Check;
use super::time::{Duration, Offset};
use super::{Expectation, Goal, Hint, Predict};
use crate::text::Text;

/// Something that happens by itself.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimelineEntry {
    /// When, counted from the learner's arrival: `30s` after it, `-2m` before it.
    pub at: Offset,
    /// The number of a step, from 1. The timeline pauses before this entry until the learner has
    /// answered that step's question. If the step has no question, it pauses until the step is done.
    #[serde(default)]
    pub after_step: Option<usize>,
    /// What happens next, and what to watch, in Markdown. The app pauses before the entry to show it.
    #[serde(default)]
    pub(crate) say: Text,
    /// A question that is asked before the entry runs, and answered after its result.
    #[serde(default)]
    pub(crate) predict: Option<Predict>,
    /// What the viewer has to make true after the entry has run. Until then the cluster keeps
    /// running, and the timeline waits.
    #[serde(default)]
    pub(crate) goal: Option<Goal>,
    /// Help with the goal, from a nudge to the whole answer.
    #[serde(default)]
    pub(crate) hints: Vec<Hint>,
    /// Commands that reach the goal, one after another. `podlab run` plays them.
    #[serde(default)]
    pub(crate) solution: Vec<String>,
    /// A failure of the lab, such as `pending` or `sigterm`. `podlab break` lists them.
    #[serde(default, rename = "break")]
    pub failure: Option<String>,
    /// What the failure happens to, such as `web`, `service/web` or `shop/deployment/web`; the
    /// likeliest target when absent.
    #[serde(default)]
    pub target: Option<String>,
    /// How many Pods `sigterm` or `slow` strikes: a number, or a share of the ready ones.
    #[serde(default)]
    pub count: Option<Amount>,
    /// How much later each request arrives under the failure `slow`; 300ms when absent.
    #[serde(default)]
    pub delay: Option<Duration>,
    /// With `times`: the entry is repeated at this interval.
    #[serde(default)]
    pub every: Option<Duration>,
    /// With `every`: how often the entry happens in all.
    #[serde(default)]
    pub times: Option<u32>,
    /// The failure or the fault is repaired this long after it has begun.
    #[serde(default, rename = "for")]
    pub lasts: Option<Duration>,
    /// The impact that this entry must have. If it only has a `goal`, that of its `solution`.
    #[serde(default)]
    pub expect: Option<Expectation>,
    /// What breaks or is mended.
    #[serde(default)]
    pub fault: Option<Fault>,
    /// Manifests that someone else applies.
    #[serde(default)]
    pub apply: Vec<Value>,
    /// Commands that someone else runs, as the administrator.
    #[serde(default)]
    pub run: Vec<String>,
    /// Nodes that join the cluster: a number of nodes like its first, or a pool as in `cluster`.
    #[serde(default)]
    pub add_nodes: Option<NewNodes>,
    /// What has to be true at this time.
    #[serde(default)]
    pub check: Option<Check>,
}

impl TimelineEntry {
    /// Whether it changes or checks the cluster by itself.
    pub(crate) fn has_deed(&self) -> bool {
        self.failure.is_some()
            || self.fault.is_some()
            || self.add_nodes.is_some()
            || self.check.is_some()
            || !self.apply.is_empty()
            || !self.run.is_empty()
    }

    /// The fault, the manifests and the commands of each entry, to search them for names.
    pub(crate) fn changes(timeline: &[Self]) -> Value {
        timeline.iter().map(|entry| json!([entry.fault, entry.apply, entry.run])).collect()
    }
}

#[derive(Clone, Debug, JsonSchema)]
#[serde(untagged)]
pub enum NewNodes {
    Count(u32),
    Pool(Box<NodePool>),
}

impl TimelineEntry {
    /// When it happens for the last time.
    pub(crate) fn last_at(&self) -> SimDuration {
        let repeats = self.times.map_or(0, |times| times.saturating_sub(1));
        let later = self.every.map_or(0, |it| it.0.as_micros().saturating_mul(repeats.into()));
        SimDuration::from_micros(self.at.span.0.as_micros().saturating_add(later))
    }
}

impl<'de> Deserialize<'de> for NewNodes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        if value.is_object() {
            return podlab_model::from_value(value)
                .map(Self::Pool)
                .map_err(|it| de::Error::custom(it.message));
        }
        value.as_u64().and_then(|it| it.try_into().ok()).map(Self::Count).ok_or_else(|| {
            de::Error::custom(format!("{value} is neither a number nor one pool; use a value such as 2 or {{name: large, count: 2}}"))
        })
    }
}

//! An entry of the timeline, and what it expects of its failure.

use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, de};
use serde_json::{Value, json};

use podlab_cluster::{Fault, NodePool};
use podlab_engine::SimDuration;

use super::amount::Amount;
use super::check::Check;
use super::time::{Duration, Offset, span_of};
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
    /// In an experiment: what happens next, and what to watch. The app pauses before the entry to show it.
    #[serde(default)]
    pub say: Text,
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
    /// In an experiment: what this entry may cost.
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
    /// In an experiment: what has to be true at this time.
    #[serde(default)]
    pub check: Option<Check>,
}

impl TimelineEntry {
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

/// What a failure may cost. A cost that was not measured never meets its expectation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Expectation {
    /// The visitors lose at most this many requests, or this share of them.
    pub requests_lost: Option<Amount>,
    /// 99 of 100 requests take at most this long.
    pub latency_p99: Option<Duration>,
    /// Whether a database or a volume loses its data.
    pub data_lost: Option<bool>,
    /// Whether all is well again when the account ends.
    pub recovered: Option<bool>,
    /// All is well again after at most this many seconds.
    #[serde(deserialize_with = "seconds")]
    #[schemars(extend("type" = ["integer", "string"]))]
    pub seconds_to_recover: Option<u64>,
    /// The workload has no ready Pod for at most this many seconds.
    #[serde(deserialize_with = "seconds")]
    #[schemars(extend("type" = ["integer", "string"]))]
    pub seconds_without_pod: Option<u64>,
    /// kubectl can change nothing for at most this many seconds.
    #[serde(deserialize_with = "seconds")]
    #[schemars(extend("type" = ["integer", "string"]))]
    pub seconds_without_changes: Option<u64>,
    /// The slowest container stops within this many seconds.
    #[serde(deserialize_with = "seconds")]
    #[schemars(extend("type" = ["integer", "string"]))]
    pub seconds_to_stop: Option<u64>,
    /// The slowest container exits with this code.
    pub exit_code: Option<i32>,
    /// Whether the failure's last command fails, such as the drain or the search for lost data.
    pub check_failed: Option<bool>,
    /// The visitors send at most this many requests while the account lasts.
    pub requests_sent: Option<u64>,
    /// The account ends after at most this many seconds.
    #[serde(deserialize_with = "seconds")]
    #[schemars(extend("type" = ["integer", "string"]))]
    pub seconds_watched: Option<u64>,
}

/// `30`, or the same with its unit.
fn seconds<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u64>, D::Error> {
    let value = Value::deserialize(deserializer)?;
    let whole = span_of(&value).filter(|span| *span == SimDuration::from_secs(span.as_secs()));
    match value.as_u64().or(whole.map(SimDuration::as_secs)) {
        None if !value.is_null() => Err(de::Error::custom(format!(
            "{value} is not a number of seconds; use a value such as 30 or 2m"
        ))),
        seconds => Ok(seconds),
    }
}

//! An entry of the timeline, and what it expects of its failure.

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use podlab_cluster::Fault;

use super::time::{Duration, Offset};

/// Something that happens by itself.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimelineEntry {
    /// When, counted from the learner's arrival: `30s` after it, `-2m` before it.
    pub at: Offset,
    /// A failure of the lab, such as `pending` or `sigterm`. `podlab break` lists them.
    #[serde(default, rename = "break")]
    pub failure: Option<String>,
    /// What the failure happens to, such as `web`, `service/web` or `shop/deployment/web`; the
    /// likeliest target when absent.
    #[serde(default)]
    pub target: Option<String>,
    /// The failure is repaired this long after it has begun.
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
}

/// What a failure may cost. A cost that was not measured never meets its expectation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Expectation {
    /// The visitors lose at most this many requests.
    pub requests_lost: Option<u64>,
    /// Whether all is well again when the account ends.
    pub recovered: Option<bool>,
    /// All is well again after at most this many seconds.
    pub seconds_to_recover: Option<u64>,
    /// The workload has no ready Pod for at most this many seconds.
    pub seconds_without_pod: Option<u64>,
    /// kubectl can change nothing for at most this many seconds.
    pub seconds_without_changes: Option<u64>,
    /// The slowest container stops within this many seconds.
    pub seconds_to_stop: Option<u64>,
    /// The slowest container exits with this code.
    pub exit_code: Option<i32>,
    /// Whether the failure's last command fails, such as the drain or the search for lost data.
    pub check_failed: Option<bool>,
    /// The visitors send at most this many requests while the account lasts.
    pub requests_sent: Option<u64>,
    /// The account ends after at most this many seconds.
    pub seconds_watched: Option<u64>,
}

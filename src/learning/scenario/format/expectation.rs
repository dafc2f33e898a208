//! The impact that an entry of a timeline, a whole run or a failure of a challenge must have.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{self, DeserializeOwned};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use podlab_engine::SimDuration;

use super::amount::Amount;
use super::comparison::Operator;
use super::time::{Duration, span_of};

/// The impact of a failure. A number is an upper limit; a comparison such as ">= 1" asserts that
/// there is an impact. What was not measured never meets its expectation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Expectation {
    /// The number of failed requests, or their share.
    pub requests_lost: Option<Bound<Amount>>,
    /// The time within which 99 of 100 requests are answered.
    pub latency_p99: Option<Bound<Duration>>,
    /// Whether a database or a volume loses its data.
    pub data_lost: Option<bool>,
    /// Whether everything is healthy again in the end.
    pub recovered: Option<bool>,
    /// The time until everything is healthy again.
    pub seconds_to_recover: Option<Bound<Seconds>>,
    /// The time for which the workload has no ready Pod.
    pub seconds_without_pod: Option<Bound<Seconds>>,
    /// The time for which the API server rejects writes.
    pub seconds_without_changes: Option<Bound<Seconds>>,
    /// The time that the slowest container takes to stop.
    pub seconds_to_stop: Option<Bound<Seconds>>,
    /// The exit code of the slowest container. A number must match exactly.
    pub exit_code: Option<Bound<ExitCode>>,
    /// Whether a command fails, such as the drain or the search for lost data.
    pub check_failed: Option<bool>,
    /// A command fails, and its output contains this text.
    pub error: Option<String>,
    /// The number of requests that are sent while the entry is watched.
    pub requests_sent: Option<Bound<Count>>,
    /// The time for which the entry is watched.
    pub seconds_watched: Option<Bound<Seconds>>,
}

/// What a figure is compared with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bound<T> {
    pub operator: Operator,
    pub value: T,
}

/// A kind of figure.
trait Operand: DeserializeOwned {
    const NAME: &str;
    /// The meaning of a value without an operator.
    const BARE: Operator = Operator::AtMost;
}

/// `30`, or the same with its unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seconds(pub u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(transparent)]
pub struct ExitCode(pub i32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(transparent)]
pub struct Count(pub u64);

impl Operand for Amount {
    const NAME: &str = "CountOrShare";
}

impl Operand for Duration {
    const NAME: &str = "Duration";
}

impl Operand for Seconds {
    const NAME: &str = "Seconds";
}

impl Operand for Count {
    const NAME: &str = "Count";
}

impl Operand for ExitCode {
    const NAME: &str = "ExitCode";
    const BARE: Operator = Operator::Equal;
}

impl<T> Bound<T> {
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Bound<U> {
        Bound { operator: self.operator, value: convert(self.value) }
    }
}

impl Expectation {
    /// Whether a command is meant to fail; `None` if it does not say.
    #[must_use]
    pub fn expects_failed_command(&self) -> Option<bool> {
        self.check_failed.or(self.error.is_some().then_some(true))
    }

    #[must_use]
    pub fn counts_requests(&self) -> bool {
        self.requests_lost.is_some() || self.latency_p99.is_some()
    }
}

impl<'de, T: Operand> Deserialize<'de> for Bound<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let written = Value::deserialize(deserializer)?;
        let (operator, operand) = match written.as_str().map(str::trim).and_then(Operator::split) {
            Some((operator, text)) => {
                (operator, text.parse::<i64>().map_or_else(|_| text.into(), Value::from))
            }
            None => (T::BARE, written),
        };
        Ok(Self { operator, value: T::deserialize(operand).map_err(de::Error::custom)? })
    }
}

impl<T: Operand> JsonSchema for Bound<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        format!("{}Bound", T::NAME).into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": ["integer", "string"], "pattern": "^ *([<>=!]=|[<>])? *[0-9]"})
    }
}

impl<'de> Deserialize<'de> for Seconds {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        let whole = span_of(&value).filter(|span| *span == SimDuration::from_secs(span.as_secs()));
        value.as_u64().or(whole.map(SimDuration::as_secs)).map(Self).ok_or_else(|| {
            de::Error::custom(format!(
                "{value} is not a number of seconds; use a value such as 30, 2m or \">= 30\""
            ))
        })
    }
}

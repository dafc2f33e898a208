//! Times as a scenario writes them.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::Value;

use podlab_engine::SimDuration;

const SPAN_PATTERN: &str = r"([0-9]+(\.[0-9]+)?(us|µs|ms|s|m|h))+";

/// A span of time as Go writes it: `30s`, `1m30s`, `500ms`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Duration(pub SimDuration);

/// A time that counts from the learner's arrival: `30s` is after it, and `-2m` before it.
#[derive(Clone, Copy, Debug)]
pub struct Offset {
    pub span: Duration,
    pub is_before_arrival: bool,
}

impl Serialize for Duration {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Duration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        value.as_str().and_then(SimDuration::parse).map(Self).ok_or_else(|| no_duration(&value))
    }
}

impl<'de> Deserialize<'de> for Offset {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        let unsigned = value.as_str().and_then(|text| text.strip_prefix('-'));
        let span = unsigned.or(value.as_str()).and_then(SimDuration::parse);

        let span = span.map(Duration).ok_or_else(|| no_duration(&value))?;
        Ok(Self { span, is_before_arrival: unsigned.is_some() })
    }
}

fn no_duration<E: de::Error>(value: &Value) -> E {
    E::custom(format!("{value} is no duration; write it like 500ms, 30s or 1m30s"))
}

impl JsonSchema for Duration {
    fn schema_name() -> Cow<'static, str> {
        "Duration".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "pattern": format!("^{SPAN_PATTERN}$"),
            "description": "A span of time as Go writes it: 30s, 1m30s, 500ms."})
    }
}

impl JsonSchema for Offset {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Offset".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "pattern": format!("^-?{SPAN_PATTERN}$")})
    }
}

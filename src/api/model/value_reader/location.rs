//! Path tracking and error messages for the deserializer.

use std::fmt;

use serde::de::{self, Unexpected};
use serde_json::Value;

use crate::decode::DecodeError;

/// The path of a value, as a linked list up to the root.
pub(super) struct Location<'p> {
    pub(super) parent: Option<&'p Location<'p>>,
    pub(super) step: Step<'p>,
}

pub(super) enum Step<'p> {
    Field(&'p str),
    Item(usize),
}

impl<'p> Location<'p> {
    pub(super) fn child(&'p self, step: Step<'p>) -> Self {
        Self { parent: Some(self), step }
    }
}

/// `spec.containers[0].name`
impl fmt::Display for Location<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(parent) = self.parent else { return Ok(()) };
        parent.fmt(f)?;
        match self.step {
            Step::Field(name) if parent.parent.is_none() => f.write_str(name),
            Step::Field(name) => write!(f, ".{name}"),
            Step::Item(index) => write!(f, "[{index}]"),
        }
    }
}

impl DecodeError {
    /// Sets the error's path, unless a deeper one is already set.
    pub(super) fn at(mut self, location: &Location<'_>) -> Self {
        if self.path.is_empty() {
            self.path = location.to_string();
        }
        self
    }
}

/// Source of the messages: `serde_json`, `error.rs`.
impl de::Error for DecodeError {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self { path: String::new(), message: message.to_string() }
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        Self::custom(format_args!("invalid type: {}, expected {expected}", JsonUnexpected(found)))
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        Self::custom(format_args!("invalid value: {}, expected {expected}", JsonUnexpected(found)))
    }
}

/// Displays an unexpected value in JSON terms.
struct JsonUnexpected<'a>(Unexpected<'a>);

impl fmt::Display for JsonUnexpected<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Unexpected::Unit => f.write_str("null"),
            Unexpected::Float(number) => write!(f, "floating point `{}`", Value::from(number)),
            other => other.fmt(f),
        }
    }
}

pub(super) fn unexpected(value: &Value) -> Unexpected<'_> {
    match value {
        Value::Null => Unexpected::Unit,
        Value::Bool(value) => Unexpected::Bool(*value),
        Value::Number(number) => match (number.as_u64(), number.as_i64()) {
            (Some(number), _) => Unexpected::Unsigned(number),
            (None, Some(number)) => Unexpected::Signed(number),
            (None, None) => Unexpected::Float(number.as_f64().unwrap_or(f64::NAN)),
        },
        Value::String(text) => Unexpected::Str(text),
        Value::Array(_) => Unexpected::Seq,
        Value::Object(_) => Unexpected::Map,
    }
}

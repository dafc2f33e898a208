//! What goes wrong while a filter runs, in jq's words.

use crate::json::{ReadError, Value};
use crate::limits::Refusal;

#[derive(Clone, Debug)]
pub(super) enum Error {
    /// What `try` catches.
    Thrown(Value),
    Refused(Refusal),
}

pub(super) type Outcome<T = Value> = Result<T, Error>;

impl Error {
    pub(super) fn new(message: impl Into<String>) -> Self {
        Self::Thrown(message.into().into())
    }

    /// Source: `type_error` in jq's `builtin.c`.
    pub(super) fn about(value: &Value, complaint: &str) -> Self {
        Self::new(format!("{} {complaint}", describe(value)))
    }

    pub(super) fn about_both(left: &Value, right: &Value, complaint: &str) -> Self {
        Self::new(format!("{} and {} {complaint}", describe(left), describe(right)))
    }

    pub(super) fn not_iterable(value: &Value) -> Self {
        Self::new(format!("Cannot iterate over {}", describe(value)))
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<ReadError> for Error {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Syntax(message) => Self::new(message),
            ReadError::Refused(refusal) => Self::Refused(refusal),
        }
    }
}

/// As in `string ("abcdefghij...)`.
pub(super) fn describe(value: &Value) -> String {
    format!("{} ({})", value.kind(), shorten(value, 14))
}

/// JSON of at most so many bytes. Source: `jv_dump_string_trunc`.
pub(super) fn shorten(value: &Value, bytes: usize) -> String {
    let text = beginning(value, &mut bytes.clone()).to_string();
    if text.len() <= bytes {
        return text;
    }
    format!("{}...", String::from_utf8_lossy(&text.as_bytes()[..bytes - 3]))
}

/// A value whose JSON starts like that of `value`, so that `.[]?` need not print a large one.
fn beginning(value: &Value, values_left: &mut usize) -> Value {
    let mut children = Vec::new();
    while let Some(child) = value.child(children.len()).filter(|_| *values_left > 0) {
        *values_left -= 1;
        children.push(beginning(child, values_left));
    }

    match value {
        Value::String(text) => text[..text.floor_char_boundary(64)].into(),
        Value::Array(_) => children.into(),
        Value::Object(object) => {
            let members: Vec<(&str, Value)> =
                object.keys().map(|key| &**key).zip(children).collect();
            Value::object(&members)
        }
        _ => value.clone(),
    }
}

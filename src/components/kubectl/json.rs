//! Reading and writing the fields of untyped objects.

use serde_json::Value;

/// The string at a JSON pointer; empty if there is none.
pub(crate) fn text_at<'v>(value: &'v Value, pointer: &str) -> &'v str {
    value.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// The items of a list; none if the value is no list.
pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A number if the text is one, as for a port that may also have a name.
pub(crate) fn int_or_string(text: &str) -> Value {
    match text.parse::<i32>() {
        Ok(number) => number.into(),
        Err(_) => text.into(),
    }
}

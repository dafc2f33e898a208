//! Go's error messages for invalid JSON and invalid base64.
//!
//! Source: `encoding/json/{scanner,decode}.go`, `encoding/base64`, `CorruptInputError`.

use serde_json::Value;

/// How Go's `cannot unmarshal` names the type of a value.
#[must_use]
pub fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// The error for a whole document that does not fit `go_type`.
#[must_use]
pub fn value_mismatch(found: &Value, go_type: &str) -> String {
    format!("json: cannot unmarshal {} into Go value of type {go_type}", type_name(found))
}

/// The error for a field that does not fit `go_type`. `field` is the struct that has it and its path
/// in the document, as in `DeploymentSpec.spec.replicas`.
#[must_use]
pub fn field_mismatch(found: &Value, field: &str, go_type: &str) -> String {
    described_field_mismatch(type_name(found), field, go_type)
}

/// Like [`field_mismatch`], for a value that is already put into words, such as `number 1.5`.
#[must_use]
pub fn described_field_mismatch(found: &str, field: &str, go_type: &str) -> String {
    format!("json: cannot unmarshal {found} into Go struct field {field} of type {go_type}")
}

/// The error for a document that is no object, and so has no kind. Source: apimachinery's
/// `SimpleMetaFactory.Interpret`.
#[must_use]
pub fn no_version_and_kind(found: &Value) -> String {
    let go_type = concat!(
        r#"struct { APIVersion string "json:\"apiVersion,omitempty\""; "#,
        r#"Kind string "json:\"kind,omitempty\"" }"#
    );
    format!("couldn't get version/kind; json parse error: {}", value_mismatch(found, go_type))
}

/// Translates a syntax error in `text` to its byte offset and Go's message.
#[must_use]
pub fn describe(text: &str, error: &serde_json::Error) -> (usize, String) {
    let line_start: usize =
        text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let mut offset = (line_start + error.column().saturating_sub(1)).min(text.len());
    // serde_json counts columns in bytes, and may point into a character.
    while !text.is_char_boundary(offset) {
        offset -= 1;
    }

    if error.is_eof() {
        return (offset, "unexpected end of JSON input".into());
    }

    let ch = text[offset..].chars().next().unwrap_or('\0');
    let quoted = match ch {
        '\'' => r"'\''".to_owned(),
        '"' => "'\"'".to_owned(),
        _ => format!("{ch:?}"),
    };

    let message = error.to_string();
    let context =
        match message.rsplit_once(" at line").map_or(message.as_str(), |(reason, _)| reason) {
            "key must be a string" => "looking for beginning of object key string",
            "trailing comma" if ch == '}' => "looking for beginning of object key string",
            "expected `,` or `}`" => "after object key:value pair",
            "expected `,` or `]`" => "after array element",
            "expected `:`" => "after object key",
            "expected value" | "trailing comma" => "looking for beginning of value",
            "trailing characters" => "after top-level value",
            "invalid number" => "in numeric literal",
            reason if reason.starts_with("control character") => "in string literal",
            "invalid escape" => "in string escape code",
            reason => return (offset, reason.to_owned()),
        };
    (offset, format!("invalid character {quoted} {context}"))
}

/// Translates a message of the `base64` crate to Go's; `None` for any other message.
#[must_use]
pub fn describe_base64(message: &str) -> Option<String> {
    let is_base64 =
        message.starts_with("Invalid symbol") || message.starts_with("Invalid last symbol");
    let at = match message.rsplit_once("offset ") {
        Some((_, at)) if is_base64 => at.trim_end_matches('.').parse().ok()?,
        _ => message
            .strip_prefix("Invalid input length: ")
            // Go names the start of the incomplete group of four.
            .map(|length| length.parse::<usize>().unwrap_or(0) / 4 * 4)?,
    };
    Some(format!("illegal base64 data at input byte {at}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_match_go() {
        let message_for = |text: &str| {
            describe(text, &serde_json::from_str::<serde_json::Value>(text).unwrap_err()).1
        };
        assert_eq!(message_for("x"), "invalid character 'x' looking for beginning of value");
        assert_eq!(
            message_for("{\"a\": 1 \"b\"}"),
            "invalid character '\"' after object key:value pair"
        );
        assert_eq!(message_for("{"), "unexpected end of JSON input");
        assert_eq!(
            describe_base64("Invalid symbol 32, offset 3.").unwrap(),
            "illegal base64 data at input byte 3"
        );
        assert_eq!(describe_base64("invalid type: integer"), None);
    }
}

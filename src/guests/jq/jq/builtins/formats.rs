//! `@csv`, `@base64` and the other formats.

use crate::encoding::{Base64Error, from_base64, to_base64};
use crate::jq::error::{Error, Outcome};
use crate::json::Value;
use podlab_engine::percent;

/// Characters, and what is written for them.
type Escapes = &'static [(char, &'static str)];

const HTML: Escapes =
    &[('&', "&amp;"), ('<', "&lt;"), ('>', "&gt;"), ('\'', "&apos;"), ('"', "&quot;")];

/// A format that puts the items of an array on one line.
struct Row {
    separator: &'static str,
    quote: &'static str,
    escapes: Escapes,
    null: &'static str,
    complaint: &'static str,
}

const CSV: Row = Row {
    separator: ",",
    quote: "\"",
    escapes: &[('"', "\"\"")],
    null: "",
    complaint: "is not valid in a csv row",
};
const TSV: Row = Row {
    separator: "\t",
    quote: "",
    escapes: &[('\t', "\\t"), ('\r', "\\r"), ('\n', "\\n"), ('\\', "\\\\")],
    ..CSV
};
const SH: Row = Row {
    separator: " ",
    quote: "'",
    escapes: &[('\'', "'\\''")],
    null: "null",
    complaint: "can not be escaped for shell",
};

pub(super) fn format(input: Value, args: &[Value]) -> Outcome {
    let name = args[0].as_str().ok_or_else(|| Error::about(&args[0], "is not a valid format"))?;

    Ok(Value::from(match (name, input.as_array()) {
        ("csv", Some(items)) => CSV.format(items)?,
        ("tsv", Some(items)) => TSV.format(items)?,
        ("csv" | "tsv", None) => {
            return Err(Error::about(&input, &format!("cannot be {name}-formatted, only array")));
        }
        ("sh", items) => SH.format(items.unwrap_or(std::slice::from_ref(&input)))?,
        ("json", _) => input.to_string(),
        ("text", _) => text(&input),
        ("html", _) => escape(&text(&input), HTML),
        ("uri", _) => percent::encode(text(&input).as_bytes()),
        ("base64", _) => to_base64(&text(&input)),
        ("base64d", _) => from_base64(&text(&input)).map_err(|error| {
            let complaint = match error {
                Base64Error::Illegal(_) => "is not valid base64 data",
                Base64Error::Trailing => "trailing base64 byte found",
            };
            Error::about(&text(&input).into(), complaint)
        })?,
        _ => return Err(Error::new(format!("{name} is not a valid format"))),
    }))
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn escape(text: &str, escapes: Escapes) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match escapes.iter().find(|(special, _)| *special == character) {
            Some((_, written)) => escaped.push_str(written),
            None if character == '\0' => escaped.push_str("\\0"),
            None => escaped.push(character),
        }
    }
    escaped
}

impl Row {
    fn format(&self, items: &[Value]) -> Outcome<String> {
        let mut cells = Vec::new();
        for item in items {
            cells.push(match item {
                Value::Array(_) | Value::Object(_) => {
                    return Err(Error::about(item, self.complaint));
                }
                Value::String(text) => {
                    [self.quote, &escape(text, self.escapes), self.quote].concat()
                }
                _ if item.is_null() || item.as_number().is_some_and(f64::is_nan) => {
                    self.null.to_owned()
                }
                _ => item.to_string(),
            });
        }
        Ok(cells.join(self.separator))
    }
}

//! JSON as Go's `encoding/json` writes it: keys sorted, `<`, `>` and `&` escaped, floats in Go's
//! notation.
//!
//! Compact in annotations and on the wire, indented by four spaces for `-o json`.

use serde_json::Value;

use super::yaml::number_text;

const INDENT: usize = 4;

/// Encodes without whitespace, as in `kubectl.kubernetes.io/last-applied-configuration`.
#[must_use]
pub fn compact(value: &Value) -> String {
    match value {
        Value::Array(items) => {
            format!("[{}]", items.iter().map(compact).collect::<Vec<_>>().join(","))
        }
        Value::Object(pairs) => {
            let pairs =
                pairs.iter().map(|(key, value)| format!("{}:{}", quote(key), compact(value)));
            format!("{{{}}}", pairs.collect::<Vec<_>>().join(","))
        }
        scalar => format_scalar(scalar),
    }
}

/// Encodes like `-o json`, with a trailing newline.
#[must_use]
pub fn pretty(value: &Value) -> String {
    let mut text = String::new();
    write_indented(&mut text, value, 0);
    text.push('\n');
    text
}

/// Indents JSON by two spaces and keeps the order of its fields, like Go's `json.Indent`.
#[must_use]
pub fn indent(json: &str) -> String {
    let mut text = String::new();
    let mut depth = 0_usize;
    let mut in_string = false;

    let mut chars = json.trim().chars().peekable();
    while let Some(ch) = chars.next() {
        // White space that follows outside a string is dropped.
        if in_string == (ch == '"') {
            while chars.next_if(char::is_ascii_whitespace).is_some() {}
        }
        if !in_string && matches!(ch, '}' | ']') {
            depth = depth.saturating_sub(1);
            new_line(&mut text, 2 * depth);
        }

        text.push(ch);
        match ch {
            '"' => in_string.toggle(),
            '\\' => text.extend(chars.next()),
            _ if in_string => {}
            // An empty object or list stays on one line.
            '{' | '[' if matches!(chars.peek(), Some('}' | ']')) => text.extend(chars.next()),
            '{' | '[' => {
                depth += 1;
                new_line(&mut text, 2 * depth);
            }
            ',' => new_line(&mut text, 2 * depth),
            ':' => text.push(' '),
            _ => {}
        }
    }
    text
}

fn write_indented(text: &mut String, value: &Value, depth: usize) {
    let (open, close, count) = match value {
        Value::Array(items) if !items.is_empty() => ('[', ']', items.len()),
        Value::Object(pairs) if !pairs.is_empty() => ('{', '}', pairs.len()),
        Value::Array(_) => return text.push_str("[]"),
        Value::Object(_) => return text.push_str("{}"),
        scalar => return text.push_str(&format_scalar(scalar)),
    };

    text.push(open);
    let items = value.as_array().into_iter().flatten().map(|item| (None, item));
    let pairs = value.as_object().into_iter().flatten().map(|(key, item)| (Some(key), item));
    for (index, (key, item)) in items.chain(pairs).enumerate() {
        new_line(text, (depth + 1) * INDENT);
        if let Some(key) = key {
            text.push_str(&quote(key));
            text.push_str(": ");
        }
        write_indented(text, item, depth + 1);
        if index + 1 < count {
            text.push(',');
        }
    }

    new_line(text, depth * INDENT);
    text.push(close);
}

fn new_line(text: &mut String, spaces: usize) {
    text.push('\n');
    text.extend(std::iter::repeat_n(' ', spaces));
}

fn format_scalar(value: &Value) -> String {
    match value {
        Value::Number(number) => number_text(number),
        Value::String(text) => quote(text),
        other => other.to_string(),
    }
}

fn quote(text: &str) -> String {
    let plain = Value::from(text).to_string();
    if !plain.contains(['<', '>', '&', '\u{2028}', '\u{2029}']) {
        return plain;
    }

    // Go escapes these so that the JSON is safe inside HTML and JavaScript.
    let html = plain.replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026");
    html.replace('\u{2028}', "\\u2028").replace('\u{2029}', "\\u2029")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn both_forms_are_those_of_go() {
        let value = json!({"b": [1, 1e20, 1e-7], "a": "x<y>&", "c": {}, "d": [], "e": {"f": null, "g": [{}]}});
        let line = r#"{"a":"x\u003cy\u003e\u0026","b":[1,100000000000000000000,1e-7],"c":{},"d":[],"e":{"f":null,"g":[{}]}}"#;
        assert_eq!(compact(&value), line);
        insta::assert_snapshot!(pretty(&value), @r#"
        {
            "a": "x\u003cy\u003e\u0026",
            "b": [
                1,
                100000000000000000000,
                1e-7
            ],
            "c": {},
            "d": [],
            "e": {
                "f": null,
                "g": [
                    {}
                ]
            }
        }
        "#);
    }
}

//! Writes a scenario as people write one: the names first, and what is short in one line.

use serde_json::{Map, Value, json};

use podlab_engine::Sort;
use podlab_model::yaml;

use crate::report::is_line_break_or_control;

const WIDTH: usize = 120;
/// Fields that come before the others, in this order.
const FIRST_FIELDS: &str = "apiVersion kind name keepsName number hash image namespace container \
    metadata object say title goal expr run detect tags replicas selector node type port path objects workloads";
/// And those that come after them.
const LAST_FIELDS: &str = "nodes template status pods does";
/// What is said above a field of `spec`.
const COMMENTS: [(&str, &str); 6] = [
    (
        "steps",
        "The lesson text is a draft. Describe what happened, and what the learner should find.",
    ),
    ("cluster", "As in a managed cluster, the control plane is not among the nodes."),
    (
        "snapshot",
        "What exists when the learner arrives. A revision and a Pod list only how they differ from the template.",
    ),
    ("manifests", "What exists when the learner arrives."),
    (
        "images",
        "Placeholders for the images that podlab does not know. A tag that is missing here cannot be pulled.",
    ),
    (
        "behaviours",
        "What containers do in place of their command. The first entry that applies counts.",
    ),
];

/// The text of a scenario with these fields in `spec`, in their order.
pub(crate) fn scenario(name: &str, spec: &[(&str, Value)]) -> String {
    let mut text = "apiVersion: podlab.dev/v1\nkind: Scenario\n".to_owned();
    write_field(
        &mut text,
        "metadata",
        &json!({"name": name, "labels": {"track": "incidents", "level": "3"}}),
        0,
    );
    text += "\nspec:";

    for (field, value) in spec {
        if let Some((_, comment)) = COMMENTS.iter().find(|(commented, _)| commented == field) {
            text += &format!("\n\n  # {comment}");
        }
        new_line(&mut text, 2);
        write_field(&mut text, field, value, 2);
    }
    text + "\n"
}

fn new_line(text: &mut String, indent: usize) {
    text.push('\n');
    text.extend(std::iter::repeat_n(' ', indent));
}

fn in_order(fields: &Map<String, Value>) -> Vec<(&String, &Value)> {
    let place = |list: &str, name: &str| list.split_whitespace().position(|field| field == name);
    let mut fields: Vec<_> = fields.iter().collect();
    fields.stable_sort_by_key(|(name, _)| {
        (place(FIRST_FIELDS, name).unwrap_or(usize::MAX), place(LAST_FIELDS, name))
    });
    fields
}

fn write_field(text: &mut String, name: &str, value: &Value, indent: usize) {
    let key = scalar(name);
    *text += &key;
    text.push(':');

    if let Some(line) = in_one_line(value, WIDTH.saturating_sub(indent + key.len() + 2)) {
        *text += &format!(" {line}");
    } else if value.is_string() {
        text.push(' ');
        write_block(text, value, indent + 2);
    } else {
        let inner = if value.is_array() { indent } else { indent + 2 };
        new_line(text, inner);
        write_block(text, value, inner);
    }
}

/// A value that does not fit into one line. The text so far ends at `indent`.
fn write_block(text: &mut String, value: &Value, indent: usize) {
    match value {
        Value::Object(fields) => {
            for (index, (name, value)) in in_order(fields).into_iter().enumerate() {
                if index > 0 {
                    new_line(text, indent);
                }
                write_field(text, name, value, indent);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                if index > 0 {
                    new_line(text, indent);
                }
                *text += "- ";
                match in_one_line(item, WIDTH.saturating_sub(indent + 2)) {
                    Some(line) => *text += &line,
                    None => write_block(text, item, indent + 2),
                }
            }
        }
        lines => {
            let lines = crate::json::text(lines);
            *text += if lines.ends_with('\n') { "|" } else { "|-" };
            for line in lines.lines() {
                new_line(text, if line.is_empty() { 0 } else { indent });
                *text += line;
            }
        }
    }
}

/// `None` if the value is better written as a block.
fn in_one_line(value: &Value, room: usize) -> Option<String> {
    let joined = |parts: &mut dyn Iterator<Item = Option<String>>| {
        let mut line = String::new();
        for part in parts {
            line += if line.is_empty() { "" } else { ", " };
            line += &part?;
            if line.len() + 2 > room {
                return None;
            }
        }
        Some(line)
    };

    match value {
        Value::String(text) => (!suits_a_block(text)).then(|| scalar(text)),
        Value::Array(items) => {
            Some(format!("[{}]", joined(&mut items.iter().map(|it| in_one_line(it, room)))?))
        }
        Value::Object(fields) => {
            let pairs = in_order(fields).into_iter();
            let mut pairs = pairs
                .map(|(name, it)| Some(format!("{}: {}", scalar(name), in_one_line(it, room)?)));
            Some(format!("{{{}}}", joined(&mut pairs)?))
        }
        other => Some(other.to_string()),
    }
}

/// Whether it has lines that a literal block gives back exactly.
fn suits_a_block(text: &str) -> bool {
    text.trim_end().contains('\n')
        && !text.starts_with(char::is_whitespace)
        && !text.trim_suffix('\n').ends_with(char::is_whitespace)
        && !text
            .contains(|letter| is_line_break_or_control(letter) && !matches!(letter, '\n' | '\t'))
}

fn scalar(text: &str) -> String {
    let is_simple = text.chars().all(|it| it.is_ascii_alphanumeric() || " ./_-=".contains(it))
        && !text.starts_with(['-', '=']);
    // kubectl's writer knows which words would be read as something else: `no`, `1e3`.
    if is_simple && yaml::write(&json!(text)).trim_end() == text && !text.is_empty() {
        return text.to_owned();
    }

    let quoted = json!(text).to_string();
    let escaped = quoted.chars().map(|letter| {
        if is_line_break_or_control(letter) {
            format!("\\u{:04x}", u32::from(letter))
        } else {
            letter.to_string()
        }
    });
    escaped.collect()
}

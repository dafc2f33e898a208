//! The generic describer, for kinds without one of their own: prints all fields in alphabetical
//! order.
//!
//! Source: `genericDescriber` and `printUnstructuredContent` of `describe.go`, `fatih/camelcase`.

use serde_json::{Map, Value};

use podlab_engine::Sort;
use podlab_model::patch::go_print;
use podlab_model::{Object, yaml};

use super::writer::DescribeWriter;

/// Fields that are hidden or already in the header.
const SKIPPED: [&str; 5] = [
    ".metadata.managedFields",
    ".metadata.name",
    ".metadata.namespace",
    ".metadata.labels",
    ".metadata.annotations",
];
/// Written in capitals inside a label.
const ACRONYMS: [&str; 4] = ["API", "URL", "UID", "GUID"];

pub(super) fn describe(text: &mut DescribeWriter, object: &Object) {
    text.header(object.meta());
    if let Value::Object(fields) = crate::manifest::value(object) {
        write_fields(text, 0, &fields, "");
    }
}

fn write_fields(text: &mut DescribeWriter, level: usize, fields: &Map<String, Value>, path: &str) {
    let mut names: Vec<&String> = fields.keys().collect();
    names.stable_sort();
    for name in names {
        let path = format!("{path}.{name}");
        if SKIPPED.contains(&path.as_str()) {
            continue;
        }

        match &fields[name] {
            Value::Object(inner) => {
                text.line(level, format_args!("{}:", label(name)));
                write_fields(text, level + 1, inner, &path);
            }
            Value::Array(items) => {
                text.line(level, format_args!("{}:", label(name)));
                for item in items {
                    match item {
                        Value::Object(inner) => write_fields(text, level + 1, inner, &path),
                        other => text.line(level + 1, scalar_text(other)),
                    }
                }
            }
            other => text.line(level, format_args!("{}:\t{}", label(name), scalar_text(other))),
        }
    }
}

/// kubectl reads the object from JSON, where a whole number has no decimal point.
fn scalar_text(value: &Value) -> String {
    value.as_number().map_or_else(|| go_print(value), yaml::number_text)
}

/// `creationTimestamp` as `Creation Timestamp`; names with anything but letters and dashes stay as
/// they are.
fn label(field: &str) -> String {
    if field.chars().any(|letter| !letter.is_alphabetic() && letter != '-') {
        return field.to_owned();
    }

    let words = join_capitals(split_camel_case(field)).into_iter().map(|word| {
        let upper = word.to_uppercase();
        if ACRONYMS.contains(&upper.as_str()) { upper } else { capitalize(&word) }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Several capitals stay with the word that follows them, so `UR`, `Ls` becomes `URLs`.
fn join_capitals(words: Vec<String>) -> Vec<String> {
    let mut joined = Vec::new();
    let mut words = words.into_iter().peekable();
    while let Some(word) = words.next() {
        let is_capitals = word.len() >= 2 && !word.contains(char::is_lowercase);
        let next = words.next_if(|next| is_capitals && next.starts_with(char::is_uppercase));
        joined.push(word + &next.unwrap_or_default());
    }
    joined
}

fn capitalize(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Class {
    Lower,
    Upper,
    Other,
}

impl Class {
    fn of(letter: char) -> Self {
        if letter.is_lowercase() {
            Self::Lower
        } else if letter.is_uppercase() {
            Self::Upper
        } else {
            Self::Other
        }
    }
}

/// `APIServer` becomes `API`, `Server`; `podIPs` becomes `pod`, `I`, `Ps`, as upstream.
fn split_camel_case(field: &str) -> Vec<String> {
    let mut runs: Vec<(Class, String)> = Vec::new();
    for letter in field.chars() {
        match runs.last_mut() {
            Some((last, run)) if *last == Class::of(letter) => run.push(letter),
            _ => runs.push((Class::of(letter), letter.to_string())),
        }
    }

    // The last capital of a run begins the word that follows it.
    for index in 1..runs.len() {
        if let [(Class::Upper, before), (Class::Lower, run)] = &mut runs[index - 1..=index]
            && let Some(last) = before.pop()
        {
            run.insert(0, last);
        }
    }

    runs.into_iter().map(|(_, run)| run).filter(|run| !run.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_split_as_upstream_does() {
        let all = [
            "creationTimestamp",
            "apiVersion",
            "uid",
            "holderIdentity",
            "clusterIPs",
            "x-y",
            "a.b",
            "APIService",
        ];
        let labels = all.map(label);
        assert_eq!(
            labels,
            [
                "Creation Timestamp",
                "API Version",
                "UID",
                "Holder Identity",
                "Cluster I Ps",
                "X - Y",
                "a.b",
                "APIService"
            ]
        );
    }
}

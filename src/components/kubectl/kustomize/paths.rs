//! The dotted paths of `replacements` and `vars`, such as `spec.containers.[name=web].image`.
//!
//! Source: kustomize's `kyaml/utils/pathsplitter.go` and `kyaml/yaml/match.go`.

use serde_json::{Value, json};

use podlab_model::yaml::kyaml;

use super::fields::{self, scalar_text};
use crate::go_regex;

pub(super) const DEFAULT_PATH: &str = "metadata.name";

pub(super) enum Step {
    Field(String),
    Index(usize),
    /// `*`.
    Every,
    /// `[key=value]`; without a key, the element itself is compared.
    Where {
        key: String,
        value: String,
    },
}

/// A dot in brackets does not end a step, as in `annotations.[example.com/team]`.
pub(super) fn steps(path: &str) -> Result<Vec<Step>, String> {
    let mut words: Vec<String> = Vec::new();
    for part in fields::split(path, '.')? {
        match words.last_mut() {
            Some(last) if last.starts_with('[') && !last.ends_with(']') => {
                *last = format!("{last}.{part}");
            }
            _ => words.push(part),
        }
    }

    let step = |word: &String| {
        let inner = word.strip_circumfix('[', ']');
        match (inner, inner.and_then(|inner| inner.split_once('='))) {
            (_, Some((key, value))) => {
                Ok(Step::Where { key: key.to_owned(), value: value.to_owned() })
            }
            // Brackets quote only a name that has a dot.
            (Some(name), None) if name.contains('.') => Ok(Step::Field(name.to_owned())),
            (Some(_), None) => {
                Err("list path element must contain fieldName=fieldValue for element to match"
                    .to_owned())
            }
            (None, None) if word == "*" => Ok(Step::Every),
            (None, None) => {
                Ok(word.parse().map_or_else(|_| Step::Field(word.clone()), Step::Index))
            }
        }
    };
    words.iter().map(step).collect()
}

fn compared_text(item: &Value, key: &str) -> Option<String> {
    let compared = if key.is_empty() { Some(item) } else { item.get(key) };
    compared.map(scalar_text)
}

/// The one field at the path of a source. Here `[key=value]` has to be equal.
pub(super) fn look_up<'v>(root: &'v Value, path: &str) -> Result<Option<&'v Value>, String> {
    let mut current = root;
    for step in steps(path)? {
        let like = match &step {
            Step::Field(name) if name.trim().is_empty() => continue,
            Step::Every => return Err("wildcard is not supported in PathGetter".to_owned()),
            Step::Field(name) if name != "-" => json!({}),
            _ => json!([]),
        };
        fields::expect_node_kind(&like, current)?;

        let mut items = current.as_array().into_iter().flatten();
        let next = match &step {
            Step::Field(name) if name != "-" => current.get(name.trim()),
            Step::Index(index) => items.nth(*index),
            Step::Where { key, value } => {
                items.find(|it| compared_text(it, key).as_ref() == Some(value))
            }
            Step::Field(_) | Step::Every => items.next_back(),
        };
        let Some(next) = next else { return Ok(None) };
        current = next;
    }
    Ok(Some(current))
}

/// All fields at the path of a target. Here the value in `[key=value]` is a pattern, of which a
/// part of the text is enough.
pub(super) fn gather<'v>(
    current: &'v mut Value,
    steps: &[Step],
    create: bool,
    found: &mut Vec<&'v mut Value>,
) -> Result<(), String> {
    let Some((step, rest)) = steps.split_first() else {
        found.push(current);
        return Ok(());
    };
    // A field that is made at the end of the path is null until it is written.
    let new = || match rest.first() {
        None => Value::Null,
        Some(Step::Field(_) | Step::Every) => json!({}),
        Some(Step::Index(_) | Step::Where { .. }) => json!([]),
    };

    let next: Vec<&'v mut Value> = match (step, current) {
        (Step::Field(name), Value::Object(fields)) => {
            if create {
                fields.entry(name.as_str()).or_insert_with(new);
            }
            fields.get_mut(name).into_iter().collect()
        }
        (Step::Every, Value::Array(items)) => items.iter_mut().collect(),
        (Step::Index(index), Value::Array(items)) => {
            let count = items.len();
            if create && *index == count {
                items.push(new());
            }
            let missing = || format!("index {index} specified but only {count} elements found");
            vec![items.get_mut(*index).ok_or_else(missing)?]
        }
        (Step::Where { key, value }, Value::Array(items)) => {
            let pattern = go_regex::compile(value)?;
            let fits = |it: &Value| compared_text(it, key).is_some_and(|it| pattern.is_match(&it));
            if create && !items.iter().any(fits) {
                let value = kyaml::plain(value);
                items.push(if key.is_empty() { value } else { json!({key: value}) });
            }
            items.iter_mut().filter(|item| fits(item)).collect()
        }
        (_, Value::String(_)) => {
            return Err("a path into the text of a field is not modelled by podlab".to_owned());
        }
        (_, Value::Null) if create => {
            return Err(
                "podlab does not model a path through null, where kustomize writes nothing"
                    .to_owned(),
            );
        }
        (_, other) => {
            let like = if matches!(step, Step::Field(_)) { json!({}) } else { json!([]) };
            return fields::expect_node_kind(&like, other);
        }
    };
    for inner in next {
        gather(inner, rest, create, found)?;
    }
    Ok(())
}

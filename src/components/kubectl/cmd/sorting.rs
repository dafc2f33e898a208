//! `--sort-by`: sorts objects by a JSONPath field.
//!
//! Source: `kubectl/pkg/cmd/get/sorter.go`.

use std::cmp::Ordering;

use serde_json::{Value, json};

use podlab_engine::Sort;
use podlab_model::Quantity;
use podlab_model::jsonpath::{JsonPathError, Template};

use crate::failure::Failure;

/// The prefix of the error when no object has the field.
pub(crate) const NO_FIELD: &str = "couldn't find any field";
/// Go uses insertion sort up to this length, which affects the order of objects that lack the
/// field.
const INSERTION_SORT_MAX: usize = 12;

/// Sorts `items` by the field at `path`; those without it come first.
///
/// # Errors
/// When the path is invalid, or no object has the field.
pub(crate) fn by_path<T>(
    items: &mut Vec<T>,
    path: &str,
    value_of: impl Fn(&T) -> Value,
) -> Result<(), Failure> {
    // kubectl leaves a table with one row alone.
    if items.len() <= 1 {
        return Ok(());
    }
    let keys = find_keys(items, &path_of_rows(path), value_of)?;
    sort_by_keys(items, keys, path)
}

/// Like [`by_path`], for `get` without `--watch`. That drops the error of a path, and with it the
/// rows.
pub(super) fn rows_by_path<T>(
    items: &mut Vec<T>,
    path: &str,
    value_of: impl Fn(&T) -> Value,
) -> Result<(), Failure> {
    if items.len() <= 1 {
        return Ok(());
    }
    let Ok(keys) = find_keys(items, &path_of_rows(path), value_of) else {
        items.clear();
        return Ok(());
    };
    sort_by_keys(items, keys, path)
}

/// Each kind and each name of a `get` is a `Table` of its own, and kubectl sorts those as it would
/// sort objects. Few paths find anything in a `Table`.
pub(super) fn tables_by_path<T>(
    tables: &mut Vec<T>,
    path: &str,
    revision_of: impl Fn(&T) -> u64,
) -> Result<(), Failure> {
    if tables.len() <= 1 {
        return Ok(());
    }
    list_by_path(tables, path, |table| {
        let metadata = json!({"resourceVersion": revision_of(table).to_string()});
        json!({"apiVersion": "meta.k8s.io/v1", "kind": "Table", "metadata": metadata})
    })
}

/// Like [`by_path`], but a single item needs the field, too.
pub(super) fn list_by_path<T>(
    items: &mut Vec<T>,
    path: &str,
    value_of: impl Fn(&T) -> Value,
) -> Result<(), Failure> {
    if items.is_empty() {
        return Ok(());
    }
    let keys = find_keys(items, &checked_json_path(path)?, value_of)?;
    sort_by_keys(items, keys, path)
}

/// For rows, what is more than a path is taken as a whole template.
fn path_of_rows(path: &str) -> String {
    checked_json_path(path).unwrap_or_else(|_| path.to_owned())
}

/// The first value that `path` finds in each item.
fn find_keys<T>(
    items: &[T],
    path: &str,
    value_of: impl Fn(&T) -> Value,
) -> Result<Vec<Option<Value>>, Failure> {
    let template = Template::parse(path).map_err(path_error)?;
    let mut keys = Vec::new();
    for item in items {
        let found = template.find(&value_of(item)).map_err(path_error)?;
        keys.push(found.into_iter().next().and_then(|values| values.into_iter().next()));
    }

    if keys.iter().all(Option::is_none) {
        return Err(Failure::client(format!(
            "{NO_FIELD} with path {path:?} in the list of objects"
        )));
    }
    Ok(keys)
}

fn sort_by_keys<T>(
    items: &mut Vec<T>,
    keys: Vec<Option<Value>>,
    path: &str,
) -> Result<(), Failure> {
    let keys: Vec<_> = keys.into_iter().map(|key| key.filter(|key| !key.is_null())).collect();

    // Go compares only strings, whole numbers and fractions, each among themselves.
    let values = keys.iter().flatten();
    let is_sortable = [Value::is_string, Value::is_i64, Value::is_f64]
        .into_iter()
        .any(|is_of_type| values.clone().all(is_of_type));
    if !is_sortable && values.count() > 1 {
        let path = relaxed_json_path(path);
        return Err(Failure::client(format!("Field {path} is an unsortable type")));
    }

    let mut keyed: Vec<_> = keys.into_iter().zip(items.drain(..)).collect();
    if keyed.len() <= INSERTION_SORT_MAX {
        for end in 1..keyed.len() {
            let mut index = end;
            while index > 0 && is_before(keyed[index].0.as_ref(), keyed[index - 1].0.as_ref()) {
                keyed.swap(index, index - 1);
                index -= 1;
            }
        }
    } else {
        keyed.stable_sort_by(|(one, _), (other, _)| match (one, other) {
            (Some(one), Some(other)) => compare_values(one, other),
            (one, other) => one.is_some().cmp(&other.is_some()),
        });
    }

    items.extend(keyed.into_iter().map(|(_, item)| item));
    Ok(())
}

/// The bare problem; only the printer of `-o jsonpath` adds the template and the object to it.
pub(super) fn path_error(error: JsonPathError) -> Failure {
    let (JsonPathError::Parse { problem, .. } | JsonPathError::Execute { problem, .. }) = error;
    Failure::Client(problem)
}

/// Normalizes `.a`, `a` and `{.a}` to `{.a}`.
pub(crate) fn relaxed_json_path(path: &str) -> String {
    let inner = path.strip_circumfix('{', '}').unwrap_or(path);
    format!("{{.{}}}", inner.strip_prefix('.').filter(|rest| !rest.is_empty()).unwrap_or(inner))
}

/// Like [`relaxed_json_path`], and refuses what is more than one path.
pub(super) fn checked_json_path(path: &str) -> Result<String, Failure> {
    let relaxed = relaxed_json_path(path);
    if relaxed.matches(['{', '}']).count() > 2 || path == "{}" {
        return Err(Failure::client(
            "unexpected path string, expected a 'name1.name2' or '.name1.name2' or \
             '{name1.name2}' or '{.name1.name2}'",
        ));
    }
    Ok(relaxed)
}

fn is_before(one: Option<&Value>, other: Option<&Value>) -> bool {
    match (one, other) {
        (None, _) => true,
        (_, None) => false,
        (Some(one), Some(other)) => compare_values(one, other) == Ordering::Less,
    }
}

fn compare_values(one: &Value, other: &Value) -> Ordering {
    match (one, other) {
        (Value::Number(one), Value::Number(other)) => match (one.as_i64(), other.as_i64()) {
            (Some(one), Some(other)) => one.cmp(&other),
            _ => one.as_f64().partial_cmp(&other.as_f64()).unwrap_or(Ordering::Equal),
        },
        (Value::String(one), Value::String(other)) => {
            match (Quantity::parse(one), Quantity::parse(other)) {
                (Ok(one), Ok(other)) => one.cmp(&other),
                _ => one.cmp(other),
            }
        }
        _ => Ordering::Equal,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn missing_fields_come_first_as_go_leaves_them() {
        let mut names = vec!["apple", "chair", "root", "pear"];
        let colour = |name: &&str| match *name {
            "apple" => json!({"c": "red"}),
            "pear" => json!({"c": "green"}),
            _ => json!({}),
        };
        by_path(&mut names, "{.c}", colour).unwrap();
        assert_eq!(names, ["root", "chair", "pear", "apple"]);
        let mut names = vec!["web-10", "web-9", "1Gi", "900Mi"];
        by_path(&mut names, ".n", |name| json!({"n": name})).unwrap();
        assert_eq!(names, ["900Mi", "1Gi", "web-10", "web-9"]);
    }
}

//! Short ways to read and change objects as JSON.

use serde_json::Value;

/// Empty for anything but a string.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Empty for anything but a list.
pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(crate) fn fields(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

pub(crate) fn name(object: &Value) -> &str {
    text(&object["metadata"]["name"])
}

pub(crate) fn namespace(object: &Value) -> &str {
    text(&object["metadata"]["namespace"])
}

pub(crate) fn label<'v>(object: &'v Value, key: &str) -> Option<&'v str> {
    object["metadata"]["labels"][key].as_str()
}

pub(crate) fn annotation<'v>(object: &'v Value, key: &str) -> Option<&'v str> {
    object["metadata"]["annotations"][key].as_str()
}

pub(crate) fn condition<'v>(object: &'v Value, kind: &str) -> &'v Value {
    let mut conditions = items(&object["status"]["conditions"]).iter();
    conditions.find(|condition| condition["type"] == kind).unwrap_or(&Value::Null)
}

/// The init containers of a Pod's spec, and then the others.
pub(crate) fn containers(spec: &Value) -> impl Iterator<Item = &Value> {
    items(&spec["initContainers"]).iter().chain(items(&spec["containers"]))
}

/// Visits what is at a path such as `spec/ports/*`, where `*` is each item or field.
pub(crate) fn visit(value: &mut Value, path: &str, change: &mut dyn FnMut(&mut Value)) {
    if path.is_empty() {
        return change(value);
    }

    let (first, rest) = path.split_once('/').unwrap_or((path, ""));
    match (first, value) {
        ("*", Value::Array(all)) => all.iter_mut().for_each(|item| visit(item, rest, change)),
        ("*", Value::Object(all)) => all.values_mut().for_each(|item| visit(item, rest, change)),
        (_, value) => value.get_mut(first).into_iter().for_each(|it| visit(it, rest, change)),
    }
}

/// Keeps the fields of the mappings at `path` that `keep` accepts.
pub(crate) fn retain(value: &mut Value, path: &str, keep: &dyn Fn(&str, &Value) -> bool) {
    visit(value, path, &mut |found| {
        if let Value::Object(all) = found {
            all.retain(|key, value| keep(key, value));
        }
    });
}

/// Keeps the items of the lists at `path` that `keep` accepts.
pub(crate) fn retain_items(value: &mut Value, path: &str, keep: &dyn Fn(&Value) -> bool) {
    visit(value, path, &mut |found| {
        if let Value::Array(all) = found {
            all.retain(keep);
        }
    });
}

pub(crate) fn remove(value: &mut Value, path: &str, names: &[&str]) {
    retain(value, path, &|key, _| !names.contains(&key));
}

/// Drops the fields at `path` that are `null`, `[]` or `{}`.
pub(crate) fn remove_empty(value: &mut Value, path: &str) {
    retain(value, path, &|_, value| match value {
        Value::Array(all) => !all.is_empty(),
        Value::Object(all) => !all.is_empty(),
        other => !other.is_null(),
    });
}

pub(crate) fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(all) => all.push(item),
        _ => *list = Value::Array(vec![item]),
    }
}

/// Visits every string, with the name of the field that it is in.
pub(crate) fn visit_strings(
    value: &mut Value,
    field: &str,
    change: &mut dyn FnMut(&str, &mut String),
) {
    match value {
        Value::String(text) => change(field, text),
        Value::Array(all) => all.iter_mut().for_each(|item| visit_strings(item, field, change)),
        Value::Object(all) => all.iter_mut().for_each(|(key, it)| visit_strings(it, key, change)),
        _ => {}
    }
}

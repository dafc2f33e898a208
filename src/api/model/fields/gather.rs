//! Conversion of an object to its field set, and validation of list keys. Source:
//! `typed/tofieldset.go`, `typed/validate.go`.

use podlab_engine::SortedSet;
use serde_json::Value;

use super::element::PathElement;
use super::merge_schema::MergeSchema;
use super::set::FieldSet;

/// The fields that a manager owns after applying `value`.
#[must_use]
pub fn gather(value: &Value, schema: MergeSchema<'_>) -> FieldSet {
    let mut set = FieldSet::default();
    collect(value, schema, &mut Vec::new(), &mut set);
    set
}

fn collect(
    value: &Value,
    schema: MergeSchema<'_>,
    path: &mut Vec<PathElement>,
    set: &mut FieldSet,
) {
    match value {
        Value::Object(map) if !schema.is_atomic_map() => {
            for (name, value) in map {
                path.push(PathElement::field(name));
                collect(value, schema.field(name), path, set);
                // A declared field is owned through its children; a map key or an empty value is
                // owned itself.
                let is_empty =
                    value.is_null() || value.as_object().is_some_and(serde_json::Map::is_empty);
                if is_empty || !schema.declares(name) {
                    set.insert(path);
                }
                path.pop();
            }
        }
        Value::Array(items) if schema.is_associative() => collect_items(items, schema, path, set),
        _ => set.insert(path),
    }
}

fn collect_items(
    items: &[Value],
    schema: MergeSchema<'_>,
    path: &mut Vec<PathElement>,
    set: &mut FieldSet,
) {
    let keyed: Vec<_> =
        items.iter().filter_map(|item| Some((schema.path_element(item).ok()?, item))).collect();
    for (element, item) in &keyed {
        let occurrences = keyed.iter().filter(|(other, _)| other == element).count();
        path.push(element.clone());
        // Items that share a key are owned as a whole.
        if occurrences == 1 {
            collect(item, schema.elements(), path, set);
        }
        set.insert(path);
        path.pop();
    }
}

/// Checks that the items of associative lists have valid, unique keys.
///
/// # Errors
/// All errors with their paths, as upstream formats them: `.spec.containers: duplicate entries for
/// key [name="app"]`.
pub fn validate(value: &Value, schema: MergeSchema<'_>) -> Result<(), String> {
    let mut errors = Vec::new();
    check(value, schema, "", &mut errors);
    match &errors[..] {
        [] => Ok(()),
        [only] => Err(only.clone()),
        all => Err(format!("errors:\n  {}", all.join("\n  "))),
    }
}

fn check(value: &Value, schema: MergeSchema<'_>, path: &str, errors: &mut Vec<String>) {
    match value {
        Value::Object(map) => {
            for (name, value) in map {
                check(value, schema.field(name), &format!("{path}.{name}"), errors);
            }
        }
        Value::Array(items) if schema.is_associative() => {
            let mut seen = SortedSet::new();
            for (index, item) in items.iter().enumerate() {
                match schema.path_element(item) {
                    Err(why) => return errors.push(format!("{path}: element {index}: {why}")),
                    Ok(element) => {
                        let item_path = format!("{path}{element}");
                        if !seen.insert(element.clone()) {
                            errors.push(format!("{path}: duplicate entries for key {element}"));
                        }
                        check(item, schema.elements(), &item_path, errors);
                    }
                }
            }
        }
        _ => {}
    }
}

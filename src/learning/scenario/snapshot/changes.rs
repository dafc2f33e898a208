//! The difference between two Pod templates, as values by JSON pointer.

use std::collections::BTreeMap;

use serde_json::Value;

/// Pointers are applied in the order of their text, in which `/10` comes before `/9`.
const APPENDED_MAX: usize = 10;

/// What turns `from` into `to`; `null` removes a field.
#[must_use]
pub fn between(from: &Value, to: &Value) -> BTreeMap<String, Value> {
    let mut changes = BTreeMap::new();
    compare(from, to, "", &mut changes);
    changes
}

fn compare(from: &Value, to: &Value, at: &str, changes: &mut BTreeMap<String, Value>) {
    match (from, to) {
        _ if from == to => {}
        (Value::Object(old), Value::Object(new)) => {
            for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
                let escaped = key.replace('~', "~0").replace('/', "~1");
                compare(&from[key], &to[key], &format!("{at}/{escaped}"), changes);
            }
        }
        (Value::Array(old), Value::Array(new))
            if old.len() == new.len() || new.starts_with(old) && new.len() <= APPENDED_MAX =>
        {
            for (index, item) in new.iter().enumerate() {
                compare(&from[index], item, &format!("{at}/{index}"), changes);
            }
        }
        _ => drop(changes.insert(at.to_owned(), to.clone())),
    }
}

/// The error names a pointer that leads nowhere.
pub(super) fn apply(value: &mut Value, changes: &BTreeMap<String, Value>) -> Result<(), String> {
    for (pointer, new) in changes {
        set(value, pointer, new).ok_or_else(|| format!("the template has no place {pointer}"))?;
    }
    Ok(())
}

fn set(value: &mut Value, pointer: &str, new: &Value) -> Option<()> {
    let (parent, last) = pointer.rsplit_once('/')?;
    let key = last.replace("~1", "/").replace("~0", "~");

    match value.pointer_mut(parent)? {
        Value::Object(fields) if new.is_null() => drop(fields.remove(&key)),
        Value::Object(fields) => drop(fields.insert(key, new.clone())),
        Value::Array(items) if key.parse() == Ok(items.len()) => items.push(new.clone()),
        Value::Array(items) => *items.get_mut(key.parse::<usize>().ok()?)? = new.clone(),
        _ => return None,
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn changes_name_only_what_differs_and_lead_to_the_other_template() {
        let mut from = json!({"labels": {"a/b": "1", "c": "2"}, "args": ["x"], "env": [1, 2]});
        let to = json!({"labels": {"c": "2"}, "args": ["x", "y"], "env": [2]});

        let changes = between(&from, &to);
        assert_eq!(json!(changes), json!({"/labels/a~1b": null, "/args/1": "y", "/env": [2]}));

        apply(&mut from, &changes).unwrap();
        assert_eq!(from, to);
    }
}

//! Removal of a field set from an object. Source: `typed/remove.go`.

use podlab_engine::SortedMap;
use serde_json::{Map, Value};

use super::element::PathElement;
use super::merge_schema::MergeSchema;
use super::set::FieldSet;

/// A map or list that becomes empty is kept.
#[must_use]
pub fn remove(value: &Value, to_remove: &FieldSet, schema: MergeSchema<'_>) -> Value {
    match value {
        Value::Object(map) if !schema.is_atomic_map() => {
            let mut remaining = Map::new();
            for (name, value) in map {
                let kept =
                    remainder(value, &PathElement::field(name), to_remove, schema.field(name));
                remaining.extend(kept.map(|kept| (name.clone(), kept)));
            }
            Value::Object(remaining)
        }
        Value::Array(items) if schema.is_associative() => {
            let remaining = items.iter().filter_map(|item| match schema.path_element(item) {
                Ok(element) => remainder(item, &element, to_remove, schema.elements()),
                Err(_) => Some(item.clone()),
            });
            Value::Array(remaining.collect())
        }
        other => other.clone(),
    }
}

/// What is left of the child at `element`; `None` if it is removed as a whole.
fn remainder(
    child: &Value,
    element: &PathElement,
    to_remove: &FieldSet,
    schema: MergeSchema<'_>,
) -> Option<Value> {
    if to_remove.has_member(element) {
        return None;
    }
    Some(match to_remove.child_set(element) {
        Some(below) => remove(child, below, schema),
        None => child.clone(),
    })
}

impl FieldSet {
    /// Also makes every declared field on the path to a member a member.
    #[must_use]
    pub fn with_declared_ancestors(&self, schema: MergeSchema<'_>) -> Self {
        let mut members = self.members().clone();
        let mut children = SortedMap::new();
        for (element, child) in self.branches() {
            let below = match element {
                PathElement::Field(name) => {
                    if schema.declares(name) {
                        members.insert(element.clone());
                    }
                    schema.field(name)
                }
                _ => schema.elements(),
            };
            children.insert(element.clone(), child.with_declared_ancestors(below));
        }
        Self::from_parts(members, children)
    }
}

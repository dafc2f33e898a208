//! Removal of a field set from an object. Source: `typed/remove.go`.

use serde_json::{Map, Value};

use super::element::PathElement;
use super::merge_schema::MergeSchema;
use super::set::FieldSet;

/// A map or list that becomes empty is kept.
#[must_use]
pub fn remove(value: &Value, to_remove: &FieldSet, schema: MergeSchema<'_>) -> Value {
    match value {
        Value::Object(map) if !schema.is_atomic_map() => {
            let remaining =
                map.iter().filter(|(name, _)| !to_remove.has_member(&PathElement::field(*name)));
            let remaining = remaining.map(|(name, value)| {
                let below = to_remove.child_set(&PathElement::field(name));
                (
                    name.clone(),
                    below.map_or_else(
                        || value.clone(),
                        |below| remove(value, below, schema.field(name)),
                    ),
                )
            });
            Value::Object(remaining.collect::<Map<_, _>>())
        }
        Value::Array(items) if schema.is_associative() => {
            let remaining =
                items.iter().filter_map(|item| {
                    let Ok(element) = schema.path_element(item) else { return Some(item.clone()) };
                    if to_remove.has_member(&element) {
                        return None;
                    }
                    let below = to_remove.child_set(&element);
                    Some(below.map_or_else(
                        || item.clone(),
                        |below| remove(item, below, schema.elements()),
                    ))
                });
            Value::Array(remaining.collect())
        }
        other => other.clone(),
    }
}

impl FieldSet {
    /// Also makes every declared field on the path to a member a member.
    #[must_use]
    pub fn with_declared_ancestors(&self, schema: MergeSchema<'_>) -> Self {
        let mut members = self.members().clone();
        let mut children = std::collections::BTreeMap::new();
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

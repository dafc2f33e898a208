//! Field-by-field comparison of two objects. Source: `typed/compare.go`.

use podlab_engine::SortedMap;
use serde_json::{Map, Value};

use super::element::PathElement;
use super::merge_schema::MergeSchema;
use super::set::FieldSet;

/// The differences between two objects; the three sets are disjoint.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    pub removed: FieldSet,
    pub modified: FieldSet,
    pub added: FieldSet,
}

impl Comparison {
    #[must_use]
    pub fn between(old: &Value, new: &Value, schema: MergeSchema<'_>) -> Self {
        let mut walk = Walker { path: Vec::new(), found: Self::default() };
        walk.compare(Some(old), Some(new), schema);
        walk.found
    }

    /// Drops `fields` and their descendants from all three sets.
    #[must_use]
    pub fn excluding(&self, fields: &FieldSet) -> Self {
        Self {
            removed: self.removed.recursive_difference(fields),
            modified: self.modified.recursive_difference(fields),
            added: self.added.recursive_difference(fields),
        }
    }
}

pub(super) fn as_map(value: Option<&Value>) -> Option<&Map<String, Value>> {
    value.and_then(Value::as_object)
}

pub(super) fn as_list(value: Option<&Value>) -> Option<&Vec<Value>> {
    value.and_then(Value::as_array)
}

/// How two values are compared or merged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Granularity {
    /// As a whole.
    Leaf,
    /// Field by field.
    Map,
    /// Element by element.
    List,
}

impl Granularity {
    /// Empty maps and lists are leaves, so that `{}` differs from an absent field.
    pub(super) fn for_values(
        one: Option<&Value>,
        other: Option<&Value>,
        schema: MergeSchema<'_>,
    ) -> Self {
        let maps = [as_map(one), as_map(other)];
        let lists = [as_list(one), as_list(other)];

        if maps.iter().flatten().any(|map| !map.is_empty())
            && both_are(one, other, Value::is_object)
            && !schema.is_atomic_map()
        {
            Self::Map
        } else if lists.iter().flatten().any(|list| !list.is_empty())
            && both_are(one, other, Value::is_array)
            && schema.is_associative()
        {
            Self::List
        } else {
            Self::Leaf
        }
    }
}

/// Whether each of two values is absent, null or of a type.
fn both_are(one: Option<&Value>, other: Option<&Value>, has_type: fn(&Value) -> bool) -> bool {
    one.into_iter().chain(other).all(|value| value.is_null() || has_type(value))
}

/// The list elements that have one key, before and after.
#[derive(Default)]
struct Values<'v> {
    old: Vec<&'v Value>,
    new: Vec<&'v Value>,
}

/// Collects the differences; `path` leads to the values that are being compared.
struct Walker {
    path: Vec<PathElement>,
    found: Comparison,
}

impl Walker {
    fn compare(&mut self, old: Option<&Value>, new: Option<&Value>, schema: MergeSchema<'_>) {
        match Granularity::for_values(old, new, schema) {
            Granularity::Leaf => return self.compare_leaves(old, new),
            Granularity::Map => self.compare_maps(as_map(old), as_map(new), schema),
            Granularity::List => self.compare_lists(as_list(old), as_list(new), schema),
        }

        // A map or list that appears or disappears counts itself, besides its content.
        match (old, new) {
            (None, _) => self.found.added.insert(&self.path),
            (_, None) => self.found.removed.insert(&self.path),
            _ => {}
        }
    }

    fn compare_leaves(&mut self, old: Option<&Value>, new: Option<&Value>) {
        match (old, new) {
            (None, None) => {}
            (None, Some(_)) => self.found.added.insert(&self.path),
            (Some(_), None) => self.found.removed.insert(&self.path),
            (Some(old), Some(new)) if old != new => self.found.modified.insert(&self.path),
            _ => {}
        }
    }

    fn descend(
        &mut self,
        element: PathElement,
        old: Option<&Value>,
        new: Option<&Value>,
        schema: MergeSchema<'_>,
    ) {
        self.path.push(element);
        self.compare(old, new, schema);
        self.path.pop();
    }

    fn compare_maps(
        &mut self,
        old: Option<&Map<String, Value>>,
        new: Option<&Map<String, Value>>,
        schema: MergeSchema<'_>,
    ) {
        for (name, value) in old.into_iter().flatten() {
            self.descend(
                PathElement::field(name),
                Some(value),
                new.and_then(|new| new.get(name)),
                schema.field(name),
            );
        }

        // The fields that both sides have were compared above.
        for (name, value) in new.into_iter().flatten() {
            if old.is_none_or(|old| !old.contains_key(name)) {
                self.descend(PathElement::field(name), None, Some(value), schema.field(name));
            }
        }
    }

    fn compare_lists(
        &mut self,
        old: Option<&Vec<Value>>,
        new: Option<&Vec<Value>>,
        schema: MergeSchema<'_>,
    ) {
        // Elements are paired by key, so a change of their order is no difference.
        let mut elements: SortedMap<PathElement, Values<'_>> = SortedMap::new();
        for item in old.into_iter().flatten() {
            if let Ok(element) = schema.path_element(item) {
                elements.entry(element).or_default().old.push(item);
            }
        }
        for item in new.into_iter().flatten() {
            if let Ok(element) = schema.path_element(item) {
                elements.entry(element).or_default().new.push(item);
            }
        }

        for (element, Values { old, new }) in elements {
            self.compare_elements(element, &old, &new, schema.elements());
        }
    }

    /// Elements with a duplicate key are compared atomically.
    fn compare_elements(
        &mut self,
        element: PathElement,
        old: &[&Value],
        new: &[&Value],
        schema: MergeSchema<'_>,
    ) {
        let before = old.first().copied();
        let after = new.first().copied();
        // If only one side repeats the key, the other side's element is recorded with all its
        // fields.
        match (old.len() > 1, new.len() > 1) {
            (false, false) => return self.descend(element, before, after, schema),
            (true, false) if after.is_some() => self.descend(element.clone(), None, after, schema),
            (false, true) if before.is_some() => {
                self.descend(element.clone(), before, None, schema)
            }
            _ => {}
        }

        // The repeated elements count as one leaf.
        self.path.push(element);
        match (old.len() > 1, new.len() > 1) {
            (true, true) if old != new => self.found.modified.insert(&self.path),
            (true, false) => self.found.removed.insert(&self.path),
            (false, true) => self.found.added.insert(&self.path),
            _ => {}
        }
        self.path.pop();
    }
}

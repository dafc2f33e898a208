//! A set of fields, as `fieldsV1` of `metadata.managedFields` holds it.

use podlab_engine::{SortedMap, SortedSet};
use serde_json::{Map, Value};

use super::element::PathElement;

/// A set of field paths, stored as a trie.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldSet {
    members: SortedSet<PathElement>,
    children: SortedMap<PathElement, FieldSet>,
}

impl FieldSet {
    /// Builds a set from paths of field names.
    #[must_use]
    pub fn from_paths(paths: &[&[&str]]) -> Self {
        let mut set = Self::default();
        for path in paths {
            let path: Vec<_> = path.iter().map(|name| PathElement::field(*name)).collect();
            set.insert(&path);
        }
        set
    }

    /// Adds a path; its ancestors do not become members.
    pub fn insert(&mut self, path: &[PathElement]) {
        match path {
            [] => {}
            [last] => {
                self.members.insert(last.clone());
            }
            [first, rest @ ..] => self.children.entry(first.clone()).or_default().insert(rest),
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.members.is_empty() && self.children.values().all(Self::is_empty)
    }

    /// Whether exactly this path is a member.
    #[must_use]
    pub fn contains(&self, path: &[PathElement]) -> bool {
        match path {
            [] => false,
            [last] => self.members.contains(last),
            [first, rest @ ..] => {
                self.children.get(first).is_some_and(|child| child.contains(rest))
            }
        }
    }

    pub(super) fn has_member(&self, element: &PathElement) -> bool {
        self.members.contains(element)
    }

    /// The subset under `element`, unless it is empty.
    pub(super) fn child_set(&self, element: &PathElement) -> Option<&Self> {
        self.children.get(element).filter(|child| !child.is_empty())
    }

    /// The subsets under each element.
    pub(super) fn branches(&self) -> impl Iterator<Item = (&PathElement, &Self)> {
        self.children.iter()
    }

    pub(super) fn from_parts(
        members: SortedSet<PathElement>,
        children: SortedMap<PathElement, Self>,
    ) -> Self {
        Self { members, children }
    }

    /// The members of this level.
    pub(super) fn members(&self) -> &SortedSet<PathElement> {
        &self.members
    }

    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        let mut union = self.clone();
        union.members.extend(other.members.iter().cloned());
        for (element, child) in &other.children {
            let mine = union.children.entry(element.clone()).or_default();
            *mine = mine.union(child);
        }
        union
    }

    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        let members = self.members.intersection(&other.members).cloned().collect();
        let children = self
            .map_children(|element, child| Some(child.intersection(other.children.get(element)?)));
        Self { members, children }
    }

    #[must_use]
    pub fn difference(&self, other: &Self) -> Self {
        let members = self.members.difference(&other.members).cloned().collect();
        let children = self.map_children(|element, child| match other.children.get(element) {
            Some(removed) => Some(child.difference(removed)),
            None => Some(child.clone()),
        });
        Self { members, children }
    }

    /// The fields that are neither in `other` nor below one of its members.
    #[must_use]
    pub fn recursive_difference(&self, other: &Self) -> Self {
        let members = self.members.difference(&other.members).cloned().collect();
        let children = self.map_children(|element, child| match other.children.get(element) {
            _ if other.members.contains(element) => None,
            Some(removed) => Some(child.recursive_difference(removed)),
            None => Some(child.clone()),
        });
        Self { members, children }
    }

    /// What `change` makes of each child. Empty ones are left out, so that equal sets compare
    /// equal.
    fn map_children(
        &self,
        change: impl Fn(&PathElement, &Self) -> Option<Self>,
    ) -> SortedMap<PathElement, Self> {
        let mut children = SortedMap::new();
        for (element, child) in &self.children {
            if let Some(changed) = change(element, child).filter(|changed| !changed.is_empty()) {
                children.insert(element.clone(), changed);
            }
        }
        children
    }

    /// All paths in upstream's order: the members of a level, then its children.
    #[must_use]
    pub fn paths(&self) -> Vec<Vec<PathElement>> {
        let mut paths = Vec::new();
        self.collect(&mut Vec::new(), &mut paths);
        paths
    }

    fn collect(&self, prefix: &mut Vec<PathElement>, paths: &mut Vec<Vec<PathElement>>) {
        for member in &self.members {
            let mut path = prefix.clone();
            path.push(member.clone());
            paths.push(path);
        }

        for (element, child) in &self.children {
            prefix.push(element.clone());
            child.collect(prefix, paths);
            prefix.pop();
        }
    }

    /// As `fieldsV1`.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let mut map: Map<_, _> = self
            .members
            .iter()
            .map(|member| (member.to_fields_v1_key(), Value::Object(Map::new())))
            .collect();

        // The key "." says that a field with children is a member itself.
        for (element, child) in self.children.iter().filter(|(_, child)| !child.is_empty()) {
            let mut below = child.to_value();
            if let Value::Object(below) = &mut below
                && self.members.contains(element)
            {
                below.insert(".".into(), Value::Object(Map::new()));
            }
            map.insert(element.to_fields_v1_key(), below);
        }

        Value::Object(map)
    }

    /// Parses `fieldsV1`; fails on a malformed key.
    pub fn from_value(value: &Value) -> Result<Self, String> {
        let mut set = Self::default();
        for (name, below) in value.as_object().into_iter().flatten() {
            if name == "." {
                continue;
            }
            let Some(element) = PathElement::parse(name)? else { continue };

            let child = Self::from_value(below)?;
            let is_leaf = below.as_object().is_none_or(Map::is_empty);
            if is_leaf || below.get(".").is_some() {
                set.members.insert(element.clone());
            }
            if !child.is_empty() {
                set.children.insert(element, child);
            }
        }
        Ok(set)
    }
}

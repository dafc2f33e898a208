//! Creation of strategic merge patches, as `kubectl apply`, `edit` and `set` send them.

use std::cmp::Ordering;

use podlab_engine::Sort;
use serde_json::{Map, Value};

use super::element::{DIRECTIVE, MergeKey, are_maps};
use super::schema::{PatchStrategy, Schema};
use super::strategic::{DELETE_FROM_LIST, Merge, RETAIN_KEYS, SET_ORDER};
use super::{PatchError, go_print};

type Object = Map<String, Value>;

/// The patch that turns `original` into `modified`.
///
/// # Errors
/// If a list element lacks its merge key.
pub fn two_way(original: &Value, modified: &Value, schema: Schema) -> Result<Value, PatchError> {
    let options = DiffOptions { changes: true, deletions: true };
    options
        .diff_maps(as_object(original)?, as_object(modified)?, schema, PatchStrategy::Plain)
        .map(Value::Object)
}

/// The patch of `kubectl apply`: the changes from `current` to `modified`, plus deletions for what
/// the last-applied `original` has and `modified` lacks. `original` is null on the first apply.
///
/// # Errors
/// If a list element lacks its merge key.
pub fn three_way(
    original: &Value,
    modified: &Value,
    current: &Value,
    schema: Schema,
) -> Result<Value, PatchError> {
    let empty = Object::new();
    let original = if original.is_null() { &empty } else { as_object(original)? };
    let modified = as_object(modified)?;
    let current = as_object(current)?;

    let delta = DiffOptions { changes: true, deletions: false }.diff_maps(
        current,
        modified,
        schema,
        PatchStrategy::Plain,
    )?;
    let deletions = DiffOptions { changes: false, deletions: true }.diff_maps(
        original,
        modified,
        schema,
        PatchStrategy::Plain,
    )?;

    Merge::IntoPatch.merge_maps(deletions, delta, schema).map(Value::Object)
}

fn as_object(value: &Value) -> Result<&Object, PatchError> {
    value.as_object().ok_or(PatchError::NotAnObject)
}

/// Which differences the patch includes.
#[derive(Clone, Copy)]
struct DiffOptions {
    /// Added and changed values.
    changes: bool,
    deletions: bool,
}

#[derive(Default)]
struct ListDiff {
    patch: Vec<Value>,
    deleted: Vec<Value>,
    order: Vec<Value>,
}

impl DiffOptions {
    fn diff_maps(
        self,
        before: &Object,
        after: &Object,
        schema: Schema,
        rule: PatchStrategy,
    ) -> Result<Object, PatchError> {
        let mut patch = Object::new();
        for (key, value) in after {
            match before.get(key) {
                None if self.changes => {
                    patch.insert(key.clone(), value.clone());
                }
                None => {}
                Some(previous) => self.diff_field(&mut patch, key, previous, value, schema)?,
            }
        }

        let deleted = before.keys().filter(|key| !after.contains_key(*key));
        if self.deletions {
            patch.extend(deleted.clone().map(|key| (key.clone(), Value::Null)));
        }

        // `$retainKeys` lists the fields of a union that stay; the server clears the others.
        let has_lost_field = deleted.into_iter().any(|key| !before[key].is_null());
        let retained: Vec<Value> = after
            .iter()
            .filter(|(_, value)| !value.is_null())
            .map(|(key, _)| key.as_str().into())
            .collect();
        if rule.retains_keys() && !retained.is_empty() && (!patch.is_empty() || has_lost_field) {
            patch.insert(RETAIN_KEYS.into(), Value::Array(retained));
        }

        Ok(patch)
    }

    fn diff_field(
        self,
        patch: &mut Object,
        key: &str,
        before: &Value,
        after: &Value,
        schema: Schema,
    ) -> Result<(), PatchError> {
        let (child, rule) = schema.field(key);
        match (before, after) {
            // Replaced even when equal, which is why kubectl reports such an object as `configured`
            // on every apply.
            (Value::Object(_), Value::Object(_)) if rule == PatchStrategy::Replace => {
                patch.extend(self.changes.then(|| (key.to_owned(), after.clone())));
            }
            (Value::Object(before), Value::Object(after)) => {
                let inner = self.diff_maps(before, after, child, rule)?;
                if !inner.is_empty() {
                    patch.insert(key.to_owned(), Value::Object(inner));
                }
            }
            (Value::Array(before), Value::Array(after)) if rule.merges_lists() => {
                let diff = self.diff_lists(before, after, child, rule)?;
                insert_unless_empty(patch, key.to_owned(), diff.patch);
                insert_unless_empty(patch, format!("{DELETE_FROM_LIST}/{key}"), diff.deleted);
                insert_unless_empty(patch, format!("{SET_ORDER}/{key}"), diff.order);
            }
            _ if self.changes && before != after => {
                patch.insert(key.to_owned(), after.clone());
            }
            _ => {}
        }
        Ok(())
    }

    fn diff_lists(
        self,
        before: &[Value],
        after: &[Value],
        child: Schema,
        rule: PatchStrategy,
    ) -> Result<ListDiff, PatchError> {
        if before.is_empty() {
            let patch = if self.changes { after.to_vec() } else { Vec::new() };
            return Ok(ListDiff { patch, ..ListDiff::default() });
        }

        if are_maps([before, after])? {
            self.diff_lists_of_maps(before, after, child, rule)
        } else {
            self.diff_sets(before, after)
        }
    }

    fn diff_lists_of_maps(
        self,
        before: &[Value],
        after: &[Value],
        child: Schema,
        rule: PatchStrategy,
    ) -> Result<ListDiff, PatchError> {
        let merge_key = MergeKey(rule.merge_key());

        let mut patch = Vec::new();
        let mut deleted = Vec::new();
        for pair in pair_by_key(before, after, merge_key)? {
            match pair {
                (Some(before), Some(after)) => {
                    let mut inner =
                        self.diff_maps(as_object(before)?, as_object(after)?, child, rule)?;
                    if !inner.is_empty() {
                        inner.extend(key_only(after, merge_key)?);
                        patch.push(Value::Object(inner));
                    }
                }
                (None, Some(after)) if self.changes => patch.push(after.clone()),
                (Some(before), None) if self.deletions => {
                    let mut deletion = key_only(before, merge_key)?;
                    deletion.insert(DIRECTIVE.into(), "delete".into());
                    deleted.push(Value::Object(deletion));
                }
                _ => {}
            }
        }

        let mut patch = merge_key.sorted(patch, after)?;
        patch.extend(deleted);

        // `$setElementOrder` goes with every change of the list, and with a mere reordering.
        let is_moved = self.changes && keys(before, merge_key)? != keys(after, merge_key)?;
        let order = if is_moved || !patch.is_empty() {
            after
                .iter()
                .map(|element| key_only(element, merge_key).map(Value::Object))
                .collect::<Result<_, _>>()?
        } else {
            Vec::new()
        };

        Ok(ListDiff { patch, deleted: Vec::new(), order })
    }

    fn diff_sets(self, before: &[Value], after: &[Value]) -> Result<ListDiff, PatchError> {
        let merge_key = MergeKey(None);
        let mut added = Vec::new();
        let mut deleted = Vec::new();
        for pair in pair_by_key(before, after, merge_key)? {
            match pair {
                (None, Some(new)) if self.changes => added.push(new.clone()),
                (Some(old), None) if self.deletions && !deleted.contains(old) => {
                    deleted.push(old.clone())
                }
                _ => {}
            }
        }

        let is_ordered = !deleted.is_empty() || self.changes && before != after;
        let order = if is_ordered { after.to_vec() } else { Vec::new() };
        Ok(ListDiff { patch: merge_key.sorted(added, after)?, deleted, order })
    }
}

fn insert_unless_empty(patch: &mut Object, key: String, list: Vec<Value>) {
    if !list.is_empty() {
        patch.insert(key, Value::Array(list));
    }
}

fn keys(list: &[Value], merge_key: MergeKey) -> Result<Vec<&Value>, PatchError> {
    list.iter().map(|element| merge_key.value_of(element)).collect()
}

/// An element before and after.
type Pair<'l> = (Option<&'l Value>, Option<&'l Value>);

/// Pairs up the elements of two lists, sorted by merge key.
fn pair_by_key<'l>(
    before: &'l [Value],
    after: &'l [Value],
    merge_key: MergeKey,
) -> Result<Vec<Pair<'l>>, PatchError> {
    let mut before = sorted_by_key(before, merge_key)?.into_iter().peekable();
    let mut after = sorted_by_key(after, merge_key)?.into_iter().peekable();

    let mut pairs = Vec::new();
    loop {
        let order = match (before.peek(), after.peek()) {
            (None, None) => return Ok(pairs),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (Some(old), Some(new)) => old.0.cmp(&new.0),
        };
        let old = if order.is_le() { before.next() } else { None };
        let new = if order.is_ge() { after.next() } else { None };
        pairs.push((old.map(|named| named.1), new.map(|named| named.1)));
    }
}

/// Each element with its key as Go prints it: upstream compares the texts, also of numbers.
fn sorted_by_key(list: &[Value], merge_key: MergeKey) -> Result<Vec<(String, &Value)>, PatchError> {
    let mut named = Vec::with_capacity(list.len());
    for element in list {
        named.push((go_print(merge_key.value_of(element)?), element));
    }
    named.stable_sort_by(|one, other| one.0.cmp(&other.0));
    Ok(named)
}

/// The element reduced to its key.
fn key_only(element: &Value, merge_key: MergeKey) -> Result<Object, PatchError> {
    let value = merge_key.value_of(element)?.clone();
    Ok(merge_key.0.map(|key| (key.to_owned(), value)).into_iter().collect())
}

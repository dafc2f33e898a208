//! The server-side apply merge: applied fields win, all others keep their live value. Source:
//! `typed/merge.go`.

use std::collections::VecDeque;

use podlab_engine::{SortedMap, SortedSet};
use serde_json::{Map, Value};

use super::compare::{Granularity, as_list, as_map};
use super::element::PathElement;
use super::merge_schema::MergeSchema;

/// Merges `applied` into `live`. List items keep their live order, except those that `applied`
/// orders.
#[must_use]
pub fn merge(live: &Value, applied: &Value, schema: MergeSchema<'_>) -> Value {
    merge_values(Some(live), Some(applied), schema).unwrap_or(Value::Null)
}

fn merge_values(
    live: Option<&Value>,
    applied: Option<&Value>,
    schema: MergeSchema<'_>,
) -> Option<Value> {
    match Granularity::for_values(live, applied, schema) {
        Granularity::Leaf => applied.or(live).cloned(),
        Granularity::Map => {
            let merged = merge_maps(as_map(live), as_map(applied), schema);
            (!merged.is_empty()).then_some(Value::Object(merged))
        }
        Granularity::List => {
            let none = Vec::new();
            let merged = merge_lists(
                as_list(live).unwrap_or(&none),
                as_list(applied).unwrap_or(&none),
                schema,
            );
            (!merged.is_empty()).then_some(Value::Array(merged))
        }
    }
}

fn merge_maps(
    live: Option<&Map<String, Value>>,
    applied: Option<&Map<String, Value>>,
    schema: MergeSchema<'_>,
) -> Map<String, Value> {
    let names: SortedSet<&String> = live.into_iter().chain(applied).flat_map(Map::keys).collect();
    let merged = names.into_iter().filter_map(|name| {
        let live = live.and_then(|map| map.get(name));
        let applied = applied.and_then(|map| map.get(name));
        Some((name.clone(), merge_values(live, applied, schema.field(name))?))
    });
    merged.collect()
}

/// Elements by their keys.
type Observed<'v> = SortedMap<PathElement, Option<&'v Value>>;

/// Duplicate keys map to `None`.
fn index_by_key<'v>(
    items: &'v [Value],
    schema: MergeSchema<'_>,
) -> (Vec<(PathElement, &'v Value)>, Observed<'v>) {
    let keyed: Vec<_> =
        items.iter().filter_map(|item| Some((schema.path_element(item).ok()?, item))).collect();
    let mut observed = SortedMap::new();
    for (element, item) in &keyed {
        observed.entry(element.clone()).and_modify(|value| *value = None).or_insert(Some(*item));
    }
    (keyed, observed)
}

/// Items present in both lists are merged, in the order of `applied`.
fn merge_lists(live: &[Value], applied: &[Value], schema: MergeSchema<'_>) -> Vec<Value> {
    let (lefts, live_by_key) = index_by_key(live, schema);
    let (rights, applied_by_key) = index_by_key(applied, schema);

    let common = rights
        .iter()
        .map(|(element, _)| element)
        .filter(|element| live_by_key.contains_key(*element));
    let mut common: VecDeque<&PathElement> = common.collect();
    let mut next = common.pop_front();

    // `next` is the first item of both lists, in the order of `applied`, that is not merged yet.
    let mut done: SortedSet<&PathElement> = SortedSet::new();
    let mut merged = Vec::new();
    let mut left = 0;
    let mut right = 0;
    let pair = |element: &PathElement| {
        let live = live_by_key.get(element);
        let applied = applied_by_key.get(element);
        merge_values(live.copied().flatten(), applied.copied().flatten(), schema.elements())
    };

    // Walk both lists at once. Items that only `live` has keep their place among the others.
    while left < lefts.len() || right < rights.len() {
        let live_item = lefts.get(left);
        let applied_item = rights.get(right);
        if let (Some((live_item, _)), Some((applied_item, _))) = (live_item, applied_item) {
            if live_item == applied_item {
                done.insert(live_item);
                merged.extend(pair(live_item));
                left += 1;
                right += 1;
                next = common.pop_front();
                continue;
            }
            if applied_by_key.contains_key(live_item) && next.is_some_and(|next| next != live_item)
            {
                // The item is in both lists, but comes later in `applied`.
                left += 1;
                continue;
            }
        }

        if let Some((live_item, item)) = live_item {
            if !applied_by_key.contains_key(live_item) {
                merged.extend(merge_values(Some(*item), None, schema.elements()));
                left += 1;
                continue;
            }
            left += usize::from(done.contains(live_item));
        }

        if let Some((applied_item, _)) = applied_item {
            done.insert(applied_item);
            merged.extend(pair(applied_item));
            right += 1;
            if next == Some(applied_item) {
                next = common.pop_front();
            }
        }
    }

    merged
}

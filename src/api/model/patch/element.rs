//! Matching and ordering of list elements by merge key, for strategic merge patches.

use podlab_engine::Sort;
use serde_json::Value;

use super::{PatchError, go_print};

/// The key that marks a map as a directive rather than data.
pub(super) const DIRECTIVE: &str = "$patch";

/// The field that identifies list elements; `None` if they are identified by their whole value.
#[derive(Clone, Copy)]
pub(super) struct MergeKey(pub(super) Option<&'static str>);

impl MergeKey {
    pub(super) fn value_of(self, element: &Value) -> Result<&Value, PatchError> {
        let Some(key) = self.0 else { return Ok(element) };
        match element {
            Value::Object(map) => map.get(key).ok_or_else(|| PatchError::NoMergeKey {
                map: go_print(element),
                key: key.to_owned(),
            }),
            other => Err(PatchError::Type {
                expected: "map[string]interface {}",
                received: go_type(other),
            }),
        }
    }

    /// The index of the item in `list` that has the same key as `element`.
    pub(super) fn position(
        self,
        list: &[Value],
        element: &Value,
    ) -> Result<Option<usize>, PatchError> {
        let wanted = self.value_of(element)?;
        for (index, other) in list.iter().enumerate() {
            if self.value_of(other)? == wanted {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// `elements` in the order of `order`; deletions go last.
    pub(super) fn sorted(
        self,
        elements: Vec<Value>,
        order: &[Value],
    ) -> Result<Vec<Value>, PatchError> {
        let mut ranked = Vec::with_capacity(elements.len());
        for element in elements {
            let rank = self.position(order, &element)?.unwrap_or(usize::MAX);
            ranked.push(((is_deletion(&element), rank), element));
        }
        ranked.stable_sort_by_key(|(rank, _)| *rank);
        Ok(ranked.into_iter().map(|(_, element)| element).collect())
    }

    /// Sorts `merged`: elements named in `wanted` follow it, the others follow `live`, and the two
    /// are interleaved so that an element of the live object stays in front of one that it preceded
    /// there.
    pub(super) fn normalize_order(
        self,
        merged: Vec<Value>,
        wanted: &[Value],
        live: &[Value],
    ) -> Result<Vec<Value>, PatchError> {
        let mut patch_items = Vec::new();
        let mut live_only = Vec::new();
        for element in merged {
            let named = self.position(wanted, &element)?.is_some();
            if named { patch_items.push(element) } else { live_only.push(element) }
        }

        let mut patch_items = self.sorted(patch_items, wanted)?.into_iter().peekable();
        let mut live_only = self.sorted(live_only, live)?.into_iter().peekable();

        let mut arranged = Vec::new();
        while let (Some(other), Some(our)) = (live_only.peek(), patch_items.peek()) {
            let positions = (self.position(live, other)?, self.position(live, our)?);
            let other_first = matches!(positions, (Some(other), Some(our)) if other < our);
            arranged.extend(if other_first { live_only.next() } else { patch_items.next() });
        }

        arranged.extend(patch_items);
        arranged.extend(live_only);
        Ok(arranged)
    }
}

/// Whether all elements are maps. Fails on mixed types and on nested lists.
pub(super) fn are_maps(lists: [&[Value]; 2]) -> Result<bool, PatchError> {
    let mut types = lists.into_iter().flatten().map(go_type);
    let Some(first) = types.next() else { return Ok(false) };
    if first == "[]interface {}" {
        return Err(PatchError::ListOfLists);
    }

    if types.any(|other| other != first) {
        let printed: Vec<_> =
            lists.iter().map(|list| go_print(&Value::Array(list.to_vec()))).collect();
        return Err(PatchError::MixedList(format!("[{}]", printed.join(" "))));
    }
    Ok(first == "map[string]interface {}")
}

/// Whether the element has `$patch: delete`.
pub(super) fn is_deletion(element: &Value) -> bool {
    element.get(DIRECTIVE).is_some_and(|directive| directive == "delete")
}

/// The name of the Go type into which JSON decodes.
pub(super) fn go_type(value: &Value) -> &'static str {
    match value {
        Value::Null => "%!s(<nil>)",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float64",
        Value::Number(_) => "int64",
        Value::String(_) => "string",
        Value::Array(_) => "[]interface {}",
        Value::Object(_) => "map[string]interface {}",
    }
}

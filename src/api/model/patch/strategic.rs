//! Applying a strategic merge patch (`util/strategicpatch` of apimachinery).

use serde_json::{Map, Value};

use super::element::{DIRECTIVE, MergeKey, are_maps, go_type, is_deletion};
use super::schema::{PatchStrategy, Schema};
use super::{PatchError, go_print};

pub(super) const RETAIN_KEYS: &str = "$retainKeys";
pub(super) const SET_ORDER: &str = "$setElementOrder";
pub(super) const DELETE_FROM_LIST: &str = "$deleteFromPrimitiveList";

type Object = Map<String, Value>;

/// `object` with `patch` merged in by the rules of its type.
///
/// # Errors
/// If the patch is inconsistent or a list element lacks its merge key.
pub fn apply(object: &Value, patch: &Value, schema: Schema) -> Result<Value, PatchError> {
    match (object, patch) {
        (Value::Object(object), Value::Object(patch)) => {
            Merge::IntoObject.merge_maps(object.clone(), patch.clone(), schema).map(Value::Object)
        }
        _ => Err(PatchError::NotAnObject),
    }
}

/// What a patch is merged into.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Merge {
    /// An object: directives take effect.
    IntoObject,
    /// Another patch: directives and nulls are kept for later.
    IntoPatch,
}

impl Merge {
    pub(super) fn merge_maps(
        self,
        mut object: Object,
        mut patch: Object,
        schema: Schema,
    ) -> Result<Object, PatchError> {
        // `$patch` is about this whole map, so nothing is merged.
        if let Some(directive) = patch.get(DIRECTIVE).cloned() {
            return match directive.as_str() {
                Some("replace") => {
                    patch.remove(DIRECTIVE);
                    Ok(patch)
                }
                Some("delete") => Ok(Object::new()),
                _ => Err(unknown_directive(&directive, &Value::Object(patch))),
            };
        }

        // Directives first: they remove their own keys from the patch, and what is left is data.
        self.retain_keys(&mut object, &mut patch)?;
        self.merge_ordered_lists(&mut object, &mut patch, schema)?;
        for (key, value) in patch {
            self.merge_field(&mut object, key, value, schema)?;
        }
        Ok(object)
    }

    fn merge_field(
        self,
        object: &mut Object,
        key: String,
        value: Value,
        schema: Schema,
    ) -> Result<(), PatchError> {
        if let Some(name) = key.strip_prefix(DELETE_FROM_LIST) {
            if self == Self::IntoPatch {
                object.insert(key, value);
                return Ok(());
            }

            let name = name.strip_prefix('/').ok_or(PatchError::PrimitiveList)?;
            if let (Some(Value::Array(items)), Value::Array(deleted)) =
                (object.get_mut(name), &value)
            {
                items.retain(|item| !deleted.contains(item));
            }
            return Ok(());
        }

        // A null deletes the field.
        let before = object.remove(&key);
        if value.is_null() && self == Self::IntoObject {
            return Ok(());
        }

        let (child, rule) = schema.field(&key);
        let merged = match (before, value) {
            (Some(Value::Object(_)), after @ Value::Object(_))
                if rule == PatchStrategy::Replace =>
            {
                Some(after)
            }
            (Some(Value::Object(before)), Value::Object(after)) => {
                Some(Value::Object(self.merge_maps(before, after, child)?))
            }
            (Some(Value::Array(before)), Value::Array(after)) if rule.merges_lists() => {
                Some(Value::Array(self.merge_lists(before, after, child, rule)?))
            }
            // A list without a merge strategy is replaced as a whole.
            (Some(Value::Array(_)), after @ Value::Array(_)) => Some(after),
            (_, after) => self.strip_directives(after),
        };

        object.extend(merged.map(|merged| (key, merged)));
        Ok(())
    }

    /// Applies `$retainKeys`: removes the fields that it does not list.
    fn retain_keys(self, object: &mut Object, patch: &mut Object) -> Result<(), PatchError> {
        let Some(list) = patch.remove(RETAIN_KEYS) else { return Ok(()) };
        // Two patches can be combined only if they retain the same fields.
        if self == Self::IntoPatch {
            let known = object.entry(RETAIN_KEYS).or_insert_with(|| list.clone());
            return if *known == list { Ok(()) } else { Err(PatchError::RetainKeys) };
        }

        let kept = list.as_array().ok_or(PatchError::RetainKeys)?;
        // A patch may not set a field that its own `$retainKeys` would remove.
        for (key, value) in patch.iter() {
            let is_data = !value.is_null() && !is_list_directive(key);
            if is_data && !is_listed(kept, key) {
                return Err(PatchError::RetainKeys);
            }
        }

        object.retain(|key, _| is_listed(kept, key));
        Ok(())
    }

    /// Merges the lists that have a `$setElementOrder` and removes them from the patch.
    fn merge_ordered_lists(
        self,
        object: &mut Object,
        patch: &mut Object,
        schema: Schema,
    ) -> Result<(), PatchError> {
        let directives: Vec<String> =
            patch.keys().filter(|key| key.starts_with(SET_ORDER)).cloned().collect();
        for directive in directives {
            let Some(order) = patch.remove(&directive) else { continue };
            if self == Self::IntoPatch
                && *object.entry(&directive).or_insert_with(|| order.clone()) != order
            {
                return Err(PatchError::SetElementOrder);
            }

            let order = into_list(Some(order))?.unwrap_or_default();
            let name = directive.strip_prefix(SET_ORDER).and_then(|name| name.strip_prefix('/'));
            let name = name.ok_or(PatchError::SetElementOrder)?;
            let (child, rule) = schema.field(name);
            let merge_key = MergeKey(rule.merge_key());

            let after = into_list(patch.remove(name))?;
            let before = into_list(object.remove(name))?;
            validate_order(after.as_deref().unwrap_or_default(), &order, merge_key)?;

            // The old order is needed for the elements that `$setElementOrder` does not mention.
            let live = before.clone().unwrap_or_default();
            let merged = match (before, after) {
                (None, None) => continue,
                (Some(before), None) => before,
                (None, Some(after)) => {
                    after.into_iter().filter_map(|element| self.strip_directives(element)).collect()
                }
                (Some(before), Some(after)) if rule.merges_lists() => {
                    self.merge_lists(before, after, child, rule)?
                }
                (Some(_), Some(after)) => after,
            };

            object.insert(
                name.to_owned(),
                Value::Array(merge_key.normalize_order(merged, &order, &live)?),
            );
        }
        Ok(())
    }

    fn merge_lists(
        self,
        live: Vec<Value>,
        patch: Vec<Value>,
        child: Schema,
        rule: PatchStrategy,
    ) -> Result<Vec<Value>, PatchError> {
        let merge_key = MergeKey(rule.merge_key());
        // A list of scalars merges as a set.
        if !are_maps([&live, &patch])? {
            let mut merged = live.clone();
            merged.extend(patch.iter().cloned());
            return merge_key.normalize_order(deduplicated(merged), &patch, &live);
        }

        let (live, patch) = apply_list_directives(live, patch, merge_key)?;
        let mut merged = live.clone();
        for element in &patch {
            match merge_key.position(&merged, element)? {
                Some(at) => {
                    merged[at] = self.merge_elements(merged[at].clone(), element.clone(), child)?
                }
                None => merged.extend(self.strip_directives(element.clone())),
            }
        }
        merge_key.normalize_order(merged, &patch, &live)
    }

    /// Prepares a patch value that has nothing to merge with. Maps with `$patch` are dropped; when
    /// merging into an object, so are nulls and other directives (upstream leaves those to the
    /// decoder, which drops them).
    fn strip_directives(self, value: Value) -> Option<Value> {
        match value {
            Value::Object(map) if map.contains_key(DIRECTIVE) => None,
            Value::Object(map) => {
                let kept = map.into_iter().filter(|(key, value)| {
                    self == Self::IntoPatch
                        || !value.is_null()
                            && !is_list_directive(key)
                            && !key.starts_with(RETAIN_KEYS)
                });
                Some(Value::Object(
                    kept.filter_map(|(key, value)| Some((key, self.strip_directives(value)?)))
                        .collect(),
                ))
            }
            Value::Array(items) => Some(Value::Array(
                items.into_iter().filter_map(|item| self.strip_directives(item)).collect(),
            )),
            other => Some(other),
        }
    }

    fn merge_elements(
        self,
        before: Value,
        after: Value,
        child: Schema,
    ) -> Result<Value, PatchError> {
        match (before, after) {
            (Value::Object(before), Value::Object(after)) => {
                self.merge_maps(before, after, child).map(Value::Object)
            }
            (_, after) => Ok(after),
        }
    }
}

fn is_list_directive(key: &str) -> bool {
    key.starts_with(SET_ORDER) || key.starts_with(DELETE_FROM_LIST)
}

fn is_listed(names: &[Value], key: &str) -> bool {
    names.iter().any(|name| name == key)
}

/// Applies `$patch: delete` and `$patch: replace` elements. Returns the remaining live and patch
/// elements.
fn apply_list_directives(
    mut live: Vec<Value>,
    patch: Vec<Value>,
    merge_key: MergeKey,
) -> Result<(Vec<Value>, Vec<Value>), PatchError> {
    let mut plain = Vec::new();
    let mut replaces = false;
    for element in patch {
        match element.get(DIRECTIVE).map(|directive| directive.as_str()) {
            None => plain.push(element),
            Some(Some("delete")) => {
                // The live list may have the key more than once, and all of them go.
                while let Some(at) = merge_key.position(&live, &element)? {
                    live.remove(at);
                }
            }
            Some(Some("replace")) => replaces = true,
            Some(Some("merge")) => return Err(PatchError::MergeInList),
            Some(_) => {
                return Err(unknown_directive(
                    element.get(DIRECTIVE).unwrap_or(&Value::Null),
                    &element,
                ));
            }
        }
    }

    // After a replacement, the patch's elements are the list, and nothing is left to merge.
    Ok(if replaces { (plain, Vec::new()) } else { (live, plain) })
}

/// Checks that the patch's elements follow its `$setElementOrder`.
fn validate_order(patch: &[Value], order: &[Value], merge_key: MergeKey) -> Result<(), PatchError> {
    if order.is_empty() {
        return Ok(());
    }

    // The patch may skip elements of the order, but not swap them.
    let mut rest = order;
    for element in
        patch.iter().filter(|element| element.get(DIRECTIVE).is_none() && !is_deletion(element))
    {
        match merge_key.position(rest, element)? {
            Some(at) => rest = &rest[at + 1..],
            None => {
                return Err(PatchError::Order {
                    patch: print_list(patch),
                    order: print_list(order),
                });
            }
        }
    }
    Ok(())
}

fn print_list(list: &[Value]) -> String {
    go_print(&Value::Array(list.to_vec()))
}

fn into_list(value: Option<Value>) -> Result<Option<Vec<Value>>, PatchError> {
    match value {
        None => Ok(None),
        Some(Value::Array(items)) => Ok(Some(items)),
        Some(other) => {
            Err(PatchError::Type { expected: "[]interface {}", received: go_type(&other) })
        }
    }
}

fn unknown_directive(directive: &Value, map: &Value) -> PatchError {
    PatchError::UnknownDirective { directive: go_print(directive), map: go_print(map) }
}

fn deduplicated(items: Vec<Value>) -> Vec<Value> {
    let mut unique: Vec<Value> = Vec::new();
    for item in items {
        if !unique.contains(&item) {
            unique.push(item);
        }
    }
    unique
}

//! Gets, sets and deletes by key and by path. Source: jq's `jv_aux.c`.

use std::ops::Range;
use std::sync::Arc;

use podlab_engine::Sort;

use super::collections;
use crate::jq::error::{Error, Outcome};
use crate::json::{Array, Object, Value};
use crate::limits::{Refusal, VALUE_DEPTH, check_bytes};

pub(in crate::jq) fn keys(path: &Value) -> Outcome<&[Value]> {
    path.as_array().ok_or_else(|| Error::new("Path must be specified as an array"))
}

/// The position that an index means, which counts from the end if it is negative.
fn position(index: f64, length: usize) -> Option<usize> {
    let index = i64::from(index as i32);
    usize::try_from(if index < 0 { index + length as i64 } else { index }).ok()
}

fn slice(bounds: &Object, length: usize) -> Outcome<Range<usize>> {
    let start = bound(bounds.get("start"), 0, length)?.floor() as usize;
    let end = bound(bounds.get("end"), length, length)?.ceil() as usize;
    Ok(start..end.max(start))
}

fn bound(given: Option<&Value>, default: usize, length: usize) -> Outcome<f64> {
    let bound = match given.map(|given| (given, given.as_number())) {
        Some((_, Some(number))) if !number.is_nan() => number,
        Some((Value::Null, _) | (_, Some(_))) => default as f64,
        _ => return Err(Error::new("Array/string slice indices must be integers")),
    };
    let from_start = if bound < 0.0 { bound + length as f64 } else { bound };
    Ok(from_start.clamp(0.0, length as f64))
}

pub(in crate::jq) fn get(target: &Value, key: &Value) -> Outcome {
    Ok(match (target, key, key.as_number()) {
        (Value::Object(object), Value::String(key), _) => {
            object.get(key.as_str()).cloned().unwrap_or(Value::Null)
        }
        (Value::Array(array), _, Some(index)) => {
            let item = position(index, array.len()).and_then(|at| array.get(at));
            item.filter(|_| !index.is_nan()).cloned().unwrap_or(Value::Null)
        }
        (Value::Array(array), Value::Object(bounds), _) => {
            array[slice(bounds, array.len())?].to_vec().into()
        }
        (Value::String(text), Value::Object(bounds), _) => {
            let range = slice(bounds, text.chars().count())?;
            text.chars().skip(range.start).take(range.len()).collect::<String>().into()
        }
        (Value::Array(array), Value::Array(part), _) => collections::positions(array, part)?,
        (Value::Null, Value::String(_) | Value::Object(_), _) | (Value::Null, _, Some(_)) => {
            Value::Null
        }
        (_, Value::String(key), _) if key.len() < 30 => {
            return Err(Error::new(format!(
                "Cannot index {} with string \"{key}\"",
                target.kind()
            )));
        }
        _ => return Err(Error::new(format!("Cannot index {} with {}", target.kind(), key.kind()))),
    })
}

pub(in crate::jq) fn get_all(root: &Value, keys: &[Value]) -> Outcome {
    keys.iter().try_fold(root.clone(), |value, key| get(&value, key))
}

fn set(mut target: Value, key: &Value, new: Value) -> Outcome {
    if target.is_null() {
        target =
            if key.as_str().is_some() { Object::default().into() } else { Array::default().into() };
    }

    match (&mut target, key, key.as_number()) {
        (Value::Object(object), Value::String(key), _) => {
            Arc::make_mut(object).insert(key.as_str().into(), new);
        }
        (Value::Array(_), _, Some(index)) if index.is_nan() => {
            return Err(Error::new("Cannot set array element at NaN index"));
        }
        (Value::Array(array), _, Some(index)) => {
            check_bytes((index as u64).saturating_mul(Value::Null.bytes()))?;
            let at = position(index, array.len());
            let at = at.ok_or_else(|| Error::new("Out of bounds negative array index"))?;

            let array = Arc::make_mut(array);
            while array.len() <= at {
                array.push(Value::Null);
            }
            array.replace(at, new);
        }
        (Value::Array(array), Value::Object(bounds), _) => {
            let range = slice(bounds, array.len())?;
            let Some(new) = new.as_array() else {
                return Err(Error::new("A slice of an array can only be assigned another array"));
            };
            return Ok([&array[..range.start], new, &array[range.end..]].concat().into());
        }
        (Value::String(_), Value::Object(_), _) => {
            return Err(Error::new("Cannot update string slices"));
        }
        (target, ..) => {
            let message =
                format!("Cannot update field at {} index of {}", key.kind(), target.kind());
            return Err(Error::new(message));
        }
    }
    Ok(target)
}

pub(in crate::jq) fn set_all(mut root: Value, keys: &[Value], new: Value) -> Outcome {
    let Some((key, rest)) = keys.split_first() else { return Ok(new) };
    if keys.len() > VALUE_DEPTH as usize {
        return Err(Refusal::ValueDepth.into());
    }

    // The child is taken out first, so that it is not shared and can be changed in place.
    let child = get(&root, key)?;
    if !rest.is_empty() && !matches!(key, Value::Object(_)) {
        root = set(root, key, Value::Null)?;
    }
    Ok(set(root, key, set_all(child, rest, new)?)?.within_limits()?)
}

pub(super) fn setpath(input: Value, args: &[Value]) -> Outcome {
    set_all(input, keys(&args[0])?, args[1].clone())
}

pub(super) fn has(input: Value, args: &[Value]) -> Outcome {
    Ok(Value::Bool(match (&input, &args[0], args[0].as_number()) {
        (Value::Null, ..) => false,
        (Value::Object(object), Value::String(key), _) => object.contains_key(key.as_str()),
        (Value::Array(array), _, Some(index)) => index > -1.0 && index < array.len() as f64,
        (_, key, _) => {
            let message = format!("Cannot check whether {} has a {} key", input.kind(), key.kind());
            return Err(Error::new(message));
        }
    }))
}

/// Deletes all paths at once, so that one deletion does not shift the indices of another.
pub(in crate::jq) fn delete_all(root: Value, paths: &Value) -> Outcome {
    let paths =
        paths.as_array().ok_or_else(|| Error::new("Paths must be specified as an array"))?;
    let mut sorted = paths.to_vec();
    sorted.stable_sort_by(Value::order);

    let mut paths = Vec::new();
    for path in &sorted {
        let Some(keys) = path.as_array() else {
            return Err(Error::new(format!(
                "Path must be specified as array, not {}",
                path.kind()
            )));
        };
        if keys.len() > VALUE_DEPTH as usize {
            return Err(Refusal::ValueDepth.into());
        }
        paths.push(keys);
    }

    if paths.first().is_some_and(|keys| keys.is_empty()) {
        return Ok(Value::Null);
    }
    delete_below(root, &paths, 0)
}

/// `paths` are sorted, longer than `depth`, and lead through `target`.
fn delete_below(mut target: Value, paths: &[&[Value]], depth: usize) -> Outcome {
    let mut own = Vec::new();

    for group in paths.chunk_by(|left, right| left[depth].equals(&right[depth])) {
        let key = &group[0][depth];
        if group[0].len() == depth + 1 {
            own.push(key);
            continue;
        }
        let child = get(&target, key)?;
        if !child.is_null() {
            target = set(target, key, delete_below(child, group, depth + 1)?)?;
        }
    }

    match &target {
        _ if own.is_empty() => Ok(target),
        Value::Null => Ok(target),
        Value::Array(array) => delete_items(array, &own),
        Value::Object(object) => delete_members(object, &own),
        _ => Err(Error::new(format!("Cannot delete fields from {}", target.kind()))),
    }
}

fn delete_items(array: &[Value], keys: &[&Value]) -> Outcome {
    let mut is_kept = vec![true; array.len()];
    for key in keys {
        match (key, key.as_number()) {
            (_, Some(index)) => {
                let at = position(index, array.len()).filter(|_| !index.is_nan());
                if let Some(is_kept) = at.and_then(|at| is_kept.get_mut(at)) {
                    *is_kept = false;
                }
            }
            (Value::Object(bounds), _) => is_kept[slice(bounds, array.len())?].fill(false),
            _ => return Err(Error::new(format!("Cannot delete {} element of array", key.kind()))),
        }
    }
    Ok(array
        .iter()
        .zip(is_kept)
        .filter(|(_, is_kept)| *is_kept)
        .map(|(item, _)| item.clone())
        .collect())
}

/// `keys` are sorted.
fn delete_members(object: &Object, keys: &[&Value]) -> Outcome {
    if let Some(key) = keys.iter().find(|key| key.as_str().is_none()) {
        return Err(Error::new(format!("Cannot delete {} field of object", key.kind())));
    }

    let mut kept = Object::default();
    for (name, value) in object.iter() {
        if keys.binary_search_by(|key| key.as_str().cmp(&Some(name))).is_err() {
            kept.insert(Arc::clone(name), value.clone());
        }
    }
    Ok(kept.into())
}

//! Builtins for arrays and objects.

use std::cmp::Ordering;

use podlab_engine::Sort;

use super::paths;
use crate::jq::error::{Error, Outcome, describe};
use crate::json::{Object, Value};
use crate::limits::{Steps, check_bytes};
use crate::process::BYTES_PER_WORK;

/// Builds an object from the last value, the last key, and so on.
pub(in crate::jq) fn object(args: &[Value]) -> Outcome {
    let mut object = Object::default();
    for member in args.rchunks(2) {
        let Some(key) = member[1].as_str() else {
            return Err(Error::new(format!("Cannot use {} as object key", describe(&member[1]))));
        };
        object.insert(key.into(), member[0].clone());
    }
    Ok(object.into())
}

/// Joins the arrays that the parts of a pattern have given, which come in reverse.
pub(in crate::jq) fn parts(args: &[Value]) -> Outcome {
    Ok(args.iter().rev().filter_map(Value::as_array).flatten().cloned().collect())
}

pub(super) fn length(input: Value, _: &[Value]) -> Outcome {
    Ok(match (&input, input.as_number()) {
        (_, Some(number)) => number.abs().into(),
        (Value::Null, _) => 0.into(),
        (Value::String(text), _) => text.chars().count().into(),
        (Value::Array(array), _) => array.len().into(),
        (Value::Object(object), _) => object.len().into(),
        _ => return Err(Error::about(&input, "has no length")),
    })
}

pub(super) fn keys(input: &Value, is_sorted: bool) -> Outcome {
    match input {
        Value::Array(array) => Ok((0..array.len()).map(Value::from).collect()),
        Value::Object(object) => {
            let keys = if is_sorted { object.sorted_keys() } else { object.keys().collect() };
            Ok(keys.into_iter().map(|key| Value::from(&**key)).collect())
        }
        _ => Err(Error::about(input, "has no keys")),
    }
}

pub(super) fn contains(input: Value, args: &[Value]) -> Outcome {
    if input.rank() != args[0].rank() {
        return Err(Error::about_both(&input, &args[0], "cannot have their containment checked"));
    }
    Ok(is_within(&args[0], &input, &mut Steps::default())?.into())
}

fn is_within(part: &Value, whole: &Value, steps: &mut Steps) -> Outcome<bool> {
    steps.take(1 + whole.as_str().map_or(0, str::len) as u64 / BYTES_PER_WORK)?;

    match (part, whole) {
        (Value::String(part), Value::String(whole)) => return Ok(whole.contains(part.as_str())),
        (Value::Array(wanted), Value::Array(items)) => {
            'wanted: for part in wanted.iter() {
                for item in items.iter() {
                    if is_within(part, item, steps)? {
                        continue 'wanted;
                    }
                }
                return Ok(false);
            }
        }
        (Value::Object(wanted), Value::Object(members)) => {
            for (key, part) in wanted.iter() {
                match members.get(key) {
                    Some(member) if is_within(part, member, steps)? => {}
                    _ => return Ok(false),
                }
            }
        }
        _ => return Ok(part.equals(whole)),
    }
    Ok(true)
}

/// Where `part` starts in `items`.
pub(super) fn positions(items: &[Value], part: &[Value]) -> Outcome {
    let mut steps = Steps::default();
    let mut found = Vec::new();

    for (start, window) in items.windows(part.len().max(1)).enumerate() {
        let equal =
            window.iter().zip(part).take_while(|(item, wanted)| item.equals(wanted)).count();
        steps.take(equal as u64)?;
        if equal == window.len() {
            found.push(start.into());
        }
    }
    Ok(found.into())
}

pub(super) fn indices(input: Value, args: &[Value]) -> Outcome {
    match (&input, &args[0]) {
        (Value::Array(items), Value::Array(part)) => positions(items, part),
        (Value::Array(items), _) => positions(items, args),
        // jq 1.7 counts bytes here, and finds matches that overlap.
        (Value::String(text), Value::String(part)) => {
            let mut steps = Steps::default();
            let mut found = Vec::new();
            let mut from = 0;
            while let Some(at) = text[from..].find(part.as_str()).filter(|_| !part.is_empty()) {
                steps.take(1 + part.len() as u64 / BYTES_PER_WORK)?;
                check_bytes(16 * found.len() as u64)?;
                found.push((from + at).into());
                from = text.ceil_char_boundary(from + at + 1);
            }
            Ok(found.into())
        }
        (_, key) => paths::get(&input, key),
    }
}

pub(super) fn children(input: &Value) -> Outcome<impl Iterator<Item = &Value>> {
    if !matches!(input, Value::Array(_) | Value::Object(_)) {
        return Err(Error::not_iterable(input));
    }
    Ok((0..).map_while(|index| input.child(index)))
}

pub(super) fn flatten(input: Value, args: &[Value]) -> Outcome {
    if args[0].compare(&0.into()).is_lt() {
        return Err(Error::new("flatten depth must not be negative"));
    }
    let Some(levels) = args[0].as_number() else {
        return Err(Error::about_both(&args[0], &1.into(), "cannot be subtracted"));
    };

    let mut flat = Vec::new();
    for child in children(&input)? {
        flatten_into(child, levels, &mut flat);
    }
    Ok(flat.into())
}

fn flatten_into(value: &Value, levels: f64, flat: &mut Vec<Value>) {
    match value.as_array() {
        Some(items) if levels != 0.0 => {
            for item in items {
                flatten_into(item, levels - 1.0, flat);
            }
        }
        _ => flat.push(value.clone()),
    }
}

/// The index of the argument, or -1 minus the index at which it would belong.
pub(super) fn bsearch(input: Value, args: &[Value]) -> Outcome {
    let count = length(input.clone(), &[])?.as_number().map_or(0, |count| count as i64);
    let mut low = 0;
    let mut high = count - 1;

    while low <= high {
        let middle = low + (high - low) / 2;
        match paths::get(&input, &(middle as f64).into())?.compare(&args[0]) {
            Ordering::Equal => return Ok((middle as f64).into()),
            Ordering::Less => low = middle + 1,
            Ordering::Greater => high = middle - 1,
        }
    }
    Ok((-1.0 - low as f64).into())
}

pub(super) fn sort(input: Value, _: &[Value]) -> Outcome {
    let Some(items) = input.as_array() else {
        return Err(Error::about(&input, "cannot be sorted, as it is not an array"));
    };
    let mut items = items.to_vec();
    items.stable_sort_by(Value::order);
    Ok(items.into())
}

/// An item with the value by which it is sorted.
struct Keyed<'a> {
    key: &'a Value,
    item: &'a Value,
}

fn keyed<'a>(items: &'a Value, keys: &'a Value, complaint: &str) -> Outcome<Vec<Keyed<'a>>> {
    let (Some(item_list), Some(key_list)) = (items.as_array(), keys.as_array()) else {
        return Err(Error::about_both(items, keys, complaint));
    };
    Ok(key_list.iter().zip(item_list).map(|(key, item)| Keyed { key, item }).collect())
}

fn sorted<'a>(items: &'a Value, keys: &'a Value) -> Outcome<Vec<Keyed<'a>>> {
    let mut keyed = keyed(items, keys, "cannot be sorted, as they are not both arrays")?;
    keyed.stable_sort_by(|left, right| left.key.order(right.key));
    Ok(keyed)
}

fn items_of(keyed: &[Keyed<'_>]) -> Value {
    keyed.iter().map(|keyed| keyed.item.clone()).collect()
}

pub(super) fn sort_by(input: Value, args: &[Value]) -> Outcome {
    Ok(items_of(&sorted(&input, &args[0])?))
}

pub(super) fn group_by(input: Value, args: &[Value]) -> Outcome {
    let sorted = sorted(&input, &args[0])?;
    Ok(sorted.chunk_by(|left, right| left.key.equals(right.key)).map(items_of).collect())
}

/// The first item with the least key, or the last with the greatest.
pub(super) fn extreme(items: &Value, keys: &Value, is_least: bool) -> Outcome {
    let best = keyed(items, keys, "cannot be iterated over")?.into_iter().reduce(|best, next| {
        if next.key.compare(best.key).is_lt() == is_least { next } else { best }
    });
    Ok(best.map_or(Value::Null, |best| best.item.clone()))
}

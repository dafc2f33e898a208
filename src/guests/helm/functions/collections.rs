//! Lists, dictionaries, defaults, and questions about types.

use std::rc::Rc;

use podlab_gotemplate::Parameter::{Any, Bool, Int, Map as Dict, String as Text};
use podlab_gotemplate::limits::{ITEM_BYTES, Walk};
use podlab_gotemplate::{Error, List, Map, Value};

use super::{Call, Function, Outcome, check_size, fixed, nil_list, to_text, variadic};

pub(super) const FUNCTIONS: &[Function] = &[
    variadic("default", &[Any], Any, |c| {
        Ok(c.arguments.get(1).filter(|given| given.is_true()).unwrap_or(c.any(0)).clone())
    }),
    fixed("empty", &[Any], |c| Ok((!c.any(0).is_true()).into())),
    variadic("coalesce", &[], Any, |c| {
        Ok(or_nil(c.arguments.iter().find(|value| value.is_true())))
    }),
    variadic("all", &[], Any, |c| Ok(c.arguments.iter().all(Value::is_true).into())),
    variadic("any", &[], Any, |c| Ok(c.arguments.iter().any(Value::is_true).into())),
    fixed("ternary", &[Any, Any, Bool], |c| Ok(c.any(usize::from(!c.any(2).is_true())).clone())),
    fixed("typeOf", &[Any], |c| Ok(c.any(0).type_name().into())),
    fixed("typeIs", &[Text, Any], |c| Ok((c.any(1).type_name() == c.text(0)).into())),
    fixed("typeIsLike", &[Text, Any], |c| {
        let name = c.any(1).type_name();
        Ok((name == c.text(0) || name.strip_prefix('*') == Some(c.text(0))).into())
    }),
    fixed("kindOf", &[Any], |c| Ok(kind(c.any(0)).into())),
    fixed("kindIs", &[Text, Any], |c| Ok((kind(c.any(1)) == c.text(0)).into())),
    fixed("deepEqual", &[Any, Any], |c| Ok(is_equal(c.deep(0)?, c.any(1)).into())),
    fixed("deepCopy", &[Any], |c| match c.deep(0)? {
        Value::Nil => Err("reflect: call of reflect.Value.Type on zero Value".into()),
        value => Ok(copy(value)),
    }),
    variadic("list", &[], Any, |c| Ok(Value::list(c.arguments.to_vec()))),
    fixed("append", &[Any, Any], |c| {
        Ok(Value::list([items(c.any(0), "push on")?, &c.arguments[1..]].concat()))
    }),
    fixed("prepend", &[Any, Any], |c| {
        Ok(Value::list([&c.arguments[1..], items(c.any(0), "prepend on")?].concat()))
    }),
    fixed("first", &[Any], |c| Ok(or_nil(items(c.any(0), "find first on")?.first()))),
    fixed("last", &[Any], |c| Ok(or_nil(items(c.any(0), "find last on")?.last()))),
    fixed("rest", &[Any], |c| Ok(others(items(c.any(0), "find rest on")?.split_first()))),
    fixed("initial", &[Any], |c| Ok(others(items(c.any(0), "find initial on")?.split_last()))),
    fixed("reverse", &[Any], |c| {
        Ok(Value::list(items(c.any(0), "find reverse on")?.iter().rev().cloned().collect()))
    }),
    fixed("compact", &[Any], |c| {
        c.execution.spend(c.any(0).own_bytes())?;
        Ok(Value::list(
            items(c.any(0), "compact on")?.iter().filter(|item| item.is_true()).cloned().collect(),
        ))
    }),
    fixed("uniq", &[Any], unique),
    variadic("without", &[Any], Any, without),
    fixed("has", &[Any, Any], |c| match c.any(1) {
        Value::Nil => Ok(false.into()),
        list => Ok(contains(c, items(list, "find has on")?, c.any(0))?.into()),
    }),
    variadic("slice", &[Any], Any, slice),
    variadic("concat", &[], Any, concat),
    fixed("chunk", &[Int, Any], chunk),
    variadic("dict", &[], Any, dict),
    fixed("get", &[Dict, Text], |c| Ok(c.map(0).get(c.text(1)).unwrap_or_else(|| "".into()))),
    fixed("hasKey", &[Dict, Text], |c| Ok(c.map(0).get(c.text(1)).is_some().into())),
    fixed("set", &[Dict, Text, Any], |c| {
        c.put(
            c.any(0).as_map().ok_or("assignment to entry in nil map")?,
            c.text(1),
            c.any(2).clone(),
        );
        Ok(c.any(0).clone())
    }),
    fixed("unset", &[Dict, Text], |c| {
        c.map(0).remove(c.text(1));
        Ok(Value::Map(c.map(0)))
    }),
    variadic("pluck", &[Text], Dict, |c| {
        Ok(Value::list(
            (1..c.arguments.len()).filter_map(|index| c.map(index).get(c.text(0))).collect(),
        ))
    }),
    variadic("keys", &[], Dict, keys),
    fixed("values", &[Dict], |c| {
        Ok(Value::list(c.map(0).entries().into_iter().map(|(_, value)| value).collect()))
    }),
    variadic("pick", &[Dict], Text, |c| select(c, true)),
    variadic("omit", &[Dict], Text, |c| select(c, false)),
    variadic("merge", &[Dict], Dict, |c| merge_all(c, false)),
    variadic("mergeOverwrite", &[Dict], Dict, |c| merge_all(c, true)),
    variadic("dig", &[], Any, dig),
];

const NIL_POINTER: &str = "runtime error: invalid memory address or nil pointer dereference";

fn or_nil(value: Option<&Value>) -> Value {
    value.cloned().unwrap_or(Value::Nil)
}

fn others(split: Option<(&Value, &[Value])>) -> Value {
    split.map_or_else(|| nil_list(List::ANY), |(_, others)| Value::list(others.to_vec()))
}

/// Go's `reflect.Kind`.
fn kind(value: &Value) -> &'static str {
    match value {
        Value::Missing | Value::Nil => "invalid",
        Value::List(_) => "slice",
        Value::Map(_) => "map",
        Value::Record(record) if record.type_name.starts_with('*') => "ptr",
        Value::Record(_) => "struct",
        scalar => scalar.type_name(),
    }
}

/// `action` goes into the error for what is no list.
fn items<'v>(value: &'v Value, action: &str) -> Result<&'v [Value], Error> {
    match value {
        Value::List(list) => Ok(&list.items),
        Value::Nil => Err(NIL_POINTER.into()),
        other => Err(format!("Cannot {action} type {}", kind(other)).into()),
    }
}

/// The size of `one` must have been checked.
fn is_equal(one: &Value, other: &Value) -> bool {
    match (one, other) {
        _ if one.type_name() != other.type_name() => false,
        (Value::Float(one), Value::Float(other)) => one == other,
        (Value::String(one), Value::String(other)) => one == other,
        (Value::List(one), Value::List(other)) => {
            one.is_nil == other.is_nil
                && one.items.len() == other.items.len()
                && one.items.iter().zip(&other.items).all(|(one, other)| is_equal(one, other))
        }
        (Value::Map(one), Value::Map(other)) => {
            one.len() == other.len()
                && one
                    .entries()
                    .iter()
                    .all(|(key, one)| other.get(key).is_some_and(|other| is_equal(one, &other)))
        }
        (Value::Record(one), Value::Record(other)) => {
            one.fields.iter().zip(&other.fields).all(|((_, one), (_, other))| is_equal(one, other))
        }
        _ => one.is_true() == other.is_true() && one.as_integer() == other.as_integer(),
    }
}

fn contains(call: &mut Call<'_, '_>, items: &[Value], wanted: &Value) -> Result<bool, Error> {
    call.execution.spend(wanted.deep_bytes()?.saturating_mul(items.len().max(1)))?;
    Ok(items.iter().any(|item| is_equal(wanted, item)))
}

fn copy(value: &Value) -> Value {
    match value {
        Value::List(list) if !list.is_nil => {
            Value::typed_list(list.type_name, list.items.iter().map(copy).collect())
        }
        Value::Map(map) => {
            let copied = Map::new(map.type_name);
            for (key, value) in map.entries() {
                copied.insert(&key, copy(&value));
            }
            Value::Map(copied)
        }
        other => other.clone(),
    }
}

fn unique(call: &mut Call<'_, '_>) -> Outcome {
    let mut kept = Vec::new();
    for item in items(call.any(0), "find uniq on")? {
        if !contains(call, &kept, item)? {
            kept.push(item.clone());
        }
    }
    Ok(Value::list(kept))
}

fn without(call: &mut Call<'_, '_>) -> Outcome {
    let mut kept = Vec::new();
    for item in items(call.any(0), "find without on")? {
        if !contains(call, &call.arguments[1..], item)? {
            kept.push(item.clone());
        }
    }
    Ok(Value::list(kept))
}

fn slice(call: &mut Call<'_, '_>) -> Outcome {
    let Value::List(list) = call.any(0) else {
        return Err(
            format!("list should be type of slice or array but {}", kind(call.any(0))).into()
        );
    };
    if list.items.is_empty() {
        return Ok(Value::Nil);
    }

    let mut bounds = [0, list.items.len()];
    for (bound, given) in bounds.iter_mut().zip(&call.arguments[1..]) {
        *bound = usize::try_from(super::numbers::to_integer(given)).unwrap_or(usize::MAX);
    }
    let part = list
        .items
        .get(bounds[0]..bounds[1])
        .ok_or("reflect.Value.Slice: slice index out of bounds")?;
    Ok(Value::typed_list(list.type_name, part.to_vec()))
}

fn concat(call: &mut Call<'_, '_>) -> Outcome {
    let mut all = Vec::new();
    for list in call.arguments {
        match list {
            Value::List(list) => all.extend_from_slice(&list.items),
            Value::Nil => return Err(NIL_POINTER.into()),
            other => return Err(format!("Cannot concat type {} as list", kind(other)).into()),
        }
        check_size(all.len(), ITEM_BYTES)?;
    }
    Ok(if all.is_empty() { nil_list(List::ANY) } else { Value::list(all) })
}

fn chunk(call: &mut Call<'_, '_>) -> Outcome {
    let items = items(call.any(1), "chunk")?;
    if call.count(0) == 0 {
        return Err("runtime error: makeslice: len out of range".into());
    }

    call.execution.spend(call.any(1).own_bytes())?;
    let chunks = items.chunks(call.count(0)).map(|chunk| Value::list(chunk.to_vec()));
    Ok(Value::typed_list("[][]interface {}", chunks.collect()))
}

fn dict(call: &mut Call<'_, '_>) -> Outcome {
    let map = Map::new(Map::ANY);
    for pair in call.arguments.chunks(2) {
        let key = to_text(&pair[0])?;
        call.execution.spend(key.len())?;
        map.insert(&key, pair.get(1).cloned().unwrap_or_else(|| "".into()));
    }
    Ok(Value::Map(map))
}

/// In Go their order is random.
fn keys(call: &mut Call<'_, '_>) -> Outcome {
    let mut keys = Vec::new();
    for index in 0..call.arguments.len() {
        keys.extend(call.map(index).entries().into_iter().map(|(key, _)| Value::String(key)));
        check_size(keys.len(), ITEM_BYTES)?;
    }
    Ok(Value::typed_list(List::STRINGS, keys))
}

/// The entries whose keys are among the arguments, or those whose keys are not.
fn select(call: &mut Call<'_, '_>, keeps_named: bool) -> Outcome {
    call.execution.spend(call.any(0).own_bytes())?;
    let selected = Map::new(Map::ANY);
    for (key, value) in call.map(0).entries() {
        if call.arguments[1..].iter().any(|name| name.as_str() == Some(&key)) == keeps_named {
            selected.insert(&key, value);
        }
    }
    Ok(Value::Map(selected))
}

fn merge_all(call: &mut Call<'_, '_>, overwrites: bool) -> Outcome {
    let target = call.map(0);
    let mut walk = Walk::default();
    for index in 1..call.arguments.len() {
        merge(call, &target, &call.map(index), overwrites, &mut walk, 0)?;
    }

    call.execution.spend(walk.bytes())?;
    Ok(Value::Map(target))
}

/// An empty value in the target counts as absent. Maps of the source are shared, not copied.
///
/// Source: `dario.cat/mergo`, `deepMerge`.
fn merge(
    call: &Call<'_, '_>,
    target: &Rc<Map>,
    source: &Map,
    overwrites: bool,
    walk: &mut Walk,
    depth: usize,
) -> Result<(), Error> {
    for (key, new) in source.entries() {
        walk.visit(depth, key.len())?;
        let is_taken = match (target.get(&key), &new) {
            (_, Value::Nil) => overwrites,
            (Some(Value::Map(old)), Value::Map(new)) => {
                if !Rc::ptr_eq(&old, new) {
                    merge(call, &old, new, overwrites, walk, depth + 1)?;
                }
                old.is_empty()
            }
            (old, _) => overwrites || !old.is_some_and(|old| old.is_true()),
        };

        if is_taken {
            call.put(target, &key, new);
        }
    }
    Ok(())
}

fn dig(call: &mut Call<'_, '_>) -> Outcome {
    let [keys @ .., default, start] = call.arguments else { return Err(DIG_ARGUMENTS.into()) };
    if keys.is_empty() {
        return Err(DIG_ARGUMENTS.into());
    }

    let mut value = start.clone();
    for key in keys {
        let map = value
            .as_map()
            .filter(|map| map.type_name == Map::ANY)
            .ok_or_else(|| conversion(&value, Map::ANY))?;
        match map.get(key.as_str().ok_or_else(|| conversion(key, "string"))?) {
            Some(inner) => value = inner,
            None => return Ok(default.clone()),
        }
    }
    Ok(value)
}

const DIG_ARGUMENTS: &str = "dig needs at least three arguments";

fn conversion(value: &Value, wanted: &str) -> String {
    let found = if value.is_nil() { "nil" } else { value.type_name() };
    format!("interface conversion: interface {{}} is {found}, not {wanted}")
}

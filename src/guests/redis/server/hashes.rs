//! Redis hash commands.

use std::sync::Arc;

use podlab_engine::SortedSet;

use super::call::{Call, CommandResult, add_floats, parse_float};
use super::error::{OVERFLOW, RedisError};
use super::keys::ScanOptions;
use super::resp::{Reply, Text, parse_integer};
use super::value::Hash;

/// Sets a field and returns whether it is new.
fn put(hash: &mut Hash, name: &Text, value: &Text) -> bool {
    hash.insert(Arc::clone(name), Arc::clone(value)).is_none()
}

/// `HSET`, `HMSET`.
pub(super) fn set(call: &mut Call<'_>) -> CommandResult {
    let (pairs, []) = call.args_from(2).as_chunks::<2>() else {
        return Err(RedisError::wrong_arity(call.name));
    };

    // `HMSET` replies `OK`, and `HSET` with the number of new fields.
    let is_old_form = call.name == "hmset";
    call.db.modify(call.key(), |hash: &mut Hash| {
        let count = pairs.len();
        let new = pairs.iter().filter(|[field, value]| put(hash, field, value)).count();
        (count, if is_old_form { Reply::Status("OK") } else { Reply::count(new) })
    })
}

pub(super) fn setnx(call: &mut Call<'_>) -> CommandResult {
    let name = &call.args[2];
    let value = &call.args[3];
    call.db.modify(call.key(), |hash: &mut Hash| {
        let is_new = !hash.contains_key(name) && put(hash, name, value);
        (usize::from(is_new), Reply::from_bool(is_new))
    })
}

pub(super) fn get(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::text_or_nil(call.db.read::<Hash>(call.key())?.get(&call.args[2]).cloned()))
}

pub(super) fn mget(call: &mut Call<'_>) -> CommandResult {
    let hash = call.db.read::<Hash>(call.key())?;
    Ok(Reply::List(
        call.args_from(2).iter().map(|name| Reply::text_or_nil(hash.get(name).cloned())).collect(),
    ))
}

/// `HGETALL`, `HKEYS`, `HVALS`.
pub(super) fn all(call: &mut Call<'_>) -> CommandResult {
    let hash = call.db.read::<Hash>(call.key())?;
    Ok(match call.name {
        "hkeys" => Reply::list(hash.keys().cloned()),
        "hvals" => Reply::list(hash.values().cloned()),
        _ => Reply::list(hash.iter().flat_map(|(name, value)| [name, value]).cloned()),
    })
}

/// `HSCAN`. All fields come on the first page.
pub(super) fn scan(call: &mut Call<'_>) -> CommandResult {
    let options = ScanOptions::parse(call, 3)?;
    let hash = call.db.read::<Hash>(call.key())?;
    let found = hash.iter().filter(|(name, _)| options.matches(name));
    let found = Reply::list(found.flat_map(|(name, value)| [Arc::clone(name), Arc::clone(value)]));
    Ok(Reply::List(vec![Reply::text("0"), found]))
}

pub(super) fn del(call: &mut Call<'_>) -> CommandResult {
    let names: SortedSet<&Text> = call.args_from(2).iter().collect();
    call.db.modify(call.key(), |hash: &mut Hash| {
        let before = hash.len();
        hash.retain(|name, _| !names.contains(name));
        (before - hash.len(), Reply::count(before - hash.len()))
    })
}

pub(super) fn exists(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::from_bool(call.db.read::<Hash>(call.key())?.get(&call.args[2]).is_some()))
}

pub(super) fn len(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.read::<Hash>(call.key())?.len()))
}

pub(super) fn strlen(call: &mut Call<'_>) -> CommandResult {
    let hash = call.db.read::<Hash>(call.key())?;
    Ok(Reply::count(hash.get(&call.args[2]).map_or(0, |value| value.len())))
}

pub(super) fn incrby(call: &mut Call<'_>) -> CommandResult {
    let name = &call.args[2];
    let step = call.number(3)?;
    let old =
        call.db.read::<Hash>(call.key())?.get(name).map_or(Some(0), |value| parse_integer(value));
    let old = old.ok_or(RedisError::from("ERR hash value is not an integer"))?;
    let new = old.checked_add(step).ok_or(RedisError::from(OVERFLOW))?;

    call.db.modify(call.key(), |hash: &mut Hash| {
        put(hash, name, &new.to_string().as_bytes().into());
        (1, Reply::Integer(new))
    })
}

pub(super) fn incrbyfloat(call: &mut Call<'_>) -> CommandResult {
    let name = &call.args[2];
    let step = call.float(3)?;
    let old =
        call.db.read::<Hash>(call.key())?.get(name).map_or(Some(0.0), |value| parse_float(value));
    let old = old.ok_or(RedisError::from("ERR hash value is not a float"))?;
    let new = add_floats(old, step)
        .ok_or(RedisError::from("ERR increment would produce NaN or Infinity"))?;

    call.db.modify(call.key(), |hash: &mut Hash| {
        put(hash, name, &new);
        (1, Reply::Text(Arc::clone(&new)))
    })
}

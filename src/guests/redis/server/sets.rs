//! Redis set commands.

use std::sync::Arc;

use podlab_engine::SortedSet;

use super::call::{Call, CommandResult, random_members};
use super::error::RedisError;
use super::keys::{ScanOptions, optional_count};
use super::resp::{Reply, Text, parse_integer};
use super::value::{Set, Value};

/// Integer-only sets up to this size stay sorted. Source: `set-max-intset-entries`.
const INTSET_MAX: usize = 512;

/// Adds a member and returns whether it is new.
fn put(set: &mut Set, member: &Text) -> bool {
    if set.contains(member) {
        return false;
    }
    // An integer-only set is sorted (intset).
    if let Some(new) = parse_integer(member)
        && set.len() < INTSET_MAX
        && set.iter().all(|text| parse_integer(text).is_some())
    {
        let position = set.partition_point(|text| parse_integer(text) < Some(new));
        return set.shift_insert(position, Arc::clone(member));
    }
    set.insert(Arc::clone(member))
}

pub(super) fn add(call: &mut Call<'_>) -> CommandResult {
    let members = call.args_from(2);
    call.db.modify(call.key(), |set: &mut Set| {
        let new = members.iter().filter(|member| put(set, member)).count();
        (new, Reply::count(new))
    })
}

pub(super) fn rem(call: &mut Call<'_>) -> CommandResult {
    let members: SortedSet<&Text> = call.args_from(2).iter().collect();
    call.db.modify(call.key(), |set: &mut Set| {
        let before = set.len();
        set.retain(|member| !members.contains(member));
        (before - set.len(), Reply::count(before - set.len()))
    })
}

pub(super) fn members(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::list(call.db.read::<Set>(call.key())?.iter().cloned()))
}

/// `SISMEMBER`, `SMISMEMBER`.
pub(super) fn is_member(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Set>(call.key())?;
    let replies: Vec<Reply> =
        call.args_from(2).iter().map(|member| Reply::from_bool(set.contains(member))).collect();
    Ok(if call.name == "smismember" {
        Reply::List(replies)
    } else {
        replies.into_iter().next().unwrap_or(Reply::Nil)
    })
}

pub(super) fn len(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.read::<Set>(call.key())?.len()))
}

pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    let count = optional_count(call, 2)?;
    let set = call.db.read::<Set>(call.key())?;
    let taken = random_members(&*set, count.unwrap_or(1), false, call.seed);
    let removed: SortedSet<&Text> = taken.iter().collect();

    // With this reference gone, `modify` need not copy the set.
    drop(set);
    call.db.modify(call.key(), |set: &mut Set| {
        set.retain(|member| !removed.contains(member));
        (taken.len(), ())
    })?;
    Ok(if count.is_some() {
        Reply::list(taken)
    } else {
        Reply::text_or_nil(taken.into_iter().next())
    })
}

/// A negative count may bring the same member more than once.
pub(super) fn random(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Set>(call.key())?;
    if call.args.len() < 3 {
        return Ok(Reply::text_or_nil(
            random_members(&*set, 1, false, call.seed).into_iter().next(),
        ));
    }

    let count = call.number(2)?;
    let amount = usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX);
    if count < 0 && amount > 1 << 20 {
        return Err("ERR podlab draws at most 1048576 members at once".into());
    }
    Ok(Reply::list(random_members(&*set, amount, count < 0, call.seed)))
}

/// `SINTER`, `SUNION`, `SDIFF` and their `STORE` variants.
pub(super) fn combine(call: &mut Call<'_>) -> CommandResult {
    let stores = call.name.ends_with("store");
    let keys = call.args_from(if stores { 2 } else { 1 });
    let sets =
        keys.iter().map(|key| call.db.read::<Set>(key)).collect::<Result<Vec<_>, RedisError>>()?;
    let (first, others) = sets.split_first().ok_or(RedisError::from(super::error::SYNTAX))?;

    let mut result = Set::clone(first);
    match call.name.trim_end_matches("store") {
        "sinter" => result.retain(|member| others.iter().all(|set| set.contains(member))),
        "sdiff" => result.retain(|member| !others.iter().any(|set| set.contains(member))),
        _ => {
            for member in others.iter().flat_map(|set| set.iter()) {
                put(&mut result, member);
            }
        }
    }

    if !stores {
        return Ok(Reply::list(result));
    }

    // An empty result only deletes the destination.
    let count = result.len();
    call.db.remove(call.key());
    if count > 0 {
        call.db.put(call.key(), Value::Set(result.into()), None);
    }
    Ok(Reply::count(count))
}

pub(super) fn smove(call: &mut Call<'_>) -> CommandResult {
    let from = call.key();
    let to = &call.args[2];
    let member = &call.args[3];

    // The destination's type is checked before anything is taken from the source.
    call.db.read::<Set>(to)?;
    if !call.db.read::<Set>(from)?.contains(member) {
        return Ok(Reply::Integer(0));
    }

    call.db.modify(from, |set: &mut Set| {
        set.retain(|own| own != member);
        (1, ())
    })?;
    call.db.modify(to, |set: &mut Set| (usize::from(put(set, member)), ()))?;
    Ok(Reply::Integer(1))
}

/// `SSCAN`. All members come on the first page.
pub(super) fn scan(call: &mut Call<'_>) -> CommandResult {
    let options = ScanOptions::parse(call, 3)?;
    let set = call.db.read::<Set>(call.key())?;
    let found = set.iter().filter(|member| options.matches(member));
    Ok(Reply::List(vec![Reply::text("0"), Reply::list(found.cloned())]))
}

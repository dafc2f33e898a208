//! Redis list commands.

use std::sync::Arc;

use podlab_engine::Sort;

use super::call::{Call, CommandResult, resolve_index, resolve_range};
use super::error::{NO_SUCH_KEY, RedisError, SYNTAX};
use super::keys::optional_count;
use super::resp::{Reply, Text};
use super::value::List;

/// `LPUSH`, `RPUSH`, `LPUSHX`, `RPUSHX`.
pub(super) fn push(call: &mut Call<'_>) -> CommandResult {
    if call.name.ends_with('x') && call.db.read::<List>(call.key())?.is_empty() {
        return Ok(Reply::Integer(0));
    }

    let is_left = call.name.starts_with('l');
    let texts = call.args_from(2);
    call.db.modify(call.key(), |list: &mut List| {
        for text in texts {
            if is_left {
                list.push_front(Arc::clone(text))
            } else {
                list.push_back(Arc::clone(text))
            }
        }
        (texts.len(), Reply::count(list.len()))
    })
}

/// `LPOP`, `RPOP`.
pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    if call.args.len() > 3 {
        return Err(RedisError(format!(
            "ERR wrong number of arguments for '{}' command",
            call.name
        )));
    }

    let count = optional_count(call, 2)?;
    if call.db.read::<List>(call.key())?.is_empty() {
        return Ok(Reply::Nil);
    }

    let is_left = call.name == "lpop";
    let taken = call.db.modify(call.key(), |list: &mut List| {
        let take = |_| if is_left { list.pop_front() } else { list.pop_back() };
        let taken: Vec<Text> = (0..count.unwrap_or(1)).map_while(take).collect();
        (taken.len(), taken)
    })?;
    Ok(if count.is_some() {
        Reply::list(taken)
    } else {
        Reply::text_or_nil(taken.into_iter().next())
    })
}

/// `BLPOP`, `BRPOP`. Replies nil at once if all lists are empty; the client does the waiting.
pub(super) fn blocking_pop(call: &mut Call<'_>) -> CommandResult {
    let keys = &call.args[1..call.args.len() - 1];
    let is_left = call.name == "blpop";
    let timeout = call.float(call.args.len() - 1);
    match timeout.map_err(|_| RedisError::from("ERR timeout is not a float or out of range"))? {
        ..0.0 => return Err("ERR timeout is negative".into()),
        // In milliseconds it has to fit into 64 bits.
        9.2e15.. => return Err("ERR timeout is out of range".into()),
        _ => {}
    }

    for key in keys {
        if call.db.read::<List>(key)?.is_empty() {
            continue;
        }
        let taken = call.db.modify(key, |list: &mut List| {
            (1, if is_left { list.pop_front() } else { list.pop_back() }.unwrap_or_default())
        })?;
        return Ok(Reply::list([Arc::clone(key), taken]));
    }
    Ok(Reply::Nil)
}

pub(super) fn len(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.read::<List>(call.key())?.len()))
}

pub(super) fn lrange(call: &mut Call<'_>) -> CommandResult {
    let from = call.number(2)?;
    let to = call.number(3)?;
    let list = call.db.read::<List>(call.key())?;
    Ok(Reply::list(list.range(resolve_range(from, to, list.len())).cloned()))
}

pub(super) fn index(call: &mut Call<'_>) -> CommandResult {
    let at = call.number(2)?;
    let list = call.db.read::<List>(call.key())?;
    Ok(Reply::text_or_nil(resolve_index(at, list.len()).and_then(|at| list.get(at).cloned())))
}

pub(super) fn set(call: &mut Call<'_>) -> CommandResult {
    let length = call.db.read::<List>(call.key())?.len();
    if length == 0 {
        return Err(NO_SUCH_KEY.into());
    }
    let at =
        resolve_index(call.number(2)?, length).ok_or(RedisError::from("ERR index out of range"))?;
    let text = Arc::clone(&call.args[3]);
    call.db.modify(call.key(), |list: &mut List| {
        list[at] = text;
        (1, Reply::Status("OK"))
    })
}

pub(super) fn rem(call: &mut Call<'_>) -> CommandResult {
    let count = call.number(2)?;
    let text = &call.args[3];
    let limit = if count == 0 {
        usize::MAX
    } else {
        usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX)
    };

    call.db.modify(call.key(), |list: &mut List| {
        let mut positions: Vec<usize> = (0..list.len()).filter(|at| list[*at] == *text).collect();
        if count < 0 {
            positions.reverse();
        }
        positions.truncate(limit);
        positions.stable_sort();

        let mut at = 0;
        let mut ahead = positions.iter().peekable();
        list.retain(|_| {
            let is_removed = ahead.next_if_eq(&&at).is_some();
            at += 1;
            !is_removed
        });
        (positions.len(), Reply::count(positions.len()))
    })
}

pub(super) fn trim(call: &mut Call<'_>) -> CommandResult {
    let from = call.number(2)?;
    let to = call.number(3)?;
    call.db.modify(call.key(), |list: &mut List| {
        let kept = resolve_range(from, to, list.len());
        let before = list.len();
        list.truncate(kept.end);
        list.drain(..kept.start.min(kept.end));
        (before - list.len(), Reply::Status("OK"))
    })
}

pub(super) fn insert(call: &mut Call<'_>) -> CommandResult {
    let offset = match call.option(2).as_str() {
        "before" => 0,
        "after" => 1,
        _ => return Err(SYNTAX.into()),
    };

    let list = call.db.read::<List>(call.key())?;
    if list.is_empty() {
        return Ok(Reply::Integer(0));
    }
    let Some(at) = list.iter().position(|text| *text == call.args[3]) else {
        return Ok(Reply::Integer(-1));
    };

    // With this reference gone, `modify` need not copy the list.
    drop(list);
    let text = Arc::clone(&call.args[4]);
    call.db.modify(call.key(), |list: &mut List| {
        list.insert(at + offset, text);
        (1, Reply::count(list.len()))
    })
}

/// `RPOPLPUSH`, `LMOVE`.
pub(super) fn lmove(call: &mut Call<'_>) -> CommandResult {
    let side = |index| match call.option(index).as_str() {
        "left" => Ok(true),
        "right" => Ok(false),
        _ => Err(RedisError::from(SYNTAX)),
    };
    let (from_left, to_left) =
        if call.name == "lmove" { (side(3)?, side(4)?) } else { (false, true) };

    let from = call.key();
    let to = &call.args[2];
    if call.db.read::<List>(from)?.is_empty() {
        return Ok(Reply::Nil);
    }

    // The destination's type is checked before anything is taken from the source.
    call.db.read::<List>(to)?;

    let text = call.db.modify(from, |list: &mut List| {
        (1, if from_left { list.pop_front() } else { list.pop_back() }.unwrap_or_default())
    })?;
    let moved = Arc::clone(&text);
    call.db.modify(to, |list: &mut List| {
        if to_left {
            list.push_front(moved)
        } else {
            list.push_back(moved)
        }
        (0, ())
    })?;
    Ok(Reply::Text(text))
}

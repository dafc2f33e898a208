//! Redis list commands.

use std::sync::Arc;

use podlab_engine::Sort;

use super::call::{Call, CommandResult, resolve_index, resolve_range};
use super::error::{NO_SUCH_KEY, RedisError, SYNTAX};
use super::keys::optional_count;
use super::resp::{Reply, Text};
use super::value::List;

/// An end of a list.
#[derive(Clone, Copy)]
enum End {
    Left,
    Right,
}

impl End {
    fn left_if(is_left: bool) -> Self {
        if is_left { Self::Left } else { Self::Right }
    }

    fn parse(call: &Call<'_>, index: usize) -> Result<Self, RedisError> {
        match call.option(index).as_str() {
            "left" => Ok(Self::Left),
            "right" => Ok(Self::Right),
            _ => Err(SYNTAX.into()),
        }
    }

    fn push(self, list: &mut List, text: Text) {
        match self {
            Self::Left => list.push_front(text),
            Self::Right => list.push_back(text),
        }
    }

    fn pop(self, list: &mut List) -> Option<Text> {
        match self {
            Self::Left => list.pop_front(),
            Self::Right => list.pop_back(),
        }
    }
}
/// `LPUSH`, `RPUSH`, `LPUSHX`, `RPUSHX`.
pub(super) fn push(call: &mut Call<'_>) -> CommandResult {
    if call.name.ends_with('x') && call.db.read::<List>(call.key())?.is_empty() {
        return Ok(Reply::Integer(0));
    }

    let end = End::left_if(call.name.starts_with('l'));
    let texts = call.args_from(2);
    call.db.modify(call.key(), |list: &mut List| {
        for text in texts {
            end.push(list, Arc::clone(text));
        }
        (texts.len(), Reply::count(list.len()))
    })
}

/// `LPOP`, `RPOP`.
pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    if call.args.len() > 3 {
        return Err(RedisError::wrong_arity(call.name));
    }

    let count = optional_count(call, 2)?;
    if call.db.read::<List>(call.key())?.is_empty() {
        return Ok(Reply::Nil);
    }

    let end = End::left_if(call.name == "lpop");
    let taken = call.db.modify(call.key(), |list: &mut List| {
        let taken: Vec<Text> = (0..count.unwrap_or(1)).map_while(|_| end.pop(list)).collect();
        (taken.len(), taken)
    })?;

    // With a count the reply is a list, even of one.
    Ok(if count.is_some() {
        Reply::list(taken)
    } else {
        Reply::text_or_nil(taken.into_iter().next())
    })
}

/// `BLPOP`, `BRPOP`. Replies nil at once if all lists are empty; the client does the waiting.
pub(super) fn blocking_pop(call: &mut Call<'_>) -> CommandResult {
    let keys = &call.args[1..call.args.len() - 1];
    let end = End::left_if(call.name == "blpop");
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
        let taken = call
            .db
            .modify(key, |list: &mut List| (1, end.pop(list).expect("the list is not empty")))?;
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

/// `LREM`. A negative count removes from the tail, and 0 removes all.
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
        let range = resolve_range(from, to, list.len());
        let before = list.len();
        list.truncate(range.end);
        list.drain(..range.start.min(range.end));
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
    let (source_end, target_end) = match call.name {
        "lmove" => (End::parse(call, 3)?, End::parse(call, 4)?),
        _ => (End::Right, End::Left),
    };

    let from = call.key();
    let to = &call.args[2];
    if call.db.read::<List>(from)?.is_empty() {
        return Ok(Reply::Nil);
    }

    // The destination's type is checked before anything is taken from the source.
    call.db.read::<List>(to)?;

    let text = call.db.modify(from, |list: &mut List| {
        (1, source_end.pop(list).expect("the list is not empty"))
    })?;
    let moved = Arc::clone(&text);
    call.db.modify(to, |list: &mut List| {
        target_end.push(list, moved);
        (0, ())
    })?;
    Ok(Reply::Text(text))
}

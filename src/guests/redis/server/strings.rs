//! Redis string and counter commands.

use std::sync::Arc;

use super::call::{Call, CommandResult, add_floats, format_float, parse_float, resolve_range};
use super::error::{NOT_A_FLOAT, OVERFLOW, RedisError, SYNTAX};
use super::resp::{Reply, Text, parse_integer};
use super::value::Value;

/// `proto-max-bulk-len`
const BULK_MAX: usize = 512 << 20;

/// podlab's limit is lower because it holds every byte in real memory.
const LENGTH_MAX: usize = 8 << 20;

/// The expiry time for an option such as `EX 10`; `None` for any other argument.
pub(super) fn parse_expiry_option(
    call: &Call<'_>,
    index: usize,
) -> Option<Result<i64, RedisError>> {
    let (unit, is_relative) = match call.option(index).as_str() {
        "ex" => (1_000, true),
        "px" => (1, true),
        "exat" => (1_000, false),
        "pxat" => (1, false),
        _ => return None,
    };
    Some(call.number(index + 1).and_then(|amount| expiry_time(call, amount, unit, is_relative)))
}

fn expiry_time(
    call: &Call<'_>,
    amount: i64,
    unit: i64,
    is_relative: bool,
) -> Result<i64, RedisError> {
    let invalid = || RedisError::invalid_expire_time(call.name);
    let millis = amount.checked_mul(unit).filter(|_| amount > 0).ok_or_else(invalid)?;
    millis.checked_add(if is_relative { call.now } else { 0 }).ok_or_else(invalid)
}

/// `SET key value [NX|XX] [GET] [EX …|PX …|EXAT …|PXAT …|KEEPTTL]`
pub(super) fn set(call: &mut Call<'_>) -> CommandResult {
    let mut expires_at = None;
    let mut keeps_ttl = false;
    let mut gets = false;
    let mut must_exist = None;
    let mut index = 3;
    while index < call.args.len() {
        match call.option(index).as_str() {
            option @ ("nx" | "xx") if must_exist.is_none() => must_exist = Some(option == "xx"),
            "get" => gets = true,
            "keepttl" if expires_at.is_none() => keeps_ttl = true,
            _ => {
                let found = parse_expiry_option(call, index)
                    .filter(|_| expires_at.is_none() && !keeps_ttl)
                    .ok_or(RedisError::from(SYNTAX))?;
                expires_at = Some(found?);
                index += 1;
            }
        }
        index += 1;
    }

    let key = call.key();
    // Only `GET` minds the type of the old value.
    let old = if gets { call.db.text(key)? } else { None };
    let exists = call.db.get(key).is_some();
    let writes = must_exist.is_none_or(|wanted| wanted == exists);
    if writes {
        let expires_at = if keeps_ttl {
            call.db.get(key).and_then(|entry| entry.expires_at)
        } else {
            expires_at
        };
        call.db.put(key, Value::Text(Arc::clone(&call.args[2])), expires_at);
    }

    Ok(if gets {
        Reply::text_or_nil(old)
    } else if writes {
        Reply::Status("OK")
    } else {
        Reply::Nil
    })
}

pub(super) fn setex(call: &mut Call<'_>) -> CommandResult {
    let expires_at =
        expiry_time(call, call.number(2)?, if call.name == "setex" { 1_000 } else { 1 }, true)?;
    call.db.put(call.key(), Value::Text(Arc::clone(&call.args[3])), Some(expires_at));
    Ok(Reply::Status("OK"))
}

pub(super) fn setnx(call: &mut Call<'_>) -> CommandResult {
    let is_new = call.db.get(call.key()).is_none();
    if is_new {
        call.db.put(call.key(), Value::Text(Arc::clone(&call.args[2])), None);
    }
    Ok(Reply::from_bool(is_new))
}

pub(super) fn get(call: &mut Call<'_>) -> CommandResult {
    call.db.text(call.key()).map(Reply::text_or_nil)
}

pub(super) fn getset(call: &mut Call<'_>) -> CommandResult {
    let old = call.db.text(call.key())?;
    call.db.put(call.key(), Value::Text(Arc::clone(&call.args[2])), None);
    Ok(Reply::text_or_nil(old))
}

pub(super) fn getdel(call: &mut Call<'_>) -> CommandResult {
    let old = call.db.text(call.key())?;
    call.db.remove(call.key());
    Ok(Reply::text_or_nil(old))
}

pub(super) fn getex(call: &mut Call<'_>) -> CommandResult {
    let text = call.db.text(call.key())?;
    let expires_at = match (call.args.len(), call.option(2).as_str()) {
        (2, _) => return Ok(Reply::text_or_nil(text)),
        (3, "persist") => None,
        (4, _) => Some(parse_expiry_option(call, 2).ok_or(RedisError::from(SYNTAX))??),
        _ => return Err(SYNTAX.into()),
    };

    if text.is_some() {
        call.db.set_expiry(call.key(), expires_at);
    }
    Ok(Reply::text_or_nil(text))
}

/// `MSET` and `MSETNX`.
pub(super) fn mset(call: &mut Call<'_>) -> CommandResult {
    let (pairs, []) = call.args_from(1).as_chunks::<2>() else {
        return Err(RedisError::wrong_arity(call.name));
    };

    let is_nx = call.name == "msetnx";
    if is_nx && pairs.iter().any(|[key, _]| call.db.get(key).is_some()) {
        return Ok(Reply::Integer(0));
    }
    for [key, value] in pairs {
        call.db.put(key, Value::Text(Arc::clone(value)), None);
    }
    Ok(if is_nx { Reply::Integer(1) } else { Reply::Status("OK") })
}

pub(super) fn mget(call: &mut Call<'_>) -> CommandResult {
    // A key of another type counts as missing.
    let texts = call
        .args_from(1)
        .iter()
        .map(|key| Reply::text_or_nil(call.db.text(key).unwrap_or_default()));
    Ok(Reply::List(texts.collect()))
}

/// `INCR`, `DECR`, `INCRBY`, `DECRBY`.
pub(super) fn incr(call: &mut Call<'_>) -> CommandResult {
    let step = if call.args.len() > 2 { call.number(2)? } else { 1 };
    let step = if call.name.starts_with("decr") {
        step.checked_neg().ok_or("ERR decrement would overflow")?
    } else {
        step
    };

    let old = call.db.text(call.key())?.map_or(Some(0), |text| parse_integer(&text));
    let new = old
        .ok_or(RedisError::from(super::error::NOT_A_NUMBER))?
        .checked_add(step)
        .ok_or(RedisError::from(OVERFLOW))?;
    call.db.put_text(call.key(), new.to_string().as_bytes());
    Ok(Reply::Integer(new))
}

pub(super) fn incrbyfloat(call: &mut Call<'_>) -> CommandResult {
    let old = call.db.text(call.key())?.map_or(Some(0.0), |text| parse_float(&text));
    let old = old.ok_or(RedisError::from(NOT_A_FLOAT))?;
    let step = call.float(2)?;
    let new = add_floats(old, step)
        .ok_or(RedisError::from("ERR increment would produce NaN or Infinity"))?;
    call.db.put_text(call.key(), &new);
    Ok(Reply::Text(new))
}

pub(super) fn append(call: &mut Call<'_>) -> CommandResult {
    let mut text = call.db.text(call.key())?.map_or_else(Vec::new, |text| text.to_vec());
    text.extend_from_slice(&call.args[2]);
    store_checked(call, &text)
}

/// Stores the string unless it is too long, and replies with its length.
fn store_checked(call: &mut Call<'_>, text: &[u8]) -> CommandResult {
    if text.len() > LENGTH_MAX {
        return Err("ERR podlab keeps texts of at most 8 MiB".into());
    }
    call.db.put_text(call.key(), text);
    Ok(Reply::count(text.len()))
}

pub(super) fn strlen(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.text(call.key())?.map_or(0, |text| text.len())))
}

pub(super) fn getrange(call: &mut Call<'_>) -> CommandResult {
    let from = call.number(2)?;
    let to = call.number(3)?;
    let text = call.db.text(call.key())?.unwrap_or_default();
    let length = i64::try_from(text.len()).unwrap_or(i64::MAX);
    // An end index before the string is clamped to 0, unless both indexes are negative and
    // reversed.
    let is_empty = from < 0 && to < 0 && from > to;
    let to = if to < -length && !is_empty { 0 } else { to };
    Ok(Reply::text(&text[resolve_range(from, to, text.len())]))
}

pub(super) fn setrange(call: &mut Call<'_>) -> CommandResult {
    let offset = usize::try_from(call.number(2)?)
        .map_err(|_| RedisError::from("ERR offset is out of range"))?;
    let mut text = call.db.text(call.key())?.unwrap_or_default().to_vec();
    let piece = &call.args[3];
    if piece.is_empty() {
        return Ok(Reply::count(text.len()));
    }

    let end = offset.saturating_add(piece.len());
    if end > BULK_MAX {
        return Err("ERR string exceeds maximum allowed size (proto-max-bulk-len)".into());
    }

    // Checked before the padding is allocated.
    if end > LENGTH_MAX {
        return Err("ERR podlab keeps texts of at most 8 MiB".into());
    }

    text.resize(text.len().max(end), 0);
    text[offset..end].copy_from_slice(piece);
    store_checked(call, &text)
}

pub(super) fn float_reply(number: f64) -> Reply {
    Reply::Text(Text::from(format_float(number).as_bytes()))
}

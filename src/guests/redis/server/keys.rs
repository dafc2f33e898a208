//! Generic Redis key commands, for values of any type.

use std::sync::Arc;

use podlab_engine::Sort;

use super::call::{Call, CommandResult, check_pattern, glob_matches, key_hash};
use super::error::{NO_SUCH_KEY, RedisError, SYNTAX};
use super::resp::{Reply, Text, parse_integer};

const DEFAULT_SCAN_COUNT: usize = 10;

/// `DEL` and `UNLINK`.
pub(super) fn del(call: &mut Call<'_>) -> CommandResult {
    let removed = call.args_from(1).iter().filter(|key| call.db.remove(key).is_some());
    Ok(Reply::count(removed.count()))
}

/// `EXISTS` and `TOUCH`.
pub(super) fn exists(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.args_from(1).iter().filter(|key| call.db.get(key).is_some()).count()))
}

pub(super) fn key_type(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::Status(call.db.get(call.key()).map_or("none", |entry| entry.value.type_name())))
}

pub(super) fn keys(call: &mut Call<'_>) -> CommandResult {
    let pattern = check_pattern(call.key())?;
    let matching = call.db.iter().filter(|(key, _)| glob_matches(pattern, key));
    Ok(Reply::list(matching.map(|(key, _)| Arc::clone(key))))
}

/// Iterates in hash order with the hash as cursor, so keys added or removed during a scan do not
/// affect the others.
pub(super) fn scan(call: &mut Call<'_>) -> CommandResult {
    let cursor = std::str::from_utf8(call.key()).ok().and_then(|text| text.parse::<u32>().ok());
    let cursor = cursor.ok_or(RedisError::from("ERR invalid cursor"))?;
    let options = ScanOptions::parse(call, 2)?;

    let mut ahead: Vec<(u32, &Text, &str)> = call
        .db
        .iter()
        .map(|(key, entry)| (key_hash(key), key, entry.value.type_name()))
        .filter(|(position, ..)| *position >= cursor)
        .collect();
    ahead.stable_sort();

    let mut end = options.count.min(ahead.len());
    // Keys with the same hash stay on the same page.
    while end > 0 && ahead.get(end).is_some_and(|(position, ..)| *position == ahead[end - 1].0) {
        end += 1;
    }

    // The filters apply after the page is cut, so a page may be empty before the scan is over.
    let next = ahead.get(end).map_or(0, |(next, ..)| *next);
    let found = ahead[..end].iter().filter(|(_, key, type_name)| {
        options.matches(key) && options.type_name.as_ref().is_none_or(|wanted| wanted == type_name)
    });
    let found = Reply::list(found.map(|(_, key, _)| Arc::clone(key)));
    Ok(Reply::List(vec![Reply::text(next.to_string()), found]))
}

/// `[MATCH pattern] [COUNT count] [TYPE type]`
pub(super) struct ScanOptions {
    pattern: Option<Text>,
    count: usize,
    type_name: Option<String>,
}

impl ScanOptions {
    /// The options begin at the argument `from`.
    pub(super) fn parse(call: &Call<'_>, from: usize) -> Result<Self, RedisError> {
        let mut options = Self { pattern: None, count: DEFAULT_SCAN_COUNT, type_name: None };
        for index in (from..call.args.len()).step_by(2) {
            let value = call.arg(index + 1)?;
            match call.option(index).as_str() {
                "match" => options.pattern = Some(Arc::clone(check_pattern(value)?)),
                "count" => match usize::try_from(call.number(index + 1)?) {
                    Ok(count @ 1..) => options.count = count,
                    _ => return Err(SYNTAX.into()),
                },
                "type" if call.name == "scan" => options.type_name = Some(call.option(index + 1)),
                _ => return Err(SYNTAX.into()),
            }
        }
        Ok(options)
    }

    pub(super) fn matches(&self, name: &[u8]) -> bool {
        self.pattern.as_ref().is_none_or(|pattern| glob_matches(pattern, name))
    }
}

pub(super) fn randomkey(call: &mut Call<'_>) -> CommandResult {
    let position = call.seed % (call.db.len().max(1) as u64);
    let found = call.db.iter().nth(usize::try_from(position).unwrap_or(0));
    Ok(Reply::text_or_nil(found.map(|(key, _)| Arc::clone(key))))
}

/// `RENAME` and `RENAMENX`.
pub(super) fn rename(call: &mut Call<'_>) -> CommandResult {
    let from = call.key();
    let to = &call.args[2];
    let is_nx = call.name == "renamenx";
    if call.db.get(from).is_none() {
        return Err(NO_SUCH_KEY.into());
    }
    if is_nx && call.db.get(to).is_some() {
        return Ok(Reply::Integer(0));
    }

    if let Some(entry) = call.db.remove(from) {
        call.db.put(to, entry.value, entry.expires_at);
    }
    Ok(if is_nx { Reply::Integer(1) } else { Reply::Status("OK") })
}

pub(super) fn copy(call: &mut Call<'_>) -> CommandResult {
    let from = call.key();
    let to = &call.args[2];
    let replaces = match (call.args.len(), call.option(3).as_str()) {
        (3, _) => false,
        (4, "replace") => true,
        (_, "db") => return Err("ERR podlab does not model COPY between databases".into()),
        _ => return Err(SYNTAX.into()),
    };

    if from == to {
        return Err("ERR source and destination objects are the same".into());
    }

    let found = call.db.get(from).filter(|_| replaces || call.db.get(to).is_none()).cloned();
    let is_copied = found.is_some();
    if let Some(entry) = found {
        call.db.put(to, entry.value, entry.expires_at);
    }
    Ok(Reply::from_bool(is_copied))
}

/// `EXPIRE`, `PEXPIRE`, `EXPIREAT`, `PEXPIREAT`.
pub(super) fn expire(call: &mut Call<'_>) -> CommandResult {
    let unit = if call.name.starts_with('p') { 1 } else { 1_000 };
    let base = if call.name.ends_with("at") { 0 } else { call.now };
    let expires_at = call
        .number(2)?
        .checked_mul(unit)
        .and_then(|duration| duration.checked_add(base))
        .ok_or_else(|| RedisError::invalid_expire_time(call.name))?;

    let Some(old) = call.db.get(call.key()).map(|entry| entry.expires_at) else {
        return Ok(Reply::Integer(0));
    };

    for index in 3..call.args.len() {
        let applies = match call.option(index).as_str() {
            "nx" => old.is_none(),
            "xx" => old.is_some(),
            // No expiry counts as an infinite TTL.
            "gt" => old.is_some_and(|old| expires_at > old),
            "lt" => old.is_none_or(|old| expires_at < old),
            other => return Err(RedisError(format!("ERR Unsupported option {other}"))),
        };
        if !applies {
            return Ok(Reply::Integer(0));
        }
    }

    // A time that has passed deletes the key at once.
    if expires_at <= call.now {
        call.db.remove(call.key());
    } else {
        call.db.set_expiry(call.key(), Some(expires_at));
    }
    Ok(Reply::Integer(1))
}

/// `TTL`, `PTTL`, `EXPIRETIME`, `PEXPIRETIME`.
pub(super) fn ttl(call: &mut Call<'_>) -> CommandResult {
    // -2 stands for a missing key, and -1 for a key that does not expire.
    let Some(entry) = call.db.get(call.key()) else { return Ok(Reply::Integer(-2)) };
    let Some(expires_at) = entry.expires_at else { return Ok(Reply::Integer(-1)) };

    let millis = if call.name.ends_with("time") { expires_at } else { expires_at - call.now };
    Ok(Reply::Integer(if call.name.starts_with('p') {
        millis
    } else {
        millis.saturating_add(500) / 1_000
    }))
}

pub(super) fn persist(call: &mut Call<'_>) -> CommandResult {
    let has_expiry = call.db.get(call.key()).is_some_and(|entry| entry.expires_at.is_some());
    if has_expiry {
        call.db.set_expiry(call.key(), None);
    }
    Ok(Reply::from_bool(has_expiry))
}

pub(super) fn object(call: &mut Call<'_>) -> CommandResult {
    let subcommand = call.option(1);
    let entry = call.args.get(2).and_then(|key| call.db.get(key));
    match subcommand.as_str() {
        "encoding" => Ok(entry.map_or(Reply::Nil, |entry| Reply::text(entry.value.encoding()))),
        "refcount" => Ok(entry.map_or(Reply::Nil, |_| Reply::Integer(1))),
        "idletime" | "freq" | "help" => Err(RedisError(format!(
            "ERR podlab does not model OBJECT {}",
            subcommand.to_uppercase()
        ))),
        _ => Err(RedisError(format!(
            "ERR unknown subcommand '{}'. Try OBJECT HELP.",
            String::from_utf8_lossy(call.key())
        ))),
    }
}

pub(super) fn memory(call: &mut Call<'_>) -> CommandResult {
    match call.option(1).as_str() {
        "usage" => {
            let entry = call.db.get(call.arg(2)?);
            Ok(entry.map_or(Reply::Nil, |entry| {
                Reply::Integer(i64::try_from(entry.value.size()).unwrap_or(0))
            }))
        }
        subcommand @ ("doctor" | "stats" | "purge" | "malloc-stats" | "help") => Err(RedisError(
            format!("ERR podlab does not model MEMORY {}", subcommand.to_uppercase()),
        )),
        _ => Err(RedisError(format!(
            "ERR unknown subcommand '{}'. Try MEMORY HELP.",
            String::from_utf8_lossy(call.key())
        ))),
    }
}

/// Parses a non-negative `[count]` argument.
pub(super) fn optional_count(call: &Call<'_>, index: usize) -> Result<Option<usize>, RedisError> {
    let Some(arg) = call.args.get(index) else { return Ok(None) };
    let count = parse_integer(arg).and_then(|count| usize::try_from(count).ok());
    Ok(Some(count.ok_or("ERR value is out of range, must be positive")?))
}

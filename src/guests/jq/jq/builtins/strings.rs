//! Builtins for strings.

use super::{arithmetic, collections};
use crate::jq::error::{Error, Outcome};
use crate::json::{self, Array, Value};
use crate::limits::check_bytes;

/// Joins the parts of a string with interpolations.
pub(in crate::jq) fn text(parts: &[Value]) -> Outcome {
    check_bytes(parts.iter().map(Value::bytes).sum())?;
    Ok(parts.iter().filter_map(Value::as_str).collect::<String>().into())
}

pub(super) fn to_text(value: Value) -> Value {
    if value.as_str().is_some() { value } else { value.to_string().into() }
}

pub(super) fn tonumber(input: Value, _: &[Value]) -> Outcome {
    let number = match input.as_str() {
        Some(text) => json::parse(text)?,
        None => input.clone(),
    };
    match number.as_number() {
        Some(_) => Ok(number),
        None => Err(Error::about(&input, "cannot be parsed as a number")),
    }
}

pub(super) fn fromjson(input: Value, _: &[Value]) -> Outcome {
    let text = input.as_str().ok_or_else(|| Error::about(&input, "only strings can be parsed"))?;
    Ok(json::parse(text)?)
}

pub(super) fn utf8bytelength(input: Value, _: &[Value]) -> Outcome {
    let length = input.as_str().map(|text| text.len().into());
    length.ok_or_else(|| Error::about(&input, "only strings have UTF-8 byte length"))
}

/// The input and the first argument, if both are strings.
pub(super) fn both<'a>(
    input: &'a Value,
    args: &'a [Value],
    complaint: &str,
) -> Outcome<(&'a str, &'a str)> {
    input.as_str().zip(args[0].as_str()).ok_or_else(|| Error::new(complaint))
}

pub(super) fn startswith(input: Value, args: &[Value]) -> Outcome {
    let (text, prefix) = both(&input, args, "startswith() requires string inputs")?;
    Ok(text.starts_with(prefix).into())
}

pub(super) fn endswith(input: Value, args: &[Value]) -> Outcome {
    let (text, suffix) = both(&input, args, "endswith() requires string inputs")?;
    Ok(text.ends_with(suffix).into())
}

pub(super) fn ltrimstr(input: Value, args: &[Value]) -> Outcome {
    let rest = input.as_str().zip(args[0].as_str()).and_then(|(text, it)| text.strip_prefix(it));
    Ok(rest.map(Value::from).unwrap_or(input))
}

pub(super) fn rtrimstr(input: Value, args: &[Value]) -> Outcome {
    let rest = input.as_str().zip(args[0].as_str()).and_then(|(text, it)| text.strip_suffix(it));
    Ok(rest.map(Value::from).unwrap_or(input))
}

/// jq changes case by way of `explode`, and so complains in its name.
fn explodable(input: &Value) -> Outcome<&str> {
    input.as_str().ok_or_else(|| Error::new("explode input must be a string"))
}

pub(super) fn ascii_downcase(input: Value, _: &[Value]) -> Outcome {
    Ok(explodable(&input)?.to_ascii_lowercase().into())
}

pub(super) fn ascii_upcase(input: Value, _: &[Value]) -> Outcome {
    Ok(explodable(&input)?.to_ascii_uppercase().into())
}

/// Makes an array of what may be too much for one.
fn collect(items: &mut dyn Iterator<Item = Value>) -> Outcome {
    let mut array = Array::default();
    for item in items {
        array.push(item);
        check_bytes(array.bytes())?;
    }
    Ok(array.into())
}

pub(super) fn explode(input: Value, _: &[Value]) -> Outcome {
    collect(&mut explodable(&input)?.chars().map(|character| (character as usize).into()))
}

pub(super) fn implode(input: Value, _: &[Value]) -> Outcome {
    let codes = input.as_array().ok_or_else(|| Error::new("implode input must be an array"))?;

    let mut text = String::new();
    for code in codes {
        let Some(number) = code.as_number().filter(|number| !number.is_nan()) else {
            return Err(Error::about(
                code,
                "can't be imploded, unicode codepoint needs to be numeric",
            ));
        };
        let character = u32::try_from(number as i64).ok().and_then(char::from_u32);
        text.push(character.unwrap_or(char::REPLACEMENT_CHARACTER));
    }
    Ok(text.into())
}

pub(super) fn split(input: Value, args: &[Value]) -> Outcome {
    let (text, separator) = both(&input, args, "split input and separator must be strings")?;
    if text.is_empty() || separator.is_empty() {
        collect(&mut text.chars().map(|character| character.to_string().into()))
    } else {
        collect(&mut text.split(separator).map(Value::from))
    }
}

/// Adds the parts up with `+`, whose errors are also those of jq's `join`.
pub(super) fn join(input: Value, args: &[Value]) -> Outcome {
    let mut joined = Value::from("");
    for (index, part) in collections::children(&input)?.enumerate() {
        if index > 0 {
            joined = arithmetic::add(joined, args[0].clone())?;
        }
        let is_printed = matches!(part, Value::Bool(_) | Value::Number(_) | Value::Literal(_));
        let part = if is_printed { part.to_string().into() } else { part.clone() };
        joined = arithmetic::add(joined, part)?.within_limits()?;
    }
    Ok(joined)
}

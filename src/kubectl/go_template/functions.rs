//! The functions of templates.

use std::borrow::Cow;
use std::cmp::Ordering;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use podlab_model::patch::go_print;

use super::executor::{Datum, member};

pub(super) const NAMES: &str = "and or not len index slice eq ne lt le gt ge print println printf \
    urlquery exists base64decode";

pub(super) fn is_true(value: &Value) -> bool {
    match value {
        Value::Bool(flag) => *flag,
        Value::Number(number) => number.as_f64() != Some(0.0),
        other => length(other).is_ok_and(|length| length > 0),
    }
}

pub(super) fn call<'v>(name: &str, arguments: &[Datum<'v>]) -> Result<Datum<'v>, String> {
    Ok(Cow::Owned(match (name, arguments) {
        // The executor has stopped at an argument that decides.
        ("and" | "or", [.., last]) => return Ok(last.clone()),
        ("index", [value, keys @ ..]) => return keys.iter().try_fold(value.clone(), index),
        ("exists", [value, keys @ ..]) => {
            keys.iter().try_fold(value.clone(), index).is_ok_and(|it| !it.is_null()).into()
        }
        ("not", [value]) => (!is_true(value)).into(),
        ("len", [value]) => length(value)?.into(),
        ("slice", [value, bounds @ ..]) => slice(value, bounds).ok_or("index out of range")?,
        ("eq", [one, others @ ..]) if !others.is_empty() => others
            .iter()
            .try_fold(false, |found, other| if found { Ok(true) } else { equals(one, other) })?
            .into(),
        ("ne", [one, other]) => (!equals(one, other)?).into(),
        ("lt", [one, other]) => compare(one, other)?.is_lt().into(),
        ("le", [one, other]) => compare(one, other)?.is_le().into(),
        ("gt", [one, other]) => compare(one, other)?.is_gt().into(),
        ("ge", [one, other]) => compare(one, other)?.is_ge().into(),
        ("print", _) => print(arguments).into(),
        ("println", _) => {
            (arguments.iter().map(|value| go_print(value)).collect::<Vec<_>>().join(" ") + "\n")
                .into()
        }
        ("printf", [format, values @ ..]) => printf(text(format)?, values).into(),
        ("urlquery", _) => print(arguments).bytes().map(query_escaped).collect::<String>().into(),
        ("base64decode", [value]) => {
            let bytes = STANDARD
                .decode(text(value)?)
                .map_err(|_| "base64 decode failed: illegal base64 data")?;
            String::from_utf8_lossy(&bytes).into()
        }
        _ => return Err(format!("wrong number of args: got {}", arguments.len())),
    }))
}

fn text(value: &Value) -> Result<&str, &'static str> {
    value.as_str().ok_or("invalid value; expected string")
}

fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "<nil>",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float64",
        Value::Number(_) => "int64",
        Value::String(_) => "string",
        Value::Array(_) => "[]interface {}",
        Value::Object(_) => "map[string]interface {}",
    }
}

fn length(value: &Value) -> Result<usize, String> {
    match value {
        Value::String(text) => Ok(text.len()),
        Value::Array(items) => Ok(items.len()),
        Value::Object(fields) => Ok(fields.len()),
        Value::Null => Err("reflect: call of reflect.Value.Type on zero Value".to_owned()),
        other => Err(format!("len of type {}", type_name(other))),
    }
}

fn position(value: &Value) -> Option<usize> {
    value.as_u64()?.try_into().ok()
}

fn index<'v>(parent: Datum<'v>, key: &Datum<'v>) -> Result<Datum<'v>, String> {
    match (&*parent, position(key)) {
        (Value::Object(_), _) => Ok(member(&parent, text(key)?)),
        (Value::Array(items), Some(index)) if index < items.len() => Ok(member(&parent, index)),
        (Value::Array(_), _) => Err(format!("index out of range: {key}")),
        (Value::Null, _) => Err("index of untyped nil".to_owned()),
        (other, _) => Err(format!("can't index item of type {}", type_name(other))),
    }
}

fn slice(value: &Value, bounds: &[Datum<'_>]) -> Option<Value> {
    let start = bounds.first().map_or(Some(0), |bound| position(bound))?;
    let end = bounds.get(1).map_or(length(value).ok(), |bound| position(bound))?;
    let range = start..end;
    match value {
        Value::Array(items) => items.get(range).map(Value::from),
        other => other.as_str()?.get(range).map(Value::from),
    }
}

fn equals(one: &Value, other: &Value) -> Result<bool, String> {
    if one.is_null() || other.is_null() || one.is_boolean() && other.is_boolean() {
        return Ok(one == other);
    }
    compare(one, other).map(Ordering::is_eq)
}

fn compare(one: &Value, other: &Value) -> Result<Ordering, String> {
    match (type_name(one), type_name(other)) {
        ("string", "string") => Ok(one.as_str().cmp(&other.as_str())),
        ("int64", "int64") => Ok(one.as_i64().cmp(&other.as_i64())),
        ("float64", "float64") => {
            Ok(one.as_f64().partial_cmp(&other.as_f64()).expect("JSON has no NaN"))
        }
        (one, other) if one == other || one == "<nil>" || other == "<nil>" => {
            Err("invalid type for comparison".to_owned())
        }
        (one, other) => Err(format!("incompatible types for comparison: {one} and {other}")),
    }
}

/// Go puts a space between two values if neither is a string.
fn print(values: &[Datum<'_>]) -> String {
    let runs = values.chunk_by(|one, next| !one.is_string() && !next.is_string());
    runs.map(|run| run.iter().map(|value| go_print(value)).collect::<Vec<_>>().join(" ")).collect()
}

fn query_escaped(byte: u8) -> String {
    match byte {
        b' ' => "+".to_owned(),
        _ if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    }
}

fn printf(mut format: &str, values: &[Datum<'_>]) -> String {
    let mut output = String::new();
    let mut values = values.iter();
    while let Some((before, rest)) = format.split_once('%') {
        output += before;
        let Some((end, verb)) =
            rest.char_indices().find(|(_, letter)| !"+-# .0123456789".contains(*letter))
        else {
            return output + "%!(NOVERB)";
        };

        format = &rest[end + verb.len_utf8()..];
        output += &match verb {
            '%' => "%".to_owned(),
            _ => values.next().map_or_else(
                || format!("%!{verb}(MISSING)"),
                |value| formatted(&rest[..end], verb, value),
            ),
        };
    }

    let extra: Vec<String> = values.map(|value| with_type(value)).collect();
    if extra.is_empty() {
        output + format
    } else {
        format!("{output}{format}%!(EXTRA {})", extra.join(", "))
    }
}

fn with_type(value: &Value) -> String {
    if value.is_null() {
        go_print(value)
    } else {
        format!("{}={}", type_name(value), go_print(value))
    }
}

/// `options` stands between `%` and the verb: `-20`, `05`, `.2`.
fn formatted(options: &str, verb: char, value: &Value) -> String {
    let (flags, precision) = options.split_once('.').unwrap_or((options, ""));
    let width = parse_width(flags).unwrap_or(0);
    let precision = parse_width(precision);
    let inner = |value: &Value| formatted(options, verb, value);

    let text = match (verb, value, value.as_i64(), value.as_f64()) {
        ('T', ..) => type_name(value).to_owned(),
        (_, Value::Array(items), ..) => {
            return format!("[{}]", items.iter().map(inner).collect::<Vec<_>>().join(" "));
        }
        (_, Value::Object(fields), ..) => {
            let pairs = fields
                .iter()
                .map(|(key, value)| format!("{}:{}", inner(&key.as_str().into()), inner(value)));
            return format!("map[{}]", pairs.collect::<Vec<_>>().join(" "));
        }
        ('s' | 'v', Value::String(text), ..) => {
            text.chars().take(precision.unwrap_or(text.len())).collect()
        }
        ('q', Value::String(_), ..) => value.to_string(),
        ('v', ..) | ('t', Value::Bool(_), ..) | ('d', _, Some(_), _) => go_print(value),
        ('x', _, Some(whole), _) => format!("{whole:x}"),
        ('o', _, Some(whole), _) => format!("{whole:o}"),
        ('f', _, None, Some(fraction)) => format!("{fraction:.*}", precision.unwrap_or(6)),
        _ => return format!("%!{verb}({})", with_type(value)),
    };

    match flags.chars().next() {
        Some('-') => format!("{text:<width$}"),
        Some('0') => format!("{text:0>width$}"),
        _ => format!("{text:>width$}"),
    }
}

/// A `u16`, so that no template can ask for gigabytes of padding.
fn parse_width(digits: &str) -> Option<usize> {
    digits.trim_start_matches(['+', '-', '#', ' ']).parse::<u16>().ok().map(usize::from)
}

//! The functions that every template has. `and` and `or` are in `evaluate`, since they leave
//! arguments out.
//!
//! Source: `text/template/funcs.go`.

use std::cmp::Ordering;
use std::rc::Rc;

use crate::error::Error;
use crate::execution::{Parameter, Signature};
use crate::value::Value;
use crate::{format, text};
use podlab_engine::percent;

pub(crate) fn signature(name: &str) -> Option<Signature> {
    use Parameter::Any;

    let (parameters, rest): (&[Parameter], _) = match name {
        "and" | "or" | "index" | "slice" | "eq" | "call" => (&[Any], Some(Any)),
        "not" | "len" => (&[Any], None),
        "ne" | "lt" | "le" | "gt" | "ge" => (&[Any, Any], None),
        "print" | "println" | "html" | "js" | "urlquery" => (&[], Some(Any)),
        "printf" => (&[Parameter::String], Some(Any)),
        _ => return None,
    };
    Some(Signature { parameters, rest })
}

pub(crate) fn call(name: &str, arguments: &[Value]) -> Result<Value, Error> {
    Ok(match (name, arguments) {
        ("not", [value]) => (!value.is_true()).into(),
        ("len", [value]) => length(value)?.into(),
        ("index", [value, keys @ ..]) => index(value, keys)?,
        ("slice", [value, bounds @ ..]) => slice(value, bounds)?,
        ("eq", [_]) => return Err("missing argument for comparison".into()),
        ("eq" | "ne", [one, others @ ..]) => (equals_any(one, others)? == (name == "eq")).into(),
        ("lt", [one, other]) => (compare(one, other)? == Some(Ordering::Less)).into(),
        ("ge", [one, other]) => (compare(one, other)? != Some(Ordering::Less)).into(),
        ("le", [one, other]) => compare(one, other)?.is_some_and(Ordering::is_le).into(),
        ("gt", [one, other]) => compare(one, other)?.is_none_or(Ordering::is_gt).into(),
        ("print", _) => format::print(arguments)?.into(),
        ("println", _) => format::print_line(arguments)?.into(),
        ("printf", [Value::String(layout), values @ ..]) => format::printf(layout, values)?.into(),
        ("urlquery", _) => percent::encode_query(&text::to_bytes(&unescaped(arguments)?)).into(),
        ("html", _) => escape_html(&unescaped(arguments)?).into(),
        ("js", _) => escape_script(&unescaped(arguments)?).into(),
        ("call", [Value::Nil, ..]) => return Err("call of nil".into()),
        ("call", [value, ..]) => {
            return Err(format!("non-function of type {}", value.type_name()).into());
        }
        _ => unreachable!("the arguments of {name} fit its signature"),
    })
}

fn length(value: &Value) -> Result<usize, Error> {
    match value {
        Value::String(text) => Ok(text::to_bytes(text).len()),
        Value::List(list) => Ok(list.items.len()),
        Value::Map(map) => Ok(map.len()),
        Value::Missing => Err("reflect: call of reflect.Value.Type on zero Value".into()),
        Value::Nil => Err("len of nil pointer".into()),
        other => Err(format!("len of type {}", other.type_name()).into()),
    }
}

/// An index of at most `last`.
fn position(index: &Value, last: usize) -> Result<usize, Error> {
    match index.as_integer() {
        Some(number) => usize::try_from(number)
            .ok()
            .filter(|index| *index <= last)
            .ok_or_else(|| format!("index out of range: {number}").into()),
        None if index.is_nil() => Err("cannot index slice/array with nil".into()),
        None => Err(format!("cannot index slice/array with type {}", index.type_name()).into()),
    }
}

fn index(value: &Value, keys: &[Value]) -> Result<Value, Error> {
    if value.is_nil() {
        return Err("index of untyped nil".into());
    }

    let mut item = value.clone();
    for key in keys {
        item = match (&item, key) {
            (Value::Map(map), Value::String(key)) => map.get(key).unwrap_or_else(|| map.zero()),
            (Value::Map(_), Value::Nil) => {
                return Err("value is nil; should be of type string".into());
            }
            (Value::Map(_), _) => {
                return Err(format!("value has type {}; should be string", key.type_name()).into());
            }
            (Value::List(list), _) => list
                .items
                .get(position(key, list.items.len())?)
                .ok_or("reflect: slice index out of range")?
                .clone(),
            (Value::String(text), _) => {
                let bytes = text::to_bytes(text);
                let byte = bytes
                    .get(position(key, bytes.len())?)
                    .ok_or("reflect: string index out of range")?;
                Value::Int((*byte).into())
            }
            (Value::Nil, _) => return Err("index of nil pointer".into()),
            (other, _) => {
                return Err(format!("can't index item of type {}", other.type_name()).into());
            }
        };
    }
    Ok(item)
}

fn slice(value: &Value, bounds: &[Value]) -> Result<Value, Error> {
    match value {
        Value::Nil => return Err("slice of untyped nil".into()),
        _ if bounds.len() > 3 => {
            return Err(format!("too many slice indexes: {}", bounds.len()).into());
        }
        Value::String(_) if bounds.len() == 3 => return Err("cannot 3-index slice a string".into()),
        Value::String(_) | Value::List(_) => {}
        other => return Err(format!("can't slice item of type {}", other.type_name()).into()),
    }

    let length = length(value)?;
    let mut indexes = [0, length, length];
    for (index, bound) in indexes.iter_mut().zip(bounds) {
        *index = position(bound, length)?;
    }
    if let Some(pair) = indexes.windows(2).find(|pair| pair[0] > pair[1]) {
        return Err(format!("invalid slice index: {} > {}", pair[0], pair[1]).into());
    }

    let range = indexes[0]..indexes[1];
    Ok(match value {
        Value::List(list) => Value::typed_list(list.type_name, list.items[range].to_vec()),
        Value::String(text) => text::from_bytes(&text::to_bytes(text)[range]).into(),
        _ => unreachable!("other values were refused"),
    })
}

fn is_basic(value: &Value) -> bool {
    !matches!(
        value,
        Value::Missing | Value::Nil | Value::List(_) | Value::Map(_) | Value::Record(_)
    )
}

fn incompatible(one: &Value, other: &Value) -> Error {
    format!("incompatible types for comparison: {} and {}", one.type_name(), other.type_name())
        .into()
}

fn equals_any(one: &Value, others: &[Value]) -> Result<bool, Error> {
    for other in others {
        if equals(one, other)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn equals(one: &Value, other: &Value) -> Result<bool, Error> {
    match (one, other) {
        _ if one.is_nil() || other.is_nil() => Ok(one.is_nil() == other.is_nil()),
        (Value::Bool(one), Value::Bool(other)) => Ok(one == other),
        (Value::Record(one), Value::Record(other)) => Ok(Rc::ptr_eq(one, other)),
        (Value::List(_), Value::List(_)) | (Value::Map(_), Value::Map(_)) => Err(format::printf(
            "non-comparable type %s: %v",
            &[other.clone(), other.type_name().into()],
        )?
        .into()),
        _ if !is_basic(one) && !is_basic(other) => {
            let values =
                [one.clone(), one.type_name().into(), other.type_name().into(), other.clone()];
            Err(format::printf("non-comparable types %s: %v, %s: %v", &values)?.into())
        }
        _ if is_basic(one) && is_basic(other) => Ok(compare(one, other)? == Some(Ordering::Equal)),
        _ => Err(incompatible(one, other)),
    }
}

fn compare(one: &Value, other: &Value) -> Result<Option<Ordering>, Error> {
    match (one, other) {
        (Value::String(one), Value::String(other)) => Ok(one.partial_cmp(other)),
        (Value::Float(one), Value::Float(other)) => Ok(one.partial_cmp(other)),
        (Value::Int(one) | Value::Int64(one), Value::Int(other) | Value::Int64(other)) => {
            Ok(one.partial_cmp(other))
        }
        _ if is_basic(one) && is_basic(other) && one.type_name() != other.type_name() => {
            Err(incompatible(one, other))
        }
        _ => Err("invalid type for comparison".into()),
    }
}

/// The text that the escaping functions work on.
fn unescaped(arguments: &[Value]) -> Result<String, Error> {
    let printable: Vec<Value> = arguments
        .iter()
        .map(|value| if value.is_nil() { "<no value>".into() } else { value.clone() })
        .collect();
    Ok(format::print(&printable)?)
}

fn escape_html(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        match letter {
            '"' => escaped += "&#34;",
            '\'' => escaped += "&#39;",
            '&' => escaped += "&amp;",
            '<' => escaped += "&lt;",
            '>' => escaped += "&gt;",
            '\0' => escaped.push(char::REPLACEMENT_CHARACTER),
            _ => escaped.push(letter),
        }
    }
    escaped
}

fn escape_script(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        match letter {
            '\\' | '\'' | '"' => escaped.extend(['\\', letter]),
            _ if "<>&=".contains(letter) || !text::is_printable(letter) && letter != '\x7f' => {
                escaped += &format!("\\u{:04X}", u32::from(letter));
            }
            _ => escaped.push(letter),
        }
    }
    escaped
}

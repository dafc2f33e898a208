//! Decoding of protobuf types with a custom JSON form: times, quantities, raw JSON and unions.
//!
//! Sources:
//! `apimachinery/pkg/apis/meta/v1/{time,micro_time}_proto.go`, `pkg/util/intstr`,
//! `pkg/api/resource`, `apiextensions-apiserver/pkg/apis/apiextensions/v1/marshal.go`.

use jiff::Timestamp;
use serde_json::{Map, Value};

use podlab_model::api_types::{Fields, MessageId};

use super::error::DecodeError;
use super::message;
use super::reader::{self, Payload, Reader};

/// The value of a special type; `None` when the type is an ordinary message.
pub(super) fn read(
    fields: &Fields,
    id: MessageId,
    bytes: &[u8],
    depth: usize,
) -> Option<Result<Value, DecodeError>> {
    let (_, name) = id;
    Some(match name {
        "Time" | "Timestamp" => time(bytes, false),
        "MicroTime" => time(bytes, true),
        "Quantity" => quantity(bytes),
        "IntOrString" => int_or_string(bytes),
        "FieldsV1" | "JSON" => raw(bytes).and_then(json),
        "RawExtension" => raw(bytes).and_then(|raw| extension(raw, depth)),
        "JSONSchemaPropsOrArray" | "JSONSchemaPropsOrStringArray" => {
            schema_or_list(fields, id, bytes, depth)
        }
        "JSONSchemaPropsOrBool" => schema_or_bool(fields, id, bytes, depth),
        _ if fields.message(id).is_some_and(|message| message.is_string_list) => string_list(bytes),
        _ => return None,
    })
}

/// Empty input gives `null`.
pub(super) fn json(bytes: &[u8]) -> Result<Value, DecodeError> {
    if bytes.is_empty() {
        return Ok(Value::Null);
    }
    serde_json::from_slice(bytes).map_err(|error| DecodeError::Json(error.to_string()))
}

/// Any other wire type is an error, as in Go.
fn expect_varint(payload: Payload<'_>, field: &'static str) -> Result<i64, DecodeError> {
    match payload {
        Payload::Varint(bits) => Ok(bits.cast_signed()),
        other => Err(other.unexpected(field)),
    }
}

fn expect_bytes<'b>(payload: Payload<'b>, field: &'static str) -> Result<&'b [u8], DecodeError> {
    match payload {
        Payload::Bytes(bytes) => Ok(bytes),
        other => Err(other.unexpected(field)),
    }
}

/// An empty message is Go's zero time, which JSON omits.
fn time(bytes: &[u8], has_micros: bool) -> Result<Value, DecodeError> {
    if bytes.is_empty() {
        return Ok(Value::Null);
    }

    let mut seconds = 0;
    let mut nanos = 0;
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        match field {
            1 => seconds = expect_varint(payload, "Seconds")?,
            2 => nanos = expect_varint(payload, "Nanos")?,
            _ => {}
        }
    }

    // A `Time` has whole seconds in JSON, and a `MicroTime` six decimals.
    let micros = if has_micros { nanos.rem_euclid(1_000_000_000) / 1000 } else { 0 };
    let time = Timestamp::from_second(seconds).map_err(|_| DecodeError::Year)?;
    let calendar =
        jiff::fmt::strtime::format("%Y-%m-%dT%H:%M:%S", time).map_err(|_| DecodeError::Year)?;
    // RFC 3339 has no negative years.
    if calendar.starts_with('-') {
        return Err(DecodeError::Year);
    }

    Ok(Value::String(if has_micros {
        format!("{calendar}.{micros:06}Z")
    } else {
        format!("{calendar}Z")
    }))
}

/// A quantity travels as its text, in field 1.
fn quantity(bytes: &[u8]) -> Result<Value, DecodeError> {
    let mut text = "0".to_owned();
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        if field == 1 {
            text = reader::text(expect_bytes(payload, "String_")?);
        }
    }
    Ok(Value::String(text))
}

fn int_or_string(bytes: &[u8]) -> Result<Value, DecodeError> {
    let mut is_text = false;
    let mut int = 0;
    let mut text = String::new();
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        match field {
            // `intstr.Type` is 0 for a number and 1 for a string.
            1 => is_text = expect_varint(payload, "Type")? == 1,
            2 => int = expect_varint(payload, "IntVal")? as i32,
            3 => text = reader::text(expect_bytes(payload, "StrVal")?),
            _ => {}
        }
    }
    Ok(if is_text { Value::String(text) } else { Value::from(int) })
}

/// The `Raw` field of a message that wraps bytes.
fn raw(bytes: &[u8]) -> Result<&[u8], DecodeError> {
    let mut raw: &[u8] = &[];
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        if field == 1 {
            raw = expect_bytes(payload, "Raw")?;
        }
    }
    Ok(raw)
}

/// A `RawExtension` holds JSON or a nested protobuf envelope.
fn extension(raw: &[u8], depth: usize) -> Result<Value, DecodeError> {
    if raw.starts_with(super::MAGIC) {
        // Envelopes can nest without end, so each one uses up a level of the depth limit.
        return super::decode_at(raw, depth.checked_sub(1).ok_or(DecodeError::TooDeep)?);
    }
    json(raw)
}

/// A named `[]string` type: `ExtraValue`, `Verbs`.
fn string_list(bytes: &[u8]) -> Result<Value, DecodeError> {
    let mut list = Vec::new();
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        if field == 1 {
            list.push(Value::String(reader::text(expect_bytes(payload, "Items")?)));
        }
    }
    Ok(Value::Array(list))
}

/// A nested `JSONSchemaProps`, from the same package as the union `id`.
fn schema(
    fields: &Fields,
    id: MessageId,
    bytes: &[u8],
    depth: usize,
) -> Result<Value, DecodeError> {
    let mut object = Map::new();
    let (package, _) = id;
    message::read(fields, (package, "JSONSchemaProps"), bytes, depth, &mut object)?;
    Ok(Value::Object(object))
}

/// One schema, or a list of schemas or of names.
fn schema_or_list(
    fields: &Fields,
    id: MessageId,
    bytes: &[u8],
    depth: usize,
) -> Result<Value, DecodeError> {
    let mut single = Value::Null;
    let mut list = Vec::new();
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        let bytes = expect_bytes(payload, "Schema")?;
        match field {
            1 => single = schema(fields, id, bytes, depth)?,
            2 if id.1 == "JSONSchemaPropsOrStringArray" => {
                list.push(Value::String(reader::text(bytes)))
            }
            2 => list.push(schema(fields, id, bytes, depth)?),
            _ => {}
        }
    }
    Ok(if list.is_empty() { single } else { Value::Array(list) })
}

/// One schema, or whether anything is allowed.
fn schema_or_bool(
    fields: &Fields,
    id: MessageId,
    bytes: &[u8],
    depth: usize,
) -> Result<Value, DecodeError> {
    let mut allows = false;
    let mut single = None;
    let mut reader = Reader::new(bytes);
    while let Some((field, payload)) = reader.next_field()? {
        match field {
            1 => allows = expect_varint(payload, "Allows")? != 0,
            2 => single = Some(schema(fields, id, expect_bytes(payload, "Schema")?, depth)?),
            _ => {}
        }
    }
    Ok(single.unwrap_or(Value::Bool(allows)))
}

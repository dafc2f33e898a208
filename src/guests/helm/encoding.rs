//! YAML and JSON, read and written as helm does it.
//!
//! helm reads every number as a float, which is why a template prints a million as `1e+06`. Only
//! `--set` and objects of the API have integers.

use podlab_gotemplate::{List, Numbers, Value, text};
use podlab_model::{json_error, yaml};
use serde_json::{Map, Number, Value as Json};

use crate::error::{Result, bail, error};

/// The values of a chart, and other JSON objects.
pub(crate) type Table = Map<String, Json>;

/// The documents that are not empty, with integers as they are.
pub(crate) fn read_documents(text: &str) -> Result<Vec<Json>> {
    match yaml::Reader::default().read_manifests("", text) {
        Ok(documents) => Ok(documents.into_iter().map(|document| document.value).collect()),
        Err(failure) => Err(error(failure.message)),
    }
}

/// The first document.
pub(crate) fn read_yaml(text: &str) -> Result<Json> {
    Ok(read_documents(text)?.into_iter().next().map_or(Json::Null, with_floats))
}

/// A document as an object, for Go's type of this name.
pub(crate) fn into_table(json: Json, go_type: &str) -> Result<Table> {
    match json {
        Json::Object(table) => Ok(table),
        Json::Null => Ok(Table::new()),
        other => Err(decoding_error(&json_error::value_mismatch(&other, go_type))),
    }
}

/// The error for a field of a YAML document that does not fit `go_type`.
pub(crate) fn mismatch(found: &Json, field: &str, go_type: &str) -> podlab_kubectl::Failure {
    decoding_error(&json_error::field_mismatch(found, field, go_type))
}

/// How Go's YAML library passes on an error of the JSON decoder.
pub(crate) fn decoding_error(why: &str) -> podlab_kubectl::Failure {
    error(format!("error unmarshaling JSON: while decoding JSON: {why}"))
}

pub(crate) fn read_json(text: &str) -> Result<Json> {
    match serde_json::from_str(text) {
        Ok(json) => Ok(with_floats(json)),
        Err(failure) if failure.is_eof() => bail!("unexpected end of JSON input"),
        Err(failure) => {
            let line = text.lines().nth(failure.line().saturating_sub(1)).unwrap_or("");
            let letter =
                line.get(failure.column().saturating_sub(1)..).and_then(|rest| rest.chars().next());
            let letter = letter.unwrap_or(' ');
            let place = go_place(&failure.to_string(), letter);
            bail!("invalid character {letter:?} {place}")
        }
    }
}

/// Where Go says that a wrong `letter` stands, given the message of `serde_json`.
fn go_place(message: &str, letter: char) -> &'static str {
    match message.split(" at line").next().unwrap_or(message) {
        "key must be a string" => "looking for beginning of object key string",
        "trailing comma" if letter == '}' => "looking for beginning of object key string",
        "expected `:`" => "after object key",
        "expected `,` or `}`" => "after object key:value pair",
        "expected `,` or `]`" => "after array element",
        "trailing characters" => "after top-level value",
        _ => "looking for beginning of value",
    }
}

pub(crate) fn with_floats(mut json: Json) -> Json {
    convert_numbers(&mut json, &|number| number.as_f64().and_then(Number::from_f64));
    json
}

/// Whole floats as integers, which is what they become on their way through JSON.
pub(crate) fn with_integers(mut json: Json) -> Json {
    convert_numbers(&mut json, &|number| yaml::number_text(number).parse().ok());
    json
}

fn convert_numbers(json: &mut Json, convert: &dyn Fn(&Number) -> Option<Number>) {
    match json {
        Json::Number(number) => *number = convert(number).unwrap_or_else(|| number.clone()),
        Json::Array(items) => items.iter_mut().for_each(|item| convert_numbers(item, convert)),
        Json::Object(table) => table.values_mut().for_each(|item| convert_numbers(item, convert)),
        _ => {}
    }
}

/// With a newline at the end.
pub(crate) fn write_yaml(json: Json) -> String {
    yaml::write(&with_integers(json))
}

pub(crate) fn to_value(json: &Json) -> Value {
    Value::from_json(json, Numbers::Int64)
}

/// An object whose fields keep their order in JSON, as those of a Go struct do.
pub(crate) fn ordered(fields: Vec<(&'static str, Value)>) -> Value {
    Value::record("struct", fields, None)
}

/// The same without the fields that are empty (`omitempty`).
pub(crate) fn ordered_without_empty(mut fields: Vec<(&'static str, Value)>) -> Value {
    fields.retain(|(_, value)| value.is_true());
    ordered(fields)
}

/// What `encoding/json` makes of a value whose size has been checked.
pub(crate) fn to_json(value: &Value) -> Json {
    match value {
        Value::Missing | Value::Nil => Json::Null,
        Value::Bool(flag) => Json::Bool(*flag),
        Value::Int(number) | Value::Int64(number) => (*number).into(),
        Value::Float(number) => (*number).into(),
        Value::String(text) => String::from_utf8_lossy(&text::to_bytes(text)).into(),
        Value::List(list) if list.is_nil => Json::Null,
        Value::List(list) if list.type_name == List::BYTES => encode_base64(&bytes_of(list)).into(),
        Value::List(list) => list.items.iter().map(to_json).collect(),
        Value::Map(map) => {
            table_of(&mut map.entries().iter().map(|(key, value)| (&**key, to_json(value)))).into()
        }
        Value::Record(record) => match record.field(JSON_FORM) {
            Some(form) => to_json(form),
            None => {
                table_of(&mut record.fields.iter().map(|(name, value)| (*name, to_json(value))))
                    .into()
            }
        },
    }
}

/// The field of a record that JSON shows in its place, like Go's method `MarshalJSON`.
pub(crate) const JSON_FORM: &str = "json";

pub(crate) fn bytes_of(list: &List) -> Vec<u8> {
    list.items.iter().filter_map(|item| u8::try_from(item.as_integer()?).ok()).collect()
}

/// JSON on one line, with `<`, `>` and `&` escaped as by Go.
pub(crate) fn write_json(value: &Value) -> String {
    write_raw_json(value).replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}

pub(crate) fn write_raw_json(value: &Value) -> String {
    let mut output = String::new();
    append_json(value, &mut output);
    output
}

fn append_json(value: &Value, output: &mut String) {
    match value {
        Value::List(list) if !list.is_nil && list.type_name != List::BYTES => {
            output.push('[');
            for (index, item) in list.items.iter().enumerate() {
                *output += if index > 0 { "," } else { "" };
                append_json(item, output);
            }
            output.push(']');
        }
        Value::Map(map) => {
            append_object(&mut map.entries().iter().map(|(key, value)| (&**key, value)), output)
        }
        Value::Record(record) => match record.field(JSON_FORM) {
            Some(form) => append_json(form, output),
            None => {
                append_object(&mut record.fields.iter().map(|(name, value)| (*name, value)), output)
            }
        },
        scalar => match to_json(scalar) {
            Json::Number(number) => *output += &yaml::number_text(&number),
            // JavaScript ends a line at these two, so Go always escapes them.
            other => {
                *output += &other
                    .to_string()
                    .replace('\u{2028}', "\\u2028")
                    .replace('\u{2029}', "\\u2029");
            }
        },
    }
}

fn append_object(fields: &mut dyn Iterator<Item = (&str, &Value)>, output: &mut String) {
    output.push('{');
    for (index, (key, value)) in fields.enumerate() {
        *output += &format!("{}{}:", if index > 0 { "," } else { "" }, Json::from(key));
        append_json(value, output);
    }
    output.push('}');
}

pub(crate) fn encode_base64(bytes: &[u8]) -> String {
    base64::Engine::encode(&base64::engine::general_purpose::STANDARD, bytes)
}

/// The bytes, or the place of the first that is wrong.
pub(crate) fn decode_base64(text: &[u8]) -> std::result::Result<Vec<u8>, usize> {
    use base64::engine::general_purpose::{GeneralPurpose, PAD};

    const GO: GeneralPurpose =
        GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));

    let letters: Vec<u8> = text.iter().copied().filter(|byte| !b"\r\n".contains(byte)).collect();
    base64::Engine::decode(&GO, &letters).map_err(|_| {
        let stray = text
            .iter()
            .position(|byte| !byte.is_ascii_alphanumeric() && !b"+/=\r\n".contains(byte));
        stray.unwrap_or(text.len() - letters.len() % 4)
    })
}

pub(crate) fn sha256(bytes: &[u8]) -> String {
    podlab_engine::hex::encode(&<sha2::Sha256 as sha2::Digest>::digest(bytes))
}

/// A string field of an object; empty if there is none, as in Go.
pub(crate) fn text_of(json: &Json) -> &str {
    json.as_str().unwrap_or("")
}

/// The items of a list; none if it is something else.
pub(crate) fn items_of(json: &Json) -> &[Json] {
    json.as_array().map_or(&[], Vec::as_slice)
}

pub(crate) fn table_value(table: &Table) -> Value {
    Value::map(table.iter().map(|(key, value)| (key.as_str(), to_value(value))).collect())
}

/// In place of `collect`, which compiles a sort for each caller.
pub(crate) fn table_of(entries: &mut dyn Iterator<Item = (&str, Json)>) -> Table {
    let mut table = Table::new();
    for (key, value) in entries {
        table.insert(key.to_owned(), value);
    }
    table
}

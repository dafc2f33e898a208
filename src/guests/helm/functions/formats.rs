//! YAML, JSON, TOML, encodings and digests.

use data_encoding::BASE32;
use podlab_engine::hex;
use podlab_gotemplate::Parameter::{Any, String as Text};
use podlab_gotemplate::limits::Limit;
use podlab_gotemplate::{Map, Value, text};
use podlab_model::{json_error, json_text, yaml};
use serde_json::Value as Json;

use super::{Call, Function, Outcome, check_size, fixed, not_modelled};
use crate::encoding::{self, Table, to_json, to_value};
use crate::error::Result;

pub(super) const FUNCTIONS: &[Function] = &[
    fixed("toYaml", &[Any], |c| Ok(to_yaml(c.deep(0)?))),
    fixed("toYamlPretty", &[Any], |c| Ok(pretty_yaml(&to_json(c.deep(0)?), "").into())),
    fixed("toJson", &[Any], |c| Ok(encoding::write_json(c.deep(0)?).into())),
    fixed("toRawJson", &[Any], |c| Ok(encoding::write_raw_json(c.deep(0)?).into())),
    fixed("toPrettyJson", &[Any], |c| {
        Ok(json_text::indent(&encoding::write_json(c.deep(0)?)).trim_end().into())
    }),
    fixed("toToml", &[Any], |c| Ok(to_toml(&to_json(c.deep(0)?))?.into())),
    fixed("fromYaml", &[Text], |c| decode(c, encoding::read_yaml, Shape::Map)),
    fixed("fromYamlArray", &[Text], |c| decode(c, encoding::read_yaml, Shape::List)),
    fixed("fromJson", &[Text], |c| decode(c, encoding::read_json, Shape::Map)),
    fixed("fromJsonArray", &[Text], |c| decode(c, encoding::read_json, Shape::List)),
    fixed("mustFromJson", &[Text], |c| decode(c, encoding::read_json, Shape::Any)),
    fixed("fromToml", &[Text], not_modelled),
    fixed("b64enc", &[Text], |c| Ok(encoding::encode_base64(&text::to_bytes(c.text(0))).into())),
    fixed("b64dec", &[Text], |c| {
        Ok(decoded(encoding::decode_base64(c.text(0).as_bytes()), "base64"))
    }),
    fixed("b32enc", &[Text], |c| Ok(BASE32.encode(&text::to_bytes(c.text(0))).into())),
    fixed("b32dec", &[Text], |c| Ok(decoded(decode_base32(c.text(0)), "base32"))),
    fixed("sha1sum", &[Text], |c| {
        Ok(hex::encode(&<sha1::Sha1 as sha1::Digest>::digest(text::to_bytes(c.text(0)))).into())
    }),
    fixed("sha256sum", &[Text], |c| Ok(encoding::sha256(&text::to_bytes(c.text(0))).into())),
    fixed("sha512sum", &[Text], |c| {
        Ok(hex::encode(&<sha2::Sha512 as sha2::Digest>::digest(text::to_bytes(c.text(0)))).into())
    }),
    fixed("adler32sum", &[Text], |c| {
        Ok(miniz_oxide::mz_adler32_oxide(1, &text::to_bytes(c.text(0))).to_string().into())
    }),
];

pub(super) fn to_yaml(value: &Value) -> Value {
    let text = match to_json(value) {
        text @ Json::String(_) => lone_string(text),
        other => encoding::write_yaml(other),
    };
    text.trim_suffix('\n').into()
}

/// A string that is a whole document. Its further lines are indented like those of an item of a
/// list, but its first has two more columns before it is folded.
fn lone_string(text: Json) -> String {
    const WIDTH: usize = 80;

    let as_item = yaml::write(&Json::Array(vec![text]));
    let as_item = &as_item["- ".len()..];
    if as_item.starts_with(['|', '"']) || as_item.contains("\n\n") {
        return as_item.to_owned();
    }

    let unfolded = as_item.trim_end().replace("\n  ", " ");
    let words: Vec<&str> = unfolded.split(' ').collect();
    let mut folded = words[0].to_owned();
    let mut column = folded.chars().count();
    for pair in words.windows(2) {
        let folds = column > WIDTH && !pair.contains(&"") && pair[1] != "'";
        folded.extend([if folds { "\n  " } else { " " }, pair[1]]);
        column = if folds { 2 } else { column + 1 } + pair[1].chars().count();
    }
    folded
}

/// What a decoder is to return.
#[derive(Clone, Copy)]
enum Shape {
    Map,
    List,
    Any,
}

/// helm's decoders return an error as their result: under the key `Error`, or as the only item.
fn decode(call: &mut Call<'_, '_>, read: fn(&str) -> Result<Json>, shape: Shape) -> Outcome {
    // Parsing costs more than copying, and aliases make more than was read.
    call.execution.spend(call.text(0).len().saturating_mul(8))?;
    let message = match (read(call.text(0)), shape) {
        (Ok(Json::Null), Shape::Map) => return Ok(Value::map(Vec::new())),
        (Ok(Json::Null), Shape::List) => return Ok(Value::list(Vec::new())),
        (Ok(json @ Json::Object(_)), Shape::Map)
        | (Ok(json @ Json::Array(_)), Shape::List)
        | (Ok(json), Shape::Any) => {
            let value = to_value(&json);
            call.execution.spend_deep(&value)?;
            return Ok(value);
        }
        (Ok(other), _) => {
            let go_type =
                if matches!(shape, Shape::Map) { Map::ANY } else { podlab_gotemplate::List::ANY };
            let why = json_error::value_mismatch(&other, go_type);
            if call.name.contains("Json") { why } else { encoding::decoding_error(&why).message() }
        }
        (Err(failure), _) => failure.message(),
    };

    match shape {
        Shape::Map => Ok(Value::map(vec![("Error", message.into())])),
        Shape::List => Ok(Value::list(vec![message.into()])),
        Shape::Any => Err(message.into()),
    }
}

/// As yaml.v3 writes: lists are indented under their key, and no line is folded.
fn pretty_yaml(json: &Json, margin: &str) -> String {
    let inner = format!("{margin}  ");
    let lines: Vec<String> = match json {
        Json::Array(items) if !items.is_empty() => {
            items.iter().map(|item| format!("- {}", pretty_yaml(item, &inner))).collect()
        }
        Json::Object(table) if !table.is_empty() => {
            let entries = table.iter().map(|(key, value)| {
                let is_block = value.as_array().is_some_and(|items| !items.is_empty())
                    || value.as_object().is_some_and(|table| !table.is_empty());
                let gap = if is_block { format!("\n{inner}") } else { " ".to_owned() };
                format!(
                    "{}:{gap}{}",
                    pretty_yaml(&key.as_str().into(), ""),
                    pretty_yaml(value, &inner)
                )
            });
            entries.collect()
        }
        scalar => return pretty_scalar(scalar, margin),
    };
    lines.join(&format!("\n{margin}"))
}

fn pretty_scalar(scalar: &Json, margin: &str) -> String {
    let written = yaml::write(scalar);
    let mut lines = written.lines();
    match scalar {
        Json::String(text) if written.starts_with('|') => {
            let body = text.lines().map(|line| {
                if line.is_empty() { "\n".to_owned() } else { format!("\n{margin}{line}") }
            });
            lines.next().into_iter().map(str::to_owned).chain(body).collect()
        }
        Json::String(_) if written.starts_with('"') => scalar.to_string(),
        _ => lines.map(str::trim_start).collect::<Vec<_>>().join(" "),
    }
}

/// Source: `github.com/BurntSushi/toml`, `encode.go`.
fn to_toml(json: &Json) -> std::result::Result<String, Limit> {
    let Json::Object(table) = json else { return Ok(toml_value(json)) };

    let mut output = String::new();
    toml_table(table, "", 0, &mut output)?;
    Ok(output)
}

fn toml_table(
    table: &Table,
    path: &str,
    depth: usize,
    output: &mut String,
) -> std::result::Result<(), Limit> {
    // Each heading repeats the keys above it, so the text can be far larger than the value.
    check_size(output.len(), 1)?;

    let margin = "  ".repeat(depth);
    let (plain, nested): (Vec<_>, Vec<_>) =
        table.iter().partition(|(_, value)| subtables(value).is_empty());
    for (key, value) in plain.into_iter().filter(|(_, value)| !value.is_null()) {
        *output += &format!("{margin}{} = {}\n", toml_key(key), toml_value(value));
    }

    for (key, value) in nested {
        let path = format!("{path}{}", toml_key(key));
        let heading = if value.is_array() { format!("[[{path}]]") } else { format!("[{path}]") };

        for subtable in subtables(value) {
            if !output.is_empty() && (depth == 0 || value.is_array()) {
                output.push('\n');
            }
            *output += &format!("{margin}{heading}\n");
            toml_table(subtable, &format!("{path}."), depth + 1, output)?;
        }
    }
    Ok(())
}

/// A table, or those of a list that has nothing else.
fn subtables(value: &Json) -> Vec<&Table> {
    let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    items.iter().map(Json::as_object).collect::<Option<_>>().unwrap_or_default()
}

fn toml_key(key: &str) -> String {
    let is_bare = !key.is_empty()
        && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));
    if is_bare { key.to_owned() } else { Json::from(key).to_string() }
}

fn toml_value(value: &Json) -> String {
    match value {
        Json::Array(items) => {
            format!("[{}]", items.iter().map(toml_value).collect::<Vec<_>>().join(", "))
        }
        Json::Object(table) => {
            let entries = table
                .iter()
                .map(|(key, value)| format!("{} = {}", toml_key(key), toml_value(value)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        Json::Number(number) if number.is_f64() => match yaml::general_number_text(number) {
            text if text.contains(['.', 'e']) => text,
            whole => whole + ".0",
        },
        other => other.to_string(),
    }
}

/// Sprig's decoders return an error as their result.
fn decoded(result: std::result::Result<Vec<u8>, usize>, encoding: &str) -> Value {
    match result {
        Ok(bytes) => text::from_bytes(&bytes).into(),
        Err(place) => format!("illegal {encoding} data at input byte {place}").into(),
    }
}

/// Go reports an invalid letter before a wrong length, and ignores the unused bits at the end.
fn decode_base32(text: &str) -> std::result::Result<Vec<u8>, usize> {
    if let Some(place) = text.bytes().position(|byte| BASE32.interpret_byte(byte).is_invalid()) {
        return Err(place);
    }
    let mut lenient = BASE32.specification();
    lenient.check_trailing_bits = false;
    let encoding = lenient.encoding().expect("it is valid with the check");
    encoding.decode(text.as_bytes()).map_err(|error| error.position)
}

//! Type resolution of YAML scalars by the rules of goyaml.v2, which are mostly those of YAML 1.1.

use std::borrow::Cow;

use base64::Engine;
use base64::engine::{GeneralPurpose, general_purpose::PAD};
use granit_parser::{ScalarStyle, Tag};
use serde_json::{Number, Value};

use super::loss::LossKind;

/// Go's `base64.StdEncoding`.
const GO_BASE64: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));

pub(super) struct Scalar {
    pub(super) value: Value,
    pub(super) loss: Option<LossKind>,
}

/// Turns a scalar into a JSON value.
///
/// # Errors
/// If the value does not match its explicit tag or is a number that JSON cannot represent; with
/// goyaml's message.
pub(super) fn scalar(text: &str, style: ScalarStyle, tag: Option<&Tag>) -> Result<Scalar, String> {
    let Some(tag) = tag else {
        let value = if style.is_plain() { plain(text)?.0 } else { text.into() };
        return Ok(Scalar { value, loss: None });
    };

    match type_name(tag).as_deref() {
        Some("binary") => binary(text),
        Some(wanted @ ("int" | "float" | "bool" | "null")) => {
            let (value, kind) = plain(text)?;
            if wanted != kind && (wanted, kind) != ("float", "int") {
                return Err(format!("yaml: cannot decode !!{kind} `{text}` as a !!{wanted}"));
            }
            Ok(Scalar { value, loss: None })
        }
        Some("merge") if text == "<<" => Ok(Scalar { value: text.into(), loss: None }),
        _ => Ok(Scalar { value: text.into(), loss: ignored_unless("str", tag) }),
    }
}

/// The loss of a tag on a value that is read as `!!{name}` whatever its tag says.
pub(super) fn ignored_unless(name: &str, tag: &Tag) -> Option<LossKind> {
    (type_name(tag).as_deref() != Some(name)).then(|| LossKind::IgnoredTag(tag.original()))
}

/// `binary` for `!!binary`; `None` for a tag that is not one of YAML's own.
fn type_name(tag: &Tag) -> Option<Cow<'_, str>> {
    tag.suffix_in_namespace("tag:yaml.org,2002:")
}

fn binary(text: &str) -> Result<Scalar, String> {
    let bytes = GO_BASE64.decode(text.replace(['\r', '\n'], ""));
    let bytes =
        bytes.map_err(|_| "yaml: !!binary value contains invalid base64 data".to_owned())?;

    // Go's JSON encoder replaces each byte that is not UTF-8 by itself.
    let mut decoded = String::new();
    for chunk in bytes.utf8_chunks() {
        decoded.push_str(chunk.valid());
        decoded.extend(chunk.invalid().iter().map(|_| char::REPLACEMENT_CHARACTER));
    }

    let loss = (decoded.as_bytes() != bytes).then_some(LossKind::BinaryNotText);
    Ok(Scalar { value: decoded.into(), loss })
}

/// The value of an unquoted scalar, and the name of its type.
fn plain(text: &str) -> Result<(Value, &'static str), String> {
    Ok(match text {
        "" | "~" | "null" | "Null" | "NULL" => (Value::Null, "null"),
        _ if is_true(text) => (true.into(), "bool"),
        _ if is_false(text) => (false.into(), "bool"),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => {
            return Err("json: unsupported value: +Inf".into());
        }
        "-.inf" | "-.Inf" | "-.INF" => return Err("json: unsupported value: -Inf".into()),
        ".nan" | ".NaN" | ".NAN" => return Err("json: unsupported value: NaN".into()),
        _ => match number(text) {
            Some((number, kind)) => (Value::Number(number), kind),
            None => (text.into(), "str"),
        },
    })
}

/// The eleven spellings of true.
pub(super) fn is_true(text: &str) -> bool {
    matches!(
        text,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON"
    )
}

/// The eleven spellings of false.
pub(super) fn is_false(text: &str) -> bool {
    matches!(
        text,
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF"
    )
}

/// Whether the text, unquoted, would be read as a number.
pub(super) fn is_number(text: &str) -> bool {
    number(text).is_some()
}

fn number(text: &str) -> Option<(Number, &'static str)> {
    if !text.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '+' | '-' | '.')) {
        return None;
    }

    let digits = text.replace('_', "");
    match integer(&digits) {
        Some(integer) => Some((integer, "int")),
        None => Some((float(&digits)?, "float")),
    }
}

/// Go's `ParseInt` with base 0. What does not fit an `i64` becomes a float on its way through JSON.
fn integer(text: &str) -> Option<Number> {
    let negative = text.starts_with('-');
    let body = text.trim_prefix(['+', '-']);
    let lower = body.to_ascii_lowercase();
    let (digits, radix) = match lower.as_bytes() {
        [b'0', b'x', ..] => (&lower[2..], 16),
        [b'0', b'b', ..] => (&lower[2..], 2),
        [b'0', b'o', ..] => (&lower[2..], 8),
        [b'0', _, ..] => (&lower[1..], 8),
        _ => (&lower[..], 10),
    };

    // `from_str_radix` would accept a second sign here.
    if !digits.starts_with(|first: char| first.is_ascii_alphanumeric()) {
        return None;
    }

    let magnitude = i128::from(u64::from_str_radix(digits, radix).ok()?);
    let signed = if negative { -magnitude } else { magnitude };
    match i64::try_from(signed) {
        Ok(integer) => Some(integer.into()),
        Err(_) if negative => None,
        Err(_) => Number::from_f64(magnitude as f64),
    }
}

/// `[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?`; a float without fraction prints, and so
/// returns, as an integer.
fn float(text: &str) -> Option<Number> {
    let body = text.trim_prefix(['+', '-']);
    let (mantissa, exponent) = match body.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, Some(exponent.trim_prefix(['+', '-']))),
        None => (body, None),
    };

    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let has_digits = !whole.is_empty() || !fraction.is_empty();
    let exponent_fits = exponent.is_none_or(|exponent| !exponent.is_empty() && is_digits(exponent));
    if !(has_digits && is_digits(whole) && is_digits(fraction) && exponent_fits) {
        return None;
    }

    let float: f64 = text.parse().ok()?;
    // 2⁶³, the first float that no i64 holds.
    if float.fract() == 0.0 && float.abs() < 9_223_372_036_854_775_808.0 {
        return Some((float as i64).into());
    }
    Number::from_f64(float)
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

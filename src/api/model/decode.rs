//! Decoding of JSON into typed objects. Type errors carry their path; unknown fields are collected.

use serde_json::Value;
use thiserror::Error;

use super::kind::Kind;
use super::object::Object;

#[derive(Clone, Debug, Error, PartialEq, Eq)]
#[error("{path}{}{message}", if path.is_empty() { "" } else { ": " })]
pub struct DecodeError {
    /// The field path, such as `spec.containers[0].env[0].value`; empty for the root.
    pub path: String,
    /// What was found and expected.
    pub message: String,
}

/// Decodes an object according to its `apiVersion` and `kind`.
///
/// # Errors
/// When either is missing or no such kind is served, or when a field has the wrong type.
pub fn decode(value: Value, unknown: &mut Vec<String>) -> Result<Object, DecodeError> {
    let text =
        |field: &str| value.get(field).and_then(Value::as_str).unwrap_or_default().to_owned();
    let api_version = text("apiVersion");
    let kind = text("kind");
    let error = |message: String| DecodeError { path: String::new(), message };

    if kind.is_empty() {
        return Err(error("Object 'Kind' is missing".into()));
    }
    if api_version.is_empty() {
        return Err(error("Object 'apiVersion' is missing".into()));
    }

    let Some(known) = Kind::from_gvk(&api_version, &kind) else {
        return Err(error(format!("no matches for kind \"{kind}\" in version \"{api_version}\"")));
    };
    Object::from_value(known, value, unknown)
}

/// Rewrites the fields of bytes in the one form that the typed objects accept. Go is more lenient:
/// it skips line breaks, which both kustomize and the tool `base64` write, and ignores spare bits.
///
/// # Errors
/// With Go's message, for the first field that is not base64.
pub(crate) fn normalize_base64(kind: Kind, object: &mut Value) -> Result<(), DecodeError> {
    let path: &[&str] = match kind {
        Kind::Secret => &["data", "*"],
        Kind::ConfigMap => &["binaryData", "*"],
        Kind::CertificateSigningRequest => &["spec", "request"],
        Kind::MutatingWebhookConfiguration | Kind::ValidatingWebhookConfiguration => {
            &["webhooks", "*", "clientConfig", "caBundle"]
        }
        _ => return Ok(()),
    };
    normalize_at(path, object).map_err(|offset| DecodeError {
        path: path.iter().take_while(|part| **part != "*").copied().collect::<Vec<_>>().join("."),
        message: format!("illegal base64 data at input byte {offset}"),
    })
}

/// In `path`, `*` stands for every member. A value of another type is left for the decoder to refuse.
fn normalize_at(path: &[&str], value: &mut Value) -> Result<(), usize> {
    match (path, value) {
        ([], Value::String(text)) => {
            *text = canonical_base64(text)?;
            Ok(())
        }
        (["*", rest @ ..], Value::Array(items)) => {
            items.iter_mut().try_for_each(|item| normalize_at(rest, item))
        }
        (["*", rest @ ..], Value::Object(fields)) => {
            fields.values_mut().try_for_each(|field| normalize_at(rest, field))
        }
        ([name, rest @ ..], Value::Object(fields)) => {
            fields.get_mut(*name).map_or(Ok(()), |field| normalize_at(rest, field))
        }
        _ => Ok(()),
    }
}

/// Base64 without line breaks and spare bits. Source: `decodeQuantum` in Go's `encoding/base64`.
///
/// # Errors
/// The offset that Go names.
pub fn canonical_base64(text: &str) -> Result<String, usize> {
    const ALPHABET: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/');
    let mut rest =
        text.bytes().enumerate().filter(|(_, byte)| !matches!(byte, b'\r' | b'\n')).peekable();
    let mut letters = String::with_capacity(text.len());
    while let Some((_, byte)) = rest.next_if(|(_, byte)| is_letter(*byte)) {
        letters.push(char::from(byte));
    }

    // The last group of four is filled up with `=`.
    let in_group = letters.len() % 4;
    let (padding, spare_bits) = match (in_group, rest.next()) {
        (0, None) => return Ok(letters),
        (_, None) => return Err(text.len() - in_group),
        (2, Some((_, b'='))) => match rest.next() {
            Some((_, b'=')) => ("==", 4),
            Some((offset, _)) => return Err(offset - 1),
            None => return Err(text.len()),
        },
        (3, Some((_, b'='))) => ("=", 2),
        (_, Some((offset, _))) => return Err(offset),
    };
    if let Some((offset, _)) = rest.next() {
        return Err(offset);
    }

    let last = letters.pop();
    let last = ALPHABET.iter().position(|letter| Some(char::from(*letter)) == last);
    letters.extend(last.map(|value| char::from(ALPHABET[(value >> spare_bits) << spare_bits])));
    Ok(letters + padding)
}

//! Files of any bytes in a workspace, whose files are strings because they are journalled as JSON.
//!
//! A file of UTF-8 is held as it is, any other as base64 behind a prefix. Each flag then takes what
//! it needs: `-f` the text, `--from-file` the bytes.

use std::borrow::Cow;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_model::text;

const PREFIX: &str = "\0base64:";

/// The string that stands for these bytes in a workspace.
#[must_use]
pub fn hold(bytes: Vec<u8>) -> String {
    let bytes = match String::from_utf8(bytes) {
        Ok(text) if !text.starts_with(PREFIX) => return text,
        Ok(text) => text.into_bytes(),
        Err(error) => error.into_bytes(),
    };
    format!("{PREFIX}{}", STANDARD.encode(bytes))
}

/// The bytes of a file of the workspace, unchanged.
#[must_use]
pub fn bytes(held: &str) -> Cow<'_, [u8]> {
    match held.strip_prefix(PREFIX).and_then(|encoded| STANDARD.decode(encoded).ok()) {
        Some(bytes) => Cow::Owned(bytes),
        None => Cow::Borrowed(held.as_bytes()),
    }
}

/// The text of a file of the workspace. An error says where in the file `name` it is none.
pub(crate) fn text(name: &str, held: &str) -> Result<String, String> {
    text::decode(&bytes(held)).map_err(|error| format!("{name}:{error}"))
}

/// The content of a file as a ConfigMap holds it.
pub(crate) enum ConfigMapValue {
    /// For `data`.
    Text(String),
    /// For `binaryData`.
    Binary(Vec<u8>),
}

impl From<Vec<u8>> for ConfigMapValue {
    fn from(bytes: Vec<u8>) -> Self {
        String::from_utf8(bytes).map_or_else(|error| Self::Binary(error.into_bytes()), Self::Text)
    }
}

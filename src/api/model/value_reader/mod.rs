//! The single serde `Deserializer` from JSON values to API types. It reports the path of an error
//! and collects unknown fields. There is only one because every deserializer is monomorphized for
//! more than a thousand types.
//!
//! Error messages are those of `serde_json`, from which Go's messages are derived.
//!
//! Reading order: `reader` (values), `access` (lists and maps), `key` (map keys), `variant`
//! (enums), `location` (paths).

mod access;
mod key;
mod location;
mod reader;
#[cfg(test)]
mod tests;
mod variant;

use std::cell::RefCell;

use serde::de::DeserializeOwned;
use serde_json::Value;

use self::location::{Location, Step};
use self::reader::Reader;
use super::decode::DecodeError;

/// Deserializes a `T`; the paths of unknown fields are added to `unknown`.
pub fn read<T: DeserializeOwned>(
    value: Value,
    unknown: &mut Vec<String>,
) -> Result<T, DecodeError> {
    let seen = RefCell::default();
    let location = Location { parent: None, step: Step::Field("") };
    let result = T::deserialize(Reader { value, location: &location, unknown: &seen });
    unknown.append(&mut seen.into_inner());
    result
}

/// Like [`read`], ignoring unknown fields. Use this instead of `serde_json::from_value`, which
/// would instantiate every type's deserialization code a second time.
pub fn from_value<T: DeserializeOwned>(value: Value) -> Result<T, DecodeError> {
    read(value, &mut Vec::new())
}

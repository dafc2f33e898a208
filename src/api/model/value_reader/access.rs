//! serde's `SeqAccess` and `MapAccess` for JSON arrays and objects.
//!
//! The generic functions are compiled for every type of the API, so they hold only what depends on
//! the type.

use std::cell::RefCell;
use std::iter::Enumerate;
use std::vec;

use serde::de::{self, DeserializeSeed, MapAccess, SeqAccess};
use serde_json::{Map, Value, map};

use super::key::KeyDeserializer;
use super::location::{Location, Step};
use super::reader::Reader;
use crate::decode::DecodeError;

pub(super) struct ArrayAccess<'p> {
    items: Enumerate<vec::IntoIter<Value>>,
    count: usize,
    location: &'p Location<'p>,
    unknown: &'p RefCell<Vec<String>>,
}

impl<'p> ArrayAccess<'p> {
    pub(super) fn new(
        items: Vec<Value>,
        location: &'p Location<'p>,
        unknown: &'p RefCell<Vec<String>>,
    ) -> Self {
        Self { count: items.len(), items: items.into_iter().enumerate(), location, unknown }
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.items.len() == 0
    }

    /// The error for a visitor that stopped before the end.
    pub(super) fn trailing_elements_error(&self) -> DecodeError {
        de::Error::invalid_length(self.count, &"fewer elements in array")
    }
}

impl<'de> SeqAccess<'de> for &mut ArrayAccess<'_> {
    type Error = DecodeError;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, DecodeError> {
        let Some((index, value)) = self.items.next() else { return Ok(None) };
        let location = self.location.child(Step::Item(index));
        match seed.deserialize(Reader { value, location: &location, unknown: self.unknown }) {
            Ok(read) => Ok(Some(read)),
            Err(error) => Err(error.at(&location)),
        }
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.items.len())
    }
}

pub(super) struct ObjectAccess<'p> {
    fields: map::IntoIter,
    /// The field whose name was read, and whose value comes next.
    name: String,
    value: Value,
    location: &'p Location<'p>,
    unknown: &'p RefCell<Vec<String>>,
}

impl<'p> ObjectAccess<'p> {
    pub(super) fn new(
        fields: Map<String, Value>,
        location: &'p Location<'p>,
        unknown: &'p RefCell<Vec<String>>,
    ) -> Self {
        Self {
            fields: fields.into_iter(),
            name: String::new(),
            value: Value::Null,
            location,
            unknown,
        }
    }

    /// Goes on to the next field; `false` at the end.
    fn advance(&mut self) -> bool {
        let Some((name, value)) = self.fields.next() else { return false };
        self.name = name;
        self.value = value;
        true
    }

    fn location(&self) -> Location<'_> {
        self.location.child(Step::Field(&self.name))
    }

    fn at_field(&self, error: DecodeError) -> DecodeError {
        error.at(&self.location())
    }
}

impl<'de> MapAccess<'de> for &mut ObjectAccess<'_> {
    type Error = DecodeError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, DecodeError> {
        if !self.advance() {
            return Ok(None);
        }
        match seed.deserialize(KeyDeserializer(&self.name)) {
            Ok(name) => Ok(Some(name)),
            Err(error) => Err(self.at_field(error)),
        }
    }

    fn next_value_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<T::Value, DecodeError> {
        let value = self.value.take();
        let location = self.location();
        match seed.deserialize(Reader { value, location: &location, unknown: self.unknown }) {
            Ok(read) => Ok(read),
            Err(error) => Err(error.at(&location)),
        }
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.fields.len())
    }
}

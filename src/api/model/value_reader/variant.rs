//! Deserialization of externally tagged enums.

use std::cell::RefCell;

use serde::de::{
    self, DeserializeSeed, Deserializer, EnumAccess, Unexpected, VariantAccess, Visitor,
};
use serde_json::Value;

use super::key::KeyDeserializer;
use super::location::{Location, Step, unexpected};
use super::reader::Reader;
use crate::decode::DecodeError;

/// An enum variant: `name`, or `name: content`.
pub(super) struct Variant<'p> {
    pub(super) name: &'p str,
    pub(super) content: Option<Value>,
    pub(super) location: &'p Location<'p>,
    pub(super) unknown: &'p RefCell<Vec<String>>,
}

impl<'de> EnumAccess<'de> for Variant<'_> {
    type Error = DecodeError;
    type Variant = Self;

    fn variant_seed<T: DeserializeSeed<'de>>(
        self,
        seed: T,
    ) -> Result<(T::Value, Self), DecodeError> {
        let variant = seed.deserialize(KeyDeserializer(self.name))?;
        Ok((variant, self))
    }
}

impl Variant<'_> {
    /// Reads the content, which must be there.
    fn read<T>(
        self,
        expected: &'static str,
        read: impl FnOnce(Reader<'_>) -> Result<T, DecodeError>,
    ) -> Result<T, DecodeError> {
        let Some(value) = self.content else {
            return Err(de::Error::invalid_type(Unexpected::UnitVariant, &expected));
        };
        let location = self.location.child(Step::Field(self.name));
        read(Reader { value, location: &location, unknown: self.unknown })
            .map_err(|error| error.at(&location))
    }
}

impl<'de> VariantAccess<'de> for Variant<'_> {
    type Error = DecodeError;

    fn unit_variant(self) -> Result<(), DecodeError> {
        match self.content {
            None | Some(Value::Null) => Ok(()),
            Some(content) => Err(de::Error::invalid_type(unexpected(&content), &"unit variant")),
        }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(
        self,
        seed: T,
    ) -> Result<T::Value, DecodeError> {
        self.read("newtype variant", |reader| seed.deserialize(reader))
    }

    fn tuple_variant<V: Visitor<'de>>(
        self,
        _length: usize,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.read("tuple variant", |reader| reader.deserialize_seq(visitor))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        _fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.read("struct variant", |reader| reader.deserialize_map(visitor))
    }
}

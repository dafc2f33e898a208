//! The serde `Deserializer` for one JSON value.

use std::cell::RefCell;

use serde::de::{self, Deserializer, Unexpected, Visitor};
use serde::forward_to_deserialize_any;
use serde_json::{Number, Value};

use super::access::{ArrayAccess, ObjectAccess};
use super::location::{Location, unexpected};
use super::variant::Variant;
use crate::decode::DecodeError;

pub(super) struct Reader<'p> {
    pub(super) value: Value,
    pub(super) location: &'p Location<'p>,
    pub(super) unknown: &'p RefCell<Vec<String>>,
}

impl Reader<'_> {
    fn mismatch(&self, expected: &dyn de::Expected) -> DecodeError {
        de::Error::invalid_type(unexpected(&self.value), expected)
    }

    fn number<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match &self.value {
            Value::Number(number) => visit_number(number, visitor),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    fn items(&mut self, expected: &dyn de::Expected) -> Result<ArrayAccess<'_>, DecodeError> {
        match self.value.take() {
            Value::Array(items) => Ok(ArrayAccess::new(items, self.location, self.unknown)),
            other => Err(de::Error::invalid_type(unexpected(&other), expected)),
        }
    }

    fn fields(&mut self, expected: &dyn de::Expected) -> Result<ObjectAccess<'_>, DecodeError> {
        match self.value.take() {
            Value::Object(fields) => Ok(ObjectAccess::new(fields, self.location, self.unknown)),
            other => Err(de::Error::invalid_type(unexpected(&other), expected)),
        }
    }
}

fn visit_number<'de, V: Visitor<'de>>(
    number: &Number,
    visitor: V,
) -> Result<V::Value, DecodeError> {
    match (number.as_u64(), number.as_i64()) {
        (Some(number), _) => visitor.visit_u64(number),
        (None, Some(number)) => visitor.visit_i64(number),
        (None, None) => visitor.visit_f64(number.as_f64().unwrap_or(f64::NAN)),
    }
}

macro_rules! read_numbers {
    ($($method:ident)+) => { $(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
            self.number(visitor)
        }
    )+ };
}

/// To limit monomorphized code, each method calls only the visitor methods that it needs,
/// type-independent work is in separate functions, and `match` replaces `?`, which would add an
/// error conversion.
impl<'de> Deserializer<'de> for Reader<'_> {
    type Error = DecodeError;

    read_numbers!(
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8 deserialize_u16 deserialize_u32
        deserialize_u64 deserialize_f32 deserialize_f64
    );

    forward_to_deserialize_any! { i128 u128 char bytes byte_buf unit unit_struct tuple tuple_struct }

    fn deserialize_any<V: Visitor<'de>>(mut self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.value.take() {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(value),
            Value::Number(number) => visit_number(&number, visitor),
            Value::String(text) => visitor.visit_string(text),
            items @ Value::Array(_) => Reader { value: items, ..self }.deserialize_seq(visitor),
            fields @ Value::Object(_) => Reader { value: fields, ..self }.deserialize_map(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.value {
            Value::Bool(value) => visitor.visit_bool(value),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_string(visitor)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.value {
            Value::String(text) => visitor.visit_string(text),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_string(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        if self.value.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        visitor.visit_newtype_struct(self)
    }

    #[expect(
        clippy::question_mark,
        reason = "`?` would be compiled again for every type that is read"
    )]
    fn deserialize_seq<V: Visitor<'de>>(mut self, visitor: V) -> Result<V::Value, DecodeError> {
        let mut items = match self.items(&visitor) {
            Ok(items) => items,
            Err(error) => return Err(error),
        };
        match visitor.visit_seq(&mut items) {
            Ok(read) if items.is_exhausted() => Ok(read),
            Ok(_) => Err(items.trailing_elements_error()),
            Err(error) => Err(error),
        }
    }

    /// Unlike a list, a map has no fixed length: every visitor reads it to its end.
    fn deserialize_map<V: Visitor<'de>>(mut self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.fields(&visitor) {
            Ok(mut fields) => visitor.visit_map(&mut fields),
            Err(error) => Err(error),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        _fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        mut self,
        _name: &'static str,
        _variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        let (name, content) = match self.value.take() {
            Value::String(name) => (name, None),
            Value::Object(fields) => {
                let mut fields = fields.into_iter();
                match (fields.next(), fields.next()) {
                    (Some((name, content)), None) => (name, Some(content)),
                    _ => {
                        return Err(de::Error::invalid_value(
                            Unexpected::Map,
                            &"map with a single key",
                        ));
                    }
                }
            }
            other => return Err(de::Error::invalid_type(unexpected(&other), &"string or map")),
        };

        visitor.visit_enum(Variant {
            name: &name,
            content,
            location: self.location,
            unknown: self.unknown,
        })
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.unknown.borrow_mut().push(self.location.to_string());
        visitor.visit_unit()
    }
}

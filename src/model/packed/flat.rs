//! A serde `Serializer` that separates the structure of an object from its values.

use std::fmt::Error;

use serde::ser::{Impossible, Serialize, SerializeMap, SerializeSeq, SerializeStruct, Serializer};

/// One step through the structure. `Text` and `Integer` each stand for the next value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token {
    Null,
    True,
    False,
    Text,
    Integer,
    /// Stands for the next field name.
    Field,
    /// Elements follow, up to `End`.
    List,
    /// Keys and values follow in turn, up to `End`.
    Map,
    End,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Flat {
    pub(super) tokens: Vec<Token>,
    pub(super) fields: Vec<&'static str>,
    /// All values in a row. Integers are big-endian, so that similar ones begin alike.
    bytes: Vec<u8>,
    lengths: Vec<usize>,
}

impl Flat {
    pub(super) fn clear(&mut self) {
        self.tokens.clear();
        self.fields.clear();
        self.bytes.clear();
        self.lengths.clear();
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &[u8]> {
        self.lengths.iter().scan(&self.bytes[..], |rest, length| rest.split_off(..*length))
    }

    pub(super) fn hash_of_tokens(&self) -> u64 {
        let fields = self.fields.iter().map(|field| field.len() as u8);
        super::hash(self.tokens.iter().map(|token| *token as u8).chain(fields))
    }

    fn push(&mut self, token: Token) -> Result<(), Error> {
        self.tokens.push(token);
        Ok(())
    }

    fn push_value(&mut self, token: Token, value: &[u8]) -> Result<(), Error> {
        self.bytes.extend_from_slice(value);
        self.lengths.push(value.len());
        self.push(token)
    }
}

/// The parts of serde's data model that no packed kind uses.
macro_rules! unsupported {
    ($($method:ident($($parameter:ty),*) -> $result:ident;)+) => {
        $(fn $method(self, $(_: $parameter),*) -> Result<Self::$result, Error> { Err(Error) })+
    };
}

impl Serializer for &mut Flat {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeTuple = Impossible<(), Error>;
    type SerializeTupleStruct = Impossible<(), Error>;
    type SerializeTupleVariant = Impossible<(), Error>;
    type SerializeStructVariant = Impossible<(), Error>;

    fn serialize_bool(self, value: bool) -> Result<(), Error> {
        self.push(if value { Token::True } else { Token::False })
    }

    fn serialize_i32(self, value: i32) -> Result<(), Error> {
        self.serialize_i64(value.into())
    }

    fn serialize_i64(self, value: i64) -> Result<(), Error> {
        self.push_value(Token::Integer, &value.to_be_bytes())
    }

    fn serialize_str(self, value: &str) -> Result<(), Error> {
        self.push_value(Token::Text, value.as_bytes())
    }

    fn serialize_none(self) -> Result<(), Error> {
        self.push(Token::Null)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Error> {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &'static str, value: &T) -> Result<(), Error> {
        let start = self.bytes.len();
        value.serialize(&mut *self)?;
        // A time before the year 0 is written in a form that cannot be read again.
        if self.bytes.get(start) == Some(&b'-') && name.ends_with("Time") { Err(Error) } else { Ok(()) }
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Error> {
        self.push(Token::List).map(|()| self)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Error> {
        self.push(Token::Map).map(|()| self)
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Self, Error> {
        self.serialize_map(None)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(self, _: &str, _: u32, _: &str, _: &T) -> Result<(), Error> {
        Err(Error)
    }

    unsupported! {
        serialize_i8(i8) -> Ok;
        serialize_i16(i16) -> Ok;
        serialize_u8(u8) -> Ok;
        serialize_u16(u16) -> Ok;
        serialize_u32(u32) -> Ok;
        serialize_u64(u64) -> Ok;
        serialize_f32(f32) -> Ok;
        serialize_f64(f64) -> Ok;
        serialize_char(char) -> Ok;
        serialize_bytes(&[u8]) -> Ok;
        serialize_unit() -> Ok;
        serialize_unit_struct(&str) -> Ok;
        serialize_unit_variant(&str, u32, &str) -> Ok;
        serialize_tuple(usize) -> SerializeTuple;
        serialize_tuple_struct(&str, usize) -> SerializeTupleStruct;
        serialize_tuple_variant(&str, u32, &str, usize) -> SerializeTupleVariant;
        serialize_struct_variant(&str, u32, &str, usize) -> SerializeStructVariant;
    }
}

impl SerializeSeq for &mut Flat {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut **self)
    }

    fn end(self) -> Result<(), Error> {
        self.push(Token::End)
    }
}

impl SerializeMap for &mut Flat {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Error> {
        key.serialize(&mut **self)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut **self)
    }

    fn end(self) -> Result<(), Error> {
        self.push(Token::End)
    }
}

impl SerializeStruct for &mut Flat {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), Error> {
        self.fields.push(name);
        self.tokens.push(Token::Field);
        value.serialize(&mut **self)
    }

    fn end(self) -> Result<(), Error> {
        self.push(Token::End)
    }
}

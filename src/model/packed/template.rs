//! An object against which others of the same structure are stored.
//!
//! The differences are one record for each value that differs: the number of equal values before it, the length of the prefix
//! that it shares with the template's value, the length of the rest, and the rest. Numbers are LEB128.

use serde_json::{Map, Value};

use super::flat::{Flat, Token};

#[derive(Debug)]
pub(super) struct Template(Flat);

impl Template {
    pub(super) fn new(flat: Flat) -> Self {
        Self(flat)
    }

    pub(super) fn fits(&self, flat: &Flat) -> bool {
        let is_same = |(one, other): (&&str, &&str)| std::ptr::eq(*one, *other) || one == other;
        self.0.tokens == flat.tokens && self.0.fields.iter().zip(&flat.fields).all(is_same)
    }

    /// `flat` must [fit](Self::fits).
    pub(super) fn write_differences(&self, flat: &Flat, out: &mut Vec<u8>) {
        let mut equal = 0;
        for (own, value) in self.0.values().zip(flat.values()) {
            if own == value {
                equal += 1;
                continue;
            }
            let prefix = own.iter().zip(value).take_while(|(one, other)| one == other).count();
            for number in [std::mem::take(&mut equal), prefix, value.len() - prefix] {
                write_number(number, out);
            }
            out.extend_from_slice(&value[prefix..]);
        }
    }

    pub(super) fn restore(&self, mut differences: &[u8]) -> Value {
        let mut values: Vec<Vec<u8>> = self.0.values().map(<[u8]>::to_vec).collect();
        let mut remaining = values.iter_mut();
        while !differences.is_empty() {
            let [equal, prefix, length] = std::array::from_fn(|_| read_number(&mut differences));
            let value = remaining.nth(equal).expect("the differences were made with this template");
            value.truncate(prefix);
            value.extend_from_slice(differences.split_off(..length).expect("a record is whole"));
        }
        let mut cursor =
            Cursor { tokens: self.0.tokens.iter(), fields: self.0.fields.iter(), values: values.into_iter() };
        cursor.next_value().expect("an object has tokens")
    }
}

struct Cursor<'a> {
    tokens: std::slice::Iter<'a, Token>,
    fields: std::slice::Iter<'a, &'static str>,
    values: std::vec::IntoIter<Vec<u8>>,
}

impl Cursor<'_> {
    /// `None` at the end of a list or map.
    fn next_value(&mut self) -> Option<Value> {
        Some(match self.tokens.next()? {
            Token::End => return None,
            Token::Null => Value::Null,
            Token::True => true.into(),
            Token::False => false.into(),
            Token::Field => (*self.fields.next()?).into(),
            Token::Text => String::from_utf8(self.values.next()?).expect("it was a string").into(),
            Token::Integer => i64::from_be_bytes(self.values.next()?.try_into().expect("it was an integer")).into(),
            Token::List => std::iter::from_fn(|| self.next_value()).collect(),
            Token::Map => {
                let mut map = Map::new();
                while let Some(Value::String(key)) = self.next_value() {
                    map.insert(key, self.next_value()?);
                }
                map.into()
            }
        })
    }
}

fn write_number(mut number: usize, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

fn read_number(bytes: &mut &[u8]) -> usize {
    let byte = usize::from(*bytes.split_off_first().expect("a record is whole"));
    if byte < 0x80 { byte } else { byte & 0x7f | read_number(bytes) << 7 }
}

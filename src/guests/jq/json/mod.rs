//! JSON as jq has it: keys in their order, numbers as they were written, and jq's error messages.
//! `serde_json` has none of the three, and cannot stop in the middle of a value.

mod number;
mod read;
mod value;
mod write;

pub(crate) use self::number::{Digits, parse_number};
pub(crate) use self::read::{Framing, ReadError, Reader, parse};
pub(crate) use self::value::{Array, Object, Value};
pub(crate) use self::write::{Colours, Indent, Style};

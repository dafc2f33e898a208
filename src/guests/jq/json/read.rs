//! Reads JSON byte by byte, so that a value can be used the moment its last byte has arrived.
//! Source of the messages and of the places they name: jq's `jv_parse.c`.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Array, Object, Value, parse_number};
use crate::limits::{Refusal, check_bytes};

/// Source: `MAX_PARSING_DEPTH`. An object counts twice, once for its key.
const DEPTH_MAX: usize = 256;
const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";
/// Starts each text in RFC 7464.
const RECORD_SEPARATOR: u8 = 0x1e;

const NO_SEPARATOR: &str = "Expected separator between values";
const NO_PAIR: &str = "Objects must consist of key:value pairs";

/// jq's words for what is wrong.
type Complaint = &'static str;

#[derive(Clone, Debug)]
pub(crate) enum ReadError {
    Syntax(String),
    Refused(Refusal),
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Framing {
    /// Gives paths and leaves instead of whole values (`--stream`).
    pub(crate) events: bool,
    /// Texts start with a record separator, where reading goes on after an error (`--seq`).
    pub(crate) records: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Place {
    #[default]
    Outside,
    InString,
    AfterBackslash,
    /// Skipping to the next record.
    Lost,
}

/// An array or object that has been opened.
#[derive(Clone, Debug)]
enum Open {
    Array(Array),
    Object(Object),
    /// The key whose value comes next. Its object is below it.
    Key(Arc<str>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Reader {
    framing: Framing,
    place: Place,
    open: Vec<Open>,
    /// The last complete value, until what follows shows where it belongs.
    last: Option<Value>,
    token: Vec<u8>,
    /// The size of the values in `open`.
    open_bytes: u64,
    bytes_read: u64,
    newlines: u64,
    column: u64,
    /// Values that are complete.
    pub(crate) ready: VecDeque<Value>,
}

/// Reads a text that holds exactly one value.
pub(crate) fn parse(text: &str) -> Result<Value, ReadError> {
    let mut reader = Reader::default();
    let read = text.bytes().try_for_each(|byte| reader.feed(byte)).and_then(|()| reader.finish());

    let message = match (read, reader.ready.pop_front()) {
        (Err(ReadError::Refused(refusal)), _) => return Err(ReadError::Refused(refusal)),
        _ if !reader.ready.is_empty() => "Unexpected extra JSON values".to_owned(),
        (Err(ReadError::Syntax(message)), _) => message,
        (Ok(()), Some(value)) => return Ok(value),
        (Ok(()), None) => "Expected JSON value".to_owned(),
    };
    Err(ReadError::Syntax(format!("{message} (while parsing '{text}')")))
}

impl Reader {
    pub(crate) fn new(framing: Framing) -> Self {
        let place = if framing.records { Place::Lost } else { Place::Outside };
        Self { framing, place, ..Self::default() }
    }

    pub(crate) fn held_bytes(&self) -> u64 {
        self.open_bytes + self.token.len() as u64
    }

    pub(crate) fn feed(&mut self, byte: u8) -> Result<(), ReadError> {
        self.bytes_read += 1;
        self.column += 1;
        if byte == b'\n' {
            self.newlines += 1;
            self.column = 0;
        }

        let is_separator = self.framing.records && byte == RECORD_SEPARATOR;
        let scanned = if is_separator { self.start_record() } else { self.scan(byte) };
        if let Err(complaint) = scanned {
            let error = self.fail(complaint, "");
            return Err(ReadError::Syntax(if is_separator {
                self.place = Place::Outside;
                error
            } else if self.framing.records {
                error + " (need RS to resync)"
            } else {
                error
            }));
        }

        if self.bytes_read == 3 && self.token == BYTE_ORDER_MARK {
            self.token.clear();
            self.column = 0;
        }
        check_bytes(self.held_bytes()).map_err(ReadError::Refused)
    }

    /// Notes the end of the input.
    pub(crate) fn finish(&mut self) -> Result<(), ReadError> {
        let ended = match self.place {
            Place::Lost => Err("Unfinished abandoned text"),
            Place::InString | Place::AfterBackslash => Err("Unfinished string"),
            Place::Outside => self.check_whole_number().and_then(|()| self.end_word()),
        };
        let ended = ended.and(self.open.is_empty().then_some(()).ok_or("Unfinished JSON term"));
        ended.map_err(|complaint| ReadError::Syntax(self.fail(complaint, " at EOF")))
    }

    /// Drops what is unfinished, and words the error.
    fn fail(&mut self, complaint: Complaint, when: &str) -> String {
        self.open.clear();
        self.open_bytes = 0;
        self.token.clear();
        self.last = None;
        self.place = Place::Lost;
        format!("{complaint}{when} at line {}, column {}", self.newlines + 1, self.column)
    }

    fn start_record(&mut self) -> Result<(), Complaint> {
        self.check_whole_number()?;
        if !self.open.is_empty() || !self.token.is_empty() {
            return Err("Truncated value");
        }
        self.place = Place::Outside;
        Ok(())
    }

    /// In a record, only white space shows that a number has all its digits.
    fn check_whole_number(&self) -> Result<(), Complaint> {
        let is_number =
            self.place == Place::Outside && self.token.last().is_some_and(u8::is_ascii_digit);
        if self.framing.records && self.open.is_empty() && is_number {
            return Err("Potentially truncated top-level numeric value");
        }
        Ok(())
    }

    fn scan(&mut self, byte: u8) -> Result<(), Complaint> {
        match (self.place, byte) {
            (Place::Lost, _) => {}
            (Place::InString, b'"') => {
                self.place = Place::Outside;
                let text = unescape(&String::from_utf8_lossy(&self.token))?;
                self.token.clear();
                self.complete(text.into())?;
            }
            (Place::InString, b'\\') => {
                self.token.push(byte);
                self.place = Place::AfterBackslash;
            }
            (Place::InString | Place::AfterBackslash, _) => {
                self.token.push(byte);
                self.place = Place::InString;
            }
            (Place::Outside, b' ' | b'\t' | b'\r' | b'\n') => self.end_word()?,
            (Place::Outside, b'"') => {
                self.end_word()?;
                self.place = Place::InString;
            }
            (Place::Outside, b'[' | b']' | b'{' | b'}' | b':' | b',') => {
                self.end_word()?;
                self.punctuate(byte)?;
            }
            (Place::Outside, _) => self.token.push(byte),
        }
        Ok(())
    }

    fn end_word(&mut self) -> Result<(), Complaint> {
        let value = match self.token.as_slice() {
            [] => return Ok(()),
            b"true" => Value::Bool(true),
            b"false" => Value::Bool(false),
            b"null" => Value::Null,
            [b't' | b'f', ..] | [b'n', b'u', ..] => return Err("Invalid literal"),
            word => {
                str::from_utf8(word).ok().and_then(parse_number).ok_or("Invalid numeric literal")?
            }
        };
        self.token.clear();
        self.complete(value)
    }

    fn complete(&mut self, value: Value) -> Result<(), Complaint> {
        if self.last.is_some() {
            return Err(NO_SEPARATOR);
        }

        if !self.open.is_empty() {
            self.last = Some(value);
        } else if self.framing.events {
            self.announce_leaf(&value);
        } else {
            self.ready.push_back(value);
        }
        Ok(())
    }

    fn punctuate(&mut self, byte: u8) -> Result<(), Complaint> {
        match (byte, self.last.take(), self.open.last()) {
            (b'[' | b'{', ..) if self.open.len() >= DEPTH_MAX => {
                return Err("Exceeds depth limit for parsing");
            }
            (b'[' | b'{', Some(_), _) => return Err(NO_SEPARATOR),
            (b'[', None, _) => self.open.push(Open::Array(Array::default())),
            (b'{', None, _) => self.open.push(Open::Object(Object::default())),

            (b':', None, _) => return Err("Expected string key before ':'"),
            (b':', Some(key), Some(Open::Object(_))) => {
                let key = key.as_str().ok_or("Object keys must be strings")?;
                self.open_bytes += key.len() as u64;
                self.open.push(Open::Key(key.into()));
            }
            (b':', ..) => return Err("':' not as part of an object"),

            (b',', None, _) => return Err("Expected value before ','"),
            (b',' | b'}', Some(_), Some(Open::Object(_)))
            | (b'}', Some(_), Some(Open::Array(_))) => {
                return Err(NO_PAIR);
            }
            (b',', Some(value), _) => self.store(value),

            (b']', Some(value), Some(Open::Array(_))) | (b'}', Some(value), Some(Open::Key(_))) => {
                let end = self.framing.events.then(|| Value::from(vec![self.path()]));
                self.store(value);
                self.ready.extend(end);
                self.close()?;
            }
            (b']', None, Some(Open::Array(array))) if !array.is_empty() => {
                return Err("Expected another array element");
            }
            (b'}', None, Some(Open::Object(object))) if !object.is_empty() => {
                return Err("Expected another key-value pair");
            }
            (b']', None, Some(Open::Array(_))) | (b'}', None, Some(Open::Object(_))) => {
                self.close()?;
            }
            (b']', ..) => return Err("Unmatched ']'"),
            _ => return Err("Unmatched '}'"),
        }
        Ok(())
    }

    /// Puts a value into the innermost open container.
    fn store(&mut self, mut value: Value) {
        if self.framing.events {
            self.announce_leaf(&value);
            value = Value::Null;
        }
        self.open_bytes += value.bytes();

        match (self.open.pop(), self.open.last_mut()) {
            (Some(Open::Key(key)), Some(Open::Object(object))) => {
                object.insert(key, value);
            }
            (Some(Open::Array(mut array)), _) => {
                array.push(value);
                self.open.push(Open::Array(array));
            }
            _ => unreachable!("a value is stored in an array or under a key"),
        }
    }

    fn close(&mut self) -> Result<(), Complaint> {
        let value: Value = match self.open.pop() {
            Some(Open::Array(array)) => array.into(),
            Some(Open::Object(object)) => object.into(),
            _ => unreachable!("only an array or an object is closed"),
        };
        // It is counted again when it is stored.
        self.open_bytes =
            if self.open.is_empty() { 0 } else { self.open_bytes.saturating_sub(value.bytes()) };
        self.complete(value)
    }

    fn announce_leaf(&mut self, value: &Value) {
        if value.child(0).is_none() {
            self.ready.push_back(vec![self.path(), value.clone()].into());
        }
    }

    fn path(&self) -> Value {
        let keys = self.open.iter().filter_map(|open| match open {
            Open::Array(array) => Some(array.len().into()),
            Open::Key(key) => Some(Value::from(&**key)),
            Open::Object(_) => None,
        });
        keys.collect()
    }
}

fn unescape(escaped: &str) -> Result<String, Complaint> {
    let mut text = String::with_capacity(escaped.len());
    let mut rest = escaped.chars();

    while let Some(character) = rest.next() {
        text.push(match character {
            '\0'..='\x1f' => {
                return Err(
                    "Invalid string: control characters from U+0000 through U+001F must be escaped",
                );
            }
            '\\' => match rest.next() {
                Some(same @ ('\\' | '"' | '/')) => same,
                Some('b') => '\u{8}',
                Some('f') => '\u{c}',
                Some('n') => '\n',
                Some('r') => '\r',
                Some('t') => '\t',
                Some('u') => unescape_code_point(&mut rest)?,
                _ => return Err("Invalid escape"),
            },
            _ => character,
        });
    }
    Ok(text)
}

fn unescape_code_point(rest: &mut std::str::Chars<'_>) -> Result<char, Complaint> {
    let mut code = code_unit(rest)?;

    if (0xd800..0xdc00).contains(&code) {
        let has_escape = rest.next() == Some('\\') && rest.next() == Some('u');
        let low = code_unit(rest).ok().filter(|low| has_escape && (0xdc00..0xe000).contains(low));
        let low = low.ok_or("Invalid \\uXXXX\\uXXXX surrogate pair escape")?;
        code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
    }
    Ok(char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER))
}

fn code_unit(rest: &mut std::str::Chars<'_>) -> Result<u32, Complaint> {
    if rest.as_str().len() < 4 {
        return Err("Invalid \\uXXXX escape");
    }
    let code = rest.take(4).try_fold(0, |code, digit| Some(code * 16 + digit.to_digit(16)?));
    code.ok_or("Invalid characters in \\uXXXX escape")
}

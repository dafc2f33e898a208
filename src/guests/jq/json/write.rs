//! Prints JSON. Source: jq's `jv_print.c`.

use std::fmt;

use super::{Digits, Value};
use crate::limits::VALUE_BYTES;

/// Source: `MAX_PRINT_DEPTH`.
const DEPTH_MAX: usize = 256;
const RESET: &str = "0";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Indent {
    #[default]
    Compact,
    Spaces(usize),
    Tab,
}

/// The parameters of the escape sequences for each [rank](Value::rank), and last for keys.
#[derive(Clone, Debug)]
pub(crate) struct Colours([String; 8]);

impl Default for Colours {
    fn default() -> Self {
        Self(["0;90", "0;39", "0;39", "0;39", "0;32", "1;39", "1;39", "1;34"].map(String::from))
    }
}

impl Colours {
    /// Reads the value of `JQ_COLORS`.
    pub(crate) fn parse(list: &str) -> Option<Self> {
        let mut colours = Self::default();
        for (colour, given) in colours.0.iter_mut().zip(list.split_terminator(':')) {
            if given.len() > 12 || given.contains(|c: char| !c.is_ascii_digit() && c != ';') {
                return None;
            }
            given.clone_into(colour);
        }
        Some(colours)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Style {
    pub(crate) indent: Indent,
    pub(crate) sort_keys: bool,
    pub(crate) ascii: bool,
    pub(crate) colours: Option<Colours>,
}

impl Style {
    /// Stops soon after [`VALUE_BYTES`], so a longer text must be refused.
    pub(crate) fn format(&self, value: &Value) -> String {
        let mut text = String::new();
        self.write(value, 0, &mut text);
        text
    }

    fn write(&self, value: &Value, depth: usize, text: &mut String) {
        let rank = usize::from(value.rank());
        self.colour(Some(rank), text);

        match value {
            _ if depth > DEPTH_MAX => text.push_str("<skipped: too deep>"),
            Value::Null => text.push_str("null"),
            Value::Bool(value) => text.push_str(if *value { "true" } else { "false" }),
            Value::Number(number) if number.is_nan() => self.write(&Value::Null, depth, text),
            Value::Number(number) => text.push_str(&Digits::shortest(*number).as_double()),
            Value::Literal(literal) => text.push_str(&literal.digits.as_literal()),
            Value::String(string) => write_string(string, self.ascii, text),
            Value::Array(array) if array.is_empty() => text.push_str("[]"),
            Value::Object(object) if object.is_empty() => text.push_str("{}"),
            Value::Array(array) => {
                for (index, item) in array.iter().enumerate() {
                    if text.len() as u64 > VALUE_BYTES {
                        return;
                    }
                    text.push(if index == 0 { '[' } else { ',' });
                    self.new_line(depth + 1, text);
                    self.write(item, depth + 1, text);
                    self.colour(Some(rank), text);
                }
                self.close(']', rank, depth, text);
            }
            Value::Object(object) => {
                let keys =
                    if self.sort_keys { object.sorted_keys() } else { object.keys().collect() };
                for (index, key) in keys.into_iter().enumerate() {
                    if text.len() as u64 > VALUE_BYTES {
                        return;
                    }
                    text.push(if index == 0 { '{' } else { ',' });
                    self.new_line(depth + 1, text);
                    self.write_key(key, rank, text);
                    self.write(&object[&**key], depth + 1, text);
                    self.colour(Some(rank), text);
                }
                self.close('}', rank, depth, text);
            }
        }

        self.colour(None, text);
    }

    fn write_key(&self, key: &str, rank: usize, text: &mut String) {
        self.colour(None, text);
        self.colour(Some(rank + 1), text);
        write_string(key, self.ascii, text);
        self.colour(None, text);

        self.colour(Some(rank), text);
        text.push_str(if self.indent == Indent::Compact { ":" } else { ": " });
        self.colour(None, text);
    }

    fn close(&self, bracket: char, rank: usize, depth: usize, text: &mut String) {
        self.new_line(depth, text);
        self.colour(Some(rank), text);
        text.push(bracket);
    }

    fn new_line(&self, depth: usize, text: &mut String) {
        let (character, width) = match self.indent {
            Indent::Compact => return,
            Indent::Spaces(width) => (' ', width),
            Indent::Tab => ('\t', 1),
        };
        text.push('\n');
        text.extend(std::iter::repeat_n(character, width * depth));
    }

    /// Switches to a colour, or back to none.
    fn colour(&self, index: Option<usize>, text: &mut String) {
        if let Some(Colours(colours)) = &self.colours {
            text.extend(["\x1b[", index.map_or(RESET, |index| &colours[index]), "m"]);
        }
    }
}

fn write_string(string: &str, ascii: bool, text: &mut String) {
    text.push('"');
    for character in string.chars() {
        match character {
            '"' => text.push_str("\\\""),
            '\\' => text.push_str("\\\\"),
            '\u{8}' => text.push_str("\\b"),
            '\u{c}' => text.push_str("\\f"),
            '\n' => text.push_str("\\n"),
            '\r' => text.push_str("\\r"),
            '\t' => text.push_str("\\t"),
            ' '..='~' => text.push(character),
            _ if ascii || character.is_ascii() => {
                for unit in character.encode_utf16(&mut [0; 2]) {
                    text.push_str(&format!("\\u{unit:04x}"));
                }
            }
            _ => text.push(character),
        }
    }
    text.push('"');
}

/// Compact JSON.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Style::default().format(self))
    }
}

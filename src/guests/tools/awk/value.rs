//! The values of awk, and conversions between numbers and strings.

use std::sync::Arc;

use podlab_guest_common::format::{Spec, format_float, sign_prefix, zero_pad};
use podlab_machine::image::executable::Flavour;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value {
    /// Uninitialized: both 0 and the empty string.
    Unset,
    Number(f64),
    Text(Arc<str>),
    /// A string from input, which counts as a number if it looks like one (POSIX "numeric string").
    StrNum(Arc<str>),
    /// An index into the interpreter's arrays.
    Array(usize),
    /// The stack index of an unset variable that was passed to a function, which may turn it into
    /// an array.
    Reference(usize),
}

impl Value {
    pub(super) fn from_text(text: impl Into<Arc<str>>) -> Self {
        Self::Text(text.into())
    }

    /// Arrays and references cannot be assigned; they become unset.
    pub(super) fn into_scalar(self) -> Self {
        match self {
            Self::Array(_) | Self::Reference(_) => Self::Unset,
            value => value,
        }
    }

    pub(super) fn from_bool(is_true: bool) -> Self {
        Self::Number(if is_true { 1.0 } else { 0.0 })
    }

    pub(super) fn number(&self) -> f64 {
        match self {
            Self::Number(number) => *number,
            Self::Text(text) | Self::StrNum(text) => leading_number(text).number,
            Self::Unset | Self::Array(_) | Self::Reference(_) => 0.0,
        }
    }

    /// `None` for a value that compares as a string.
    fn comparable_number(&self) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::StrNum(text) => {
                let LeadingNumber { number, is_whole_text, .. } = leading_number(text);
                is_whole_text.then_some(number)
            }
            Self::Text(_) => None,
            Self::Unset | Self::Array(_) | Self::Reference(_) => Some(0.0),
        }
    }

    pub(super) fn is_true(&self) -> bool {
        match self {
            Self::Text(text) => !text.is_empty(),
            Self::StrNum(text) => {
                self.comparable_number().map_or(!text.is_empty(), |number| number != 0.0)
            }
            other => other.number() != 0.0,
        }
    }

    /// As `print` and comparisons show it; `format` is `OFMT` or `CONVFMT`.
    pub(super) fn text(&self, flavour: Flavour, format: &str) -> Arc<str> {
        match self {
            Self::Number(number) => format_number(*number, flavour, format).into(),
            Self::Text(text) | Self::StrNum(text) => Arc::clone(text),
            Self::Unset | Self::Array(_) | Self::Reference(_) => "".into(),
        }
    }

    /// Compares numerically if both values are numeric, otherwise as strings.
    pub(super) fn compare(
        &self,
        other: &Self,
        flavour: Flavour,
        format: &str,
    ) -> Option<std::cmp::Ordering> {
        match (self.comparable_number(), other.comparable_number()) {
            (Some(one), Some(two)) => one.partial_cmp(&two),
            _ => Some(
                self.text(flavour, format).as_bytes().cmp(other.text(flavour, format).as_bytes()),
            ),
        }
    }
}

/// The largest number that mawk writes without an exponent: an `unsigned long`. Source: mawk of
/// 2024, `print_cell`.
const MAWK_INTEGER_MAX: f64 = 18_446_744_073_709_549_568.0;
/// The limit of busybox: a `long long`.
const BUSYBOX_INTEGER_MAX: f64 = 9_223_372_036_854_774_784.0;

/// `format` does not apply to integers.
pub(super) fn format_number(number: f64, flavour: Flavour, format: &str) -> String {
    if number.is_nan() {
        return "-nan".to_owned();
    }
    if number.is_infinite() {
        return if number > 0.0 { "inf" } else { "-inf" }.to_owned();
    }

    let integer_max = if flavour == Flavour::Gnu { MAWK_INTEGER_MAX } else { BUSYBOX_INTEGER_MAX };
    if number.trunc() == number && (-BUSYBOX_INTEGER_MAX..=integer_max).contains(&number) {
        return (number as i128).to_string();
    }

    let spec = Spec::default();
    let (places, letter) = parse_number_format(format);
    zero_pad(sign_prefix(number < 0.0, &spec), &format_float(number.abs(), letter, places), &spec)
}

/// Returns the precision and conversion of a format such as `%.6g`. Only a single numeric
/// conversion is modelled.
fn parse_number_format(format: &str) -> (Option<usize>, char) {
    let letter = format.chars().last().filter(|letter| "eEfFgG".contains(*letter)).unwrap_or('g');
    let places =
        format.split_once('.').map(|(_, rest)| rest.trim_end_matches(letter).parse().unwrap_or(6));
    (places, letter)
}

pub(super) fn to_integer(number: f64) -> i64 {
    // The cast truncates and saturates; NaN becomes 0.
    number as i64
}

/// The number at the beginning of a text.
#[derive(Debug, Default)]
pub(super) struct LeadingNumber {
    pub(super) number: f64,
    /// In bytes, with the blanks before it.
    pub(super) length: usize,
    /// Only blanks follow it.
    is_whole_text: bool,
}

impl LeadingNumber {
    fn new(number: f64, length: usize, text: &str) -> Self {
        let is_whole_text = text.as_bytes()[length..].iter().all(u8::is_ascii_whitespace);
        Self { number, length, is_whole_text }
    }
}

/// A text that begins with no number counts as 0.
pub(super) fn leading_number(text: &str) -> LeadingNumber {
    let bytes = text.as_bytes();
    let start = skip_while(bytes, 0, u8::is_ascii_whitespace);
    let first = skip_sign(bytes, start);

    if matches!(bytes.get(first..first + 2), Some(b"0x" | b"0X")) {
        let end = skip_while(bytes, first + 2, u8::is_ascii_hexdigit);
        if let Ok(number) = u32::from_str_radix(&text[first + 2..end], 16) {
            let number = f64::from(number);
            return LeadingNumber::new(
                if bytes[start] == b'-' { -number } else { number },
                end,
                text,
            );
        }
    }

    let mut end = skip_while(bytes, first, u8::is_ascii_digit);
    if bytes.get(end) == Some(&b'.') {
        end = skip_while(bytes, end + 1, u8::is_ascii_digit);
    }
    if !bytes[first..end].iter().any(u8::is_ascii_digit) {
        return LeadingNumber::default();
    }

    // An `e` is an exponent only if digits follow.
    if matches!(bytes.get(end), Some(b'e' | b'E')) {
        let digits = skip_sign(bytes, end + 1);
        let after = skip_while(bytes, digits, u8::is_ascii_digit);
        if after > digits {
            end = after;
        }
    }
    LeadingNumber::new(text[start..end].parse().unwrap_or(0.0), end, text)
}

fn skip_while(bytes: &[u8], from: usize, is_skipped: fn(&u8) -> bool) -> usize {
    from + bytes[from..].iter().take_while(|byte| is_skipped(byte)).count()
}

fn skip_sign(bytes: &[u8], at: usize) -> usize {
    at + usize::from(matches!(bytes.get(at), Some(b'+' | b'-')))
}

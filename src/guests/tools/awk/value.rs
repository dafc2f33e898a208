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
            Self::Text(text) | Self::StrNum(text) => leading_number(text).0,
            Self::Unset | Self::Array(_) | Self::Reference(_) => 0.0,
        }
    }

    /// `None` for a value that compares as a string.
    fn comparable_number(&self) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::StrNum(text) => {
                let (number, _, is_all) = leading_number(text);
                is_all.then_some(number)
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

/// The largest number that mawk of Debian writes without an exponent: what fits in an `int`.
const MAWK_INTEGER_MAX: f64 = 2_147_483_647.0;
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
    if number.trunc() == number && number.abs() <= integer_max {
        return format!("{}", to_integer(number));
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

/// The number at the beginning of a text, how many bytes it takes with the blanks before it, and
/// whether nothing else is there.
pub(super) fn leading_number(text: &str) -> (f64, usize, bool) {
    let bytes = text.as_bytes();
    let digits = |mut at: usize| {
        while bytes.get(at).is_some_and(u8::is_ascii_digit) {
            at += 1;
        }
        at
    };
    let start = bytes.iter().take_while(|byte| byte.is_ascii_whitespace()).count();
    let sign = usize::from(matches!(bytes.get(start), Some(b'+' | b'-')));
    let first = start + sign;
    let is_all = |end: usize| end > start && bytes[end..].iter().all(u8::is_ascii_whitespace);

    if matches!(bytes.get(first..first + 2), Some(b"0x" | b"0X")) {
        let end = first
            + 2
            + bytes[first + 2..].iter().take_while(|byte| byte.is_ascii_hexdigit()).count();
        if let Ok(number) = u32::from_str_radix(&text[first + 2..end], 16) {
            let number = f64::from(number);
            return (if bytes[start] == b'-' { -number } else { number }, end, is_all(end));
        }
    }

    let mut end = digits(first);
    let mut count = end - first;
    if bytes.get(end) == Some(&b'.') {
        let after = digits(end + 1);
        count += after - end - 1;
        end = after;
    }

    if count == 0 {
        return (0.0, 0, false);
    }

    // An `e` is an exponent only if digits follow.
    if matches!(bytes.get(end), Some(b'e' | b'E')) {
        let sign = usize::from(matches!(bytes.get(end + 1), Some(b'+' | b'-')));
        let after = digits(end + 1 + sign);
        if after > end + 1 + sign {
            end = after;
        }
    }
    (text[start..end].parse().unwrap_or(0.0), end, is_all(end))
}

//! Numbers: how they are read and printed, and literals that keep their digits until arithmetic
//! touches them.

use std::cmp::Ordering;
use std::sync::Arc;

use super::Value;

/// Every integer of so many digits is a double, and prints as it was written.
const EXACT_DIGITS: usize = 15;
/// Source: `DEC_INIT_BASE` in decNumber's `decContext.c`.
const EXPONENT_MAX: i64 = 999_999_999;

/// A number that would not print as it was written if it were a double.
#[derive(Debug)]
pub(crate) struct Literal {
    pub(crate) value: f64,
    pub(crate) digits: Digits,
}

/// A number in decimal: `0.digits × 10^point`.
#[derive(Debug)]
pub(crate) struct Digits {
    is_negative: bool,
    /// Without leading zeros, but `0` for zero.
    digits: String,
    point: i64,
}

/// Reads what decNumber reads, which is more than JSON allows: `+1`, `.5`, `01`, `nan`.
pub(crate) fn parse_number(text: &str) -> Option<Value> {
    let value: f64 = text.parse().ok()?;
    let unsigned = text.trim_start_matches(['-', '+']);
    let is_small_integer =
        unsigned.len() <= EXACT_DIGITS && unsigned.bytes().all(|byte| byte.is_ascii_digit());
    if is_small_integer || unsigned.starts_with(char::is_alphabetic) {
        return Some(Value::Number(value));
    }

    Some(match Digits::parse(text) {
        Some(digits) => Value::Literal(Arc::new(Literal { value, digits })),
        None => Value::Number(value),
    })
}

impl Digits {
    /// `None` if the exponent is out of range.
    fn parse(text: &str) -> Option<Self> {
        let unsigned = text.trim_start_matches(['-', '+']);
        let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let exponent =
            exponent.parse().ok().filter(|e| (-EXPONENT_MAX..=EXPONENT_MAX).contains(e))?;

        let mut digits = [whole, fraction].concat().trim_start_matches('0').to_owned();
        if digits.is_empty() {
            digits.push('0');
        }
        let point = digits.len() as i64 - fraction.len() as i64 + exponent;
        Some(Self { is_negative: text.starts_with('-'), digits, point })
    }

    /// The fewest digits that read back as `value`. Infinities become the largest doubles.
    pub(crate) fn shortest(value: f64) -> Self {
        let finite = value.clamp(f64::MIN, f64::MAX);
        Self::parse(&format!("{finite:e}")).expect("the exponent of a double is small")
    }

    pub(crate) fn len(&self) -> usize {
        self.digits.len()
    }

    /// Compares two numbers that round to the same double.
    pub(crate) fn compare_close(&self, other: &Self) -> Ordering {
        let ordering = self.magnitude().cmp(&other.magnitude());
        if self.is_negative { ordering.reverse() } else { ordering }
    }

    fn magnitude(&self) -> Option<(i64, &str)> {
        (self.digits != "0").then(|| (self.point, self.digits.trim_end_matches('0')))
    }

    /// Source: `decToString` in decNumber.
    pub(crate) fn as_literal(&self) -> String {
        if self.point > self.digits.len() as i64 || self.point < -5 {
            format!("{}E{:+}", self.mantissa(), self.point - 1)
        } else {
            self.plain()
        }
    }

    /// Source: `jvp_dtoa_fmt` in jq's `jv_dtoa.c`.
    pub(crate) fn as_double(&self) -> String {
        self.with_exponent_above(self.digits.len() as i64 + 15)
    }

    /// Uses an exponent below 0.0001, and if there are more than `places` before the point.
    pub(crate) fn with_exponent_above(&self, places: i64) -> String {
        if self.point <= -4 || self.point > places {
            format!("{}e{:+03}", self.mantissa(), self.point - 1)
        } else {
            self.plain()
        }
    }

    fn sign(&self) -> &'static str {
        if self.is_negative { "-" } else { "" }
    }

    fn mantissa(&self) -> String {
        let (first, rest) = self.digits.split_at(1);
        let point = if rest.is_empty() { "" } else { "." };
        [self.sign(), first, point, rest].concat()
    }

    fn plain(&self) -> String {
        let places = self.point.unsigned_abs() as usize;
        if self.point <= 0 {
            [self.sign(), "0.", &"0".repeat(places), &self.digits].concat()
        } else if places >= self.digits.len() {
            [self.sign(), &self.digits, &"0".repeat(places - self.digits.len())].concat()
        } else {
            [self.sign(), &self.digits[..places], ".", &self.digits[places..]].concat()
        }
    }
}

//! The `numeric` type: exact decimal numbers.
//!
//! Source of the scales: `select_div_scale` and its neighbours in `numeric.c`. **Not modelled.**
//! More than 38 digits.

use std::cmp::Ordering;

use super::error::SqlError;

/// Significant digits of a quotient.
const QUOTIENT_DIGITS_MIN: i32 = 16;

/// Maximum precision.
const DIGITS_MAX: u32 = 38;

/// Maximum number of fractional digits.
const SCALE_MAX: u32 = 1_000;

/// `digits` divided by ten to the power of `scale`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Decimal {
    digits: i128,
    scale: u32,
}

fn overflow() -> SqlError {
    SqlError::not_modelled("numbers with more than 38 digits")
}

fn power_of_ten(exponent: u32) -> Result<i128, SqlError> {
    10_i128.checked_pow(exponent).filter(|_| exponent <= DIGITS_MAX).ok_or_else(overflow)
}

impl Decimal {
    /// `None` stands for digits that have overflowed.
    fn new(digits: Option<i128>, scale: u32) -> Result<Self, SqlError> {
        let digits = digits
            .filter(|digits| digits.unsigned_abs() < 10_u128.pow(DIGITS_MAX) && scale <= SCALE_MAX);
        digits.map(|digits| Self { digits, scale }).ok_or_else(overflow)
    }

    pub(crate) fn from_integer(number: i64) -> Self {
        Self { digits: i128::from(number), scale: 0 }
    }

    /// Parses text such as `-1.5e3`. `None` if it is not a number.
    pub(crate) fn parse(text: &str) -> Option<Result<Self, SqlError>> {
        let (text, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (sign, text) = match text.strip_prefix('-') {
            Some(text) => (-1, text),
            None => (1, text.trim_prefix('+')),
        };
        let (whole, rest) = text.split_once('.').unwrap_or((text, ""));

        let exponent = exponent.trim_prefix('+');
        let size = exponent.trim_prefix('-');
        if whole.len() + rest.len() == 0
            || ![whole, rest, size].into_iter().all(is_digits)
            || size.is_empty()
        {
            return None;
        }

        let digits = format!("{whole}{rest}").parse::<i128>().ok().map(|digits| sign * digits);
        let scale = exponent
            .parse::<i32>()
            .ok()
            .and_then(|exponent| i32::try_from(rest.len()).ok()?.checked_sub(exponent));
        Some(match (digits, scale.map(|scale| (scale, u32::try_from(scale)))) {
            (digits, Some((_, Ok(scale)))) => Self::new(digits, scale),
            (Some(0), Some(_)) => Ok(Self::from_integer(0)),
            // A negative scale, as in `1e3`, is multiplied into the digits.
            (Some(digits), Some((scale, _))) => power_of_ten(scale.unsigned_abs())
                .and_then(|power_of_ten| Self::new(digits.checked_mul(power_of_ten), 0)),
            _ => Err(overflow()),
        })
    }

    /// Keeps the 15 significant digits that `double precision` guarantees.
    pub(crate) fn from_float(number: f64) -> Result<Self, SqlError> {
        let text = format!("{number:.14e}");
        let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
        let digits = digits.trim_end_matches('0').trim_end_matches('.');
        Self::parse(&format!("{digits}e{exponent}"))
            .unwrap_or_else(|| Err(SqlError::not_modelled("the numeric NaN")))
    }

    pub(crate) fn to_float(self) -> f64 {
        self.to_string().parse().unwrap_or(f64::NAN)
    }

    /// Rounds to `scale` fractional digits, half away from zero.
    pub(crate) fn rounded(self, scale: u32) -> Result<Self, SqlError> {
        if scale >= self.scale {
            let digits = if self.digits == 0 {
                Some(0)
            } else {
                self.digits.checked_mul(power_of_ten(scale - self.scale)?)
            };
            return Self::new(digits, scale);
        }

        // Dropping more than `DIGITS_MAX` digits leaves zero.
        let digits = if self.scale - scale > DIGITS_MAX {
            0
        } else {
            divide_rounded(self.digits, power_of_ten(self.scale - scale)?)
        };
        Self::new(Some(digits), scale)
    }

    /// Also accepts negative `places`: -2 rounds to hundreds.
    pub(crate) fn rounded_to(self, places: i64) -> Result<Self, SqlError> {
        match u32::try_from(places) {
            Ok(places) => self.rounded(places),
            Err(_) if places < -i64::from(DIGITS_MAX) => Ok(Self::from_integer(0)),
            Err(_) => {
                let more = u32::try_from(places.unsigned_abs()).unwrap_or(DIGITS_MAX);
                let shifted = Self { scale: self.scale + more, ..self }.rounded(0)?;
                Self::new(shifted.digits.checked_mul(power_of_ten(more)?), 0)
            }
        }
    }

    pub(crate) fn ceil_or_floor(self, is_up: bool) -> Result<Self, SqlError> {
        // Such a number is less than 1, and the unit would overflow.
        if self.scale > DIGITS_MAX {
            return Ok(Self::from_integer(if is_up {
                i64::from(self.digits > 0)
            } else {
                -i64::from(self.digits < 0)
            }));
        }

        let unit = power_of_ten(self.scale)?;
        let digits =
            if is_up { -(-self.digits).div_euclid(unit) } else { self.digits.div_euclid(unit) };
        Self::new(Some(digits), 0)
    }

    /// Digits before the point, as `numeric(precision, scale)` counts them.
    pub(crate) fn integer_digits(self) -> i64 {
        if self.digits == 0 {
            return i64::MIN;
        }
        i64::from(self.digits.unsigned_abs().ilog10()) + 1 - i64::from(self.scale)
    }

    pub(crate) fn to_integer(self) -> Option<i64> {
        i64::try_from(self.rounded(0).ok()?.digits).ok()
    }

    /// The digits of both numbers at their common scale, and that scale.
    fn aligned(self, other: Self) -> Result<(i128, i128, u32), SqlError> {
        let scale = self.scale.max(other.scale);
        Ok((self.rounded(scale)?.digits, other.rounded(scale)?.digits, scale))
    }

    pub(crate) fn add(self, other: Self) -> Result<Self, SqlError> {
        let (one, two, scale) = self.aligned(other)?;
        Self::new(one.checked_add(two), scale)
    }

    pub(crate) fn negated(self) -> Self {
        Self { digits: -self.digits, ..self }
    }

    pub(crate) fn multiply(self, other: Self) -> Result<Self, SqlError> {
        Self::new(self.digits.checked_mul(other.digits), self.scale + other.scale)
    }

    /// The weight of the first group of four digits, and that group.
    fn first_group(self) -> (i32, u128) {
        let text = format!("{:0>1$}", self.digits.unsigned_abs(), self.scale as usize + 1);
        let whole = text.len() - self.scale as usize;
        let padded = format!("{}{text}", "0".repeat((4 - whole % 4) % 4));

        let mut weight = i32::try_from(whole.div_ceil(4)).unwrap_or(1) - 1;
        let mut rest = padded.as_str();
        while !rest.is_empty() {
            let (group, after) = rest.split_at(rest.len().min(4));
            let value: u128 = format!("{group:0<4}").parse().unwrap_or(0);
            if value > 0 {
                return (weight, value);
            }
            weight -= 1;
            rest = after;
        }
        (0, 0)
    }

    pub(crate) fn divide(self, other: Self) -> Result<Self, SqlError> {
        if other.digits == 0 {
            return Err(SqlError::new("division by zero"));
        }

        // The scale is chosen from an estimate of the quotient's weight, in PostgreSQL's groups of
        // four digits.
        let (weight, first) = self.first_group();
        let (other_weight, other_first) = other.first_group();
        let quotient = weight - other_weight - i32::from(first <= other_first);
        let scale = u32::try_from(QUOTIENT_DIGITS_MIN - quotient * 4)
            .unwrap_or(0)
            .max(self.scale)
            .max(other.scale);

        // digits / 10^s / (others / 10^t) = digits * 10^(scale + t - s) / others / 10^scale
        let digits = match (scale + other.scale).checked_sub(self.scale) {
            _ if self.digits == 0 => 0,
            Some(more) => self.digits.checked_mul(power_of_ten(more)?).ok_or_else(overflow)?,
            None => self.digits / power_of_ten(self.scale - scale - other.scale)?,
        };
        Self::new(Some(divide_rounded(digits, other.digits)), scale)
    }

    pub(crate) fn remainder(self, other: Self) -> Result<Self, SqlError> {
        let (one, two, scale) = self.aligned(other)?;
        let digits = one.checked_rem(two).ok_or_else(|| SqlError::new("division by zero"))?;
        Self::new(Some(digits), scale)
    }
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Rounds half away from zero.
fn divide_rounded(digits: i128, by: i128) -> i128 {
    let quotient = digits / by;
    let rest = digits % by;
    // The same as `2 * rest >= by`, which might overflow.
    let is_up = rest.unsigned_abs() >= by.unsigned_abs() - rest.unsigned_abs();
    if is_up { quotient + (digits.signum() * by.signum()) } else { quotient }
}

impl std::fmt::Display for Decimal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let scale = self.scale as usize;
        let text = format!("{:0>1$}", self.digits.unsigned_abs(), scale + 1);
        let (whole, rest) = text.split_at(text.len() - scale);
        let sign = if self.digits < 0 { "-" } else { "" };
        if scale == 0 { write!(f, "{sign}{whole}") } else { write!(f, "{sign}{whole}.{rest}") }
    }
}

impl PartialEq for Decimal {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Decimal {}

impl PartialOrd for Decimal {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Decimal {
    fn cmp(&self, other: &Self) -> Ordering {
        if let Ok((one, two, _)) = self.aligned(*other) {
            return one.cmp(&two);
        }
        // Aligning overflowed, so the number with the smaller scale has the larger magnitude and
        // its sign decides.
        if self.scale < other.scale { self.digits.cmp(&0) } else { 0.cmp(&other.digits) }
    }
}

//! Integer literals in arithmetic expressions.

use podlab_machine::image::Dialect;

const DIGITS: &str = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_";

/// Decimal, `0x` hexadecimal, `0` octal, `16#ff`.
pub(super) fn parse_number(digits: &str, dialect: Dialect) -> Option<i64> {
    if let Some(hex) = digits.strip_prefix("0x").or_else(|| digits.strip_prefix("0X")) {
        return i64::from_str_radix(hex, 16).ok();
    }
    if let Some((base, digits)) = digits.split_once('#') {
        let is_decimal = !base.starts_with('0') && !digits.is_empty();
        let base: usize = base.parse().ok().filter(|base| is_decimal && (2..=64).contains(base))?;
        return digits.chars().try_fold(0i64, |value, digit| {
            // Up to base 36 the case of a letter does not matter.
            let digit = if base <= 36 { digit.to_ascii_lowercase() } else { digit };
            let digit = DIGITS[..base].find(digit)?;
            Some(value.wrapping_mul(base as i64).wrapping_add(digit as i64))
        });
    }
    match digits.strip_prefix('0') {
        Some(octal) if !octal.is_empty() => i64::from_str_radix(octal, 8).ok(),
        _ if digits.is_empty() => None,
        // On overflow dash saturates and the others wrap.
        _ => digits.chars().try_fold(0i64, |value, digit| {
            let digit = i64::from(digit.to_digit(10)?);
            Some(match dialect {
                Dialect::Dash => value.saturating_mul(10).saturating_add(digit),
                Dialect::Bash | Dialect::Ash => value.wrapping_mul(10).wrapping_add(digit),
            })
        }),
    }
}

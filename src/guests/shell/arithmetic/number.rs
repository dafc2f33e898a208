//! Integer literals in arithmetic expressions.

use podlab_machine::image::Dialect;

/// Decimal, `0x` hexadecimal, `0` octal, `16#ff`.
pub(super) fn parse_number(digits: &str, dialect: Dialect) -> Option<i64> {
    if let Some(hex) = digits.strip_prefix("0x").or_else(|| digits.strip_prefix("0X")) {
        return i64::from_str_radix(hex, 16).ok();
    }
    if let Some((base, digits)) = digits.split_once('#') {
        let base = base.parse().ok().filter(|base| (2..=36).contains(base))?;
        return i64::from_str_radix(digits, base).ok();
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

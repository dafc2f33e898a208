//! Arithmetic operators: precedence and evaluation.

use podlab_machine::image::Dialect;

use super::error::{ArithmeticError, ErrorKind};
use super::evaluator::Evaluator;

/// Binary operators from the loosest to the tightest; longer ones first.
pub(super) const PRECEDENCE_LEVELS: &[&[&str]] = &[
    &["|"],
    &["^"],
    &["&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["<<", ">>"],
    &["+", "-"],
    &["*", "/", "%"],
];

pub(super) const ASSIGNMENTS: &[&str] =
    &["=", "+=", "-=", "*=", "/=", "%=", "<<=", ">>=", "&=", "|=", "^="];

impl Evaluator<'_> {
    /// Whether what stands here is really a longer operator: `&&`, `<<`, `+=`.
    pub(super) fn starts_longer_operator(&self, operator: &str) -> bool {
        let next = self.text.get(self.at + operator.len());
        match operator {
            "|" | "&" => next.is_some_and(|c| operator.starts_with(*c) || *c == '='),
            "<" | ">" => next.is_some_and(|c| operator.starts_with(*c)),
            "*" => next.is_some_and(|c| (*c == '*' && self.has_extensions()) || *c == '='),
            "==" | "!=" | "<=" | ">=" => false,
            _ => next == Some(&'='),
        }
    }

    pub(super) fn apply(
        &mut self,
        operator: &str,
        left: i64,
        right: i64,
    ) -> Result<i64, ArithmeticError> {
        // As on x86, only the low six bits of a shift count matter.
        let shift = u32::try_from(right & 63).unwrap_or(0);
        Ok(match operator {
            "+" => left.wrapping_add(right),
            "-" => left.wrapping_sub(right),
            "*" => left.wrapping_mul(right),
            // busybox also evaluates short-circuited branches.
            "/" | "%" if right == 0 && self.skip_depth > 0 && self.dialect != Dialect::Ash => 0,
            "/" | "%" if right == 0 => return Err(self.error(ErrorKind::DivisionByZero)),
            "/" => left.wrapping_div(right),
            "%" => left.wrapping_rem(right),
            "<<" => left.wrapping_shl(shift),
            ">>" => left.wrapping_shr(shift),
            "&" => left & right,
            "|" => left | right,
            "^" => left ^ right,
            "==" => i64::from(left == right),
            "!=" => i64::from(left != right),
            "<" => i64::from(left < right),
            "<=" => i64::from(left <= right),
            ">" => i64::from(left > right),
            ">=" => i64::from(left >= right),
            _ => return Err(self.error(ErrorKind::ExpectedOperand)),
        })
    }
}

/// Applies prefix operators; the last in `signs` is the innermost.
pub(super) fn apply_unary(value: i64, signs: &[char]) -> i64 {
    signs.iter().rev().fold(value, |value, sign| match sign {
        '-' => value.wrapping_neg(),
        '!' => i64::from(value == 0),
        '~' => !value,
        _ => value,
    })
}

//! Arithmetic errors, with each dialect's messages.

use podlab_machine::image::Dialect;

#[derive(Debug)]
pub(super) struct ArithmeticError {
    pub(super) kind: ErrorKind,
    pub(super) text: String,
    /// The input from the offending token on.
    pub(super) token: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ErrorKind {
    ExpectedOperand,
    TrailingInput,
    DivisionByZero,
    NegativeExponent,
    /// The value of a variable is no number.
    NotANumber,
    /// `08`
    InvalidDigit,
    /// `1 = 2`
    NotAssignable,
    UnclosedParenthesis,
    /// `1 ? 2`
    ExpectedColon,
    TooDeep,
}

impl ArithmeticError {
    pub(super) fn message(&self, dialect: Dialect) -> String {
        let Self { kind, text, token } = self;
        match (dialect, kind) {
            (Dialect::Ash, ErrorKind::DivisionByZero) => "divide by zero".into(),
            (Dialect::Ash, ErrorKind::TooDeep) => "expression recursion loop detected".into(),
            (Dialect::Ash, ErrorKind::ExpectedColon) => "malformed ?: operator".into(),
            (Dialect::Ash, ErrorKind::NegativeExponent) => "exponent less than 0".into(),
            (Dialect::Ash, _) => "arithmetic syntax error".into(),
            (Dialect::Dash, ErrorKind::NotANumber) => format!("Illegal number: {token}"),
            (Dialect::Dash, ErrorKind::DivisionByZero) => {
                format!("arithmetic expression: division by zero: \"{text}\"")
            }
            (Dialect::Dash, ErrorKind::ExpectedOperand) => {
                format!("arithmetic expression: expecting primary: \"{text}\"")
            }
            (Dialect::Dash, ErrorKind::ExpectedColon) => {
                format!("arithmetic expression: expecting ':': \"{text}\"")
            }
            (Dialect::Dash, ErrorKind::UnclosedParenthesis) => {
                format!("arithmetic expression: expecting ')': \"{text}\"")
            }
            (Dialect::Dash, _) => format!("arithmetic expression: expecting EOF: \"{text}\""),
            (Dialect::Bash, kind) => {
                let text = text.trim_start();
                // bash quotes the whole expression, and then the rest of it from the error on.
                let what = match kind {
                    ErrorKind::ExpectedOperand | ErrorKind::NotANumber => {
                        "syntax error: operand expected"
                    }
                    ErrorKind::TrailingInput
                        if token.starts_with(|c: char| c.is_alphanumeric()) =>
                    {
                        "syntax error in expression"
                    }
                    ErrorKind::TrailingInput => "syntax error: invalid arithmetic operator",
                    ErrorKind::ExpectedColon => "`:' expected for conditional expression",
                    ErrorKind::DivisionByZero => "division by 0",
                    ErrorKind::NegativeExponent => "exponent less than 0",
                    ErrorKind::InvalidDigit => {
                        return format!(
                            "{token}: value too great for base (error token is \"{token}\")"
                        );
                    }
                    ErrorKind::NotAssignable => "attempted assignment to non-variable",
                    ErrorKind::UnclosedParenthesis => "missing `)'",
                    ErrorKind::TooDeep => "expression recursion level exceeded",
                };
                format!("{text}: {what} (error token is \"{token}\")")
            }
        }
    }
}

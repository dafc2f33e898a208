//! podlab's own limits for jq and yq, and what it says when it does not do what was asked.

use std::fmt;

/// The size of one value or text, as if nothing in it were shared.
pub(crate) const VALUE_BYTES: u64 = 64 << 20;
/// The size of all that one process holds.
pub(crate) const TOTAL_BYTES: u64 = 256 << 20;
/// Levels of arrays and objects. Values are compared, printed and freed recursively.
pub(crate) const VALUE_DEPTH: u32 = 300;
/// The length of an expression.
const EXPRESSION_BYTES: usize = 128 << 10;
/// Levels of an expression. Parsers are recursive, and so is yq's evaluator.
pub(crate) const EXPRESSION_DEPTH: usize = 128;
/// Unfinished calls of jq, and also generators that have more to give.
pub(crate) const CALL_DEPTH: usize = 100_000;
/// Steps of something that cannot be interrupted: a builtin of jq, an expression of yq.
pub(crate) const UNINTERRUPTED_STEPS: u64 = 20_000_000;

/// Why podlab stops where the real program would go on. No `try` catches it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// Names the feature.
    NotModelled(String),
    ValueBytes,
    TotalBytes,
    ValueDepth,
    ExpressionBytes,
    ExpressionDepth,
    CallDepth,
    Steps,
    Backtracking,
}

impl Refusal {
    pub(crate) fn not_modelled(feature: impl Into<String>) -> Self {
        Self::NotModelled(feature.into())
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotModelled(feature) => return write!(f, "{feature} is not modelled"),
            Self::ValueBytes => write!(f, "a value of more than {} MiB", VALUE_BYTES >> 20),
            Self::TotalBytes => write!(f, "holding more than {} MiB", TOTAL_BYTES >> 20),
            Self::ValueDepth => write!(f, "a value nested more than {VALUE_DEPTH} deep"),
            Self::ExpressionBytes => {
                write!(f, "an expression of more than {} KiB", EXPRESSION_BYTES >> 10)
            }
            Self::ExpressionDepth => {
                write!(f, "an expression nested more than {EXPRESSION_DEPTH} deep")
            }
            Self::CallDepth => write!(f, "recursion more than {CALL_DEPTH} deep"),
            Self::Steps => write!(f, "an operation of more than {UNINTERRUPTED_STEPS} steps"),
            Self::Backtracking => write!(f, "a regular expression that takes this many steps"),
        }?;
        f.write_str(" is beyond podlab's limit")
    }
}

/// Refuses a value of this size, before or after it is built.
pub(crate) fn check_bytes(bytes: u64) -> Result<(), Refusal> {
    if bytes > VALUE_BYTES { Err(Refusal::ValueBytes) } else { Ok(()) }
}

pub(crate) fn check_expression(source: &str) -> Result<(), Refusal> {
    if source.len() > EXPRESSION_BYTES { Err(Refusal::ExpressionBytes) } else { Ok(()) }
}

/// Counts the steps of something that cannot be interrupted.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Steps(pub(crate) u64);

impl Steps {
    pub(crate) fn take(&mut self, steps: u64) -> Result<(), Refusal> {
        self.0 = self.0.saturating_add(steps);
        if self.0 > UNINTERRUPTED_STEPS { Err(Refusal::Steps) } else { Ok(()) }
    }
}

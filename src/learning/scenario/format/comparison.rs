//! The comparisons that `check` and `expect` share, such as `">= 2"`.

use std::cmp::Ordering;
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    AtLeast,
    AtMost,
    NotEqual,
    Equal,
    Above,
    Below,
}

impl Operator {
    /// The longer ones come first, since `>=` begins with `>`.
    const ALL: [Self; 6] =
        [Self::AtLeast, Self::AtMost, Self::NotEqual, Self::Equal, Self::Above, Self::Below];

    /// The operator with which a text begins, and its operand.
    pub(super) fn split(text: &str) -> Option<(Self, &str)> {
        let split = |operator: Self| Some((operator, text.strip_prefix(operator.sign())?.trim()));
        Self::ALL.into_iter().find_map(split)
    }

    #[must_use]
    pub fn sign(self) -> &'static str {
        match self {
            Self::AtLeast => ">=",
            Self::AtMost => "<=",
            Self::NotEqual => "!=",
            Self::Equal => "==",
            Self::Above => ">",
            Self::Below => "<",
        }
    }

    pub(super) fn is_equality(self) -> bool {
        matches!(self, Self::Equal | Self::NotEqual)
    }

    /// `order` is that of the value to the operand.
    #[must_use]
    pub fn accepts(self, order: Ordering) -> bool {
        match self {
            Self::AtLeast => order.is_ge(),
            Self::AtMost => order.is_le(),
            Self::NotEqual => order.is_ne(),
            Self::Equal => order.is_eq(),
            Self::Above => order.is_gt(),
            Self::Below => order.is_lt(),
        }
    }
}

impl fmt::Display for Operator {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.sign())
    }
}

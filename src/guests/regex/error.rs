//! What can be wrong with a pattern.

use regex_syntax::ast::ErrorKind;

/// The messages are those of PCRE2. Other programs say the same in their own words.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatternError {
    #[error("missing closing parenthesis")]
    UnclosedGroup,
    #[error("unmatched closing parenthesis")]
    UnopenedGroup,
    #[error("missing terminating ] for character class")]
    UnclosedClass,
    #[error("range out of order in character class")]
    RangeOrder,
    #[error("unknown POSIX class name")]
    UnknownClass,
    #[error("quantifier does not follow a repeatable item")]
    NothingToRepeat,
    #[error("numbers out of order in {{}} quantifier")]
    CountOrder,
    #[error("number too big in {{}} quantifier")]
    CountTooBig,
    #[error("\\ at end of pattern")]
    LastBackslash,
    #[error("unrecognized character follows \\")]
    UnknownEscape,
    #[error("reference to non-existent subpattern")]
    NoSuchGroup,
    #[error("lookbehind assertion is not fixed length")]
    VariableLookbehind,
    #[error("parentheses are too deeply nested")]
    TooDeep,
    #[error("regular expression is too large")]
    TooLarge,
    /// What else `regex-syntax` has to say.
    #[error("{0}")]
    Invalid(String),
    #[error("podlab does not model {0} in patterns")]
    NotModelled(String),
}

impl From<regex_syntax::Error> for PatternError {
    fn from(error: regex_syntax::Error) -> Self {
        match error {
            regex_syntax::Error::Parse(error) => match error.kind() {
                ErrorKind::ClassRangeInvalid => Self::RangeOrder,
                ErrorKind::EscapeUnrecognized => Self::UnknownEscape,
                other => Self::Invalid(other.to_string()),
            },
            regex_syntax::Error::Translate(error) => Self::Invalid(error.kind().to_string()),
            other => Self::Invalid(other.to_string()),
        }
    }
}

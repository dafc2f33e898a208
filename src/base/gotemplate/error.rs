//! Errors, which print as Go's do.

use std::fmt;

use crate::limits::Limit;
use crate::text::quote;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    Parse {
        source: String,
        line: usize,
        message: String,
    },
    Execute(Box<ExecError>),
    /// No template has this name; `set` is the name of the whole set.
    NoTemplate {
        name: String,
        set: String,
    },
    /// What a function returned.
    Function(String),
    Limit(Limit),
}

/// An error at a place in a running template.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExecError {
    /// `SOURCE:LINE:COLUMN`.
    pub location: String,
    pub template: String,
    /// The expression that failed.
    pub context: String,
    pub message: String,
    /// The error of the function that `message` names.
    pub cause: Option<Error>,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Parse { source, line, message } => {
                write!(f, "template: {source}:{line}: {message}")
            }
            Self::Execute(error) => {
                let ExecError { location, template, context, message, cause } = &**error;
                write!(
                    f,
                    "template: {location}: executing {} at <{context}>: {message}",
                    quote(template)
                )?;
                cause.as_ref().map_or(Ok(()), |cause| write!(f, " {cause}"))
            }
            Self::NoTemplate { name, set } => {
                write!(
                    f,
                    "template: no template {} associated with template {}",
                    quote(name),
                    quote(set)
                )
            }
            Self::Function(message) => f.write_str(message),
            Self::Limit(limit) => limit.fmt(f),
        }
    }
}

impl std::error::Error for Error {}

impl From<Limit> for Error {
    fn from(limit: Limit) -> Self {
        Self::Limit(limit)
    }
}

impl From<String> for Error {
    fn from(message: String) -> Self {
        Self::Function(message)
    }
}

impl From<&str> for Error {
    fn from(message: &str) -> Self {
        Self::Function(message.to_owned())
    }
}

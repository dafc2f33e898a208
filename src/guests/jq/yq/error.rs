//! Why yq stops.

use crate::json::ReadError;
use crate::limits::Refusal;

#[derive(Clone, Debug)]
pub(super) enum Error {
    /// What the real yq prints after `Error: `.
    Failed(String),
    Refused(Refusal),
}

pub(super) type Outcome<T> = Result<T, Error>;

pub(super) fn fail<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Error::Failed(message.into()))
}

pub(super) fn not_modelled<T>(feature: impl Into<String>) -> Outcome<T> {
    Err(Refusal::not_modelled(feature).into())
}

impl Error {
    /// Says what was being done.
    pub(super) fn within(self, context: &str) -> Self {
        match self {
            Self::Failed(message) => Self::Failed(format!("{context}: {message}")),
            Self::Refused(_) => self,
        }
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<ReadError> for Error {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Syntax(message) => Self::Failed(format!("json: {message}")),
            ReadError::Refused(refusal) => Self::Refused(refusal),
        }
    }
}

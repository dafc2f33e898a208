//! Why a kubeconfig cannot be used.

use std::fmt::{self, Display};

use crate::failure::Failure;

/// How client-go's message for a missing context begins. kubectl looks for it, too.
pub(super) const NO_CONTEXT: &str = "context was not found for specified context";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileError {
    NotFound,
    IsDirectory,
    /// The system's text, such as `permission denied`.
    Other(String),
}

impl FileError {
    /// The error of Go's `os.ReadFile`.
    pub(crate) fn on_reading(&self, path: &str) -> String {
        let call = if *self == Self::IsDirectory { "read" } else { "open" };
        format!("{call} {path}: {self}")
    }
}

impl Display for FileError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::NotFound => "no such file or directory",
            Self::IsDirectory => "is a directory",
            Self::Other(text) => text,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// One message for each file that cannot be read or parsed.
    Unreadable(Vec<String>),
    /// What is wrong with the chosen context, its cluster and its user.
    Invalid(Vec<String>),
    /// The user has no credentials, so kubectl would ask for a name and a password.
    NoCredentials,
    NotModelled(String),
    Other(String),
}

impl ConfigError {
    /// As kubectl prints it. Source: `checkErr` in `kubectl/pkg/cmd/util/helpers.go`.
    pub(crate) fn failure(&self) -> Failure {
        match self {
            Self::Unreadable(errors) | Self::Invalid(errors) if errors.len() == 1 => {
                match &errors[0] {
                    one if one.starts_with(NO_CONTEXT) => {
                        Failure::Plain(format!("Error in configuration: {one}"))
                    }
                    one => Failure::client(one),
                }
            }
            Self::Unreadable(errors) => Failure::Plain(errors.join("\n")),
            Self::Invalid(errors) => {
                Failure::Plain(format!("Error in configuration: \n* {}", errors.join("\n* ")))
            }
            Self::NoCredentials => {
                Failure::Plain(format!("Please enter Username: error: EOF\n{self}"))
            }
            Self::NotModelled(_) => Failure::Plain(self.to_string()),
            Self::Other(text) => Failure::client(text),
        }
    }
}

/// As client-go words it.
impl Display for ConfigError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unreadable(errors) => formatter.write_str(&aggregate(errors)),
            Self::Invalid(errors) => {
                write!(formatter, "invalid configuration: {}", aggregate(errors))
            }
            Self::NoCredentials => formatter.write_str(
                "podlab: the context's user has no certificate and no token; the prompt for a \
                 password is not modelled",
            ),
            Self::NotModelled(what) => write!(formatter, "podlab: {what} is not modelled"),
            Self::Other(text) => formatter.write_str(text),
        }
    }
}

fn aggregate(errors: &[String]) -> String {
    match errors {
        [one] => one.clone(),
        several => format!("[{}]", several.join(", ")),
    }
}

//! kubectl's errors and how they are printed.
//!
//! Source: `kubectl/pkg/cmd/util/helpers.go`.

use std::fmt::Display;

use podlab_apiserver::{Reason, Status};

/// Why a verb did not run to its end.
#[derive(Clone, Debug)]
pub enum Failure {
    /// The verb is waiting for a reply and will be run again.
    Suspended,
    /// Exit with this code; everything has already been printed.
    Exit(i32),
    /// An API error, possibly prefixed with context such as `error when creating "p.yaml"`.
    Server(Box<Status>),
    /// A client-side error, printed after `error: `.
    Client(String),
    /// A client-side error, printed verbatim.
    Plain(String),
    /// Several errors, printed one per line.
    Aggregate(Vec<Failure>),
}

impl Failure {
    pub fn client(text: impl Into<String>) -> Self {
        Self::Client(text.into())
    }

    /// A client-side error with the message of a parser or of another library.
    pub(crate) fn from_error(error: impl Display) -> Self {
        Self::Client(error.to_string())
    }

    /// An error that points to the command's help (`UsageErrorf`).
    #[must_use]
    pub fn usage(command: &str, text: &str) -> Self {
        Self::Client(format!("{text}\nSee 'kubectl {command} -h' for help and examples"))
    }

    /// The error for a kubectl feature that podlab lacks.
    #[must_use]
    pub fn not_modelled(what: &str) -> Self {
        Self::Client(format!("{what} is not modelled by podlab"))
    }

    #[must_use]
    pub fn from_status(status: &Status) -> Self {
        Self::Server(Box::new(status.clone()))
    }

    /// Combines the failures into one; `Ok` if there are none.
    pub(crate) fn aggregate(mut failures: Vec<Self>) -> Result<(), Self> {
        match failures.len() {
            0 => Ok(()),
            1 => Err(failures.remove(0)),
            _ => Err(Self::Aggregate(failures)),
        }
    }

    /// Whether this is an API error with the given reason.
    #[must_use]
    pub fn is(&self, reason: Reason) -> bool {
        matches!(self, Self::Server(status) if status.is(reason))
    }

    /// Prefixes the message with `what`.
    #[must_use]
    pub(crate) fn with_context(self, what: &str) -> Self {
        match self {
            Self::Server(mut status) => {
                status.message = format!("{what}: {}", status.message);
                Self::Server(status)
            }
            Self::Client(text) => Self::Client(format!("{what}: {text}")),
            other => other,
        }
    }

    /// Prefixes the message with the file that the object came from (`AddSourceToErr`).
    #[must_use]
    pub(crate) fn with_source(self, action: &str, source: &str) -> Self {
        if source.is_empty() {
            self
        } else {
            self.with_context(&format!("error when {action} {source:?}"))
        }
    }

    /// The bare message, for embedding in another message. Several are put in brackets.
    #[must_use]
    pub fn message(&self) -> String {
        match self {
            Self::Suspended | Self::Exit(_) => String::new(),
            Self::Server(status) => status.message.clone(),
            Self::Client(text) | Self::Plain(text) => text.clone(),
            Self::Aggregate(failures) => {
                let mut messages = Vec::new();
                for message in failures.iter().map(Self::message) {
                    if !messages.contains(&message) {
                        messages.push(message);
                    }
                }
                match messages.as_slice() {
                    [one] => one.clone(),
                    several => format!("[{}]", several.join(", ")),
                }
            }
        }
    }

    #[must_use]
    pub fn exit_code(&self) -> i32 {
        match self {
            Self::Exit(code) => *code,
            _ => 1,
        }
    }

    /// Ends with a newline unless it is empty.
    #[must_use]
    pub fn stderr_text(&self) -> String {
        let text = match self {
            Self::Suspended | Self::Exit(_) => return String::new(),
            Self::Server(status) if status.is(Reason::Invalid) => invalid_error_message(status),
            Self::Server(status) => standard_error_message(status),
            Self::Client(text) if text.starts_with("error: ") => text.clone(),
            Self::Client(text) => format!("error: {text}"),
            Self::Plain(text) => text.clone(),
            Self::Aggregate(failures) => {
                failures.iter().map(Self::aggregate_line).collect::<Vec<_>>().join("\n")
            }
        };
        if text.ends_with('\n') { text } else { text + "\n" }
    }

    /// Inside an aggregate, client-side errors have no `error: ` prefix.
    fn aggregate_line(&self) -> String {
        match self {
            Self::Server(status) => standard_error_message(status),
            other => other.message(),
        }
    }
}

fn standard_error_message(status: &Status) -> String {
    match status.reason {
        Reason::Unauthorized => {
            format!("error: You must be logged in to the server ({})", status.message)
        }
        Reason::NoConnection if status.message.contains("connection refused") => {
            let server = status.message.split_whitespace().find(|word| word.contains(':'));
            let host = server.map_or("localhost:6443", |server| server.trim_end_matches(':'));
            format!(
                "The connection to the server {host} was refused - did you specify the right host \
                 or port?"
            )
        }
        Reason::NoConnection => format!("Unable to connect to the server: {}", status.message),
        reason if reason.as_str().is_empty() => format!("Error from server: {}", status.message),
        reason => format!("Error from server ({}): {}", reason.as_str(), status.message),
    }
}

fn invalid_error_message(status: &Status) -> String {
    let Some(details) = &status.details else {
        return match status.message.as_str() {
            "" => "The request is invalid".into(),
            message => format!("The request is invalid: {message}"),
        };
    };

    let mut text = "The request is invalid".to_owned();
    if !details.kind.is_empty() || !details.name.is_empty() {
        text = format!("The {} {:?} is invalid", details.kind, details.name);
    } else if details.causes.is_empty() && !status.message.is_empty() {
        text = format!("{text}: {}", status.message);
    }

    // Two validators can report the same cause; kubectl prints it once.
    let mut causes: Vec<String> = Vec::new();
    for cause in &details.causes {
        let cause = format!("{}: {}", cause.field, cause.message);
        if !causes.contains(&cause) {
            causes.push(cause);
        }
    }

    match causes.as_slice() {
        [] => text,
        [one] => format!("{text}: {one}"),
        several => {
            several.iter().fold(format!("{text}: "), |text, cause| format!("{text}\n* {cause}"))
        }
    }
}

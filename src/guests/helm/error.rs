//! helm's errors. They are kubectl's [`Failure`], since a command waits through it; as in Go, each
//! layer puts its own words before the message.

use podlab_kubectl::Failure;

pub(crate) type Result<T> = std::result::Result<T, Failure>;

pub(crate) fn error(message: impl ToString) -> Failure {
    Failure::Plain(message.to_string())
}

/// Returns an error with a formatted message.
macro_rules! bail {
    ($($message:tt)*) => {
        return Err(podlab_kubectl::Failure::Plain(format!($($message)*)))
    };
}
pub(crate) use bail;

pub(crate) fn not_modelled(what: &str) -> Failure {
    error(format!("podlab: {what} is not modelled"))
}

pub(crate) trait Context<T> {
    /// Puts `what` and a colon before the message of an error.
    fn context(self, what: &str) -> Result<T>;
}

impl<T> Context<T> for Result<T> {
    fn context(self, what: &str) -> Self {
        self.map_err(|failure| wrap(what, failure))
    }
}

pub(crate) fn wrap(what: &str, failure: Failure) -> Failure {
    match failure {
        Failure::Suspended => Failure::Suspended,
        _ => Failure::Plain(format!("{what}: {}", failure.message())),
    }
}

/// Parts an error that the caller will handle from the wait for a reply, which it must pass on.
pub(crate) fn caught<T>(result: Result<T>) -> Result<Result<T>> {
    match result {
        Err(Failure::Suspended) => Err(Failure::Suspended),
        other => Ok(other),
    }
}

/// A line of helm's log, with its attributes, for standard error.
///
/// Source: Go's `log/slog`, `TextHandler`.
pub(crate) fn log_line(level: &str, message: &str, attributes: &[(&str, &str)]) -> String {
    let mut line = format!("level={level}");
    for (key, value) in [("msg", message)].iter().chain(attributes) {
        let is_bare = !value.is_empty() && !value.contains([' ', '=', '"', '\n', '\t']);
        let value =
            if is_bare { (*value).to_owned() } else { podlab_gotemplate::text::quote(value) };
        line += &format!(" {key}={value}");
    }
    line + "\n"
}

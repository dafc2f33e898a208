//! Why a command ended without doing what was asked.

use std::fmt::Display;
use std::io::{self, Write};

use podlab_app::symbols::Meaning;

use super::console::{Console, Stream};
use super::{BAD_INPUT, NOT_MET};

#[derive(Debug, thiserror::Error)]
pub enum Failure {
    /// The input cannot be used: what, where, what to do.
    #[error("{0:#}")]
    Input(#[from] anyhow::Error),
    /// It was tried and did not work.
    #[error("{0}")]
    NotMet(String),
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl Failure {
    pub fn input(message: impl ToString) -> Self {
        Self::Input(anyhow::Error::msg(message.to_string()))
    }

    #[must_use]
    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::Input(_) => BAD_INPUT,
            Self::NotMet(_) | Self::Io(_) => NOT_MET,
        }
    }
}

/// Tells on standard error of something that does not end the command.
pub(crate) fn warn(message: impl Display) {
    let mut stderr = io::stderr();
    tell(&mut Console::new(&mut stderr, Stream::Stderr), Meaning::Warning, "warning:", &message);
}

/// Prints a message behind its coloured label.
pub(crate) fn tell(err: &mut Console<'_>, meaning: Meaning, label: &str, message: &dyn Display) {
    // If standard error is gone, there is nobody left to tell.
    drop(err.paint(meaning, label).and_then(|()| writeln!(err, " {message}")));
}

//! kubectl's use of [`podlab_pflag`].
//!
//! A verb declares its flags as the fields of a struct, with [`flags!`]. That struct gives the
//! parser, the help and the completion its [`FlagSpec`]s, and is then filled from the
//! [`Parsed`] line.

#[cfg(test)]
mod tests;

use podlab_engine::SimDuration;
use podlab_pflag::Parser;

use crate::failure::Failure;

pub(crate) use podlab_pflag::{
    Args, FlagSet, FlagSpec, Ignored, Line, List, Name, Parsed, SignedDuration, Text, ValueKind,
    flags,
};

/// Parses the arguments of `command`. Of two flags with one name, the first is taken.
///
/// # Errors
/// For unknown flags, missing values and values of the wrong type.
pub(crate) fn parse(
    command: &str,
    declared: &[FlagSpec],
    words: &[String],
) -> Result<Parsed, Failure> {
    Parser::new(declared).with_underscores().parse(words).map_err(|error| {
        // `diff` reports these errors itself, because it has to exit with 2.
        if command == "diff" {
            return Failure::usage(command, &error.to_string());
        }

        let program = format!("kubectl {command}");
        let program = program.trim_end();
        Failure::client(format!("{error}\nSee '{program} --help' for usage."))
    })
}

/// Parses a Go duration: `30s`, `1m30s`, `1.5h`, `500ms`. Negative durations become zero.
#[must_use]
pub(crate) fn parse_duration(text: &str) -> Option<SimDuration> {
    match text.strip_prefix('-') {
        Some(magnitude) => SimDuration::parse(magnitude).map(|_| SimDuration::ZERO),
        None => SimDuration::parse(text),
    }
}

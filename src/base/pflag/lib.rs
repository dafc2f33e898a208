//! Command lines as Go's `pflag` reads them, for every program in podlab that imitates one in Go.
//!
//! A command declares its flags as the fields of a struct, with [`flags!`], so that the compiler
//! warns of a flag that nothing reads. The struct gives a [`Parser`] its [`FlagSpec`]s, and is then
//! filled from what was [`Parsed`]. A program whose flags are listed in a file of `assets/` makes
//! the specs from that list instead.
//!
//! **Why no library.** `clap` and `lexopt` have other rules and messages, and learners have to see
//! those of the real programs.
//!
//! **Not modelled:** quotes in a list with commas, which pflag reads as CSV.
//!
//! Source: `spf13/pflag` v1.0.10, the version of Kubernetes v1.36.
//!
//! Reading order: `spec`, `parser`, `parsed`, `typed`.

mod parsed;
mod parser;
mod spec;
#[cfg(test)]
mod tests;
mod typed;

pub use parsed::{GivenFlag, Line, Parsed};
pub use parser::{Error, ErrorKind, Parser};
pub use spec::{FlagSpec, Name, ValueKind};
pub use typed::{Args, Field, FlagSet, Ignored, List, SignedDuration, Text};

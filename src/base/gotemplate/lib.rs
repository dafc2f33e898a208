//! Go's `text/template`, for kubectl's `-o go-template` and for helm.
//!
//! [`Templates::parse`] reads named templates, and an [`Execution`] runs them over a [`Value`].
//! The caller hands in its own [`Functions`] and methods; they may run templates in turn. Error
//! texts are Go's, with line and column. Steps, depth and sizes are bounded by [`limits`].
//!
//! **Why no library.** `gtmpl`, the port to Rust, has not changed since 2021, and learners have to
//! see Go's own error texts.
//!
//! **Not modelled:** complex numbers, channels and functions as values (`call` has nothing to
//! call).
//!
//! Source: Go 1.26, `text/template`, `text/template/parse` and `fmt`.
//!
//! Reading order: `value`, `tree`, `lexer`, `literal`, `parser`, `execution`, `walk`, `evaluate`,
//! `builtins`, [`format`](mod@format), [`text`].

mod builtins;
mod error;
mod evaluate;
mod execution;
pub mod format;
mod lexer;
pub mod limits;
mod literal;
mod parser;
#[cfg(test)]
mod tests;
pub mod text;
mod tree;
mod value;
mod walk;

pub use error::{Error, ExecError};
pub use execution::{Execution, Functions, MissingKey, Parameter, Signature, Templates};
pub use literal::parse_integer;
pub use value::{List, Map, Numbers, Record, Value};

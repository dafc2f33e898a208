//! `sed`: addresses, ranges, the pattern space and the hold space, branches.
//!
//! **Not modelled.** `r`, `w`, `e`, `l`, script files (`-f`), NUL-terminated lines (`-z`).

mod command;
mod replace;
mod run;
mod script;

pub use run::Sed;

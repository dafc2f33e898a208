//! `awk`: patterns, actions, fields, arrays, functions, `getline`, files and commands.
//!
//! A program is parsed into a syntax tree and compiled for a stack machine ([`bytecode`]), so that
//! it can be suspended anywhere, use CPU time and wait for input like any other process. Messages
//! are those of mawk 1.3.4 in images with GNU tools, otherwise those of busybox.
//!
//! **Not modelled.** What only gawk has (`gensub`, `asort`, `BEGINFILE`, `-i`), and `strftime` with
//! another zone than UTC.

mod array;
mod ast;
mod builtins;
mod bytecode;
mod compile;
mod compile_expression;
mod execute;
mod input;
mod interpreter;
mod lexer;
mod options;
mod output;
mod parse;
mod parse_expression;
mod record;
mod regex_cache;
mod streams;
mod text;
mod value;

pub(super) use interpreter::Awk;

#[cfg(fuzzing)]
pub fn compile_program(
    program: &str,
    flavour: podlab_machine::image::executable::Flavour,
) -> Result<(), podlab_machine::guest::CommandError> {
    options::compile_program(program, flavour).map(drop)
}

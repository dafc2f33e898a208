//! `-o go-template`: Go's `text/template` over JSON, with kubectl's functions `exists` and
//! `base64decode`.
//!
//! **Not modelled:** `define`, `template`, `block`, and the functions `call`, `html` and `js`; each
//! says so.
//!
//! Reading order: `lexer`, `parser`, `executor`, `functions`.

mod executor;
mod functions;
mod lexer;
mod parser;

use serde_json::Value;

use podlab_model::json_text;
use podlab_model::patch::go_print;

use crate::failure::Failure;
use crate::session::Session;

#[derive(Clone, Debug)]
pub struct GoTemplate {
    source: String,
    nodes: Vec<parser::Node>,
    allows_missing_keys: bool,
}

/// An error, and the bytes of the template that it is about.
struct Error {
    span: std::ops::Range<usize>,
    message: String,
}

impl Error {
    fn new(span: &std::ops::Range<usize>, message: impl Into<String>) -> Self {
        Self { span: span.clone(), message: message.into() }
    }

    /// The line from 1 and the byte in it from 0, as Go counts.
    fn place(&self, source: &str) -> (usize, usize) {
        let before = &source[..self.span.start];
        (before.matches('\n').count() + 1, before.rsplit('\n').next().map_or(0, str::len))
    }
}

impl GoTemplate {
    pub fn parse(source: &str, allows_missing_keys: bool) -> Result<Self, Failure> {
        let nodes = lexer::tokens(source).and_then(parser::parse).map_err(|error| {
            let (line, _) = error.place(source);
            Failure::client(format!(
                "error parsing template {source}, template: output:{line}: {}",
                error.message
            ))
        })?;
        Ok(Self { source: source.to_owned(), nodes, allows_missing_keys })
    }

    /// The output up to the first error, for the target in `fuzz/`.
    #[cfg(fuzzing)]
    pub fn output(&self, value: &Value) -> String {
        let (output, error) = executor::execute(self, value);
        let Some(error) = error else { return output };
        format!("{output}{:?}{}", error.place(&self.source), &self.source[error.span.clone()])
    }

    pub fn print(&self, session: &mut Session<'_>, value: &Value) -> Result<(), Failure> {
        let (output, error) = executor::execute(self, value);
        session.out(&output);
        let Some(error) = error else { return Ok(()) };

        let source = &self.source;
        let (line, column) = error.place(&self.source);
        let error = format!(
            "template: output:{line}:{column}: executing \"output\" at <{}>: {}",
            &source[error.span], error.message
        );

        session.line(&format!(
            "Error executing template: {error}. Printing more information for debugging the \
             template:"
        ));
        session.line(&format!(
            "\ttemplate was:\n\t\t{source}\n\traw data was:\n\t\t{}",
            json_text::compact(value).trim_end()
        ));
        session.line(&format!("\tobject given to template engine was:\n\t\t{}\n", go_print(value)));

        Err(Failure::client(format!("error executing template {source:?}: {error}")))
    }
}

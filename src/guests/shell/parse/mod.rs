//! The shell parser. Like real shells it parses one complete line at a time, so commands before a
//! syntax error still run.
//!
//! It distinguishes three dialects: `function f {` defines a function in bash and busybox but is a
//! command in dash; `a=(1 2)` is an array only in bash; and each has its own error messages. Models
//! dash's `src/parser.c` and the observed behaviour of bash 5.2 and busybox 1.35.
//!
//! Reading order: [`lexer`], [`word`], [`parameter`], [`command`], [`compound`], [`mod@test`],
//! [`brace`], [`error`].

mod brace;
mod command;
mod compound;
mod error;
mod lexer;
mod parameter;
mod test;
mod word;

pub use error::{SyntaxError, SyntaxErrorKind};
pub use lexer::KEYWORDS;
pub use parameter::name_length;

use self::lexer::{PendingHeredoc, Token};
use super::ast::List;
use podlab_machine::image::Dialect;
use podlab_model::limits::SHELL_WORDS;

type ParseResult<T> = Result<T, SyntaxError>;

/// Limits nesting so that the parser cannot overflow its stack, as real shells do.
const DEPTH_MAX: u32 = 60;

pub struct Parser<'t> {
    text: &'t str,
    at: usize,
    line: usize,
    dialect: Dialect,
    depth: u32,
    /// Here-documents whose text begins after the line.
    pending_heredocs: Vec<PendingHeredoc>,
    peeked: Option<Token>,
    /// How many more words brace expansions may make.
    brace_words_left: usize,
    /// bash's parse warnings, with their line numbers.
    pub warnings: Vec<(usize, String)>,
}

impl<'t> Parser<'t> {
    /// Starts at byte offset `at`, which is on line number `line`.
    #[must_use]
    pub fn new(text: &'t str, at: usize, line: usize, dialect: Dialect) -> Self {
        Self {
            text,
            at,
            line,
            dialect,
            depth: 0,
            pending_heredocs: Vec::new(),
            peeked: None,
            brace_words_left: SHELL_WORDS,
            warnings: Vec::new(),
        }
    }

    /// The byte offset and line number.
    #[must_use]
    pub fn position(&self) -> (usize, usize) {
        (self.at, self.line)
    }

    /// Whether nothing but blanks is left.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.text[self.at..].trim().is_empty()
    }

    /// The commands up to the end of the line at which they are complete; `None` at the end of the
    /// text.
    pub fn next_line(&mut self) -> ParseResult<Option<List>> {
        self.skip_newlines()?;
        if let Token::Eof = self.peek()? {
            return Ok(None);
        }
        self.line_of_commands().map(Some)
    }

    /// Runs `read` one nesting level deeper.
    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> ParseResult<T>) -> ParseResult<T> {
        if self.depth >= DEPTH_MAX {
            return Err(self.error(SyntaxErrorKind::TooDeep));
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    fn rest(&self) -> &'t str {
        &self.text[self.at..]
    }

    fn is_bash(&self) -> bool {
        self.dialect == Dialect::Bash
    }

    /// Whether the bash extensions that busybox also has are enabled.
    fn has_bashisms(&self) -> bool {
        self.dialect != Dialect::Dash
    }

    fn error(&self, kind: SyntaxErrorKind) -> SyntaxError {
        SyntaxError { line: self.line, kind, source: self.line_text() }
    }

    /// The text of the current line.
    fn line_text(&self) -> String {
        let start = self.text[..self.at].rfind('\n').map_or(0, |end| end + 1);
        // If the newline has been peeked, the line in question is the one before.
        let start = if start == self.at && start > 0 && self.peeked.is_some() {
            self.text[..start - 1].rfind('\n').map_or(0, |end| end + 1)
        } else {
            start
        };
        self.text[start..].lines().next().unwrap_or_default().to_owned()
    }
}

/// Like [`parse`], for input that may continue: an unterminated here-document counts as incomplete.
pub fn parse_partial(text: &str, dialect: Dialect) -> ParseResult<List> {
    let mut parser = Parser::new(text, 0, 1, dialect);
    while parser.next_line()?.is_some() {}
    // The only warning is that of a here-document without its end.
    if parser.warnings.is_empty() {
        parse(text, dialect)
    } else {
        Err(parser.error(SyntaxErrorKind::UnexpectedEof(None)))
    }
}

/// Parses a whole script.
pub fn parse(text: &str, dialect: Dialect) -> ParseResult<List> {
    let mut parser = Parser::new(text, 0, 1, dialect);
    let mut items = Vec::new();
    while let Some(line) = parser.next_line()? {
        items.extend(line.iter().cloned());
    }
    Ok(items.into())
}

#[cfg(test)]
mod tests;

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
mod known_lines;
mod lexer;
mod parameter;
mod test;
mod word;

use std::ops::Range;

pub use error::{SyntaxError, SyntaxErrorKind};
pub(crate) use lexer::KEYWORDS;
pub(crate) use parameter::name_length;
pub(crate) use word::is_name;

use self::lexer::{PendingHeredoc, Token};
use self::word::Until;
use super::State;
use super::ast::{List, Part, Word};
use super::compound_lines::CompoundLine;
use podlab_machine::image::Dialect;
use podlab_model::limits::SHELL_WORDS;

type ParseResult<T> = Result<T, SyntaxError>;

/// Limits nesting so that the parser cannot overflow its stack, as real shells do.
const DEPTH_MAX: u32 = 60;

/// Whether `@(a|b)` and its like are parts of words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ExtendedGlobs {
    Off,
    On,
    /// No shell is at hand to ask. They are, except that a command `!(…)` is a negated subshell.
    Unknown,
}

pub struct Parser<'t> {
    text: &'t str,
    at: usize,
    line: usize,
    dialect: Dialect,
    extended_globs: ExtendedGlobs,
    depth: u32,
    /// Here-documents whose text begins after the line.
    pending_heredocs: Vec<PendingHeredoc>,
    peeked: Option<Token>,
    /// How many more words brace expansions may make.
    brace_words_left: usize,
    /// bash's parse warnings, with their line numbers.
    pub warnings: Vec<(usize, String)>,
    /// The delimiter of the first here-document that the text does not end.
    pub(crate) open_delimiter: Option<String>,
    /// Where the names of simple commands stand, if that is wanted.
    command_names: Option<Vec<Range<usize>>>,
    pub(crate) compound_lines: Vec<CompoundLine>,
    /// Whether the word that is being read is the value of an assignment.
    is_in_assignment: bool,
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
            extended_globs: ExtendedGlobs::Unknown,
            depth: 0,
            pending_heredocs: Vec::new(),
            peeked: None,
            brace_words_left: SHELL_WORDS,
            warnings: Vec::new(),
            open_delimiter: None,
            command_names: None,
            compound_lines: Vec::new(),
            is_in_assignment: false,
        }
    }

    /// Parses from the line `line` on, as a shell in this state does.
    pub(crate) fn of_shell(text: &'t str, at: usize, line: usize, state: &State) -> Self {
        let is_on = state.has_extended_globs();
        let extended_globs = if is_on { ExtendedGlobs::On } else { ExtendedGlobs::Off };
        Self { extended_globs, ..Self::new(text, at, line, state.dialect) }
    }

    /// The byte offset and line number.
    #[must_use]
    pub fn position(&self) -> (usize, usize) {
        (self.at, self.line)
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

    /// The commands up to the end of the text.
    pub(crate) fn all_lines(&mut self) -> ParseResult<List> {
        let mut items = Vec::new();
        while let Some(line) = self.next_line()? {
            items.extend(line.iter().cloned());
        }
        Ok(items.into())
    }

    /// Where the names of bash's simple commands stand, up to the first mistake.
    pub(crate) fn command_names(text: &'t str) -> Vec<Range<usize>> {
        let mut parser = Self::new(text, 0, 1, Dialect::Bash);
        parser.command_names = Some(Vec::new());
        while let Ok(Some(_)) = parser.next_line() {}
        parser.command_names.unwrap_or_default()
    }

    /// A parser for the text of a here-document or between backquotes.
    fn inner<'i>(&self, text: &'i str) -> Parser<'i> {
        let mut parser = Parser::new(text, 0, self.line, self.dialect);
        parser.depth = self.depth;
        parser.extended_globs = self.extended_globs;
        parser.command_names = self.command_names.as_ref().map(|_| Vec::new());
        parser
    }

    /// Takes over the lines that an inner parser has noted, and its names if its text stands at `start`.
    fn adopt_names(&mut self, inner: Parser<'_>, start: usize) {
        self.compound_lines.extend(inner.compound_lines);
        if let (Some(own), Some(found)) = (&mut self.command_names, inner.command_names)
            && self.text[start..].starts_with(inner.text)
        {
            own.extend(found.into_iter().map(|name| start + name.start..start + name.end));
        }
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
        self.text[start..].split('\n').next().unwrap_or_default().to_owned()
    }
}

/// Parses a whole script.
pub fn parse(text: &str, dialect: Dialect) -> ParseResult<List> {
    Parser::new(text, 0, 1, dialect).all_lines()
}

/// Parses a text in which only `$`, backquotes and backslashes are special, such as a prompt.
pub(crate) fn quoted_text(text: &str) -> Option<Word> {
    Parser::new(text, 0, 1, Dialect::Bash).parts(Until::End).ok().map(Word::new)
}

/// Parses each text as a word of bash, with its braces. One that is not a word stays as it is.
pub(crate) fn unquoted_words(texts: &[&str]) -> Vec<Word> {
    let mut words = Vec::new();
    let mut brace_words_left = SHELL_WORDS;
    for text in texts {
        let mut parser = Parser { brace_words_left, ..Parser::new(text, 0, 1, Dialect::Bash) };
        let parts = parser.parts(Until::Regex).ok().filter(|_| parser.rest().is_empty());
        let written = 0..parser.at;
        match parts.and_then(|parts| parser.expand_braces(Word::new(parts), written).ok()) {
            Some(expanded) => words.extend(expanded),
            None => words.push(Word::new(vec![Part::Quoted((*text).to_owned())])),
        }
        brace_words_left = parser.brace_words_left;
    }
    words
}

#[cfg(test)]
mod tests;
